//! Log lines that add values, timestamps and causes to a request and its result.

use super::answers::counted;
use super::{RequestSubject, Tally, length, list, quoted};
use crate::dynamo::value::Value;
use crate::text::page::ring::Errand;
use crate::text::page::time_stamp;
use crate::text::terms::Terms;
use crate::time::SimDuration;

pub(crate) fn put_invoked(
    ask: RequestSubject<'_>,
    node: &str,
    value: &Value,
    ttl: Option<SimDuration>,
) -> String {
    let ttl = ttl.map(|ttl| format!(", with a TTL of {}", length(ttl))).unwrap_or_default();
    if node == ask.client {
        return format!("{node} begins to put {} in {}{ttl}.", quoted(value), ask.key);
    }
    format!("{} asks {node} to put {} in {}{ttl}.", ask.client, quoted(value), ask.key)
}

/// Appends a sentence to `text` for a client that contacts the replicas directly. It explains why the write went to `node`
/// first: one node must count the write in the vector clock.
pub(crate) fn with_counting_node(text: &str, node: &str) -> String {
    format!("{text} It went to {node} first, because a node must count it.")
}

/// Appends to a read's `result` that the client itself repaired `nodes`.
pub(crate) fn with_own_repair<T: AsRef<str>>(result: &str, client: &str, nodes: &[T]) -> String {
    let answers = if nodes.len() == 1 { "answer was" } else { "answers were" };
    format!("{result} {client} repaired {}, whose {answers} old.", list(nodes))
}

pub(crate) fn with_timestamp(text: &str, us: i64) -> String {
    format!("{text} Its timestamp is {}.", time_stamp(us))
}

pub(crate) fn delete_saved(tally: Tally, terms: &Terms) -> String {
    let (nodes, needed) = (counted(tally.filled, "node", "nodes"), tally.needed);
    format!("Delete saved as soon as {nodes} had it (W = {needed}). {}", terms.delete_rule)
}

pub(crate) fn saved_durably(ask: RequestSubject<'_>, tally: Tally) -> String {
    let (nodes, needed) = (counted(tally.filled, "node", "nodes"), tally.needed);
    format!(
        "Saved as soon as {nodes} had it on disk (DW = {needed}). {} is acknowledged.",
        ask.of()
    )
}

pub(crate) fn saved_by_leader(ask: RequestSubject<'_>, leader: &str) -> String {
    format!("Saved as soon as the leader, {leader}, had it (W = 1). {} is acknowledged.", ask.of())
}

/// Reports a saved write by its number of confirmations. Used when the write has fewer copies than confirmations, because a
/// node counted twice or didn't keep the write.
pub(crate) fn confirmed(ask: RequestSubject<'_>, tally: Tally) -> String {
    let (answers, needed) = (counted(tally.filled, "confirmation", "confirmations"), tally.needed);
    format!("Saved after {answers} (W = {needed}). {} is acknowledged.", ask.of())
}

pub(crate) fn refused_above_n(ask: RequestSubject<'_>, n: u8, asked: u8) -> String {
    format!("Refused: {asked} replicas needed, but N is {n}. {} changed nothing.", ask.of())
}

pub(crate) fn refused_for_siblings(ask: RequestSubject<'_>, most: u16) -> String {
    format!("Refused: the limit is {most} siblings. {} changed nothing.", ask.of())
}

pub(crate) fn read_unconfirmed(reader: &str, value: &Value) -> String {
    format!("{reader} reads the put that timed out. {} was stored after all.", quoted(value))
}

/// Appends a sentence to a request's `result`, naming the nodes that a repair updated. Returns `None` if `errand` isn't a
/// kind of repair.
pub(crate) fn with_repair<T: AsRef<str>>(
    result: &str,
    errand: Errand,
    nodes: &[T],
) -> Option<String> {
    let repair = match errand {
        Errand::Handoff => "Hinted handoff",
        Errand::ReadRepair => "Read repair",
        Errand::AntiEntropy => "Anti-entropy",
        Errand::Forward
        | Errand::Purge
        | Errand::Answer
        | Errand::LateArrival
        | Errand::LateReply
        | Errand::Join
        | Errand::Transfer
        | Errand::Stay
        | Errand::Release => return None,
    };
    Some(format!("{result} {repair} updated {}.", list(nodes)))
}

pub(crate) fn read_expired(ask: RequestSubject<'_>) -> String {
    format!("{} reads {}: it has expired.", ask.client, ask.key)
}

/// Returns the first sentence about a stale read. `values` is empty if it found nothing, or only tombstones.
pub(crate) fn stale_result(client: &str, key: &str, values: &[&Value]) -> String {
    let values = Vec::from_iter(values.iter().map(|value| quoted(value)));
    let result = if values.is_empty() { "“not found”".to_owned() } else { list(&values) };
    format!("Stale read of {key}: {client} gets {result}.")
}

