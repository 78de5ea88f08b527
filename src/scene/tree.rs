//! Which hashes and keys differ in a node's anti-entropy exchange.

use crate::dynamo::merkle::Difference;
use crate::dynamo::node::Progress;
use crate::time::SimTime;
use std::rc::Rc;

/// The panel that shows an ongoing or finished anti-entropy exchange, in which two nodes compare Merkle trees.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TreePanel {
    /// The node that started the anti-entropy exchange. The hashes shown come from its Merkle tree.
    pub node: Rc<str>,
    pub peer: Rc<str>,
    pub begun: SimTime,
    pub progress: Progress,
    /// Tree nodes by level, starting at the root. Levels of more than 16 nodes are left out.
    pub levels: Vec<Vec<TreeCell>>,
    /// The keys found to differ, and how.
    pub keys: Vec<(Rc<str>, Difference)>,
}

/// A node of a Merkle tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TreeCell {
    /// The hash of this node's subtree, or zero if the subtree has no keys.
    pub hash: u64,
    pub found: TreeFound,
}

/// The result of comparing a Merkle tree node's hash with the peer's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TreeFound {
    /// The tree node wasn't compared, because its parent's hashes matched or the exchange hasn't reached it.
    Nothing,
    /// Waiting for the peer's hash.
    Asked,
    Equal,
    /// The peer has this hash instead.
    Different(u64),
}
