//! What a crash loses and what it keeps.

use super::delete::PendingReap;
use super::net_tick::Outages;
use super::row_lock::LockQueue;
use super::transaction::Transaction;
use super::{Forwarded, Gossip, Moves, Node, RequestInFlight, Seats, SemiSync};
use crate::dynamo::failure_detector::Beliefs;
use crate::dynamo::ids::{KeyId, NodeId, OpId};
use crate::dynamo::membership::RingVersion;
use crate::dynamo::op_set::OpSet;
use crate::dynamo::policy::{Policy, Topology};
use crate::time::SimTime;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The state that a node keeps only in memory. A crash replaces it with the default.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Volatile {
    pub(super) failure_detector: Beliefs,
    pub(super) outages: Outages,
    pub(super) work: BTreeMap<OpId, RequestInFlight>,
    pub(super) transactions: BTreeMap<OpId, Transaction>,
    pub(super) lock_queue: LockQueue,
    /// Hinted copies in flight to their primaries.
    pub(super) handing_off: BTreeSet<(NodeId, KeyId)>,
    /// The number of consecutive handoff rounds without progress. `None` if no round is scheduled.
    pub(super) handoff_rounds: Option<u8>,
    /// The target and send time of an unacknowledged hint transfer.
    pub(super) hint_transfer: Option<(NodeId, SimTime)>,
    pub(super) semi_sync: SemiSync,
    /// Forwarded requests that haven't been acknowledged yet.
    pub(super) forwarded: BTreeMap<OpId, Forwarded>,
    /// The requests that this node received from a peer and forwarded again. Each has the ring version under which the node
    /// last forwarded it.
    pub(super) passed_on_under: BTreeMap<OpId, RingVersion>,
    /// The writes that this node has accepted as leader.
    pub(super) applied_requests: OpSet,
    /// The put that the node has just taken from its queue, so that it isn't queued again. Set only while the node
    /// handles it.
    pub(super) storing: Option<OpId>,
    /// Per-key leadership state, if each partition has a leader.
    pub(super) tenures: Seats,
    /// Tombstones that a read found on every primary and that are scheduled for removal.
    pub(super) reaping: BTreeMap<KeyId, PendingReap>,
    /// The keys to stream after a membership change.
    pub(super) moves: Rc<Moves>,
    pub(super) gossip: Option<Rc<Gossip>>,
    /// The last write timestamp that this process assigned.
    pub(super) last_timestamp_us: Option<i64>,
    /// The wall-clock time of the next check for expired values.
    pub(super) expires_next: Option<SimTime>,
}

impl Node {
    /// Crashes the node. Memory and timers are lost, while stored data and actor epochs survive.
    pub fn crash(&mut self, now: SimTime, policy: &Policy) {
        if policy.has_leaders() && policy.keeps_hints() {
            self.keep_log_of_open_writes(now);
            self.keep_log_of_new_terms(now, policy.quorum.n);
        }
        // Don't add `..` here: a new field must not compile until it's listed. `_` means that it survives.
        let Self {
            id: _,
            view: _,
            heard_of: _,
            was_member: _,
            counted: _,
            generation: _,
            clock: _,
            received: _,
            store,
            leadership,
            anti_entropy,
            volatile,
        } = self;
        if policy.topology == Topology::SingleLeader {
            // Recovery commits everything in the leader's log, acknowledged or not.
            store.unacknowledged_mut().forget(None);
        }
        store.hints_mut().send_again();
        #[cfg(test)]
        store.crash_with_planted_fault();
        leadership.crash();
        Rc::make_mut(anti_entropy).crash();
        *volatile = Volatile::default();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dynamo::policy::PRESETS;
    use crate::scenario;

    /// Returns the nodes of a cluster after two puts and a crash of C, with the policy and the time.
    fn busy_nodes(preset: &str) -> (Vec<Node>, Policy, SimTime) {
        let text = format!(
            r#"{{"version": 1, "clients": ["Alice"], "cluster": {{"preset": "{preset}", "nodes": 3}},
            "script": [
                {{"put": {{"key": "cart", "value": ["milk"], "via": "A"}}}},
                {{"after": "3s", "crash": ["C"]}},
                {{"put": {{"key": "cart", "value": ["eggs"], "via": "A"}}}},
                {{"after": "60ms", "get": {{"key": "cart", "via": "A"}}}}
            ]}}"#
        );
        let played = scenario::play(&scenario::parse(&text).expect("a valid scenario"));
        let world = played.history.world();
        let nodes = world.hosts().iter().map(|host| Node::clone(&host.node)).collect();
        (nodes, world.cluster().policy.clone(), world.now())
    }

    #[test]
    fn a_crash_loses_memory_and_keeps_the_disk() {
        for preset in PRESETS {
            let (nodes, policy, now) = busy_nodes(preset.name);
            assert!(nodes.iter().any(|node| node.store.own_count() > 0), "{}", preset.name);
            for mut before in nodes {
                before.set_skew_us(7);
                before.volatile.last_timestamp_us = Some(1);
                before.volatile.handing_off.insert((NodeId(2), KeyId(0)));
                let mut after = before.clone();
                after.crash(now, &policy);

                assert_eq!(after.volatile, Volatile::default(), "{}", preset.name);
                assert!(after.leadership.early.is_empty() && after.anti_entropy.last().is_none());
                assert!(after.store.own().eq(before.store.own()), "{}", preset.name);
                assert_eq!((&after.counted, &after.view), (&before.counted, &before.view));
                assert_eq!((after.generation, after.skew_us()), (before.generation, 7));
                before.leadership.early.clear();
                assert_eq!(after.leadership, before.leadership, "{}", preset.name);
            }
        }
    }
}
