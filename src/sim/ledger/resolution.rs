//! How a store decides between two writes to one key.

use crate::dynamo::crdt::counter::CounterRule;
use crate::dynamo::policy::{Policy, Versioning};
use crate::dynamo::version::{Record, Version};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Resolution {
    /// Vector clocks keep concurrent writes as siblings.
    Siblings,
    Timestamp,
    /// Each replica keeps the write that reaches it last.
    Arrival,
    /// A leader puts the writes in order, regardless of any clocks or timestamps on the copies.
    Leader,
}

impl Resolution {
    pub(crate) fn of_policy(policy: &Policy) -> Self {
        match policy.versioning {
            _ if policy.has_leaders() => Self::Leader,
            Versioning::VectorClock
            | Versioning::DottedVersionVector
            | Versioning::ClockPerVersion => Self::Siblings,
            Versioning::LastWriteWins => Self::Timestamp,
            Versioning::LastArrivalWins => Self::Arrival,
        }
    }

    /// Infers how conflicts are resolved from the copy that a coordinator created. It doesn't use the policy, which can
    /// change during a run.
    pub(super) fn of_write(copy: &Record, version: &Version) -> Self {
        let counter = copy.crdt.as_ref().and_then(|state| state.counter());
        match version {
            _ if copy.taken.is_some() => Self::Leader,
            // Nothing conflicts in a set or a counter, but each system keeps its own terms.
            _ if counter.is_some_and(|it| it.rule() == CounterRule::HigherVersion) => {
                Self::Timestamp
            }
            _ if copy.crdt.is_some() => Self::Siblings,
            Version { dot: Some(_), .. } => Self::Siblings,
            Version { row: Some(_), .. } => Self::Timestamp,
            _ => Self::Arrival,
        }
    }
}
