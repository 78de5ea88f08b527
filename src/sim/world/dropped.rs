//! Joins that are canceled because the new node went silent. Cassandra evicts such a node from gossip, with its
//! pending ranges (`Gossiper.doStatusCheck`). Otherwise every write to those ranges would need one more
//! acknowledgement forever. The node joins again once it's back.

use super::{Health, World};
use crate::dynamo::ids::NodeId;
use crate::dynamo::membership::ChangeRequest;
use crate::dynamo::note::Note;
use crate::sim::trace::{Trace, TraceKind};
use std::rc::Rc;

impl World {
    /// Cancels the joins of the new nodes that `node` has given up on. A join continues if another member can still reach
    /// the new node.
    pub(super) fn drop_silent_joiners(&mut self, node: NodeId, cause: u32, trace: &mut Trace) {
        let host = &self.hosts[usize::from(node.0)];
        for joiner in host.node.silent_joiners(self.now, &self.cluster.policy) {
            let Some(before) = self.cluster.view.before_change() else { return };
            if !self.begun.joins.contains(&joiner) || self.is_in_touch(joiner) {
                continue;
            }
            self.record(Some(cause), TraceKind::Noted(node, Note::DropsJoiner(joiner)), trace);
            let (own, rest) = split(&self.begun, joiner);
            match self.possible(&before, rest) {
                Some(rest) => {
                    self.dropped.push(own);
                    self.begin_change(&before, &rest, cause, trace);
                }
                None => {
                    // What can't happen without the joiner waits for it.
                    self.dropped.push(self.begun.clone());
                    self.tell_first_member(&Rc::new(before), &[node], cause, trace);
                }
            }
        }
    }

    /// Returns true if some running node that serves requests can reach the joining node `joiner`.
    fn is_in_touch(&self, joiner: NodeId) -> bool {
        let up = self.hosts.iter().filter(|host| host.health == Health::Up);
        let mut members =
            up.map(|host| host.node.id()).filter(|node| self.cluster.view.serves(*node));
        members.any(|member| self.can_reach(member, joiner))
    }

    /// Restarts each canceled join once its joining nodes can be reached again.
    pub(super) fn rejoin_dropped(&mut self, cause: u32, trace: &mut Trace) {
        let is_back = |world: &Self, change: &ChangeRequest| {
            change.joins.iter().all(|node| world.is_in_touch(*node))
        };
        while let Some(at) = self.dropped.iter().position(|change| is_back(self, change)) {
            let wanted = self.dropped.remove(at);
            self.change(wanted, cause, trace);
        }
    }

    /// Returns the membership change `wanted`, merged with the canceled joins of any nodes that it removes. Takes those
    /// joins off the `dropped` list.
    pub(super) fn with_dropped(&mut self, wanted: ChangeRequest) -> ChangeRequest {
        let is_meant = |change: &mut ChangeRequest| {
            change.joins.iter().any(|node| wanted.leaves.contains(node))
        };
        let earlier = self.dropped.extract_if(.., is_meant).reduce(ChangeRequest::and);
        match earlier {
            Some(earlier) => earlier.and(wanted),
            None => wanted,
        }
    }
}

/// Splits a membership change in two. The first part has the join of `joiner`, and the removal of any node that it
/// replaces. The second part has the rest.
fn split(change: &ChangeRequest, joiner: NodeId) -> (ChangeRequest, ChangeRequest) {
    let (mut own, mut rest) = (ChangeRequest::default(), change.clone());
    own.joins = rest.joins.extract_if(.., |node| *node == joiner).collect();
    own.replaces = rest.replaces.extract_if(.., |(_, new)| *new == joiner).collect();
    let is_replaced = |node: &mut NodeId| own.replaces.iter().any(|(old, _)| old == node);
    own.leaves = rest.leaves.extract_if(.., is_replaced).collect();
    (own, rest)
}
