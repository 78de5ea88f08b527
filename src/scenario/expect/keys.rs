//! Checks expectations about all stored keys.

use super::Observed;
use super::comparison::FieldComparison;
use crate::dynamo::ring::spread::Copies;
use crate::dynamo::ring::spread::Spread;
use crate::scenario::format::KeyCounts;
use crate::sim::preview::KeysChoice;
use crate::sim::preview::Placed;

pub(super) fn counts(run: Observed<'_>, expected: KeyCounts, comparison: &mut FieldComparison) {
    let placed = Placed::of(run.history, KeysChoice::default());
    comparison.amount("displaced", run.displaced(&placed) as u64, expected.displaced);
    comparison.amount("without_quorum", placed.without_quorum() as u64, expected.without_quorum);
}

impl Observed<'_> {
    /// Counts the keys whose first replica is now a different node than it was on the ring that the run started with.
    pub(crate) fn displaced(self, placed: &Placed<'_>) -> usize {
        let first = Spread::on_ring(&self.history.beginning().cluster().view.ring, &placed.keys, 1);
        placed.spread.moved_since(&first, Copies::First).count
    }
}
