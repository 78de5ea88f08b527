//! Tests the checkers against published histories, brute-force oracles and handwritten cases. The cases are
//! tables, written in the format of the `notation` module.

mod durability;
mod endings;
mod input;
mod large;
mod linearizability;
mod notation;
mod oracle;
mod regularity;
mod sessions;
