//! Page text other than the log: labels, tooltips, help and empty states. An empty state should tell the user
//! what to do next.

use crate::depiction::{Agreement, HeldValue, LeaderRisk, MemberStatus, NodeState, QuorumVerdict};
use crate::text::log;
use crate::time::SimTime;
use std::borrow::Cow;
use std::rc::Rc;

pub(crate) mod actions;
mod branches;
pub(crate) mod carts;
pub(crate) mod change;
pub(crate) mod compare;
pub(crate) mod conditions;
pub(crate) mod contrast;
pub(crate) mod controls;
#[cfg(target_arch = "wasm32")]
pub(crate) mod embed;
pub mod export;
pub mod first_minute;
pub(crate) mod gossip;
pub(crate) mod gradebook;
pub mod help;
pub(crate) mod history;
pub(crate) mod homework;
pub(crate) mod keys;
mod knobs;
pub mod labels;
pub mod lecture;
pub mod lesson;
pub mod lesson_list;
pub mod link_code;
pub(crate) mod load;
pub(crate) mod marks;
mod members;
pub(crate) mod merging;
mod messages;
mod network;
pub(crate) mod notes;
pub(crate) mod odd_reads;
pub(crate) mod other_system;
pub(crate) mod own_clocks;
pub(crate) mod own_ring;
pub(crate) mod paper;
mod partition;
pub(crate) mod pieces;
pub(crate) mod places;
pub(crate) mod practice;
#[cfg(target_arch = "wasm32")]
pub(crate) mod presenter;
pub(crate) mod problem;
pub(crate) mod put;
pub(crate) mod quorum;
pub(crate) mod quorum_centers;
pub(crate) mod ranges;

pub(crate) mod repair;
mod requests;
pub(crate) mod ring;
pub(crate) mod risks;
pub(crate) mod scale;
pub(crate) mod seat;
pub(crate) mod sequence;
pub(crate) mod setup;
pub(crate) mod shop;
mod stage;
pub(crate) mod statement;
pub(crate) mod steps;
pub(crate) mod story_text;
pub(crate) mod switched_off;
pub(crate) mod teach;
pub mod timeline;
mod trees;
pub(crate) mod version_view;
mod versions;
pub(crate) mod view_limits;
#[cfg(target_arch = "wasm32")]
pub(crate) mod views;
pub(crate) mod visit;
pub(crate) mod visits;
pub mod workbench;

pub use branches::*;
#[cfg(target_arch = "wasm32")]
pub(crate) use knobs::with_mode;
pub(crate) use knobs::{badge, levels, quorum_mode};
pub use knobs::{count_choice, knob, knob_value, level, preset, quorum_count_name, usual};
pub use members::*;
pub use messages::*;
pub use network::*;
pub use partition::*;
pub use requests::*;
pub use stage::*;
pub use trees::*;
pub use versions::*;

pub const fn no_title() -> &'static str {
    "Run"
}

/// Formats a time in seconds with three decimals. A time late in a long run also gets days, hours and minutes, as in "2 h 5
/// min 3.000 s".
pub fn time(time: SimTime) -> String {
    let minutes = if time.as_us() < super::log::LONG_US { 0 } else { time.as_us() / 60_000_000 };
    let us = time.as_us() - minutes * 60_000_000;
    let mut text = String::new();
    for (count, unit) in [(minutes / 1_440, "d"), (minutes / 60 % 24, "h"), (minutes % 60, "min")] {
        if count > 0 {
            text += &format!("{count} {unit} ");
        }
    }
    format!("{text}{}.{:03} s", us / 1_000_000, us % 1_000_000 / 1_000)
}

/// Formats microseconds as milliseconds with at most one decimal.
pub fn milliseconds(us: u64) -> String {
    let tenths = us / 100;
    if tenths.is_multiple_of(10) {
        format!("{} ms", tenths / 10)
    } else {
        format!("{}.{} ms", tenths / 10, tenths % 10)
    }
}

/// Formats a playback speed as a multiple of normal speed.
pub fn gear(hundredths: u32) -> String {
    let (whole, part) = (hundredths / 100, hundredths % 100);
    match (part, part % 10) {
        (0, _) => format!("{whole}×"),
        (_, 0) => format!("{whole}.{}×", part / 10),
        _ => format!("{whole}.{part:02}×"),
    }
}

