//! Computes the ring after a membership change, for the run and for previews.

use super::World;
use crate::checked::narrow;
use crate::dynamo::ids::{Key, NodeId};
use crate::dynamo::membership::{ChangePhase, ChangeRequest, MembershipView, RingVersion};
use crate::dynamo::policy::{Placement, Policy};
use crate::dynamo::ring::{Ring, Token, change, placement};
use crate::sim::random::{Stream, StreamPurpose};
use crate::time::SimTime;
use std::rc::Rc;

/// A record of the cluster just before its latest change of members began. The simulated nodes never read it.
#[derive(Debug, PartialEq, Eq)]
pub(in crate::sim) struct BeforeChange {
    pub ring: Rc<Ring>,
    pub members: Rc<[NodeId]>,
    pub n: u8,
    /// The keys that were stored just before the change of members began, sorted by ID.
    pub keys: Vec<Key>,
    version: RingVersion,
    at: SimTime,
    /// The number of trace events just before the change of members began.
    events: u32,
}

/// The latest change of members that has begun.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LastChange<'a> {
    pub wanted: &'a ChangeRequest,
    /// The first ring version that includes the change.
    pub version: RingVersion,
    pub at: SimTime,
    /// The number of the change's first trace event.
    pub event: u32,
}

impl World {
    /// Returns the ring after a change.
    pub(super) fn ring_after(&self, view: &MembershipView, wanted: &ChangeRequest) -> Ring {
        let mut ring = view.ring.as_ref().clone();
        let mut members = view.members.to_vec();
        for (old, new) in &wanted.replaces {
            ring = change::replaced(&ring, *old, *new);
            members.retain(|member| member != old);
            members.push(*new);
        }
        let is_by_itself = |node: &&NodeId| {
            let mut replaces = wanted.replaces.iter();
            !replaces.any(|(old, new)| old == *node || new == *node)
        };
        for node in wanted.joins.iter().filter(is_by_itself) {
            ring = self.ring_with(&ring, &members, *node, &self.names.nodes);
            members.push(*node);
        }
        for node in wanted.leaves.iter().filter(is_by_itself) {
            ring = self.ring_without(&ring, &members, *node);
            members.retain(|member| member != node);
        }
        self.with_racks(ring, &[])
    }

    /// Yields the ring as it will be after the current change of members, and then after each queued change.
    pub(crate) fn coming_rings(&self) -> impl Iterator<Item = Rc<Ring>> {
        let mut view = self.cluster.view.as_ref().clone();
        if let Some(change) = view.change.take() {
            view.members =
                view.members.iter().copied().filter(|it| !change.leaves.contains(it)).collect();
            if change.stage == ChangePhase::Transferring {
                view.ring = change.other;
            }
        }
        let next = Rc::clone(&view.ring);
        let later = self.waiting.iter().chain(&self.dropped).filter_map(move |wanted| {
            let wanted = self.possible(&view, wanted.clone())?;
            let ring = self.ring_after(&view, &wanted);
            view = view.changed(ring, &wanted);
            Some(Rc::clone(&view.ring))
        });
        std::iter::once(next).chain(later)
    }

    /// Returns what `ring` becomes when `node` joins a cluster of these `members`. `names` is indexed by node ID and
    /// includes `node`.
    pub(in crate::sim) fn ring_with(
        &self,
        ring: &Ring,
        members: &[NodeId],
        node: NodeId,
        names: &[Rc<str>],
    ) -> Ring {
        let mut stream = Stream::new(self.seed, StreamPurpose::Joins(node.0));
        let ring = match self.positions().given_ring() {
            Some(given) => given.joined(ring, node, names),
            None => {
                // Balanced tokens depend on the new node's rack.
                let ring = &self.with_racks(ring.clone(), names);
                change::joined(&self.cluster.policy, ring, members, node, || stream.next_u128())
            }
        };
        self.with_racks(ring, names)
    }

    /// Places a ring's replicas by rack, if the cluster has data centers. `names` is indexed by node ID, and
    /// may include nodes that only join in a preview.
    pub(in crate::sim) fn with_racks(&self, ring: Ring, names: &[Rc<str>]) -> Ring {
        let Some(mut centers) = self.cluster.data_centers.clone() else { return ring };
        for name in names.iter().skip(centers.node_count()) {
            Rc::make_mut(&mut centers).add_node(name);
        }
        ring.in_data_centers(Some(&centers))
    }

    /// Returns what `ring` becomes when `node` leaves a cluster of these `members`.
    pub(in crate::sim) fn ring_without(
        &self,
        ring: &Ring,
        members: &[NodeId],
        node: NodeId,
    ) -> Ring {
        let mut stream = Stream::new(self.seed, StreamPurpose::Leaves(node.0));
        let ring = match self.positions().given_ring() {
            Some(_) => change::without_tokens(ring, node),
            None => change::left(&self.cluster.policy, ring, members, node, || stream.next_u128()),
        };
        self.with_racks(ring, &[])
    }

    /// Returns the ring that a new run of `members` would start with, given this many random tokens each.
    pub(in crate::sim) fn random_ring(&self, members: &[NodeId], virtual_nodes: u16) -> Ring {
        self.random_ring_from(self.seed, members, virtual_nodes)
    }

    /// Works like [`Self::random_ring`] for a run with another seed.
    pub(in crate::sim) fn random_ring_from(
        &self,
        seed: u64,
        members: &[NodeId],
        virtual_nodes: u16,
    ) -> Ring {
        let (placement, policy) = (Placement::RandomTokens, self.cluster.policy.clone());
        let policy = Policy { placement, virtual_nodes, ..policy };
        let mut stream = Stream::new(seed, StreamPurpose::Tokens);
        let count = narrow::<u16>(members.len());
        let ring = placement::ring(&policy, count, || stream.next_u128());
        // A new run numbers its nodes from zero.
        let renumbered = |it: &Token| Token { owner: members[usize::from(it.owner.0)], ..*it };
        placement::under(&policy, Ring::new(ring.tokens().iter().map(renumbered).collect()))
    }

    /// Returns the keys that any member stores as a replica, sorted by ID.
    pub(crate) fn stored_keys(&self) -> Vec<Key> {
        let mut by_id = vec![None; self.names.keys().count()];
        for node in self.cluster.view.members.iter().filter_map(|member| self.node(*member)) {
            let n = self.cluster.policy.quorum.n;
            for (key, _) in node.store().placed().filter(|(key, _)| !node.is_leftover(key.id, n)) {
                by_id[key.id.0 as usize] = Some(key);
            }
        }
        by_id.into_iter().flatten().collect()
    }

    pub(in crate::sim) fn before_change(&self) -> Option<&BeforeChange> {
        self.before_change.as_deref()
    }

    pub(crate) fn last_change(&self) -> Option<LastChange<'_>> {
        let BeforeChange { version, at, events, .. } = *self.before_change()?;
        let version = RingVersion(version.0.saturating_add(1));
        Some(LastChange { wanted: &self.begun, version, at, event: events })
    }

    pub(super) fn remember_before_change(&mut self, view: &MembershipView) {
        self.before_change = Some(Rc::new(BeforeChange {
            ring: Rc::clone(&view.ring),
            members: Rc::clone(&view.members),
            n: self.cluster.policy.quorum.n,
            keys: self.stored_keys(),
            version: view.version,
            at: self.now,
            events: self.trace_length(),
        }));
    }
}
