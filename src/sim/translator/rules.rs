//! Decides which of the user's settings carry over to another system. What makes a system what it is, such as
//! its way of resolving conflicts, never does.

use super::Incompatibility;
use crate::checked::saturate;
use crate::dynamo::node::Cluster;
use crate::dynamo::policy::{Knob, KnobValue, Policy, QuorumCount, ReadRepair, System, Topology};
use crate::dynamo::quorum::level::Level;
use crate::sim::setup::Network;

#[derive(Debug)]
pub(crate) struct Rules {
    /// The settings of the original run's preset, in two forms: as a scenario file defines them, and as the page creates
    /// them.
    source: [Policy; 2],
    /// The target system's default policy, such as Cassandra's when a Dynamo run is replayed on Cassandra.
    target: Policy,
    /// Whether the system being replayed on accepts an N above the number of nodes.
    has_keyspace: bool,
}

impl Rules {
    pub fn new(source: &str, target: &str) -> Self {
        Self {
            source: [Policy::named(source).unwrap_or_default(), Policy::of_new_cluster(source)],
            target: Policy::of_new_cluster(target),
            has_keyspace: System::named(target).is_some_and(System::has_keyspace),
        }
    }

    /// Returns the initial policy for replaying a run on the other system. `start` is the original run's initial policy.
    /// The result places tokens and keys as `start` does, so that the same faults hit the same replicas.
    pub fn start(
        &self,
        start: &Policy,
        nodes: usize,
        incompatibilities: &mut Vec<Incompatibility>,
    ) -> Policy {
        let most = saturate::<u8>(nodes);
        let mut usual = self.source[0].clone();
        usual.quorum = usual.quorum.at_most(most);
        for knob in Knob::ALL {
            let value = knob.value(start);
            if self.is_usual(*knob, value) {
                knob.set(&mut usual, value);
            }
        }
        let Policy { placement, hash, boundary, virtual_nodes, .. } = *start;
        let quorum = self.target.quorum.at_most(most);
        let mut policy =
            Policy { placement, hash, boundary, virtual_nodes, quorum, ..self.target.clone() };
        policy.count_replicas(nodes);
        self.carry(&usual, start, policy, nodes, incompatibilities)
    }

    /// Returns `policy` with the changes from `before` to `after`, for a cluster of `nodes` nodes. Changes that don't
    /// fit go to `incompatibilities`.
    pub(super) fn carry(
        &self,
        before: &Policy,
        after: &Policy,
        mut policy: Policy,
        nodes: usize,
        incompatibilities: &mut Vec<Incompatibility>,
    ) -> Policy {
        policy.capacity = after.capacity;
        for &knob in Knob::ALL {
            let value = knob.value(after);
            if value == knob.value(before) || value == knob.value(&policy) {
                continue;
            }
            match self.value(knob, value) {
                Some(value) => knob.set(&mut policy, value),
                None => incompatibilities.push(Incompatibility::Rule(knob, value)),
            }
        }
        let n = after.quorum.n;
        if n != before.quorum.n && n != policy.quorum.n && after.topology != Topology::SingleLeader
        {
            match self.target.has_leaders() {
                true => incompatibilities.push(Incompatibility::Replicas(n)),
                false if usize::from(n) > nodes && !self.has_keyspace => {
                    incompatibilities.push(Incompatibility::MoreReplicasThanNodes(n));
                }
                false => policy.quorum.n = n,
            }
        }
        let n = policy.quorum.n;
        for count in QuorumCount::ALL {
            let level = count.level(after.quorum);
            if level != count.level(before.quorum) {
                let is_too_many = |level| matches!(level, Level::Count(count) if count > n);
                match level.filter(|level| is_too_many(*level) || !self.offers(count, *level, n)) {
                    Some(level) => incompatibilities.push(Incompatibility::Count(count, level)),
                    None => count.set(&mut policy.quorum, level),
                }
            }
            // A lower N can leave the system's own R or W out of range.
            if let Some(Level::Count(now)) = count.level(policy.quorum)
                && !self.target.has_leaders()
            {
                count.set(&mut policy.quorum, Some(Level::Count(now.min(n))));
            }
        }
        policy
    }

