//! `quorumscope marks`: marks hand-ins and receipts, and prints the CSV that the page saves.

use super::CommandOutput;
use super::source::{LoadError, Source, Why};
use crate::app::homework::{Assignment, Library, Marking, Submission};
use crate::scenario::did_you_mean;
use crate::text::page::marks::{self as words, program};
use percent_encoding::percent_decode_str;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// The name and file of each built-in lesson.
const LESSONS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

#[derive(Debug, clap::Args)]
pub(super) struct Options {
    #[arg(required = true, value_name = "PATH", help = program::PATHS)]
    paths: Vec<PathBuf>,
    #[arg(long, value_name = "LINK", help = program::ASSIGNMENT)]
    assignment: Option<String>,
}

pub(super) fn marks(options: &Options) -> CommandOutput {
    marked(options).unwrap_or_else(CommandOutput::from)
}

fn marked(options: &Options) -> Result<CommandOutput, LoadError> {
    let given = options.assignment.as_deref().map(assignment).transpose()?;
    let mut files = Vec::new();
    for path in &options.paths {
        if !path.exists() {
            return Err(refusal(&path.to_string_lossy(), program::NO_PATH.to_owned()));
        }
        // The page sees only a dropped file's name. Use the whole path only to tell namesakes apart.
        let is_namesake = |other: &PathBuf| other.file_name() == path.file_name() && other != path;
        let name = match path.file_name().filter(|_| !options.paths.iter().any(is_namesake)) {
            Some(name) => name.to_string_lossy(),
            None => path.to_string_lossy(),
        };
        let name = name.replace(std::path::MAIN_SEPARATOR, "/");
        collect(path, name.trim_end_matches('/'), &mut BTreeSet::new(), &mut files);
    }
    let mut marking = Marking::new(files, given);
    let mut library = Library::default();
    for name in marking.assignment.built_in() {
        library.add(name, built_in(name));
    }
    while !marking.is_done() {
        marking.work(&mut library);
    }
    let noted = marking.rows.iter().filter(|row| !row.notes.is_empty()).count();
    let diagnostics = match (marking.files(), noted) {
        (0, _) => format!("{}\n", program::NO_FILES),
        (_, 0) => String::new(),
        (files, _) => format!("{}.\n", words::summary(files, noted)),
    };
    Ok(CommandOutput { output: marking.csv(), diagnostics, code: 0 })
}

fn built_in(name: &str) -> Option<&'static str> {
    LESSONS.iter().find(|(known, _)| *known == name).map(|(_, text)| *text)
}

fn refusal(name: &str, sentence: String) -> LoadError {
    LoadError { name: name.to_owned(), why: Why::Unread(sentence) }
}

/// Reads `--assignment`: a link, or a file that holds a link or a lesson.
fn assignment(argument: &str) -> Result<Assignment, LoadError> {
    let refuse = |sentence| refusal("--assignment", sentence);
    let text = match Path::new(argument).is_file() {
        true => Source::read(argument)?.text,
        false => argument.to_owned(),
    };
    let fragment = text.split_once('#').map_or(&*text, |(_, fragment)| fragment);
    let assignment = Assignment::meant(&text)
        .or_else(|| Assignment::meant(&percent_decode_str(fragment).decode_utf8_lossy()))
        .ok_or_else(|| refuse(program::NO_ASSIGNMENT.to_owned()))?;
    if let Some(name) = assignment.built_in().find(|name| built_in(name).is_none()) {
        let names: Vec<&str> = LESSONS.iter().map(|(name, _)| *name).collect();
        return Err(refuse(program::no_lesson(name, &did_you_mean(name, &names))));
    }
    Ok(assignment)
}

/// Reads a file, or all files in a folder. `visited` keeps symbolic links from leading in a circle.
fn collect(path: &Path, name: &str, visited: &mut BTreeSet<PathBuf>, files: &mut Vec<Submission>) {
    let read = match fs::metadata(path) {
        Ok(about) if about.is_dir() => fs::read_dir(path).ok().map(|entries| {
            if fs::canonicalize(path).is_ok_and(|folder| visited.insert(folder)) {
                for entry in entries.flatten() {
                    let name = format!("{name}/{}", entry.file_name().to_string_lossy());
                    collect(&entry.path(), &name, visited, files);
                }
            }
            Vec::new()
        }),
        // Reading a pipe or a device might never end.
        Ok(about) if about.is_file() => match Submission::if_too_large(name, about.len()) {
            Some(refused) => Some(vec![refused]),
            None => fs::read(path).ok().map(|bytes| Submission::read(name, &bytes)),
        },
        _ => None,
    };
    files.extend(read.unwrap_or_else(|| vec![Submission::failed(name)]));
}
