//! What a node keeps through a crash, taken at one time and brought back at another. An operator who
//! restores one replica from a backup sets it back behind its peers, and behind what it has itself
//! told them: it may count numbers again that readers have seen (the paper's section 4.4 takes a
//! node's history for granted), or bring back what was deleted and forgotten since.
//!
//! A follower of one leader knows from its own disk how far it had come, even if that is empty, and has
//! the leader send what came since (MySQL: `gtid_executed` and `SOURCE_AUTO_POSITION`): nothing else would bring it, since
//! the leader believes that it has it. Nobody does that for a leader that is set back: it lacks for good
//! what its followers still have, until an operator promotes one of them or has them follow it anew.

use super::Node;
use super::actor::ActorCounter;
use crate::dynamo::ids::{KeyId, NodeId};
use crate::dynamo::policy::{Policy, Topology};
use crate::dynamo::store::Store;
use crate::time::SimTime;
use std::collections::BTreeMap;

/// A node's disk at one time: copies, hints, and how far it had counted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Backup {
    store: Store,
    counted: BTreeMap<(KeyId, NodeId), ActorCounter>,
}

impl Backup {
    /// How many copies are in it, hints among them.
    #[must_use]
    pub fn copies(&self) -> usize {
        self.store.own().count() + self.store.hinted().count()
    }
}

impl Node {
    /// What would be on the disk of this node if it crashed now.
    #[must_use]
    pub fn backup(&self, now: SimTime, policy: &Policy) -> Backup {
        let mut node = self.clone();
        node.crash(now, policy);
        Backup { store: node.store, counted: node.counted }
    }

    /// A node that is down has its disk back as it was: of one key, or all of it.
    pub fn restore(&mut self, backup: &Backup, key: Option<KeyId>, policy: &Policy) {
        self.store.restore(&backup.store, key);
        let is_meant = |of: KeyId| key.is_none_or(|key| key == of);
        self.counted.retain(|(of, _), _| !is_meant(*of));
        let counted = backup.counted.iter().filter(|((of, _), _)| is_meant(*of));
        self.counted.extend(counted.map(|(role, counter)| (*role, *counter)));
        self.forget_what_is_sent();
        self.ask_for_what_is_missing(policy);
    }

    /// What this node keeps of one key, or of all, is lost.
    pub fn wipe(&mut self, key: Option<KeyId>, policy: &Policy) {
        self.store.wipe(key);
        self.ask_for_what_is_missing(policy);
    }

    /// Once it runs, a follower asks its leader for what its disk lacks. A detached server stays detached.
    pub fn ask_for_what_is_missing(&mut self, policy: &Policy) {
        let is_follower = !self.leads() && !self.leadership.is_detached();
        if policy.topology == Topology::SingleLeader && is_follower {
            self.ask_for_copies_of_leader(false);
        }
    }
}