/// Describes the playhead's position for screen readers.
pub fn playhead(now: SimTime, edge: SimTime) -> String {
    format!("{} of {}", time(now), time(edge))
}

/// Returns the formula, the guarantee and the caveat for a choice of N, R and W.
pub fn verdict(verdict: QuorumVerdict) -> (&'static str, String, &'static str) {
    match verdict {
        QuorumVerdict::Overlap { by } => (
            "R + W > N: overlap",
            format!("Every read overlaps the last completed write on at least {}.", replicas(by)),
            "There's no guarantee about the order of concurrent writes, or about failed writes.",
        ),
        QuorumVerdict::SloppyOverlap { by } => (
            "R + W > N: overlap, until a stand-in counts",
            format!(
                "With all replicas up, reads overlap the last completed write on at least {}.",
                replicas(by)
            ),
            "Once a stand-in counts toward the quorum, a read can miss the write.",
        ),
        QuorumVerdict::ByDataCenter { everywhere: true, .. } => (
            "Overlap across data centers",
            "Every read overlaps the last completed write, wherever it was made.".to_string(),
            "There's no guarantee about the order of concurrent writes, or about failed writes.",
        ),
        QuorumVerdict::ByDataCenter { locally: true, .. } => (
            "Overlap inside a data center",
            "A read overlaps the completed writes from its own data center.".to_string(),
            "It can miss a write from another data center.",
        ),
        QuorumVerdict::ByDataCenter { .. } => (
            "No overlap",
            "Reads can be stale: they may miss the last completed write.".to_string(),
            "The only guarantee is that replicas agree eventually, after repairs.",
        ),
        QuorumVerdict::Gap => (
            "R + W ≤ N: no overlap",
            "Reads can be stale: they may miss the last completed write.".to_string(),
            "The only guarantee is that replicas agree eventually, after repairs.",
        ),
        QuorumVerdict::LeaderOverlap { by, risk } => (
            match risk {
                LeaderRisk::SemiSyncTimeout => "R + W > N: overlap, until semi-sync times out",
                LeaderRisk::Failover => "R + W > N: overlap, until a failover",
                LeaderRisk::Outage => "R + W > N: overlap",
            },
            format!(
                "With all nodes reachable, reads overlap the last completed write on at least {}.",
                replicas(by)
            ),
            leader_risk(risk),
        ),
        QuorumVerdict::LeaderReads { risk } => (
            "Reads go to the leader",
            "The leader has every write it acknowledged, so reads don't need R + W > N."
                .to_string(),
            leader_risk(risk),
        ),
        QuorumVerdict::FollowerReads => (
            "R + W ≤ N: no overlap",
            "Reads are fast but can be stale: a follower may be behind its leader.".to_string(),
            "The leader's log still orders the writes, and followers catch up from it.",
        ),
    }
}

const fn leader_risk(risk: LeaderRisk) -> &'static str {
    match risk {
        LeaderRisk::SemiSyncTimeout => {
            "After the semi-sync time-out, the leader stops waiting. A saved write may then be on its disk alone."
        }
        LeaderRisk::Failover => "After a failover, the new leader may lack the last writes.",
        LeaderRisk::Outage => "The leader's log orders the writes. Without a leader, they stop.",
    }
}

fn replicas(count: u8) -> String {
    match count {
        1 => "one replica".to_string(),
        _ => format!("{count} replicas"),
    }
}

pub fn agreement(agreement: Agreement) -> &'static str {
    match agreement {
        Agreement::Nothing => "nothing stored",
        Agreement::Converged => "live copies agree",
        Agreement::Diverged => "diverged",
    }
}

/// Describes whether the replicas agree, like [`agreement`], but names the replicas that are behind.
pub fn who_is_behind(state: Agreement, behind: &[Rc<str>]) -> Cow<'static, str> {
    match (state, behind) {
        (Agreement::Diverged, [one]) => Cow::Owned(format!("{one} is behind")),
        (Agreement::Diverged, [_, ..]) => Cow::Owned(format!("{} are behind", log::list(behind))),
        _ => Cow::Borrowed(agreement(state)),
    }
}

pub fn node_state(state: NodeState) -> &'static str {
    match state {
        NodeState::Up => "up",
        NodeState::Down => "down",
        NodeState::Paused => "paused",
    }
}

