//! Text for the cards on the stage. Each comes in several lengths, and a card shows the longest that fits.

use super::labels::SUSPECTED;
use super::{OLD_RING, clock_badge, member_status, node_state, node_state_unread, suspected_by};
use crate::depiction::{
    FlightLabel, FlightStatus, Gauge, MemberStatus, NodeGlyph, NodeState, NodeStatus, RequestKind,
    RequestOutcome,
};
use crate::sim::command::ClientOp;
use crate::text::log;
use std::borrow::Cow;
use std::rc::Rc;

/// Alternative wordings, longest first.
pub type Texts = Vec<String>;

/// Suffix for a card's count of hidden versions.
pub const MORE: &str = " more";

fn texts<T: Into<String>, const N: usize>(texts: [T; N]) -> Texts {
    texts.into_iter().map(Into::into).collect()
}

/// Like [`node_status`], but names the node where a pronoun could mean another node, as in "B thinks A is down".
pub(crate) fn status_of(node: &str, status: &NodeStatus) -> Texts {
    let named = match status {
        NodeStatus::Suspected(by) if by.len() == 1 => {
            Some(format!("{} thinks {node} is down", by[0]))
        }
        _ => None,
    };
    named.into_iter().chain(node_status(status)).collect()
}

pub fn node_status(status: &NodeStatus) -> Texts {
    match status {
        NodeStatus::Down => texts([node_state(NodeState::Down)]),
        NodeStatus::Paused(unread) => {
            let all = node_state_unread(NodeState::Paused, *unread);
            texts([all, node_state(NodeState::Paused).to_owned()])
        }
        NodeStatus::Changes(change) => {
            let short = match change {
                MemberStatus::Joining { .. } => MemberStatus::Joining { moved: 0, of: 0 },
                MemberStatus::Leaving { .. } => MemberStatus::Leaving { moved: 0, of: 0 },
                MemberStatus::Member | MemberStatus::Left => *change,
            };
            texts([member_status(*change), member_status(short)])
        }
        NodeStatus::Refused { needed, up: Some(0) } => texts([
            format!("needs {needed}, sees none up"),
            "sees none up".to_owned(),
            "sees 0".to_owned(),
        ]),
        NodeStatus::Refused { needed, up: Some(up) } => texts([
            format!("needs {needed}, sees only {up} up"),
            format!("needs {needed}, sees {up} up"),
            format!("sees only {up} up"),
            format!("sees {up} up"),
            format!("sees {up}"),
        ]),
        NodeStatus::Refused { up: None, .. } => texts(["refused the request", "refused"]),
        NodeStatus::Handles(client, gauge) => handles(client, gauge),
        NodeStatus::KeepsFor(nodes) => {
            let all = log::list(nodes);
            texts([
                format!("keeps a copy for {all}"),
                format!("copy for {all}"),
                format!("for {all}"),
            ])
        }
        NodeStatus::LogsFor(nodes) => {
            let all = log::list(nodes);
            texts([
                format!("keeps its log for {all}"),
                format!("log for {all}"),
                format!("for {all}"),
            ])
        }
        NodeStatus::Lacks { items, is_coming } => lacks(items, *is_coming),
        NodeStatus::AwaitsFollow => texts(["waits for a rebuild", "needs rebuild", "waits"]),
        NodeStatus::OldRing => texts([OLD_RING]),
        NodeStatus::Suspected(by) => suspected(by),
        NodeStatus::ClockOff(us) => texts([clock_badge(*us)]),
        NodeStatus::UpdatedSince => texts(["updated after replying", "updated later", "updated"]),
        NodeStatus::Answered(client) => {
            texts([format!("answered {client}"), format!("told {client}"), "replied".to_owned()])
        }
    }
}

/// Says which nodes suspect a node, longest first. Even the short wordings name them, because "suspected" alone reads
/// as a fact about the node.
fn suspected(by: &[Rc<str>]) -> Texts {
    let short = match by {
        [only] => format!("{only} suspects"),
        _ => format!("{} suspect", by.join(", ")),
    };
    texts([suspected_by(by), format!("{short} it"), short, SUSPECTED.to_owned()])
}

