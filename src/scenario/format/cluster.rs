//! The cluster: a preset, and what differs from it.

use super::count::{AmongCount, ReadCount, WriteCount};
use super::given::{Nullable, given};
use crate::dynamo::policy::{self, *};
use crate::dynamo::quorum::level::Level;
use crate::dynamo::ring::claim::LARGEST_RING;
use crate::limits::NODES_MAX;
use crate::scenario::kinds::{self, OfKinds};
use crate::scenario::words::{given_word, is_one_name};
use crate::time::SimDuration;
use schemars::JsonSchema;
use serde::{Deserialize, Deserializer, Serialize};
use std::collections::BTreeMap;

macro_rules! cluster {
    (layout $layout:tt rules {$(
        $(#[$doc:meta])* $field:ident: $type:ty = $default:expr, trace $trace:tt, knob $knob:tt,
        file($written:ty, $help:literal) $(, check $check:tt)?;
    )+}) => {
        /// A cluster; what is not given is the preset's. `set` takes the same fields, those apart that
        /// cannot change while the cluster runs.
        #[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
        #[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
        #[serde(deny_unknown_fields, expecting = "an object such as {\"quorum_mode\": \"strict\"}")]
        pub struct Cluster {
            /// `dynamo`, `riak`, `cassandra`, `dynamodb`, `mysql`.
            #[schemars(extend("enum" = PRESETS.map(|preset| preset.name)))]
            #[serde_with(skip_apply)]
            #[serde(default, deserialize_with = "preset", skip_serializing_if = "Option::is_none")]
            pub preset: Option<String>,
            /// Names, or how many.
            pub nodes: Option<Nodes>,
            /// Key, or `*`, to the walk order of that key.
            pub preference: Option<BTreeMap<String, Vec<String>>>,
            /// Where tokens stand.
            pub placement: Option<PlacementWord>,
            /// Equal partitions that the nodes claim in turns, for the placement `claim`: a power of two.
            #[schemars(range(min = 8, max = LARGEST_RING))]
            pub partitions: Option<u16>,
            /// The hash that places keys.
            pub hash: Option<KeyHash>,
            /// Whose a key is that stands on a token: the `next` one's, or its `own`.
            pub boundary: Option<Boundary>,
            /// What the walk for stand-ins does with a node it has met: `skipped` or `kept`.
            pub repeats: Option<Repeats>,
            /// Tokens a node.
            pub virtual_nodes: Option<u16>,
            /// Who may take writes.
            pub topology: Option<Topology>,
            /// The leader of a single-leader cluster.
            pub leader: Option<String>,
            /// N, R and W.
            pub quorum: Option<Quorum>,
            $(#[doc = $help] pub $field: Option<$written>,)+
        }

        impl Cluster {
            /// Returns every field of the policy that can change while the cluster runs.
            pub(in crate::scenario) fn rules_of(policy: &Policy) -> Self {
                Self {
                    repeats: Some(policy.repeats),
                    quorum: Some(Quorum::of(policy.quorum)),
                    $($field: Some(FileForm::from_policy(policy.$field)),)+
                    ..Self::default()
                }
            }

            /// Replaces the policy fields with those where `policy` differs from `preset`.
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
            }
        }
    };
}
policy_fields!(cluster);

impl Cluster {
    /// Returns every field of the policy, including those that are fixed once the cluster runs.
    fn of(policy: &Policy) -> Self {
        let (placement, partitions) = match policy.placement {
            Placement::RandomTokens => (PlacementWord::RandomTokens, None),
            Placement::RandomTokensEqualPartitions => {
                (PlacementWord::RandomTokensEqualPartitions, None)
            }
            Placement::EqualPartitions => (PlacementWord::EqualPartitions, None),
            Placement::Claim { partitions } => (PlacementWord::Claim, Some(partitions)),
        };
        Self {
            placement: Some(placement),
            partitions,
            hash: Some(policy.hash),
            boundary: Some(policy.boundary),
            topology: Some(policy.topology),
            virtual_nodes: Some(policy.virtual_nodes),
            ..Self::rules_of(policy)
        }
    }
}

fn changed<T: PartialEq>(value: Option<T>, usual: Option<T>) -> Option<T> {
    if value == usual { None } else { value }
}

/// The form that a policy's value of type `T` has in a file.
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

/// Names of nodes, or how many there are: then they are called A, B, C and on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum Nodes {
    /// So many.
    Count(#[schemars(range(min = 1, max = NODES_MAX))] u16),
    /// These.
    Names(Vec<String>),
}

impl Nodes {
    /// How many there are, where that is no more than a quorum can have.
    #[must_use]
    pub fn count(&self) -> Option<u8> {
        match self {
            Self::Count(count) => u8::try_from(*count).ok(),
            Self::Names(names) => u8::try_from(names.len()).ok(),
        }
    }
}

impl<'de> OfKinds<'de> for Nodes {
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

/// Where tokens stand.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum PlacementWord {
    /// Strategy 1: random tokens, a partition is a token's range.
    RandomTokens,
    /// Strategy 2: random tokens, equal partitions.
    RandomTokensEqualPartitions,
    /// Strategy 3: equal partitions, as many tokens as partitions.
    EqualPartitions,
    /// Equal partitions that the nodes claim in turns (Riak).
    Claim,
}

/// N, R and W, and what Riak asks for besides.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"n\": 3, \"r\": 2, \"w\": 2}")]
pub struct Quorum {
    /// Replicas of a key.
    #[schemars(range(min = 1))]
    pub n: u8,
    /// Replies a get waits for.
    pub r: ReadCount,
    /// Acknowledgements a put waits for.
    pub w: WriteCount,
    /// Primaries among those who reply to a get.
    pub pr: Option<AmongCount>,
    /// Primaries among those who acknowledge a put.
    pub pw: Option<AmongCount>,
    /// Replicas that have stored a put.
    pub dw: Option<AmongCount>,
}

impl Quorum {
    /// As the engine has it.
    #[must_use]
    pub fn of(quorum: policy::Quorum) -> Self {
        let policy::Quorum { n, r, w, pr, pw, dw } = quorum;
        let among = |level: Option<Level>| level.map(AmongCount::of);
        let (pr, pw, dw) = (among(pr), among(pw), among(dw));
        Self { n, r: ReadCount::of(r), w: WriteCount::of(w), pr, pw, dw }
    }
}

/// A period.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"every\": \"1s\"}")]
pub struct Every {
    /// The period.
    pub every: SimDuration,
}
