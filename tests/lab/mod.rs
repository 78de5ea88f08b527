//! Experiments over many runs: randomized invariant testing and stale-read probabilities.

pub mod pbs;
pub mod swarm;
#[cfg(test)]
mod tests;
