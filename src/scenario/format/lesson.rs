//! The story of a scenario: steps that tell, ask and let the learner act, and a puzzle at the end.

mod prediction;
mod puzzle;

pub use prediction::{
    CountedWord, FactWord, OfTwo, OtherAnswer, PartMoved, PartOfRing, Prediction, PredictionForm,
};
pub use puzzle::{MoveWord, Puzzle};

use super::expect::{Expect, forms, steps};
use super::given::given;
use super::step::{Idle, Step};
use crate::scenario::duration::parse_us;
use crate::scenario::kinds::{self, OfKinds};
use crate::time::SimDuration;
use schemars::JsonSchema;
use serde::de::MapAccess;
use serde::de::value::MapAccessDeserializer;
use serde::{Deserialize, Serialize};

/// A lesson. Its steps and its puzzle are types of their own, because they are read one by one: a
/// fault in one of them does not hide those in the others.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "a lesson: an object such as {\"question\": \"Who is right?\", \"minutes\": 5, \"steps\": []}",
    bound(deserialize = "S: Deserialize<'de>, P: Deserialize<'de>")
)]
pub struct Lesson<S = Vec<LessonStep>, P = Puzzle> {
    /// What it answers, as one would ask it who has never heard of the matter.
    pub question: String,
    /// How long it takes.
    pub minutes: u8,
    /// The lessons that come before it, by the names of their files.
    pub needs: Option<Vec<String>>,
    /// What is told, asked and done.
    pub steps: S,
    /// What is to be found out at its end.
    pub puzzle: Option<P>,
}

/// A step of a lesson. All that it may have are fields of one object, so that a fault keeps its place.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "a step such as {\"say\": \"Alice has read the cart.\"}")]
#[schemars(extend("anyOf" = [{"required": ["say"]}, {"required": ["ask"]}, {"required": ["you"]}]))]
pub struct LessonStep {
    /// A remark to whoever reads the file.
    pub comment: Option<String>,
    /// What is told: two sentences and 240 characters at most, as of every text but the note.
    pub say: Option<String>,
    /// What is asked, before it is shown.
    pub ask: Option<String>,
    /// What the learner is to do.
    pub you: Option<String>,
    /// What is lit, three things at most: names of nodes and clients, an operation for its messages, or
    /// `key`, `quorum`, `request`, `versions`, `replicas`, `diagram`.
    #[schemars(length(max = 3))]
    pub look: Option<Vec<String>>,
    /// What the speaker has before them.
    pub note: Option<String>,
    /// What is done at once when the step begins, so that the picture matches its words.
    #[schemars(schema_with = "steps")]
    pub setup: Option<Vec<Step>>,
    /// What happens; where something is asked, once it is answered.
    #[serde(rename = "do")]
    #[schemars(schema_with = "steps")]
    pub script: Option<Vec<Step>>,
    /// Until when it is played on after that; left out, until nothing is under way.
    pub play: Option<PlayUntil>,
    /// What is told once it has happened.
    pub after: Option<String>,
    /// What is predicted.
    pub measure: Option<Prediction>,
    /// Wrong answers, each with what makes it one.
    pub others: Option<Vec<OtherAnswer>>,
    /// When the learner has done it: once all of these hold.
    #[schemars(schema_with = "forms")]
    pub until: Option<Vec<Expect>>,
    /// What helps where the learner does not get on.
    pub hint: Option<String>,
    /// How it is done: the steps of "show me".
    #[schemars(schema_with = "steps")]
    pub show: Option<Vec<Step>>,
    /// Why this holds of the seed of the file alone, where it does.
    pub fixed_seed: Option<String>,
}

/// Until when a step of a lesson is played on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum PlayUntil {
    /// Until nothing is under way.
    Idle(Idle),
    /// For so long.
    Length(SimDuration),
    /// Until an operation has ended, or something holds.
    Landmark(Landmark),
}

impl PlayUntil {
    /// Until nothing is under way.
    pub const IDLE: Self = Self::Idle(Idle::Idle);
}

/// A moment of a run: one of these.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "an object such as {\"op\": \"p1\"}")]
#[schemars(extend("oneOf" = [{"required": ["op"]}, {"required": ["holds"]}]))]
pub struct Landmark {
    /// This operation has ended.
    pub op: Option<String>,
    /// This holds, for the first time from there on.
    #[schemars(schema_with = "super::expect::form")]
    pub holds: Option<Box<Expect>>,
}

impl<'de> OfKinds<'de> for PlayUntil {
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
