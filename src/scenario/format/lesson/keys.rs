//! What a lesson step shows in the Keys view, and what it can ask about that picture.

use super::super::given::given;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// What the Keys view counts and previews. A preview never changes the run.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"tokens\": 64}")]
pub struct KeysShown {
    /// Counts all N replicas of each key instead of only the first. Default: false.
    pub copies: Option<bool>,
    /// Previews the ring with this many tokens per node.
    pub tokens: Option<u16>,
    /// Previews a cluster of this many nodes.
    pub nodes: Option<u16>,
    /// Previews hash mod N instead of the ring. Default: false.
    pub modulo: Option<bool>,
}

/// A property of the Keys view's picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum KeysWord {
    /// The share of the keys that the last change of members moved.
    Moved,
    /// The nodes that those keys moved to.
    Takers,
    /// The busiest node's load, as a multiple of the fair share.
    Busiest,
    /// The share of the keys that have too few replicas up for a quorum.
    WithoutQuorum,
}
