//! The fewest nodes down that fail a request, and the fewest lost disks that erase a saved put. These are lower
//! bounds from counting. An answer states one only if its example reaches it.

use super::Cause;
use super::places::{self, Outages};
use crate::dynamo::policy::{Policy, Repeats, Topology};
use crate::dynamo::quorum::level::Level;
use crate::sim::world::World;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Margins {
    /// How many nodes can be down while a put still succeeds. It assumes that the leader fails first, and then the
    /// key's replicas.
    pub puts: usize,
    /// How many nodes can be down while a get still succeeds.
    pub gets: usize,
    /// The minimum number of disks that hold an acknowledged put.
    pub disks: usize,
    /// How many racks and data centers can fail, as `[for puts, for gets]`.
    pub outages: [Outages; 2],
    /// The rules that limit how many nodes can be down, as `[for puts, for gets]`.
    pub causes: [Cause; 2],
}

/// How many nodes can be down while a request still succeeds, and the reason why it fails if one more is down.
pub(super) type Spare = (usize, Cause);

/// Returns true if a put succeeds once any node has a hint for it.
pub(super) fn is_hint_enough(policy: &Policy) -> bool {
    policy.quorum.stored() == 0 && policy.quorum.pw.is_none() && policy.keeps_hints()
}

impl Margins {
    /// Computes how many failures the cluster's current members tolerate. With data centers, it takes the worst case over
    /// the data centers that a client could be in.
    pub fn of(world: &World) -> Self {
        let cluster = world.cluster();
        let (policy, members) = (&cluster.policy, &cluster.view.members);
        let quorum = policy.quorum;
        let Some(all) = &cluster.data_centers else {
            let outages = [quorum.writes(), quorum.reads()].map(|needed| Outages {
                lacks_nodes: members.len() < needed.min(quorum.n).into(),
                ..Outages::default()
            });
            let spare = spare_nodes(policy, members.len());
            return Self::new(spare, disks(policy, members.len()), outages);
        };
        let (puts, of_puts) = places::spare(all, members, policy, quorum.w);
        let (gets, of_gets) = places::spare(all, members, policy, quorum.r);
        let stored = quorum.centers.ids().map(|center| quorum.at(center).stored()).min();
        Self::new([puts, gets], stored.unwrap_or(0).max(1).into(), [of_puts, of_gets])
    }

    const fn new([puts, gets]: [Spare; 2], disks: usize, outages: [Outages; 2]) -> Self {
        Self { puts: puts.0, gets: gets.0, disks, outages, causes: [puts.1, gets.1] }
    }
}

/// Returns the limit that tolerates fewer nodes down, or `first` if they are equal.
fn tighter(first: Spare, second: Option<Spare>) -> Spare {
    second.filter(|it| it.0 < first.0).unwrap_or(first)
}

/// Returns how many "not found" answers end a get, or `None` if such answers count toward R.
fn not_found_limit(policy: &Policy) -> Option<u8> {
    let quorum = policy.quorum;
    let needed = quorum.reads().max(quorum.pr.map_or(0, |it| it.of(quorum.n)));
    let limit = quorum.n.saturating_sub(needed).saturating_add(1);
    let most = if policy.basic_quorum { Level::Quorum.of(quorum.n) } else { quorum.n };
    (!policy.notfound_ok).then_some(limit.min(most))
}

/// Returns how many nodes can be down while a request still succeeds, as `[for puts, for gets]`.
fn spare_nodes(policy: &Policy, members: usize) -> [Spare; 2] {
    if members <= 1 {
        return [(0, Cause::OnlyNode); 2];
    }
    let quorum = policy.quorum;
    let n = usize::from(quorum.n).min(members);
    let spare = |needed: u8, others_count: bool, primaries: Option<Level>| {
        let needed = usize::from(needed.max(1));
        let answers = match policy.repeats {
            // In Riak, one server can stand in for all replicas.
            Repeats::Kept if others_count && needed > 1 => (members - 1, Cause::NodeCountsTwice),
            _ if others_count && members > n => {
                (members.saturating_sub(needed), Cause::TooFewNodes { needed, of: members })
            }
            _ => (n.saturating_sub(needed), Cause::TooFewReplicas { needed, of: n }),
        };
        let primaries = primaries.map(|level| usize::from(level.of(quorum.n)));
        let own = |needed| (n.saturating_sub(needed), Cause::TooFewPrimaries { needed, of: n });
        tighter(answers, primaries.filter(|it| *it > 0).map(own))
    };
    let is_sloppy = policy.uses_stand_ins();
    let puts = match is_hint_enough(policy) && members > n {
        true => (members - 1, Cause::NoHintHolder { replicas: n }),
        false => spare(quorum.writes(), is_sloppy && policy.hints_count, quorum.pw),
    };
    let gets = spare(quorum.reads(), is_sloppy, quorum.pr);
    let leader = match policy.topology {
        Topology::Masterless => {
            let missing = not_found_limit(policy).map(|needed| {
                (spare(needed, is_sloppy, None).0, Cause::TooFewNotFound(needed.into()))
            });
            return [puts, tighter(gets, missing)];
        }
        // Failover is manual.
        Topology::SingleLeader => (0, Cause::NoLeader),
        // An election needs a majority.
        Topology::LeaderPerPartition => (n.saturating_sub(1) / 2, Cause::NoMajority),
    };
    let gets = if quorum.r == Level::Leader { tighter(leader, Some(gets)) } else { gets };
    [tighter(leader, Some(puts)), gets]
}

/// Returns how many of a quorum's answers can come from stand-ins.
fn stand_ins(policy: &Policy, members: usize) -> usize {
    match policy.stand_ins() {
        Some(Repeats::Kept) if members > 1 => usize::MAX,
        Some(_) => members.saturating_sub(policy.quorum.n.into()),
        None => 0,
    }
}

/// Returns the fewest of the key's own replicas (not stand-ins) that a quorum can contain, as `[for puts, for gets]`.
pub(super) fn least_replicas(policy: &Policy, members: usize) -> [usize; 2] {
    let (quorum, stand_ins) = (policy.quorum, stand_ins(policy, members));
    let least = |needed: u8, stand_ins: usize, primaries: Option<Level>| {
        let primaries = primaries.map_or(0, |level| level.of(quorum.n));
        usize::from(needed).saturating_sub(stand_ins).max(primaries.into())
    };
    [
        least(quorum.stored(), if policy.hints_count { stand_ins } else { 0 }, quorum.pw),
        least(quorum.reads(), stand_ins, quorum.pr),
    ]
}

fn disks(policy: &Policy, members: usize) -> usize {
    if policy.topology == Topology::SingleLeader && policy.semi_sync_timeout.is_some() {
        return 1;
    }
    // After handoff, a stand-in's copy may be one that counted already. Only the coordinator's own can't be.
    let has_own = policy.stores_first() && policy.stand_ins() != Some(Repeats::Kept);
    let distinct = if has_own { policy.quorum.stored().min(2) } else { 1 };
    least_replicas(policy, members)[0].max(distinct.max(1).into())
}
