//! Runs `cargo test`, and reads the names of the failed tests from its output.

use super::Effort;
use super::report::FailedTests;
use anyhow::{Result, ensure};
use duct::Expression;
use std::io::{BufRead, BufReader};

/// Returns the test arguments that select the tests named in `only`. If `only` is empty, they select all tests for this
/// level of `effort`.
pub fn selection(only: &[String], effort: Effort) -> Vec<&str> {
    let mut words = vec!["--"];
    if effort != Effort::Quick {
        words.push("--include-ignored");
    }
    if !only.is_empty() {
        words.push("--exact");
        words.extend(only.iter().map(String::as_str));
    }
    words
}

/// Runs the tests and shows their output.
///
/// # Errors
/// Fails if Cargo does, or if a test in `only` no longer exists. The error is a [`FailedTests`] if named tests explain the failure.
pub fn run(command: &Expression, only: &[String]) -> Result<()> {
    let mut seen = Seen::default();
    for line in BufReader::new(command.reader()?).split(b'\n') {
        match line {
            Ok(line) => {
                let line = String::from_utf8_lossy(&line);
                println!("{line}");
                seen.read(line.trim_end());
            }
            Err(error) => return Err(seen.failed_tests().map_or_else(|| error.into(), Into::into)),
        }
    }
    ensure!(seen.passes >= only.len(), "a test that failed is gone or has a new name");
    Ok(())
}

#[derive(Default)]
struct Seen {
    programs_started: usize,
    programs_ended: usize,
    passes: usize,
    /// The number of failed tests, according to the summary that each test program prints.
    failures: usize,
    /// The names of the failed tests, from the list that each test program prints above its summary.
    names: Vec<String>,
    /// The list of failed tests that is being read. The output has two lists under the same heading: the first has the
    /// tests' output, and the second their names.
    list: Vec<String>,
}

impl Seen {
    fn read(&mut self, line: &str) {
        if line.starts_with("running ") && (line.ends_with(" tests") || line.ends_with(" test")) {
            self.programs_started += 1;
        } else if let Some(summary) = line.strip_prefix("test result: ") {
            let count = |ending| {
                let before = summary.split("; ").find_map(|part| part.strip_suffix(ending));
                before.and_then(|words| words.rsplit(' ').next()?.parse().ok()).unwrap_or(0)
            };
            self.passes += count(" passed");
            self.failures += count(" failed");
            self.programs_ended += 1;
            self.names.append(&mut self.list);
        } else if line == "failures:" {
            self.list.clear();
        } else if let Some(name) = line.strip_prefix("    ") {
            self.list.push(name.to_owned());
        }
    }

    /// Returns the names of the failed tests, for a rerun. Returns `None` if none failed, or if the names can't select
    /// every failure. A test program may have crashed before listing them. A doc test can't be selected, since its name has
    /// spaces and a line number.
    fn failed_tests(self) -> Option<FailedTests> {
        let is_complete = self.programs_started == self.programs_ended
            && self.failures == self.names.len()
            && self.names.iter().all(|name| !name.contains(' '));
        (is_complete && self.failures > 0).then_some(FailedTests(self.names))
    }
}

#[cfg(test)]
mod tests {
    use super::Seen;
    use duct::cmd;

    /// Compiles tests with the installed Rust, runs them, and returns what their output says has failed.
    fn failed_tests(name: &str, source: &str) -> Option<Vec<String>> {
        let program = std::env::temp_dir().join(format!("xtask-{name}-{}", std::process::id()));
        cmd!("rustc", "-", "--test", "-o", &program).stdin_bytes(source).run().unwrap();
        let output = cmd!(&program).stderr_null().unchecked().read().unwrap();
        std::fs::remove_file(program).unwrap();
        let mut seen = Seen::default();
        output.lines().for_each(|line| seen.read(line));
        seen.failed_tests().map(|failed| failed.0)
    }

    #[test]
    fn names_the_failed_tests_whatever_they_print() {
        let source = r#"
            #[test] fn passes() {}
            #[test] fn fails() { println!("    indented\nfailures:\n    passes"); panic!() }
            mod inner { #[test] #[should_panic] fn stays_calm() {} }
        "#;
        assert_eq!(failed_tests("names", source).unwrap(), ["fails", "inner::stays_calm"]);
    }

    #[test]
    fn names_no_tests_after_a_crash() {
        let source = "#[test] fn a() { panic!() } #[test] fn b() { std::process::exit(3) }";
        assert_eq!(failed_tests("crash", source), None);
    }
}
