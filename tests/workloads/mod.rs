//! The work that `benches` measures, where it needs private items. Only the feature `workloads` compiles it into the
//! library.

pub mod checkers;
pub mod page;
pub mod puts;
pub mod seek;
pub mod traffic;
