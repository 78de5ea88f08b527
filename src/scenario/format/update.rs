//! Requests that change a set or a counter.

use super::count::{AmongCount, WriteCount};
use super::given::given;
use crate::limits::INCREMENT_MAX;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// An add or a remove.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"key\": \"cart\", \"item\": \"milk\"}"
)]
pub struct ItemUpdate {
    /// A name that later steps use to refer to this operation.
    pub id: Option<String>,
    /// The client that writes. Optional if there is only one client.
    pub client: Option<String>,
    /// The set's key. Optional if the script uses only one key.
    pub key: Option<String>,
    /// The item to add or remove.
    pub item: String,
    /// The node that the client sends the request to.
    pub via: Option<String>,
    /// Whether the client goes on to the next node on the ring if it can't connect to `via`.
    pub fail_over: Option<bool>,
    /// Overrides W, the number of acknowledgments to wait for.
    pub w: Option<WriteCount>,
    /// Overrides PW, the number of primaries that must acknowledge.
    pub pw: Option<AmongCount>,
    /// Overrides DW, the number of replicas that must store the write durably.
    pub dw: Option<AmongCount>,
}

/// A change to a counter.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"key\": \"likes\", \"by\": 1}")]
pub struct Increment {
    /// A name that later steps use to refer to this operation.
    pub id: Option<String>,
    /// The client that writes. Optional if there is only one client.
    pub client: Option<String>,
    /// The counter's key. Optional if the script uses only one key.
    pub key: Option<String>,
    /// The amount to add, which may be negative. Default: 1.
    #[schemars(range(min = -INCREMENT_MAX, max = INCREMENT_MAX))]
    pub by: Option<i64>,
    /// The node that the client sends the request to.
    pub via: Option<String>,
    /// Whether the client goes on to the next node on the ring if it can't connect to `via`.
    pub fail_over: Option<bool>,
    /// Overrides W, the number of acknowledgments to wait for.
    pub w: Option<WriteCount>,
    /// Overrides PW, the number of primaries that must acknowledge.
    pub pw: Option<AmongCount>,
    /// Overrides DW, the number of replicas that must store the write durably.
    pub dw: Option<AmongCount>,
}
