//! Backup and restore of a node's disk. A restored replica is stale and has forgotten some of its own writes.
//! It may reuse dots that readers have seen (section 4.4 assumes that nodes keep their history), or resurrect
//! data whose tombstones are gone.
//!
//! With a single leader, a follower derives its replication position from its disk, even an empty one, and
//! requests all later writes (MySQL's `gtid_executed` and `SOURCE_AUTO_POSITION`). The leader wouldn't resend
//! those writes otherwise. A restored leader has no node to catch up from. It lags its followers until an
//! operator promotes one of them or tells them to follow it again.

use super::Node;
use super::actor::ActorCounter;
use crate::dynamo::ids::{KeyId, NodeId};
use crate::dynamo::policy::{Policy, Topology};
use crate::dynamo::store::Store;
use crate::time::SimTime;
use std::collections::BTreeMap;

/// A snapshot of a node's disk: copies, hints and write counters.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Backup {
    store: Store,
    counted: BTreeMap<(KeyId, NodeId), ActorCounter>,
}

impl Backup {
    /// Counts the copies, including hinted ones.
    pub(crate) fn copies(&self) -> usize {
        self.store.own().count() + self.store.hinted().count()
    }
}

impl Node {
    /// Returns what would be on disk if the node crashed now.
    pub fn backup(&self, now: SimTime, policy: &Policy) -> Backup {
        let mut node = self.clone();
        node.crash(now, policy);
        Backup { store: node.store, counted: node.counted }
    }

    /// Restores one key or the whole disk. The node must be down.
    pub fn restore(&mut self, backup: &Backup, key: Option<KeyId>, policy: &Policy) {
        self.store.restore(&backup.store, key);
        let is_meant = |of: KeyId| key.is_none_or(|key| key == of);
        self.counted.retain(|(of, _), _| !is_meant(*of));
        let counted = backup.counted.iter().filter(|((of, _), _)| is_meant(*of));
        self.counted.extend(counted.map(|(role, counter)| (*role, *counter)));
        self.mark_hints_unsent();
        self.ask_for_what_is_missing(policy);
    }

    /// Erases one key, or all keys if `key` is `None`.
    pub fn wipe(&mut self, key: Option<KeyId>, policy: &Policy) {
        self.store.wipe(key);
        self.ask_for_what_is_missing(policy);
    }

    /// Makes a follower fetch its missing data from the leader as soon as the follower is running. Does nothing on a
    /// detached node, which follows no leader.
    pub fn ask_for_what_is_missing(&mut self, policy: &Policy) {
        let is_follower = !self.leads() && !self.leadership.is_detached();
        if policy.topology == Topology::SingleLeader && is_follower {
            self.ask_for_copies_of_leader(false);
        }
    }
}
