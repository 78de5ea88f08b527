//! Adds the repairs since a request to its result, which stays the headline.

use super::Headlines;
use crate::dynamo::ids::by_number;
use crate::projection::trace_index::{Pin, Repair, Subject};
use crate::text::log;

impl Headlines<'_> {
    /// Names the latest kind of repair of the request's key, and the nodes that it changed.
    pub(super) fn with_repairs(self, pin: &Pin, text: &str) -> Option<String> {
        let (Subject::Request(op) | Subject::Merge(op)) = pin.subject else { return None };
        let world = self.history.world();
        let request = self.index.ledger.get(op)?;
        let since = self.index.pins.repairs_during(request.invoked_event..world.trace_length());
        self.with_latest_repair(
            text,
            &Vec::from_iter(since.iter().filter(|it| it.key == request.key)),
        )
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
