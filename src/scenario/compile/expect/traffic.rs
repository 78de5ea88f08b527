//! Compiles `traffic`.

use super::{amount, ring};
use crate::scenario::compile::scope::Scope;
use crate::scenario::expect::Expected;
use crate::scenario::format::VisitCounts;
use crate::scenario::place::Place;
use crate::sim::traffic::Second;

pub(super) fn counts(
    scope: &mut Scope<'_>,
    given: &VisitCounts,
    place: &Place<'_>,
) -> Option<Expected> {
    let VisitCounts { since, latest, .. } = *given;
    if *given == (VisitCounts { since, latest, ..VisitCounts::default() }) {
        scope.error(place, "this checks nothing; add a field such as saved, not_saved or stale");
        return None;
    }
    if since.is_some() && latest == Some(true) {
        scope.error(&place.field("latest"), "use either \"since\" or \"latest\"");
    }
    if since.is_some_and(|since| !since.as_us().is_multiple_of(Second::LENGTH.as_us())) {
        let sentence = "visits are counted by the second; write whole seconds, such as \"10s\"";
        scope.error(&place.field("since"), sentence);
    }
    for (name, count) in [
        ("visits", given.visits),
        ("saved", given.saved),
        ("not_saved", given.not_saved),
        ("stale", given.stale),
        ("lost", given.lost),
        ("put_ms", given.put_ms),
        ("get_ms", given.get_ms),
        ("put_p99_ms", given.put_p99_ms),
        ("get_p99_ms", given.get_p99_ms),
    ] {
        amount(scope, count, &place.field(name));
    }
    for (name, share) in [
        ("saved_share", given.saved_share),
        ("stale_share", given.stale_share),
        ("lost_share", given.lost_share),
    ] {
        if let Some(share) = share {
            ring::measure(scope, share, (0, 1), &place.field(name));
        }
    }
    Some(Expected::Traffic(Box::new(*given)))
}
