//! Compiles `ring` and `moved`.

use crate::limits::NODES_MAX;
use crate::scenario::compile::scope::Scope;
use crate::scenario::compile::step::within_a_run;
use crate::scenario::expect::{Expected, RingClaim};
use crate::scenario::format::{Measure, MeasureBounds, Millionths, Moved, RingLoad};
use crate::scenario::place::Place;
use crate::time::SimTime;

pub(super) fn load(scope: &mut Scope<'_>, given: &RingLoad, place: &Place<'_>) -> Option<Expected> {
    let copies = given.copies.unwrap_or(false);
    match (&given.node, given.share, given.greatest_over_mean) {
        (Some(node), Some(share), None) => {
            let node = scope.node(node, &place.field("node"));
            let share = measure(scope, share, (0, 1), &place.field("share"))?;
            Some(Expected::Ring { claim: RingClaim::Share(node), copies, is: share })
        }
        (None, None, Some(is)) => {
            let place = &place.field("greatest_over_mean");
            let is = measure(scope, is, (1, NODES_MAX.into()), place)?;
            Some(Expected::Ring { claim: RingClaim::GreatestOverMean, copies, is })
        }
        _ => {
            let sentence = "use either \"node\" with \"share\", or \"greatest_over_mean\"";
            scope.error(place, sentence);
            None
        }
    }
}

pub(super) fn moved(scope: &mut Scope<'_>, given: &Moved, place: &Place<'_>) -> Option<Expected> {
    let since = within_a_run(scope, given.since, &place.field("since"));
    let is = measure(scope, given.share, (0, 1), &place.field("share"))?;
    let claim = RingClaim::Moved(SimTime(since.as_us()));
    Some(Expected::Ring { claim, copies: given.copies.unwrap_or(false), is })
}

/// Validates an expected number or range. The actual value is always between `least` and `most`. Reports an error if the
/// expectation could never pass, or never fail.
pub(super) fn measure(
    scope: &mut Scope<'_>,
    given: Measure,
    (least, most): (u64, u64),
    place: &Place<'_>,
) -> Option<Measure> {
    let [least, most] = [least, most].map(|number| Millionths(number * Millionths::ONE));
    let is_possible = |number: Millionths| (least..=most).contains(&number);
    let fault = match given {
        Measure::About(number) if is_possible(number) => return Some(given),
        Measure::Within(MeasureBounds { at_least: None, at_most: None }) => {
            "add at_least, at_most or both"
        }
        Measure::Within(MeasureBounds { at_least, at_most }) => {
            let (lower, upper) = (at_least.unwrap_or(least), at_most.unwrap_or(most));
            if lower > upper {
                "no possible value is within these bounds; check at_least and at_most"
            } else if !is_possible(lower) || (at_most.is_some() && !is_possible(upper)) {
                out_of_range(least)
            } else if lower == least && upper == most {
                "this always holds; write narrower bounds"
            } else {
                return Some(given);
            }
        }
        Measure::About(_) => out_of_range(least),
    };
    scope.error(place, fault);
    None
}

const fn out_of_range(least: Millionths) -> &'static str {
    if least.0 == 0 {
        "a share must be between 0 and 1"
    } else {
        "greatest_over_mean must be between 1 and 1024"
    }
}
