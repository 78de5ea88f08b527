//! The words of the worksheet, its key and the revision sheet.

pub(crate) const PRINT: &str = "Print";
pub(crate) const ABOUT: &str = "Version B has other practice questions, and the lessons' options in reverse. Puzzles are left out. A lesson's later pictures can show earlier answers, so set practice questions for a test.";
pub(crate) const SHEETS: &str = "Sheet";
/// These also seed the practice questions.
pub(crate) const VERSIONS: [&str; 2] = ["Version A", "Version B"];
pub(crate) const KEY: &str = "Key";
pub(crate) const DRAWING: &str = "Drawing the pictures…";
pub(crate) const NAME: &str = "Name";
pub(crate) const HOW: &str = "Each picture shows the cluster before its question, without what would give the answer away. A lesson's questions continue one story.";
pub(crate) const NODES: &str = "Nodes";
pub(crate) const CLOCK: &str = "Clock";
pub(crate) const NUMBER: &str = "Number";

pub(crate) fn done_for_you(task: &str) -> String {
    format!("This task is done for you: “{task}”")
}

pub(crate) fn key_of(version: &str) -> String {
    format!("{KEY} · {version}")
}

/// Puts an option's letter before it.
pub(crate) fn option(place: usize, text: &str) -> String {
    format!("({}) {text}", ('a'..='z').nth(place).unwrap_or_default())
}

pub(crate) const REVISION: &str = "Revision sheet";
pub(crate) const REVISION_TITLE: &str = "Dynamo-style stores: revision sheet";
pub(crate) const POINTS: &str = "What to remember";
pub(crate) const TERMS_TITLE: &str = "Terms";
pub(crate) const SYSTEMS_TITLE: &str = "Five systems";

/// A test compares these with `docs/terms.md`.
pub(crate) const TERMS: [(&str, &str); 20] = [
    ("token", "one of a node's positions on the hash ring"),
    ("replica", "one of the N nodes that should hold a key"),
    ("preference list", "the nodes for a key, in ring order"),
    ("coordinator", "the node that sends a request to the replicas and answers the client"),
    ("quorum", "the answers that a read (R) or a write (W) waits for"),
    ("stand-in", "a node that takes the place of an unreachable replica"),
    ("sloppy quorum", "a quorum in which stand-ins count"),
    ("leader, follower", "the node that orders writes, and a node that copies them"),
    ("vector clock", "counters that record which writes a version includes"),
    ("context", "the clock in a client's last reply"),
    ("siblings", "concurrent versions of one key"),
    ("timestamp", "the wall-clock time that orders writes under last write wins"),
    ("tombstone", "the marker that a delete writes"),
    ("hint", "a write kept for a replica that missed it"),
    ("hinted handoff", "delivering hints once the replica is back"),
    ("read repair", "updating the stale copies that a read finds"),
    ("anti-entropy", "comparing Merkle trees to find and repair differences"),
    ("stale read", "a read that misses a write acknowledged before it began"),
    ("lost update", "a put drops acknowledged items that its client never saw"),
    ("partition", "a network split"),
];

/// The first row and column are headings. A test compares the first two facts with `docs/systems.md`.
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
        "on any side with W nodes",
        "with a majority of the replicas",
        "with a majority of the replicas",
        "on the leader's side",
    ],
];
