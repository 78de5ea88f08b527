//! The universe in which nodes live: time, the network and its faults, chance, and the record of
//! what happened. All time and chance come in through here, so that a seed and a list of commands
//! decide a run to the last bit.

mod causes;
pub mod client;
pub mod command;
pub mod faults;
pub mod flight;
pub mod history;
pub mod latency;
pub mod ledger;
pub mod names;
pub mod random;
pub mod setup;
pub mod summary;
pub mod thin;
pub mod trace;
pub mod weather;
pub mod world;

// Released code imports it from here.
pub use crate::lab::pbs;
