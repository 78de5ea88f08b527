//! `cargo xtask sentences`: runs the tests with `UPDATE_EXPECTED=sentences`, so that they rewrite
//! `tests/sentences`.

use crate::stages::{Effort, THOROUGH};
use crate::{dist, e2e, rust, workspace};
use anyhow::{Context, Result};
use clap::Args;
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};

/// The tests to record. Without a filter, all tests run and unused entries are deleted.
#[derive(Args)]
pub struct Options {
    /// Run only native tests; the filters go to them instead of Playwright
    #[arg(long)]
    native: bool,
    /// Use dist/ as it is, such as after `cargo xtask dist --quick`
    #[arg(long, conflicts_with = "native")]
    no_build: bool,
    /// Playwright's filters, such as `branches` or `--grep undo`; skips the native tests
    #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
    filters: Vec<OsString>,
}

/// Runs the tests and updates the snapshot.
///
/// # Errors
/// Fails if a test fails.
pub fn run(options: &Options) -> Result<()> {
    // A complete run starts from nothing, which drops the unused entries.
    let mut removed = Vec::new();
    if !options.native && options.filters.is_empty() {
        for path in files(&workspace::root().join("tests/sentences"), ".txt")? {
            removed.push((path.clone(), fs::read(&path)?));
            fs::remove_file(path)?;
        }
    }
    let outcome = record(options);
    if outcome.is_err() {
        // A failed test stops early, so its remaining entries would be lost.
        removed.into_iter().try_for_each(|(path, bytes)| fs::write(path, bytes))?;
    }
    outcome.context("the run failed, so the sentences may be out of date")?;
    println!("Rewrote the sentences. Review them with `git diff tests`.");
    Ok(())
}

fn record(options: &Options) -> Result<()> {
    let filters = options.filters.iter().cloned();
    if options.native || options.filters.is_empty() {
        let words = ["test", "--no-fail-fast", "--lib", "--test", "cli", "--", "--include-ignored"];
        // These folders take long, and have no sentences.
        let skipped = ["tests::small_scope::", "tests::vectors::"].map(|it| ["--skip", it]);
        let words =
            words.iter().chain(skipped.as_flattened()).map(OsString::from).chain(filters.clone());
        Effort::Normal.apply_to(rust::cargo(words)).env("UPDATE_EXPECTED", "sentences").run()?;
    }
    if options.native {
        return Ok(());
    }
    if !options.no_build {
        dist::build()?;
    }
    let filters = if options.filters.is_empty() { specs()? } else { filters.collect() };
    let words = [vec!["--workers=1".into()], filters].concat();
    let (playwright, _server) = e2e::playwright(words)?;
    // Tests outside the sample have sentences too.
    playwright.env("UPDATE_EXPECTED", "sentences").env(THOROUGH, "1").run()?;
    Ok(())
}

/// Returns the file names of the browser tests that use the snapshot of the page's sentences, through `sentences.mjs`.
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
