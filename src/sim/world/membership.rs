//! Membership changes requested by the operator. Changes run one at a time, and later ones queue. Removing a
//! dead node is the exception: the current change restarts with the removal merged in.

use super::{Event, Health, Host, World};
use crate::dynamo::data_centers::DataCenters;
use crate::dynamo::ids::{Endpoint, NodeId, by_number};
use crate::dynamo::membership::{ChangePhase, ChangeRequest, MembershipView};
use crate::dynamo::node::{Input, Timer};
use crate::dynamo::note::Note;
use crate::sim::trace::{Trace, TraceKind};
use crate::time::SimDuration;
use std::rc::Rc;

impl World {
    pub(super) fn join(&mut self, names: &[Rc<str>], cause: u32, trace: &mut Trace) {
        let mut joins = Vec::new();
        for name in names {
            let Some(node) = Rc::make_mut(&mut self.names).add_node(name) else { continue };
            self.change_centers(|centers| centers.add_node(name));
            self.start_empty(node, cause, trace);
            joins.push(node);
        }
        self.change(ChangeRequest { joins, ..ChangeRequest::default() }, cause, trace);
    }

    /// Gives the tokens of `old` to a new, empty node. The new node gets a fresh ID even if it reuses the
    /// name, so their vector clock entries never collide.
    pub(super) fn replace(&mut self, old: NodeId, name: &Rc<str>, cause: u32, trace: &mut Trace) {
        let is_renamed = self.names.node(old) != name;
        let Some(node) = Rc::make_mut(&mut self.names).replace_node(old, name) else { return };
        self.change_centers(|centers| centers.replace(old));
        if !is_renamed {
            // Reusing the name means reusing the address, so the new node inherits the network faults.
            let (old, new) = (Endpoint::Node(old), Endpoint::Node(node));
            Rc::make_mut(&mut self.faults).take_place(old, new);
        }
        self.start_empty(node, cause, trace);
        let wanted = ChangeRequest {
            joins: vec![node],
            leaves: vec![old],
            replaces: vec![(old, node)],
            ..ChangeRequest::default()
        };
        self.change(wanted, cause, trace);
    }

    /// Applies `change` to the data centers, if the cluster has any.
    fn change_centers(&mut self, change: impl FnOnce(&mut DataCenters)) {
        if self.cluster.data_centers.is_some()
            && let Some(centers) = &mut Rc::make_mut(&mut self.cluster).data_centers
        {
            change(Rc::make_mut(centers));
        }
    }

    fn start_empty(&mut self, node: NodeId, cause: u32, trace: &mut Trace) {
        let mut host = Host::new(node, self.seed, &self.cluster.view, self.leader());
        // The new node has missed all earlier writes.
        Rc::make_mut(&mut host.node).ask_for_what_is_missing(&self.cluster.policy);
        self.hosts.push(Host { since: self.now, ..host });
        self.run_node(node, Input::Started, cause, trace);
        self.introduce(node, cause, trace);
    }

    /// Returns the most recently promoted single leader and its term.
    fn leader(&self) -> Option<(NodeId, u32)> {
        let leader = self.last_promoted(|_| true)?;
        Some((leader, self.node(leader)?.leadership().since()))
    }

    pub(super) fn leave(&mut self, nodes: &[NodeId], cause: u32, trace: &mut Trace) {
        self.change_centers(|centers| centers.vacate(nodes));
        self.change(
            ChangeRequest { leaves: nodes.to_vec(), ..ChangeRequest::default() },
            cause,
            trace,
        );
    }

    pub(super) fn change(&mut self, wanted: ChangeRequest, cause: u32, trace: &mut Trace) {
        let mut wanted = self.with_dropped(wanted);
        // Only nodes that are down now count as dead. A node that crashes later may come back.
        wanted.dead = wanted.leaves.iter().copied().filter(|node| self.is_down(*node)).collect();
        let (first, before) = (self.next_flight, self.cluster.view.version);
        self.waiting.push(wanted);
        self.remove_dead_first(cause, trace);
        self.begin_next_change(cause, trace);
        if self.cluster.view.version == before && !self.waiting.is_empty() {
            self.note_blocked_change(cause, trace);
        }
        // With manual delivery, a change and its transfers complete immediately.
        self.deliver_if_manual(first, trace);
    }

    /// Starts the oldest queued change, unless one is in progress.
    pub(super) fn begin_next_change(&mut self, cause: u32, trace: &mut Trace) {
        while self.cluster.view.is_settled()
            && let Some(next) = self.waiting.first()
        {
            let view = Rc::clone(&self.cluster.view);
            if self.first_up(next.joins.iter().chain(view.members.iter())).is_none() {
                // No node is up to start the change.
                return;
            }
            let wanted = self.waiting.remove(0);
            if let Some(wanted) = self.possible(&view, wanted) {
                self.begin_change(&view, &wanted, cause, trace);
            }
        }
    }

