//! The words of the Versions view. Lists of alternatives go from longest to shortest.

use super::{clock_offset, time_stamp};
use crate::depiction::Order;
use crate::text::log;
use std::cmp::Ordering;
use std::rc::Rc;

pub(crate) const EMPTY: &str = "No versions yet.";
pub(crate) const ONLY_VERSION: &str = "There's only one version so far.";
pub(crate) const COMPARE: [&str; 2] = ["Compare counter by counter", "Compare"];
pub(crate) const UNWRITTEN: &str = "?";
pub(crate) const CLOCKS: [&str; 2] = ["Versions and their clocks", "Clocks"];
pub(crate) const SAME: &str = "same";
pub(crate) const REAL_TIME: &str = "What really happened";
pub(crate) const STAMPS: &str = "What the timestamps say";
pub(crate) const AT_START: &str = "at start";
/// The most characters that the names of two compared versions may take together.
pub(crate) const NAMES_MAX: usize = 36;

/// What has happened to a version as of the cursor, such as being replaced or lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fate {
    Current,
    /// Current because of its timestamp.
    Wins,
    Sibling,
    /// Two leaders have diverged, and this version is current on one of them.
    Diverged,
    /// Some of the version's cells are in the current row.
    PartlyKept,
    Replaced,
    Lost,
    /// No version has replaced this one, but every node that has it is down.
    Stranded,
    /// Current on the running nodes, but a node that is down has a version that replaces it.
    Outdated,
    /// The version is neither current nor replaced, or its state is hidden until the learner answers a question.
    Unknown,
}

pub(crate) const fn fate(fate: Fate) -> &'static str {
    match fate {
        Fate::Current => "current",
        Fate::Wins => "wins",
        Fate::Sibling => "sibling",
        Fate::Diverged => "diverged",
        Fate::PartlyKept => "cells kept",
        Fate::Replaced => "replaced",
        Fate::Lost => "lost",
        Fate::Stranded => "node down",
        Fate::Outdated => "outdated",
        Fate::Unknown => "",
    }
}

/// How two versions relate. In a relation with a direction, the first is the earlier one or the loser.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum VersionRelation {
    Before,
    /// The first version came before the second, but only their dots show it, not their counters. A dot is the clock entry
    /// of the write that created a version.
    BeforeByDots,
    /// The two versions' clocks are concurrent, but the clock of a copy that holds the second includes the first.
    BeforeByCopy,
    /// The first version's plain vector clock comes before the second's, although the second's writer hadn't seen it.
    BeforeUnseen,
    Concurrent,
    /// The counters suggest that one version came before the other. But their dots (each write's own clock entry) show that
    /// the two are concurrent.
    ConcurrentByDots,
    /// One client wrote both versions, and their counters suggest an order. But their dots (each write's own clock entry)
    /// show that they're concurrent.
    ConcurrentWithOwn,
    /// The two are siblings that share one clock, instead of having one each.
    SharedClock,
    /// The versions are concurrent according to their clocks, but truncation may have removed entries from those clocks.
    Truncated,
    /// The same counter value was given to two writes, so their clocks can't order them.
    Reused,
    Unordered,
    Logged,
    NoSharedLog,
    Arrival,
    LaterWins,
    EarlierWins,
    Simultaneous,
    Tiebreak,
    /// The versions are rows that merge cell by cell, so neither replaces the other.
    Cells,
}

