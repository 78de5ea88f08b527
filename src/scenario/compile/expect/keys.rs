//! Compiles `keys`.

use super::amount;
use crate::scenario::compile::scope::Scope;
use crate::scenario::expect::Expected;
use crate::scenario::format::KeyCounts;
use crate::scenario::place::Place;

pub(super) fn counts(
    scope: &mut Scope<'_>,
    given: KeyCounts,
    place: &Place<'_>,
) -> Option<Expected> {
    let KeyCounts { displaced, without_quorum } = given;
    if displaced.or(without_quorum).is_none() {
        scope.error(place, "this checks nothing; add at least one of displaced, without_quorum");
        return None;
    }
    amount(scope, displaced, &place.field("displaced"));
    amount(scope, without_quorum, &place.field("without_quorum"));
    Some(Expected::Keys(given))
}
