//! Expectations about a key's siblings across all nodes.

use super::{Amount, given};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The expected number of siblings right now.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"key\": \"cart\", \"is\": 2}")]
pub struct LiveVersions {
    /// The key. Optional if the script uses only one key.
    pub key: Option<String>,
    /// The number of siblings left after reconciling the copies on all nodes that are up. Tombstones count
    /// too.
    pub is: Amount,
}

/// A limit on a key's peak number of siblings.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"key\": \"cart\", \"at_most\": 2}")]
pub struct MostSiblings {
    /// The key. Optional if the script uses only one key.
    pub key: Option<String>,
    /// The most siblings allowed at any point so far, across all nodes that are up.
    pub at_most: u64,
}
