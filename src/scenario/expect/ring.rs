//! Checks expectations about ring ownership.

use super::comparison::FieldComparison;
use super::{Observed, RingClaim};
use crate::check::load::{self, Part};
use crate::checked::saturate;
use crate::scenario::duration::write_us;
use crate::scenario::format::{Measure, MeasureBounds, Millionths};

pub(super) fn measured(
    run: Observed<'_>,
    claim: RingClaim,
    copies: bool,
    is: Measure,
    comparison: &mut FieldComparison,
) {
    let (ring, replicas) = (&run.world().cluster().view.ring, replicas(run, copies));
    match claim {
        RingClaim::Share(node) => {
            let shares = load::shares(ring, replicas);
            // A non-member owns nothing.
            let found = shares.get(&node).copied().unwrap_or(Part { of: 0, whole: 1 });
            measure("share", found, is, comparison);
        }
        RingClaim::GreatestOverMean => {
            let shares = load::shares(ring, replicas);
            let members = shares.len() as u128;
            let greatest = shares.into_values().max_by_key(|part| part.of);
            let Some(Part { of, whole }) = greatest else {
                return comparison.fail("the ring has no members");
            };
            measure("greatest_over_mean", Part { of, whole: whole / members }, is, comparison);
        }
        RingClaim::Moved(since) if since > run.at => {
            comparison.fail(&format!("{} is in the future", write_us(since.as_us())));
        }
        RingClaim::Moved(since) => {
            let then = run.history.world_at_time(since);
            let found = load::moved(&then.cluster().view.ring, ring, replicas);
            measure("share", found, is, comparison);
        }
    }
}

/// Returns how many of each key's replicas to count: all N if `copies` is set, or else only the first.
fn replicas(run: Observed<'_>, copies: bool) -> u8 {
    if copies { run.world().cluster().policy.quorum.n } else { 1 }
}

/// Compares the fraction `found` with `expected`. An expected number is compared to as many decimal places as it has,
/// but at least two. Bounds are compared exactly.
pub(super) fn measure(
    name: &str,
    found: Part,
    expected: Measure,
    comparison: &mut FieldComparison,
) {
    let rounded = |places: u32| {
        let unit = 10_u128.pow(places);
        // Round half up. This can't overflow: `whole` has 96 bits and `2 * unit` has 21.
        let units = (2 * found.of * unit + found.whole) / (2 * found.whole);
        Millionths(saturate(units * (1_000_000 / unit)))
    };
    let one = u128::from(Millionths::ONE);
    let exactly =
        |bound: Millionths| (found.of * one).cmp(&u128::from(bound.0).saturating_mul(found.whole));
    let fits = match expected {
        Measure::About(number) => rounded(number.places().max(2)) == number,
        Measure::Within(MeasureBounds { at_least, at_most }) => {
            at_least.is_none_or(|least| exactly(least).is_ge())
                && at_most.is_none_or(|most| exactly(most).is_le())
        }
    };
    comparison.field(name, fits, &rounded(4), &expected);
}
