//! Expectations that filter operations or check the results of writes.

use super::{Amount, Clock, OutcomeWord, Value, given};
use crate::sim::client::OpKind;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The kind of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum KindWord {
    /// A read.
    Get,
    /// A write or a merge.
    Put,
    /// A delete, which writes a tombstone.
    Delete,
    /// An add to a set.
    Add,
    /// A remove from a set.
    Remove,
    /// A change to a counter.
    Increment,
}

impl From<OpKind> for KindWord {
    fn from(kind: OpKind) -> Self {
        match kind {
            OpKind::Get => Self::Get,
            OpKind::Put => Self::Put,
            OpKind::Delete => Self::Delete,
            OpKind::Add => Self::Add,
            OpKind::Remove => Self::Remove,
            OpKind::Increment => Self::Increment,
        }
    }
}

/// A filter that matches operations without using their ids.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"kind\": \"put\"}")]
#[schemars(extend("not" = {"required": ["as", "count"]}))]
pub struct SomeOperations {
    /// The kind of operation to match.
    pub kind: KindWord,
    /// Matches only this client's operations. Default: any client.
    pub client: Option<String>,
    /// Matches only operations on this key. Default: any key.
    pub key: Option<String>,
    /// Matches only operations with this outcome.
    pub outcome: Option<OutcomeWord>,
    /// Matches only operations with exactly these values, in any order.
    pub values: Option<Vec<Value>>,
    /// Names one match, so that other expectations in the same `all` can use the name as an id. A single
    /// match must satisfy them all. Different names refer to different operations.
    #[serde(rename = "as")]
    pub name: Option<String>,
    /// The expected number of matches. Default: at least one. Can't be combined with `as`.
    pub count: Option<Amount>,
}

/// The nodes that should store a write.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"op\": \"w1\", \"nodes\": [\"A\"]}")]
pub struct Stored {
    /// The id of the write.
    pub op: String,
    /// Nodes that must store the version, as replicas or stand-ins, up or down. Other nodes may store it too.
    #[schemars(length(min = 1))]
    pub nodes: Vec<String>,
}

/// The expected version of a write.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"op\": \"w1\", \"clock\": {\"A\": 1}}"
)]
pub struct Written {
    /// The id of the write.
    pub op: String,
    /// The vector clock of this version only. To include siblings, use an `op` expectation with `clock`.
    pub clock: Clock,
}

/// The expected real-time order of two operations.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"first\": \"w1\", \"second\": \"w2\"}"
)]
pub struct Order {
    /// The operation that must return first. An `unknown` outcome doesn't count as returning.
    pub first: String,
    /// The operation that must start after `first` returned.
    pub second: String,
}
