//! Notices about time that passed by itself, and about repairs that won't come.

use super::{length, nothing_to_play};
use crate::check::forecast::Forecast;
use crate::time::SimDuration;

pub(crate) fn recovered_after(passed: SimDuration) -> String {
    format!("{} passed, until the other nodes had noticed.", rounded(passed))
}

pub(crate) fn not_recovered_after(passed: SimDuration) -> String {
    format!("{} passed, and some nodes still can't get through to each other.", rounded(passed))
}

pub(crate) fn repaired_after(passed: SimDuration) -> String {
    format!("{} passed until this repair.", rounded(passed))
}

pub(crate) fn not_repaired_after(passed: SimDuration) -> String {
    format!("{} passed, and anti-entropy repaired nothing.", rounded(passed))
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

/// Formats a duration in whole milliseconds at the finest.
fn rounded(passed: SimDuration) -> String {
    length(SimDuration::from_ms(passed.as_us().div_ceil(1_000)))
}
