//! Opening, sharing and storing runs, and swapping one for another.

pub(super) mod open;
mod place;
mod shelf;
