//! A ring whose positions a scenario gives as whole numbers, as in a textbook or an exam. The numbers are
//! spread evenly over the engine's ring of 2^128, so everything else treats it like any other ring.

use super::placement::start;
use super::ranges::Range;
use super::{Ring, Token, change};
use crate::checked::narrow;
use crate::dynamo::ids::{NodeId, Position};
use crate::dynamo::policy::Boundary;
use std::rc::Rc;

/// The range, tokens and key positions of a given ring. All numbers are within `from..=to`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct GivenRing {
    pub from: i64,
    /// The ring's highest number, which is greater than `from`.
    pub to: i64,
    pub boundary: Boundary,
    /// Tokens by node name, including nodes that join later. If empty, each initial node gets one token.
    pub tokens: Vec<(Rc<str>, Vec<i64>)>,
    /// Positions by key name, sorted by name.
    pub positions: Vec<(Rc<str>, i64)>,
}

impl GivenRing {
    /// Returns how many numbers the ring has, at most 2^64.
    pub(crate) fn size(&self) -> u128 {
        u128::from(self.to.abs_diff(self.from)) + 1
    }

    /// Converts a number on the given ring to a `Position`. The ring's lowest number, `self.from`, maps to zero.
    pub(crate) fn position(&self, number: i64) -> Position {
        Position(start(number.abs_diff(self.from).into(), self.size()))
    }

    /// Returns a position's distance from `from`, the ring's lowest number, in whole numbers.
    fn steps_to(&self, position: Position) -> u128 {
        // Half the least distance between two numbers covers rounding and a key's nudge.
        let place = position.0.wrapping_add(1 << 63);
        let (high, low) = (place >> 64, place & u128::from(u64::MAX));
        (high * self.size() + ((low * self.size()) >> 64)) >> 64
    }

    /// Converts a token's or key's `Position` to its number in this ring's own range, such as 0 to 359.
    pub(crate) fn number_at(&self, position: Position) -> i64 {
        // A ring has at most 2^64 numbers.
        self.from.wrapping_add_unsigned(narrow(self.steps_to(position)))
    }

    /// Returns a token's number, or `None` if it sits between two numbers because all were taken when it joined.
    pub(crate) fn whole_number_at(&self, position: Position) -> Option<i64> {
        Some(self.number_at(position)).filter(|number| self.position(*number) == position)
    }

    /// Converts a range of positions to the ring's numbers. Returns `None` if it holds no whole number.
    pub(crate) fn numbers_of(&self, range: Range) -> Option<Range<i64>> {
        // A token between two numbers owns the lower one under either boundary rule.
        let edge = |position| match (self.whole_number_at(position), self.number_at(position)) {
            (None, below) if self.boundary == Boundary::Next => {
                if below == self.to {
                    self.from
                } else {
                    below + 1
                }
            }
            (_, number) => number,
        };
        let (start, end) = (edge(range.start), edge(range.end));
        (start != end || range.start == range.end).then_some(Range { start, end })
    }

    /// Returns a key's position: the given one, or else its hash scaled to a number of the ring.
    ///
    /// Several keys can have the same number, but Merkle trees and forks tell keys apart by position. So the
    /// hash nudges each key by less than a quarter step, toward the side where `boundary` puts it anyway.
    pub(crate) fn key_position(&self, name: &str, hash: Position) -> Position {
        let exact = match self.positions.binary_search_by(|(key, _)| (**key).cmp(name)) {
            Ok(at) => self.position(self.positions[at].1).0,
            Err(_) => start(((hash.0 >> 64) * self.size()) >> 64, self.size()),
        };
        let nudge = hash.0 >> 66;
        Position(match self.boundary {
            Boundary::Next => exact + nudge,
            Boundary::Own => exact.wrapping_sub(nudge),
        })
    }

    fn tokens_of(&self, name: &str) -> Option<impl Iterator<Item = Position>> {
        let (_, numbers) = self.tokens.iter().find(|(node, _)| **node == *name)?;
        Some(numbers.iter().map(|number| self.position(*number)))
    }

