//! `cargo xtask e2e`: runs Playwright against the built page.

use crate::node::Node;
use crate::server::{SUB_PATH, Server, Site};
use crate::{browser, budget, dist, split, workspace};
use anyhow::Result;
use clap::Args;
use duct::Expression;
use std::ffi::OsString;

/// Playwright's CLI, relative to `tests/e2e`.
pub const PLAYWRIGHT: &str = "node_modules/@playwright/test/cli.js";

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
    let words = [&["test".into()], &*options.arguments].concat();
    let (playwright, _server) = script(PLAYWRIGHT, words, false)?;
    playwright.env("QUORUMSCOPE_SLOWDOWN", options.slowdown.to_string()).run()?;
    Ok(())
}

/// Serves the built page and returns a command that runs a script in `tests/e2e`. The script gets the URLs
/// and the browser's path from the environment.
///
/// # Errors
/// Fails if Node, its packages, the browser or the built page is missing.
pub fn script(
    script: &str,
    mut arguments: Vec<OsString>,
    compress: bool,
) -> Result<(Expression, Server)> {
    let node = Node::find()?;
    node.packages()?;
    let browser = browser::program()?;
    if script == PLAYWRIGHT && !split::is_split(&workspace::dist()) {
        println!("The page isn't split, so the @split tests are skipped.");
        arguments.push("--grep-invert=@split".into());
    }
    let site = Site { brotli: compress.then_some(budget::compress), ..Site::of(workspace::dist()) };
    let server = Server::start(site, 0..=0)?;
    let mut command = node
        .script(script, arguments)
        .env("CHROMIUM_PATH", browser)
        .env("QUORUMSCOPE_URL", server.address("/"))
        .env("QUORUMSCOPE_SUB_PATH_URL", server.address(SUB_PATH));
    if script == PLAYWRIGHT {
        command = command.env("QUORUMSCOPE_FILE", dist::write_single_file(&workspace::scratch()?)?);
    }
    Ok((command, server))
}

#[cfg(test)]
mod tests {
    use crate::workspace;
    use std::fs;

    /// Playwright exits with success when tests are skipped.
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
