//! The words of the worksheet, its key and the revision sheet.

use crate::sort::Sorted;

pub(crate) const PRINT: &str = "Print";
pub(crate) const ABOUT: &str = "Version B has other practice questions, and the lessons' options in reverse. Puzzles are left out. A lesson's later questions can hint at earlier answers, so set practice questions for a test.";
pub(crate) const SHEETS: &str = "Sheet";
/// The names of the worksheet's two versions. They also seed the practice questions.
pub(crate) const VERSIONS: [&str; 2] = ["Version A", "Version B"];
pub(crate) const KEY: &str = "Key";
pub(crate) const DRAWING: &str = "Drawing the pictures…";
pub(crate) const NAME: &str = "Name";
pub(crate) const HOW: &str = "The questions under one heading continue one story.";
pub(crate) const PICTURES: &str = "A picture shows the cluster before its question.";
pub(crate) const NODES: &str = "Nodes";
pub(crate) const CLOCK: &str = "Clock";
pub(crate) const NUMBER: &str = "Number";

pub(crate) fn done_for_you(task: &str) -> String {
    format!("This task is done for you: “{task}”")
}

pub(crate) fn key_of(version: &str) -> String {
    format!("{KEY} · {version}")
}

/// Prefixes an answer option with its letter, as in "(a) milk". `place` counts from 0.
pub(crate) fn option(place: usize, text: &str) -> String {
    format!("({}) {text}", ('a'..='z').nth(place).unwrap_or_default())
}

pub(crate) const REVISION: &str = "Revision sheet";
pub(crate) const REVISION_TITLE: &str = "Dynamo-style stores: revision sheet";
pub(crate) const RULES_TITLE: &str = "Rules";
pub(crate) const FORMULAS_TITLE: &str = "Formulas";
pub(crate) const MERGE_TITLE: &str = "A merge, worked out";
pub(crate) const POINTS: &str = "What each lesson shows";
pub(crate) const TERMS_TITLE: &str = "Terms";
pub(crate) const SYSTEMS_TITLE: &str = "Five systems";

pub(crate) const RULES: [(&str, &str); 6] = [
    (
        "Placement",
        "Hash the key, and walk the ring clockwise. The first N distinct nodes are its replicas.",
    ),
    ("A put's clock", "Take the client's context, and give the coordinator its next counter."),
    (
        "Order",
        "A version replaces another if no counter is lower. If each is ahead somewhere, they're siblings. \
         Exception: B:1 and B:2 are siblings too, if B:2's context lacks B:1.",
    ),
    ("Merge", "Take the maximum of each counter. Then raise the coordinator's."),
    (
        "Last write wins",
        "Only the highest timestamp stays. One of two concurrent writes is lost, even with perfect clocks.",
    ),
    (
        "Repair",
        "Hinted handoff covers short outages, read repair fixes what's read, and anti-entropy finds the rest.",
    ),
];

pub(crate) const FORMULAS: [(&str, &str); 4] = [
    (
        "R + W > N",
        "every get meets the last saved put. That isn't linearizability, and a sloppy quorum breaks it.",
    ),
    ("N − W", "replicas can be down, and strict puts still work."),
    ("N − R", "replicas can be down, and strict gets still work."),
    ("1 / n", "of the keys move, on average, when an nth node joins the ring."),
];

/// The rows of Figure 3 in the Dynamo paper. Each row has what happens, the resulting cart, and its clock. A test plays the
/// rows.
pub(crate) const MERGE: [[&str; 3]; 4] = [
    ["After two puts through Sx, Alice and Bob read", "milk", "Sx:2"],
    ["Alice adds eggs through Sy", "milk, eggs", "Sx:2 Sy:1"],
    ["Bob adds jam through Sz, and makes a sibling", "milk, jam", "Sx:2 Sz:1"],
    ["Alice reads both, and merges through Sx", "milk, eggs, jam", "Sx:3 Sy:1 Sz:1"],
];
pub(crate) const MERGE_HEADINGS: [&str; 3] = ["Step", "Cart", "Clock"];

/// Returns [`TERMS`] in alphabetical order.
pub(crate) fn sorted_terms() -> Vec<(&'static str, &'static str)> {
    let mut terms = TERMS.to_vec();
    terms.order_by_key(|(term, _)| term.to_ascii_lowercase());
    terms
}

