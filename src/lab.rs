//! Experiments over many runs: randomized invariant testing and stale-read probabilities. Shared by the tests
//! and examples.

pub mod pbs;
// The page doesn't run swarm tests.
#[cfg(not(target_arch = "wasm32"))]
pub mod swarm;
#[cfg(test)]
mod tests;
