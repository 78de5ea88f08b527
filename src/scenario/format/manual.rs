//! Steps for manual delivery and operator actions.

use super::given::given;
use crate::scenario::kinds::{self, FromJson};
use crate::time::SimDuration;
use schemars::JsonSchema;
use serde::de::MapAccess;
use serde::de::value::MapAccessDeserializer;
use serde::{Deserialize, Serialize};

/// The messages to deliver: either `op` with `to`, or `message`.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"op\": \"g1\", \"to\": [\"A\"]}")]
pub struct Deliver {
    /// The id of the operation whose requests are delivered.
    pub op: Option<String>,
    /// The nodes that receive the requests, in order.
    pub to: Option<Vec<String>>,
    /// Also delivers each node's reply. Default: true.
    pub reply: Option<bool>,
    /// `repair` delivers the operation's read repairs instead of its requests.
    pub kind: Option<MessageClass>,
    /// The number of a single message to deliver. Messages are numbered from 0 in the order sent.
    pub message: Option<u64>,
}

/// Selects an operation's messages other than its requests and replies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum MessageClass {
    /// Read repairs and their acknowledgments.
    Repair,
}

/// The replies to deliver to a coordinator.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"op\": \"g1\", \"from\": [\"A\"]}")]
pub struct Reply {
    /// The id of the operation.
    pub op: String,
    /// The nodes whose replies are delivered, in order.
    pub from: Vec<String>,
}

/// The messages to drop: `op` with either `to` or `from`, or `message`.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"op\": \"g1\", \"to\": [\"A\"]}")]
pub struct Drop {
    /// The id of the operation whose messages are dropped.
    pub op: Option<String>,
    /// Drops the requests to these nodes.
    pub to: Option<Vec<String>>,
    /// Drops the replies from these nodes.
    pub from: Option<Vec<String>>,
    /// `repair` drops the operation's read repair messages instead.
    pub kind: Option<MessageClass>,
    /// The number of a single message to drop. Messages are numbered from 0 in the order sent.
    pub message: Option<u64>,
}

/// A reference to one message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"message\": 12}")]
pub struct OfMessage {
    /// The message's number. Messages are numbered from 0 in the order sent.
    pub message: u64,
}

/// The messages to hold or release.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum HeldMessages {
    /// Every message between nodes, from now on.
    All(AllMessages),
    /// One message.
    One(OfMessage),
}

/// The keyword for all messages between nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum AllMessages {
    /// Every message between nodes.
    All,
}

impl<'de> FromJson<'de> for HeldMessages {
    const EXPECTED: &'static str = "\"all\", or one message such as {\"message\": 12}";
    const WORDS: &'static [&'static str] = &["all"];

    fn from_text(word: &str) -> Option<Self> {
        (word == "all").then_some(Self::All(AllMessages::All))
    }

    fn from_object<M: MapAccess<'de>>(fields: M) -> Option<Result<Self, M::Error>> {
        let fields = MapAccessDeserializer::new(fields);
        Some(Deserialize::deserialize(fields).map(Self::One))
    }
}

kinds::deserialize!(HeldMessages);

/// A new arrival time for one message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"message\": 12, \"until\": \"80ms\"}"
)]
pub struct Delay {
    /// The message's number. Messages are numbered from 0 in the order sent.
    pub message: u64,
    /// The new arrival time, measured from the start of the run.
    pub until: SimDuration,
}

/// A reference to one operation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"op\": \"g1\"}")]
pub struct OfOperation {
    /// The id of the operation.
    pub op: String,
}

/// A read to finish, with optional checks on the cleanup that follows.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"op\": \"g1\"}")]
pub struct Finish {
    /// The id of the read.
    pub op: String,
    /// Expects read repair on exactly these nodes.
    pub repairs: Option<Vec<String>>,
    /// Whether the read is expected to purge tombstones.
    pub reaps: Option<bool>,
    /// If true, expects no read repair and no purge.
    pub nothing: Option<bool>,
}

/// A hinted handoff between two nodes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"from\": \"D\", \"to\": \"A\"}")]
pub struct Handoff {
    /// The node that holds the hints.
    pub from: String,
    /// The replica that the hints are for.
    pub to: String,
}

/// A change of leader.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"node\": \"A\"}")]
pub struct Promote {
    /// The new leader.
    pub node: String,
    /// Forces the old leader to step down, even if it's unreachable. Default: false.
    pub fence: Option<bool>,
}

/// A node and the leader that it should follow.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"node\": \"B\", \"leader\": \"A\"}")]
pub struct Follow {
    /// The node that discards its data and becomes a follower.
    pub node: String,
    /// The leader to copy data from.
    pub leader: String,
}

/// One anti-entropy exchange.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"between\": [\"A\", \"B\"]}")]
pub struct AntiEntropy {
    /// Two different nodes. The first starts the exchange.
    pub between: Vec<String>,
}