/// The glossary: each term with its meaning. A test compares it with `docs/reference/terms.md`.
pub(crate) const TERMS: [(&str, &str); 47] = [
    ("token", "one of a node's positions on the hash ring"),
    ("replica", "one of the N nodes that should hold a key"),
    ("preference list", "the nodes for a key, in ring order"),
    ("coordinator", "the node that sends a request to the replicas and answers the client"),
    ("quorum", "the answers that a read (R) or a write (W) waits for"),
    ("stand-in", "a node that takes the place of an unreachable replica"),
    ("sloppy quorum", "a quorum in which other nodes may stand in for unreachable replicas"),
    ("leader, follower", "the node that orders writes, and a node that copies them"),
    ("vector clock", "counters that record which writes a version includes"),
    ("context", "the clock of what a client has read or written; its put replaces only that"),
    ("siblings", "concurrent versions of one key"),
    ("timestamp", "the wall-clock time that orders writes under last write wins"),
    ("clock skew", "how far a wall clock is off at one moment"),
    ("clock drift", "the rate at which a wall clock gains or loses time; it makes the skew grow"),
    (
        "NTP",
        "the protocol that slows or speeds a clock to match a time server; it jumps only when far off",
    ),
    ("tombstone", "the marker that a delete writes"),
    ("hint", "a write kept for a replica that missed it"),
    ("hinted handoff", "delivering hints once the replica is back"),
    ("read repair", "updating the stale copies that a read finds"),
    ("anti-entropy", "comparing replicas to repair differences, often with Merkle trees"),
    ("stale read", "a read that misses a write acknowledged before it began"),
    ("lost update", "a put drops acknowledged items that its client never saw"),
    ("partition", "a network split"),
    ("consistent hashing", "placing keys and nodes on a ring, so that a join moves few keys"),
    ("virtual node", "one of a node's many tokens"),
    ("sharding", "splitting the keys among the nodes; a shard is also called a partition"),
    ("failover", "promoting a follower after the leader fails"),
    ("consistency level", "Cassandra's name for R or W"),
    ("eventual consistency", "once writes and faults stop, all copies come to agree"),
    (
        "linearizability",
        "acting like one copy, where each request takes effect between its call and its reply",
    ),
    ("read your writes", "a client's reads show its own saved writes"),
    ("monotonic reads", "a client never reads an older value after a newer one"),
    ("sequential", "one order explains all reads, and keeps each client's own order"),
    ("causal", "every client sees a write only after the writes that led to it"),
    ("PRAM", "every client sees each writer's writes in their order"),
    ("availability", "every running node serves its requests"),
    ("CAP theorem", "in a network split, a store can't be both linearizable and available"),
    ("happens-before", "the later writer had seen the earlier write, directly or not"),
    ("last write wins", "the version with the highest timestamp replaces the others"),
    ("compare-and-set", "checking a value and writing it in one step"),
    ("Paxos", "a protocol in which a majority agrees on one value, by numbered ballots"),
    ("CRDT", "a data type whose copies merge by themselves, in any order"),
    ("Merkle tree", "a tree of hashes that finds differences in few comparisons"),
    ("gossip", "spreading news by swapping it with random peers"),
    ("failure detector", "a node's guess at which peers are down"),
    ("hot key", "one key that gets much of the traffic"),
    ("tail latency", "the wait of the slowest requests, such as the 99th percentile"),
];

/// Returns the anchor of a term or heading in the guide. For ASCII, it's the one that `build/article.rs` writes.
pub(crate) fn anchor(heading: &str) -> String {
    let kept = heading.chars().filter(|it| it.is_ascii_alphanumeric() || "-_ ".contains(*it));
    kept.map(|it| if it == ' ' { '-' } else { it.to_ascii_lowercase() }).collect()
}

/// A table that compares the systems, with headings in its first row and column. A test compares the first two rows below
/// the headings with `docs/reference/systems.md`.
pub(crate) const SYSTEMS: [[&str; 6]; 6] = [
    ["System", "Dynamo", "Riak", "Cassandra at QUORUM", "DynamoDB", "MySQL"],
    [
        "Writes go to",
        "a sloppy quorum",
        "a sloppy quorum",
        "a strict quorum",
        "the partition's leader",
        "a single leader",
    ],
    [
        "Concurrent writes",
        "become siblings",
        "become siblings",
        "are resolved by timestamp",
        "are ordered by the leader",
        "are ordered by the leader",
    ],
    [
        "If a node dies",
        "a stand-in keeps a hint",
        "a stand-in keeps a hint",
        "the coordinator keeps a hint",
        "a majority elects a leader if needed",
        "an operator replaces a dead leader",
    ],
    [
        "Replicas catch up by",
        "hints, read repair, anti-entropy",
        "hints, read repair, anti-entropy",
        "hints, read repair, repair by an operator",
        "the leader's log",
        "the leader's log",
    ],
    [
        "In a network split, writes work",
        "on any side with W nodes",
        "on any side, even with one node",
        "with a majority of the replicas",
        "with a majority of the replicas",
        "on the leader's side",
    ],
];
