//! The words of the Ring view, and of the leader's picture that replaces it.

use std::rc::Rc;

pub(crate) const KEPT_BY: &str = "kept by";
/// Shown instead of the replicas' names while a question asks for them.
pub(crate) const UNKNOWN: &str = "?";
pub(crate) const WITHOUT_KEY: &str = "The nodes own ranges of a hash ring.";

/// Returns the wordings of the caption above the replicas' names, longest first. Each wording is a list of lines.
pub(crate) fn captions(key: &str, replicas: usize, is_fixed: bool) -> Vec<Vec<String>> {
    let (kept, next) = match replicas {
        0 => return vec![vec![format!("{key} is kept by")]],
        1 => (format!("{key} is kept by"), "next".to_owned()),
        count => (format!("{key} is kept by"), format!("next {count}")),
    };
    if is_fixed {
        return vec![vec!["This run puts".to_owned(), format!("{key} on")], vec![kept]];
    }
    let one = if replicas == 1 { " one" } else { "" };
    vec![
        vec![kept, format!("the {next}{one} clockwise:")],
        vec![KEPT_BY.to_owned(), format!("the {next}{one}"), "clockwise:".to_owned()],
    ]
}

/// Returns the wordings of the caption above the replicas' names, like [`captions`], but says "distinct nodes". It's for a
/// ring on which the clockwise walk can meet a node twice.
pub(crate) fn distinct_captions(key: &str, replicas: usize) -> Vec<Vec<String>> {
    let (kept, next) = (format!("{key} is kept by"), format!("the next {replicas}"));
    vec![
        vec![kept, format!("{next} distinct"), "nodes clockwise:".to_owned()],
        vec![KEPT_BY.to_owned(), next, "distinct nodes:".to_owned()],
    ]
}

/// Returns a long and a short label for a token that is skipped because its node is already a replica.
pub(crate) fn skipped(node: &str) -> [String; 2] {
    [format!("{node} again: skipped"), "skipped".to_owned()]
}

/// Returns a long and a short label for a token whose node counts a second time, as a stand-in.
pub(crate) fn counts_again(node: &str) -> [String; 2] {
    [format!("{node} counts again"), "counts again".to_owned()]
}

pub(crate) fn more_tokens(count: usize) -> [String; 2] {
    let noun = if count == 1 { "token" } else { "tokens" };
    let count = super::keys::number(count);
    [format!("{count} more {noun}"), format!("{count} more")]
}

pub(crate) fn hashed(key: &str, position: &str) -> [String; 2] {
    [format!("hash({key}) = {position}"), format!("hash({key})")]
}

pub(crate) fn description(key: &str, replicas: &[Rc<str>], is_fixed: bool) -> String {
    let replicas = replicas.join(", ");
    match is_fixed {
        _ if replicas.is_empty() => format!("The ring shows the tokens and the position of {key}."),
        true => format!("This run puts {key} on {replicas}."),
        false => format!("The walk clockwise from {key} finds its replicas: {replicas}."),
    }
}

/// How a node's log compares with the leader's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LogState {
    Leads,
    UpToDate,
    Behind(u64),
    /// The node's log has this many writes that the leader lacks.
    Diverged(u32),
}

pub(crate) const LOG: &str = "log";
pub(crate) const EMPTY_LOG: &str = "log is empty";

/// Returns the wordings of the note beside a node's log, such as "2 behind", longest first.
pub(crate) fn log_note(state: LogState) -> Vec<String> {
    match state {
        LogState::Leads | LogState::UpToDate => Vec::new(),
        LogState::Behind(count) => vec![format!("{count} behind")],
        LogState::Diverged(count) => {
            vec![
                format!("{count} extra write{}", if count == 1 { "" } else { "s" }),
                "diverged".to_owned(),
            ]
        }
    }
}

pub(crate) fn log_description(node: &str, position: u64, state: LogState) -> String {
    match state {
        LogState::Leads => format!("{node} is the leader, at position {position} of its log."),
        LogState::UpToDate => format!("{node} is up to date."),
        LogState::Behind(count) => format!("{node} is {count} behind."),
        LogState::Diverged(_) => format!("{node} has writes that the leader lacks."),
    }
}

/// Why a copy or a request reached a node, or left it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Errand {
    Forward,
    Handoff,
    ReadRepair,
    AntiEntropy,
    Purge,
    /// The node answered the get with the copy that is shown.
    Answer,
    Join,
    /// The node received its copy because of a membership change.
    Transfer,
    /// The node kept its copy through a membership change.
    Stay,
    /// The node gave up its copy because of a membership change.
    Release,
    /// The user delayed a message to the node.
    LateArrival,
    /// The user delayed the node's reply.
    LateReply,
}

pub(crate) const KEY_STAYS: &str =
    "That was a preview, because the steps depend on the key's place. Start over to move it.";

/// Says that the scenario gives a key its position, which is `number` on a ring with numbers.
pub(crate) fn placed(number: Option<i64>) -> String {
    number.map_or_else(|| "placed".to_owned(), |number| format!("placed at {number}"))
}

/// Returns labels of three lengths for a key that the user is holding at `number`.
pub(crate) fn held_at(key: &str, number: &str, springs_back: bool) -> [String; 3] {
    let verb = if springs_back { "if it were" } else { "placed" };
    [format!("{key}, {verb} at {number}"), format!("{key} at {number}"), format!("at {number}")]
}

/// Returns the name and the tooltip of the handle that drags a key.
pub(crate) fn key_handle(key: &str, number: i64, is_placed: bool) -> String {
    let verb = if is_placed { "is placed at" } else { "hashes to" };
    format!("{key} {verb} {number}. Drag it around the ring.")
}
