//! `cargo xtask bench`: how fast the engine is natively, and the page in a browser.

use crate::server::{Server, Site};
use crate::{dist, e2e, rate, rust};
use anyhow::Result;
use clap::Args;
use std::path::PathBuf;

/// What is measured; all of it where nothing is named.
#[derive(Args)]
pub struct Options {
    /// The engine beside its peers
    #[arg(long)]
    engine: bool,
    /// The engine natively and as wasm
    #[arg(long)]
    rate: bool,
    /// The page in a browser, against its budgets
    #[arg(long)]
    page: bool,
    /// With --page: another built page, which is measured in turns with this one
    #[arg(long, value_name = "FOLDER", requires = "page")]
    against: Option<PathBuf>,
}

/// Runs the command.
///
/// # Errors
/// A benchmark cannot run, or the page is over one of its budgets.
pub fn run(options: &Options) -> Result<()> {
    let all = !(options.engine || options.rate || options.page);
    if options.engine || all {
        println!("=== Engine");
        rust::cargo(["bench", "--package", "quorumscope"]).run()?;
    }
    if options.rate || all {
        println!("=== Engine, natively and as wasm");
        rate::run()?;
    }
    if options.page || all {
        println!("=== Page");
        dist::build()?;
        let serve =
            |folder| Server::start(Site { folder, mounts: vec!["/"], compress: true }, 0..=0);
        let other = options.against.clone().map(serve).transpose()?;
        let addresses = other.iter().map(|server| server.address("/").into()).collect();
        let (command, _server) = e2e::script("bench.mjs", addresses, true)?;
        command.run()?;
    }
    Ok(())
}
