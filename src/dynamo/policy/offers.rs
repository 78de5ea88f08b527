//! Which requests a system accepts besides plain puts, gets and deletes.

use super::{Policy, Versioning};
use std::fmt;

/// A system's optional requests. Any leader can check a condition, so that needs no entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Offers {
    /// Conditional puts and serial reads through Paxos (Cassandra's lightweight transactions).
    pub(crate) paxos: bool,
}

impl Offers {
    pub(crate) const NONE: Self = Self { paxos: false };
}

/// Prints nothing, because what a system offers doesn't change the runs that don't ask for it.
impl fmt::Display for Offers {
    fn fmt(&self, _: &mut fmt::Formatter<'_>) -> fmt::Result {
        Ok(())
    }
}

impl Policy {
    /// Returns true if conditional puts and serial reads go through Paxos. Its ballots become timestamps, and
    /// only a key's own replicas can vote.
    pub(crate) fn runs_paxos(&self) -> bool {
        self.offers.paxos
            && self.versioning == Versioning::LastWriteWins
            && !self.has_leaders()
            && !self.uses_stand_ins()
    }

    pub(crate) fn checks_conditions(&self) -> bool {
        self.has_leaders() || self.runs_paxos()
    }
}
