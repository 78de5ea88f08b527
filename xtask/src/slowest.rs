//! Finds the slowest tests in test runner output. Stable Rust only times whole test binaries, so each binary
//! counts as one test.

use std::time::Duration;

const SHOWN: usize = 20;

#[derive(Default)]
pub struct Slowest {
    /// The Rust test binary that is currently running.
    program: String,
    times: Vec<(Duration, String)>,
}

impl Slowest {
    pub fn read(&mut self, line: &str) {
        let line = line.trim();
        if let Some(program) = line.strip_prefix("Running ") {
            program.split(" (").next().unwrap_or(program).clone_into(&mut self.program);
        } else if let Some((_, took)) = line.split_once("; finished in ") {
            self.times.extend(duration(took).map(|took| (took, std::mem::take(&mut self.program))));
        } else if let Some(test) = line.strip_prefix(['✓', '✘'])
            && let Some((name, took)) = test.trim_end_matches(')').rsplit_once(" (")
        {
            let name = name.trim_start_matches(|c: char| c == ' ' || c.is_ascii_digit());
            self.times.extend(duration(took).map(|took| (took, name.to_owned())));
        }
    }

    pub fn table(mut self) -> String {
        self.times.sort_by(|one, other| other.cmp(one));
        let row =
            |(took, name): &(Duration, String)| format!("{:>7.1} s  {name}", took.as_secs_f64());
        self.times.iter().take(SHOWN).map(row).collect::<Vec<_>>().join("\n")
    }
}

fn duration(text: &str) -> Option<Duration> {
    [("ms", 0.001), ("s", 1.0), ("m", 60.0)].into_iter().find_map(|(unit, seconds)| {
        Duration::try_from_secs_f64(text.strip_suffix(unit)?.parse::<f64>().ok()? * seconds).ok()
    })
}

#[cfg(test)]
mod tests {
    #[test]
    fn ranks_browser_tests_and_rust_programs_together() {
        let mut slowest = super::Slowest::default();
        slowest.read("  ✓   7 a.spec.mjs › quick (really) (900ms)");
        slowest.read("     Running tests/it/main.rs (target/debug/deps/it-1)");
        slowest.read("test result: ok. 3 passed; 0 failed; finished in 12.50s");
        slowest.read("  ✘  12 b.spec.mjs › slow (1.5m)");
        let rows = [
            "   90.0 s  b.spec.mjs › slow",
            "   12.5 s  tests/it/main.rs",
            "    0.9 s  a.spec.mjs › quick (really)",
        ];
        assert_eq!(slowest.table(), rows.join("\n"));
    }
}
