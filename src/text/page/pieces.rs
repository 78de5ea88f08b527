//! The words on the hub, beside a node and on a client's card. Lists of wordings start with the longest.

use super::Texts;
use super::ring::Errand;
use crate::depiction::{NodeState, QuorumResult, RequestKind};
use crate::dynamo::paxos::Phase;
use crate::text::log;
use crate::time::SimDuration;
use std::rc::Rc;

const HOUR_US: u64 = 3_600_000_000;

pub(crate) const COORDINATES: &str = "coordinates";
pub(crate) const OLD: &str = "old";
pub(crate) const ANSWERED: &str = "answered";
/// Labels a node's current copy, where it's shown beside the answer that the node gave earlier.
pub(crate) const NOW: &str = "now";
pub(crate) const NO_COPY: &str = "no copy";
/// Labels a copy that a node stores although the write's request failed.
pub(crate) const KEPT_ANYWAY: &str = "kept anyway";
pub(crate) const LACKS_A_SIBLING: [&str; 2] = ["lacks a sibling", "behind"];
pub(crate) const BETWEEN_NOTES: &str = " · ";

/// Returns the names of a quorum's two counts: R or W for all answers, and PR or PW for those of primaries.
pub(crate) const fn condition_names(kind: RequestKind) -> [&'static str; 2] {
    match kind {
        RequestKind::Get => ["R", "PR"],
        _ => ["W", "PW"],
    }
}

pub(crate) fn request(client: &str, kind: RequestKind) -> String {
    log::whose(client, log::verb(kind))
}

/// Formats a request's quorum setting, as in "W = 2".
pub(crate) fn setting(kind: RequestKind, needed: u8) -> String {
    format!("{} = {needed}", condition_names(kind)[0])
}

pub(crate) fn needs(amount: &str) -> String {
    format!("needs {amount}")
}

fn capitalized(word: &str) -> String {
    let mut word = word.to_owned();
    word[..1].make_ascii_uppercase();
    word
}

/// Returns one-line wordings of the quorum counter's title, such as "Put needs W = 2". `amount` is what the request needs.
pub(crate) fn title(kind: RequestKind, phase: Option<Phase>, amount: Option<&str>) -> Texts {
    let what = capitalized(phase.map_or(log::verb(kind), Phase::name));
    match amount {
        Some(amount) if amount.contains('=') => {
            vec![format!("{what} needs {amount}"), format!("{what}: {amount}"), amount.to_owned()]
        }
        Some(amount) => vec![format!("{what} needs {amount}"), needs(amount)],
        None => vec![what],
    }
}

/// Returns one-line titles for the quorum counter that name the client. They're used when two requests overlap.
pub(crate) fn rival_title(
    client: &str,
    kind: RequestKind,
    phase: Option<Phase>,
    amount: &str,
) -> Texts {
    let whose = log::whose(client, phase.map_or(log::verb(kind), Phase::name));
    vec![format!("{whose}: {amount}"), whose, client.to_owned()]
}

/// Returns the quorum counter's title without jargon, such as "Needs 2 copies".
pub(crate) fn plain_title(kind: RequestKind, needed: u8) -> Texts {
    let noun = match (kind, needed) {
        (RequestKind::Get, 1) => "answer",
        (RequestKind::Get, _) => "answers",
        (_, 1) => "copy",
        _ => "copies",
    };
    vec![format!("Needs {needed} {noun}"), format!("Needs {needed}")]
}

pub(crate) fn count(filled: usize, needed: u8) -> String {
    format!("{filled} of {needed}")
}

/// Returns "Enough" or "Waiting" for a pending request. It has no number, because the count of answers is shown above
/// it.
pub(crate) fn without_count(result: QuorumResult) -> &'static str {
    if result == QuorumResult::Met { "Enough" } else { "Waiting" }
}

pub(crate) fn result(result: QuorumResult, filled: u8, needed: u8) -> Texts {
    let texts: &[&str] = match result {
        QuorumResult::Waiting if filled >= needed => &[without_count(result)],
        QuorumResult::Waiting | QuorumResult::Met => return vec![count(filled.into(), needed)],
        QuorumResult::Saved => &["Saved"],
        QuorumResult::OnlyHinted => &["Saved as a hint", "Hint only"],
        QuorumResult::Deleted => &["Deleted"],
        QuorumResult::Found(0) => &["Not found"],
        QuorumResult::Found(1) => &["Found"],
        QuorumResult::Found(count) => return vec![format!("{count} siblings")],
        QuorumResult::Stale => &["Stale read", "Stale"],
        QuorumResult::ConditionFailed => &["Condition failed", "Not saved"],
        QuorumResult::TimedOut => &["Timed out"],
        QuorumResult::NoReply => &["No reply"],
        QuorumResult::Refused => &["Refused"],
        QuorumResult::NotLeader => &["Not the leader", "Refused"],
        QuorumResult::NoConnection => &["No connection", "Not sent"],
    };
    texts.iter().map(|text| (*text).to_owned()).collect()
}

/// Describes a request's result for a beginner. It says "2 carts", because "2 siblings" could be mistaken for the two nodes
/// drawn above the text.
pub(crate) fn plain_result(outcome: QuorumResult, filled: u8, needed: u8) -> Texts {
    match outcome {
        QuorumResult::Found(count @ 2..) => vec![format!("{count} carts")],
        _ => result(outcome, filled, needed),
    }
}

