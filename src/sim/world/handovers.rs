//! Records which ranges each change of members moves, on a ring that shows numbers. The trace has only the
//! commands, and those can be queued, merged or refused.

use super::World;
use crate::dynamo::membership::ChangeRequest;
use crate::dynamo::ring::Ring;
use crate::dynamo::ring::ranges::Handover;
use std::rc::Rc;

/// A change of members that has begun. It's recorded only for display, and no node reads it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct BegunChange {
    /// The number of its first trace event.
    pub event: u32,
    /// The ranges that move to other nodes. Empty for a replacement, which inherits all ranges.
    pub handovers: Rc<[Handover]>,
}

impl World {
    /// Returns the changes of members that have begun so far, oldest first.
    pub(crate) fn begun_changes(&self) -> &[BegunChange] {
        &self.begun_changes
    }

    pub(super) fn record_handovers(&mut self, before: &Ring, after: &Ring, wanted: &ChangeRequest) {
        if self.positions().numbered_ring().is_some() && !after.has_full_replicas() {
            let handovers = wanted.replaces.is_empty().then(|| before.handovers(after));
            let handovers = handovers.unwrap_or_default().into();
            let change = BegunChange { event: self.trace_length(), handovers };
            Rc::make_mut(&mut self.begun_changes).push(change);
        }
    }
}
