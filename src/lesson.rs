//! Lessons: narrated scenarios that ask for a prediction before showing the result. This layer reads lessons,
//! plays their steps, computes the right answers and judges puzzles. It draws nothing.
//!
//! The caller owns a [`LessonRun`]: the history, the current time, and the operations behind the file's ids
//! (`p1`, `g1`). [`Lesson::begin`] creates one for any step. Most queries take its
//! [`ScriptMoment`](crate::scenario::Moment).
//!
//! - [`Lesson::predict`] computes a question's options by playing its steps in a copy of the run. After the
//!   steps play in the real run, [`LessonQuestion::outcome`] returns the actual result.
//! - [`Lesson::perform`] returns a [`Performance`](crate::scenario::Performance), which plays steps at the
//!   caller's pace. Call `next_at` and `go_on` until `is_over`, then read back `now` and `operations`. Pace
//!   doesn't affect the run. After leaving the live edge, drop it and restart the step.
//! - [`Lesson::is_done`] checks a task. "Show me" plays the task's `show` script.
//! - [`Lesson::board`] starts a separate run for a puzzle. Call [`Puzzle::judge`] when the cluster is idle.
//!   Each later command in [`History::done`](crate::sim::history::History::done) is one move.
//! - [`Text::fill`] fills placeholders from the run.

mod answer;
mod check;
mod compile;
mod consistency;
mod estimate;
mod evaluator;
mod keys;
mod predict;
mod press;
mod puzzle;
mod recap;
mod run;
mod shows;
mod stop;
mod stored;
mod table;
mod text;
mod traffic;
mod views;
mod why;

pub use answer::{Answer, AnswerForm};
#[cfg(any(test, not(target_arch = "wasm32")))]
pub use check::check;
pub use compile::parse;
pub(crate) use evaluator::{Conventions, Evaluator, WrongSum};
pub use predict::{Choice, Prediction};
pub(crate) use press::Press;
pub use puzzle::{Judgment, Missing};
pub(crate) use puzzle::{Rule, TestCase, move_of};
pub(crate) use recap::Recap;
pub use run::LessonRun;
pub(crate) use stop::DecidingMessage;
pub use text::Text;

use crate::dynamo::ids::{ClientId, NodeId};
use crate::scenario::format::MoveWord;
use crate::scenario::format::ShowWord;
use crate::scenario::{Claims, OpIndex, Scenario, Script};
use crate::stage_view::{Chart, RungWord, StageView};
use answer::LessonMeasure;
use keys::StepKeys;

/// A validated lesson.
#[derive(Debug)]
pub struct Lesson {
    scenario: Scenario,
    question: String,
    needs: Vec<String>,
    steps: Vec<NarratedStep>,
    puzzle: Option<Puzzle>,
    point: Option<Text>,
    pub(crate) table: Option<table::Table>,
    pub(crate) recap: Option<Recap>,
    /// Whether the Load view also shows this run replayed on a cluster with one leader.
    has_leader_replay: bool,
    /// Whether the seed was overridden. If so, checks ignore the parts marked `fixed_seed`.
    is_reseeded: bool,
}

#[derive(Clone, Debug)]
pub struct NarratedStep {
    /// The narration.
    pub say: Option<Text>,
    /// The view that this step switches to.
    view: Option<StageView>,
    chart: Option<Chart>,
    rungs: Option<Vec<RungWord>>,
    keys: StepKeys,
    shows: Option<Vec<ShowWord>>,
    pub(crate) press: Option<Press>,
    pub(crate) stop: Option<stop::Stop>,
    pub(crate) is_twist: bool,
    /// The name of a lesson to link to.
    pub(crate) see: Option<String>,
    /// The things to highlight.
    pub look: Vec<Look>,
    /// Speaker notes.
    pub note: Option<Text>,
    /// Steps that run instantly when this step opens.
    pub setup: Option<Script>,
    pub act: Act,
    /// The text shown when the step has finished.
    pub after: Option<Text>,
    /// If set, explains why this step only works with the file's seed.
    pub fixed_seed: Option<String>,
}

/// What a lesson step does.
#[derive(Clone, Debug)]
pub enum Act {
    /// Only shows the narration.
    Tell,
    /// Plays a script.
    Do(Script),
    /// Asks for a prediction, then plays a script.
    Ask(LessonQuestion),
    /// Gives the learner a task.
    You(Task),
}

