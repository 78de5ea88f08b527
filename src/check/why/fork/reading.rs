//! How much of the trace a fork's ledger reads. Reading all of it is about a third of a fork's work.

use crate::check::why::Question;
use crate::check::why::evidence::Evidence;
use crate::dynamo::ids::OpId;
use crate::dynamo::message::Outcome;
use crate::sim::ledger::Ledger;
use crate::sim::trace::{TraceEvent, TraceKind};

#[derive(Debug)]
pub(super) enum Reading {
    Everything,
    /// The ledger reads only what the clients sent and received, from event `since` on.
    Replies {
        since: u32,
        /// The requests that began before `since`, in order, with their outcomes. All had ended before the replay diverged
        /// from the original run.
        earlier: Vec<(OpId, Outcome)>,
    },
}

impl Reading {
    /// Decides how much of the trace the ledger of a fork must read. The fork's first `shared` events are the same as the
    /// original run's.
    pub fn of(run: &Evidence, shared: u32) -> Self {
        let Question::Reply(asked) = run.question else { return Self::Everything };
        // A shopper's stale read, and the context of an unanswered write, show only in the nodes' notes.
        if run.visit().is_some() || run.script.iter().any(|one| one.context_source.is_some()) {
            return Self::Everything;
        }
        let open = (run.ledger.iter())
            .filter(|it| it.op == asked || it.completed_event.is_none_or(|end| end >= shared));
        // A cart depends on all that its client has read and written.
        let has_carts = run.script.iter().any(|it| it.event >= shared && it.cart_change.is_some());
        let since =
            open.map(|it| it.invoked_event).fold(if has_carts { 0 } else { shared }, u32::min);
        let earlier = run.ledger.iter().filter(|it| it.invoked_event < since);
        Self::Replies {
            since,
            earlier: earlier.filter_map(|it| Some((it.op, it.outcome?))).collect(),
        }
    }

    pub fn first_event(&self) -> u32 {
        match self {
            Self::Everything => 0,
            Self::Replies { since, .. } => *since,
        }
    }

    pub fn read(&self, events: &[TraceEvent], ledger: &mut Ledger) {
        match self {
            Self::Everything => ledger.catch_up(events),
            Self::Replies { .. } => events
                .split(|event| matches!(event.kind, TraceKind::Noted(..)))
                .for_each(|between_notes| ledger.catch_up(between_notes)),
        }
    }

    /// Returns a request's outcome in the fork. Works even if `ledger` skipped that part of the trace.
    pub fn outcome(&self, op: OpId, ledger: &Ledger) -> Option<Outcome> {
        if let Self::Replies { earlier, .. } = self
            && let Ok(at) = earlier.binary_search_by_key(&op, |it| it.0)
        {
            return Some(earlier[at].1);
        }
        ledger.get(op)?.outcome
    }
}
