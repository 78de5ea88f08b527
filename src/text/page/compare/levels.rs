//! The wording of Compare settings for consistency levels. A pair of strings is a value and its caption.

use super::{number, share, whole_ms};
use crate::check::sweep::{OUTAGE_VISITS, Rate, Setting, Tally};
use crate::dynamo::quorum::level::Level;
use crate::sim::latency::Latency;
use crate::sim::traffic::Percentiles;
use crate::text::log::{self, level_name};

pub(crate) const INTRO: &str =
    "Each level starts with this run's first nodes, all healthy. Your faults aren't replayed.";
const PENDING: &str = "…";

pub(crate) fn name(Setting { r, w }: Setting) -> String {
    match r == w && w.word().is_some() {
        true => level_name(w),
        false => format!("W = {}, R = {}", level_name(w), level_name(r)),
    }
}

pub(crate) fn waits(setting: Setting, needs: &str) -> String {
    format!("{} for {needs}", if setting.r == setting.w { "waits" } else { "a put waits" })
}

pub(crate) fn any(level: Level, n: u8) -> String {
    match level {
        Level::Any => "a replica or a hint".to_owned(),
        _ if level.of(n) == n => format!("all {n}"),
        _ => format!("any {} of {n}", level.of(n)),
    }
}

pub(crate) fn count_in(count: u8, center: &str) -> String {
    format!("{count} in {center}")
}

fn median(latency: Option<Percentiles>) -> String {
    latency.map_or("fails".to_owned(), |it| format!("{} ms", whole_ms(Some(it.typical))))
}

pub(crate) fn latencies(tally: Option<&Tally>) -> [String; 2] {
    let [put, get] =
        tally.map_or([PENDING; 2].map(str::to_owned), |it| [it.put, it.get].map(median));
    [format!("put {put}"), format!("get {get}")]
}

pub(crate) fn without(outage: Option<&Tally>, far: &str) -> [String; 2] {
    let value = match outage {
        None => PENDING.to_owned(),
        Some(it) if it.failed.count == 0 => "works".to_owned(),
        Some(it) if it.put.is_some() => format!("{} fail", share(it.failed)),
        Some(it) if it.get.is_some() => "puts fail".to_owned(),
        Some(_) => "fails".to_owned(),
    };
    [value, format!("without {far}")]
}

pub(crate) fn stale(tally: Option<&Tally>, far: &str) -> [String; 2] {
    let value = match tally.map(|it| it.stale) {
        None => PENDING.to_owned(),
        Some(Rate { of: 0, .. }) => "no data".to_owned(),
        Some(Rate { count: 0, .. }) => "0% stale".to_owned(),
        Some(rate) => format!("{} stale", share(rate)),
    };
    [value, format!("next read in {far}")]
}

/// Summarizes a consistency level's results: whether reads in the data center `far` were stale, and whether the level works
/// while `far` is down. `overlaps` is true if a read in `far` must reach a replica that has the write.
pub(crate) fn verdict(
    level: Level,
    (tally, outage): (&Tally, &Tally),
    far: &str,
    overlaps: bool,
) -> String {
    let (level, Rate { count: failed, of: visits }) = (level_name(level), outage.failed);
    if tally.stale.of == 0 {
        return format!("At {level}, no visit got as far as a read in {far}.");
    }
    let survives = 2 * failed < visits;
    let fate = match survives {
        true if failed == 0 => "works",
        true => "mostly works",
        false if failed == visits => "fails",
        false => "mostly fails",
    };
    let (is_fresh, misses) = match tally.stale.count {
        0 if overlaps => (true, "was never stale".to_owned()),
        0 => (false, "can be stale".to_owned()),
        _ => (false, format!("was stale {} of the time", share(tally.stale))),
    };
    let link = if survives == is_fresh { "and" } else { "but" };
    format!(
        "{level} takes {} and {fate} without {far}, {link} {far}'s next read {misses}.",
        median(tally.put)
    )
}

pub(crate) fn shoppers(home: &str, far: &str, visits: u32) -> String {
    format!(
        "{} shoppers save a cart in {home} and read it next in {far}. Times are medians.",
        number(visits)
    )
}

pub(crate) const PAUSE: &str =
    "To give a put time to cross, open the shop and set a pause before the reload.";

pub(crate) fn outage(far: &str) -> String {
    format!(
        "In a second trial, {far} is known to be down, and {OUTAGE_VISITS} shoppers do without it."
    )
}

pub(crate) fn distance(latency: &Latency) -> String {
    format!("Between data centers: {} each way.", log::delay(latency))
}
