//! The ranges in a node's panel.

use crate::dynamo::ids::{NodeId, Position};
use crate::sim::world::World;
use crate::text::page::ranges::{self as words, number};

/// The most ranges to list if the ring's token positions were given as numbers, rather than hashed.
const GIVEN_MAX: usize = 16;
/// The most ranges to list if the ring's token positions are hashed.
const HASHED_MAX: usize = 4;

/// Returns one line for each range whose first replica is `node`. If there are too many ranges, returns only their count.
pub(super) fn of_node(world: &World, node: NodeId) -> Vec<String> {
    let cluster = world.cluster();
    let (ranges, boundary) = (cluster.view.ring.ranges_of(node), cluster.policy.boundary);
    let Some(given) = world.positions().given_ring() else {
        if ranges.len() > HASHED_MAX {
            return vec![words::range_count(ranges.len())];
        }
        let digits = |position: Position| format!("{:04x}…", position.0 >> 112);
        return ranges.into_iter().map(|range| words::owned(range, boundary, digits)).collect();
    };
    let ranges: Vec<_> = ranges.into_iter().filter_map(|range| given.numbers_of(range)).collect();
    let listed = ranges.iter().take(GIVEN_MAX).map(|range| words::owned(*range, boundary, number));
    let rest = ranges.len().saturating_sub(GIVEN_MAX);
    listed.chain((rest > 0).then(|| words::and_more(rest))).collect()
}
