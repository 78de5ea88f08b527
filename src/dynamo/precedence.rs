//! Decides which of two versions wins, using the replicas' reconciliation rules. The stage, the log and the
//! counts all rely on this module.

use super::clock::{Dot, Relation};
use super::ids::NodeId;
use super::policy::Versioning;
use super::reconcile;
use super::version::{Record, Version};

/// Returns true if merging the two versions keeps nothing of `other`. Always false with last-arrival-wins.
pub fn replaces(versioning: Versioning, one: &Version, other: &Version) -> bool {
    match versioning {
        Versioning::VectorClock | Versioning::DottedVersionVector | Versioning::ClockPerVersion => {
            one.relation(other, versioning) == Some(Relation::After)
        }
        Versioning::LastWriteWins => {
            let [one, other] = [one, other].map(|version| Record::single(version.clone()));
            let both = reconcile::merge(versioning, &one, &other);
            both.same_as(&one) && !both.same_as(&other)
        }
        Versioning::LastArrivalWins => false,
    }
}

/// A version that a read left out, although the textbook's rule would return it: no returned version's clock descends from
/// its clock. With dotted version vectors, a copy has a clock of its own, which can outlast what truncation or a narrow
/// context left in its versions' clocks.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Remembered<'a> {
    pub version: &'a Version,
    /// The node whose copy had seen the version, and had replaced it.
    pub by: NodeId,
}

/// Finds a version among a read's `answers` that only a copy's clock kept out of its `result`.
pub(crate) fn remembered<'a>(
    versioning: Versioning,
    answers: &[(NodeId, &'a Record)],
    result: &Record,
) -> Option<Remembered<'a>> {
    if versioning != Versioning::DottedVersionVector || result.crdt.is_some() {
        return None;
    }
    answers.iter().flat_map(|(_, copy)| &copy.siblings).find_map(|version| {
        let (dot, clock) = (version.dot?, version.clock());
        if result.siblings.iter().any(|it| it.clock().descends(&clock)) {
            return None;
        }
        let (by, _) = answers.iter().find(|(_, copy)| has_replaced(copy, dot))?;
        Some(Remembered { version, by: *by })
    })
}

/// Returns true if a copy has seen the write `dot`, and no longer holds its version.
pub(crate) fn has_replaced(copy: &Record, dot: Dot) -> bool {
    copy.clock.contains(dot) && copy.siblings.iter().all(|it| it.dot != Some(dot))
}
