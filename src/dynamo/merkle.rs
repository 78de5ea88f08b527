//! Merkle trees find the few keys that differ between two replicas without sending all of them (Dynamo
//! section 4.7; Riak `hashtree.erl`; Cassandra `MerkleTree.java`).
//!
//! Hints cover short outages, and read repair covers keys that are read. A cold key that missed a write is
//! only repaired by comparing whole replicas. Equal roots mean equal replicas. If two hashes differ, the
//! replicas compare the children, so the message count grows with the number of differences instead of the
//! number of keys.
//!
//! As in the paper and Riak, keys hash to a fixed number of leaves ("segments"). `Exchange` compares two
//! trees over the network.
//!
//! Tree nodes use the first 64 bits of MD5. The ring already needs MD5, and unlike cheap byte-wise hashes it
//! spreads similar keys over all leaves. There are no attackers here, so 64 bits are enough.

mod exchange;
mod object;

pub use exchange::{Answer, TreeQuestion};
pub(crate) use exchange::{Difference, Exchange};
pub(crate) use object::object_hash;

use super::hash::md5;
use super::ids::Key;
use super::policy::TreeShape;
use crate::checked::narrow;
use std::collections::BTreeMap;

/// The hash of an empty subtree.
pub(crate) const EMPTY: u64 = 0;

/// The fan-out and height of a tree. Only trees of the same shape can be compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Shape {
    width: u16,
    levels: u8,
}

impl Shape {
    /// A shape for small data sets, with three levels and 4 * 4 leaves. Finding one differing key takes ten queries.
    pub const SMALL: Self = Self::new(4, 3).unwrap();

    /// Creates a shape with `width` children per node and `levels` levels, including the root and the leaves.
    ///
    /// Returns `None` if the width is below 2, `levels` is 0, or there would be more than 2^31 leaves.
    pub const fn new(width: u16, levels: u8) -> Option<Self> {
        if width < 2 || levels < 1 {
            return None;
        }
        match (width as u32).checked_pow(levels as u32 - 1) {
            Some(leaves) if leaves <= 1 << 31 => Some(Self { width, levels }),
            _ => None,
        }
    }

    /// Returns the number of children per inner node.
    pub const fn width(self) -> u16 {
        self.width
    }

    /// Returns the number of levels, including the root and the leaves.
    pub const fn levels(self) -> u8 {
        self.levels
    }

    /// Returns the number of tree nodes on a level. The root is on level 0.
    pub const fn nodes_on(self, level: u8) -> u32 {
        (self.width as u32).saturating_pow(level as u32)
    }

    pub const fn leaves(self) -> u32 {
        self.nodes_on(self.levels - 1)
    }

    /// Returns the index of the tree node on `level` that covers the key.
    pub(crate) fn index_above(self, key: Key, level: u8) -> u32 {
        leaf_of(self, key) / self.nodes_on(self.levels - 1 - level)
    }
}

impl From<TreeShape> for Shape {
    fn from(shape: TreeShape) -> Self {
        let binary = |depth: u8| Self { width: 2, levels: depth + 1 };
        match shape {
            TreeShape::FourWay16 => Self::SMALL,
            TreeShape::Binary4 => binary(2),
            TreeShape::Binary8 => binary(3),
            TreeShape::Binary16 => binary(4),
            TreeShape::Binary1024 => binary(10),
            TreeShape::BinaryMillion => binary(20),
        }
    }
}

/// A leaf's index and its sorted keys, each with its object hash.
type Leaf = (u32, Vec<(Key, u64)>);

/// An immutable snapshot of a set of keys and their object hashes. It doesn't reflect later writes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct MerkleTree {
    shape: Shape,
    /// The hashes other than [`EMPTY`] on each level, root first, sorted by index.
    levels: Vec<Vec<(u32, u64)>>,
    /// The non-empty leaves, sorted by index.
    leaves: Vec<Leaf>,
}

impl MerkleTree {
    /// Builds a tree from keys and their object hashes. The keys must be in ascending order.
    pub fn of(shape: Shape, objects: impl IntoIterator<Item = (Key, u64)>) -> Self {
        let mut leaves: BTreeMap<u32, Vec<(Key, u64)>> = BTreeMap::new();
        for (key, hash) in objects {
            leaves.entry(leaf_of(shape, key)).or_default().push((key, hash));
        }
        let leaves: Vec<Leaf> = leaves.into_iter().collect();
        let hashes = leaves.iter().map(|(leaf, objects)| (*leaf, leaf_hash(objects)));
        let mut levels: Vec<Vec<(u32, u64)>> = vec![hashes.collect()];
        for _ in 1..shape.levels {
            let below = &levels[levels.len() - 1];
            let width = u32::from(shape.width);
            let families = below.chunk_by(|one, next| one.0 / width == next.0 / width);
            let level = families.map(|family| (family[0].0 / width, inner_hash(family, width)));
            levels.push(level.collect());
        }
        levels.reverse();
        Self { shape, levels, leaves }
    }

    pub fn shape(&self) -> Shape {
        self.shape
    }

    pub fn root(&self) -> u64 {
        self.hash_at(0, 0)
    }

    /// Returns a tree node's hash, or [`EMPTY`] if the tree node doesn't exist or has no keys below it.
    pub fn hash_at(&self, level: u8, index: u32) -> u64 {
        let Some(hashes) = self.levels.get(usize::from(level)) else { return EMPTY };
        hashes.binary_search_by_key(&index, |(at, _)| *at).map_or(EMPTY, |at| hashes[at].1)
    }

