//! The protocol: ring, clocks, versions, quorums, coordinator, store and hints. The code is pure: it has no
//! network, no randomness and no clock except the `now` passed in. A node takes an input and returns effects,
//! which the simulator performs.
//!
//! Section numbers in these modules refer to DeCandia et al., "Dynamo: Amazon's Highly Available Key-value
//! Store", SOSP 2007.

pub(crate) mod capacity;
pub mod cell;
pub mod clock;
pub mod crdt;
pub(crate) mod data_centers;
pub(crate) mod failure_detector;
pub(crate) mod hash;
pub mod ids;
pub mod intent;
pub mod membership;
pub mod merkle;
pub mod message;
pub mod node;
pub mod note;
pub(crate) mod op_set;
pub mod paxos;
#[cfg(test)]
pub(crate) mod planted;
pub mod policy;
pub(crate) mod precedence;
pub mod quorum;
pub(crate) mod reconcile;
pub mod ring;
pub mod store;
pub mod term;
pub(crate) mod token;
pub mod value;
pub mod version;
pub(crate) mod wall_clock;
