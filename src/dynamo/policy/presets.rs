//! The presets: the rows of the comparison that an engineer of Riak or Cassandra would check first.

use super::fields::DYNAMO;
use super::{
    ActorRule, Boundary, Detector, HintHolder, KeyHash, Placement, Policy, Quorum, QuorumMode,
    ReadContacts, ReadRepair, Repeats, Topology, Versioning,
};
use crate::time::SimDuration;

/// A policy with the name that a scenario gives it.
pub struct Preset {
    /// The name.
    pub name: &'static str,
    /// The policy.
    pub policy: Policy,
}

/// All presets.
pub const PRESETS: [Preset; 5] = [
    Preset { name: "dynamo", policy: DYNAMO },
    Preset { name: "riak", policy: RIAK },
    Preset { name: "cassandra", policy: CASSANDRA },
    Preset { name: "dynamodb", policy: DYNAMODB },
    Preset { name: "mysql", policy: MYSQL },
];

/// Riak 2.1 and later, a bucket of a type with siblings. Its active anti-entropy is on unless an
/// operator turns it off, and starts an exchange every 15 seconds (`riak_kv.schema`: `anti_entropy`
/// is `active`; `anti_entropy_tick`). The paper names no period, and
/// Cassandra's `nodetool repair` is an operator's act: both begin no exchange by themselves.
const RIAK: Policy = Policy {
    hash: KeyHash::Riak,
    repeats: Repeats::Kept,
    placement: Placement::Claim { partitions: 64 },
    actor: ActorRule::NodeEpoch,
    delete_reads: true,
    reaps_tombstones: true,
    tombstone_grace: Some(SimDuration::from_s(3)),
    anti_entropy: Some(SimDuration::from_s(15)),
    ..DYNAMO
};

/// Cassandra at QUORUM, writes by timestamp, strict replicas, hints at the coordinator.
const CASSANDRA: Policy = Policy {
    hash: KeyHash::Murmur3,
    boundary: Boundary::Own,
    virtual_nodes: 16,
    quorum_mode: QuorumMode::Strict,
    versioning: Versioning::LastWriteWins,
    read_repair: ReadRepair::Blocking,
    read_contacts: ReadContacts::Needed,
    digest_reads: true,
    hint_holder: HintHolder::Coordinator,
    hints_count: false,
    max_hint_window: Some(SimDuration::from_s(3 * 3_600)),
    tombstones_expire: true,
    gossip: Some(SimDuration::from_s(1)),
    detector: Detector::Phi,
    tombstone_grace: Some(SimDuration::from_s(864_000)),
    ..DYNAMO
};

/// Today's service, not the paper's store: a leader per partition, whose log orders all writes. Here the
/// leader gives each write a later time-stamp than the one before, whatever its clock shows. What a
/// follower missed waits in that log.
const DYNAMODB: Policy = Policy {
    quorum: Quorum::of(3, 1, 2),
    quorum_mode: QuorumMode::Strict,
    topology: Topology::LeaderPerPartition,
    versioning: Versioning::LastWriteWins,
    read_repair: ReadRepair::None,
    read_contacts: ReadContacts::Needed,
    hint_holder: HintHolder::Coordinator,
    hints_count: false,
    ..DYNAMO
};

/// One leader for all keys, asynchronous replication. A clock says of how many writes of which
/// leader a copy is made, as a set of global transaction identifiers does.
const MYSQL: Policy = Policy {
    quorum: Quorum::of(3, 1, 1),
    quorum_mode: QuorumMode::Strict,
    topology: Topology::SingleLeader,
    versioning: Versioning::VectorClock,
    read_repair: ReadRepair::None,
    read_contacts: ReadContacts::Needed,
    hint_holder: HintHolder::Coordinator,
    hints_count: false,
    ..DYNAMO
};

impl Policy {
    /// The policy of the preset of this name, if there is one.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        PRESETS.into_iter().find(|preset| preset.name == name).map(|preset| preset.policy)
    }

    /// The policy of a new cluster of this preset that people watch. A file that names a preset keeps to
    /// the preset; a new cluster names in its own file what it has otherwise.
    #[must_use]
    pub fn of_new_cluster(name: &str) -> Self {
        let mut policy = Self::named(name).unwrap_or_default();
        if name == "dynamo" {
            // Sections 4.7 and 4.8.1: both are in the paper. It has nodes gossip every second, and gives no
            // period for the comparison of replicas: Riak's is taken.
            policy.gossip = Some(SimDuration::from_s(1));
            policy.anti_entropy = RIAK.anti_entropy;
        }
        policy.watchable()
    }

    /// The same with time to see one leader give up waiting for its followers, which takes ten seconds.
    #[must_use]
    pub fn watchable(self) -> Self {
        match self.topology {
            Topology::SingleLeader => Self { request_timeout: SimDuration::from_s(30), ..self },
            _ => self,
        }
    }
}

impl Default for Policy {
    fn default() -> Self {
        DYNAMO
    }
}