    /// Returns a leaf's keys in ascending order, each with its object hash.
    pub fn keys_in_leaf(&self, leaf: u32) -> &[(Key, u64)] {
        let found = self.leaves.binary_search_by_key(&leaf, |(at, _)| *at);
        found.map_or(&[], |at| &self.leaves[at].1)
    }

    /// Returns the keys that a tree node's hash covers, leaf by leaf.
    pub(crate) fn keys_below(&self, level: u8, index: u32) -> impl Iterator<Item = Key> {
        let leaves = self.shape.nodes_on(self.shape.levels - 1 - level);
        let first = self.leaves.partition_point(|(leaf, _)| leaf / leaves < index);
        let below = self.leaves[first..].iter().take_while(move |(leaf, _)| leaf / leaves == index);
        below.flat_map(|(_, keys)| keys).map(|(key, _)| *key)
    }
}

/// Returns the leaf for a key. It mixes both halves of the key's ring position. The position is already a hash, but some
/// rings don't use all of its bits.
fn leaf_of(shape: Shape, key: Key) -> u32 {
    let place = key.position.0;
    let folded = place ^ (place >> 64);
    narrow(folded % u128::from(shape.leaves()))
}

fn leaf_hash(objects: &[(Key, u64)]) -> u64 {
    let mut bytes = Vec::new();
    for (key, hash) in objects {
        bytes.extend_from_slice(&key.id.0.to_be_bytes());
        bytes.extend_from_slice(&hash.to_be_bytes());
    }
    cut(&bytes)
}

/// Hashes an inner node from its non-empty children.
fn inner_hash(children: &[(u32, u64)], width: u32) -> u64 {
    let mut bytes = Vec::new();
    for (index, hash) in children {
        bytes.extend_from_slice(&(index % width).to_be_bytes());
        bytes.extend_from_slice(&hash.to_be_bytes());
    }
    cut(&bytes)
}

/// Returns the first 64 bits of the MD5, but never [`EMPTY`].
fn cut(hashed: &[u8]) -> u64 {
    let first = (u128::from_be_bytes(md5(hashed)) >> 64) as u64;
    first.max(EMPTY + 1)
}

/// Creates a test key, positioned at the hash of its number.
#[cfg(test)]
fn key(number: u32) -> Key {
    use super::ids::KeyId;
    use super::policy::KeyHash;
    Key { id: KeyId(number), position: super::ring::position_of(KeyHash::Md5, &number.to_string()) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use std::collections::BTreeMap;

    fn shape() -> Shape {
        Shape::new(4, 3).unwrap()
    }

    fn tree(keys: &BTreeMap<u32, u64>) -> MerkleTree {
        MerkleTree::of(shape(), keys.iter().map(|(number, hash)| (key(*number), *hash)))
    }

    fn keys() -> impl Strategy<Value = BTreeMap<u32, u64>> {
        prop::collection::btree_map(0u32..60, 0u64..3, 0..20)
    }

    #[test]
    fn invalid_shapes_are_rejected() {
        assert_eq!(Shape::new(1, 3), None);
        assert_eq!(Shape::new(2, 0), None);
        assert_eq!(Shape::new(2, 33), None);
        assert_eq!(Shape::new(2, 32).map(Shape::leaves), Some(1 << 31));
        assert_eq!(Shape::new(4, 3), Some(Shape::SMALL));
    }

    #[test]
    fn a_tree_of_one_level_is_one_leaf() {
        let tree = MerkleTree::of(Shape::new(16, 1).unwrap(), [(key(7), 1)]);
        assert_ne!(tree.root(), EMPTY);
        assert_eq!(tree.keys_in_leaf(0), [(key(7), 1)]);
        assert_eq!(tree.hash_at(1, 0), EMPTY);
    }

    #[test]
    fn both_halves_of_a_position_choose_the_leaf() {
        let at = |place: u128| {
            leaf_of(shape(), Key { position: super::super::ids::Position(place), ..Key::default() })
        };
        assert_eq!((at(5), at(3 << 64), at(3 << 64 | 5)), (5, 3, 6));
    }

    #[test]
    fn keys_of_cassandras_ring_do_not_share_one_leaf() {
        // Cassandra's tokens use only the upper half of a position.
        let at = |token: u64| Key {
            position: super::super::ids::Position(u128::from(token) << 64),
            ..Key::default()
        };
        let leaves: Vec<u32> = (0..16).map(|token| leaf_of(shape(), at(token))).collect();
        assert_eq!(leaves, (0..16).collect::<Vec<_>>());
    }

    proptest! {
        #[test]
        fn equal_roots_are_equal_keys(mine in keys(), theirs in keys()) {
            let (one, other) = (tree(&mine), tree(&theirs));
            prop_assert_eq!(one.root() == other.root(), mine == theirs);
            prop_assert_eq!(one.root() == EMPTY, mine.is_empty());
            let leaves = 0..one.shape().leaves();
            prop_assert_eq!(leaves.map(|leaf| one.keys_in_leaf(leaf).len()).sum::<usize>(), mine.len());
        }

        #[test]
        fn a_node_is_empty_if_all_its_children_are(keys in keys()) {
            let tree = tree(&keys);
            let Shape { width, levels } = tree.shape();
            for level in 0..levels - 1 {
                for index in 0..tree.shape().nodes_on(level) {
                    let first = index * u32::from(width);
                    let mut children = first..first + u32::from(width);
                    let occupied = children.any(|child| tree.hash_at(level + 1, child) != EMPTY);
                    prop_assert_eq!(occupied, tree.hash_at(level, index) != EMPTY);
                }
            }
        }
    }
}
