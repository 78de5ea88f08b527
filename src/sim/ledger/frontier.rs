//! Each key's frontier: the writes that no acknowledged write has replaced. It stays short while a history
//! grows, so most reads can be judged without that history. Only a store with siblings shortens it.

use super::{Ledger, OpRecord, Resolution};
use crate::dynamo::ids::{KeyId, OpId};

impl Ledger {
    /// Returns the key's frontier: the writes that no acknowledged write has replaced, including pending and failed ones.
    /// Every other write has been replaced by one of these, directly or through a chain of acknowledged writes.
    pub(crate) fn frontier(&self, key: KeyId) -> impl Iterator<Item = &OpRecord> {
        self.frontiers.get(&key).into_iter().flatten().filter_map(|op| self.get(*op))
    }

    /// If `op` is an acknowledged write, removes the writes that it replaces from its key's frontier, the list of writes
    /// not yet replaced.
    pub(super) fn advance_frontier(&mut self, op: OpId) {
        let Some(write) = self.ops.get(&op) else { return };
        // Until a write has a record, a duplicate of its request can still change its context.
        if !write.is_acknowledged() || !write.is_finished_sibling() || write.record.is_none() {
            return;
        }
        let is_replaced = |other: &OpRecord| other.is_finished_sibling() && write.covers(other);
        if let Some(frontier) = self.frontiers.get_mut(&write.key) {
            frontier.retain(|other| !self.ops.get(other).is_some_and(is_replaced));
        }
    }
}

impl OpRecord {
    fn is_finished_sibling(&self) -> bool {
        self.is_write()
            && self.resolution == Some(Resolution::Siblings)
            && self.made.is_some()
            && self.dot.is_some()
            && self.outcome.is_some()
    }
}
