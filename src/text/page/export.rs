//! Labels for exports and their dialog.

use super::time;
use crate::scene::FlightRole;
use crate::time::SimTime;

pub const STAGE_PNG: &str = "Cluster (PNG)";
pub const STAGE_SVG: &str = "Cluster (SVG)";
pub const TIMELINE_PNG: &str = "Timeline (PNG)";
pub const TIMELINE_SVG: &str = "Timeline (SVG)";
pub const LOG: &str = "Log (text)";
pub const CSV: &str = "Log (CSV)";

pub const OPEN: &str = "Export…";
pub const FORMAT: &str = "What to export";
pub const LOOK: &str = "Colors";
pub const WHITE: &str = "On white";
pub const BLACK: &str = "On black";
pub const PRINT: &str = "Print, no color";
pub const PREVIEW: &str = "Preview";
pub const DOWNLOAD: &str = "Download";
pub const NOT_SAVED: &str = "Couldn't save the file.";
pub const AT_START: &str = "This is the start of the run. Play it to see more.";

pub const EMBED: &str = "Embed…";
pub const EMBED_TITLE: &str = "Embed this run in your page";
pub const COPY: &str = "Copy the HTML";
pub const NOT_COPIED: &str = "Couldn't copy the HTML. Select it and copy it yourself.";
pub const ONLY_HERE: &str = "This page is served locally, so others can't open the link.";

/// The timeline's legend.
pub const ROLES: [(FlightRole, &str); 5] = [
    (FlightRole::Request, "request"),
    (FlightRole::Reply, "reply"),
    (FlightRole::Hint, "hint"),
    (FlightRole::Repair, "repair"),
    (FlightRole::Gossip, "gossip"),
];

pub fn title(at: SimTime) -> String {
    format!("Export this run at {}", time(at))
}

pub fn file_name(at: SimTime, format: &str) -> String {
    format!("quorumscope-{}ms-{format}", at.as_us() / 1_000)
}

pub fn range(from: SimTime, to: SimTime) -> String {
    format!("{} to {}", time(from), time(to))
}

pub fn crowd(count: usize) -> String {
    format!("{count} messages, shown as bars")
}
