//! Texts that a release made public, and that the product no longer shows. Each is re-exported at its released path.

use super::log::{
    ConflictCause, RequestSubject, conflict, conflict_of_delete, counted, short_hash,
};
use super::page::labels::{
    CUSTOM_NETWORK, LOG, LOG_DETAILS, LOG_EMPTY, MANUAL_NETWORK, NETWORK_PRESETS,
};
use super::page::{badge, clock_event, latency_menu, live_versions, time, timeline};
use crate::dynamo::merkle::Difference;
use crate::dynamo::node::Progress;
use crate::dynamo::quorum::level::Level;
use crate::scene::{Order, Route, TrafficCounts, TreeCell, TreeFound};
use crate::time::SimTime;
use std::borrow::Cow;

/// Explains a refusal. `up` is the number of nodes the coordinator considers up.
pub fn too_few_up(ask: RequestSubject<'_>, needed: u8, up: u8, is_sloppy: bool) -> String {
    let (one, many) = if is_sloppy { ("node", "nodes") } else { ("replica", "replicas") };
    let (needed, up) = (counted(needed, "copy", "copies"), counted(up, one, many));
    format!("Refused: {needed} needed, only {up} up. {} changed nothing.", ask.of())
}

pub fn conflict_born(node: &str, key: &str, siblings: u32, share_clock: bool) -> String {
    let cause =
        if share_clock { ConflictCause::SharedClock } else { ConflictCause::Unseen("value") };
    conflict(node, key, siblings as usize, cause)
}

pub fn conflict_with_delete(node: &str) -> String {
    conflict_of_delete(node, "value")
}

pub fn no_example(name: &str) -> String {
    format!("there is no example named \"{name}\"")
}

/// Returns the prompt for an empty run. Without client cards, the Put button is in a node's menu.
pub fn first_step(client: &str, coordinator: Option<&str>, has_cards: bool) -> String {
    let press = if has_cards { "Press Put" } else { "Click a node and press Put" };
    let node = coordinator.unwrap_or("a coordinator");
    format!("{press} to write {client}'s cart, and watch {node} send out the copies.")
}

/// Summarizes the preset, N, R, W and the number of changed rules.
pub fn system_badge(preset_name: &str, quorum: (u8, Level, Level), changes: usize) -> String {
    badge(preset_name, quorum, None, changes)
}

pub const DISPLAY: &str = "Display";
pub const DISPLAY_TIP: &str = "Theme and projector mode";
pub const HELP_TIP: &str = "Legend and keyboard shortcuts (?)";
pub const INSPECT: &str = "Inspect";
#[deprecated(note = "the Quorum view replaced the overlap diagram")]
#[doc(hidden)]
pub const WRITTEN: &str = "written";
#[deprecated(note = "the Quorum view replaced the overlap diagram")]
#[doc(hidden)]
pub const BOTH: &str = "both";
pub const HAS_SEEN: &str = "has seen";
/// Appended to `IN_PAST_SHORT` if it fits.
pub const IN_PAST_MORE: &str = ": edits start a branch";
pub const LEFT_TABS: &str = "Left column tabs";
pub const CLIENTS_TAB: &str = "Clients";
pub const PRESET_TIP: &str =
    "Starts a new run with this system's rules and the same nodes and clients";
pub const REPLAY_TIP: &str = "Resets the run to how it was when you opened it";
pub const START_OVER_TIP: &str = "An empty cluster, with your rules (R)";
#[doc(hidden)]
pub const ACCOUNT: &str = LOG;
#[doc(hidden)]
pub const ACCOUNT_DETAILS: &str = LOG_DETAILS;
#[doc(hidden)]
pub const ACCOUNT_EMPTY: &str = LOG_EMPTY;
#[doc(hidden)]
pub const ACCOUNT_TAB: &str = LOG;
#[doc(hidden)]
pub const NETWORK_BY_HAND: &str = MANUAL_NETWORK;
#[doc(hidden)]
pub const OWN_WEATHER: &str = CUSTOM_NETWORK;
#[doc(hidden)]
pub const WEATHER: &str = NETWORK_PRESETS;
#[doc(hidden)]
pub const fn law_of(route: Route) -> &'static str {
    latency_menu(route)
}

pub const WRONG_OUTCOME: &str = "Wrong outcome to offer";
pub const WRONG_VALUES: &str = "Wrong value to offer";

pub fn tree_title(node: &str, peer: &str) -> String {
    format!("Merkle trees of {node} and {peer}")
}

pub const fn tree_progress(progress: Progress) -> &'static str {
    match progress {
        Progress::Comparing => "comparing",
        Progress::Mending => "repairing",
        Progress::Done => "done",
        Progress::GivenUp => "abandoned",
    }
}

