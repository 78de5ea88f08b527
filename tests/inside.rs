//! The tests that use the crate's private items. `src/lib.rs` compiles them as its unit tests, so that the library needs
//! nothing public for their sake. Select them by folder, as in `cargo test --lib swarm::`.

mod checkers;
mod it;
mod manual;
#[path = "shared/scenarios.rs"]
pub(crate) mod scenarios;
#[path = "shared/scripts.rs"]
mod scripts;
mod small_scope;
#[path = "shared/snapshot.rs"]
mod snapshot;
mod swarm;
mod vectors;
#[cfg(feature = "workloads")]
mod why_time;
