//! Keeps the headline on a request while its client waits.

use super::Headlines;
use crate::dynamo::ids::OpId;
use crate::dynamo::note::Note;
use crate::sim::ledger::OpRecord;
use crate::sim::trace::{TraceKind, find};
use crate::text::log;

impl<'a> Headlines<'a> {
    /// Returns the last command's request, unless it has ended.
    fn pending(self) -> Option<&'a OpRecord> {
        let world = self.history.world();
        self.history.last_command()?.request()?;
        let request = self.index.ledger.before(world.next_op()).next_back()?;
        world.pending(request.client, request.op)?;
        Some(request)
    }

    /// Returns true if a request is pending and the event is background work: handoff, anti-entropy, failure
    /// detection, or the rest of a request that had already ended.
    pub(super) fn interrupts_request(self, event: u32) -> bool {
        let Some(request) = self.pending() else { return false };
        let Some(event) = find(self.history.trace(), event) else { return false };
        let TraceKind::Noted(_, note) = &event.kind else { return false };
        let had_ended = |op: OpId| {
            let end = self.index.ledger.get(op).and_then(|other| other.completed_event);
            end.is_some_and(|end| end < request.invoked_event)
        };
        match note {
            Note::Stored { op, .. } | Note::Hint { op, .. } => op.is_none_or(had_ended),
            Note::Silent { op, .. } | Note::Repairs { op, .. } | Note::Reaps { op, .. } => {
                had_ended(*op)
            }
            Note::HintDelivered { .. }
            | Note::Suspects(_)
            | Note::Trusts { .. }
            | Note::Compares(_)
            | Note::KeysDiffer { .. }
            | Note::StreamsLeaves { .. }
            | Note::ExchangeDone { .. }
            | Note::ExchangeGivenUp(_) => true,
            _ => false,
        }
    }

    /// Summarizes the connections that a client or node failed to make for a request. Returns `None` unless `event` is the
    /// next attempt after such a failure.
    pub(super) fn failed_connections(self, event: u32) -> Option<String> {
        let trace = self.history.trace();
        let attempt = find(trace, event)?;
        let (TraceKind::AsksAnother(_, next)
        | TraceKind::Noted(_, Note::Forwards { to: next, .. })) = attempt.kind
        else {
            return None;
        };
        let TraceKind::NoConnection(last) = find(trace, attempt.cause?)?.kind else { return None };
        let operation = self.index.operations.get(&last.op)?;
        let mut failed = Vec::new();
        for earlier in operation.events.iter().filter_map(|event| find(trace, *event)) {
            if let TraceKind::NoConnection(link) = earlier.kind
                && link.from == last.from
                && !failed.contains(&link.to)
            {
                failed.push(link.to);
            }
        }
        let names = self.history.world().names();
        Some(log::connections_failed(names, operation.ask(names), last.from, &failed, next))
    }
}