    /// Continues pending changes after a node restarts or resumes.
    pub(super) fn resume_changes(&mut self, cause: u32, trace: &mut Trace) {
        let first = self.next_flight;
        self.unblock_change(cause, trace);
        self.begin_next_change(cause, trace);
        self.deliver_if_manual(first, trace);
        self.transfer_if_manual(cause, trace);
    }

    /// Returns the nodes that were removed while down and are still down. Membership changes don't wait for
    /// them.
    fn gone(&self) -> Vec<NodeId> {
        let dead = self.waiting.iter().flat_map(|change| &change.dead).copied();
        dead.filter(|node| self.is_down(*node)).collect()
    }

    /// Lets a replacement join in place of a node that was still waiting to join. For each node in `gone`, merges its
    /// queued join with its later queued removal.
    fn join_in_place_of(&mut self, gone: &[NodeId]) {
        for node in gone {
            let joins = self.waiting.iter().position(|change| change.joins.contains(node));
            let leaves = self.waiting.iter().position(|change| change.leaves.contains(node));
            if let (Some(joins), Some(leaves)) = (joins, leaves)
                && joins < leaves
            {
                let later = self.waiting.remove(leaves);
                let earlier = std::mem::take(&mut self.waiting[joins]);
                self.waiting[joins] = earlier.and(later);
            }
        }
    }

    /// Lets the queued removals of dead nodes jump the queue, since the current change may be waiting for those nodes.
    fn remove_dead_first(&mut self, cause: u32, trace: &mut Trace) {
        let gone = self.gone();
        self.join_in_place_of(&gone);
        let view = &self.cluster.view;
        if view.is_settled() || self.first_up(view.members.iter()).is_none() {
            return;
        }
        let frees = |change: &mut ChangeRequest| {
            let mut leaves = change.leaves.iter();
            leaves.any(|node| gone.contains(node) && view.members.contains(node))
        };
        let wanted = self.waiting.extract_if(.., frees).reduce(ChangeRequest::and);
        if let Some(wanted) = wanted {
            self.change_without_dead(wanted, cause, trace);
        }
    }

    /// Lets the queued removals of dead nodes jump the queue, but only if the current change is waiting for a dead
    /// node.
    pub(super) fn unblock_change(&mut self, cause: u32, trace: &mut Trace) {
        let Some(change) = &self.cluster.view.change else { return };
        let gone = self.gone();
        let waits = match change.stage {
            ChangePhase::Transferring => !gone.is_empty(),
            ChangePhase::HandingOver => gone.iter().any(|node| change.awaited.contains(node)),
        };
        if waits {
            self.remove_dead_first(cause, trace);
        }
    }

    /// Continues the current membership change without the dead nodes that `wanted` removes. If reads still use the old
    /// ring, the change restarts, merged with `wanted`. Otherwise it only needs confirmations from nodes that lose ranges,
    /// and stops waiting for the dead ones.
    fn change_without_dead(&mut self, wanted: ChangeRequest, cause: u32, trace: &mut Trace) {
        let n = self.cluster.policy.quorum.n;
        let view = if let Some(before) = self.cluster.view.before_change() {
            let is_member = |node: &NodeId| before.members.binary_search(node).is_ok();
            let takes_members = wanted.leaves.iter().any(is_member);
            let both = self.begun.clone().and(wanted.clone());
            if let Some(both) = self.possible(&before, both.clone()) {
                return self.begin_change(&before, &both, cause, trace);
            }
            if takes_members {
                // Too few members would remain, so try including the queued joins.
                let joins = |change: &ChangeRequest| change.leaves.is_empty();
                let joining = self.waiting.iter().filter(|change| joins(change)).cloned();
                if let Some(all) = self.possible(&before, joining.fold(both, ChangeRequest::and)) {
                    self.waiting.retain(|change| !joins(change));
                    return self.begin_change(&before, &all, cause, trace);
                }
                return self.waiting.insert(0, wanted);
            }
            // Cancel the change: without the joining node it is empty or leaves too few members.
            before
        } else {
            self.waiting.insert(0, wanted);
            let gone = self.gone();
            gone.into_iter().fold(self.cluster.view.as_ref().clone(), |view, node| {
                view.without(node, n).unwrap_or(view)
            })
        };
        self.tell_first_member(&Rc::new(view), &[], cause, trace);
    }

    /// Returns the part of the membership change `wanted` that can be made, or `None` if no part can. Only members can
    /// leave, and enough must remain to hold every key's replicas. A cluster that is already too small may grow.
    pub(super) fn possible(
        &self,
        view: &MembershipView,
        mut wanted: ChangeRequest,
    ) -> Option<ChangeRequest> {
        let leaves = wanted.leaves.iter().copied();
        wanted.leaves =
            by_number(leaves.filter(|node| view.members.binary_search(node).is_ok()).collect());
        wanted.replaces.retain(|(old, _)| wanted.leaves.contains(old));
        let stay = (view.members.len() + wanted.joins.len()).saturating_sub(wanted.leaves.len());
        let is_change = !wanted.joins.is_empty() || !wanted.leaves.is_empty();
        wanted.dead.retain(|node| wanted.leaves.contains(node) && self.is_down(*node));
        let has_enough = match &self.cluster.data_centers {
            Some(centers) => {
                let mut after = [&view.members, wanted.joins.as_slice()].concat();
                after.retain(|node| !wanted.leaves.contains(node));
                centers.too_small(&view.members, &after).is_none()
            }
            None => stay >= view.members.len().min(self.cluster.policy.members_min().into()),
        };
        (is_change && has_enough).then_some(wanted)
    }

