//! Says what a policy's N, R and W guarantee for reads, and where the real system differs.

use crate::depiction::{LeaderRisk, QuorumVerdict};
use crate::dynamo::policy::{Policy, System, Topology};
use crate::dynamo::quorum::level::Level;
use crate::text::page::workbench::{FOLLOWERS_CAN_LAG, RIAK_LOWERS_DW};

/// Returns what a read is guaranteed to see.
pub fn verdict(policy: &Policy) -> QuorumVerdict {
    let quorum = policy.quorum;
    if quorum.counts_by_center() {
        let locally = quorum.centers.ids().all(|center| quorum.overlap_between(center, center) > 0);
        return QuorumVerdict::ByDataCenter { locally, everywhere: quorum.overlap() > 0 };
    }
    match (leader_risk(policy), quorum.overlap()) {
        (Some(risk), _) if quorum.r == Level::Leader => QuorumVerdict::LeaderReads { risk },
        (Some(_), 0) => QuorumVerdict::FollowerReads,
        (Some(risk), by) => QuorumVerdict::LeaderOverlap { by, risk },
        (None, 0) => QuorumVerdict::Gap,
        (None, by) if policy.uses_stand_ins() => QuorumVerdict::SloppyOverlap { by },
        (None, by) => QuorumVerdict::Overlap { by },
    }
}

/// Returns a note on how the real system differs from the simulation at this policy's W, or `None` if it doesn't differ.
pub(crate) fn caveat(preset: &str, policy: &Policy) -> Option<&'static str> {
    let (stored, n) = (policy.quorum.stored(), policy.quorum.n);
    match (System::named(preset), policy.topology) {
        // One copy is a majority, and has no followers.
        _ if n == 1 => None,
        (_, Topology::SingleLeader) if stored >= n => Some(FOLLOWERS_CAN_LAG),
        (Some(System::Riak), Topology::Masterless) if stored == 1 => Some(RIAK_LOWERS_DW),
        _ => None,
    }
}

/// Returns the main risk of a policy with leaders: an outage, a failover or a semi-synchronous time-out. `None` without
/// leaders.
fn leader_risk(policy: &Policy) -> Option<LeaderRisk> {
    let (stored, n) = (policy.quorum.stored(), policy.quorum.n);
    match policy.topology {
        Topology::Masterless => None,
        Topology::SingleLeader if stored > 1 && policy.semi_sync_timeout.is_some() => {
            Some(LeaderRisk::SemiSyncTimeout)
        }
        Topology::LeaderPerPartition if stored > n / 2 => Some(LeaderRisk::Outage),
        Topology::SingleLeader if stored >= n => Some(LeaderRisk::Outage),
        Topology::SingleLeader | Topology::LeaderPerPartition => Some(LeaderRisk::Failover),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dynamo::policy::Quorum;

    #[test]
    fn a_caveat_needs_its_system_and_its_quorum() {
        let with_dw = |dw| Quorum { dw: Some(dw), ..Quorum::of(3, 2, 1) };
        let cases = [
            ("riak", Quorum::of(3, 2, 1), Some(RIAK_LOWERS_DW)),
            ("riak", with_dw(Level::Count(1)), Some(RIAK_LOWERS_DW)),
            ("riak", with_dw(Level::Quorum), None),
            ("riak", Quorum::of(3, 2, 2), None),
            ("riak", Quorum::of(1, 1, 1), None),
            ("dynamo", Quorum::of(3, 2, 1), None),
            ("mysql", Quorum::of(3, 1, 3), Some(FOLLOWERS_CAN_LAG)),
            ("mysql", Quorum::of(3, 1, 2), None),
            ("mysql", Quorum::of(1, 1, 1), None),
            ("dynamodb", Quorum::of(3, 1, 3), None),
        ];
        for (preset, quorum, expected) in cases {
            let policy = Policy { quorum, ..Policy::named(preset).expect("a preset") };
            assert_eq!(caveat(preset, &policy), expected, "{preset}: {quorum:?}");
        }
    }
}
