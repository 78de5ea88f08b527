//! Labels for the Merkle tree inspector.

use crate::dynamo::merkle::Difference;
use crate::dynamo::node::Progress;
use crate::scene::{TreeCell, TreeFound};
use crate::text::log::short_hash;

pub fn compare_with(peer: &str) -> String {
    format!("Compare with {peer}")
}

pub fn tree_title(node: &str, peer: &str) -> String {
    format!("Merkle trees of {node} and {peer}")
}

pub const fn tree_progress(progress: Progress) -> &'static str {
    match progress {
        Progress::Comparing => "comparing",
        Progress::Mending => "repairing",
        Progress::Done => "done",
        Progress::GivenUp => "abandoned",
    }
}

pub fn tree_meaning(node: &str, peer: &str) -> String {
    format!(
        "{node} compares hashes with {peer} and descends only where they differ. The bottom row shows the leaves."
    )
}

/// Formats a tree node's hash and how it compares with the peer's.
pub fn tree_cell(cell: TreeCell) -> String {
    let hash = short_hash(cell.hash);
    match cell.found {
        TreeFound::Nothing => hash,
        TreeFound::Asked => format!("{hash} ?"),
        TreeFound::Equal => format!("{hash} ="),
        TreeFound::Different(remote) => format!("{hash} ≠ {}", short_hash(remote)),
    }
}

pub fn tree_level(level: usize) -> String {
    format!("Level {level}")
}

pub fn tree_key(key: &str, node: &str, peer: &str, difference: Difference) -> String {
    match difference {
        Difference::Missing(_) => format!("{key}: missing on {node}"),
        Difference::RemoteMissing(_) => format!("{key}: missing on {peer}"),
        Difference::Different(_) => format!("{key}: versions differ"),
    }
}
