//! What a policy guarantees, and how many servers can fail under it. `tests/it/tolerance.rs` checks both
//! against the engine.

mod places;

use crate::dynamo::policy::{Policy, Repeats, System, Topology};
use crate::dynamo::quorum::level::Level;
use crate::scene::{LeaderRisk, Outages, QuorumVerdict, Tolerance};
use crate::sim::world::World;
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

/// Returns how the real system differs from the simulated one at this policy's W, if it does.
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

/// Returns the weakest point of a policy with leaders.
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

/// Returns the worst case for the current members, and for a client in any data center.
pub(super) fn tolerance_of(world: &World) -> (Tolerance, [Outages; 2]) {
    let cluster = world.cluster();
    let (policy, members) = (&cluster.policy, &cluster.view.members);
    let quorum = policy.quorum;
    let Some(all) = &cluster.data_centers else {
        let outages = |needed: u8| Outages {
            lacks_nodes: members.len() < needed.min(quorum.n).into(),
            ..Outages::default()
        };
        return (
            tolerance(policy, members.len()),
            [outages(quorum.writes()), outages(quorum.reads())],
        );
    };
    let (writes, of_writes) = places::spare(all, members, policy, quorum.w);
    let (reads, of_reads) = places::spare(all, members, policy, quorum.r);
    let stored = quorum.centers.ids().map(|center| quorum.at(center).stored()).min().unwrap_or(0);
    (Tolerance { writes, reads, data: stored.saturating_sub(1).into() }, [of_writes, of_reads])
}

/// Returns the worst case: the leader fails first, then the key's replicas.
pub fn tolerance(policy: &Policy, members: usize) -> Tolerance {
    let quorum = policy.quorum;
    let n = usize::from(quorum.n).min(members);
    let spare = |needed: u8, others_count: bool, primaries: Option<Level>| {
        let needed = usize::from(needed.max(1));
        let spare = match (others_count, policy.repeats) {
            (false, _) => n.saturating_sub(needed),
            (true, Repeats::Skipped) => members.saturating_sub(needed),
            // In Riak, one server can stand in for all replicas.
            (true, Repeats::Kept) => members.saturating_sub(1),
        };
        primaries.map_or(spare, |level| spare.min(n.saturating_sub(level.of(quorum.n).into())))
    };
    let is_sloppy = policy.uses_stand_ins();
    let is_hint_enough = quorum.stored() == 0 && policy.hinted_handoff;
    let writes =
        spare(quorum.writes(), is_sloppy && policy.hints_count || is_hint_enough, quorum.pw);
    let reads = spare(quorum.reads(), is_sloppy, quorum.pr);
    let with_leader = match policy.topology {
        Topology::Masterless => usize::MAX,
        // Failover is manual.
        Topology::SingleLeader => 0,
        // An election needs a majority.
        Topology::LeaderPerPartition => n.saturating_sub(1) / 2,
    };
    Tolerance {
        writes: writes.min(with_leader),
        reads: if quorum.r == Level::Leader { reads.min(with_leader) } else { reads },
        data: match leader_risk(policy) {
            Some(LeaderRisk::SemiSyncTimeout) => 0,
            _ => quorum.stored().saturating_sub(1).into(),
        },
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