/// A question that asks the learner to predict a result.
#[derive(Clone, Debug)]
pub struct LessonQuestion {
    pub text: Text,
    /// The steps that play after the learner answers.
    pub script: Script,
    measure: LessonMeasure,
    others: Vec<Other>,
    /// The index of the lesson step that asks this question.
    number: u16,
}

/// A wrong answer.
#[derive(Clone, Debug)]
struct Other {
    source: OtherSource,
    because: Text,
}

/// Where a wrong answer comes from.
#[derive(Clone, Debug)]
enum OtherSource {
    /// The wrong answer is computed: these steps run first, and then the question's script.
    Changed(Script),
    /// The lesson file states the answer.
    Given(Answer),
}

/// A task for the learner.
#[derive(Clone, Debug)]
pub struct Task {
    pub text: Text,
    /// A hint for a learner who is stuck.
    pub hint: Option<Text>,
    /// The steps that "show me" plays.
    pub show: Script,
    /// The allowed kinds of move. `None` allows all.
    pub(crate) allow: Option<Vec<MoveWord>>,
    until: Claims,
}

/// A goal to reach in a fresh run with limited moves.
#[derive(Clone, Debug)]
pub struct Puzzle {
    pub goal: Text,
    /// The text shown once the puzzle is solved. It says what the learner's solution demonstrates.
    pub(crate) after: Option<Text>,
    view: Option<StageView>,
    chart: Option<Chart>,
    rungs: Option<Vec<RungWord>>,
    /// The move limit. Each command is a move, and waiting is free.
    pub moves: u16,
    /// The allowed kinds of move.
    pub allow: Vec<MoveWord>,
    /// The only settings that the page offers. If empty, it offers those that the solution needs.
    pub(crate) rules: Vec<Rule>,
    /// The title of each test, if the author gave any.
    tests: Vec<Text>,
    /// Hints, revealed one at a time.
    pub hints: Vec<Text>,
    pub solution: Script,
    /// If set, explains why the puzzle only works with the file's seed.
    pub fixed_seed: Option<String>,
    board: Script,
    expect: Claims,
    /// A short label for each expectation.
    names: Vec<String>,
    /// The author's feedback for each expectation. If empty, the checkers' messages are used.
    pub(crate) not_yet: Vec<Text>,
    pub(crate) near_misses: Vec<Script>,
    mistakes: Vec<puzzle::Mistake>,
    shows: Vec<ShowWord>,
}

/// Something that a step highlights.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    Node(NodeId),
    Client(ClientId),
    /// The key on the ring.
    Key,
    /// The N, R and W card.
    Quorum,
    /// The inspected request.
    Request,
    /// The versions of the key.
    Versions,
    /// The key's replicas.
    Replicas,
    /// The space-time diagram.
    Diagram,
    /// An operation's messages. The index refers to [`LessonRun::operations`].
    Messages(OpIndex),
}

impl Lesson {
    pub fn title(&self) -> &str {
        self.scenario.title()
    }

    pub fn question(&self) -> &str {
        &self.question
    }

    /// Returns the names of the prerequisite lessons.
    pub fn needs(&self) -> &[String] {
        &self.needs
    }

    /// Returns the scenario that runs before the first step.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    pub fn steps(&self) -> &[NarratedStep] {
        &self.steps
    }

    pub fn puzzle(&self) -> Option<&Puzzle> {
        self.puzzle.as_ref()
    }

    /// Returns the lesson's main point, which its last screen shows.
    pub(crate) fn point(&self) -> Option<&Text> {
        self.point.as_ref()
    }

    /// Replaces the random seed.
    #[must_use]
    pub fn with_seed(self, seed: u64) -> Self {
        Self { scenario: self.scenario.with_seed(seed), is_reseeded: true, ..self }
    }
}

impl NarratedStep {
    /// Returns the script that this step plays automatically, if any.
    pub fn script(&self) -> Option<&Script> {
        match &self.act {
            Act::Do(script) | Act::Ask(LessonQuestion { script, .. }) => Some(script),
            Act::Tell | Act::You(_) => None,
        }
    }
}
