//! Which requests a system accepts besides plain puts, gets and deletes.

use super::{Policy, Topology, Versioning};
use crate::dynamo::crdt::DataType;
use crate::dynamo::crdt::counter::CounterRule;
use std::fmt;

/// The optional kinds of request that a system supports. Conditional puts through a leader aren't listed, because any
/// leader can check a condition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Offers {
    /// Conditional puts and serial reads through Paxos (Cassandra's lightweight transactions).
    pub(crate) paxos: bool,
    /// Add-wins sets.
    pub(crate) sets: bool,
    pub(crate) counters: Option<CounterRule>,
    /// Puts from a driver whose timestamps only rise.
    pub(crate) rising_timestamps: bool,
}

impl Offers {
    pub(crate) const NONE: Self =
        Self { paxos: false, sets: false, counters: None, rising_timestamps: false };
}

/// Prints nothing, because the kinds of request that a system supports don't affect a run that doesn't use them.
impl fmt::Display for Offers {
    fn fmt(&self, _: &mut fmt::Formatter<'_>) -> fmt::Result {
        Ok(())
    }
}

impl Policy {
    /// Returns the rule by which the cluster updates counters, or `None` if it doesn't support counters.
    pub(crate) fn counter_rule(&self) -> Option<CounterRule> {
        if self.clients_ask_replicas() {
            return None;
        }
        let rule = self.offers.counters?;
        match self.topology {
            Topology::Masterless if rule == CounterRule::Leader => None,
            Topology::Masterless => Some(rule),
            Topology::LeaderPerPartition => Some(CounterRule::Leader),
            Topology::SingleLeader => None,
        }
    }

    fn any_node_coordinates(&self) -> bool {
        !self.has_leaders() && !self.clients_ask_replicas()
    }

    pub(crate) fn offers_type(&self, data_type: DataType) -> bool {
        match data_type {
            DataType::Plain => true,
            DataType::Set => self.offers.sets && self.any_node_coordinates(),
            DataType::Counter => self.counter_rule().is_some(),
        }
    }

    /// Returns true if conditional puts and serial reads go through Paxos. That needs last write wins, because ballots
    /// become timestamps, and no stand-ins, because only a key's own replicas can vote.
    pub(crate) fn runs_paxos(&self) -> bool {
        self.offers.paxos
            && self.versioning == Versioning::LastWriteWins
            && self.any_node_coordinates()
            && !self.uses_stand_ins()
    }

    /// Returns true if a client's timestamps keep rising when its clock is set back, as with Cassandra's drivers.
    pub(crate) fn has_rising_client_timestamps(&self) -> bool {
        self.offers.rising_timestamps && self.versioning == Versioning::LastWriteWins
    }

    pub(crate) fn checks_conditions(&self) -> bool {
        self.has_leaders() || self.runs_paxos()
    }
}
