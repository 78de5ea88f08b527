//! Draws the pieces: a node, a cart, a note, a client, an arrow and a quorum's slots. A view only says where.
//! Lengths are in unscaled CSS pixels.

pub(super) mod arrow;
pub(super) mod cart;
pub(super) mod cart_stack;
pub(super) mod client;
pub(super) mod disc;
pub(super) mod listing;
pub(super) mod note;
pub(super) mod slots;

/// The gap between the parts of one thing, in unscaled CSS pixels.
pub(super) const GAP_SMALL: f64 = 3.0;
/// The gap between two separate things, in unscaled CSS pixels.
pub(super) const GAP: f64 = 6.0;

/// The smallest font size for the pieces that views share, such as carts and notes, in unscaled CSS pixels.
pub(super) const TEXT_SMALL: f64 = 11.0;
pub(super) const TEXT: f64 = 12.0;
pub(super) const TEXT_LARGE: f64 = 13.5;
/// The font size for values in the presenter view, where there is room for it.
pub(super) const TEXT_HUGE: f64 = 16.0;