/// Describes the hub for screen readers.
pub(crate) fn spoken(request: &str, needed: u8, counted: &[Rc<str>], result: &str) -> String {
    let counted = if counted.is_empty() { "No node".to_owned() } else { log::list(counted) };
    match needed {
        0 => format!("{request}: {result}."),
        _ => format!(
            "{request} needs {}. {counted} counted: {result}.",
            log::many(needed.into(), "answer")
        ),
    }
}

/// Describes an answer that has no single value to show: "not found", or its number of siblings.
pub(crate) fn answer_of(versions: usize) -> String {
    if versions == 0 { "not found".to_owned() } else { log::many(versions, "sibling") }
}

pub(crate) fn reads_items(count: usize) -> String {
    format!("reads {}", log::many(count, "item"))
}

pub(crate) fn without(item: &str) -> String {
    format!("no {item}")
}

/// Tells screen readers what a node answered before its copy changed. The sentence is appended to the hub's description.
pub(crate) fn spoken_answer(node: &str, value: &str) -> String {
    format!(" {node} answered “{value}”, and its copy has changed since.")
}

pub(crate) fn meant_for(nodes: &[Rc<str>]) -> String {
    format!("for {}", nodes.join(", "))
}

pub(crate) fn kept_for(nodes: &[Rc<str>]) -> Texts {
    vec![format!("kept {}", meant_for(nodes)), meant_for(nodes), "stands in".to_owned()]
}

pub(crate) fn hint_for(nodes: &[Rc<str>]) -> Texts {
    vec![format!("hint {}", meant_for(nodes)), "has hints".to_owned()]
}

pub(crate) fn stands_in_for(nodes: &[Rc<str>]) -> Texts {
    vec![format!("stands in {}", meant_for(nodes)), "stands in".to_owned()]
}

/// Labels a stand-in that the request didn't reach.
pub(crate) fn tried_for(nodes: &[Rc<str>]) -> Texts {
    vec![format!("tried {}", meant_for(nodes)), "tried".to_owned()]
}

pub(crate) fn errand(errand: Errand) -> Texts {
    let texts = match errand {
        Errand::Forward => ["forwarded it", "forwarded"],
        Errand::Handoff => ["by hinted handoff", "by handoff"],
        Errand::ReadRepair => ["by read repair", "read repair"],
        Errand::AntiEntropy => ["by anti-entropy", "anti-entropy"],
        Errand::Purge => ["tombstone purged", "no tombstone"],
        Errand::Answer => ["answered this", ANSWERED],
        Errand::LateArrival => ["message came late", "got it late"],
        Errand::LateReply => ["its reply came late", "late reply"],
        Errand::Join => ["new node", "new"],
        Errand::Transfer => ["moved here", "moved"],
        Errand::Stay => ["stayed"; 2],
        Errand::Release => ["gave up its copy", "gave it up"],
    };
    texts.map(str::to_owned).into()
}

/// Labels a replica that got no hint because it was gone longer than `window`. Returns a long and a short wording. The long
/// one says "down" if `is_down`. Otherwise it says "away", for a node that was paused, was cut off, or is back.
pub(crate) fn no_hint(window: SimDuration, is_down: bool) -> [String; 2] {
    let state = if is_down { "down" } else { "away" };
    let window = match window.as_us() {
        us @ 1.. if us.is_multiple_of(HOUR_US) => format!("{} h", us / HOUR_US),
        _ => log::length(window),
    };
    [format!("no hint: {state} over {window}"), "no hint".to_owned()]
}

pub(crate) fn back_after(days: u64) -> [String; 2] {
    let days = log::many(crate::checked::saturate(days), "day");
    [format!("back after {days}"), format!("{days} later")]
}

pub(crate) fn context(clock: &str) -> String {
    format!("context {clock}")
}

/// Returns captions of three lengths for a percentage: the share of shoppers whose put succeeded in `seconds`.
pub(crate) fn saved_during(std::ops::Range { start, end }: &std::ops::Range<u64>) -> [String; 3] {
    [
        format!("of visits saved, {start}–{end} s"),
        format!("saved, {start}–{end} s"),
        "saved".to_owned(),
    ]
}

pub(crate) fn without_quorum(carts: usize) -> Texts {
    let carts = log::many(carts, "cart");
    vec![format!("no quorum: {carts}"), "no quorum".to_owned()]
}

pub(crate) fn power_button(node: &str, state: NodeState) -> String {
    let verb = if state == NodeState::Down { super::labels::RESTART } else { super::labels::KILL };
    format!("{verb} {node}")
}

/// Describes a read that misses a write which no node has anymore.
pub(crate) fn lacks_lost_write(writer: &str) -> Texts {
    vec![format!("{writer}'s write is lost"), "write lost".to_owned(), "lost".to_owned()]
}

/// Says that a merge restored removed items.
pub(crate) fn came_back(items: &[Rc<str>]) -> Texts {
    let (named, counted) = (items.join(", "), log::many(items.len(), "item"));
    vec![format!("{named} came back"), format!("{counted} came back"), format!("{counted} back")]
}

/// Appends the number of pending requests, as in "· 3 requests", to each wording in `result`. Then repeats the last wording
/// without the number, as a fallback for narrow cards. Changes nothing if `others` is 0.
pub(crate) fn with_other_requests(result: Vec<String>, others: usize) -> Vec<String> {
    if others == 0 {
        return result;
    }
    let counted = result.iter().map(|text| format!("{text} · {} requests", others + 1));
    counted.chain(result.last().cloned()).collect()
}
