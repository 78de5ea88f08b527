//! `cargo xtask bench`: benchmarks the engine natively and the page in a browser.

use crate::server::{Server, Site};
use crate::{budget, dist, e2e, rate, rust, workspace};
use anyhow::Result;
use clap::Args;
use std::path::PathBuf;

/// The benchmarks to run. Defaults to all of them.
#[derive(Args)]
pub struct Options {
    /// Compare the engine with similar libraries
    #[arg(long)]
    engine: bool,
    /// Compare the engine's native and wasm throughput
    #[arg(long)]
    rate: bool,
    /// Measure the page in a browser against its goals
    #[arg(long)]
    page: bool,
    /// With --page: measure this build, and compile nothing
    #[arg(long, value_name = "FOLDER", requires = "page")]
    built: Option<PathBuf>,
    /// With --page: another build to compare against, in alternating runs; fails where this one is over 10% worse
    #[arg(long, value_name = "FOLDER", requires = "page")]
    against: Option<PathBuf>,
    /// With --page: measure only the load times
    #[arg(long, requires = "page")]
    load: bool,
    /// With --page: send gzip, as GitHub Pages does, and not brotli
    #[arg(long, requires = "page")]
    gzip: bool,
    /// With --load: measure only the first picture of a lesson, the guide and a scene
    #[arg(long, requires = "load")]
    pictures: bool,
    /// With --page: measure only the Sequence view
    #[arg(long, requires = "page", conflicts_with = "load")]
    sequence: bool,
}

/// Runs the benchmarks.
///
/// # Errors
/// Fails if a benchmark can't run, or the page loses a comparison.
pub fn run(options: &Options) -> Result<()> {
    let all = !(options.engine || options.rate || options.page);
    if options.engine || all {
        println!("=== Engine");
        rust::cargo(["bench", "--package", "benches"]).run()?;
        let why = ["--features=workloads", "--lib", "why_time", "--", "--nocapture"];
        rust::cargo([&["test", "--release"], &why[..]].concat()).run()?;
    }
    if options.rate || all {
        println!("=== Engine, natively and as wasm");
        rate::run()?;
    }
    if options.page || all {
        println!("=== Page");
        if options.built.is_none() {
            dist::run(&dist::Options::default())?;
        }
        let built = options.built.clone().unwrap_or_else(workspace::dist);
        let encoding = if options.gzip { budget::GZIP } else { budget::BROTLI };
        let site = |folder| Site { encoding: Some(encoding), ..Site::of(folder) };
        let serve = |folder| Server::start(site(folder), 0..=0);
        let other = options.against.clone().map(serve).transpose()?;
        let addresses = other.iter().map(|server| server.address("/").into()).collect();
        let (command, _server) = e2e::script("bench.mjs", addresses, site(built))?;
        command
            .env("QUORUMSCOPE_ENCODING", encoding.name)
            .env("QUORUMSCOPE_ONLY_LOAD", options.load.to_string())
            .env("QUORUMSCOPE_ONLY_PICTURES", options.pictures.to_string())
            .env("QUORUMSCOPE_ONLY_SEQUENCE", options.sequence.to_string())
            .run()?;
    }
    Ok(())
}
