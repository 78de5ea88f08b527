//! The discrete-event simulator: time, network, faults, randomness and the trace. It is the only source of
//! time and randomness, so a seed and a list of commands fully determine a run.
//!
//! Start with [`history::History`], which applies each [`command::Command`] to a [`world::World`] and can rewind.
//! [`ledger::Ledger`] lists the requests and their results.

mod causes;
pub mod client;
pub mod command;
pub mod faults;
pub(crate) mod fill;
pub mod flight;
pub mod history;
#[doc(hidden)]
pub mod job;
pub(crate) mod key_types;
pub mod latency;
pub mod ledger;
pub(crate) mod letters;
pub mod names;
pub mod network_preset;
pub(crate) mod preview;
#[doc(hidden)]
pub mod random;
pub mod setup;
pub(crate) mod story;
#[doc(hidden)]
pub mod summary;
#[doc(hidden)]
pub mod thin;
pub mod trace;
pub mod traffic;
pub(crate) mod translator;
pub(crate) mod usage;
pub mod world;

// Re-exported for backward compatibility.
pub use crate::lab::pbs;

/// The old name of [`network_preset`], kept because it's a released path.
#[doc(hidden)]
pub mod weather {
    pub use super::network_preset::NetworkPreset as Weather;
}
