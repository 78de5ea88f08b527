//! Remembers the hints that weren't kept, because their replica had been away longer than the hint window.

use super::TraceIndex;
use crate::check::why::{Answer, Question};
use crate::dynamo::ids::{KeyId, NodeId, OpId};
use crate::sim::world::World;
use crate::time::SimDuration;

#[derive(Clone, Copy, Debug)]
pub(super) struct SkippedHint {
    event: u32,
    write: OpId,
    window: SimDuration,
}

impl TraceIndex {
    pub(super) fn skip_hint(&mut self, event: u32, write: OpId, key: KeyId, target: NodeId) {
        let skipped = self.policy.hint_window().map(|window| SkippedHint { event, write, window });
        self.skipped_hints.entry((key, target)).or_default().extend(skipped);
    }

    /// Returns the length of the hint window if `node` was away for longer, and so got no hint for a write. Returns `None`
    /// once the node has the write.
    pub(crate) fn missed_window(
        &self,
        world: &World,
        key: KeyId,
        node: NodeId,
    ) -> Option<SimDuration> {
        let all = self.skipped_hints.get(&(key, node))?;
        let last = all[..all.partition_point(|it| it.event < world.trace_length())].last()?;
        let missing = Question::Missing { node, write: last.write };
        let has_arrived = self.ledger.get(last.write)?.was_stored_on(node, world.trace_length());
        let is_missing = missing.answer(&self.ledger, world, world.now()) != Answer::Holds(false);
        (is_missing && !has_arrived).then_some(last.window)
    }
}