fn handles(client: &str, gauge: &Gauge) -> Texts {
    let Gauge { kind, needed, filled, outcome, phase } = *gauge;
    let count = format!("{} of {needed}", filled.min(needed));
    let done = match (phase, kind) {
        (Some(phase), _) => super::conditions::done(phase),
        (_, RequestKind::Get) => "read",
        (
            _,
            RequestKind::Put
            | RequestKind::Delete
            | RequestKind::Add
            | RequestKind::Remove
            | RequestKind::Increment,
        ) => "saved",
    };
    match outcome {
        RequestOutcome::Unknown => {
            texts([format!("gave up: {count} answered"), format!("{count} answered"), count])
        }
        // Nobody waits for a commit at ANY.
        _ if needed == 0 => texts([format!("{client}: {done}"), done.to_owned()]),
        _ => texts([format!("{client}: {count} {done}"), format!("{count} {done}"), count]),
    }
}

fn lacks(items: &[Rc<str>], is_coming: bool) -> Texts {
    let all = items.join(", ");
    match (items, is_coming) {
        ([], true) => texts(["new copy on the way", "behind"]),
        (_, true) => texts([
            format!("{all} still on the way"),
            format!("{all} on the way"),
            format!("awaits {all}"),
            "behind".to_owned(),
        ]),
        ([], false) => texts(["older version", "behind"]),
        (_, false) => texts([format!("lacks {all}"), "behind".to_owned()]),
    }
}

/// Labels the versions or cells that don't fit on a card.
pub fn more_rows(count: u32, are_versions: bool) -> Texts {
    let long =
        are_versions.then(|| format!("{count} more version{}", if count == 1 { "" } else { "s" }));
    long.into_iter().chain([format!("{count}{MORE}")]).collect()
}

/// Formats a one-based position in the preference list.
pub fn ordinal(number: u8) -> String {
    match number {
        1 => "1st".to_owned(),
        2 => "2nd".to_owned(),
        3 => "3rd".to_owned(),
        _ => format!("{number}th"),
    }
}

/// Returns the label for a single leader. It replaces the node's position in the preference list.
pub const fn leader(is_up: bool) -> &'static str {
    if is_up { super::LEADER } else { "was leader" }
}

pub fn hash(digits: &str) -> String {
    format!("hash {digits}")
}

/// Returns the two lines in the middle of the ring: a caption and the replicas' names.
pub fn kept_by(key: &str, nodes: &[Rc<str>]) -> [Texts; 2] {
    [
        texts([&format!("{key} is kept by"), "kept by"]),
        texts([nodes.join(", "), nodes.join(" "), node_count(nodes.len())]),
    ]
}

/// What a client is doing, or how its last request ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientResult {
    Idle,
    Waiting(RequestKind),
    Stale,
    /// The write was acknowledged, but no node has it anymore.
    Lost(RequestKind),
    /// The read returned this many versions.
    Found(usize),
    Ended(RequestKind, RequestOutcome),
}

/// Describes a client's result. `what` depends on the result: the node that the client is waiting for, the nodes that
/// served a stale read, or else the client's cart or key.
pub fn client_result(result: &ClientResult, what: &str) -> Texts {
    let with = |said: &str, short: &str| match what {
        "" => texts([short]),
        _ => texts([format!("{said} via {what}"), short.to_owned()]),
    };
    match result {
        ClientResult::Idle => texts(["idle"]),
        ClientResult::Waiting(
            RequestKind::Put | RequestKind::Add | RequestKind::Remove | RequestKind::Increment,
        ) => with("saving", "saving…"),
        ClientResult::Waiting(RequestKind::Get) => with("reading", "reading…"),
        ClientResult::Waiting(RequestKind::Delete) => with("deleting", "deleting…"),
        ClientResult::Stale => {
            texts([&format!("old cart (asked {what})"), "reads an old cart", "old cart", "old"])
        }
        ClientResult::Found(0) => texts(["finds nothing", "nothing"]),
        ClientResult::Found(1) => texts(["reads"]),
        ClientResult::Lost(RequestKind::Delete) => {
            texts(["told “deleted”, but lost", "delete lost", "lost"])
        }
        ClientResult::Lost(_) => texts(["told “saved”, but lost", "saved, but lost", "lost"]),
        ClientResult::Found(count) => {
            texts([format!("reads {count} versions"), format!("{count} versions")])
        }
        ClientResult::Ended(kind, outcome) => ended(*kind, *outcome, what),
    }
}

