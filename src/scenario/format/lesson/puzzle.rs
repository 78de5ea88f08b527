//! The puzzle at the end of a lesson.

use super::super::expect::{Expect, forms, steps};
use super::super::given::given;
use super::super::step::ScenarioStep;
use crate::stage_view::{Chart, RungWord, StageView};
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Serialize};

/// A goal to reach with limited moves, in a fresh run of the file's cluster and script.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "a puzzle: an object such as {\"goal\": \"Make three siblings.\", \"expect\": [], \"moves\": 3, \"allow\": [\"put\"], \"solution\": []}"
)]
pub struct Puzzle {
    /// The goal, as shown to the learner.
    pub goal: String,
    /// The view of the stage. Default: the view that the steps chose last.
    pub view: Option<StageView>,
    /// What the Load view draws. Default: the chart that the steps chose last.
    pub chart: Option<Chart>,
    /// The rungs that the History view shows. Default: those that the steps chose last.
    pub rungs: Option<Vec<RungWord>>,
    /// What the learner has shown by solving the puzzle.
    pub after: Option<String>,
    /// Expectations that must all hold to solve the puzzle.
    #[schemars(schema_with = "forms")]
    pub expect: Vec<Expect>,
    /// Lists of steps that test the learner's solution. Each runs in a separate copy of the run, and `expect`
    /// must hold after each.
    #[schemars(schema_with = "lists")]
    pub against: Option<Vec<Vec<ScenarioStep>>>,
    /// A title for each entry of `against`, or for each `trial` in `expect`. It shows while that test plays.
    pub tests: Option<Vec<String>>,
    /// Feedback for failed checks: one sentence per entry of `against`, or of `expect` if there is no
    /// `against`. Default: the checker's own message.
    pub not_yet: Option<Vec<String>>,
    /// Feedback for particular attempts. The first that applies takes the place of `not_yet`.
    pub mistakes: Option<Vec<Mistake>>,
    /// What the page shows besides what the steps have listed.
    pub shows: Option<Vec<super::ShowWord>>,
    /// Setup steps that run after the script and before the first move.
    #[schemars(schema_with = "steps")]
    pub board: Option<Vec<ScenarioStep>>,
    /// The maximum number of moves.
    #[schemars(range(min = 1))]
    pub moves: u16,
    /// The kinds of move that the learner may make.
    #[schemars(length(min = 1))]
    pub allow: Vec<MoveWord>,
    /// The only settings that the page offers: `n`, `r`, `w`, or rules such as `read_repair`. A solution that
    /// changes others still counts.
    #[schemars(length(min = 1))]
    pub rules: Option<Vec<String>>,
    /// Hints, revealed one at a time.
    pub hints: Option<Vec<String>>,
    /// Steps that solve the puzzle. `quorumscope check` verifies them.
    #[schemars(schema_with = "steps")]
    pub solution: Vec<ScenarioStep>,
    /// Plausible attempts that must not solve the puzzle. `quorumscope check` verifies that they fail.
    #[schemars(schema_with = "lists")]
    pub near_misses: Option<Vec<Vec<ScenarioStep>>>,
    /// Explains why this only works with the file's seed. If set, `check --seed` ignores its failures.
    pub fixed_seed: Option<String>,
}

/// A wrong idea, and why it fails.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(
    deny_unknown_fields,
    expecting = "an object such as {\"if\": [{\"nodes_down\": 1}], \"say\": \"A dead node keeps its token.\"}"
)]
pub struct Mistake {
    /// Expectations that all hold after such an attempt.
    #[serde(rename = "if")]
    #[schemars(schema_with = "forms")]
    pub signs: Vec<Expect>,
    /// Why the attempt fails.
    pub say: String,
}

/// A kind of move, named after its script action.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    Serialize,
    Deserialize,
    JsonSchema,
    strum::IntoStaticStr,
    strum::VariantNames,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum MoveWord {
    Put,
    Delete,
    Get,
    Merge,
    Crash,
    Restart,
    Wipe,
    Restore,
    Pause,
    Resume,
    Partition,
    Heal,
    Network,
    Link,
    Suspect,
    Trust,
    Skew,
    Join,
    Leave,
    Replace,
    Set,
    Deliver,
    Drop,
    Hold,
    Release,
    Duplicate,
    Delay,
    Handoff,
    Promote,
    Follow,
    AntiEntropy,
    Compact,
    Add,
    Remove,
    Increment,
    Capacity,
}

fn lists(generator: &mut SchemaGenerator) -> Schema {
    json_schema!({"type": "array", "items": steps(generator), "minItems": 1})
}
