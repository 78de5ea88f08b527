//! Replays the swarm's gossiping clusters without the broadcast of membership changes. Drawing the setting
//! with the others would change what the pinned seeds mean.

use super::dice::Dice;
use super::further::Further;
use super::{cluster, play_drawn};
use crate::effort;

/// The default number of seeds. The environment variable `SWARM_SEEDS` overrides it.
const SEEDS: u64 = 400;

#[test]
fn changes_that_spread_by_gossip_alone_keep_every_promise() {
    let seeds = std::env::var("SWARM_SEEDS")
        .map_or(effort::small_or(SEEDS / 20, SEEDS), |it| it.parse().expect("a number"));
    let (mut changed, mut failures) = (0, Vec::new());
    for seed in 0..seeds {
        let (further, mut dice) = (Further::draw(seed), Dice::new(seed));
        let mut drawn = cluster::draw(seed, further.as_ref(), &mut dice);
        if !drawn.scenario.contains("\"gossip\":") {
            continue;
        }
        drawn.scenario = drawn.scenario.replace("\"gossip\":", "\"gossip_only\":true,\"gossip\":");
        let (_, harness, outcome) =
            play_drawn(seed, &drawn, further.as_ref(), crate::lab::swarm::Variation::None, dice);
        changed += u64::from(harness.world.last_change().is_some());
        failures.extend(outcome.err().map(|violation| format!("seed {seed}: {violation:?}")));
    }
    assert!(failures.is_empty(), "{failures:#?}");
    assert!(changed > seeds / 20, "only {changed} runs changed their members");
}
