//! A ring with given positions.

use crate::scenario::kinds::{self, FromJson};
use schemars::JsonSchema;
use serde::{Deserialize, Deserializer, Serialize};

/// The whole numbers on the ring. After `to`, the ring wraps around to `from`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"from\": 0, \"to\": 99}")]
pub struct RingRange {
    /// The lowest position.
    pub from: i64,
    /// The highest position.
    pub to: i64,
}

impl Default for RingRange {
    /// Returns Cassandra's range.
    fn default() -> Self {
        Self { from: i64::MIN, to: i64::MAX }
    }
}

/// A node's positions on the ring.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum Tokens {
    /// One position.
    One(i64),
    /// A list of positions.
    List(Vec<i64>),
}

impl Tokens {
    pub(crate) fn numbers(&self) -> &[i64] {
        match self {
            Self::One(number) => std::slice::from_ref(number),
            Self::List(numbers) => numbers,
        }
    }
}

impl<'de> FromJson<'de> for Tokens {
    const EXPECTED: &'static str =
        "a whole number of at most 64 bits with its sign, or a list of them";

    fn from_number(number: u64) -> Option<Self> {
        i64::try_from(number).ok().map(Self::One)
    }

    fn from_negative(number: i64) -> Option<Self> {
        Some(Self::One(number))
    }

    fn from_spelling(text: &str) -> Option<Self> {
        text.parse().ok().map(Self::One)
    }

    fn from_list<D: Deserializer<'de>>(items: D) -> Option<Result<Self, D::Error>> {
        Some(Deserialize::deserialize(items).map(Self::List))
    }
}

kinds::deserialize!(Tokens);
