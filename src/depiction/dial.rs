//! The key's handle on a ring with numbered positions.

use super::Point;

/// A key that the user is holding at another position than its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HeldKey {
    /// The position, in the ring's own numbers.
    pub number: i64,
    /// Whether letting go takes the key back, instead of placing it there.
    pub springs_back: bool,
}

/// What it takes to turn a pointer's place into one of the ring's numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dial {
    pub center: Point,
    /// The angle at which the lowest number is drawn, in [`Self::TURN`]ths of a turn, clockwise from the top.
    pub zero: i32,
    /// The ring's lowest and highest numbers.
    pub from: i64,
    pub to: i64,
    /// The key's position.
    pub number: i64,
}

impl Dial {
    pub(crate) const TURN: i32 = 1 << 16;
}
