//! Preset policies for the Dynamo paper, Riak, Cassandra, DynamoDB and MySQL.

use super::fields::DYNAMO;
use super::{
    ActorRule, Boundary, Detector, HintHolder, KeyHash, Knob, KnobValue, Offers, Placement, Policy,
    Quorum, QuorumMode, ReadContacts, ReadRepair, Repeats, Topology, TreeShape, Versioning,
};
use crate::dynamo::crdt::counter::CounterRule;
use crate::time::SimDuration;

/// A policy and its name in scenario files.
pub struct Preset {
    pub name: &'static str,
    pub policy: Policy,
}

/// The system that a preset models. Code that differs by preset matches on this, never on a name.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum System {
    #[default]
    Dynamo,
    Riak,
    Cassandra,
    DynamoDb,
    MySql,
}

impl System {
    const ALL: [Self; PRESETS.len()] =
        [Self::Dynamo, Self::Riak, Self::Cassandra, Self::DynamoDb, Self::MySql];

    /// Looks up a system by its preset's name.
    pub(crate) fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|system| system.name() == name)
    }

    /// Returns the preset's name in scenario files.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Dynamo => "dynamo",
            Self::Riak => "riak",
            Self::Cassandra => "cassandra",
            Self::DynamoDb => "dynamodb",
            Self::MySql => "mysql",
        }
    }

    /// Returns true if replication is set as in a Cassandra keyspace: per data center, and regardless of how
    /// many nodes there are.
    pub(crate) const fn has_keyspace(self) -> bool {
        matches!(self, Self::Cassandra)
    }

    /// Returns true if the real system's gets wait for a majority unless they're told otherwise, whatever N is. Riak's buckets
    /// default to `quorum`, and the Cassandra preset models that level.
    pub(crate) const fn reads_a_majority(self) -> bool {
        matches!(self, Self::Riak | Self::Cassandra)
    }

    /// Works like [`Self::reads_a_majority`], for puts. DynamoDB's leader waits for a majority of its replicas too.
    pub(crate) const fn writes_a_majority(self) -> bool {
        matches!(self, Self::Riak | Self::Cassandra | Self::DynamoDb)
    }
}

/// The preset that a cluster switches to when it needs a keyspace.
pub(crate) const KEYSPACE_PRESET: &str = System::Cassandra.name();

/// How long Cassandra 5.0 waits for a silent joining node (`cassandra.failed_bootstrap_timeout`).
pub(super) const JOINER_TIMEOUT: SimDuration = SimDuration::from_s(300);
/// Riak's `object.siblings.maximum`.
pub(super) const MAX_SIBLINGS: u16 = 100;
/// DynamoDB deletes an expired item "within a few days".
pub(super) const EXPIRY_DELAY: SimDuration = SimDuration::from_s(2 * 86_400);

pub const PRESETS: [Preset; 5] = [
    Preset { name: System::Dynamo.name(), policy: DYNAMO },
    Preset { name: System::Riak.name(), policy: RIAK },
    Preset { name: System::Cassandra.name(), policy: CASSANDRA },
    Preset { name: System::DynamoDb.name(), policy: DYNAMODB },
    Preset { name: System::MySql.name(), policy: MYSQL },
];

/// Riak 2.1 and later, with a bucket type that allows siblings. Active anti-entropy is on by default and
/// starts an exchange every 15 seconds (`anti_entropy` and `anti_entropy_tick` in `riak_kv.schema`). The
/// other presets have no automatic exchanges: the paper gives no interval, and Cassandra's `nodetool repair`
/// is manual.
const RIAK: Policy = Policy {
    hash: KeyHash::Riak,
    repeats: Repeats::Kept,
    placement: Placement::Claim { partitions: 64 },
    actor: ActorRule::NodeEpoch,
    detector: Detector::NetTick,
    delete_reads: true,
    reaps_tombstones: true,
    tombstone_grace: Some(SimDuration::from_s(3)),
    anti_entropy: Some(SimDuration::from_s(15)),
    max_siblings: Some(MAX_SIBLINGS),
    offers: Offers { sets: true, counters: Some(CounterRule::Maximum), ..Offers::NONE },
    ..DYNAMO
};

/// Cassandra at QUORUM: last-write-wins, strict quorums and hints at the coordinator.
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
    keeps_moved_keys: true,
    joiner_timeout: Some(JOINER_TIMEOUT),
    streams_leaves: true,
    offers: Offers {
        paxos: true,
        rising_timestamps: true,
        counters: Some(CounterRule::HigherVersion),
        ..Offers::NONE
    },
    ..DYNAMO
};

/// The AWS service, not the system in the Dynamo paper. Each partition has a leader whose log orders all
/// writes and holds those that a follower missed. Here the leader assigns strictly increasing timestamps,
/// regardless of its clock.
const DYNAMODB: Policy = Policy {
    quorum: Quorum::of(3, 1, 2),
    quorum_mode: QuorumMode::Strict,
    topology: Topology::LeaderPerPartition,
    expiry_delay: EXPIRY_DELAY,
    offers: Offers { counters: Some(CounterRule::Leader), ..Offers::NONE },
    versioning: Versioning::LastWriteWins,
    read_repair: ReadRepair::None,
    read_contacts: ReadContacts::Needed,
    hint_holder: HintHolder::Coordinator,
    hints_count: false,
    ..DYNAMO
};

/// A single leader with asynchronous replication. The vector clock counts each leader's writes, like a GTID
/// set.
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
    /// Looks up a preset by name.
    pub fn named(name: &str) -> Option<Self> {
        PRESETS.into_iter().find(|preset| preset.name == name).map(|preset| preset.policy)
    }

    /// Returns the preset's policy, adjusted for a new cluster on the page. Scenario files start from the unmodified
    /// preset, so a saved cluster lists these adjustments explicitly.
    pub(crate) fn of_new_cluster(name: &str) -> Self {
        let mut policy = Self::named(name).unwrap_or_default();
        // Courses teach binary trees, and eight leaves fit on a slide.
        policy.merkle_tree = TreeShape::Binary8;
        if System::named(name) == Some(System::Dynamo) {
            // The paper has both (sections 4.7 and 4.8.1). It specifies gossip once a second but no
            // anti-entropy interval, so use Riak's.
            policy.gossip = Some(SimDuration::from_s(1));
            policy.anti_entropy = RIAK.anti_entropy;
        }
        if System::named(name) == Some(System::Cassandra) {
            // Only here, because a file that names no placement must keep its ring.
            policy.placement = Placement::BalancedTokens;
        }
        policy.watchable()
    }

    /// Returns the value that would switch on the setting `knob`. Returns `None` unless the real system has it on, while
    /// both the system's preset and this policy have it off.
    pub(crate) fn switched_off(&self, preset: &str, knob: Knob) -> Option<KnobValue> {
        let off = KnobValue::Duration(None);
        let on = knob.value(&Self::of_new_cluster(preset));
        let is_off = knob.value(self) == off && knob.value(&Self::named(preset)?) == off;
        (is_off && on != off && !self.has_leaders()).then_some(on)
    }

    /// Raises the request time-out to 30 s if the policy has a single leader. Requests then last long enough for users to
    /// see the ten-second semi-sync time-out.
    #[must_use]
    pub(crate) fn watchable(self) -> Self {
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
