//! The sentences of a problem's statement, and the words in its ring.

use super::homework::counted;
use crate::dynamo::policy::{Boundary, QuorumCount, QuorumMode};
use crate::text::log::{self, list};
use crate::time::SimDuration;
use std::rc::Rc;

/// The most nodes that a sentence names.
const NAMED_MAX: usize = 8;

/// Names the system and its nodes. `has_letters` is true if their names run from A onward.
pub(crate) fn cluster(system: &str, nodes: &[Rc<str>], has_letters: bool) -> String {
    let names = match nodes {
        [first, .., last] if has_letters && nodes.len() > NAMED_MAX => format!("{first} to {last}"),
        _ => list(nodes),
    };
    format!("A {system} cluster has {}: {names}.", counted(nodes.len(), "node"))
}

pub(crate) fn replicas(n: u8) -> String {
    format!("Each key has N = {}.", counted(n.into(), "replica"))
}

/// Words R or W. `setting` is as in "W = 2", and `nodes` is its number, unless it's a level such as QUORUM.
pub(crate) fn quorum(count: QuorumCount, setting: &str, nodes: Option<u8>) -> String {
    let request = if count == QuorumCount::R { "get" } else { "put" };
    match nodes {
        Some(1) => format!("A {request} needs {setting} reply."),
        Some(_) => format!("A {request} needs {setting} replies."),
        None => format!("A {request} uses {setting}."),
    }
}

pub(crate) fn mode(mode: QuorumMode) -> &'static str {
    if mode == QuorumMode::Sloppy {
        "Quorums are sloppy, so other nodes stand in for unreachable replicas."
    } else {
        "Quorums are strict, so only a key's replicas count."
    }
}

pub(crate) const LAST_WRITE_WINS: &str = "The last write wins, by its timestamp.";

pub(crate) fn leader(node: &str) -> String {
    format!("{node} is the leader.")
}

pub(crate) fn other_settings(settings: &[&str]) -> String {
    let noun = if settings.len() == 1 { "One more setting" } else { "More settings" };
    format!("{noun}: {}.", settings.join("; "))
}

pub(crate) fn range(from: i64, to: i64) -> String {
    format!("Positions run from {from} to {to}.")
}

pub(crate) fn boundary(boundary: Boundary) -> &'static str {
    if boundary == Boundary::Own {
        "A key at a node's own position belongs to that node."
    } else {
        "A key at a node's own position belongs to the next node."
    }
}

pub(crate) const RING: &str = "The ring at the start";
pub(crate) const RING_HEADINGS: [&str; 2] = ["On the ring", "Position"];

pub(crate) fn node(name: &str) -> String {
    format!("Node {name}")
}

pub(crate) fn key(name: &str) -> String {
    format!("Key {name}")
}

pub(crate) fn positions(all: &[i64]) -> String {
    list(&Vec::from_iter(all.iter().map(i64::to_string)))
}

pub(crate) fn at(positions: &str) -> String {
    format!("at {positions}")
}

pub(crate) fn placed(name: &str, positions: &str) -> String {
    format!("{name} {}", at(positions))
}

/// Reads the ring's table aloud, for a picture that can have only one line as its alternative.
pub(crate) fn ring_in_words(rows: &[[String; 2]]) -> String {
    let rows = Vec::from_iter(rows.iter().map(|[name, positions]| placed(name, positions)));
    format!("{RING}. {}.", rows.join(". "))
}

/// Words a join. Each node has its positions, if the story gives them.
pub(crate) fn joins(nodes: &[(&str, Option<&[i64]>)]) -> String {
    let one = |(name, tokens): &(&str, Option<&[i64]>)| match tokens {
        Some(tokens) => format!("{name} joins {}", at(&positions(tokens))),
        None => format!("{name} joins"),
    };
    Vec::from_iter(nodes.iter().map(one)).join(", and ")
}

pub(crate) fn leaves(nodes: &[String]) -> String {
    format!("{} {}", list(nodes), if nodes.len() == 1 { "leaves" } else { "leave" })
}

pub(crate) fn only_key(key: &str) -> String {
    format!("All requests are for the key {key}.")
}

pub(crate) fn placement(key: &str, nodes: &str) -> String {
    format!("The replicas of {key} are {nodes}.")
}

/// Lists the stand-ins in their order. A list that repeats itself is given once.
pub(crate) fn next_on_ring(nodes: &[String]) -> String {
    let repeats = |period: &usize| nodes[*period..] == nodes[..nodes.len() - period];
    let period = (1..nodes.len()).find(repeats);
    let end = if period.is_some() { ", and so on in a circle" } else { "" };
    format!(
        "After them on the ring: {}{end}.",
        nodes[..period.unwrap_or(nodes.len())].join(", then ")
    )
}

pub(crate) fn hinted_handoff(is_on: bool) -> &'static str {
    if is_on {
        "Hinted handoff is on, and a hint is delivered as soon as its node can be reached."
    } else {
        "Hinted handoff is off."
    }
}

pub(crate) fn read_repair(is_on: bool) -> &'static str {
    if is_on {
        "Read repair is on, and mends every stale replica that answers a get."
    } else {
        "Read repair is off."
    }
}

pub(crate) fn anti_entropy(every: Option<SimDuration>) -> String {
    match every {
        Some(every) => format!("Anti-entropy runs every {}.", log::length(every)),
        None => "Anti-entropy is off.".to_owned(),
    }
}

pub(crate) const FAILED_PUT_STAYS: &str = "A put counts as saved only if it gets enough replies. Otherwise it fails, but stays on the nodes that it reached.";
pub(crate) const OWN_COPY_FIRST: &str =
    "A coordinator that is a replica counts its own copy first.";
pub(crate) const CART_CHANGE: &str = "To add or remove an item, a client changes the cart as it last knew it, and puts that. It sends no get, and knows what the cart starts as.";
pub(crate) const UNION: &str = "A merge puts the union of the siblings that its client has read.";
pub(crate) const REPLACES_WHAT_WAS_SEEN: &str = "A put replaces only the versions that its client has read or written, even if its clock is higher than others.";
pub(crate) const KNOWN_FAILURES: &str = "A coordinator doesn't ask nodes that it knows to be unreachable. If too few are left, it refuses the request, and stores nothing.";

/// Says whose clock stamps a put, and that all puts begin within `seconds`.
pub(crate) fn timestamps(by_client: bool, seconds: u64, has_waits: bool) -> String {
    let clock = if by_client {
        "its client's clock"
    } else {
        "its coordinator's clock, unless its client's clock is wrong"
    };
    let all = if has_waits { "Apart from the waits, all" } else { "All" };
    format!("A put's timestamp comes from {clock}. {all} puts begin within {seconds} s.")
}

pub(crate) fn already_knows(node: &str, peers: &[String]) -> String {
    format!("By now, {node} takes {} to be unreachable.", list(peers))
}
