//! Experiments over many runs: random clusters with the promises they must keep, and the
//! probability of a stale read. Tests and programs share them.

pub mod pbs;
// The page runs no swarm, so its build leaves this out.
#[cfg(not(target_arch = "wasm32"))]
pub mod swarm;
