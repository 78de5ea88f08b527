//! Tells why a replica lacks a request's write or question: the coordinator skipped it, or it kept its own copy.

use super::Coordinated;
use crate::dynamo::ids::NodeId;
use crate::dynamo::note::Reason;
use crate::dynamo::version::Record;
use crate::sim::trace::TraceEvent;
use crate::text::page::controls::not_asked;

/// Returns true if a merge left the versions unchanged. The copy's clock may still differ, because a losing write can raise
/// it.
pub(super) fn only_clock_differs(before: &Record, after: &Record) -> bool {
    let [old, new] = [before, after].map(|it| it.siblings.iter().map(|it| (it.origin, &it.value)));
    after.crdt.is_none() && old.eq(new)
}

/// Returns the nodes that a coordinator suspected when it began.
pub(super) fn suspected(begin: &TraceEvent) -> Vec<NodeId> {
    match begin.reason.as_deref() {
        Some(Reason::Believed(call)) => call.absent.clone(),
        _ => Vec::new(),
    }
}

impl Coordinated {
    /// Lists the replicas that weren't contacted, each with the reason.
    pub(super) fn skipped(&self) -> impl Iterator<Item = (NodeId, &'static str)> {
        let is_skipped = |node: &&NodeId| self.asked.iter().all(|it| it.replica.holder != **node);
        self.primaries.iter().filter(is_skipped).map(|node| {
            let why = match &self.suspected {
                None => not_asked::RING_CHANGED,
                Some(nodes) if nodes.contains(node) => not_asked::SUSPECTED,
                Some(_) if self.only_reads => not_asked::NOT_NEEDED,
                Some(_) => not_asked::CATCHING_UP,
            };
            (*node, why)
        })
    }
}
