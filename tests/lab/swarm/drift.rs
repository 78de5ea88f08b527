//! Checks every invariant in runs whose clocks drift.

use super::further::Further;
use super::{DRIFT_SEEDS, play};
use crate::effort;
use crate::sim::command::Command;

/// The default number of seeds to run from each of the swarm's seed ranges. The environment variable `SWARM_SEEDS`
/// overrides it.
const SEEDS: u64 = 60;
const SEEDS_PER_THEME: usize = 1_000_000_000;

#[test]
fn drift_keeps_every_promise() {
    let seeds = std::env::var("SWARM_SEEDS")
        .map_or(effort::small_or(3, SEEDS), |it| it.parse().expect("a number"));
    let (mut failures, mut drifts) = (Vec::new(), 0);
    for seed in DRIFT_SEEDS.step_by(SEEDS_PER_THEME).flat_map(|first| first..first + seeds) {
        let (_, harness, outcome) = play(seed, Further::draw(seed).as_ref());
        drifts += harness.commands.iter().filter(|it| matches!(it.1, Command::Drift(..))).count();
        failures.extend(outcome.err().map(|violation| format!("seed {seed}: {violation:?}")));
    }
    assert!(failures.is_empty() && drifts > 0, "{drifts} clocks drifted: {failures:#?}");
}
