//! Computes each node's share of the ring and how much moves between two rings, over the whole key space
//! instead of a sample. This shows why virtual nodes help (Dynamo section 4.2) and what a membership change
//! costs (section 6.2, figure 8).
//!
//! Arc lengths are in units of 2^-96 of the ring, rounded down.

use crate::dynamo::ids::{Key, KeyId, NodeId, Position};
use crate::dynamo::ring::Ring;
use crate::sort::Gather;
use std::collections::{BTreeMap, BTreeSet};

/// The fraction `of / whole`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Part {
    pub of: u128,
    pub whole: u128,
}

/// How many low bits of a ring position are dropped when measuring an arc's length.
const BITS_LEFT_OUT: u32 = 32;

/// Returns the nodes that own tokens.
pub fn members(ring: &Ring) -> BTreeSet<NodeId> {
    ring.tokens().iter().map(|token| token.owner).collect()
}

/// Returns each member's share of all stored copies, if every key has `copies` replicas.
pub fn shares(ring: &Ring, copies: u8) -> BTreeMap<NodeId, Part> {
    let mut lengths: BTreeMap<NodeId, u128> =
        members(ring).into_iter().map(|node| (node, 0)).gather();
    let mut whole = 0;
    for arc in arcs([ring]) {
        for node in ring.primaries(arc.key(), copies) {
            *lengths.entry(node).or_default() += arc.length;
            whole += arc.length;
        }
    }
    lengths.into_iter().map(|(node, of)| (node, Part { of, whole })).collect()
}

/// Returns the fraction of copies that move to a new node, counting the first `copies` replicas per key.
pub fn moved(before: &Ring, after: &Ring, copies: u8) -> Part {
    let (mut of, mut whole) = (0, 0);
    for arc in arcs([before, after]) {
        let known = before.primaries(arc.key(), copies);
        for node in after.primaries(arc.key(), copies) {
            whole += arc.length;
            if !known.contains(&node) {
                of += arc.length;
            }
        }
    }
    Part { of, whole }
}

/// The positions between two neighboring tokens.
struct Arc {
    after: u128,
    length: u128,
}

impl Arc {
    /// Returns a sample key with no explicit preference list. The key is just past the starting token, so it
    /// falls in this arc regardless of the ring's boundary rule.
    fn key(&self) -> Key {
        Key { id: KeyId(u32::MAX), position: Position(self.after.wrapping_add(1)) }
    }
}

/// Splits the circle at the tokens of all the rings.
fn arcs<const N: usize>(rings: [&Ring; N]) -> Vec<Arc> {
    let tokens = rings.into_iter().flat_map(Ring::tokens);
    let places: BTreeSet<u128> = tokens.map(|token| token.position.0).gather();
    let Some(last) = places.last().copied() else { return Vec::new() };
    let mut after = last;
    let mut arcs = Vec::with_capacity(places.len());
    for place in &places {
        let length = match place.wrapping_sub(after) {
            // A single token owns the whole ring.
            0 => 1 << (u128::BITS - BITS_LEFT_OUT),
            length => length >> BITS_LEFT_OUT,
        };
        arcs.push(Arc { after, length });
        after = *place;
    }
    arcs
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dynamo::ring::Token;

    /// Builds a ring from (quarter of the circle, owner) pairs.
    fn ring(quarters: &[(u8, u16)]) -> Ring {
        let token = |(quarter, owner): &(u8, u16)| Token {
            position: Position(u128::from(*quarter) << 126),
            owner: NodeId(*owner),
        };
        Ring::new(quarters.iter().map(token).collect())
    }

    fn quarters(part: Part) -> u128 {
        assert_eq!(part.of * 4 % part.whole, 0, "{part:?}");
        part.of * 4 / part.whole
    }

    #[test]
    fn a_token_owns_the_arc_before_it() {
        let shares = shares(&ring(&[(0, 0), (1, 1), (3, 2)]), 1);
        let found: Vec<u128> = shares.into_values().map(quarters).collect();
        assert_eq!(found, [1, 1, 2]);
    }

    #[test]
    fn a_single_token_owns_the_whole_ring() {
        let shares = shares(&ring(&[(2, 0)]), 1);
        assert_eq!(quarters(shares[&NodeId(0)]), 4);
    }

    #[test]
    fn each_copy_counts_once() {
        let shares = shares(&ring(&[(0, 0), (1, 1), (2, 0), (3, 1)]), 2);
        assert_eq!(shares[&NodeId(0)], shares[&NodeId(1)]);
        assert_eq!(quarters(shares[&NodeId(0)]), 2);
    }

    #[test]
    fn only_the_new_tokens_arc_moves() {
        let before = ring(&[(0, 0), (2, 1)]);
        let after = ring(&[(0, 0), (1, 2), (2, 1)]);
        assert_eq!(quarters(moved(&before, &after, 1)), 1);
        assert_eq!(quarters(moved(&before, &before, 1)), 0);
    }
}
