//! Decides which node streams a key to which. A copy stays in its data center, or a local quorum there could
//! miss an acknowledged write.

use super::{Change, MembershipView};
use crate::dynamo::ids::NodeId;

impl Change {
    /// Returns true if `loser`, the replica that gives up a key, can't stream it because it's dead or there is no such
    /// replica.
    pub(super) fn has_no_sender(&self, loser: Option<NodeId>) -> bool {
        loser.is_none_or(|node| self.dead.contains(&node))
    }
}

impl MembershipView {
    /// Pairs each of a key's new replicas with the old one that it replaces. If the key had fewer than N
    /// replicas, a new one may replace nobody.
    pub(super) fn handovers(
        &self,
        old: &[NodeId],
        new: &[NodeId],
    ) -> Vec<(Option<NodeId>, NodeId)> {
        let mut losers: Vec<NodeId> = old.iter().copied().filter(|it| !new.contains(it)).collect();
        let gainers = new.iter().copied().filter(|node| !old.contains(node));
        let pair = |gainer| {
            let neighbor = losers.iter().position(|loser| !self.are_apart(*loser, gainer));
            (neighbor.map(|at| losers.remove(at)), gainer)
        };
        gainers.map(pair).collect()
    }

    /// Picks one of `nodes`, from the same data center as `node` if possible.
    pub(super) fn preferring_neighbors(
        &self,
        node: NodeId,
        nodes: impl Iterator<Item = NodeId>,
    ) -> Option<NodeId> {
        nodes.min_by_key(|other| self.are_apart(node, *other))
    }

    fn are_apart(&self, one: NodeId, other: NodeId) -> bool {
        // Only the newer ring knows where the joining nodes are.
        let other_ring = self.change.as_ref().and_then(|change| change.other.data_centers());
        let known = self.ring.data_centers().into_iter().chain(other_ring);
        known.max_by_key(|it| it.node_count()).is_some_and(|it| it.are_apart(one, other))
    }
}
