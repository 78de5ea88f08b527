//! Labels for the control bar, the bottom sheet on phones, and a node's pop-up menu.

use crate::depiction::{Classic, QuorumPanel, QuorumVerdict};

pub(crate) const BAR: &str = "Requests, quorums and playback";
pub(crate) const QUORUM: &str = "Quorum settings";
pub(crate) const SPLIT: &str = "Split";
pub(crate) const SPLIT_TIP: &str = "Split the network in two";
pub(crate) const PRESENT: &str = "Present";
/// Explains why the switch for sloppy quorums has no effect while hints are off.
pub(crate) const NEEDS_HINTS: &str = "needs hints";
pub(crate) const NEEDS_STAND_INS: &str = "no stand-ins";
pub(crate) const NO_CONTEXT: &str = "Write without a context";
pub(crate) const NO_CONTEXT_MEANING: &str = "Makes Put and Delete blind, but not a merge.";
pub(crate) const IGNORES_CONTEXTS: &str = "No effect: this rule for conflicts uses no context.";
pub(crate) const MORE_SETTINGS: &str = "More quorum settings";
pub(crate) const CLASSICS: &str = "Classic settings";
pub(crate) const CLASSICS_ARE_STRICT: &str = "Each makes the quorum strict.";
pub(crate) const BUT_SLOPPY: &str = "but sloppy";
pub(crate) const TRY_STRICT: &str = "Try it strict";
pub(crate) const STRICT_FROM_NOW: &str = "Strict from now on";
pub(crate) const SLOPPY_IS_OFF: &str = "Turned Sloppy off: the classic settings are strict.";
pub(crate) const RARE_COUNTS: &str = "PW, PR, DW";
pub(crate) const SLOPPY: &str = "Sloppy";
pub(crate) const LESS: &str = "Fewer controls";

/// Why a coordinator skipped a replica.
pub(crate) mod not_asked {
    pub(crate) const SUSPECTED: &str = "not asked: seems down";
    pub(crate) const NOT_NEEDED: &str = "not asked: the read doesn't need it";
    pub(crate) const CATCHING_UP: &str = "not asked: still catching up";
    pub(crate) const RING_CHANGED: &str = "not asked after the ring changed";
}

pub(crate) const fn classic(classic: Classic) -> &'static str {
    match classic {
        Classic::Majorities => "Majorities",
        Classic::Fastest => "Fastest",
        Classic::WriteAll => "Write all, read one",
    }
}

pub(crate) fn turn_to(client: &str) -> String {
    format!("Switch to {client}")
}

pub(crate) const WHOLE_CART: &str = "Edit the cart";

/// Returns the label, such as "+ milk", for the item that a put adds unless the user types another.
pub(crate) fn proposal(item: &str) -> String {
    format!("+ {item}")
}

pub(crate) fn setting(w: u8, r: u8) -> String {
    format!("W = {w}, R = {r}")
}

/// Formats N. If each data center has its own, it's written as a sum, such as "3+3".
pub(crate) fn copies(panel: &QuorumPanel) -> String {
    let each: Vec<String> = panel.n_by_center.iter().map(u8::to_string).collect();
    if each.is_empty() { panel.n.to_string() } else { each.join("+") }
}

/// Returns "R + W > N" or "R + W ≤ N". Returns `None` if that comparison doesn't decide whether a get sees a put, as with
/// reads from a leader.
pub(crate) fn arithmetic(panel: &QuorumPanel) -> Option<&'static str> {
    // Under ANY, a hint counts as W = 1.
    match (panel.verdict, panel.r.saturating_add(panel.w) > panel.n) {
        (QuorumVerdict::LeaderReads { .. } | QuorumVerdict::ByDataCenter { .. }, _) => None,
        (QuorumVerdict::Gap | QuorumVerdict::FollowerReads, true) => None,
        (_, true) => Some("R + W > N"),
        (_, false) => Some("R + W ≤ N"),
    }
}

/// Returns the accessible name of the button that opens a phone's panel of steps and controls. The name includes the number
/// of `verdicts` (findings such as a stale read), if any.
pub(crate) fn more(verdicts: usize) -> String {
    match verdicts {
        0 => "Steps and more controls".to_owned(),
        1 => "Steps and more controls, and 1 verdict".to_owned(),
        _ => format!("Steps and more controls, and {verdicts} verdicts"),
    }
}

/// Labels an action with its node, as in "Kill B".
pub(crate) fn on_node(action: &str, node: &str) -> String {
    format!("{action} {node}")
}

/// Names a request, as in "Alice's put".
pub(crate) fn request(panel: &crate::depiction::RequestPanel) -> String {
    format!("{}'s {}", panel.client, super::request_kind(panel.kind).to_ascii_lowercase())
}
