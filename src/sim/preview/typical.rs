//! How busy the busiest node is on average, over the rings that the seeds 1, 2, 3 and so on give.

use super::Placed;
use crate::checked::ExpectOrDefault;
use crate::dynamo::data_centers::DataCenters;
use crate::dynamo::ids::{Key, NodeId};
use crate::dynamo::policy::Policy;
use crate::dynamo::ring::Ring;
use crate::dynamo::ring::spread::Copies;
use crate::sort::Sorted;
use std::rc::Rc;

/// The most tokens to place on all the random rings of one average, so that the average is computed within one frame while
/// the slider moves. Rings with many tokens vary less, so fewer rings are enough.
const TOKENS_MAX: usize = 16_000;
const RINGS_MAX: usize = 200;
/// The fewest rings to average. Fewer would say nothing about what is typical.
const RINGS_MIN: usize = 5;

/// Everything that the busiest node's average load depends on, besides the number of tokens.
#[derive(Debug, PartialEq, Eq)]
struct Cluster {
    nodes: Vec<NodeId>,
    keys: Vec<Key>,
    copies: Copies,
    policy: Policy,
    centers: Option<Rc<DataCenters>>,
}

/// A cache of the busiest node's average load in one cluster, by tokens per node.
#[derive(Debug, Default)]
pub(crate) struct TypicalLoads {
    cluster: Option<Cluster>,
    known: Vec<(u16, Option<usize>)>,
}

impl TypicalLoads {
    /// Returns the busiest node's load, averaged over random rings with `tokens` tokens per node, and rounded. Returns
    /// `None` if the rings are too large to sample.
    pub(crate) fn busiest(&mut self, placed: &Placed<'_>, tokens: u16) -> Option<usize> {
        let cluster = Some(Cluster {
            nodes: placed.members.nodes.clone(),
            keys: placed.keys.clone(),
            copies: placed.choice.copies,
            policy: placed.world.cluster().policy.clone(),
            centers: placed.world.cluster().data_centers.clone(),
        });
        if self.cluster != cluster {
            *self = Self { cluster, known: Vec::new() };
        }
        if let Some((_, load)) = self.known.iter().find(|(count, _)| *count == tokens) {
            return *load;
        }
        let load = average(placed, tokens);
        self.known.push((tokens, load));
        load
    }
}

fn average(placed: &Placed<'_>, tokens: u16) -> Option<usize> {
    let (world, nodes) = (placed.world, &placed.members.nodes);
    let rings = TOKENS_MAX.checked_div(nodes.len() * usize::from(tokens))?.min(RINGS_MAX);
    if rings < RINGS_MIN {
        return None;
    }
    let mut keys = placed.keys.clone();
    keys.order_by_key(|key| key.position);
    let ring = |seed| world.with_racks(world.random_ring_from(seed, nodes, tokens), &placed.names);
    let sum: usize = (1..).take(rings).map(|seed| busiest(placed, &ring(seed), &keys)).sum();
    Some((sum + rings / 2) / rings)
}

/// Returns the most copies that any node holds on `ring`. `keys` must be in ring order, so that the replicas are looked up
/// only once for all the keys of a token.
fn busiest(placed: &Placed<'_>, ring: &Ring, mut keys: &[Key]) -> usize {
    let n = placed.world.cluster().policy.quorum.n;
    let counted = if placed.choice.copies == Copies::First { 1 } else { usize::MAX };
    let mut loads = vec![0; placed.names.len()];
    while let Some(first) = keys.first() {
        let token = ring.tokens()[ring.first_token(first.position) as usize].position;
        // Keys past the last token belong to the first. A key exactly on a token walks alone, as its owner
        // depends on the boundary rule.
        let count = match token < first.position {
            true => keys.len(),
            false => keys.partition_point(|key| key.position < token).max(1),
        };
        for node in ring.primaries(*first, n).iter().take(counted) {
            loads[usize::from(node.0)] += count;
        }
        keys = &keys[count..];
    }
    loads.into_iter().max().expect_or_default()
}
