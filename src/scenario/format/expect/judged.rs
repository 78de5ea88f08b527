//! Expectations about the consistency that clients observed.

use super::{Amount, given};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Whether each session guarantee should have held.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"monotonic_reads\": false}")]
#[schemars(extend("anyOf" = [
    {"required": ["read_your_writes"]}, {"required": ["monotonic_reads"]},
    {"required": ["monotonic_writes"]}, {"required": ["writes_follow_reads"]},
]))]
pub struct Session {
    /// The client to check. Default: all clients.
    pub client: Option<String>,
    /// The key to check. Default: all keys.
    pub key: Option<String>,
    /// Whether clients always read their own writes, or newer ones.
    pub read_your_writes: Option<bool>,
    /// Whether each read was at least as new as the client's earlier reads.
    pub monotonic_reads: Option<bool>,
    /// Whether seeing a client's write implied seeing its earlier writes. Not available under
    /// last-write-wins.
    pub monotonic_writes: Option<bool>,
    /// Whether seeing a client's write implied seeing what it had read before. Not available under
    /// last-write-wins.
    pub writes_follow_reads: Option<bool>,
}

/// Deleted values that were read again.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"count\": 0}")]
pub struct Resurrected {
    /// The key to check. Default: all keys.
    pub key: Option<String>,
    /// The expected number of resurrected deletes. Default: at least one.
    pub count: Option<Amount>,
}
