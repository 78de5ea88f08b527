//! `cargo xtask mutants`: mutation testing for the protocol and the checkers.

use crate::{rust, workspace};
use anyhow::{Result, bail};
use clap::Args;
use duct::Expression;
use std::ffi::OsString;
use std::fs;
use std::path::Path;

/// The files to mutate.
const RULES: [&str; 4] =
    ["src/dynamo.rs", "src/dynamo/**/*.rs", "src/check.rs", "src/check/**/*.rs"];
/// The library's tests that mutation testing skips: the statistical ones and the exhaustive ones.
/// They take longer than all the others combined.
const LEFT_OUT: [&str; 5] =
    ["balance", "staleness", "mistakes_anywhere", "stage_boxes", "tests::small_scope::"];
/// The number of random seeds for the swarm (the randomized tests), in addition to the pinned ones.
const SEEDS: &str = "10";
/// Minimum percentage of mutants that must be caught.
const MIN_CAUGHT: u32 = 90;

/// The number of mutants with each outcome.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Counts {
    caught: u32,
    /// The number of mutants for which the tests timed out.
    hung: u32,
    missed: u32,
    /// The number of mutants that didn't compile.
    unviable: u32,
    /// All mutants, including any left untested by an interrupted run.
    listed: u32,
}

impl Counts {
    /// Reads the counts from the output of cargo-mutants.
    fn read(folder: &Path) -> Self {
        let count = |fate: &str| {
            let list = folder.join("mutants.out").join(fate).with_extension("txt");
            fs::read_to_string(list).unwrap_or_default().lines().count() as u32
        };
        let list = folder.join("mutants.out").join("mutants.json");
        let list = fs::read_to_string(list).unwrap_or_default();
        Self {
            listed: list.matches("\"genre\"").count() as u32,
            caught: count("caught"),
            hung: count("timeout"),
            missed: count("missed"),
            unviable: count("unviable"),
        }
    }

    fn reached(self) -> u32 {
        self.viable() + self.unviable
    }

    fn viable(self) -> u32 {
        self.caught + self.hung + self.missed
    }

    /// Returns the share of viable mutants caught, in thousandths.
    fn caught_per_1000(self) -> u32 {
        (self.caught + self.hung) * 1_000 / self.viable().max(1)
    }

    fn sentence(self) -> String {
        let (share, tested) = (self.caught_per_1000(), self.viable());
        let Self { caught, hung, missed, unviable, .. } = self;
        format!(
            "{}.{} % of {tested} viable mutants caught: {caught} by a failing test, {hung} by \
             a time-out; {missed} missed; {unviable} more did not compile",
            share / 10,
            share % 10
        )
    }
}

#[derive(Args)]
pub struct Options {
    /// Test only shard K of N
    #[arg(long, value_name = "K/N")]
    shard: Option<String>,
}

/// Runs the mutation tests.
///
/// # Errors
/// Fails if cargo-mutants can't run or too few mutants are caught.
pub fn run(options: &Options) -> Result<()> {
    let shard = options.shard.as_deref();
    if rust::cargo(["mutants", "--version"]).stdout_null().stderr_null().run().is_err() {
        bail!("cargo-mutants is missing: `cargo install cargo-mutants --locked`");
    }
    let folder = workspace::scratch()?;
    // cargo-mutants fails on any missed mutant, but we only check the percentage.
    let outcome = tool(&folder, shard).run();
    let counts = Counts::read(&folder);
    if counts.viable() == 0 {
        outcome?;
        bail!("no mutant was tested");
    }
    println!("{}", report(counts, shard));
    println!("The lists of mutants are in {}.", folder.join("mutants.out").display());
    if counts.caught_per_1000() < MIN_CAUGHT * 10 {
        bail!("at least {MIN_CAUGHT} % of the viable mutants must be caught");
    }
    Ok(())
}

/// Builds the cargo-mutants command.
fn tool(folder: &Path, shard: Option<&str>) -> Expression {
    let mut words = vec!["mutants", "--package", "quorumscope", "--jobs", "2"];
    // A time-out counts as caught, so it must grow with the tests.
    words.extend(["--timeout-multiplier", "3", "--exclude-re", "fmt"]);
    // Each mutant runs only once, so build time matters more than run time.
    words.extend(["--profile", "dev"]);
    words.extend(RULES.iter().flat_map(|file| ["--file", file]));
    words.extend(shard.iter().flat_map(|shard| ["--sharding", "round-robin", "--shard", shard]));
    words.push("--cargo-arg=--lib");
    let mut words: Vec<OsString> = words.into_iter().map(OsString::from).collect();
    words.extend(["--output".into(), folder.as_os_str().to_owned(), "--".into(), "--".into()]);
    words.push("--include-ignored".into());
    words.extend(LEFT_OUT.iter().flat_map(|test| ["--skip", test]).map(OsString::from));
    rust::cargo(words)
        .env("CARGO_PROFILE_DEV_DEBUG", "none")
        .env("SWARM_SEEDS", SEEDS)
        .env(crate::stages::LARGE_SAMPLES, "1")
}

/// Returns a summary of a mutation test: the command to repeat it, how many mutants were tested, and their outcomes.
fn report(counts: Counts, shard: Option<&str>) -> String {
    let command = match shard {
        Some(shard) => format!("cargo xtask mutants --shard {shard}"),
        None => "cargo xtask mutants".to_owned(),
    };
    let (reached, listed) = (counts.reached(), counts.listed);
    let stopped = if reached < listed { " tested before the run was stopped" } else { "" };
    let which = format!("{reached} of {listed} mutants{stopped}");
    format!("`{command}`, {which}: {}.", counts.sentence())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unviable_mutants_are_not_counted() {
        let counts = Counts { caught: 17, hung: 2, missed: 1, unviable: 100, listed: 120 };
        assert_eq!((counts.viable(), counts.caught_per_1000()), (20, 950));
        assert!(counts.sentence().starts_with("95.0 % of 20 viable mutants"));
        assert_eq!(Counts::default().caught_per_1000(), 0);
    }

    #[test]
    fn the_report_includes_its_command() {
        let counts = Counts { caught: 9, missed: 1, listed: 20, ..Counts::default() };
        let text = report(counts, Some("0/40"));
        assert!(text.contains("`cargo xtask mutants --shard 0/40`") && text.contains("90.0 %"));
        assert!(text.contains("10 of 20 mutants tested before the run was stopped"));
    }
}