/// Prefixes each wording of `result` with `key`. Used when the result isn't about the key in the picture. The last wording
/// is also appended without the prefix, for narrow cards.
pub(crate) fn of_other_key(key: &str, result: Texts) -> Texts {
    let named = result.iter().map(|text| format!("{key} · {text}"));
    named.chain(result.last().cloned()).collect()
}

/// Says what a client is about to do.
pub(crate) fn upcoming(operation: &ClientOp, via: Option<&str>) -> Texts {
    let verb = match operation {
        ClientOp::Get { .. } => "will read",
        ClientOp::Put { value, .. } if value.is_tombstone() => "will delete",
        ClientOp::Put { .. } => "will put",
        ClientOp::Merge(_) => "will merge",
        ClientOp::Update(_) => "will update",
    };
    via.map(|node| format!("{verb} via {node}")).into_iter().chain([verb.to_owned()]).collect()
}

/// Describes a read that got `older` after an earlier read got `newer`. Returns the wordings of the result, and the
/// wordings of the reason.
pub(crate) fn went_back(newer: &str, older: &str) -> (Texts, Texts) {
    let result = texts([&format!("back in time: {older}"), "back in time", "older"]);
    (result, texts([&format!("had read {newer}"), "had read a newer one"]))
}

pub(crate) fn result_with_time(result: &str, took: crate::time::SimDuration) -> String {
    format!("{result} in {}", super::visits::ms(took))
}

pub(crate) fn result_with_value(result: &str, value: &str) -> String {
    format!("{result}: {value}")
}

fn ended(kind: RequestKind, outcome: RequestOutcome, what: &str) -> Texts {
    let with = |said: &str| texts([format!("{said}: {what}"), said.to_owned()]);
    match (kind, outcome) {
        (
            RequestKind::Put | RequestKind::Add | RequestKind::Remove | RequestKind::Increment,
            RequestOutcome::Ok,
        ) => texts(["saved"]),
        (
            RequestKind::Put | RequestKind::Add | RequestKind::Remove | RequestKind::Increment,
            RequestOutcome::Unknown,
        ) => with("maybe saved"),
        (RequestKind::Put | RequestKind::Add | RequestKind::Remove | RequestKind::Increment, _) => {
            with("not saved")
        }
        (RequestKind::Delete, RequestOutcome::Ok) => with("deleted"),
        (RequestKind::Delete, RequestOutcome::Unknown) => with("maybe deleted"),
        (RequestKind::Delete, _) => with("not deleted"),
        (RequestKind::Get, RequestOutcome::Ok) => with("read"),
        (RequestKind::Get, RequestOutcome::Unknown) => texts(["no answer"]),
        (RequestKind::Get, _) => texts(["can't read"]),
    }
}

/// Explains that a request was refused because too few nodes are up.
pub fn needs(needed: u8, up: Option<u8>) -> Texts {
    let copies = if needed == 1 { "1 copy".to_owned() } else { format!("{needed} copies") };
    match up {
        Some(up) => {
            // It's the coordinator's belief, and a restarted node may be up already.
            let up = format!("{up} {} up", if up == 1 { "seems" } else { "seem" });
            texts([
                format!("{copies} needed, {up}"),
                format!("needs {needed}, {up}"),
                format!("only {up}"),
            ])
        }
        None => texts([format!("{copies} needed")]),
    }
}

pub(crate) fn too_many_siblings() -> Texts {
    texts(["too many siblings".to_owned()])
}