    pub(super) fn begin_change(
        &mut self,
        view: &MembershipView,
        wanted: &ChangeRequest,
        cause: u32,
        trace: &mut Trace,
    ) {
        let ring = self.ring_after(view, wanted);
        let n = self.cluster.policy.quorum.n;
        self.remember_before_change(view);
        self.record_handovers(&view.ring, &ring, wanted);
        let view = match ring.has_full_replicas() {
            true => view.changed(ring, wanted),
            false => view.begin(ring, wanted, n),
        };
        let view = Rc::new(view);
        self.begun = wanted.clone();
        self.begin_gossip(Some(cause));
        let first = [wanted.joins.as_slice(), &wanted.leaves].concat();
        self.tell_first_member(&view, &first, cause, trace);
        self.note_blocked_change(cause, trace);
    }

    /// Gives `view` to one node, which then spreads it: the first running node in `first`, or else any running member.
    pub(super) fn tell_first_member(
        &mut self,
        view: &Rc<MembershipView>,
        first: &[NodeId],
        cause: u32,
        trace: &mut Trace,
    ) {
        if let Some(node) = self.first_up(first.iter().chain(view.members.iter())) {
            self.run_node(node, Input::Begin(view), cause, trace);
        }
    }

    fn first_up<'a>(&self, mut nodes: impl Iterator<Item = &'a NodeId>) -> Option<NodeId> {
        let is_up = |node: &&NodeId| self.hosts[usize::from(node.0)].health == Health::Up;
        nodes.find(is_up).copied()
    }

    /// Records which crashed nodes are blocking the current change.
    fn note_blocked_change(&mut self, cause: u32, trace: &mut Trace) {
        let view = &self.cluster.view;
        let mut down = view.needed(self.cluster.policy.quorum.n);
        down.retain(|node| self.is_down(*node));
        if let (Some(node), false) = (self.first_up(view.members.iter()), down.is_empty()) {
            self.record(Some(cause), TraceKind::Noted(node, Note::ChangeWaits(down.into())), trace);
        }
    }

    /// Starts gossip on every node that isn't down, if the policy enables it. Each node's first round is at a
    /// random time within one period.
    pub(super) fn begin_gossip(&mut self, cause: Option<u32>) {
        let Some(every) = self.cluster.policy.gossip.filter(|_| !self.is_manual()) else { return };
        for at in 0..self.hosts.len() {
            let (now, host) = (self.now, &mut self.hosts[at]);
            if host.health == Health::Down || host.node.gossip().is_some() {
                continue;
            }
            Rc::make_mut(&mut host.node).begin_gossip(now);
            let after = SimDuration::from_us(host.gossip_stream.below(every.as_us().max(1)));
            let (node, incarnation) = (host.node.id(), host.incarnation);
            let event = Event::Timer { node, incarnation, timer: Timer::Gossip, event: cause };
            self.schedule(after, event);
        }
    }

    /// Gives a new view to every node immediately. Used when gossip is off.
    pub(super) fn publish(&mut self, view: &Rc<MembershipView>, cause: u32, trace: &mut Trace) {
        for at in 0..self.hosts.len() {
            let host = &mut self.hosts[at];
            if host.health == Health::Up {
                let node = host.node.id();
                self.run_node(node, Input::Learn(view), cause, trace);
            } else {
                let n = self.cluster.policy.quorum.n;
                Rc::make_mut(&mut host.node).learn_silently(view, n);
            }
        }
    }

    /// Updates the cluster's membership view if `node` has a newer one.
    pub(super) fn notice_view(&mut self, node: NodeId, cause: u32, trace: &mut Trace) {
        let Some(seen) = self.hosts.get(usize::from(node.0)).map(|host| host.node.view()) else {
            return;
        };
        if Rc::ptr_eq(seen, &self.cluster.view) || !seen.is_newer_than(&self.cluster.view) {
            return;
        }
        let seen = Rc::clone(seen);
        let cluster = Rc::make_mut(&mut self.cluster);
        cluster.policy.count_replicas(seen.members.len());
        cluster.view = seen;
        self.unblock_change(cause, trace);
        self.begin_next_change(cause, trace);
    }

    /// Returns true if the node has data to transfer to a reachable new owner.
    pub(super) fn can_transfer(&self, node: &crate::dynamo::node::Node) -> bool {
        let from = node.id();
        !self.is_manual() && node.moves().heirs().any(|heir| self.can_reach(from, heir))
    }
}
