//! Which hashes and keys differ in a node's anti-entropy exchange.

use crate::dynamo::merkle::Difference;
use crate::dynamo::node::Progress;
use crate::time::SimTime;
use std::rc::Rc;

/// An ongoing or finished exchange.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TreePanel {
    /// The initiator. The hashes shown come from its tree.
    pub node: Rc<str>,
    pub peer: Rc<str>,
    pub begun: SimTime,
    pub progress: Progress,
    /// Tree nodes by level, starting at the root. Levels of more than 16 nodes are left out.
    pub levels: Vec<Vec<TreeCell>>,
    /// The keys found to differ, and how.
    pub keys: Vec<(Rc<str>, Difference)>,
}

/// A node of the tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TreeCell {
    /// Zero if the subtree has no keys.
    pub hash: u64,
    pub found: TreeFound,
}

/// The result of comparing a tree node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TreeFound {
    /// Not compared, because its parent matched or the exchange hasn't reached it.
    Nothing,
    /// Waiting for the peer's hash.
    Asked,
    Equal,
    /// The peer has this hash instead.
    Different(u64),
}
