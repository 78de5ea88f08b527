//! The file format of lessons: narration, questions, tasks and a final puzzle.

mod prediction;
mod puzzle;

pub use prediction::{
    CountedWord, FactWord, ModelWord, OfHistory, OtherAnswer, Prediction, QuorumWord, TrafficWord,
};
pub use puzzle::{Mistake, MoveWord, Puzzle};

use super::expect::{Expect, forms, steps};
use super::given::given;
use super::step::{Idle, ScenarioStep};
use crate::scenario::duration::parse_us;
use crate::scenario::kinds::{self, FromJson};
use crate::stage_view::{Chart, RungWord, StageView};
use crate::time::SimDuration;
use schemars::JsonSchema;
use serde::de::MapAccess;
use serde::de::value::MapAccessDeserializer;
use serde::{Deserialize, Serialize};

/// A guided lesson that starts where the script ends.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "a lesson: an object such as {\"question\": \"Who is right?\", \"minutes\": 5, \"steps\": []}",
    bound(deserialize = "S: Deserialize<'de>, P: Deserialize<'de>")
)]
pub struct Lesson<S = Vec<LessonStep>, P = Puzzle> {
    /// The question that the lesson answers, in a beginner's words.
    pub question: String,
    /// The estimated duration in minutes, from 1 to 60.
    pub minutes: u8,
    /// Prerequisite lessons, by file name without `.json`.
    pub needs: Option<Vec<String>>,
    /// Whether the Load view also shows the same run on a cluster with one leader. The puzzle doesn't.
    pub beside_one_leader: Option<bool>,
    /// The lesson's steps, in order.
    pub steps: S,
    /// A puzzle to solve after the last step.
    pub puzzle: Option<P>,
    /// What to remember, shown on the last screen.
    pub point: Option<String>,
    /// A table that takes the stage's place on the last screen. The first row and column are headings.
    pub table: Option<Vec<Vec<String>>>,
    /// A picture that sums up a course, for the last screen of its last lesson.
    pub recap: Option<Recap>,
}

/// A lesson step. It needs `say`, `ask` or `you`.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "a step such as {\"say\": \"Alice has read the cart.\"}")]
#[schemars(extend("anyOf" = [{"required": ["say"]}, {"required": ["ask"]}, {"required": ["you"]}]))]
pub struct LessonStep {
    /// A note for people who read the file. It has no effect.
    pub comment: Option<String>,
    /// The narration. Every text except `note` is limited to two sentences and 240 characters.
    pub say: Option<String>,
    /// A question that the learner answers before `do` runs. Needs `measure` and `others`.
    pub ask: Option<String>,
    /// A task for the learner. Needs `until` and `show`.
    pub you: Option<String>,
    /// The view of the stage, from this step until another step changes it.
    pub view: Option<StageView>,
    /// What the page shows from this step on. If any step has this list, the page leaves out what isn't listed yet.
    pub shows: Option<Vec<ShowWord>>,
    /// What the Load view draws, without the traffic strip. It holds until another step changes it.
    pub chart: Option<Chart>,
    /// The rungs that the History view shows, until another step changes them. Default: all.
    pub rungs: Option<Vec<RungWord>>,
    /// What the Keys view shows in this step. Default: the run's own ring, and first replicas.
    pub keys: Option<KeysShown>,
    /// What the Keys view shows once the step has finished. Default: the same as `keys`.
    pub keys_after: Option<KeysShown>,
    /// Up to three things to highlight: a node, a client, an operation id (for its messages), `key`,
    /// `quorum`, `request`, `versions`, `replicas` or `diagram`.
    #[schemars(length(max = 3))]
    pub look: Option<Vec<String>>,
    /// Speaker notes, of any length.
    pub note: Option<String>,
    /// Script steps that run instantly when this step opens, so that the stage matches the text.
    #[schemars(schema_with = "steps")]
    pub setup: Option<Vec<ScenarioStep>>,
    /// Script steps to play. With `ask`, they play after the learner answers.
    #[serde(rename = "do")]
    #[schemars(schema_with = "steps")]
    pub script: Option<Vec<ScenarioStep>>,
    /// How long to keep playing after `do`. Default: `idle`.
    pub play: Option<PlayUntil>,
    /// Whether the learner starts `do`, with a button for its first request, crash or restart.
    pub press: Option<bool>,
    /// The message at which playback holds until the learner goes on.
    pub stop: Option<Stop>,
    /// Whether the learner may skip this step. Homework still asks it.
    pub twist: Option<bool>,
    /// A listed lesson to link to, by file name without `.json`.
    pub see: Option<String>,
    /// The text shown when the step has finished.
    pub after: Option<String>,
    /// What `ask` asks about. The simulator computes the right answer from it.
    pub measure: Option<Prediction>,
    /// The wrong answers for `ask`, each with an explanation.
    pub others: Option<Vec<OtherAnswer>>,
    /// Expectations that must all hold to complete the task.
    #[schemars(schema_with = "forms")]
    pub until: Option<Vec<Expect>>,
    /// The kinds of move that the page offers for the task. Default: all.
    #[schemars(length(min = 1))]
    pub allow: Option<Vec<MoveWord>>,
    /// A hint for a learner who is stuck on the task.
    pub hint: Option<String>,
    /// Script steps that complete the task. "Show me" plays them.
    #[schemars(schema_with = "steps")]
    pub show: Option<Vec<ScenarioStep>>,
    /// Explains why this only works with the file's seed. If set, `check --seed` ignores its failures.
    pub fixed_seed: Option<String>,
}

/// When a lesson step stops playing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum PlayUntil {
    /// Plays until the cluster is idle.
    Idle(Idle),
    /// Plays for this duration.
    Length(SimDuration),
    /// Plays until an operation finishes or an expectation holds.
    Landmark(Landmark),
}

impl PlayUntil {
    pub const IDLE: Self = Self::Idle(Idle::Idle);
}

/// A stopping condition: either `op` or `holds`.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"op\": \"p1\"}")]
#[schemars(extend("oneOf" = [{"required": ["op"]}, {"required": ["holds"]}]))]
pub struct Landmark {
    /// Stops when the operation with this id finishes.
    pub op: Option<String>,
    /// Stops as soon as this expectation holds.
    #[schemars(schema_with = "super::expect::form")]
    pub holds: Option<Box<Expect>>,
}

impl<'de> FromJson<'de> for PlayUntil {
    const EXPECTED: &'static str =
        "\"idle\", a duration such as \"200ms\", {\"op\": id}, or {\"holds\": an expectation}";
    const WORDS: &'static [&'static str] = &["idle"];

    fn from_text(text: &str) -> Option<Self> {
        match text {
            "idle" => Some(Self::Idle(Idle::Idle)),
            _ => parse_us(text).map(|us| Self::Length(SimDuration::from_us(us))),
        }
    }

    fn from_spelling(text: &str) -> Option<Self> {
        SimDuration::from_spelling(text).map(Self::Length)
    }

    fn from_object<M: MapAccess<'de>>(fields: M) -> Option<Result<Self, M::Error>> {
        let fields = MapAccessDeserializer::new(fields);
        Some(Deserialize::deserialize(fields).map(Self::Landmark))
    }
}

kinds::deserialize!(PlayUntil);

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
