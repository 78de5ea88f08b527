//! The ranges of a ring, and which of them change owner between two rings. A range's owner is the first
//! replica of its keys.

use super::Ring;
use crate::dynamo::ids::{NodeId, Position};
use crate::sort::Sorted;

/// The positions clockwise from `start` to `end`. The ring's boundary rule says which of the two is
/// included. If they're equal, it's the whole ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Range<T = Position> {
    pub start: T,
    pub end: T,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Handover {
    pub range: Range,
    pub from: NodeId,
    pub to: NodeId,
}

/// Cuts the ring at the positions `ends`, and returns the ranges in ring order.
fn between(mut ends: Vec<Position>) -> Vec<Range> {
    ends.order();
    ends.dedup();
    let starts = ends.last().into_iter().chain(&ends);
    starts.zip(&ends).map(|(start, end)| Range { start: *start, end: *end }).collect()
}

impl Ring {
    fn positions(&self) -> impl Iterator<Item = Position> {
        self.tokens.iter().map(|token| token.position)
    }

    /// Returns the owner of a range that has no token inside it.
    fn owner_of(&self, range: Range) -> Option<NodeId> {
        let at = self.tokens.partition_point(|token| token.position < range.end);
        self.tokens.get(at).or(self.tokens.first()).map(|token| token.owner)
    }

    /// Returns the ranges that end at a node's tokens, in ring order.
    pub(crate) fn ranges_of(&self, node: NodeId) -> Vec<Range> {
        let mut ranges = between(self.positions().collect());
        ranges.retain(|range| self.owner_of(*range) == Some(node));
        ranges
    }

    /// Returns the ranges that have another owner on the ring `after`, in ring order.
    pub(crate) fn handovers(&self, after: &Self) -> Vec<Handover> {
        let ranges = between(self.positions().chain(after.positions()).collect());
        let handover = |range| {
            let (from, to) = (self.owner_of(range)?, after.owner_of(range)?);
            (from != to).then_some(Handover { range, from, to })
        };
        ranges.into_iter().filter_map(handover).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::super::given::GivenRing;
    use super::*;
    use crate::dynamo::ids::{Key, KeyId};
    use crate::dynamo::policy::Boundary;
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;
    use std::rc::Rc;

    /// Returns true if the range contains `number`. `boundary` says which of its two ends is included.
    fn holds(Range { start, end }: Range<i64>, boundary: Boundary, number: i64) -> bool {
        let (is_after, is_before) = match boundary {
            Boundary::Own => (start < number, number <= end),
            Boundary::Next => (start <= number, number < end),
        };
        if start < end { is_after && is_before } else { is_after || is_before }
    }

    fn owner(given: &GivenRing, ring: &Ring, number: i64) -> NodeId {
        let given = GivenRing { positions: vec![("k".into(), number)], ..given.clone() };
        let position = given.key_position("k", Position(u128::MAX / 3));
        ring.primaries(Key { id: KeyId(0), position }, 1)[0]
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        /// Checks ranges and handovers by looking up every position on the ring. The third node, which joins, may have no
        /// tokens specified. It may then find that all positions are taken.
        #[test]
        fn ranges_and_handovers_agree_with_a_lookup_of_every_number(
            owners in prop::collection::vec(0_usize..4, 2..12),
            boundary in prop_oneof![Just(Boundary::Own), Just(Boundary::Next)],
        ) {
            let names: [Rc<str>; 3] = ["A".into(), "B".into(), "C".into()];
            let owned = |node| (-3..).zip(&owners).filter(move |(_, of)| **of == node).map(|(at, _)| at);
            let mut tokens: Vec<(Rc<str>, Vec<i64>)> =
                (0..3).map(|node| (Rc::clone(&names[node]), owned(node).collect())).collect();
            prop_assume!(tokens[..2].iter().all(|(_, numbers)| !numbers.is_empty()));
            tokens.retain(|(_, numbers)| !numbers.is_empty());
            let to = owners.len() as i64 - 4;
            let given = GivenRing { from: -3, to, boundary, tokens, positions: Vec::new() };
            let small = given.ring(&names[..2]).with_boundary(boundary);
            let large = given.joined(&small, NodeId(2), &names);
            for (before, after) in [(&small, &large), (&large, &small)] {
                for number in -3..=to {
                    let has = |range| given.numbers_of(range).is_some_and(|it| holds(it, boundary, number));
                    let (from, to) = (owner(&given, before, number), owner(&given, after, number));
                    for node in [0, 1, 2].map(NodeId) {
                        let listed = before.ranges_of(node).into_iter().filter(|range| has(*range));
                        prop_assert_eq!(listed.count(), usize::from(node == from));
                    }
                    let moved = before.handovers(after).into_iter().filter(|it| has(it.range));
                    let moved: Vec<_> = moved.map(|it| (it.from, it.to)).collect();
                    prop_assert_eq!(moved, Vec::from_iter((from != to).then_some((from, to))));
                }
            }
        }
    }
}
