//! How many servers can fail under a policy. `tests/it/tolerance.rs` checks the numbers against the engine.

use crate::dynamo::policy::{Policy, Repeats, Topology};
use crate::dynamo::quorum::level::Level;
use crate::scene::Tolerance;

/// Returns the worst case: the leader fails first, then the key's replicas.
pub fn tolerance(policy: &Policy, members: usize) -> Tolerance {
    let quorum = policy.quorum;
    let n = usize::from(quorum.n);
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
        data: quorum.stored().saturating_sub(1).into(),
    }
}
