//! `cargo xtask swarm`: runs randomized simulations, checking invariants at every step.

use crate::rust;
use anyhow::Result;
use clap::Args;
use std::ffi::OsString;

#[derive(Args)]
pub struct Options {
    /// --seeds N, --from S, --threads T, --seed N, --keep-going, --trace, --further, --fingerprints
    #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
    pub arguments: Vec<OsString>,
}

/// Runs the swarm tests.
///
/// # Errors
/// Fails if a seed violates an invariant or an argument is unknown.
pub fn run(options: &Options) -> Result<()> {
    let program =
        ["run", "--quiet", "--release", "--package", "quorumscope", "--example", "swarm", "--"];
    let words = program.map(OsString::from).into_iter().chain(options.arguments.clone());
    rust::cargo(words).run()?;
    Ok(())
}
