//! Opening, sharing and storing runs, and swapping one for another.

mod export;
pub(super) mod figure;
pub(super) mod hand_written;
pub(super) mod open;
mod place;
mod shelf;
