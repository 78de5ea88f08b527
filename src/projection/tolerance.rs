//! How many servers can fail under a policy. `tests/it/tolerance.rs` checks the numbers against the engine.

use crate::dynamo::policy::{Policy, QuorumMode, Topology};
use crate::dynamo::quorum::level::Level;
use crate::scene::Tolerance;

/// Returns the worst case: the leader fails first, then the key's replicas.
pub fn tolerance(policy: &Policy, members: usize) -> Tolerance {
    let quorum = policy.quorum;
    let n = usize::from(quorum.n);
    let spare = |pool: usize, needed: u8, primaries: Option<Level>| {
        let of_primaries = primaries.map(|level| n.saturating_sub(level.of(quorum.n).into()));
        pool.saturating_sub(needed.max(1).into()).min(of_primaries.unwrap_or(usize::MAX))
    };
    let is_sloppy = policy.quorum_mode == QuorumMode::Sloppy && !policy.has_leaders();
    let is_hint_enough = quorum.stored() == 0 && policy.hinted_handoff;
    let writers = if is_sloppy && policy.hints_count || is_hint_enough { members } else { n };
    let writes = spare(writers, quorum.writes(), quorum.pw);
    let reads = spare(if is_sloppy { members } else { n }, quorum.reads(), quorum.pr);
    let with_leader = match policy.topology {
        Topology::Masterless => usize::MAX,
        // Only an operator promotes a follower.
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
