//! Expectations about messages, quorum settings and failure detection.

use super::{Amount, given};
use crate::dynamo::message::MessageKind;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The expected number of messages sent so far.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"kind\": \"put\", \"count\": 2}")]
pub struct Messages {
    /// Counts only messages of this kind. Default: all kinds.
    #[schemars(extend("enum" = MessageKind::ALL.map(MessageKind::name).as_slice()))]
    pub kind: Option<String>,
    /// The number of messages sent, including lost ones.
    pub count: Amount,
}

/// The current N, R and W, with levels such as `quorum` resolved to numbers.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"n\": 3, \"overlap\": true}")]
#[schemars(extend("minProperties" = 1))]
pub struct QuorumInForce {
    /// The number of replicas per key.
    pub n: Option<Amount>,
    /// How many replies a get waits for.
    pub r: Option<Amount>,
    /// How many acknowledgments a put waits for.
    pub w: Option<Amount>,
    /// Whether R + W > N, or whether levels that count by data center always overlap. This doesn't guarantee an overlap if stand-ins count toward the quorum.
    pub overlap: Option<bool>,
}

/// A node's expected view of a peer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"node\": \"A\", \"peer\": \"B\", \"is\": \"down\"}"
)]
pub struct Knows {
    /// The node whose view is checked.
    pub node: String,
    /// The peer to look up in that view.
    pub peer: String,
    /// The expected status: `up`, `down` or `no-member`.
    pub is: BeliefWord,
}

/// A peer's status as a node sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum BeliefWord {
    /// The peer is a member and isn't suspected.
    Up,
    /// The peer is a member, but the node suspects it and skips it.
    Down,
    /// The peer has left, or the node doesn't know yet that it joined.
    NoMember,
}
