//! Checks every invariant in runs whose messages outlive their senders.

use super::further::Further;
use super::{KILL_SEEDS, play};
use crate::dynamo::ids::Endpoint;
use crate::effort;
use crate::sim::command::Command;
use crate::sim::flight::Loss;
use crate::sim::trace::{TraceEvent, TraceKind};
use std::collections::BTreeSet;

/// The default number of seeds to run from each of the swarm's seed ranges. The environment variable `SWARM_SEEDS`
/// overrides it.
const SEEDS: u64 = 60;
const SEEDS_PER_THEME: usize = 1_000_000_000;

/// Counts the messages that arrived from a dead node. Panics if a kill lost a message whose receiver was alive.
fn arrivals_from_the_dead(seed: u64, events: &[TraceEvent]) -> u64 {
    let (mut dead, mut count) = (BTreeSet::new(), 0);
    for event in events {
        match &event.kind {
            TraceKind::Commanded(command) => match &**command {
                Command::Kill(nodes) => dead.extend(nodes.iter().copied().map(Endpoint::Node)),
                Command::Restart(nodes) => {
                    dead.retain(|end| nodes.iter().all(|it| *end != Endpoint::Node(*it)))
                }
                _ => {}
            },
            TraceKind::Delivered(flight) => {
                count += u64::from(dead.contains(&flight.envelope.from))
            }
            TraceKind::Lost(flight, Loss::Down) => {
                assert!(dead.contains(&flight.envelope.to), "seed {seed}: {flight:?}");
            }
            _ => {}
        }
    }
    count
}

#[test]
fn kills_keep_every_promise() {
    let seeds = std::env::var("SWARM_SEEDS")
        .map_or(effort::small_or(1, SEEDS), |it| it.parse().expect("a number"));
    let mut failures = Vec::new();
    for first in KILL_SEEDS.step_by(SEEDS_PER_THEME) {
        let mut arrivals = 0;
        for seed in first..first + seeds {
            let (_, harness, outcome) = play(seed, Further::draw(seed).as_ref());
            arrivals += arrivals_from_the_dead(seed, harness.trace.events());
            failures.extend(outcome.err().map(|violation| format!("seed {seed}: {violation:?}")));
        }
        assert!(
            effort::is_small() || arrivals > seeds / 10,
            "only {arrivals} messages outlived their senders from {first} on"
        );
    }
    assert!(failures.is_empty(), "{failures:#?}");
}
