//! The report for a failing seed, with everything needed to reproduce it.

use super::Violation;
use crate::scenario::{self, Scenario};
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::trace::TraceEvent;
use crate::time::SimTime;
use std::fmt::{self, Write};

/// The URL that `cargo xtask serve` uses.
const PAGE: &str = "http://localhost:8080/#run=";

/// A seed whose run violated an invariant. `Display` shows how to reproduce it, and `{:#}` adds the full
/// trace.
#[derive(Debug)]
pub struct Failure {
    seed: u64,
    violation: Violation,
    /// Whether the run used extra faults (`--further`).
    pub(super) is_further: bool,
    /// The run as a scenario.
    pub(super) scenario: String,
    /// One line per event.
    trace: String,
}

impl Failure {
    /// Replays the commands up to the violation and saves them as a scenario.
    pub(super) fn new(
        seed: u64,
        violation: Violation,
        scenario: &Scenario,
        commands: &[(SimTime, Command)],
        events: &[TraceEvent],
    ) -> Self {
        let mut history = History::new(scenario.setup());
        for (at, command) in commands {
            history.act(*at, command.clone());
        }
        let length = events.len() as u64;
        while u64::from(history.edge_world().trace_length()) < length && history.step() {}
        let scenario = scenario::save(scenario, &history);
        let lines = (0_u32..).zip(events).map(|(number, event)| format!("{number} {event}\n"));
        Self { seed, violation, is_further: false, scenario, trace: lines.collect() }
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        if formatter.alternate() {
            formatter.write_str(&self.trace)?;
        }
        let Violation { property, detail } = &self.violation;
        writeln!(formatter, "seed {} breaks \"{property}\": {detail}", self.seed)?;
        let further = if self.is_further { " --further" } else { "" };
        writeln!(formatter, "  rerun: cargo xtask swarm --seed {}{further}", self.seed)?;
        write!(formatter, "  view:  {PAGE}{}", percent_encoded(&self.scenario))
    }
}

/// Percent-encodes everything except the unreserved characters of RFC 3986.
fn percent_encoded(text: &str) -> String {
    let mut encoded = String::with_capacity(text.len() * 2);
    for byte in text.bytes() {
        if byte.is_ascii_alphanumeric() || b"-._~".contains(&byte) {
            encoded.push(char::from(byte));
        } else {
            // Writing to a `String` can't fail.
            let _ = write!(encoded, "%{byte:02X}");
        }
    }
    encoded
}
