//! `cargo xtask e2e`: runs Playwright against the built page.

use crate::node::Node;
use crate::server::{SUB_PATH, Server, Site};
use crate::stages::{self, Effort, FailedTests};
use crate::{browser, dist, sources, split, workspace};
use anyhow::Result;
use clap::Args;
use duct::Expression;
use serde_json::{Value, json};
use std::ffi::OsString;
use std::fs;

/// Playwright's CLI, relative to `tests/e2e`.
pub const PLAYWRIGHT: &str = "node_modules/@playwright/test/cli.js";

/// The environment variable that tells a test where the command-line program is, so that the test can compare the program's
/// output with the page's.
const PROGRAM: &str = "QUORUMSCOPE_PROGRAM";

#[derive(Args)]
pub struct Options {
    /// Throttle the CPU by this factor; 6 exposes timing-dependent tests
    #[arg(long, value_name = "TIMES", default_value_t = 1)]
    slowdown: u32,
    /// Arguments for Playwright
    #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
    pub arguments: Vec<OsString>,
}

/// Runs the selected tests.
///
/// # Errors
/// Fails if a tool is missing or a test fails.
pub fn run(options: &Options) -> Result<()> {
    let (playwright, _server) = playwright(options.arguments.clone())?;
    let playwright = playwright.env(PROGRAM, stages::program(Effort::Quick)?);
    playwright.env("QUORUMSCOPE_SLOWDOWN", options.slowdown.to_string()).run()?;
    Ok(())
}

/// Runs the tests with the Playwright ids in `only`, or all tests if it's empty.
///
/// # Errors
/// Fails as [`run`] does. The error is a [`FailedTests`] if named tests explain the failure.
pub fn run_stage(effort: Effort, only: &[String]) -> Result<()> {
    // Every run of Playwright overwrites its default record, so a stage has its own.
    let record = std::path::absolute(workspace::scratch()?)?.join("end-to-end.json");
    fs::write(&record, json!({"status": "failed", "failedTests": only}).to_string())?;
    let mut words = vec!["--last-failed-file".into(), record.clone().into()];
    words.extend((!only.is_empty()).then(|| "--last-failed".into()));
    let (playwright, _server) = playwright(words)?;
    let playwright = playwright.env(PROGRAM, stages::program(effort)?);
    let Err(error) = effort.apply_to(playwright).run() else { return Ok(()) };
    let mut record: Value = serde_json::from_slice(&fs::read(record)?)?;
    let failed: Vec<String> = serde_json::from_value(record["failedTests"].take())?;
    Err(if failed.is_empty() { error.into() } else { FailedTests(failed).into() })
}

/// Serves `dist/` and returns the command `playwright test` with these arguments.
///
/// # Errors
/// Fails if `dist/` is stale, or as [`script`] does.
pub fn playwright(mut arguments: Vec<OsString>) -> Result<(Expression, Server)> {
    sources::require_fresh_dist()?;
    arguments.insert(0, "test".into());
    if !split::is_split(&workspace::dist()) {
        println!("The page isn't split, so the @split tests are skipped.");
        arguments.push("--grep-invert=@split".into());
    }
    let (command, server) = script(PLAYWRIGHT, arguments, Site::of(workspace::dist()))?;
    Ok((command.env("QUORUMSCOPE_FILE", dist::single_file_for_tests()?), server))
}

/// Serves a built page and returns a command that runs a script in `tests/e2e`. The script gets the URLs
/// and the browser's path from the environment.
///
/// # Errors
/// Fails if Node, its packages, the browser or the built page is missing.
pub fn script(script: &str, arguments: Vec<OsString>, site: Site) -> Result<(Expression, Server)> {
    let node = Node::find()?;
    node.packages()?;
    let browser = browser::program()?;
    let server = Server::start(site, 0..=0)?;
    let command = node
        .script(script, arguments)
        .env("CHROMIUM_PATH", browser)
        .env("QUORUMSCOPE_URL", server.address("/"))
        .env("QUORUMSCOPE_SUB_PATH_URL", server.address(SUB_PATH));
    Ok((command, server))
}

#[cfg(test)]
mod tests {
    use crate::workspace;
    use std::fs;

    /// Checks that no browser test is marked as skipped, because Playwright exits with success when tests are skipped.
    #[test]
    fn no_test_is_skipped() {
        let mut read = 0;
        for folder in ["", "browsers", "installed"] {
            for entry in fs::read_dir(workspace::end_to_end().join(folder)).unwrap() {
                let file = entry.unwrap().path();
                if file.extension().is_some_and(|ending| ending == "mjs") {
                    let text = fs::read_to_string(&file).unwrap();
                    assert!(!text.contains(".skip(") && !text.contains(".fixme("), "{file:?}");
                    read += 1;
                }
            }
        }
        assert!(read > 0);
    }
}
