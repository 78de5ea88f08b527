//! Chooses tokens that even out the load, after Cassandra's `ReplicaAwareTokenAllocator`. Nodes join one by
//! one and never move a token. Each new token halves the range that brings the nodes' loads closest to a fair
//! share. Both all copies and first replicas count. Cassandra scores every range, and
//! here a random sample keeps large rings fast.
//!
//! Each data center is balanced by itself. So is each rack, if every rack holds one copy (`TokenAllocation`).

use super::Token;
use crate::checked::{narrow, saturate};
use crate::dynamo::data_centers::DataCenters;
use crate::dynamo::ids::{NodeId, Position};
use crate::dynamo::policy::{Policy, Topology};
use std::collections::{BTreeMap, BTreeSet};

/// The length of the ring. Tokens have 64 bits, so that every hash function can produce them.
const WHOLE: i128 = 1 << 64;
/// The most ranges to score when placing one token. A ring with more than `SMALL_RING` tokens scores fewer.
const SAMPLE_MAX: usize = 48;
const SMALL_RING: usize = 1_024;

/// Returns the tokens of the `joining` nodes. `draw` supplies 128 random bits per call.
pub(super) fn allocate(
    policy: &Policy,
    (tokens, centers): (&[Token], Option<&DataCenters>),
    joining: impl Iterator<Item = NodeId>,
    mut draw: impl FnMut() -> u128,
) -> Vec<Token> {
    let mut groups: BTreeMap<GroupId, Group> = BTreeMap::new();
    for token in tokens {
        let group = groups.entry(group_of(policy, centers, token.owner).0).or_default();
        group.tokens.insert(upper(token.position.0), token.owner);
        group.nodes.insert(token.owner);
    }
    let mut new = Vec::new();
    for owner in joining {
        let (id, copies) = group_of(policy, centers, owner);
        let group = groups.entry(id).or_default();
        group.admit(owner, copies);
        for placed in 1..=policy.virtual_nodes {
            let part = (placed.into(), policy.virtual_nodes.into());
            let position = group.place(owner, part, &mut || upper(draw()));
            new.push(Token { position: Position(u128::from(position) << 64), owner });
        }
    }
    new
}

fn upper(bits: u128) -> u64 {
    narrow(bits >> 64)
}

/// Identifies nodes that are balanced together: their data center, and their rack if each rack there holds one copy.
type GroupId = (u8, Option<usize>);

/// Returns the group of nodes whose loads are balanced against `node`'s, and how many copies of each key that group holds.
fn group_of(policy: &Policy, centers: Option<&DataCenters>, node: NodeId) -> (GroupId, usize) {
    let Some(centers) = centers else {
        let n = if policy.topology == Topology::SingleLeader { 1 } else { policy.quorum.n };
        return ((0, None), n.into());
    };
    let center = centers.center_of(node);
    let n = usize::from(centers.centers[usize::from(center)].n);
    match centers.racks.iter().filter(|rack| rack.center == center).count() == n {
        true => ((center, Some(centers.rack_of(node))), 1),
        false => ((center, None), n),
    }
}

/// Maps each node to an amount of the ring's length. It's either how much the node stores, or how much it would lose to a
/// new token.
type Loads = BTreeMap<NodeId, i128>;

/// Nodes whose loads are balanced against each other: a cluster, a data center or a rack.
#[derive(Default)]
struct Group {
    tokens: BTreeMap<u64, NodeId>,
    nodes: BTreeSet<NodeId>,
    /// The number of copies per key that the loads in `all` are based on.
    copies: usize,
    all: Loads,
    first: Loads,
}

impl Group {
    /// Adds a node that has no tokens yet.
    fn admit(&mut self, node: NodeId, copies: usize) {
        // While every node stores everything, only the first replicas can be balanced.
        let copies = if self.nodes.len() < copies { 1 } else { copies.max(1) };
        if copies != self.copies {
            (self.copies, self.all, self.first) = (copies, self.loads(copies), self.loads(1));
        }
        self.nodes.insert(node);
    }

    fn loads(&self, copies: usize) -> Loads {
        let mut loads = Loads::new();
        for end in self.tokens.keys() {
            let start = self.before(*end).next().map_or(*end, |(start, _)| start);
            for node in self.replicas(*end, copies) {
                *loads.entry(node).or_default() += length(start, *end);
            }
        }
        loads
    }

    /// Returns all tokens counterclockwise, starting below `position`.
    fn before(&self, position: u64) -> impl Iterator<Item = (u64, NodeId)> {
        let tokens = self.tokens.range(..position).rev().chain(self.tokens.range(position..).rev());
        tokens.map(|(position, owner)| (*position, *owner))
    }

    /// Returns all tokens clockwise, starting at `position`.
    fn after(&self, position: u64) -> impl Iterator<Item = (u64, NodeId)> {
        let tokens = self.tokens.range(position..).chain(self.tokens.range(..position));
        tokens.map(|(position, owner)| (*position, *owner))
    }

    fn replicas(&self, position: u64, copies: usize) -> Vec<NodeId> {
        distinct(self.after(position).map(|(_, owner)| owner), copies)
    }

