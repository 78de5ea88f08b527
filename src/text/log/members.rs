//! Log lines for membership changes.

use super::{RequestSubject, Tally, list};

pub fn joins<T: AsRef<str>>(nodes: &[T]) -> String {
    let verb = if nodes.len() == 1 { "joins" } else { "join" };
    format!("{} {verb} the ring. The other nodes hand over a share of their data.", list(nodes))
}

pub fn leaves<T: AsRef<str>>(nodes: &[T]) -> String {
    let (verb, what) =
        if nodes.len() == 1 { ("leaves", "it holds") } else { ("leave", "they hold") };
    format!("{} {verb} the ring for good. The data {what} moves to other nodes.", list(nodes))
}

/// Reports the removal of nodes that are down.
pub fn is_removed<T: AsRef<str>>(nodes: &[T]) -> String {
    let (verb, it) = if nodes.len() == 1 { ("is", "it") } else { ("are", "they") };
    format!("{} {verb} removed for good. Other replicas hand over the data {it} held.", list(nodes))
}

pub fn replaces(old: &str, new: &str) -> String {
    format!("{new} replaces {old} and starts empty. Other replicas send it the data.")
}

pub fn no_more_nodes(most: u16) -> String {
    format!("A cluster can have at most {most} nodes, including those that have left.")
}

pub fn must_stay(node: &str, n: u8) -> String {
    format!("{node} can't leave: N = {n} needs a cluster of at least {n}.")
}

pub fn moved(node: &str, key: &str, to: &str) -> String {
    format!("{node} handed {key} to {to}.")
}

pub fn moves_done(node: &str) -> String {
    format!("{node} has finished handing over its data.")
}

pub fn forgot(node: &str, key: &str) -> String {
    format!("{node} drops {key}: it's no longer a replica for that key.")
}

pub fn change_waits<T: AsRef<str>>(nodes: &[T]) -> String {
    let (are, them) = if nodes.len() == 1 { ("is", "it") } else { ("are", "them") };
    format!(
        "The ring change is waiting for {}, which {are} down and may have data to send or \
         receive. Restart, remove or replace {them}.",
        list(nodes)
    )
}

pub const fn ring_changed(is_settled: bool) -> &'static str {
    if is_settled {
        "The new ring is in use. Every replica has received its share of the data."
    } else {
        "Only keys with a new replica had to move. Reads use the new ring now."
    }
}

pub fn learns_ring(node: &str, version: u16, is_settled: bool) -> String {
    let pending = if is_settled { "" } else { ", with a membership change in progress" };
    format!("{node} updates to ring version {version}{pending}.")
}

pub fn why_refused(from: &str, to: &str) -> String {
    format!("{to}'s view of the ring is too old, so {from} refuses and sends a newer one.")
}

pub fn goes_on<T: AsRef<str>>(
    node: &str,
    ask: RequestSubject<'_>,
    asked: &[T],
    tally: Tally,
) -> String {
    let (of, tally) = (ask.of(), tally.of(ask.letter(tally)));
    if asked.is_empty() {
        return format!("{node} continues {of} with the new members: {tally}.");
    }
    format!("{node} continues {of} with the new members and asks {}: {tally}.", list(asked))
}

pub fn why_transfer(from: &str, to: &str) -> String {
    format!("The ring is changing, so {from} streams data to its new replica, {to}.")
}

pub fn why_ring(from: &str, to: &str) -> String {
    format!("{from} sends {to} its view of the ring without waiting for gossip.")
}

pub fn why_gossip(from: &str, to: &str) -> String {
    format!("Gossip: {from} and {to} compare their views of the cluster.")
}

pub fn has_joined<T: AsRef<str>>(nodes: &[T]) -> String {
    format!("{} joined the ring. Only the keys in the new ranges had to move.", list(nodes))
}

pub fn has_left<T: AsRef<str>>(nodes: &[T]) -> String {
    format!("{} left the ring. Other nodes keep those keys now.", list(nodes))
}

pub fn was_replaced(node: &str) -> String {
    format!(
        "{node} was replaced. The new node has the same tokens, and got its data from other replicas."
    )
}

pub(crate) fn keeps_leftover(node: &str, key: &str) -> String {
    format!("{node} no longer owns {key}, but keeps a leftover copy until a cleanup.")
}

pub(crate) fn serves_leftover(node: &str, key: &str) -> String {
    format!("{node} owns {key} again, and serves its leftover copy.")
}

pub(crate) fn cleans_up<T: AsRef<str>>(nodes: &[T]) -> String {
    format!("Cleanup runs on {}, and deletes the leftover copies there.", list(nodes))
}

pub(crate) fn drops_joiner(node: &str, joiner: &str) -> String {
    format!("{joiner} has been silent too long, so {node} cancels its join.")
}

pub(crate) fn settled_without(joiner: &str) -> String {
    format!("The cluster continues without {joiner}, which can join again when it's back.")
}

/// Puts "Node" before a line that begins with the node named I, so that the name doesn't read as a pronoun.
pub(crate) fn without_pronoun(line: String) -> String {
    match line.starts_with("I ") && !line.starts_with("I and ") {
        true => format!("Node {line}"),
        false => line,
    }
}
