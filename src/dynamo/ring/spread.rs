//! Where many keys go: each node's load, what a change of members moves, and which failures cost a quorum.

use super::Ring;
use crate::dynamo::ids::{Key, NodeId, Position};
use std::collections::BTreeSet;

/// Which copies of a key count toward a node's load.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Copies {
    /// Only the copy on the key's first replica.
    #[default]
    First,
    All,
}

/// The replicas of each key in a list, first replica first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Spread(Vec<Vec<NodeId>>);

/// How many copies a change of members moves to another node, and out of how many.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Moved {
    pub count: usize,
    /// The total number of copies, moved or not.
    pub of: usize,
}

impl Spread {
    pub(crate) fn on_ring(ring: &Ring, keys: &[Key], n: u8) -> Self {
        Self(keys.iter().map(|key| ring.primaries(*key, n)).collect())
    }

    /// Gives each key to member number `hash % members.len()` and the next `n - 1` members.
    pub(crate) fn by_modulo(members: &[NodeId], hashes: &[Position], n: u8) -> Self {
        let replicas = |hash: &Position| {
            // Cassandra's hash fills only the upper 64 bits.
            let first = (hash.0 >> 64) as u64 % members.len() as u64;
            let cycle = members.iter().cycle().skip(first as usize);
            cycle.take(members.len().min(n.into())).copied().collect()
        };
        Self(hashes.iter().map(replicas).collect())
    }

    /// Returns the replicas of the key at index `at`: all or only the first, as `copies` says.
    pub(crate) fn replicas(&self, at: usize, copies: Copies) -> &[NodeId] {
        match copies {
            Copies::First => &self.0[at][..1],
            Copies::All => &self.0[at],
        }
    }

    /// Counts each node's keys. `nodes` must exceed every node ID.
    pub(crate) fn loads(&self, copies: Copies, nodes: usize) -> Vec<usize> {
        let mut loads = vec![0; nodes];
        for node in (0..self.0.len()).flat_map(|at| self.replicas(at, copies)) {
            loads[usize::from(node.0)] += 1;
        }
        loads
    }

    /// Returns the nodes that are replicas of the key at index `at`, but weren't in `before`. `copies` says whether
    /// only the first replica counts.
    pub(crate) fn gained<'a>(
        &'a self,
        before: &'a Self,
        at: usize,
        copies: Copies,
    ) -> impl Iterator<Item = NodeId> + 'a {
        let old = before.replicas(at, copies);
        self.replicas(at, copies).iter().copied().filter(move |node| !old.contains(node))
    }

    pub(crate) fn moved_since(&self, before: &Self, copies: Copies) -> Moved {
        let keys = || 0..self.0.len();
        Moved {
            count: keys().map(|at| self.gained(before, at, copies).count()).sum(),
            of: keys().map(|at| self.replicas(at, copies).len()).sum(),
        }
    }

    /// Counts the pairs of nodes whose joint failure leaves some key with fewer than `needed` replicas.
    pub(crate) fn fatal_pairs(&self, members: &[NodeId], needed: u8) -> usize {
        let mut pairs = BTreeSet::new();
        for replicas in BTreeSet::from_iter(&self.0) {
            for (at, one) in members.iter().enumerate() {
                for other in &members[at + 1..] {
                    let left = replicas.iter().filter(|node| *node != one && *node != other);
                    if left.count() < usize::from(needed) {
                        pairs.insert((one, other));
                    }
                }
            }
        }
        pairs.len()
    }
}