pub fn tree_meaning(node: &str, peer: &str) -> String {
    format!(
        "{node} compares hashes with {peer} and descends only where they differ. The bottom row shows the leaves."
    )
}

/// Formats a tree node's hash and how it compares with the peer's.
pub fn tree_cell(cell: TreeCell) -> String {
    let hash = short_hash(cell.hash);
    match cell.found {
        TreeFound::Nothing => hash,
        TreeFound::Asked => format!("{hash} ?"),
        TreeFound::Equal => format!("{hash} ="),
        TreeFound::Different(remote) => format!("{hash} ≠ {}", short_hash(remote)),
    }
}

pub fn tree_level(level: usize) -> String {
    format!("Level {level}")
}

pub fn tree_key(key: &str, node: &str, peer: &str, difference: Difference) -> String {
    match difference {
        Difference::Missing(_) => format!("{key}: missing on {node}"),
        Difference::RemoteMissing(_) => format!("{key}: missing on {peer}"),
        Difference::Different(_) => format!("{key}: versions differ"),
    }
}

/// Returns a short label for a key with `live` current versions, like [`live_versions`]. Conflicting copies from two
/// leaders are called "diverged", not siblings.
pub fn versions_tag(live: u32, order: Order) -> Cow<'static, str> {
    match (order, live) {
        (Order::Leader, 2..) => Cow::Borrowed("diverged"),
        _ => live_versions(live),
    }
}

/// Returns the caption of a version graph with `live` current versions out of `known`.
pub fn versions_meaning(live: u32, known: u32, order: Order) -> &'static str {
    match (order, live) {
        (_, 0) => "Each put creates a version. An arrow points to the version that replaces it.",
        (Order::Time, _) => "The latest timestamp wins.",
        (Order::Leader, 1) => "The leader's last write wins.",
        (Order::Leader, _) => "Different leaders took these writes, and no log has them all.",
        (Order::Arrival, _) => "Each replica keeps the write that arrives last.",
        (_, 1) if known == 1 => "The first version.",
        (_, 1) => "Each arrow points from a version to its replacement.",
        (Order::Events | Order::VersionClocks, _) => {
            "Their clocks are concurrent, so they all stay until a client merges them."
        }
        (Order::Clocks, _) => "These siblings share one clock, so their order is unknown.",
    }
}

/// Returns a sentence saying that `count` more versions haven't been replaced, but aren't on any running node.
pub fn versions_astray(count: u32) -> String {
    match count {
        1 => " One more isn't on any running node.".to_string(),
        _ => format!(" {count} more aren't on any running node."),
    }
}

pub fn versions_left_out(count: u32) -> String {
    format!(" {count} older not shown")
}

/// Names the writes of `actor` that a writer hadn't seen. Set `anything` if the text follows a list of writes that the
/// writer had seen: the text then begins with "not" instead of "has not seen".
pub fn but_not(actor: &str, range: (u64, u64), anything: bool) -> String {
    let unseen = unseen(actor, range);
    if anything { format!("not {unseen}") } else { format!("has not seen {unseen}") }
}

/// Formats the range of an actor's writes that a writer hadn't seen.
pub fn unseen(actor: &str, (first, last): (u64, u64)) -> String {
    match first == last {
        true => clock_event(actor, first),
        false => format!("{} to {}", clock_event(actor, first), clock_event(actor, last)),
    }
}

/// The title of the section on quorum guarantees. It's used when no node can stand in for a replica.
pub const READ_RULE: &str = "The R + W rule";
pub const CANNOT_FIT: &str = ": can't fit";
pub const INTERVALS_HELP: &str =
    "Bars run from request to reply. One machine never returns to a value it has replaced.";
pub const EXPLAIN_MISFIT: &str = "How did it happen?";

pub const HIDE_STAGE: &str = "Hide stage";
pub const SHOW_STAGE: &str = "Show stage";
pub const ORDER: &str = "Order";
pub const BY_TIME: &str = "By time";
pub const BY_EVENT: &str = "By event";
pub const SELECT: &str = "Select visible span";
pub const CLEAR: &str = "Clear selection";
pub const HINT: &str = "Point at a message to trace it. Drag to select.";
pub const SPAN_EMPTY: &str = "Nothing was logged in this span.";

pub fn span((from, to): (SimTime, SimTime)) -> String {
    format!("{} to {}", time(from), time(to))
}

pub fn traffic(selected: Option<(SimTime, SimTime)>, counts: TrafficCounts) -> String {
    let range = selected.map_or_else(|| "Whole run".to_owned(), span);
    let (requests, messages) = (
        timeline::counted(counts.requests, "request"),
        timeline::counted(counts.messages, "message"),
    );
    format!("{range}: {requests}, {messages}, {} dropped", counts.lost)
}