pub(crate) fn stand_ins_counted<T: AsRef<str>>(nodes: &[T]) -> String {
    let noun = if nodes.len() == 1 { "stand-in" } else { "stand-ins" };
    format!(
        "R + W > N, but the quorum is sloppy. The {noun} {} counted, so the quorums share no replica.",
        list(nodes)
    )
}

/// Reports a write that was saved although too few of its `n` replicas could answer.
pub(crate) fn saved_despite_absence<T: AsRef<str>>(
    absent: &[T],
    are_down: bool,
    w: u8,
    n: u8,
) -> String {
    let (absent, w) = (list(absent), if w == n { "N".to_owned() } else { w.to_string() });
    if are_down {
        format!("Saved with {absent} down, although W = {w}.")
    } else {
        format!("Saved without {absent}, although W = {w}.")
    }
}

pub(crate) fn sloppy_stand_ins<T: AsRef<str>>(stand_ins: &[T], replicas: &[T]) -> String {
    format!("The quorum is sloppy, so {} stood in for {}.", list(stand_ins), list(replicas))
}

fn time_before(before: SimDuration) -> String {
    if before == SimDuration::ZERO { "just".to_owned() } else { length(before) }
}

/// Explains a stale read: the nodes in `answered` lacked the write `missed`. `before` is how long before the read that
/// write was saved.
pub(crate) fn lacked_write<T: AsRef<str>>(
    answered: &[T],
    missed: &str,
    before: SimDuration,
) -> String {
    let who = if answered.is_empty() { "The answer".to_owned() } else { list(answered) };
    format!(
        "{who} didn't have the latest write. {missed} was saved {} before.",
        time_before(before)
    )
}

/// Says which write a stale read missed, and how long before the read it was saved. Names no nodes.
pub(crate) fn missed_write(missed: &str, before: SimDuration) -> String {
    format!("It missed {missed}, which was saved {} before.", time_before(before))
}

pub(crate) fn are_down<T: AsRef<str>>(nodes: &[T]) -> String {
    format!("{} {} down.", list(nodes), if nodes.len() == 1 { "is" } else { "are" })
}

pub(crate) fn only_up(nodes: usize) -> String {
    match nodes {
        0 => "No node is up.".to_owned(),
        1 => "Only 1 node is up.".to_owned(),
        _ => format!("Only {nodes} nodes are up."),
    }
}

pub(crate) fn leader_is_down(leader: &str) -> String {
    format!("The leader, {leader}, is down.")
}

pub(crate) fn are_cut_off<T: AsRef<str>>(nodes: &[T], from: &str) -> String {
    format!("A partition separates {from} from {}.", list(nodes))
}

pub(crate) fn cells_expired<T: AsRef<str>>(
    node: &str,
    key: &str,
    cells: &[T],
    rest: &Value,
) -> String {
    format!("In {key}, {} expired by {node}'s clock. The row keeps {}.", list(cells), quoted(rest))
}

pub(crate) fn term_unconfirmed(node: &str, ask: RequestSubject<'_>) -> String {
    format!("Timed out: {node} couldn't confirm that it still leads. {} failed.", ask.of())
}

pub(crate) fn no_majority(node: &str, ask: RequestSubject<'_>) -> String {
    format!("{node} gives up on {}: no majority confirmed its term.", ask.of())
}

pub(crate) fn saved_without_followers(ask: RequestSubject<'_>, leader: &str) -> String {
    format!(
        "Saved, but {leader} has stopped waiting for its followers. {} is acknowledged.",
        ask.of()
    )
}

pub(crate) fn uncommitted(ask: RequestSubject<'_>, tally: Tally) -> String {
    let start = super::answers::tally_at_time_out(tally, "", "answered");
    format!("{start} {} may still commit, or never.", ask.of())
}

/// Explains why a request timed out although enough nodes were within reach.
pub(crate) const SEARCH_TOOK_TOO_LONG: &str = "Finding enough live nodes took too long: try again.";
/// Explains why a read timed out even though a running replica was never asked.
pub(crate) const ASKS_ONE_MORE: &str = "A read tries only one spare replica.";
/// The words for a node that counted more than once toward a quorum. They explain a quorum with fewer nodes than answers.
pub(crate) const COUNTS_TWICE: &str = "counted more than once";

pub(crate) fn counts_twice(node: &str) -> String {
    format!("{node} {COUNTS_TWICE}, as a stand-in.")
}

/// Says that `write` is lost because no node has it anymore, and appends `news`, the sentence about the latest event.
pub(crate) fn last_copy_gone(write: &str, news: Option<&str>) -> String {
    let news = news.map(|it| format!(" {it}")).unwrap_or_default();
    format!("{write} is lost: no node has it.{news}")
}

/// Reports that a get returned a deleted value that has come back.
pub(crate) fn revived(client: &str, values: &[&Value]) -> String {
    let values = Vec::from_iter(values.iter().map(|value| quoted(value)));
    format!("Deleted, but back: {client} reads {}.", list(&values))
}

pub(crate) const NO_CONTEXT: &str = "A put without a context only adds one.";
