//! Playwright against the built page, in a real browser; and `cargo xtask e2e`, that alone.

use crate::counts::Counts;
use crate::node::Node;
use crate::server::{Server, Site};
use crate::slowest::Slowest;
use crate::{browser, process, split, workspace};
use anyhow::Result;
use clap::Args;
use duct::Expression;
use std::ffi::OsString;

/// A folder below the root of the host, where the tests open the page too.
const SUB_PATH: &str = "/a/folder/below/";

/// Playwright's own program, from the folder of the end-to-end tests.
pub const PLAYWRIGHT: &str = "node_modules/@playwright/test/cli.js";

/// How slow the processor seems to be, and what is passed on.
#[derive(Args)]
pub struct Options {
    /// Run the page on a processor that seems so many times slower; what holds only where clicks
    /// are quick fails with 6
    #[arg(long, value_name = "TIMES", default_value_t = 1)]
    slowdown: u32,
    /// What Playwright is told
    #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
    pub arguments: Vec<OsString>,
}

/// Runs the command.
///
/// # Errors
/// Something to run it with is missing, or a test fails.
pub fn run(options: &Options) -> Result<()> {
    test(options, |_| ())
}

/// Runs the end-to-end tests, and adds what came of them to `counts`.
///
/// # Errors
/// Something to run them with is missing, or a test fails.
pub fn count(counts: &mut Counts, slowest: &mut Slowest) -> Result<()> {
    let all = Options { slowdown: 1, arguments: Vec::new() };
    test(&all, |line| {
        counts.read_playwright(line);
        slowest.read(line);
    })
}

fn test(options: &Options, read: impl FnMut(&str)) -> Result<()> {
    let words = [&["test".into()], &*options.arguments].concat();
    let (playwright, _server) = script(PLAYWRIGHT, words, false)?;
    let playwright = playwright.env("QUORUMSCOPE_SLOWDOWN", options.slowdown.to_string());
    process::run_reading(&playwright, read)
}

/// A command that runs a script beside the end-to-end tests, with a browser and with a server of
/// the built page that lasts as long as the second value. The scripts read the addresses and the
/// browser from the environment.
///
/// # Errors
/// Node, its packages, the browser or the built page is missing.
pub fn script(
    script: &str,
    mut arguments: Vec<OsString>,
    compress: bool,
) -> Result<(Expression, Server)> {
    let node = Node::find()?;
    node.packages()?;
    let browser = browser::program()?;
    if script == PLAYWRIGHT && !split::is_split(&workspace::dist()) {
        println!("The page is in one piece, so the tests of its two parts don't apply.");
        arguments.push("--grep-invert=@split".into());
    }
    let site = Site { folder: workspace::dist(), mounts: vec!["/", SUB_PATH], compress };
    let server = Server::start(site, 0..=0)?;
    let command = node
        .script(script, arguments)
        .env("CHROMIUM_PATH", browser)
        .env("QUORUMSCOPE_URL", server.address("/"))
        .env("QUORUMSCOPE_SUB_PATH_URL", server.address(SUB_PATH));
    Ok((command, server))
}
