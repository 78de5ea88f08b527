//! What the user picks in the Repair view, and what its card needs to know about the picture.

use std::rc::Rc;

/// One hash of a Merkle tree.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TreePlace {
    /// The hash's level in the tree. The root is at level 0.
    pub level: u8,
    /// The hash's position in its level, counted from the left and starting at 0.
    pub index: u32,
}

/// The user's choices in the Repair view.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RepairChoice {
    /// The two replicas to show. `None` means those of the latest comparison, or else the key's first two replicas.
    pub pair: Option<[u16; 2]>,
    /// How many commands had run when `pair` was picked. If a later command starts a comparison, the view shows that
    /// comparison's replicas instead of `pair`.
    pub picked_after: usize,
    /// The Merkle tree hash that the user clicked.
    pub pinned: Option<TreePlace>,
    /// The Merkle tree hash under the mouse pointer. It's shown instead of the clicked one (`pinned`).
    pub pointed: Option<TreePlace>,
}

/// The two Merkle trees on display.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShownTrees {
    /// The left and the right replica.
    pub pair: [u16; 2],
    pub is_comparing: bool,
    /// The hashes drawn for each replica, level by level.
    pub places: Vec<TreePlace>,
    pub pinned: Option<TreePlace>,
    /// The key that the Repair card offers to change. It's a key under the selected Merkle tree hash, or else any key that
    /// both replicas share.
    pub key: Option<Rc<str>>,
    /// Whether the replica shown on the right stores `key`.
    pub right_has_key: bool,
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
