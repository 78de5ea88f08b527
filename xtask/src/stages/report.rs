//! Runs stages in sequence, lists how each one ended, and keeps the failures for `cargo xtask rerun`.

use super::{Effort, Stage};
use crate::workspace;
use anyhow::{Context, Result};
use serde::{Deserialize, Serialize};
use std::path::PathBuf;
use std::time::{Duration, Instant};
use std::{fmt, fs};

/// The error of a stage in which only these tests failed.
#[derive(Debug)]
pub struct FailedTests(pub Vec<String>);

impl fmt::Display for FailedTests {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        write!(formatter, "{} of its tests failed", self.0.len())
    }
}

impl std::error::Error for FailedTests {}

/// What failed in one run.
#[derive(Serialize, Deserialize)]
pub struct Failures {
    pub effort: Effort,
    /// Each failed stage with its failed tests. An empty list of tests means that the stage failed as a whole.
    pub stages: Vec<(Stage, Vec<String>)>,
}

impl Failures {
    /// Reads those of the last run.
    ///
    /// # Errors
    /// Fails if no run has ended yet.
    pub fn last() -> Result<Self> {
        let text = fs::read(Self::file()?).ok();
        let failures = text.and_then(|text| serde_json::from_slice(&text).ok());
        failures.context("no run is on record; run `cargo xtask quick` or `cargo xtask test`")
    }

    /// Deletes the record, so that an interrupted run isn't mistaken for the one before it.
    pub fn forget() {
        let _ = Self::file().map(fs::remove_file);
    }

    fn file() -> Result<PathBuf> {
        Ok(workspace::scratch()?.join("failures.json"))
    }
}

pub struct Report {
    lines: String,
    failures: Failures,
    started: Instant,
}

impl Report {
    pub fn new(effort: Effort) -> Self {
        let failures = Failures { effort, stages: Vec::new() };
        Self { lines: String::new(), failures, started: Instant::now() }
    }

    /// Runs a stage and returns true if it passed.
    pub fn run(&mut self, stage: Stage) -> bool {
        self.run_only(stage, &[])
    }

    /// Runs only the named tests of a stage, or the whole stage if `tests` is empty. Returns true if the stage passed.
    pub fn run_only(&mut self, stage: Stage, tests: &[String]) -> bool {
        let effort = self.failures.effort;
        self.record(stage, || stage.run(effort, tests))
    }

    /// Calls `run`, which does the stage's work or waits for it, and adds the outcome to the report. Returns true if the
    /// stage passed.
    pub fn record(&mut self, stage: Stage, run: impl FnOnce() -> Result<()>) -> bool {
        println!("\n=== {}", stage.name());
        let start = Instant::now();
        let Err(error) = run() else {
            self.add(stage.name(), "passed", start.elapsed(), "");
            return true;
        };
        println!("error: {error:#}");
        self.add(stage.name(), "FAILED", start.elapsed(), &format!("{error:#}"));
        let tests = error.downcast::<FailedTests>().map_or(Vec::new(), |failed| failed.0);
        self.failures.stages.push((stage, tests));
        false
    }

    pub fn leave_out(&mut self, stages: &[Stage], reason: &str) {
        stages.iter().for_each(|stage| self.add(stage.name(), "left out", Duration::ZERO, reason));
    }

    /// Prints the list and stores the failures. Returns true if every stage passed.
    ///
    /// # Errors
    /// Fails if the failures can't be stored.
    pub fn close(mut self) -> Result<bool> {
        let has_passed = self.failures.stages.is_empty();
        let (verdict, advice) = match has_passed {
            true => ("passed", ""),
            false => ("FAILED", "`cargo xtask rerun` repeats only what failed"),
        };
        self.add("total", verdict, self.started.elapsed(), advice);
        print!("\n{}", self.lines);
        fs::write(Failures::file()?, serde_json::to_vec(&self.failures)?)?;
        Ok(has_passed)
    }

    fn add(&mut self, name: &str, verdict: &str, took: Duration, detail: &str) {
        let line = format!("{name:<22} {verdict:<8} {:>7.1} s  {detail}", took.as_secs_f64());
        self.lines += line.trim_end();
        self.lines += "\n";
    }
}

#[cfg(test)]
mod tests {
    use super::{Effort, FailedTests, Report, Stage};
    use anyhow::anyhow;

    #[test]
    fn keeps_only_the_failed_stages_with_their_failed_tests() {
        let mut report = Report::new(Effort::Normal);
        let test = vec!["a::b".to_owned()];
        assert!(!report.record(Stage::Format, || Err(anyhow!("ended"))));
        assert!(report.record(Stage::ClippyNative, || Ok(())));
        assert!(!report.record(Stage::UnitTests, || Err(FailedTests(test.clone()).into())));
        report.leave_out(&[Stage::Installed], "a flag");
        assert_eq!(report.failures.stages, [(Stage::Format, vec![]), (Stage::UnitTests, test)]);
    }
}
