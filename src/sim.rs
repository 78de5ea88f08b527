//! The discrete-event simulator: time, network, faults, randomness and the trace. It is the only source of
//! time and randomness, so a seed and a list of commands fully determine a run.
//!
//! Start with [`history::History`], which applies each [`command::Command`] to a [`world::World`] and can rewind.
//! `ledger::Ledger` lists the requests and their results.

mod causes;
pub(crate) mod client;
pub mod command;
pub mod faults;
pub(crate) mod fill;
pub mod flight;
pub mod history;
pub mod job;
pub(crate) mod key_types;
pub mod latency;
pub(crate) mod ledger;
pub(crate) mod letters;
pub mod names;
pub(crate) mod network_preset;
pub(crate) mod positions;
pub(crate) mod preview;
pub(crate) mod random;
pub mod setup;
pub(crate) mod story;
pub mod summary;
pub(crate) mod thin;
pub mod trace;
pub mod traffic;
pub(crate) mod translator;
pub(crate) mod usage;
pub mod world;
