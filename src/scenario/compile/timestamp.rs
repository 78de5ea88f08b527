//! Warns about timestamps copied from a real system. Simulated clocks start at zero, so such a timestamp
//! beats every write that gets its timestamp from a clock.

use super::scope::Scope;
use crate::scenario::place::Place;
use std::ops::Range;

/// Unix times from September 2001 to 2100, in seconds.
const DATES_S: Range<i64> = 1_000_000_000..4_102_444_800;

/// Seconds, milliseconds, microseconds and nanoseconds, each as its count per second.
const UNITS_PER_S: [i64; 4] = [1, 1_000, 1_000_000, 1_000_000_000];

/// Warns if the `timestamp` field of the request or seed at `place` looks like a real date. Simulated clocks start at zero,
/// so such a write would beat later ones.
pub(super) fn check(scope: &mut Scope<'_>, timestamp: Option<i64>, place: &Place<'_>) {
    let Some(timestamp) = timestamp else { return };
    let is_date = UNITS_PER_S.iter().any(|unit| DATES_S.contains(&(timestamp / unit)));
    // A long script reaches such numbers by itself: a billion microseconds are 17 minutes.
    let is_far_ahead = timestamp.unsigned_abs() / 2 > scope.latest_at.as_us();
    if is_date && is_far_ahead {
        let sentence = format!(
            "the timestamp {timestamp} looks like a real date, but simulated clocks start at zero, \
             so it beats later writes that have no timestamp; write microseconds since the start of \
             the run, such as 2000000 for 2s"
        );
        scope.problems.warn(&place.field("timestamp"), sentence);
    }
}
