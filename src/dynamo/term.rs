//! Leadership terms (Ongaro 2014, section 3.3; leases and log sequence in Elhemali et al., USENIX ATC 2022).
//! A node leads a key once a majority of replicas has promised it a term. Terms are totally ordered, and each
//! belongs to one node. Every copy records the term it was written in, and the later term wins regardless of
//! timestamps.

use super::ids::NodeId;
use std::fmt;

/// A leader's term. The default value marks copies written without a leader.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Term {
    /// The term's number: one more than the highest that its leader had seen.
    pub number: u32,
    pub leader: NodeId,
}

impl Term {
    #[must_use]
    pub(crate) const fn next(self, leader: NodeId) -> Self {
        Self { number: self.number.saturating_add(1), leader }
    }
}

impl fmt::Display for Term {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "term {} of {}", self.number, self.leader)
    }
}
