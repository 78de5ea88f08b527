//! Runs the test stages in sequence, and lists how each one ended. The test runners report their own tests.

use anyhow::Result;
use std::time::{Duration, Instant};

pub struct Report {
    lines: String,
    has_failed: bool,
    started: Instant,
}

impl Report {
    pub fn new() -> Self {
        Self { lines: String::new(), has_failed: false, started: Instant::now() }
    }

    /// Runs a stage and returns true if it passed.
    pub fn stage(&mut self, name: &str, run: impl FnOnce() -> Result<()>) -> bool {
        println!("\n=== {name}");
        let start = Instant::now();
        let Err(error) = run() else {
            self.add(name, "passed", start.elapsed(), "");
            return true;
        };
        println!("error: {error:#}");
        self.add(name, "FAILED", start.elapsed(), &format!("{error:#}"));
        self.has_failed = true;
        false
    }

    pub fn leave_out(&mut self, names: &[&str], reason: &str) {
        names.iter().for_each(|name| self.add(name, "left out", Duration::ZERO, reason));
    }

    /// Prints the list. Returns true if every stage passed.
    pub fn close(mut self) -> bool {
        let verdict = if self.has_failed { "FAILED" } else { "passed" };
        self.add("total", verdict, self.started.elapsed(), "");
        print!("\n{}", self.lines);
        !self.has_failed
    }

    fn add(&mut self, name: &str, verdict: &str, took: Duration, detail: &str) {
        let line = format!("{name:<22} {verdict:<8} {:>7.1} s  {detail}", took.as_secs_f64());
        self.lines += line.trim_end();
        self.lines += "\n";
    }
}

#[cfg(test)]
mod tests {
    use super::Report;

    #[test]
    fn one_failed_stage_fails_the_run() {
        for fails in [false, true] {
            let mut report = Report::new();
            let first = || if fails { anyhow::bail!("ended") } else { Ok(()) };
            assert_eq!(report.stage("first", first), !fails);
            assert!(report.stage("second", || Ok(())));
            report.leave_out(&["third"], "a flag");
            assert_eq!(report.close(), !fails);
        }
    }
}