pub fn node_state_unread(state: NodeState, unread: usize) -> String {
    match unread {
        0 => node_state(state).to_string(),
        _ => format!("{}, {unread} unread", node_state(state)),
    }
}

pub fn node_state_since(state: NodeState, since: SimTime) -> String {
    format!("{} since {}", node_state(state), time(since))
}

pub fn held(value: &HeldValue) -> Cow<'_, str> {
    match value.tombstone {
        true if value.is_expired => Cow::Borrowed("× expired"),
        true => Cow::Borrowed("× deleted"),
        false => Cow::Borrowed(&value.text),
    }
}
/// Returns a node button's accessible name, including the state that the stage shows visually.
pub fn node_button(
    name: &str,
    state: NodeState,
    replica: Option<u8>,
    hints: usize,
    leads: bool,
    stands: MemberStatus,
) -> String {
    let mut text = format!("Node {name}, {}", node_state(state));
    if stands != MemberStatus::Member {
        text.push_str(", ");
        text.push_str(&member_status(stands));
    }
    if leads {
        text.push_str(", ");
        text.push_str(LEADER);
    }
    if let Some(number) = replica {
        text.push_str(&format!(", replica {number}"));
    }
    match hints {
        0 => {}
        1 => text.push_str(", keeps a hint"),
        _ => text.push_str(&format!(", keeps {hints} hints")),
    }
    text
}

pub fn ask_through(client: &str, request: &str, node: &str) -> String {
    format!("{client}: {request} through node {node}")
}

pub const LEADER: &str = "leader";
/// The result shown for a request whose client couldn't connect.
pub(crate) const NOT_SENT: &str = "not sent";
pub(crate) const HIDDEN_VALUE: &str = "?";

pub fn suspected_by(nodes: &[std::rc::Rc<str>]) -> String {
    format!("suspected by {}", nodes.join(", "))
}

/// Formats a node's share of the ring as a percentage.
pub fn share(thousandths: u32) -> String {
    format!("{}.{} %", thousandths / 10, thousandths % 10)
}

pub fn remove_item(item: &str) -> String {
    format!("Remove {item}")
}

pub fn stands_in_for(primary: &str) -> String {
    format!("stands in for {primary}")
}

pub fn node_title(name: &str) -> String {
    format!("Node {name}")
}

pub fn stored_key(key: &str, siblings: u32) -> String {
    match siblings {
        1 => key.to_string(),
        _ => format!("{key} ({siblings} siblings)"),
    }
}

pub fn kept_hint(primary: &str, key: &str) -> String {
    format!("{primary} ({key})")
}

pub fn stepper(letter: &str, up: bool) -> String {
    format!("{letter}: one {}", if up { "more" } else { "less" })
}

pub fn way(from: &str, to: &str) -> String {
    format!("{from} → {to}")
}

/// Strips the build machine's Cargo registry path from a panic message.
pub fn last_words(panic: &str) -> String {
    const CRATES: &str = "/registry/src/";
    let place = panic.split_once(CRATES).and_then(|(before, place)| {
        let (before, (_, place)) = (before.rsplit_once(' ')?.0, place.split_once('/')?);
        Some(format!("{before} {place}"))
    });
    place.unwrap_or_else(|| panic.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_seconds_to_the_millisecond() {
        assert_eq!(time(SimTime(0)), "0.000 s");
        assert_eq!(time(SimTime(1_482_999)), "1.482 s");
        assert_eq!(milliseconds(400), "0.4 ms");
        assert_eq!(milliseconds(12_000), "12 ms");
    }

    #[test]
    fn speeds_drop_trailing_zeros() {
        assert_eq!(gear(10), "0.1×");
        assert_eq!(gear(25), "0.25×");
        assert_eq!(gear(100), "1×");
        assert_eq!(gear(6400), "64×");
    }

    #[test]
    fn panic_messages_omit_the_registry_path() {
        let elsewhere =
            "panicked at /root/.cargo/registry/src/index-19/yew-0.23.0/src/a.rs:1:2:\nno";
        assert_eq!(last_words(elsewhere), "panicked at yew-0.23.0/src/a.rs:1:2:\nno");
        assert_eq!(last_words("panicked at src/a.rs:1:2:\nno"), "panicked at src/a.rs:1:2:\nno");
    }
}
