//! The reasons why a risk can't happen, which justify the answer "No". Each assumes fixed members and settings, no lost
//! disk, and no deletes or expiry. `tests/attack.rs` tries to beat them with random faults.

use super::Risk;
use super::margins::least_replicas;
use super::roles::Roles;
use super::rules::{Conflicts, Rules};
use crate::dynamo::policy::{Policy, Topology};
use crate::dynamo::quorum::level::Level;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Safeguard {
    /// A put's quorum and a get's quorum always share a replica.
    Overlap,
    /// A put's quorum and a get's quorum share a replica, even if all nodes that aren't replicas act as stand-ins.
    FewStandIns,
    /// A get asks a leader that has every saved put.
    Leader,
    EveryReplica,
    /// A get repairs its quorum before it answers, and any two gets share a replica.
    RepairsFirst,
    Siblings,
    NoPutSucceeds,
    NoGetSucceeds,
}

/// Returns the reason why a get is sure to find every acknowledged put, or `None` if it may miss one. Assumes that all
/// clocks are right and that nobody promotes a follower.
pub(crate) fn meets_saved_puts(policy: &Policy, members: usize) -> Option<Safeguard> {
    let quorum = policy.quorum;
    let n = usize::from(quorum.n).min(members);
    let [put, get] = least_replicas(policy, members);
    let overlaps = if quorum.centers.has_any() { quorum.overlap() > 0 } else { put + get > n };
    let overlap = match policy.uses_stand_ins() && members > n {
        true => Safeguard::FewStandIns,
        false => Safeguard::Overlap,
    };
    let asks_leader = quorum.r == Level::Leader;
    match policy.topology {
        _ if !Rules::of(policy).reads_latest() => None,
        Topology::Masterless if overlaps => Some(overlap),
        Topology::SingleLeader if asks_leader => Some(Safeguard::Leader),
        // Semi-sync may give up on the followers.
        Topology::SingleLeader if get == n => Some(overlap),
        // Only a majority outlasts an election.
        Topology::LeaderPerPartition if 2 * put > n && asks_leader => Some(Safeguard::Leader),
        Topology::LeaderPerPartition if 2 * put > n && overlaps => Some(overlap),
        Topology::Masterless | Topology::SingleLeader | Topology::LeaderPerPartition => None,
    }
}

fn reads_are_fresh(policy: &Policy, members: usize) -> Option<Safeguard> {
    let can_fail_over = policy.topology == Topology::SingleLeader && members > 1;
    let trusts_clocks = Rules::of(policy).conflicts == Conflicts::WallClock;
    meets_saved_puts(policy, members).filter(|_| !trusts_clocks && !can_fail_over)
}

fn reads_are_monotonic(policy: &Policy, members: usize) -> Option<Safeguard> {
    let quorum = policy.quorum;
    let (n, [_, get]) = (usize::from(quorum.n).min(members), least_replicas(policy, members));
    if policy.has_leaders() {
        return reads_are_fresh(policy, members).filter(|it| *it == Safeguard::Leader || n == 1);
    }
    // A fast clock's saved put beats a later one, whenever a get first finds it.
    let rules = Rules::of(policy);
    let keeps_order = rules.keeps_every_put() || meets_saved_puts(policy, members).is_some();
    match () {
        () if !rules.reads_latest() || !keeps_order => None,
        () if quorum.r.is_local() && quorum.centers.ids().count() > 1 => None,
        () if get >= n => Some(Safeguard::EveryReplica),
        () if rules.repairs_first && 2 * get > n => Some(Safeguard::RepairsFirst),
        () => None,
    }
}

impl Safeguard {
    pub(super) fn against(risk: Risk, roles: &Roles) -> Option<Self> {
        let (policy, members) = (roles.policy(), roles.walk.len());
        let replicas = roles.replicas().len();
        let is_plain = !policy.has_leaders() && !policy.quorum.centers.has_any();
        let [no_put, no_get] = [policy.quorum.writes(), policy.quorum.reads()]
            .map(|needed| is_plain && usize::from(needed) > replicas);
        match risk {
            Risk::PutFails | Risk::GetFails => None,
            Risk::StaleRead | Risk::BackInTime if no_get => Some(Self::NoGetSucceeds),
            _ if no_put => Some(Self::NoPutSucceeds),
            Risk::StaleRead => reads_are_fresh(policy, members),
            Risk::BackInTime => reads_are_monotonic(policy, members),
            Risk::LostUpdate => Rules::of(policy).keeps_every_put().then_some(Self::Siblings),
            Risk::LostWrite => None,
        }
    }
}
