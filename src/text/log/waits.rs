//! Sentences about waits, about time that passed by itself, and about repairs that won't come.

use super::{length, list, nothing_to_play};
use crate::check::forecast::Forecast;
use crate::time::SimDuration;
use std::rc::Rc;

/// How many things expired or were removed during a wait, and how far clocks drifted.
#[derive(Clone, Debug, Default)]
pub(crate) struct Lapses {
    pub tombstones: usize,
    pub hints: usize,
    pub values: usize,
    /// The tombstones that nodes removed from their disks.
    pub reaped: usize,
    /// Each drifting clock's owner, and the microseconds that it gained.
    pub drifts: Vec<(Rc<str>, i64)>,
}

pub(crate) const NOTHING_LAPSED: &str = "nothing expired, and nothing was repaired.";
pub(crate) const COPIES_CHANGED: &str = "some copies were updated.";
pub(crate) const STILL_DIFFER: [&str; 2] = ["replicas still differ.", "Replicas still differ."];
pub(crate) const ANTI_ENTROPY_OFF: &str = "Anti-entropy is off.";
pub(crate) const WE_SWITCHED_IT_OFF: &str = "We switched anti-entropy off.";
pub(crate) const NO_DRIFT: &str = "No clock drifted.";

/// Appends a sentence to a request's `result`, saying how much time then `passed`. It's for a request that began before a
/// wait.
pub(crate) fn then_passed(result: &str, passed: SimDuration) -> String {
    format!("{result} Then {}", wait_ended(passed))
}

pub(crate) fn wait_begins(wait: SimDuration) -> String {
    format!("A wait of {} begins.", length(wait))
}

pub(crate) fn waiting(passed: SimDuration, wait: SimDuration) -> String {
    format!(
        "Waiting: {} of {}. You can pause, and any action ends the wait early.",
        length(passed),
        length(wait)
    )
}

pub(crate) fn wait_ended(passed: SimDuration) -> String {
    format!("{} passed.", rounded(passed))
}

/// Returns the words that begin the headline after a wait, such as "5 s later:".
pub(crate) fn later(passed: SimDuration) -> String {
    format!("{} later:", rounded(passed))
}

fn drifted(drifts: &[(Rc<str>, i64)]) -> Option<String> {
    let change = |us: i64| {
        let verb = if us < 0 { "lost" } else { "gained" };
        format!("{verb} {}", length(SimDuration::from_us(us.unsigned_abs())))
    };
    let (name, us) = drifts.iter().max_by_key(|it| it.1.unsigned_abs())?;
    Some(match drifts {
        [_] => format!("{name}'s clock {}", change(*us)),
        [(one, first), (other, second)] => {
            format!("{one}'s clock {}, and {other}'s {}", change(*first), change(*second))
        }
        _ => format!("{} clocks drifted, {name}'s the most: it {}", drifts.len(), change(*us)),
    })
}

/// Says what expired, was removed or drifted during a wait. The sentence follows the one from [`later`]. Returns `None` if
/// there is nothing to report.
pub(crate) fn lapsed(
    Lapses { tombstones, hints, values, reaped, drifts }: Lapses,
) -> Option<String> {
    let some = |(count, noun): (usize, &str)| {
        (count > 0).then(|| format!("{count} {noun}{}", if count == 1 { "" } else { "s" }))
    };
    let expired = [(tombstones, "tombstone"), (hints, "hint"), (values, "value")];
    let expired = Vec::from_iter(expired.into_iter().filter_map(some));
    let expired = (!expired.is_empty()).then(|| format!("{} expired", list(&expired)));
    let verb = if reaped == 1 { "was" } else { "were" };
    let removed = some((reaped, "tombstone")).map(|what| format!("{what} {verb} removed"));
    let clauses = Vec::from_iter(drifted(&drifts).into_iter().chain(expired).chain(removed));
    (!clauses.is_empty()).then(|| clauses.join(", and ") + ".")
}

pub(crate) fn recovered_after(passed: SimDuration) -> String {
    format!("{} passed, until the other nodes had noticed.", rounded(passed))
}

pub(crate) fn not_recovered_after(passed: SimDuration) -> String {
    format!("{} passed, and some nodes still can't get through to each other.", rounded(passed))
}

pub(crate) fn no_repair(forecast: Forecast) -> String {
    let text = match forecast {
        Forecast::Agreed => "Nothing to repair: the replicas agree.",
        Forecast::OutOfReach => "No repair will come while a replica is down, paused or cut off.",
        Forecast::OnlyByRead => {
            "Only a read would repair the replicas: no anti-entropy is scheduled."
        }
        Forecast::Never => "No repair will come: read repair and anti-entropy are both off.",
        Forecast::NoData | Forecast::Within(_) => nothing_to_play(),
    };
    text.to_owned()
}

/// Formats a duration, rounded up to whole milliseconds.
fn rounded(passed: SimDuration) -> String {
    length(SimDuration::from_ms(passed.as_us().div_ceil(1_000)))
}
