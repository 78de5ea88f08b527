//! `quorumscope marks`: marks hand-ins and receipts, and prints the CSV that the page saves.

mod guard;

use super::output::OutputFile;
use super::source::{LoadError, Source, Why};
use super::{CommandOutput, FAULT};
use crate::homework::gradebook::{Choices, Filled, Gradebook, Refusal, Scale};
use crate::homework::{Assignment, Library, inbox::Submission, marking::Marking};
use crate::scenario::did_you_mean;
use crate::text::page::gradebook;
use crate::text::page::marks::program;
use crate::text::page::problem::DOUBTS;
use crate::text::program::{EXPORT_OUTPUT, output::left_alone, unwritten, warning};
use percent_encoding::percent_decode_str;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

/// The name and file of each built-in lesson.
const LESSONS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

#[derive(Debug, clap::Args)]
pub(super) struct Options {
    #[arg(required = true, value_name = "PATH", help = program::PATHS)]
    paths: Vec<PathBuf>,
    #[arg(long, value_name = "LINK", help = program::ASSIGNMENT)]
    assignment: Option<String>,
    #[arg(long, value_name = "FILE", requires = "column", help = gradebook::program::GRADEBOOK)]
    gradebook: Option<PathBuf>,
    #[arg(long, value_name = "NAME", requires = "gradebook", help = gradebook::program::COLUMN)]
    column: Option<String>,
    #[arg(long, requires = "gradebook", help = gradebook::program::REPLACE)]
    replace: bool,
    #[arg(long, requires = "gradebook", help = gradebook::program::SCALE)]
    scale: bool,
    #[arg(long, requires = "gradebook", conflicts_with = "scale", help = gradebook::program::NO_SCALE)]
    no_scale: bool,
    #[arg(short, long, value_name = "PATH", help = EXPORT_OUTPUT)]
    output: Option<PathBuf>,
}

impl Options {
    fn choices(&self) -> Choices {
        let scale = if self.scale {
            Some(Scale::ToMaximum)
        } else if self.no_scale {
            Some(Scale::AsMarked)
        } else {
            None
        };
        Choices { replaces: self.replace, scale }
    }
}

/// The output of `marks`: the bytes of the marks table or filled-in gradebook, and a summary to print.
struct Sheet {
    bytes: Vec<u8>,
    summary: String,
    has_marks: bool,
}

/// All files and submissions that were found under the paths on the command line.
#[derive(Default)]
struct Inputs {
    files: Vec<PathBuf>,
    submissions: Vec<Submission>,
}

pub(super) fn marks(options: &Options) -> ExitCode {
    deliver(options).unwrap_or_else(|reason| {
        let diagnostics = unwritten(&reason) + "\n";
        CommandOutput { diagnostics, code: FAULT, ..CommandOutput::default() }.print()
    })
}

/// Marks the hand-ins, and prints the result or writes it to the output file. Returns an error, without printing anything,
/// if the output file can't or mustn't be written.
fn deliver(options: &Options) -> Result<ExitCode, String> {
    let output = options.output.as_deref().map(OutputFile::check).transpose()?;
    let mut inputs = Inputs::default();
    let sheet = match options.gradebook.as_deref().zip(options.column.as_deref()) {
        Some((path, column)) => fill_gradebook(path, column, options, &mut inputs),
        None => marked(options, &mut inputs).map(|marking| table(&marking, output.is_some())),
    };
    let Sheet { bytes, summary, has_marks } = match sheet {
        Ok(sheet) => sheet,
        Err(refusal) => return Ok(CommandOutput::from(refusal).print()),
    };
    let mut said = CommandOutput { diagnostics: summary + "\n", ..CommandOutput::default() };
    if !has_marks {
        said.diagnostics += &format!("{}\n", program::NOTHING_MARKED);
        said.code = FAULT;
    }
    let Some(output) = output else { return Ok(said.print_with(&bytes)) };
    let (output, caveat) = guard::check(output, &bytes, &inputs.files, options)?;
    if let Some(sentence) = caveat {
        said.diagnostics += &(warning(&sentence) + "\n");
    }
    if has_marks {
        output.write(&bytes)?;
    } else {
        said.diagnostics += &(left_alone(output.path()) + "\n");
    }
    Ok(said.print())
}

