//! Cluster settings: a preset and overrides.

use super::capacity::JobRate;
use super::count::{AmongCount, ReadCount, WriteCount};
use super::data_centers::{DataCenter, InOrder};
use super::given::{Nullable, given};
use super::ring::{RingRange, Tokens};
use crate::dynamo::policy::{self, *};
use crate::dynamo::quorum::level::Level;
use crate::dynamo::ring::claim::LARGEST_RING;
use crate::limits::NODES_MAX;
use crate::scenario::kinds::{self, FromJson};
use crate::scenario::words::{given_word, is_one_name};
use crate::time::SimDuration;
use schemars::JsonSchema;
use serde::{Deserialize, Deserializer, Serialize};
use std::collections::BTreeMap;
use std::num::NonZeroU8;

macro_rules! cluster {
    (layout $layout:tt rules {$(
        $(#[$doc:meta])* $field:ident: $type:ty = $default:expr, trace $trace:tt, knob $knob:tt,
        file($written:ty, $help:literal) $(, check $check:tt)?;
    )+}) => {
        /// Cluster settings. Omitted fields come from the preset. A `set` step takes the same fields, except
        /// those that can't change during a run.
        #[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
        #[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
        #[serde(deny_unknown_fields, expecting = "an object such as {\"quorum_mode\": \"strict\"}")]
        pub struct Cluster {
            /// The system that supplies the defaults: `dynamo` (default), `riak`, `cassandra`, `dynamodb` or
            /// `mysql`.
            #[schemars(extend("enum" = PRESETS.map(|preset| preset.name)))]
            #[serde_with(skip_apply)]
            #[serde(default, deserialize_with = "preset", skip_serializing_if = "Option::is_none")]
            pub preset: Option<String>,
            /// A list of node names, or a number of nodes named A, B, C and so on. Default: 5.
            pub nodes: Option<Nodes>,
            /// Maps each data center to its `n`, `racks` and `clients`. Needs the `cassandra` preset.
            pub data_centers: Option<InOrder<DataCenter>>,
            /// Fixed preference lists. Maps a key, or `*` for all keys, to its nodes in order.
            pub preference: Option<BTreeMap<String, Vec<String>>>,
            /// The range of a ring with given positions. Default: Cassandra's signed 64 bits.
            pub ring: Option<RingRange>,
            /// Maps each node to its positions on the ring. May name nodes that join later. Default with
            /// `ring` or `positions`: one token per node, evenly spaced.
            pub tokens: Option<BTreeMap<String, Tokens>>,
            /// Maps keys to their positions on the ring. Other keys are hashed into the range.
            pub positions: Option<BTreeMap<String, i64>>,
            /// How tokens are placed on the ring.
            pub placement: Option<PlacementWord>,
            /// The number of ring partitions for the `claim` placement. Must be a power of two.
            #[schemars(range(min = 8, max = LARGEST_RING))]
            pub partitions: Option<u16>,
            /// The hash function that maps keys to the ring.
            pub hash: Option<KeyHash>,
            /// Who owns a key whose hash equals a token: that token (`own`) or the one after it (`next`).
            pub boundary: Option<Boundary>,
            /// Whether the search for stand-ins passes over nodes it has already seen (`skipped`) or reuses
            /// them (`kept`).
            pub repeats: Option<Repeats>,
            /// The number of tokens per node.
            pub virtual_nodes: Option<u16>,
            /// Which nodes accept writes: any node, a single leader, one leader per partition, or any replica that a client asks itself.
            pub topology: Option<TopologyWord>,
            /// The initial leader of a single-leader cluster. Default: the first node of the `*` preference
            /// list, or else of the cluster.
            pub leader: Option<String>,
            /// The replication factor N and the default quorum sizes R and W.
            pub quorum: Option<Quorum>,
            /// The stored reads and writes that each node serves a second; null for no limit (default).
            pub capacity: Option<Nullable<JobRate>>,
            $(#[doc = $help] pub $field: Option<$written>,)+
        }

        impl Cluster {
            /// Returns the fields that this has, and those of `other` for the rest.
            pub(in crate::scenario) fn or(self, other: Self) -> Self {
                Self {
                    preset: self.preset.or(other.preset),
                    nodes: self.nodes.or(other.nodes),
                    data_centers: self.data_centers.or(other.data_centers),
                    preference: self.preference.or(other.preference),
                    ring: self.ring.or(other.ring),
                    tokens: self.tokens.or(other.tokens),
                    positions: self.positions.or(other.positions),
                    placement: self.placement.or(other.placement),
                    partitions: self.partitions.or(other.partitions),
                    hash: self.hash.or(other.hash),
                    boundary: self.boundary.or(other.boundary),
                    repeats: self.repeats.or(other.repeats),
                    virtual_nodes: self.virtual_nodes.or(other.virtual_nodes),
                    topology: self.topology.or(other.topology),
                    leader: self.leader.or(other.leader),
                    quorum: self.quorum.or(other.quorum),
                    capacity: self.capacity.or(other.capacity),
                    $($field: self.$field.or(other.$field),)+
                }
            }

            /// Returns every field of the policy that can change while the cluster runs.
            pub(in crate::scenario) fn rules_of(policy: &Policy) -> Self {
                Self {
                    repeats: Some(policy.repeats),
                    quorum: Some(Quorum::of(policy.quorum)),
                    capacity: Some(policy.capacity.into()),
                    $($field: Some(FileForm::from_policy(policy.$field)),)+
                    ..Self::default()
                }
            }

            /// Replaces the policy fields with the differences between `policy` and `preset`.
            pub(in crate::scenario) fn set_difference(&mut self, policy: &Policy, preset: &Policy) {
                let (new, usual) = (Self::of(policy), Self::of(preset));
                self.placement = changed(new.placement, usual.placement);
                self.partitions = changed(new.partitions, usual.partitions);
                self.hash = changed(new.hash, usual.hash);
                self.boundary = changed(new.boundary, usual.boundary);
                self.repeats = changed(new.repeats, usual.repeats);
                self.virtual_nodes = changed(new.virtual_nodes, usual.virtual_nodes);
                self.topology = changed(new.topology, usual.topology);
                self.quorum = changed(new.quorum, usual.quorum);
                $(self.$field = changed(new.$field, usual.$field);)+
                self.capacity = changed(new.capacity, usual.capacity);
                if policy.capacity.is_some() {
                    // A capacity changes their defaults.
                    self.replica_timeout = new.replica_timeout;
                    self.request_timeout = new.request_timeout;
                }
            }
        }
    };
}
policy_fields!(cluster);

impl Cluster {
    /// Returns true if the file places the tokens, instead of the simulator.
    pub(in crate::scenario) fn has_given_ring(&self) -> bool {
        (self.ring.is_some() || self.tokens.is_some() || self.positions.is_some())
            && !self.places_only_keys()
    }

    /// Returns true if the file gives some keys a position, and leaves the tokens to the simulator.
    pub(in crate::scenario) fn places_only_keys(&self) -> bool {
        self.positions.is_some() && self.tokens.as_ref().is_some_and(BTreeMap::is_empty)
    }

    /// Leaves the placement of tokens and keys to the simulator.
    pub(in crate::scenario) fn drop_given_ring(&mut self) {
        (self.ring, self.tokens, self.positions) = (None, None, None);
    }

    /// Returns every field of the policy, including those that are fixed once the cluster runs.
    fn of(policy: &Policy) -> Self {
        let (placement, partitions) = match policy.placement {
            Placement::RandomTokens => (PlacementWord::RandomTokens, None),
            Placement::RandomTokensEqualPartitions => {
                (PlacementWord::RandomTokensEqualPartitions, None)
            }
            Placement::EqualPartitions => (PlacementWord::EqualPartitions, None),
            Placement::BalancedTokens => (PlacementWord::BalancedTokens, None),
            Placement::Claim { partitions } => (PlacementWord::Claim, Some(partitions)),
        };
        Self {
            placement: Some(placement),
            partitions,
            hash: Some(policy.hash),
            boundary: Some(policy.boundary),
            topology: Some(policy.topology_word()),
            virtual_nodes: Some(policy.virtual_nodes),
            ..Self::rules_of(policy)
        }
    }
}

fn changed<T: PartialEq>(value: Option<T>, usual: Option<T>) -> Option<T> {
    if value == usual { None } else { value }
}

/// The serialized representation of a policy value of type `T`.
pub(in crate::scenario) trait FileForm<T> {
    fn from_policy(value: T) -> Self;
    fn into_policy(self) -> T;
}

impl<T> FileForm<T> for T {
    fn from_policy(value: T) -> Self {
        value
    }

    fn into_policy(self) -> T {
        self
    }
}

impl<T, F: FileForm<T>> FileForm<Option<T>> for Nullable<F> {
    fn from_policy(value: Option<T>) -> Self {
        Self(value.map(F::from_policy))
    }

    fn into_policy(self) -> Option<T> {
        self.0.map(F::into_policy)
    }
}

impl FileForm<SimDuration> for Every {
    fn from_policy(every: SimDuration) -> Self {
        Self { every }
    }

    fn into_policy(self) -> SimDuration {
        self.every
    }
}

fn preset<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<String>, D::Error> {
    given_word(deserializer, &PRESETS.map(|preset| preset.name))
}

/// A list of node names, or a number of nodes named A, B, C and so on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum Nodes {
    /// An exact count.
    Count(#[schemars(range(min = 1, max = NODES_MAX))] u16),
    /// The names of the nodes.
    Names(Vec<String>),
}

impl Nodes {
    /// Returns the number of nodes, or `None` if it exceeds 255.
    pub(crate) fn count(&self) -> Option<u8> {
        match self {
            Self::Count(count) => u8::try_from(*count).ok(),
            Self::Names(names) => u8::try_from(names.len()).ok(),
        }
    }
}

impl<'de> FromJson<'de> for Nodes {
    const EXPECTED: &'static str = "a number of nodes, or a list of their names";

    fn from_number(count: u64) -> Option<Self> {
        u16::try_from(count).ok().map(Self::Count)
    }

    fn from_spelling(name: &str) -> Option<Self> {
        let is_name = is_one_name(name) && !name.starts_with(|first: char| first.is_ascii_digit());
        is_name.then(|| Self::Names(vec![name.to_owned()]))
    }

    fn from_list<D: Deserializer<'de>>(items: D) -> Option<Result<Self, D::Error>> {
        Some(Deserialize::deserialize(items).map(Self::Names))
    }
}

kinds::deserialize!(Nodes);

/// How tokens are placed on the ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum PlacementWord {
    /// Dynamo's strategy 1: random tokens, with one partition per token.
    RandomTokens,
    /// Dynamo's strategy 2: random tokens and equal-sized partitions.
    RandomTokensEqualPartitions,
    /// Dynamo's strategy 3: equal-sized partitions, with one token each.
    EqualPartitions,
    /// Riak's strategy: nodes take turns claiming equal-sized partitions.
    Claim,
    /// Cassandra's strategy: each node picks the tokens that even out the load.
    BalancedTokens,
}

