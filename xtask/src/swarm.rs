//! `cargo xtask swarm`: runs randomized simulations, checking invariants at every step.

use crate::rust;
use crate::stages::Effort;
use anyhow::Result;
use clap::Args;
use serde::Serialize;
use std::thread::available_parallelism;

/// The test that runs the seeds.
const TEST: &str = "tests::swarm::sweep::the_chosen_seeds_pass";

#[derive(Args, Serialize)]
pub struct Options {
    /// The number of seeds to run
    #[arg(long, value_name = "N", default_value_t = 100_000)]
    seeds: u64,
    /// The first seed
    #[arg(long, value_name = "SEED", default_value_t = 0)]
    from: u64,
    /// Run only this seed
    #[arg(long, conflicts_with_all = ["seeds", "from"])]
    #[serde(skip)]
    seed: Option<u64>,
    /// The number of threads
    #[arg(long, value_name = "N", default_value_t = cores(), value_parser = clap::value_parser!(u64).range(1..))]
    threads: u64,
    /// Don't stop at the first failure
    #[arg(long)]
    keep_going: bool,
    /// Print the full trace of each failure
    #[arg(long)]
    trace: bool,
    /// Add network changes, backups, replaced nodes and a request's own quorum to half of the runs
    #[arg(long)]
    further: bool,
    /// Print one line for each seed, to compare two versions of the engine
    #[arg(long)]
    fingerprints: bool,
}

fn cores() -> u64 {
    available_parallelism().map_or(1, |cores| cores.get() as u64)
}

/// Runs the swarm tests.
///
/// # Errors
/// Fails if a seed violates an invariant.
pub fn run(options: &Options) -> Result<()> {
    let (from, seeds) = options.seed.map_or((options.from, options.seeds), |seed| (seed, 1));
    let json = serde_json::to_string(&Options { from, seeds, ..*options })?;
    let test = rust::cargo(["test", "--quiet", "--lib", "--", "--exact", TEST, "--nocapture"]);
    Effort::Thorough.apply_to(test).env("SWARM_OPTIONS", json).run()?;
    Ok(())
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_named_test_exists() {
        let name = super::TEST.strip_prefix("tests::swarm::sweep::").unwrap();
        assert!(include_str!("../../tests/swarm/sweep.rs").contains(&format!("fn {name}()")));
    }
}