fn fill_gradebook(
    path: &Path,
    column: &str,
    options: &Options,
    inputs: &mut Inputs,
) -> Result<Sheet, LoadError> {
    let refuse = |sentence: String| refusal(&path.to_string_lossy(), sentence);
    if path.is_dir() {
        return Err(refuse(crate::text::program::A_FOLDER.to_owned()));
    }
    let bytes = fs::read(path).map_err(|error| refuse(error.to_string()))?;
    let sheet = Gradebook::read(&bytes).map_err(|why| refuse(why.to_owned()))?;
    let titles = Vec::from_iter(sheet.columns().map(|it| it.1));
    let column = sheet
        .column(column)
        .ok_or_else(|| refusal("--column", gradebook::program::no_column(column, &titles)))?;
    let marking = marked(options, inputs)?;
    let mut filled = sheet.fill(column, &marking, options.choices());
    if let Some(why) = filled.refusal {
        let (option, sentence) = match why {
            Refusal::NeedsAssignment => ("--assignment", gradebook::program::NEEDS_ASSIGNMENT),
            Refusal::TakesLabels => ("--column", gradebook::TAKES_LABELS),
        };
        return Err(refusal(option, sentence.to_owned()));
    }
    if options.scale && sheet.maximum(column).is_none() {
        return Err(refusal("--scale", gradebook::program::NO_MAXIMUM.to_owned()));
    }
    let Some(bytes) = filled.file.take() else {
        let why = filled.maxima.map(|it| gradebook::program::choose_scale(&it.column, it.marks));
        return Err(refusal("--column", why.unwrap_or_default()));
    };
    let has_marks = filled.entered > 0 || !filled.different.is_empty();
    Ok(Sheet { bytes, summary: report(&filled, &marking, options.replace), has_marks })
}

fn report(filled: &Filled, marking: &Marking, replaces: bool) -> String {
    let mut lines = vec![format!("{} {}", filled.summary(), marking.summary())];
    lines.extend(doubts(marking));
    lines.extend(filled.warnings.iter().map(|line| line.replace(char::is_control, " ")));
    for (title, list) in [
        (if replaces { gradebook::REPLACED } else { gradebook::program::KEPT }, &filled.different),
        (gradebook::TOO_HIGH, &filled.too_high),
        (gradebook::UNMATCHED, &filled.unmatched),
        (gradebook::UNMARKED, &filled.unmarked),
    ] {
        lines.extend(list.first().map(|_| format!("{title}:")));
        lines.extend(list.iter().map(|line| item(line)));
    }
    lines.join("\n")
}

fn doubts(marking: &Marking) -> impl Iterator<Item = String> {
    let title = marking.doubts.first().map(|_| format!("{DOUBTS}:"));
    title.into_iter().chain(marking.doubts.iter().map(|line| item(line)))
}

fn item(line: &str) -> String {
    format!("  {}", line.replace(char::is_control, " "))
}

fn marked(options: &Options, inputs: &mut Inputs) -> Result<Marking, LoadError> {
    let given = options.assignment.as_deref().map(assignment).transpose()?;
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
        collect(path, name.trim_end_matches('/'), &mut BTreeSet::new(), inputs);
    }
    let mut marking = Marking::new(std::mem::take(&mut inputs.submissions), given);
    let mut library = Library::default();
    for name in marking.assignment.built_in() {
        library.add(name, built_in(name));
    }
    while !marking.is_done() {
        marking.work(&mut library);
    }
    Ok(marking)
}

/// Returns the table of marks. Without marks it never goes to a file, so the summary then has its notes.
fn table(marking: &Marking, is_for_file: bool) -> Sheet {
    let summary = if marking.is_empty() { program::NO_FILES.to_owned() } else { marking.summary() };
    let has_marks = marking.rows.iter().any(|row| row.total().is_some());
    let mut lines = vec![summary];
    lines.extend(doubts(marking));
    if is_for_file && !has_marks {
        let notes =
            marking.rows.iter().map(|it| gradebook::unmatched(&it.student, &it.file, &it.note()));
        lines.extend(notes.map(|line| item(&line)));
    }
    Sheet { bytes: marking.csv().into_bytes(), summary: lines.join("\n"), has_marks }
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
        true => Source::read_text(argument)?.text,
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
fn collect(path: &Path, name: &str, visited: &mut BTreeSet<PathBuf>, inputs: &mut Inputs) {
    let read = match fs::metadata(path) {
        Ok(about) if about.is_dir() => fs::read_dir(path).ok().map(|entries| {
            if fs::canonicalize(path).is_ok_and(|folder| visited.insert(folder)) {
                for entry in entries {
                    let Ok(entry) = entry else { return vec![Submission::failed(name)] };
                    let name = format!("{name}/{}", entry.file_name().to_string_lossy());
                    collect(&entry.path(), &name, visited, inputs);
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
    inputs.files.push(path.to_owned());
    inputs.submissions.extend(read.unwrap_or_else(|| vec![Submission::failed(name)]));
}
