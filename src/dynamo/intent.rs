//! What a request asks for beyond a plain put or get.

use super::crdt::Update;
use super::ids::OpId;
use super::value::Value;
use super::version::Record;
use std::fmt;

/// What a put or get does beyond a plain write or read: check a condition, read serially, or update a set or counter. Its
/// effect depends on what is stored, so repeating it isn't harmless, and each of a client's attempts counts as a new
/// request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Intent {
    /// A put that is only stored if the condition holds.
    If(Condition),
    /// A get that goes through Paxos (Cassandra's `SERIAL`).
    Serial,
    /// A put that changes a set or a counter. Its value is only a label.
    Update(Update),
}

impl Intent {
    pub(crate) const fn update(&self) -> Option<&Update> {
        if let Self::Update(update) = self { Some(update) } else { None }
    }

    pub(crate) const fn condition(&self) -> Option<&Condition> {
        if let Self::If(condition) = self { Some(condition) } else { None }
    }
}

/// What a key must hold for a put to be stored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Condition {
    /// The key was never written, is deleted or has expired.
    Absent,
    /// The key has exactly this value.
    Equals(Value),
}

impl Condition {
    /// Returns the condition that the key still has the value in `copy`. Returns `Absent` if there is no copy, or it has no
    /// value.
    pub(crate) fn of(copy: Option<&Record>) -> Self {
        copy.and_then(|copy| copy.values().next()).cloned().map_or(Self::Absent, Self::Equals)
    }

    pub(crate) const fn expected(&self) -> Option<&Value> {
        if let Self::Equals(value) = self { Some(value) } else { None }
    }

    pub(crate) fn holds_for(&self, copy: Option<&Record>) -> bool {
        copy.into_iter().flat_map(Record::values).eq(self.expected())
    }
}

impl fmt::Display for Condition {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Absent => formatter.write_str("absent"),
            Self::Equals(value) => write!(formatter, "equals {value}"),
        }
    }
}

/// The position of the lowest of the eight bits that hold the attempt number in a write ID. The operation IDs of named
/// clients, such as Alice, fit below those bits. Shoppers' requests never have an `Intent`, and set the bit above those
/// eight.
const ATTEMPT_SHIFT: u32 = 23;
const ATTEMPT_MASK: u32 = 0xff << ATTEMPT_SHIFT;
const SHOPPER_BIT: u32 = 1 << 31;

impl OpId {
    /// Returns the ID under which nodes remember one attempt of this operation. The first attempt has the
    /// operation's own ID.
    pub(crate) fn with_attempt(self, attempt: u8) -> Self {
        Self(self.0 | u32::from(attempt) << ATTEMPT_SHIFT)
    }

    /// Reverses [`Self::with_attempt`].
    pub(crate) fn split_attempt(self) -> (Self, u8) {
        if self.0 & SHOPPER_BIT != 0 {
            return (self, 0);
        }
        (Self(self.0 & !ATTEMPT_MASK), (self.0 >> ATTEMPT_SHIFT).to_le_bytes()[0])
    }
}

impl Record {
    /// Returns the last attempt of `op` that a leader applied to this copy, or 0.
    pub(crate) fn attempt_of(&self, op: OpId) -> u8 {
        let taken = self.taken.iter().flat_map(|taken| taken.iter().rev());
        let mut attempts = taken.map(|write| write.split_attempt());
        attempts.find(|(of, _)| *of == op).map_or(0, |(_, attempt)| attempt)
    }
}