    /// Scores some candidate positions, adds the best as a token of `node`, and returns that position. `part` is (this
    /// token's number among the node's tokens, how many tokens the node gets).
    fn place(&mut self, node: NodeId, part: (i128, i128), draw: &mut dyn FnMut() -> u64) -> u64 {
        if self.tokens.is_empty() {
            let position = draw();
            self.tokens.insert(position, node);
            (self.all, self.first) = (self.loads(1), self.loads(1));
            return position;
        }
        let sample = (SAMPLE_MAX * SMALL_RING / self.tokens.len()).clamp(2, SAMPLE_MAX);
        let ranges: BTreeSet<(u64, u64)> = (0..sample).map(|_| self.range_of(draw())).collect();
        let candidates = ranges.into_iter().map(|(start, end)| {
            let half = length(start, end) / 2;
            let middle = start.wrapping_add(narrow(half));
            let [all, first] = [self.copies, 1].map(|copies| self.losses(node, middle, copies));
            let score = self.unevenness((&self.all, self.copies), node, part, &all)
                + self.unevenness((&self.first, 1), node, part, &first);
            ((score, -half), middle, all, first)
        });
        let Some((_, position, all, first)) = candidates.min_by_key(|(score, ..)| *score) else {
            return draw();
        };
        for (loads, losses) in [(&mut self.all, all), (&mut self.first, first)] {
            for (loser, lost) in losses {
                *loads.entry(loser).or_default() -= lost;
                *loads.entry(node).or_default() += lost;
            }
        }
        self.tokens.insert(position, node);
        position
    }

    fn range_of(&self, position: u64) -> (u64, u64) {
        let at = |token: Option<(u64, NodeId)>| token.map_or(position, |(at, _)| at);
        (at(self.before(position).next()), at(self.after(position).next()))
    }

    /// Returns how much of the ring each other node stops storing if `node` gets a token at `position`.
    fn losses(&self, node: NodeId, position: u64, copies: usize) -> Loads {
        let (mut losses, mut end) = (Loads::new(), position);
        let mut replicas = self.replicas(position, copies);
        let mut passed = Vec::new();
        for (start, owner) in self.before(position) {
            if let Some(last) = replicas.last().filter(|_| !replicas.contains(&node)) {
                *losses.entry(*last).or_default() += length(start, end);
            }
            if !passed.contains(&owner) {
                passed.push(owner);
            }
            if owner == node || passed.len() >= copies {
                break;
            }
            replicas = distinct([owner].into_iter().chain(replicas), copies);
            end = start;
        }
        losses
    }

    /// Scores a candidate token by the squared distances between the nodes' loads and a fair share. Lower is better. The
    /// new node has `placed` of its `each` tokens, so its target is that fraction of a fair share.
    fn unevenness(
        &self,
        (loads, copies): (&Loads, usize),
        node: NodeId,
        (placed, each): (i128, i128),
        losses: &Loads,
    ) -> i128 {
        let fair = WHOLE * saturate::<i128>(copies) / saturate::<i128>(self.nodes.len());
        let load = |node: &NodeId| loads.get(node).copied().unwrap_or(0);
        // Dropping the low bits keeps the squares in range.
        let square = |distance: i128| (distance >> 24).pow(2);
        let of_losers = losses
            .iter()
            .map(|(loser, lost)| square(load(loser) - lost - fair) - square(load(loser) - fair));
        let own = load(&node) + losses.values().sum::<i128>();
        square(own - fair * placed / each) + of_losers.sum::<i128>()
    }
}

/// Returns the clockwise distance. A range that ends where it starts is the whole ring.
fn length(start: u64, end: u64) -> i128 {
    if start == end { WHOLE } else { end.wrapping_sub(start).into() }
}

fn distinct(owners: impl Iterator<Item = NodeId>, most: usize) -> Vec<NodeId> {
    let mut nodes = Vec::with_capacity(most);
    for owner in owners {
        if !nodes.contains(&owner) {
            nodes.push(owner);
        }
        if nodes.len() == most {
            break;
        }
    }
    nodes
}

#[cfg(test)]
mod tests {
    use crate::dynamo::ids::{Key, KeyId, NodeId, Position};
    use crate::dynamo::policy::Policy;
    use crate::dynamo::ring::{Ring, change, placement};
    use crate::sim::random::{Stream, StreamPurpose};

    /// Returns the busiest node's load as a percentage of the mean load, for evenly spaced keys.
    fn busiest(ring: &Ring, nodes: u16) -> usize {
        let mut loads = vec![0; usize::from(nodes)];
        for at in 0..4_096 {
            let key = Key { id: KeyId(0), position: Position(at << 116) };
            ring.primaries(key, 3).iter().for_each(|node| loads[usize::from(node.0)] += 1);
        }
        loads.into_iter().max().unwrap() * usize::from(nodes) * 100 / (3 * 4_096)
    }

    #[test]
    fn the_load_is_even_at_the_start_and_after_a_join() {
        let policy = Policy::of_new_cluster("cassandra");
        for (seed, nodes) in (0..4).flat_map(|seed| [3, 4, 6, 12, 30].map(|nodes| (seed, nodes))) {
            let mut stream = Stream::new(seed, StreamPurpose::Tokens);
            let ring = placement::ring(&policy, nodes, || stream.next_u128());
            let grown = change::joined(&policy, &ring, &[], NodeId(nodes), || stream.next_u128());
            assert!(ring.tokens().iter().all(|token| grown.tokens().contains(token)));
            let loads = [busiest(&ring, nodes), busiest(&grown, nodes + 1)];
            assert!(loads.iter().all(|load| *load <= 110), "{seed}, {nodes} nodes: {loads:?}");
        }
    }
}
