//! How evenly the tokens spread the keys.

use super::{counted, fair_share_is, modulo, number};
use crate::depiction::Copies;

/// The load on the busiest node.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Busiest {
    pub count: usize,
    pub of: usize,
    pub copies: Copies,
}

impl Busiest {
    fn has(self) -> String {
        let (one, many) = match self.copies {
            Copies::First => ("first copy", "first copies"),
            Copies::All => ("copy", "copies"),
        };
        format!("has {} of {}", number(self.count), counted(self.of, one, many))
    }

    pub(crate) fn in_run(self, fair: usize) -> String {
        format!("The busiest node {}. {}", self.has(), fair_share_is(fair))
    }

    pub(crate) fn evenly_spaced(self, is_export: bool) -> String {
        let invitation = if is_export { "" } else { ": try the slider" };
        format!(
            "With evenly spaced tokens, the busiest node {}. Many systems pick tokens at random instead{invitation}.",
            self.has()
        )
    }

    pub(crate) fn by_modulo(self, nodes: usize, is_export: bool) -> String {
        let invitation = if is_export { "" } else { " Add a node to see what moves." };
        let (modulo, has) = (modulo(nodes), self.has());
        format!("With {modulo}, the busiest node {has}.{invitation}")
    }

    pub(crate) fn with_one_token(self, fair: usize) -> String {
        let (has, fair) = (self.has(), fair_share_is(fair));
        format!("With one random token each, the busiest node {has}. {fair}")
    }

    pub(crate) fn with_tokens(self, tokens: u16, with_one: usize) -> String {
        let (has, with_one) = (self.has(), number(with_one));
        format!(
            "With {tokens} random tokens each, the busiest node {has}. With one random token each, the busiest has {with_one}."
        )
    }

    pub(crate) fn beside_typical(self, Typical { tokens, busiest, with_one }: Typical) -> String {
        let (has, busiest, with_one) = (self.has(), number(busiest), number(with_one));
        match tokens {
            1 => format!(
                "With one random token each, the busiest node {has}. This is the baseline: many such rings average {busiest}."
            ),
            _ => format!(
                "With {tokens} random tokens each, the busiest node {has}. Many such rings average {busiest}, against {with_one} with one random token."
            ),
        }
    }
}

pub(crate) const TYPICAL: [&str; 2] =
    ["Busiest node, average of many rings", "Average of many rings"];

/// The busiest node's load, averaged over many rings with random tokens.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Typical {
    /// The number of tokens for each node.
    pub tokens: u16,
    pub busiest: usize,
    pub with_one: usize,
}

impl Typical {
    /// Compares the busiest node's average load in two cases: one token per node, and `tokens` per node. Returns several
    /// wordings, longest first.
    pub(crate) fn counts(self) -> Vec<String> {
        let (tokens, busiest, with_one) =
            (self.tokens, number(self.busiest), number(self.with_one));
        match tokens {
            1 => vec![
                format!("{busiest} with 1 token (baseline)"),
                format!("{busiest} with 1 token"),
            ],
            _ => vec![
                format!("{with_one} with 1 token, {busiest} with {tokens}"),
                format!("{busiest}, was {with_one}"),
            ],
        }
    }
}
