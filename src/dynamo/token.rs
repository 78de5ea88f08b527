//! The key hashes of real systems, one module per system.

pub mod murmur3;
pub mod riak;
