//! What a lesson's picture shows, and where its playback stops.

use super::super::expect::steps;
use super::super::given::given;
use super::super::step::ScenarioStep;
use crate::stage_view::StageView;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Something that the page leaves out until a lesson lists it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum ShowWord {
    /// N, above the stage.
    N,
    /// R, above the stage.
    R,
    /// W, above the stage.
    W,
    /// Whether the quorum is strict or sloppy, beside R and W.
    Strict,
    /// The same, and the switch between the two.
    Sloppy,
    /// The answers that a request counts, in the middle of the ring.
    Quorum,
    /// The mark on the node that coordinates a request.
    Coordinator,
    /// The note on a node that forwarded a request.
    Forwarding,
    /// The arrow and the note that a hinted handoff leaves.
    Handoff,
    /// Read repair's messages, and the arrows and notes that repairs leave.
    Repair,
    /// The note on a node that another suspects is down.
    Suspicion,
    /// The context among a client's controls.
    Context,
    /// The controls for conditional puts.
    Condition,
    /// The button for serial gets.
    Serial,
    /// How long each client's request took.
    Waits,
    /// The view's own sentences, such as its verdict.
    Sentences,
}

/// The message that decides a step. If several match, it's the first to arrive or get lost.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"from\": \"A\", \"to\": \"C\", \"say\": \"The message is lost.\"}"
)]
pub struct Stop {
    /// The node or client that sends it. Default: any node.
    pub from: Option<String>,
    /// The node or client that it's for.
    pub to: String,
    /// The id of the operation that it belongs to. Default: any.
    pub op: Option<String>,
    /// The text shown while playback holds.
    pub say: String,
}

/// A last screen that sums up a course on one picture.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object with \"title\", \"view\", \"setup\" and \"lines\""
)]
pub struct Recap {
    /// The screen's heading.
    pub title: String,
    /// The view of the stage.
    pub view: StageView,
    /// Steps that make the picture, in a fresh run of the file's cluster and script.
    #[schemars(schema_with = "steps")]
    pub setup: Vec<ScenarioStep>,
    /// What to see in the picture, one idea a line.
    pub lines: Vec<String>,
}