/// Returns a title and a reason that say how two versions relate. `ahead` lists the counters where each version is
/// higher, and `dot` is the first version's dot.
#[expect(clippy::too_many_lines, reason = "a table with one arm for each kind")]
pub(crate) fn verdict(
    verdict: VersionRelation,
    [one, other]: &[String; 2],
    ahead: &[Vec<Rc<str>>; 2],
    dot: &str,
) -> (String, String) {
    let [mine, theirs] = ahead.each_ref().map(|actors| match actors.len() {
        0..=3 => log::list(actors),
        count => format!("{count} counters"),
    });
    let first = format!("{one} came first.");
    let both_ahead = format!("{one} is ahead at {mine}, but {other} at {theirs}.");
    let despite_counters = |why: &str| {
        (
            format!("By the counters, {other} is newer."),
            format!(
                "But {why} {dot}, so the store keeps both. A clock with “saw” is a dotted version vector."
            ),
        )
    };
    let (title, reason) = match verdict {
        VersionRelation::Before => {
            (first, format!("{other} is ahead at {theirs} and behind nowhere."))
        }
        VersionRelation::BeforeByDots => {
            (first, format!("The counters don't show it, but {other} had seen write {dot}."))
        }
        VersionRelation::BeforeByCopy => (
            format!("By their clocks, {one} and {other} are siblings."),
            format!("But a replica's copy has its own clock, and remembers replacing write {dot}."),
        ),
        VersionRelation::BeforeUnseen => (
            format!("By the counters, {one} came first."),
            format!("But {other} hadn't seen it. Counters alone can't show that."),
        ),
        VersionRelation::Concurrent => {
            ("Neither follows the other: they're concurrent.".into(), both_ahead)
        }
        VersionRelation::ConcurrentByDots => despite_counters("its writer never saw"),
        VersionRelation::ConcurrentWithOwn => despite_counters("its context lacked"),
        VersionRelation::SharedClock => (
            "These siblings share one clock.".into(),
            "It can't say which came first, so the store keeps both.".into(),
        ),
        VersionRelation::Truncated => {
            ("By these truncated clocks, neither came first.".into(), both_ahead)
        }
        VersionRelation::Reused => (
            "These clocks can't say which came first.".into(),
            "The same counter value was given to two writes.".into(),
        ),
        VersionRelation::Unordered => {
            ("Nothing orders these two.".into(), "Neither replaces the other.".into())
        }
        VersionRelation::Logged => (first, format!("The leader's log has it before {other}.")),
        VersionRelation::NoSharedLog => (
            "Neither came first in a log.".into(),
            "Each was written by a leader that didn't have the other.".into(),
        ),
        VersionRelation::Arrival => {
            (format!("{one} was stored first."), rule(Order::Arrival).into())
        }
        VersionRelation::LaterWins => {
            (first, format!("{other} has the higher timestamp, so it beats {one}."))
        }
        VersionRelation::EarlierWins => (
            format!("{one} really came first."),
            format!("But its timestamp is higher, so it beats {other}."),
        ),
        VersionRelation::Simultaneous => (
            "Both were written at the same moment.".into(),
            format!("{other} has the higher timestamp, so it beats {one}."),
        ),
        VersionRelation::Tiebreak => (
            "Their timestamps are equal.".into(),
            format!("The tiebreak picks {other} over {one}."),
        ),
        VersionRelation::Cells => {
            (first, "Neither replaces the other: each cell keeps its highest timestamp.".into())
        }
    };
    (capitalized(title), capitalized(reason))
}

pub(crate) fn merged(writer: &str, siblings: usize) -> (String, String) {
    let all = if siblings == 2 { "both".to_owned() } else { format!("all {siblings}") };
    (
        format!("{writer}'s new version replaces {all} siblings."),
        format!("{writer} had seen {all} before writing it."),
    )
}

pub(crate) fn returned(item: &str, remover: &str) -> (String, String) {
    (
        format!("The merge brought “{item}” back."),
        format!("{remover} had removed it, but another sibling still had it."),
    )
}

/// Capitalizes a sentence that starts with a name from [`BY_AGE`]. Clients' names keep their case.
fn capitalized(sentence: String) -> String {
    sentence.strip_prefix("the ").map(|rest| format!("The {rest}")).unwrap_or(sentence)
}

pub(crate) const fn rule(order: Order) -> &'static str {
    match order {
        Order::Events | Order::Clocks | Order::VersionClocks => {
            "Each write raises one counter of the version's clock."
        }
        Order::Time => "The write with the highest timestamp wins.",
        Order::Leader => "The leader's log puts all writes in one order.",
        Order::Arrival => "Without clocks, each replica keeps the write that reaches it last.",
    }
}

pub(crate) fn by_writer(writer: &str) -> String {
    format!("{writer}'s version")
}

pub(crate) fn by_value(value: &str) -> String {
    format!("“{value}”")
}

/// Names a version by its vector clock, in square brackets. Returns an empty string unless vector clocks order the
/// versions.
pub(crate) fn by_clock(order: Order, clock: Option<&str>) -> String {
    match (order, clock) {
        (Order::Events | Order::Clocks | Order::VersionClocks, Some(clock)) => format!("[{clock}]"),
        _ => String::new(),
    }
}

