//! Experiments over many runs: randomized invariant testing and stale-read probabilities. Shared by the tests
//! and examples.

#[cfg(test)]
mod frontier_tests;
#[cfg(test)]
mod ladder_tests;
pub mod pbs;
// The page doesn't run swarm tests.
#[cfg(not(target_arch = "wasm32"))]
pub mod swarm;
#[cfg(test)]
mod traffic_tests;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod truth_tests;
#[cfg(test)]
mod why_tests;
