//! Text for the workbench's header, headline and panels.

use super::weather;
use crate::scene::{FlightRole, NetworkPanel, Tolerance};

pub const FIRST_STEP: &str = "Put a cart, or click a node to break it.";
pub const MORE: &str = "More";
pub const DETAILS: &str = "Details";
pub const SHOW: &str = "Show";
pub const MESSAGES: &str = "Messages";
pub const MERGE: &str = "Merge";
pub const CLUSTER: &str = "Cluster";
pub const VERSIONS: &str = "Versions and clocks";
pub const LINKS: &str = "Delays and losses";
pub const CAN_FAIL: &str = "How many nodes can fail?";
pub const HIDE: &str = "Hide one kind of message";
pub const HIDDEN: [(Option<FlightRole>, &str); 6] = [
    (None, "All messages"),
    (Some(FlightRole::Request), "Hide requests"),
    (Some(FlightRole::Reply), "Hide replies"),
    (Some(FlightRole::Hint), "Hide hints"),
    (Some(FlightRole::Repair), "Hide repairs"),
    (Some(FlightRole::Gossip), "Hide gossip"),
];

/// Splits a headline into its first sentence and the rest.
#[must_use]
pub fn split(text: &str) -> (&str, &str) {
    text.split_at(text.find(". ").map_or(text.len(), |end| end + 1))
}

#[must_use]
pub fn network(panel: &NetworkPanel, is_partitioned: bool) -> String {
    let state = match panel.weather {
        _ if is_partitioned => "split",
        _ if panel.is_yours || panel.weathers.is_empty() => "manual",
        Some(known) if panel.links.is_empty() => weather(known).0,
        _ => "custom",
    };
    format!("Network: {}", state.to_ascii_lowercase())
}

/// Returns each fault tolerance figure with its prefix and suffix.
#[must_use]
pub const fn tolerance(tolerance: Tolerance) -> [(usize, &'static str, &'static str); 3] {
    [
        (tolerance.writes, "Writes still work with", "down"),
        (tolerance.reads, "Reads still work with", "down"),
        (
            tolerance.data,
            "A saved cart survives",
            if tolerance.data == 1 { "lost disk" } else { "lost disks" },
        ),
    ]
}

/// Returns the title of the collapsible section on quorum guarantees.
#[must_use]
pub const fn promises(is_sloppy: bool) -> &'static str {
    if is_sloppy {
        "Sloppy quorum (on) and the R + W rule"
    } else {
        "Sloppy quorum (off) and the R + W rule"
    }
}

/// Returns the accessible name of the button that opens a client's panel.
#[must_use]
pub fn client_panel(name: &str) -> String {
    format!("{name}: key, coordinator and context")
}

/// Returns the accessible name of the button that reveals items that don't fit on a client's card.
#[must_use]
pub fn more_items(count: usize) -> String {
    format!("+{count}: show the whole cart")
}

/// Labels a version's timestamp, which is in microseconds.
#[must_use]
pub fn stamped(us: i64) -> String {
    format!("timestamp {}", super::time_stamp(us))
}

#[must_use]
pub fn system(preset: &str) -> String {
    let (name, about) = super::preset(preset);
    format!("This cluster works like {name}. {about}")
}
