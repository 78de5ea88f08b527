//! `cargo xtask sentences`: regenerates the snapshot in `tests/sentences` by running the tests.

use crate::{dist, e2e, rust, workspace};
use anyhow::{Context, Result, ensure};
use clap::Args;
use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};

/// If this environment variable is set, tests append their sentences to that file instead of comparing them.
const RECORD: &str = "QUORUMSCOPE_RECORD_SENTENCES";

/// Indented text, keyed by id.
type Entries = BTreeMap<String, String>;

/// The tests to record. Without a filter, all tests run and unused entries are deleted.
#[derive(Args)]
pub struct Options {
    /// Run only native tests; the filters go to them instead of Playwright
    #[arg(long)]
    native: bool,
    /// Use the existing dist/ instead of building the page
    #[arg(long, conflicts_with = "native")]
    no_build: bool,
    /// Playwright's filters, such as `branches` or `--grep undo`; skips the native tests
    #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
    filters: Vec<OsString>,
}

/// Runs the tests and updates the snapshot.
///
/// # Errors
/// Fails if a test fails or two tests record different text under one id.
pub fn run(options: &Options) -> Result<()> {
    let recording = workspace::scratch()?.join(format!("sentences-{}.txt", std::process::id()));
    fs::write(&recording, "")?;
    let outcome = record(options, &recording);
    let recorded = fs::read_to_string(&recording)?;
    fs::remove_file(&recording)?;
    // A failed test stops early, so its remaining entries would be mistaken for unused ones.
    let is_complete = outcome.is_ok() && !options.native && options.filters.is_empty();
    rewrite(&workspace::root().join("tests/sentences"), &recorded, is_complete)?;
    println!("Rewrote the sentences. Review them with `git diff tests`.");
    outcome.context("the run failed, so some sentences may be out of date")
}

fn record(options: &Options, recording: &Path) -> Result<()> {
    let filters = options.filters.iter().cloned();
    if options.native || options.filters.is_empty() {
        let words =
            ["test", "--workspace", "--no-fail-fast", "--test", "it", "--test", "cli", "--"];
        let words = words.map(OsString::from).into_iter().chain(filters.clone());
        rust::cargo(words).env(RECORD, recording).env_remove("UPDATE_EXPECTED").run()?;
    }
    if options.native {
        return Ok(());
    }
    if !options.no_build {
        dist::build()?;
    }
    let filters = if options.filters.is_empty() { specs()? } else { filters.collect() };
    let words = [vec!["test".into()], filters].concat();
    let (playwright, _server) = e2e::script(e2e::PLAYWRIGHT, words, false)?;
    playwright.env(RECORD, recording).run()?;
    Ok(())
}

/// Returns the names of the browser specs that use the snapshot.
fn specs() -> Result<Vec<OsString>> {
    let mut names = Vec::new();
    for path in files(&workspace::end_to_end(), ".spec.mjs")? {
        if fs::read_to_string(&path)?.contains("./sentences.mjs") {
            names.extend(path.file_name().map(OsString::from));
        }
    }
    Ok(names)
}

fn files(folder: &Path, ending: &str) -> Result<Vec<PathBuf>> {
    let paths = fs::read_dir(folder)?.map(|entry| Ok(entry?.path()));
    let mut paths = paths.collect::<Result<Vec<_>>>()?;
    paths.retain(|path| path.to_string_lossy().ends_with(ending));
    Ok(paths)
}

/// Merges `recorded` into the snapshot, or replaces the snapshot if the recording is complete.
fn rewrite(folder: &Path, recorded: &str, is_complete: bool) -> Result<()> {
    fs::create_dir_all(folder)?;
    let old_files = files(folder, ".txt")?;
    let mut entries = Entries::new();
    if !is_complete {
        for path in &old_files {
            entries.extend(parse(&fs::read_to_string(path)?));
        }
    }
    let (mut seen, mut conflicts) = (Entries::new(), String::new());
    for (id, text) in parse(recorded) {
        let first = seen.entry(id.clone()).or_insert_with(|| text.clone());
        if *first != text {
            conflicts += &format!("\n{id}\n{first}and\n{text}");
        }
    }
    entries.extend(seen);
    let mut new_files = BTreeMap::<PathBuf, String>::new();
    for (id, text) in entries {
        let (topic, _) = id.split_once(": ").with_context(|| format!("{id:?} has no topic"))?;
        let file = new_files.entry(folder.join(format!("{topic}.txt"))).or_default();
        *file += &format!("{id}\n{text}");
    }
    for path in old_files.iter().filter(|path| !new_files.contains_key(*path)) {
        fs::remove_file(path)?;
    }
    for (path, text) in new_files {
        fs::write(path, text)?;
    }
    ensure!(conflicts.is_empty(), "tests saw different texts under one id:\n{conflicts}");
    Ok(())
}

/// Splits a snapshot or a recording into ids and the indented lines below them.
fn parse(text: &str) -> Vec<(String, String)> {
    let mut entries: Vec<(String, String)> = Vec::new();
    for line in text.lines().filter(|line| !line.is_empty()) {
        match entries.last_mut() {
            Some((_, text)) if line.starts_with(' ') => *text += &format!("{line}\n"),
            _ => entries.push((line.to_owned(), String::new())),
        }
    }
    entries
}

#[cfg(test)]
mod tests {
    use super::{fs, rewrite, workspace};

    #[test]
    fn only_a_complete_recording_deletes_entries() {
        let folder = workspace::scratch().unwrap().join("sentences-pruned");
        let log = || fs::read_to_string(folder.join("log.txt")).unwrap();
        rewrite(&folder, "log: b\n  old\nhelp: c\n  text\nlog: a\n  1\n  2\n", true).unwrap();
        rewrite(&folder, "log: b\n  new\n", false).unwrap();
        assert_eq!(log(), "log: a\n  1\n  2\nlog: b\n  new\n");
        assert!(folder.join("help.txt").exists());
        rewrite(&folder, "log: b\n  new\n", true).unwrap();
        assert_eq!(log(), "log: b\n  new\n");
        assert!(!folder.join("help.txt").exists());
    }

    #[test]
    fn tests_may_share_an_id_only_if_they_see_the_same_text() {
        let folder = workspace::scratch().unwrap().join("sentences-shared");
        assert!(rewrite(&folder, "log: a\n  1\nlog: a\n  1\n", true).is_ok());
        let error = rewrite(&folder, "log: a\n  1\nlog: a\n  2\n", true).unwrap_err();
        assert!(error.to_string().contains("log: a"), "{error}");
    }
}