/// N, R and W, plus Riak's PR, PW and DW. A `set` that leaves out N, R or W keeps all that it doesn't name.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"n\": 3, \"r\": 2, \"w\": 2}")]
pub struct Quorum {
    /// The number of replicas per key. Required in `cluster` without `data_centers`. With them, it's their sum.
    #[serde_with(skip_apply)]
    #[serde(default, deserialize_with = "replicas", skip_serializing_if = "Option::is_none")]
    pub n: Option<NonZeroU8>,
    /// How many replies a get waits for. A `set` may omit it.
    pub r: Option<ReadCount>,
    /// How many acknowledgments a put waits for. A `set` may omit it.
    pub w: Option<WriteCount>,
    /// How many of a get's replies must come from primaries rather than stand-ins.
    pub pr: Option<AmongCount>,
    /// How many of a put's acknowledgments must come from primaries rather than stand-ins.
    pub pw: Option<AmongCount>,
    /// How many replicas must store a put durably.
    pub dw: Option<AmongCount>,
}

/// Reads N, and says why it can't be zero.
fn replicas<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<NonZeroU8>, D::Error> {
    match NonZeroU8::new(u8::deserialize(deserializer)?) {
        None => {
            Err(serde::de::Error::custom("n = 0 is out of range; a key needs at least 1 replica"))
        }
        n => Ok(n),
    }
}

impl Quorum {
    pub(crate) fn of(quorum: policy::Quorum) -> Self {
        let policy::Quorum { n, r, w, pr, pw, dw, .. } = quorum;
        let among = |level: Option<Level>| level.map(AmongCount::of);
        let (pr, pw, dw) = (among(pr), among(pw), among(dw));
        let (r, w) = (Some(ReadCount::of(r)), Some(WriteCount::of(w)));
        Self { n: NonZeroU8::new(n), r, w, pr, pw, dw }
    }

    /// Fills in this quorum's omitted fields from `old`. If it names all of N, R and W, it takes nothing from `old`, which
    /// is how a file clears PR, PW and DW.
    pub(in crate::scenario) fn or(self, old: Self) -> Self {
        if self.n.is_some() && self.r.is_some() && self.w.is_some() {
            return self;
        }
        Self {
            n: self.n.or(old.n),
            r: self.r.or(old.r),
            w: self.w.or(old.w),
            pr: self.pr.or(old.pr),
            pw: self.pw.or(old.pw),
            dw: self.dw.or(old.dw),
        }
    }
}

/// The schedule of a periodic task.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"every\": \"1s\"}")]
pub struct Every {
    /// The interval between rounds, at least `1ms`.
    pub every: SimDuration,
}
