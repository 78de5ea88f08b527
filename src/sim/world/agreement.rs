//! Compares the copies that a key's replicas have.

use super::World;
use crate::dynamo::ids::{Key, NodeId};
use crate::dynamo::quorum::plan::Replica;

impl World {
    /// Returns true if both nodes have the same copy of the key, or neither has one.
    pub(crate) fn agree(&self, key: Key, nodes: [NodeId; 2]) -> bool {
        match nodes.map(|node| self.node(node)?.store().get(key.id, Replica::own(node))) {
            [Some(one), Some(other)] => one.same_as(other),
            [None, None] => true,
            _ => false,
        }
    }

    /// Returns true if some key has two replicas that differ, and whose nodes match.
    pub(crate) fn has_difference(&self, is_match: impl Fn(NodeId, NodeId) -> bool) -> bool {
        self.names.keys().any(|(_, key)| {
            let replicas = self.cluster.view.ring.primaries(key, self.cluster.policy.quorum.n);
            replicas.iter().enumerate().any(|(at, &one)| {
                let differs =
                    |&other: &NodeId| is_match(one, other) && !self.agree(key, [one, other]);
                replicas[..at].iter().any(differs)
            })
        })
    }

    /// Returns true if two replicas differ, and can reach each other.
    pub(crate) fn can_be_repaired(&self) -> bool {
        self.has_difference(|one, other| self.can_reach(one, other) && self.can_reach(other, one))
    }
}
