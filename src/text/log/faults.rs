//! Sentences about what a user or a script does to the universe.

use super::list;
use crate::dynamo::policy::{Knob, KnobValue, Quorum};
use crate::dynamo::quorum::level::Level;
use crate::text::page;
use crate::time::SimTime;

/// Nodes crash.
#[must_use]
pub fn crashed<T: AsRef<str>>(nodes: &[T]) -> String {
    let are = if nodes.len() == 1 { "is" } else { "are" };
    format!("{} {are} down. Memory is lost, but the data on disk is safe.", list(nodes))
}

/// Crashed nodes come back.
#[must_use]
pub fn restarted<T: AsRef<str>>(nodes: &[T]) -> String {
    let are = if nodes.len() == 1 { "is" } else { "are" };
    format!("{} {are} back, with the data on disk.", list(nodes))
}

/// Stored data is lost.
#[must_use]
pub fn wiped<T: AsRef<str>>(nodes: &[T], key: Option<&str>) -> String {
    match key {
        Some(key) => format!("The disk of {} loses {key}.", list(nodes)),
        None => format!("The disk of {} loses everything.", list(nodes)),
    }
}

/// Disks are as they were.
#[must_use]
pub fn restored<T: AsRef<str>>(nodes: &[T], as_of: SimTime, key: Option<&str>) -> String {
    let (disks, are, they_hold) = match nodes.len() {
        1 => ("disk", "is", "it holds what it held"),
        _ => ("disks", "are", "they hold what they held"),
    };
    let of_key = key.map(|key| format!("of {key} ")).unwrap_or_default();
    let (nodes, then) = (list(nodes), page::time(as_of));
    format!("The {disks} of {nodes} {are} set back: {of_key}{they_hold} at {then}.")
}

/// Nodes stall.
#[must_use]
pub fn paused<T: AsRef<str>>(nodes: &[T]) -> String {
    let verb = if nodes.len() == 1 { "stalls" } else { "stall" };
    format!("{} {verb}: nothing is lost, every answer is late.", list(nodes))
}

/// Stalled nodes go on.
#[must_use]
pub fn resumed<T: AsRef<str>>(nodes: &[T]) -> String {
    let (go, work) = if nodes.len() == 1 { ("goes", "works") } else { ("go", "work") };
    format!("{} {go} on, and {work} off what came in meanwhile.", list(nodes))
}

/// Groups are cut off from each other, perhaps beside partitions that stand already. Who stands in two of
/// them is a bridge.
#[must_use]
pub fn partitioned<T: AsRef<str>>(groups: &[String], bridges: &[T], is_further: bool) -> String {
    let (article, besides) = match is_further {
        true => ("Another", " What was cut before stays cut."),
        false => ("A", ""),
    };
    let crossing = match bridges {
        [] => "No message crosses it.".to_owned(),
        [only] => format!("Only {} stands on more than one side.", only.as_ref()),
        _ => format!("Only {} stand on more than one side.", list(bridges)),
    };
    format!("{article} partition: {}. {crossing}{besides}", groups.join(" | "))
}

/// One side cannot reach the other.
#[must_use]
pub fn cut<T: AsRef<str>>(from: &[T], to: &[T]) -> String {
    format!(
        "One-way cut: no message gets from {} to {}. Messages the other way arrive, but their replies are lost.",
        list(from),
        list(to)
    )
}

/// All partitions end.
#[must_use]
pub const fn healed() -> &'static str {
    "The partitions end: everyone can reach everyone."
}

/// Some are no longer cut off.
#[must_use]
pub fn reunited<T: AsRef<str>>(ends: &[T]) -> String {
    let reach = if ends.len() == 1 { "reaches" } else { "reach" };
    format!("{} {reach} everyone again, and can be reached.", list(ends))
}

/// A link loses its rules.
#[must_use]
pub fn link_cleared(from: &str, to: &str) -> String {
    format!("The link from {from} to {to} works again.")
}

