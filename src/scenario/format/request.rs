//! Client requests and seeded data.

use super::count::{AmongCount, ReadCount, WriteCount};
use super::given::given;
use super::value::{Clock, Value};
use crate::scenario::kinds::{self, FromJson};
use crate::time::SimDuration;
use schemars::JsonSchema;
use serde::de::MapAccess;
use serde::de::value::MapAccessDeserializer;
use serde::{Deserialize, Serialize};

/// A put or a delete.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"client\": \"Alice\", \"key\": \"cart\"}"
)]
pub struct Put {
    /// A name that later steps use to refer to this operation.
    pub id: Option<String>,
    /// The client that writes. Optional if there is only one client.
    pub client: Option<String>,
    /// The key to write. Optional if the script uses only one key.
    pub key: Option<String>,
    /// The value to write: a string, a cart (list) or a row (object). Required for a put and not allowed for
    /// a delete.
    pub value: Option<Value>,
    /// The node that the client sends the request to.
    pub via: Option<String>,
    /// Whether the client goes on to the next node on the ring if it can't connect to `via`.
    pub fail_over: Option<bool>,
    /// The versions that this write supersedes: `last` (the client's latest context, the default), `none`, an
    /// operation id or a vector clock.
    pub context: Option<Context>,
    /// Overrides W, the number of acknowledgments to wait for.
    pub w: Option<WriteCount>,
    /// Overrides PW, the number of primaries that must acknowledge.
    pub pw: Option<AmongCount>,
    /// Overrides DW, the number of replicas that must store the write durably.
    pub dw: Option<AmongCount>,
    /// An explicit timestamp for the write, in microseconds.
    pub timestamp: Option<i64>,
    /// The time to live, counted from the coordinator's clock. A read's coordinator decides by its own clock
    /// whether the value has expired. Last-write-wins only.
    pub ttl: Option<SimDuration>,
    /// Stores the value only if the key is absent or has a given value. Otherwise the outcome is `refused`.
    /// Needs a leader or Cassandra.
    #[serde(rename = "if")]
    pub condition: Option<Condition>,
}

/// What a key must hold for a put to be stored. Use exactly one field.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "{\"absent\": true} or {\"equals\": \"milk\"}")]
pub struct Condition {
    /// `true`: the key was never written, is deleted or has expired.
    pub absent: Option<bool>,
    /// The key's whole value. The order of a cart's items doesn't matter.
    pub equals: Option<Value>,
}

/// A read.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"client\": \"Alice\", \"key\": \"cart\"}"
)]
pub struct Get {
    /// A name that later steps use to refer to this operation.
    pub id: Option<String>,
    /// The client that reads. Optional if there is only one client.
    pub client: Option<String>,
    /// The key to read. Optional if the script uses only one key.
    pub key: Option<String>,
    /// The node that the client sends the request to.
    pub via: Option<String>,
    /// Whether the client goes on to the next node on the ring if it can't connect to `via`.
    pub fail_over: Option<bool>,
    /// Overrides R, the number of replies to wait for.
    pub r: Option<ReadCount>,
    /// Overrides PR, the number of primaries that must reply.
    pub pr: Option<AmongCount>,
    /// Reads only from these replicas. List enough to satisfy R and PR.
    pub contact: Option<Vec<String>>,
    /// Reads only these cells of a row. Last-write-wins only.
    pub cells: Option<Vec<String>>,
    /// Reads through Paxos, which finishes any conditional put in progress. Cassandra only.
    pub serial: Option<bool>,
}

/// A merge of the siblings that the client holds.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"client\": \"Alice\", \"rule\": \"union\"}"
)]
pub struct Merge {
    /// A name that later steps use to refer to this operation.
    pub id: Option<String>,
    /// The client that merges. Optional if there is only one client.
    pub client: Option<String>,
    /// The key to merge. Optional if the script uses only one key.
    pub key: Option<String>,
    /// The node that the client sends the request to.
    pub via: Option<String>,
    /// Whether the client goes on to the next node on the ring if it can't connect to `via`.
    pub fail_over: Option<bool>,
    /// Required: `union` combines the siblings' items, and `keep` writes `value`.
    pub rule: Option<MergeWord>,
    /// The value to write if `rule` is `keep`.
    pub value: Option<Value>,
    /// Overrides W, the number of acknowledgments to wait for.
    pub w: Option<WriteCount>,
    /// Overrides PW, the number of primaries that must acknowledge.
    pub pw: Option<AmongCount>,
    /// Overrides DW, the number of replicas that must store the write durably.
    pub dw: Option<AmongCount>,
}

/// Which value a merge writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum MergeWord {
    /// Combines the items of all siblings.
    Union,
    /// Writes the given `value`.
    Keep,
}

/// A value stored directly on nodes.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"key\": \"cart\", \"value\": \"milk\"}"
)]
pub struct Seed {
    /// The key to store. Optional if the script uses only one key.
    pub key: Option<String>,
    /// The value to store. Required.
    pub value: Option<Value>,
    /// The nodes that store the value. Default: the key's replicas.
    pub on: Option<Vec<String>>,
    /// The value's vector clock. Default: `{"seed": 1}`.
    pub clock: Option<Clock>,
    /// The value's timestamp in microseconds. Default: older than any write.
    pub timestamp: Option<i64>,
}

/// The context of a write.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum Context {
    /// `last`, `none`, or the id of an operation.
    Word(String),
    /// An explicit vector clock.
    Clock(Clock),
}

impl<'de> FromJson<'de> for Context {
    const EXPECTED: &'static str = "\"last\", \"none\", the id of an operation, or a clock";

    fn from_text(word: &str) -> Option<Self> {
        Some(Self::Word(word.to_owned()))
    }

    fn from_object<M: MapAccess<'de>>(fields: M) -> Option<Result<Self, M::Error>> {
        let fields = MapAccessDeserializer::new(fields);
        Some(Deserialize::deserialize(fields).map(Self::Clock))
    }
}

kinds::deserialize!(Context);
