//! Decides which of two versions wins, using the replicas' reconciliation rules. The stage, the log and the
//! counts all rely on this module.

use super::clock::Relation;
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
