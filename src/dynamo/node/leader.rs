//! A single leader for all keys (MySQL replication). Only the leader accepts writes, so they
//! never conflict, but writes are unavailable without it. Each node has its own idea of who leads. An
//! operator promotes a node, and each promotion gets a term number. A fenced leader stops accepting writes
//! and keeps its data. An unfenced one continues, so two nodes acknowledge writes that can't be merged. See
//! [`super::follow`] for the followers.

use super::log_order::EarlyWrites;
use super::{Coordination, Effects, Env, Node};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::Purpose;
use crate::dynamo::note::Note;
use crate::dynamo::policy::Topology;
use crate::dynamo::store::{Hint, HintLife};
use crate::time::SimTime;
use std::collections::BTreeMap;
use std::rc::Rc;

/// One node's view of the current leader. It's persisted and survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Leadership {
    pub(super) leader: Option<NodeId>,
    /// The term of the latest known promotion.
    pub(super) term: u32,
    /// The term in which the leader's current tenure began.
    pub(super) leader_term: u32,
    pub(super) following: Following,
    /// The sequence number of this node's latest follow request.
    pub(super) asked: u32,
    /// Nodes that haven't confirmed this node as leader.
    pub(super) unconfirmed: Vec<NodeId>,
    /// Nodes that know this leader but don't follow it. They get no writes.
    pub(super) detached: Vec<NodeId>,
    /// Maps each node to the sequence number of its last follow request, counting only requests that this node served.
    pub(super) served: BTreeMap<NodeId, u32>,
    /// The leader's writes that arrived out of order. A crash loses them, and the leader sends them again.
    pub(super) early: EarlyWrites,
}

/// A follower's replication state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Following {
    /// Stores the leader's writes.
    #[default]
    Follows,
    /// Keeps requesting the leader's copies, and stores no writes until they arrive.
    Asks {
        /// Whether an operator told the node to discard writes that the leader doesn't have.
        discards: bool,
    },
    /// Waits to sync from the next leader, because the previous source is no longer the leader.
    Waits,
    /// Keeps its data and follows no leader until an operator intervenes. The node was fenced, or holds
    /// writes that the leader lacks (Orchestrator detaches such replicas).
    Detached,
}

impl Leadership {
    /// Forgets the writes that arrived out of order. The code names every field, so that a new field won't compile
    /// until someone decides whether it survives a crash.
    pub(super) fn crash(&mut self) {
        let Self {
            leader: _,
            term: _,
            leader_term: _,
            following: _,
            asked: _,
            unconfirmed: _,
            detached: _,
            served: _,
            early,
        } = self;
        early.clear();
    }

    pub fn leader(&self) -> Option<NodeId> {
        self.leader
    }

    /// Returns the latest term that this node knows about.
    pub fn term(&self) -> u32 {
        self.term
    }

    /// Returns the term in which the leader's current tenure began.
    pub fn since(&self) -> u32 {
        self.leader_term
    }

    /// Returns the sequence number of this node's latest follow request.
    pub fn asked(&self) -> u32 {
        self.asked
    }

    /// Returns true if the node is waiting for a leader's copies. It stores no writes until they arrive.
    pub fn is_awaiting(&self) -> bool {
        matches!(self.following, Following::Asks { .. } | Following::Waits)
    }

    /// Returns true if the node is actively requesting the leader's copies.
    pub fn is_asking(&self) -> bool {
        matches!(self.following, Following::Asks { .. })
    }

    pub fn is_detached(&self) -> bool {
        self.following == Following::Detached
    }

    pub fn follows(&self, leader: NodeId) -> bool {
        self.leader == Some(leader) && self.following == Following::Follows
    }

    /// Returns the nodes that haven't confirmed this node as leader.
    pub fn unconfirmed(&self) -> &[NodeId] {
        &self.unconfirmed
    }

    /// Returns true if `node` gets no writes, because it's unconfirmed or detached.
    pub fn leaves_out(&self, node: NodeId) -> bool {
        self.unconfirmed.contains(&node) || self.detached.contains(&node)
    }

