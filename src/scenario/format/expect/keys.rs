//! Expectations about all stored keys.

use super::{Amount, given};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Counts of stored keys.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"without_quorum\": 0}")]
pub struct KeyCounts {
    /// The keys whose first replica differs from the one on the run's first ring.
    pub displaced: Option<Amount>,
    /// The keys that have too few replicas up for a quorum.
    pub without_quorum: Option<Amount>,
}