    /// Builds the initial ring from the nodes' given tokens. If no tokens are given, the nodes are evenly spaced, and the
    /// first sits at `self.from`, the ring's lowest number.
    pub(crate) fn ring(&self, nodes: &[Rc<str>]) -> Ring {
        let mut tokens = Vec::with_capacity(nodes.len());
        for (id, name) in (0..).zip(nodes) {
            let token = |position| Token { position, owner: NodeId(id) };
            if let Some(given) = self.tokens_of(name) {
                tokens.extend(given.map(token));
            } else {
                let steps = u128::from(id) * self.size() / nodes.len() as u128;
                tokens.push(token(Position(start(steps, self.size()))));
            }
        }
        Ring::new(tokens)
    }

    /// Returns the ring after `node` joins with its given tokens, or else with one that splits the largest
    /// arc. `names` is indexed by node id.
    pub(crate) fn joined(&self, ring: &Ring, node: NodeId, names: &[Rc<str>]) -> Ring {
        let (earlier, name) = (&names[..usize::from(node.0)], &names[usize::from(node.0)]);
        match self.tokens_of(name) {
            Some(given) => change::with_tokens(ring, node, given.collect()),
            None => change::with_tokens(ring, node, vec![self.split(ring.tokens(), earlier)]),
        }
    }

    /// Returns a position for a new token: the middle of the largest arc, rounded down. Among equally large arcs, the one
    /// after the lowest token wins. It avoids numbers that are reserved for nodes that join later. `earlier` names the
    /// nodes that have already joined.
    fn split(&self, tokens: &[Token], earlier: &[Rc<str>]) -> Position {
        let size = self.size();
        let later = || self.tokens.iter().filter(|(name, _)| !earlier.contains(name));
        let is_free = |position: &Position| {
            let number = self.number_at(*position);
            !later().any(|(_, numbers)| numbers.contains(&number))
        };
        let mut best = (0, None);
        for (at, token) in tokens.iter().enumerate() {
            let after = self.steps_to(token.position);
            let end = match tokens.get(at + 1) {
                Some(next) => self.steps_to(next.position),
                None => self.steps_to(tokens[0].position) + size,
            };
            let length = end.saturating_sub(after);
            if length > best.0.max(1) {
                let steps = (length / 2..length).chain((1..length / 2).rev());
                let mut inside = steps.map(|steps| Position(start((after + steps) % size, size)));
                best = inside.find(is_free).map_or(best, |free| (length, Some(free)));
            }
        }
        best.1.unwrap_or_else(|| between_numbers(tokens))
    }
}

/// Returns the exact middle of the largest arc. It places a new token when every whole number on the ring already has
/// one.
fn between_numbers(tokens: &[Token]) -> Position {
    let ends = tokens.iter().cycle().skip(1);
    let arcs = tokens.iter().zip(ends).map(|(token, next)| {
        // Subtracting one gives a lone token the whole ring.
        (next.position.0.wrapping_sub(token.position.0).wrapping_sub(1), token.position.0)
    });
    let (length, after) = arcs.max().unwrap_or_default();
    Position(after.wrapping_add(length / 2))
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn tokens_and_keys_keep_their_numbers(
            numbers in prop_oneof![
                any::<[i64; 3]>(),
                [-9_i64..9, -9_i64..9, -9_i64..9],
                any::<i64>().prop_map(|number| [i64::MIN, number, i64::MAX]),
            ],
            hash: u128,
            boundary in prop_oneof![Just(Boundary::Own), Just(Boundary::Next)],
        ) {
            let mut numbers = numbers;
            numbers.sort_unstable();
            let [from, _, to] = numbers;
            prop_assume!(from < to);
            for number in numbers {
                let positions = vec![("x".into(), number)];
                let given = GivenRing { from, to, boundary, tokens: Vec::new(), positions };
                prop_assert_eq!(given.number_at(given.position(number)), number);
                prop_assert_eq!(given.number_at(given.key_position("x", Position(hash))), number);
                let hashed = given.number_at(given.key_position("y", Position(hash)));
                prop_assert!((from..=to).contains(&hashed));
            }
        }
    }
}
