//! Decides whether the cluster has anything left to do.

use super::{Health, World};
use crate::dynamo::ids::NodeId;
use crate::dynamo::node::{Comparison, Node};
use crate::dynamo::policy::Topology;
use crate::sim::flight::Flight;
use crate::sim::traffic::Shop;
use std::rc::Rc;

impl World {
    /// Returns true if the cluster is idle: no messages except gossip, and no requests, exchanges,
    /// deliverable hints, key transfers or traffic. Future anti-entropy rounds don't count.
    pub fn is_quiet(&self) -> bool {
        let asked = self.clients.iter().any(|client| !client.pending.is_empty());
        let is_gossip = |flight: &Rc<Flight>| flight.envelope.message.kind().is_background();
        if asked
            || self.shop().is_some_and(Shop::is_busy)
            || self.flights().any(|flight| !is_gossip(flight))
        {
            return false;
        }
        self.hosts.iter().filter(|host| host.health == Health::Up).all(|host| {
            let compares = host.node.anti_entropy().last().is_some_and(Comparison::is_under_way);
            let node = &host.node;
            let waits = node.forwarded_under().next().is_some() || node.seats().have_waiting();
            let works = !node.work().is_empty()
                || waits
                || node.undecided().next().is_some()
                || !host.jobs.is_empty();
            let busy = (compares || works) && !self.is_manual();
            !busy && !self.can_hand_off(&host.node) && !self.can_transfer(&host.node)
        })
    }

    /// Returns true if the node has something to send that a reachable peer would accept: a hint, a
    /// leadership announcement, a request to follow, or hints to pass on after leaving.
    fn can_hand_off(&self, node: &Node) -> bool {
        let id = node.id();
        let leadership = node.leadership();
        let takes_hints = |peer: &Node| {
            self.cluster.policy.topology != Topology::SingleLeader || peer.leadership().follows(id)
        };
        let has_copies = |peer: &Node| {
            let theirs = peer.leadership();
            // A leader answers only members.
            let is_member = self.cluster.view.members.contains(&id);
            leadership.is_asking()
                && is_member
                && !theirs.is_awaiting()
                && theirs.leader().is_some()
        };
        let stays = |peer: &Node| !peer.has_left();
        let passes_hints_on = node.has_left() && !self.cluster.policy.has_leaders();
        !self.is_manual()
            && (node.store().hint_targets().any(|to| self.reaches(id, to, takes_hints))
                || leadership.unconfirmed().iter().any(|to| self.reaches(id, *to, |_| true))
                || leadership.leader().is_some_and(|to| self.reaches(id, to, has_copies))
                || (passes_hints_on
                    && node.store().has_hints()
                    && node.view().members.iter().any(|to| self.reaches(id, *to, stays))))
    }

    /// Returns true if `from` can reach `to` and `to` satisfies `fits`.
    fn reaches(&self, from: NodeId, to: NodeId, fits: impl Fn(&Node) -> bool) -> bool {
        self.node(to).is_some_and(|node| fits(node)) && self.can_reach(from, to)
    }
}
