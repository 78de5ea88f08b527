//! Adds the repairs since a request to its result, which stays the headline.

use super::Headlines;
use crate::dynamo::ids::{OpId, by_number};
use crate::dynamo::note::Note;
use crate::projection::trace_index::{Pin, Repair, Subject};
use crate::sim::trace::{TraceKind, find};
use crate::text::log;

impl Headlines<'_> {
    /// Extends the headline `text` with the latest repair of the request's key. It names the kind of repair and the nodes
    /// that it changed.
    pub(super) fn with_repairs(self, pin: &Pin, text: &str) -> Option<String> {
        let (Subject::Request(op) | Subject::Merge(op)) = pin.subject else { return None };
        let world = self.history.world();
        let request = self.index.ledger.get(op)?;
        let since = self.index.pins.repairs_during(request.invoked_event..world.trace_length());
        let repairs = Vec::from_iter(since.iter().filter(|it| it.key == request.key));
        let own = Vec::from_iter(repairs.iter().filter(|it| self.is_read_repair_of(op, it)));
        if request.coordinator.is_some_and(|it| it.client().is_some())
            && !own.is_empty()
            && own.len() == repairs.len()
        {
            let nodes = by_number(own.iter().map(|it| it.node).collect());
            let names = Vec::from_iter(nodes.into_iter().map(|node| world.names().node(node)));
            return Some(log::with_own_repair(text, world.names().client(request.client), &names));
        }
        self.with_latest_repair(text, &repairs)
    }

    fn is_read_repair_of(self, get: OpId, repair: &Repair) -> bool {
        let event = find(self.history.trace(), repair.event).map(|it| &it.kind);
        matches!(event, Some(TraceKind::Noted(_, Note::Stored { op, .. })) if *op == Some(get))
    }

    pub(super) fn with_latest_repair(self, text: &str, repairs: &[&Repair]) -> Option<String> {
        let world = self.history.world();
        let repairs = || repairs.iter();
        let errand = repairs().next_back()?.errand;
        let nodes =
            by_number(repairs().filter(|it| it.errand == errand).map(|it| it.node).collect());
        let names = Vec::from_iter(nodes.into_iter().map(|node| world.names().node(node)));
        log::with_repair(text, errand, &names)
    }
}
