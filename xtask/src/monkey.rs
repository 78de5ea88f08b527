//! `cargo xtask monkey`: tests the page with random user actions.

use crate::e2e;
use anyhow::Result;
use clap::Args;

#[derive(Args)]
pub struct Options {
    /// Random seed; the same seed repeats the same actions
    #[arg(long, default_value_t = 1)]
    seed: u32,
    /// How long to run
    #[arg(long, default_value_t = 10)]
    minutes: u32,
    /// Stop after this many actions, however long they take
    #[arg(long, conflicts_with = "minutes")]
    actions: Option<u32>,
}

/// Runs the monkey test against the existing `dist/`.
///
/// # Errors
/// Fails if a tool is missing or the test finds a problem.
pub fn run(options: &Options) -> Result<()> {
    let (playwright, _server) = e2e::playwright(vec!["monkey".into()])?;
    let (limit, amount) = match options.actions {
        Some(actions) => ("QUORUMSCOPE_MONKEY_ACTIONS", actions),
        None => ("QUORUMSCOPE_MONKEY_MINUTES", options.minutes),
    };
    playwright
        .env("QUORUMSCOPE_MONKEY_SEED", options.seed.to_string())
        .env(limit, amount.to_string())
        .run()?;
    Ok(())
}
