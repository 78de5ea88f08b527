//! Finds the nodes that counted toward a request's quorum, for screen readers.

use crate::depiction::LogLine;
use crate::dynamo::ids::OpId;
use crate::projection::request::{QuorumProgress, RequestView};
use crate::projection::trace_index::TraceIndex;
use crate::sim::history::History;
use crate::sim::trace::{TraceKind, find, place};
use crate::text::log;

impl TraceIndex {
    /// Describes how many answers a request needed and which nodes counted. Returns `None` unless `line` is the log line
    /// with a request's result.
    pub(crate) fn quorum_of(&self, history: &History, line: &LogLine) -> Option<String> {
        let op = match &find(history.trace(), line.event)?.kind {
            TraceKind::Answered(_, reply, true) => reply.op,
            TraceKind::GaveUp(_, op, _) => *op,
            _ => return None,
        };
        if self.pins.result_of(op)?.text != line.text {
            return None;
        }
        Some(match self.final_count(history, op) {
            Some(count) => {
                log::quorum_result(history.world().names(), count.needed, &count.counted)
            }
            None => log::NOT_COORDINATED.to_owned(),
        })
    }

    /// Returns the quorum's progress when the request `op` ended, or `None` if no node coordinated the request.
    pub(crate) fn final_count(&self, history: &History, op: OpId) -> Option<QuorumProgress> {
        let trace = history.whole_trace();
        let end = place(trace, self.ledger.get(op)?.completed_event?);
        let quorum =
            RequestView::of(self, &trace[..end], Some(op.0))?.quorum(self, history.world());
        quorum.coordinator.is_some().then_some(quorum)
    }
}
