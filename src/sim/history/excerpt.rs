//! Recovers the events of a visit, which the trace doesn't hold, by replaying them from a checkpoint.

use super::{BranchId, Cursor, History};
use crate::dynamo::message::Message;
use crate::sim::trace::{Trace, TraceEvent};
use crate::sim::traffic::{Fate, Sample, Watch};
use crate::sort::Sorted;
use crate::time::{SimDuration, SimTime};

/// An excerpt replays one visit. It continues this long after the outcome is decided, to include late messages.
const AFTERMATH: SimDuration = SimDuration::from_s(1);

/// A branch's trace, extended with the background traffic's events for one cart.
#[derive(Debug)]
pub(super) struct Excerpt {
    /// The branch that the excerpt was made from, and the furthest point simulated on that branch at the time. The excerpt
    /// is no longer valid once either changes.
    of: (BranchId, Cursor),
    watch: Watch,
    visit: (Fate, Sample),
    /// The excerpt has the watched cart's events up to this time.
    until: SimTime,
    pub events: Vec<TraceEvent>,
}

impl History {
    /// Adds the events of one cart to the trace: the cart used by `sample`, a shopper's get, put and reload. They stay
    /// until [`Self::unwatch`], or until the branch grows or changes. The run's fingerprint stays the same.
    pub(crate) fn watch(&mut self, sample: Sample) {
        let until = sample.ended + AFTERMATH;
        let watch = Watch::new(sample.key, sample.first_visit);
        let (watch, mut events) = self.branch().replay_watching(watch, until);
        let fate = self.fate_of(sample);
        events.extend_from_slice(self.branch().trace.events());
        events.order_by_key(|event| event.number);
        self.excerpt = Some(Excerpt {
            of: (self.current(), self.edge()),
            watch,
            visit: (fate, sample),
            until,
            events,
        });
    }

    /// Returns the outcome of a sampled visit. Each second of traffic keeps example visits per outcome. This returns the
    /// worst outcome that has `sample` as an example, or else `Saved`.
    fn fate_of(&self, sample: Sample) -> Fate {
        let seconds = self.edge_world().shop().map_or(&[][..], |shop| shop.seconds());
        let is_it = |fate: &Fate| seconds.iter().any(|second| second.sample(*fate) == Some(sample));
        [Fate::Lost, Fate::NotSaved, Fate::Stale].into_iter().find(is_it).unwrap_or(Fate::Saved)
    }

    pub(crate) fn watched_visit(&self) -> Option<(Fate, Sample)> {
        self.excerpt().map(|excerpt| excerpt.visit)
    }

    /// Returns true if the cursor is past all recorded steps up to `time`.
    pub(crate) fn has_passed(&self, time: SimTime) -> bool {
        self.is_at_edge() || self.next_at() > Some(time)
    }

    pub(crate) fn unwatch(&mut self) {
        self.excerpt = None;
    }

    /// Returns the filter that selects which background traffic events go into the trace. Returns `None` if none do.
    pub(crate) fn watched(&self) -> Option<&Watch> {
        match self.excerpt() {
            Some(excerpt) => Some(&excerpt.watch),
            None => self.branch().trace.watch(),
        }
    }

    /// Returns true if the user is watching a visit, and the trace has its cart's events up to `time`.
    pub(crate) fn is_in_excerpt(&self, time: SimTime) -> bool {
        self.excerpt().is_some_and(|excerpt| time <= excerpt.until)
    }

    /// Returns true if the trace records this message's events. The trace omits background traffic, except for the cart
    /// being watched.
    pub(crate) fn shows(&self, message: &Message) -> bool {
        self.here.shop().is_none_or(|shop| !shop.owns(message))
            || self.watched().is_some_and(|watch| watch.covers(message))
    }

    /// Returns an empty trace for a replay of this run. It records the same kinds of events as this run's trace.
    pub(crate) fn new_trace(&self) -> Trace {
        Trace::new().watching(self.watched().cloned())
    }

    pub(super) fn excerpt(&self) -> Option<&Excerpt> {
        self.excerpt.as_ref().filter(|excerpt| excerpt.of == (self.current(), self.edge()))
    }
}