    /// Returns true if the system being replayed on lets its users set `count`, such as R or W, to `level`.
    /// docs/reference/systems.md has the sources.
    pub(super) fn offers(&self, count: QuorumCount, level: Level, n: u8) -> bool {
        let target = &self.target;
        match (count, level, target.topology) {
            (QuorumCount::R, Level::Leader, _) => target.has_leaders(),
            (QuorumCount::R, ..) => !target.has_leaders() || level.of(n) == 1,
            (QuorumCount::W, Level::Any, _) => !target.has_leaders() && !target.uses_stand_ins(),
            (QuorumCount::W, _, Topology::LeaderPerPartition) => level.of(n) == Level::Quorum.of(n),
            (QuorumCount::W, ..) => true,
            _ => target.uses_stand_ins(),
        }
    }

    fn is_usual(&self, knob: Knob, value: KnobValue) -> bool {
        self.source.iter().any(|usual| knob.value(usual) == value)
    }

    /// Translates a setting's `value` to the system that the run is replayed on. Returns `None` if that system has no such
    /// choice.
    fn value(&self, knob: Knob, value: KnobValue) -> Option<KnobValue> {
        let target = &self.target;
        let has_choice = match knob {
            Knob::RequestTimeout
            | Knob::ReplicaTimeout
            | Knob::ConnectTimeout
            | Knob::ClientRetry
            | Knob::Suspicion
            | Knob::MerkleTree
            | Knob::HandoffEvery => true,
            Knob::HintedHandoff | Knob::AntiEntropy | Knob::Gossip | Knob::TombstoneGrace => {
                !target.has_leaders()
            }
            Knob::NotfoundOk | Knob::BasicQuorum | Knob::ClockLimit => target.uses_stand_ins(),
            Knob::MaxHintWindow => target.max_hint_window.is_some(),
            Knob::SemiSyncTimeout => target.topology == Topology::SingleLeader,
            Knob::QuorumMode => return target.uses_stand_ins().then_some(value),
            // Each system repairs in its own way, or not at all.
            Knob::ReadRepair => {
                let off =
                    knob.value(&Policy { read_repair: ReadRepair::None, ..Policy::default() });
                if value == off || value == knob.value(target) {
                    return Some(value);
                }
                !target.has_leaders() && self.is_usual(knob, value)
            }
            _ => false,
        };
        // Going back to one system's default means going back to the other's.
        let is_reset = value == knob.value(&self.source[1]);
        has_choice.then(|| if is_reset { knob.value(target) } else { value })
    }
}

/// Returns the network `now` with the fields that changed from `before` to `after`.
pub(crate) fn carry_network(before: &Network, after: &Network, now: &Network) -> Network {
    fn field<T: Clone + PartialEq>(before: &T, after: &T, now: &T) -> T {
        if before == after { now.clone() } else { after.clone() }
    }
    let Network { latency, client_latency, remote_latency, loss, duplicate } = after;
    Network {
        latency: field(&before.latency, latency, &now.latency),
        client_latency: field(&before.client_latency, client_latency, &now.client_latency),
        remote_latency: field(&before.remote_latency, remote_latency, &now.remote_latency),
        loss: field(&before.loss, loss, &now.loss),
        duplicate: field(&before.duplicate, duplicate, &now.duplicate),
    }
}

/// Applies the changes between the policies `before` and `after` to the policy of `other`, and returns the result. `other`
/// is a cluster of the same system. `members` is the node count of the cluster that was changed first.
pub(crate) fn carry_changes(
    (before, members): (&Policy, usize),
    after: &Policy,
    other: &Cluster,
) -> Policy {
    let (now, nodes) = (&other.policy, other.view.members.len());
    let has_other_size = nodes != members;
    let mut policy = after.clone();
    if before != now {
        policy = now.clone();
        for knob in Knob::ALL.iter().filter(|it| it.value(before) != it.value(after)) {
            knob.set(&mut policy, knob.value(after));
        }
        for count in QuorumCount::ALL
            .into_iter()
            .filter(|it| it.level(before.quorum) != it.level(after.quorum))
        {
            count.set(&mut policy.quorum, count.level(after.quorum));
        }
        if before.capacity != after.capacity {
            policy.capacity = after.capacity;
        }
        if before.quorum.n != after.quorum.n && policy.topology != Topology::SingleLeader {
            policy.quorum.n = after.quorum.n;
        }
    }
    // Cassandra's N may exceed the number of nodes, but no edit makes it so.
    if before != now || has_other_size {
        let most = saturate::<u8>(nodes).max(now.quorum.n);
        policy.quorum = policy.quorum.at_most(policy.quorum.n.min(most));
    }
    policy
}
