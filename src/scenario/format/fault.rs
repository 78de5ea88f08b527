//! Steps that inject or repair node, link and clock faults.

use super::given::{Nullable, given};
use super::network::Latency;
use crate::dynamo::message::MessageKind;
use crate::scenario::DriftRate;
use crate::scenario::duration::SignedDuration;
use crate::scenario::kinds::{self, FromJson};
use crate::scenario::words::{given_word, is_one_name};
use crate::sim::setup::Probability;
use crate::time::SimDuration;
use schemars::JsonSchema;
use serde::de::MapAccess;
use serde::de::value::MapAccessDeserializer;
use serde::{Deserialize, Deserializer, Serialize};

/// The data to erase.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"nodes\": [\"A\"]}")]
pub struct Wipe {
    /// The nodes to wipe. Required.
    pub nodes: Option<Vec<String>>,
    /// The key to erase. Default: all keys.
    pub key: Option<String>,
}

/// A restore from backup.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"nodes\": [\"A\"], \"as_of\": \"100ms\"}"
)]
pub struct Restore {
    /// The nodes to restore. They must be down.
    pub nodes: Vec<String>,
    /// The time of the backup, measured from the start of the run.
    pub as_of: SimDuration,
    /// The key to restore. Default: all keys.
    pub key: Option<String>,
}

/// A dead node and its replacement.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"node\": \"C\"} or {\"node\": \"C\", \"by\": \"F\"}"
)]
pub struct Replace {
    /// The node to replace. Crash it first.
    pub node: String,
    /// The new node's name. Default: the old name.
    pub by: Option<String>,
}

/// A network partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum Partition {
    /// Groups of nodes and clients. Messages between groups are lost.
    Groups(Vec<Vec<String>>),
    /// A cut in one direction only.
    OneWay(OneWay),
}

/// A one-way partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"from\": [\"A\"], \"to\": [\"B\"]}")]
pub struct OneWay {
    /// The nodes and clients whose messages are blocked.
    pub from: Vec<String>,
    /// The nodes and clients that they can't reach.
    pub to: Vec<String>,
}

impl<'de> FromJson<'de> for Partition {
    const EXPECTED: &'static str =
        "groups such as [[\"A\"], [\"B\", \"C\"]], or {\"from\": [...], \"to\": [...]}";

    fn from_list<D: Deserializer<'de>>(items: D) -> Option<Result<Self, D::Error>> {
        Some(Deserialize::deserialize(items).map(Self::Groups))
    }

    fn from_object<M: MapAccess<'de>>(fields: M) -> Option<Result<Self, M::Error>> {
        let fields = MapAccessDeserializer::new(fields);
        Some(Deserialize::deserialize(fields).map(Self::OneWay))
    }
}

kinds::deserialize!(Partition);

/// An action without fields: `true`, or `{}`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum Switch {
    /// `true`.
    On(#[schemars(extend("const" = true))] bool),
    /// `{}`.
    Empty(Empty),
}

/// An object without fields.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object without fields")]
pub struct Empty {}

impl<'de> FromJson<'de> for Switch {
    const EXPECTED: &'static str = "true, or {}";

    fn from_bool(given: bool) -> Option<Self> {
        given.then_some(Self::On(true))
    }

    fn from_object<M: MapAccess<'de>>(fields: M) -> Option<Result<Self, M::Error>> {
        let fields = MapAccessDeserializer::new(fields);
        Some(Deserialize::deserialize(fields).map(Self::Empty))
    }
}

kinds::deserialize!(Switch);

/// The partitions to heal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum Heal {
    /// Heals all partitions.
    All(Switch),
    /// Reconnects these nodes and clients to everyone, in both directions.
    Ends(Vec<String>),
}

impl<'de> FromJson<'de> for Heal {
    const EXPECTED: &'static str = "true, or names such as [\"A\"]";

    fn from_bool(given: bool) -> Option<Self> {
        Switch::from_bool(given).map(Self::All)
    }

    fn from_spelling(name: &str) -> Option<Self> {
        is_one_name(name).then(|| Self::Ends(vec![name.to_owned()]))
    }

    fn from_list<D: Deserializer<'de>>(items: D) -> Option<Result<Self, D::Error>> {
        Some(Deserialize::deserialize(items).map(Self::Ends))
    }

    fn from_object<M: MapAccess<'de>>(fields: M) -> Option<Result<Self, M::Error>> {
        Switch::from_object(fields).map(|read| read.map(Self::All))
    }
}

kinds::deserialize!(Heal);

/// A rule for one direction of a link.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"from\": \"A\", \"to\": \"B\", \"drop\": true}"
)]
pub struct Link {
    /// The sending node or client.
    pub from: String,
    /// The receiving node or client.
    pub to: String,
    /// Applies the rule only to messages of this kind. Default: all kinds.
    #[schemars(extend("enum" = MessageKind::ALL.map(MessageKind::name).as_slice()))]
    #[serde_with(skip_apply)]
    #[serde(default, deserialize_with = "kind", skip_serializing_if = "Option::is_none")]
    pub kind: Option<String>,
    /// Adds this delay to each message.
    pub delay: Option<SimDuration>,
    /// If true, drops the messages.
    pub drop: Option<bool>,
    /// If true, holds the messages.
    pub hold: Option<bool>,
    /// Overrides the network's latency on this link.
    pub latency: Option<Latency>,
    /// Overrides the network's loss probability on this link.
    pub loss: Option<Probability>,
    /// Overrides the network's duplication probability on this link.
    pub duplicate: Option<Probability>,
    /// If true, removes the link's rules.
    pub clear: Option<bool>,
}

/// How far a node lags.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"node\": \"B\", \"by\": \"90s\"}")]
pub struct Lag {
    /// The node that lags.
    pub node: String,
    /// How much later its copies arrive. Null ends the lag, and delivers those on their way.
    #[serde(deserialize_with = "Deserialize::deserialize")]
    pub by: Nullable<SimDuration>,
}

/// A change to a node's view of a peer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"node\": \"A\", \"peer\": \"B\"}")]
pub struct Belief {
    /// The node whose view changes.
    pub node: String,
    /// The peer to suspect or trust.
    pub peer: String,
}

/// A clock skew for either a node or a client.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"node\": \"A\", \"offset\": \"5ms\"}"
)]
pub struct Skew {
    /// The node whose clock is skewed.
    pub node: Option<String>,
    /// The client whose clock is skewed. Use instead of `node`.
    pub client: Option<String>,
    /// The offset from true time, such as `5ms` or `-2s`.
    pub offset: SignedDuration,
}

/// The rate at which a node's or a client's clock gains time.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"node\": \"A\", \"rate\": \"4s/day\"}"
)]
#[non_exhaustive]
pub struct Drift {
    /// The node whose clock drifts.
    pub node: Option<String>,
    /// The client whose clock drifts. Use instead of `node`.
    pub client: Option<String>,
    /// What the clock gains, such as "4s/day" or "50ppm". It loses time at "-4s/day", and stops drifting at "0ppm".
    pub rate: DriftRate,
}

fn kind<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<String>, D::Error> {
    given_word(deserializer, &MessageKind::ALL.map(MessageKind::name))
}