    /// Forgets nodes that are no longer members.
    pub(super) fn forget_non_members(&mut self, members: &[NodeId]) {
        self.unconfirmed.retain(|node| members.contains(node));
        self.detached.retain(|node| members.contains(node));
        self.served.retain(|node, _| members.contains(node));
    }

    /// Returns true if an announcement or follow request is still unanswered.
    pub(super) fn has_pending_sends(&self) -> bool {
        !self.unconfirmed.is_empty() || self.is_asking()
    }
}

impl Node {
    pub fn leadership(&self) -> &Leadership {
        &self.leadership
    }

    /// Returns true if this node believes it's the single leader.
    pub fn leads(&self) -> bool {
        self.leadership.leader == Some(self.id)
    }

    /// Sets the initial leader and its term.
    pub fn set_leader(&mut self, leader: NodeId, since: u32) {
        let (term, leader_term) = (since, since);
        self.leadership =
            Leadership { leader: Some(leader), term, leader_term, ..Leadership::default() };
    }

    /// Returns true if a copy from this sender may be stored. A follower only accepts copies from its
    /// leader's current tenure. Anything else belongs to a different write history, which the sender may
    /// since have discarded.
    pub(super) fn accepts_from(
        &self,
        env: Env<'_>,
        from: Endpoint,
        purpose: Purpose,
        leader_term: u32,
    ) -> bool {
        let Endpoint::Node(sender) = from else { return true };
        purpose == Purpose::Transfer
            || env.cluster.policy.topology != Topology::SingleLeader
            || sender == self.id
            || (!self.leads()
                && self.leadership.follows(sender)
                && self.leadership.leader_term == leader_term)
    }

    /// Makes this node the leader and announces it to all peers.
    pub(super) fn promote(&mut self, env: Env<'_>, term: u32, effects: &mut Effects) {
        let unconfirmed: Vec<NodeId> = self.peers().collect();
        let leader_term = if self.leads() { self.leadership.leader_term } else { term };
        self.leadership = Leadership {
            leader: Some(self.id),
            term,
            leader_term,
            unconfirmed: unconfirmed.clone(),
            asked: self.leadership.asked,
            ..Leadership::default()
        };
        effects.note(Note::Leads { term });
        for node in unconfirmed {
            self.announce_leader(node, None, effects);
        }
        self.arm_handoff(env, effects);
    }

    /// Steps down as leader. The node keeps its data, because it may have the only full copy.
    pub(super) fn step_down(&mut self, leader: NodeId, effects: &mut Effects) {
        if !self.leads() {
            // A reply to the pending follow request could make this node the leader again.
            if self.leadership.is_asking() {
                self.leadership.following = Following::Waits;
            }
            return;
        }
        let (term, asked) = (self.leadership.term, self.leadership.asked);
        let following = Following::Detached;
        self.leadership =
            Leadership { leader: Some(leader), term, following, asked, ..Leadership::default() };
        effects.note(Note::StepsDown { leader });
        // The log is no longer needed, because the copies contain all of its writes.
        self.store.hints_mut().wipe(None);
        self.volatile.semi_sync = super::SemiSync::default();
        let writes = |(op, work): (&OpId, &super::RequestInFlight)| {
            matches!(work.coordination, Coordination::Put { .. }).then_some(*op)
        };
        let writes: Vec<OpId> = self.volatile.work.iter().filter_map(writes).collect();
        for op in writes {
            self.give_up(op, effects);
            self.volatile.work.remove(&op);
        }
    }

    /// Stores a hint for each follower that hasn't confirmed a write in flight. Hints model the leader's log, so the
    /// writes survive a crash.
    pub(super) fn keep_log_of_open_writes(&mut self, now: SimTime) {
        let open: Vec<OpId> = self.volatile.work.keys().copied().collect();
        for op in open {
            let Some(work) = self.volatile.work.get_mut(&op) else { continue };
            let Coordination::Put { put, record } = &mut work.coordination else { continue };
            let key = work.request.key;
            for replica in put.give_up_on_waiting(now) {
                let (target, record) = (replica.primary, Rc::clone(record));
                let life = HintLife { kept_at: now, grace: None };
                let hint = Hint { target, key, record, life, is_sent: false };
                self.store.hints_mut().keep(hint);
            }
        }
    }
}
