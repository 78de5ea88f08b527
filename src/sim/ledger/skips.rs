//! Finds writes that are lost when each version has its own clock: their coordinator gave a higher counter to a write
//! that hadn't seen them.

use super::{Ledger, OpRecord};
use crate::dynamo::ids::OpId;
use crate::dynamo::version::Record;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Skip {
    pub by: OpId,
    /// The trace event at which the coordinator dropped the write in favor of `by`.
    pub event: u32,
}

impl OpRecord {
    /// Returns how this write was lost, if it was acknowledged and then replaced by a write that hadn't seen it. The
    /// result's `event` is the first trace event at which this write is both acknowledged and dropped.
    pub(crate) fn loss_by_skip(&self) -> Option<Skip> {
        let (skip, end) = (self.skipped?, self.completed_event?);
        self.is_acknowledged().then_some(Skip { event: skip.event.max(end), ..skip })
    }
}

impl Ledger {
    /// Marks the writes that a node dropped when it stored the write `op`, if the client of `op` had never seen them. A
    /// dropped write isn't marked if a later write builds on it.
    pub(super) fn read_skips(&mut self, op: OpId, event: u32, before: &Record, after: &Record) {
        let Some(written) = after.siblings.iter().find(|it| it.origin == op) else { return };
        if written.is_contiguous() {
            return;
        }
        let is_kept = |origin: OpId| after.siblings.iter().any(|it| it.origin == origin);
        for old in before.siblings.iter().filter(|it| written.skips(it) && !is_kept(it.origin)) {
            let Some(write) = self.ops.get(&old.origin) else { continue };
            let mut later = self.ops.range(write.op..).map(|(_, it)| it);
            if write.skipped.is_none()
                && !later.any(|it| it.key == write.key && it.covers(write))
                && let Some(write) = self.ops.get_mut(&old.origin)
            {
                write.skipped = Some(Skip { by: op, event });
            }
        }
    }
}