pub(crate) const BY_AGE: [&str; 2] = ["the older one", "the newer one"];

pub(crate) fn earlier(count: usize) -> Option<String> {
    match count {
        0 => None,
        1 => Some("1 earlier version".to_owned()),
        _ => Some(format!("{count} earlier versions")),
    }
}

/// Returns the line above the version graph, in a long and a short wording.
pub(crate) fn captions(order: Order, left_out: usize, has_pair: bool) -> [String; 2] {
    let arrows = match order {
        Order::Leader => "Arrows follow the leader's log.",
        Order::Arrival => "Arrows show what a write overwrote.",
        _ => "A pin marks what a client has seen.",
    };
    match earlier(left_out) {
        Some(earlier) => [format!("{earlier} not shown. {arrows}"), earlier],
        None if !has_pair => [arrows; 2].map(str::to_owned),
        None => [format!("{arrows} Pick any two versions to compare them."), arrows.to_owned()],
    }
}

pub(crate) fn after_others(writer: &str) -> Vec<String> {
    vec![
        format!("{writer}, after other writes"),
        format!("{writer}, much later"),
        "much later".to_owned(),
    ]
}

/// Returns a long and a short caption for a write, such as "Alice, via B" and "Alice". `actor` owns the clock counter that
/// the write raised. The caption omits `actor` if it's the writer.
pub(crate) fn raised(writer: &str, actor: &str) -> Vec<String> {
    let via = (writer != actor).then(|| format!("{writer}, via {actor}"));
    via.into_iter().chain([writer.to_owned()]).collect()
}

/// Returns a long and a short caption for a write whose vector clock was truncated and lost the counters of `actors`.
pub(crate) fn dropped(actors: &[Rc<str>]) -> Vec<String> {
    let (whose, counters) =
        (actors.join(", "), if actors.len() == 1 { "counter" } else { "counters" });
    vec![
        format!("{whose}'s {counters} dropped"),
        format!("{whose} {counters} cut"),
        format!("{counters} dropped"),
        "truncated".to_owned(),
    ]
}

pub(crate) const FALSE_SIBLING: &str = "false sibling";

pub(crate) fn whose_put(client: &str) -> [String; 2] {
    [format!("{client}'s put"), client.to_owned()]
}

/// How a client came to know the versions in its context, which the view marks with a pin.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Knowledge {
    Read,
    Wrote,
    /// The client knows the versions from an earlier reply, or from a mix of reading and writing them.
    Seen,
}

pub(crate) const PIN_LENGTHS: usize = 4;

pub(crate) fn pin(
    clients: &[&str],
    all: &crate::text::short_names::ShortNames,
    knowledge: Knowledge,
    versions: usize,
) -> [String; PIN_LENGTHS] {
    let names = clients.join(", ");
    let has = if clients.len() == 1 { "has" } else { "have" };
    let which = match versions {
        0 | 1 => String::new(),
        2 => " both".to_owned(),
        _ => format!(" all {versions}"),
    };
    let (long, short) = match knowledge {
        Knowledge::Read => (format!("{has} read"), "read"),
        Knowledge::Wrote => ("wrote".to_owned(), "wrote"),
        Knowledge::Seen => (format!("{has} seen"), "saw"),
    };
    let least = match clients {
        [only] => all.brief(only).to_owned(),
        _ => clients.len().to_string(),
    };
    [format!("{names} {long}{which}"), format!("{names} {short}{which}"), names, least]
}

/// Tells screen readers which versions a client's context covers. Sighted users see a pin instead.
pub(crate) fn context_covers(client: &str, values: &[String]) -> String {
    let values: Vec<String> = values.iter().map(|it| by_value(it)).collect();
    format!("{client}'s context covers {}", log::list(&values))
}

pub(crate) const ALREADY_STORED: &str = "already stored";

/// The label for the key's state before its first version.
pub(crate) const ORIGIN: &str = "empty";

/// Returns a long and a short caption for a write whose counter skipped numbers that other writes had taken.
pub(crate) fn took_next_number(writer: &str, actor: &str) -> Vec<String> {
    vec![format!("{writer}: {actor}'s next number"), writer.to_owned()]
}

pub(crate) fn shares_clock(writer: &str) -> Vec<String> {
    vec![format!("{writer}: shared clock"), writer.to_owned()]
}