/// A wall clock is set off.
#[must_use]
pub fn skewed(of: &str, offset_us: i64) -> String {
    let ahead = if offset_us < 0 { "behind" } else { "fast" };
    let by = super::length(crate::time::SimDuration::from_us(offset_us.unsigned_abs()));
    format!("The wall clock of {of} is {by} {ahead}.")
}

/// A node is told what to believe.
#[must_use]
pub fn told_to_suspect(node: &str, peer: &str) -> String {
    format!("{node} is told that {peer} is down.")
}

/// A node is told what to believe.
#[must_use]
pub fn told_to_trust(node: &str, peer: &str) -> String {
    format!("{node} is told that {peer} is up.")
}

/// The cluster works so from now on.
#[must_use]
pub fn policy_set(quorum: Quorum, stand_ins_count: bool) -> String {
    let mode = if stand_ins_count { "stand-ins count" } else { "only primaries count" };
    let n = quorum.n;
    let asked = |level: Level| match level.word() {
        Some(word) => format!("{word} ({})", level.of(n)),
        None => level.of(n).to_string(),
    };
    let (r, w) = (asked(quorum.r), asked(quorum.w));
    let besides = [("PR", quorum.pr), ("PW", quorum.pw), ("DW", quorum.dw)].into_iter();
    let besides: String =
        besides.filter_map(|(name, level)| Some(format!("{name} = {}, ", asked(level?)))).collect();
    format!("From now on N = {n}, R = {r}, W = {w}, {besides}and {mode}.")
}

/// A rule and what it says from now on, as a part of a sentence.
#[must_use]
pub fn rule(knob: Knob, value: KnobValue) -> String {
    format!("{}: {}", page::knob(knob).0, page::knob_value(knob, value))
}

/// Rules say something else from now on.
#[must_use]
pub fn rules_set(rules: &[String]) -> String {
    format!("From now on: {}.", rules.join("; "))
}

/// Data is there from the start.
#[must_use]
pub fn seeded(key: &str, value: &str) -> String {
    format!("{key} is there already: {value}.")
}

/// The user brings a message to its end.
#[must_use]
pub fn delivered_by_hand(message: &str) -> String {
    format!("Delivered by hand: {message}.")
}

/// The user makes a coordinator give up.
#[must_use]
pub fn timed_out(op: &str) -> String {
    format!("The coordinator of {op} waits no longer.")
}

/// Nodes forget old tombstones.
#[must_use]
pub fn compacted<T: AsRef<str>>(nodes: &[T]) -> String {
    let verb = if nodes.len() == 1 { "compacts" } else { "compact" };
    format!("{} {verb}: tombstones go whose grace is over.", list(nodes))
}

/// The user sends hints home.
#[must_use]
pub fn handed_off(from: &str, to: &str) -> String {
    format!("{from} is told to bring home what it keeps for {to}.")
}

/// A node that does not run is to lead or to follow.
#[must_use]
pub fn cannot_be_told(node: &str) -> String {
    format!("{node} does not run, and so is not told who leads: nothing changes.")
}

/// Nodes are restarted that run.
#[must_use]
pub fn was_up_already<T: AsRef<str>>(nodes: &[T]) -> String {
    let verb = if nodes.len() == 1 { "was" } else { "were" };
    format!("{} {verb} up already: nothing changes.", list(nodes))
}

/// The user makes a node the leader.
#[must_use]
pub fn promoted(node: &str, fence: bool) -> String {
    if fence {
        format!("{node} is promoted. The old leader is fenced: it takes no more writes.")
    } else {
        format!("{node} is promoted, without a fence: who leads now may go on taking writes.")
    }
}

/// The user makes a node follow another.
#[must_use]
pub fn told_to_follow(node: &str, leader: &str) -> String {
    format!("{node} is told to forget what it holds and to follow {leader}.")
}
