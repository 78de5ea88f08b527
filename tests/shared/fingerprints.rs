//! Fingerprints of one busy scenario under many seeds. Native and browser tests compare them with the same
//! file.

use quorumscope::scenario;

/// A run with crashes, losses, duplicates, a pause, a partition and concurrent writers.
const BUSY: &str = include_str!("busy.json");

pub const SEEDS: u64 = 32;

/// Computes the fingerprints in the format of `fingerprints.txt`.
pub fn computed() -> String {
    (0..SEEDS).map(line).collect()
}

fn line(seed: u64) -> String {
    let text = BUSY.replace("\"seed\": 0", &format!("\"seed\": {seed}"));
    let scenario = scenario::parse(&text).expect("the busy scenario is well formed");
    let played = scenario::play(&scenario);
    let events = played.history.trace().last().expect("an event").number + 1;
    let report = serde_json::json!(scenario::report(&played));
    format!(
        "{seed} {events} {}
",
        report["fingerprint"].as_str().expect("a fingerprint")
    )
}