pub(crate) fn with_context(value: &str, saw: &str) -> String {
    format!("{value} ({saw})")
}

pub(crate) fn writer(name: &str) -> String {
    format!("{name}:")
}

pub(crate) fn ahead(writer: &str) -> String {
    format!("{writer} ahead")
}

pub(crate) fn inequality(one: u64, other: u64) -> Vec<String> {
    let sign = match one.cmp(&other) {
        Ordering::Less => "<",
        Ordering::Equal => "=",
        Ordering::Greater => ">",
    };
    vec![format!("{one} {sign} {other}"), format!("{one}{sign}{other}"), sign.to_owned()]
}

pub(crate) fn more_counters(count: usize) -> [String; 2] {
    [format!("Counters not shown: {count}"), format!("{count} not shown")]
}

/// Returns three wordings of a write's label on the timestamp axis: its value or writer, with its state if that has a
/// name.
pub(crate) fn outcomes(value: &str, writer: &str, state: Fate) -> [String; 3] {
    match fate(state) {
        "" => [value, writer, writer].map(str::to_owned),
        fate => [format!("{value}: {fate}"), format!("{writer}: {fate}"), fate.to_owned()],
    }
}

/// Why a version's timestamp differs from the true time of its write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OffsetCause {
    Skew,
    Drift,
    /// The cause is unknown: the clock has been set since the write, or the client chose the timestamp.
    Unknown,
}

/// Says how far the clock or timestamp of `name` is from the true time. `us` is that offset in microseconds.
pub(crate) fn offset(name: &str, us: i64, cause: OffsetCause) -> String {
    let what = match cause {
        OffsetCause::Skew => "clock:",
        OffsetCause::Drift => "clock drifted to",
        OffsetCause::Unknown => "timestamp:",
    };
    format!("{name}'s {what} {}", clock_offset(us))
}

/// Returns the fewest decimal places that keep different `times_us` distinct when they're written in seconds.
pub(crate) fn decimals(times_us: &[i64]) -> u32 {
    let keeps_apart = |decimals: &u32| {
        let differs =
            |one, other| one == other || rounded(one, *decimals) != rounded(other, *decimals);
        times_us.iter().all(|one| times_us.iter().all(|other| differs(*one, *other)))
    };
    (1..=3).find(keeps_apart).unwrap_or(6)
}

fn rounded(us: i64, decimals: u32) -> i64 {
    let unit = 10_i64.pow(6 - decimals);
    us.saturating_add(unit / 2).div_euclid(unit)
}

pub(crate) fn seconds(us: i64, decimals: u32) -> String {
    let rounded = rounded(us, decimals).saturating_mul(10_i64.pow(6 - decimals));
    super::versions::time_with_decimals(if us == i64::MIN { us } else { rounded }, decimals)
}

/// Describes a version for screen readers.
pub(crate) fn spoken(
    value: &str,
    writer: &str,
    clock: &str,
    stamp_us: Option<i64>,
    state: Fate,
) -> String {
    let mut parts = vec![format!("“{value}” by {writer}")];
    parts.extend((!clock.is_empty()).then(|| format!("clock {clock}")));
    parts.extend(stamp_us.map(|us| format!("timestamp {}", time_stamp(us))));
    parts.extend((state != Fate::Unknown).then(|| fate(state).to_owned()));
    parts.join(", ")
}

pub(crate) fn has_clock(writer: &str, counters: impl Iterator<Item = (Rc<str>, u64)>) -> String {
    let counters: Vec<String> = counters.map(|(name, count)| format!("{name}:{count}")).collect();
    format!("{writer}'s version has the clock {}.", counters.join(" "))
}

pub(crate) fn compare(version: &str) -> String {
    format!("Compare {version}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_as_short_as_their_differences_allow() {
        let shown = |times: [i64; 2]| times.map(|us| seconds(us, decimals(&times)));
        assert_eq!(shown([110_000, 5_010_000]), ["0.1 s", "5.0 s"]);
        assert_eq!(shown([10_000, 22_000]), ["0.01 s", "0.02 s"]);
        assert_eq!(shown([-190_000, 0]), ["\u{2212}0.2 s", "0.0 s"]);
        assert_eq!(shown([7, 8]), ["7 µs", "8 µs"]);
    }
}