pub fn too_few(kind: RequestKind, filled: u8, needed: u8) -> Texts {
    let who = match kind {
        RequestKind::Get => "answered",
        RequestKind::Put
        | RequestKind::Delete
        | RequestKind::Add
        | RequestKind::Remove
        | RequestKind::Increment => "confirmed",
    };
    // Enough nodes answered, but they weren't primaries, or the leader couldn't confirm its term.
    if filled >= needed {
        return texts([format!("{filled} {who}, in vain"), "timed out".to_owned()]);
    }
    texts([format!("only {filled} of {needed} {who}"), format!("{filled} of {needed} {who}")])
}

/// Describes a stale read of something other than a cart. `from` names the nodes that served it.
pub(crate) fn old_value(from: &str) -> Texts {
    texts([&format!("old value from {from}"), "reads an old value", "old value", "old"])
}

pub fn no_connection() -> Texts {
    texts(["couldn't connect"])
}

pub fn no_answer(node: &str) -> Texts {
    texts([format!("no answer from {node}"), "no answer".to_owned()])
}

pub fn asked_no_leader(node: &str) -> Texts {
    texts([format!("{node} wasn't the leader"), "wasn't leader".to_owned()])
}

pub fn misses(writer: &str, items: &[Rc<str>]) -> Texts {
    let what = if items.is_empty() { "change".to_owned() } else { items.join(", ") };
    let whose = log::whose(writer, &what);
    texts([format!("missed {whose}"), format!("missed {what}"), "missed a write".to_owned()])
}

/// Returns a node's values and status, for screen readers and the node list.
pub fn node_contents(node: &NodeGlyph) -> String {
    let carts = node.holds.iter().map(super::carts::described);
    let status =
        node.status.iter().flat_map(|status| status_of(&node.name, status).into_iter().next());
    let count = node.key_count.map(|count| format!("stores {}", super::carts::key_count(count)));
    carts.chain(status).chain(count).collect::<Vec<String>>().join("; ")
}

/// Returns the text of a message's pill: the rounded label that travels along its route.
pub fn pill(label: &FlightLabel, status: FlightStatus) -> Cow<'static, str> {
    let text = super::flight(label);
    if status == FlightStatus::Lost { super::carts::dropped(&text).into() } else { text }
}

/// Returns the node list's title: the nodes that are down, or the node count if none are.
pub fn node_list(nodes: &[Rc<NodeGlyph>]) -> String {
    let down: Vec<_> = nodes.iter().filter(|node| node.state == NodeState::Down).collect();
    match down[..] {
        [] => node_count(nodes.len()),
        [only] => format!("{} down", only.name),
        _ => format!("{} down", down.len()),
    }
}

pub fn node_row(node: &NodeGlyph) -> String {
    let parts =
        [node.name.to_string(), node.replica.map(ordinal).unwrap_or_default(), node_contents(node)];
    parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<String>>().join(" · ")
}

fn node_count(count: usize) -> String {
    if count == 1 { "1 node".to_owned() } else { format!("{count} nodes") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_become_shorter() {
        let gauge = Gauge {
            phase: None,
            kind: RequestKind::Put,
            needed: 2,
            filled: 1,
            outcome: RequestOutcome::Pending,
        };
        let (alice, eggs): (Rc<str>, Rc<str>) = (Rc::from("Alice"), Rc::from("eggs"));
        let statuses = [
            NodeStatus::Paused(2),
            NodeStatus::Changes(MemberStatus::Joining { moved: 1, of: 4 }),
            NodeStatus::Refused { needed: 3, up: Some(2) },
            NodeStatus::Handles(Rc::clone(&alice), gauge),
            NodeStatus::KeepsFor(vec![Rc::from("D")]),
            NodeStatus::Lacks { items: vec![eggs], is_coming: true },
            NodeStatus::Suspected(vec![Rc::from("D")]),
            NodeStatus::Answered(alice),
        ];
        for texts in statuses.iter().map(node_status) {
            assert!(
                texts.len() > 1 && texts.is_sorted_by(|one, next| one.len() > next.len()),
                "{texts:?}"
            );
        }
    }
}
