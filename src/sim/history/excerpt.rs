//! Recovers the events of a visit, which the trace doesn't hold, by replaying them from a checkpoint.

use super::{BranchId, Cursor, History};
use crate::sim::trace::{Trace, TraceEvent};
use crate::sim::traffic::{Sample, Watch};

/// A branch's trace together with the traffic's events about one cart.
#[derive(Debug)]
pub(super) struct Excerpt {
    /// The branch and its edge. The excerpt ends when either changes.
    of: (BranchId, Cursor),
    watch: Watch,
    pub events: Vec<TraceEvent>,
}

impl History {
    /// Adds the sample's story to the trace, until [`Self::unwatch`] or until the branch grows or changes.
    /// The fingerprint stays the same.
    pub(crate) fn watch(&mut self, sample: Sample) {
        let until = sample.ended + self.edge_world().cluster().policy.request_timeout;
        let watch = Watch::new(sample.key, sample.first_visit);
        let (watch, mut events) = self.branch().replay_watching(watch, until);
        events.extend_from_slice(self.branch().trace.events());
        events.sort_unstable_by_key(|event| event.number);
        self.excerpt = Some(Excerpt { of: (self.current(), self.edge()), watch, events });
    }

    pub(crate) fn unwatch(&mut self) {
        self.excerpt = None;
    }

    /// Returns which of the traffic's events the trace contains, if any.
    pub(crate) fn watched(&self) -> Option<&Watch> {
        match self.excerpt() {
            Some(excerpt) => Some(&excerpt.watch),
            None => self.branch().trace.watch(),
        }
    }

    /// Returns an empty trace that records the same kinds of events as this run's, for a fork.
    pub(crate) fn new_trace(&self) -> Trace {
        Trace::new().watching(self.watched().cloned())
    }

    pub(super) fn excerpt(&self) -> Option<&Excerpt> {
        self.excerpt.as_ref().filter(|excerpt| excerpt.of == (self.current(), self.edge()))
    }
}
