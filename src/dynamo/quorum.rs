//! Quorum logic (section 4.5): which replicas to contact ([`plan`]), how many must answer ([`level`]), and
//! when a `put` or `get` is complete. These modules only count and decide. They send nothing.

pub(crate) mod centers;
pub(crate) mod counting;
pub(crate) mod get;
pub mod level;
mod limits;
pub mod plan;
pub(crate) mod put;
mod read_repair;
