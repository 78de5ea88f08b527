//! The Gossip view's words. Lists give one text in several lengths, the longest first.

use crate::dynamo::node::NET_TICK_TIMEOUT;
use crate::dynamo::policy::Detector;
use crate::text::log;

pub(crate) const IDLE_TITLE: &str = "How does news travel?";
pub(crate) const IDLE: &str = "No node has joined, left or failed.";
pub(crate) const INVITATION: &str = "Add a node to see news spread. Crash one to see who notices.";
pub(crate) const CALLS: [&str; 2] = [
    "Each round, every node swaps news with a random peer. Pale lines show the latest calls.",
    "Each node swaps news with a random peer.",
];
pub(crate) const NO_GOSSIP: [&str; 2] = [
    "Gossip is switched off, so the simulator tells all nodes about a join or leave at once.",
    "Gossip is off: all hear of a join at once.",
];
pub(crate) const BY_GOSSIP: [&str; 2] = [
    "Each round, every node swaps news with a random peer. Arrows show who told whom.",
    "Arrows show who told whom.",
];
pub(crate) const BY_BROADCAST: [&str; 2] = [
    "One node announces the change to everyone. Gossip reaches those that miss it.",
    "One node announces it to everyone.",
];
pub(crate) const AT_ONCE: [&str; 2] = [
    "Gossip is switched off, so the simulator tells every node about the change at once.",
    "Gossip is off: all hear of it at once.",
];
pub(crate) const NO_ROUNDS: &str = "Without gossip, there are no rounds to count.";
pub(crate) const BY_ROUND: [&str; 3] = ["Nodes that know, by round", "Know, by round", "By round"];
pub(crate) const LIMIT: &str = "own limit";
pub(crate) const GAVE_UP: &str = "gave up";
pub(crate) const WILL_RETRY: [&str; 2] = ["timed out, will try again", "will try again"];
pub(crate) const WAS_TOLD: [&str; 2] = ["was told, without waiting", "was told"];
pub(crate) const NOT_WAITING: [&str; 2] = ["no request is waiting", "not waiting"];

pub(crate) const KNOWS: &str = "knows";
pub(crate) const NOT_YET: &str = "not yet";
pub(crate) const JOINS: &str = "new";
pub(crate) const LEAVES: &str = "leaves";
pub(crate) const LEFT: &str = "left";
pub(crate) const QUEUED: &str = "queued";
pub(crate) const CUT_OFF: &str = "cut off";
pub(crate) const SUSPECTS: &str = "suspects";
pub(crate) const RETRIES: &str = "retries";
pub(crate) const TRUSTS: &str = "trusts";

pub(crate) const ADD_NODE: &str = "Add a node";
pub(crate) const GOSSIP_ON: &str = "Turn on gossip";
pub(crate) const GOSSIP_ONLY: [&str; 2] = ["Joins by gossip alone", "Gossip alone"];
pub(crate) const HEARTBEATS: [&str; 2] = ["Detect by heartbeats", "Heartbeats"];

pub(crate) fn change_title(joins: &[&str], leaves: &[&str]) -> [String; 2] {
    let what = match (joins, leaves) {
        ([node], []) => format!("that {node} joins"),
        ([], [node]) => format!("that {node} leaves"),
        ([new], [old]) if new == old => format!("that {old} is replaced"),
        ([new], [old]) => format!("that {new} replaces {old}"),
        _ => "about the change of members".to_owned(),
    };
    [format!("Who knows {what}?"), "Who knows the news?".to_owned()]
}

pub(crate) fn failure_title(node: &str, is_down: bool) -> [String; 2] {
    let verb = if is_down { "knows" } else { "thinks" };
    [format!("Who {verb} that {node} is down?"), format!("Who suspects {node}?")]
}

/// Explains how nodes come to suspect `node`, in a long and a short wording. `detector` is `None` under manual
/// delivery.
pub(crate) fn rule(detector: Option<Detector>, node: &str) -> [String; 2] {
    let (long, short) = match detector {
        Some(Detector::Lazy) => (
            format!("A node suspects {node} only when its own request times out."),
            "Only a time-out raises a suspicion.",
        ),
        Some(Detector::Phi) => (
            format!("Each node waits for news of {node}'s heartbeat and decides alone."),
            "Each node times the silence alone.",
        ),
        Some(Detector::NetTick) => (
            format!(
                "Each node gives up after a time-out or {} offline.",
                log::length(NET_TICK_TIMEOUT)
            ),
            "Each node times the silence alone.",
        ),
        None => {
            let rule = "Delivery is manual, so the simulator tells the nodes about failures.";
            return [rule.to_owned(), "The simulator tells the nodes.".to_owned()];
        }
    };
    [format!("Nobody announces a failure. {long}"), short.to_owned()]
}

pub(crate) fn told(node: &str) -> [String; 2] {
    let short = format!("The script told {node}.");
    [format!("{short} A real node would have to find out by waiting."), short]
}

pub(crate) fn know(count: usize, of: usize) -> [String; 2] {
    let verb = if count == 1 { "knows" } else { "know" };
    [format!("{count} of {of} {verb}"), format!("{count} of {of}")]
}

pub(crate) fn suspect(count: usize, of: usize, node: &str) -> [String; 2] {
    let verb = if count == 1 { "suspects" } else { "suspect" };
    [format!("{count} of {of} {verb} {node}"), format!("{count} of {of}")]
}

pub(crate) fn waited_for(node: &str) -> [String; 2] {
    [format!("Time waited for {node}"), "Waited".to_owned()]
}

/// Lists each gossip round with its count, as text for screen readers.
pub(crate) fn rounds(counts: &[(u64, usize)]) -> String {
    let counts = counts.iter().map(|(round, count)| format!(" Round {round}: {count}."));
    counts.collect()
}
