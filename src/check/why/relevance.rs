//! Classifies facts by whether they count as causes on their own, or only after a fork confirms them.

use super::{Deciding, Fact, Obstacle};

/// What a fact contributes to an explanation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Contribution {
    /// A node's recorded decision that produced the answer. It always counts as a cause, so no replay has to confirm it.
    /// Replays only look for a change that would have helped.
    Decision,
    /// A recorded event that made, moved or removed the data in question, or delayed the request. It counts as a cause
    /// unless replays that test it show otherwise.
    Link,
    /// A state or an action. It counts as a cause only if a replay with one change confirms it, and is otherwise shown as
    /// background.
    Circumstance,
    /// Background information, like `Circumstance`. These steps are dropped first when an explanation is too long.
    Context,
}

impl Fact {
    #[expect(clippy::too_many_lines, reason = "a table with one arm for each kind")]
    pub(super) fn contribution(&self) -> Contribution {
        match self {
            Self::Decided(step) if step.is_delay() || matches!(step, Deciding::Accepted(_)) => {
                Contribution::Link
            }
            // Stand-ins defeated quorums that overlap.
            Self::NoOverlap { r, w, n } if r.saturating_add(*w) > *n => Contribution::Decision,
            Self::Answered { behind, .. } if behind.is_empty() => Contribution::Context,
            Self::Stored { .. }
            | Self::Confirmed { .. }
            | Self::TooFew { .. }
            | Self::TooFewStandIns { .. }
            | Self::Unconfirmed
            | Self::NotLeader
            | Self::Clocked(_)
            | Self::Suspected(_)
            | Self::Withheld
            | Self::StoppedWaiting
            | Self::WaitedInVain(_)
            | Self::Placement
            | Self::FixedList
            | Self::FullCopies
            | Self::Decided(_)
            | Self::AheadOfLeader(_)
            | Self::Unrepaired { .. }
            | Self::NothingToDelete
            | Self::Uncounted { .. }
            | Self::HintCounted
            | Self::Remembered(_)
            | Self::PendingReplica(_) => Contribution::Decision,
            Self::Unreached { obstacle: Obstacle::Suspected, .. }
            | Self::NoOverlap { .. }
            | Self::Answered { .. }
            | Self::NeverWritten
            | Self::NoReply(_)
            | Self::NotReplica
            | Self::NewReplica
            | Self::EmptyStandIn
            | Self::HintDropped { .. }
            | Self::Concurrent { .. }
            | Self::FalseConflict
            | Self::OlderTimestamp { .. }
            | Self::Overwritten { .. }
            | Self::Ignored
            | Self::Purged
            | Self::Survived
            | Self::Unacknowledged(_)
            | Self::LateHints
            | Self::PromotedWithout(_)
            | Self::OldHint { .. }
            | Self::Refilled { .. }
            | Self::TwoLeaders
            | Self::Deferred
            | Self::Repaired(_)
            | Self::PassedOn
            | Self::Removed(_)
            | Self::Merged(_)
            | Self::Retried(_)
            | Self::Unseen { .. }
            | Self::TtlRanOut { .. }
            | Self::CellsCombined
            | Self::Distant { .. }
            | Self::FewerThanN(_)
            | Self::ChangeUnderWay
            | Self::ChangeWaits
            | Self::Waited { .. }
            | Self::ExtraRounds { .. }
            | Self::ReusedCount(_)
            | Self::Drifted { .. }
            | Self::Leftover
            | Self::HiddenByExpired { .. }
            | Self::CellsOutranked { .. }
            | Self::NotAsked
            | Self::GraceOver { .. }
            | Self::Unmerged { .. }
            | Self::Detached(_)
            | Self::ExpiredByClock(_)
            | Self::ExpiredButKept(_)
            | Self::Truncated { .. }
            | Self::Merging(_)
            | Self::Queue { .. }
            | Self::ElectedWithout(_)
            | Self::ReadMissed { .. }
            | Self::RepairedStandIn { .. }
            | Self::Unnoticed { .. } => Contribution::Link,
            Self::Unreached { .. }
            | Self::Commanded(_)
            | Self::Without(_)
            | Self::OverlappingFaults
            | Self::Unfenced { .. }
            | Self::LeaderOut(_)
            | Self::Elected { .. }
            | Self::NotSent
            | Self::Unmoved
            | Self::Action(..)
            | Self::Actions(_)
            | Self::OverlappingActions(_)
            | Self::NotServing { .. } => Contribution::Circumstance,
            Self::Wrote(_)
            | Self::Acknowledged { .. }
            | Self::Received { .. }
            | Self::Hinted { .. }
            | Self::HintWaits { .. }
            | Self::OwnTimestamp(_)
            | Self::FromLeader { .. }
            | Self::FromFollower { .. }
            | Self::Relayed { .. }
            | Self::ReadBefore(_)
            | Self::KeptAnyway
            | Self::FromCurrentFollower => Contribution::Context,
        }
    }
}
