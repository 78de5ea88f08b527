//! Checks expectations about the shop's visits.

use super::comparison::FieldComparison;
use super::{Observed, ring};
use crate::check::leader_replay::LeaderReplay;
use crate::check::load::Part;
use crate::scenario::format::VisitCounts;
use crate::sim::traffic::{Second, Totals};
use crate::time::SimTime;

pub(super) fn counts(run: Observed<'_>, expected: &VisitCounts, comparison: &mut FieldComparison) {
    let since = expected.since.map_or(0, |since| Second::number_at(SimTime(since.as_us())));
    let totals = match expected.latest {
        Some(true) => run.history.visits_of_opening(0),
        _ => run.history.visits_in(since..u64::MAX),
    };
    // Otherwise "no stale reload" would hold for a shop that never opened.
    if totals.visits == 0 && expected.visits.is_none() {
        return comparison.fail("there were no visits to count");
    }
    let Totals { visits, saved, not_saved, reloads, stale, lost, .. } = totals;
    for (name, found, expected) in [
        ("visits", visits, expected.visits),
        ("saved", saved, expected.saved),
        ("not_saved", not_saved, expected.not_saved),
        ("stale", stale, expected.stale),
        ("lost", lost, expected.lost),
    ] {
        comparison.amount(name, found.into(), expected);
    }
    for (name, of, whole, expected) in [
        ("saved_share", saved, saved + not_saved, expected.saved_share),
        ("stale_share", stale, reloads, expected.stale_share),
        ("lost_share", lost, saved, expected.lost_share),
    ] {
        let found = Part { of: of.into(), whole: whole.into() };
        match expected {
            Some(_) if whole == 0 => comparison.fail(&format!("{name}: nothing to count")),
            Some(expected) => ring::measure(name, found, expected, comparison),
            None => {}
        }
    }
    let (put, get) = (totals.put_latency(), totals.get_latency());
    for (name, found, expected) in [
        ("put_ms", put.map(|it| it.typical), expected.put_ms),
        ("get_ms", get.map(|it| it.typical), expected.get_ms),
        ("put_p99_ms", put.map(|it| it.p99), expected.put_p99_ms),
        ("get_p99_ms", get.map(|it| it.p99), expected.get_p99_ms),
    ] {
        match found {
            Some(found) => comparison.amount(name, (found.as_us() + 500) / 1_000, expected),
            None if expected.is_some() => comparison.fail(&format!("{name}: none succeeded")),
            None => {}
        }
    }
}

impl Observed<'_> {
    /// Replays the run on a cluster with one leader. Returns the totals of the shoppers' visits since the shop last opened.
    pub(crate) fn visits_with_one_leader(self) -> Totals {
        LeaderReplay::new(self.history).follow(self.history, self.at).visits_of_opening(0)
    }
}
