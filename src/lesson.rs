//! Lessons: scenarios with a story, which asks before it shows. This layer reads them, computes the
//! right answers, judges puzzles, and plays their steps. It draws nothing.
//!
//! Whoever shows a lesson keeps the run ([`Stand::history`]), the time in it, and a list of
//! [operations](Stand::operations): what the names of the file (`p1`, `g1`) mean in that run. All three
//! come from [`Lesson::begin`], which is what a link to a step opens, and together they make a
//! [`Moment`](crate::scenario::Moment), of which everything else is asked:
//!
//! - A question has its options before it is answered ([`Lesson::predict`]): the right one is what will
//!   come of its steps in just this run, in a copy of which they are taken. Then the steps are taken in
//!   the run that is shown, and [`Question::outcome`] says what that shows.
//! - Steps are taken by a [`Performance`](crate::scenario::Performance), from [`Lesson::perform`], at the
//!   pace of whoever shows it: `next_at` says when there is something to see, `go_on` lets everything
//!   happen up to a time, and once `is_over` the lesson's clock is `now` and the list of operations is
//!   `operations`. Tests let it go on to the end of time, and see the same run. A page that leaves the live
//!   edge drops it, and begins the step again.
//! - A task is done once [`Lesson::is_done`]; its `show` is what "show me" performs.
//! - A puzzle has a run of its own ([`Lesson::board`]). [`Puzzle::judge`] is due once nothing is under way;
//!   moves are the commands ([`History::done`](crate::sim::history::History::done)) that the board did not have yet.
//! - Texts are filled from the run: [`Text::fill`].

mod answer;
mod check;
mod compile;
mod predict;
mod puzzle;
mod stand;
mod text;
mod why;

pub use answer::{Answer, AnswerForm};
pub use check::check;
pub use compile::parse;
pub use predict::{Choice, Prediction};
pub(crate) use puzzle::move_of;
pub use puzzle::{Judgment, Missing};
pub use stand::Stand;
pub use text::Text;

use crate::dynamo::ids::{ClientId, NodeId};
use crate::scenario::format::MoveWord;
use crate::scenario::{self, Claims, OpIndex, Scenario, Script};
use answer::Measure;

/// Whether a text is meant to be a lesson: an object with such a field.
#[must_use]
pub fn is_meant(text: &str) -> bool {
    scenario::has_field(text, "lesson")
}

/// A lesson that was checked.
#[derive(Debug)]
pub struct Lesson {
    scenario: Scenario,
    question: String,
    minutes: u8,
    needs: Vec<String>,
    steps: Vec<Step>,
    puzzle: Option<Puzzle>,
    /// Whether the seed is another than that of the file: what is fixed to that says nothing then.
    is_reseeded: bool,
}

/// A step of a lesson.
#[derive(Clone, Debug)]
pub struct Step {
    /// What is told.
    pub say: Option<Text>,
    /// What is lit.
    pub look: Vec<Look>,
    /// What the speaker has before them.
    pub note: Option<Text>,
    /// What is done at once when it begins.
    pub setup: Option<Script>,
    /// What it is about.
    pub act: Act,
    /// What is told once it has happened.
    pub after: Option<Text>,
    /// Why it holds of the seed of the file alone, where it does.
    pub fixed_seed: Option<String>,
}

/// What a step is about.
#[derive(Clone, Debug)]
pub enum Act {
    /// Nothing happens.
    Tell,
    /// This happens.
    Do(Script),
    /// Something is asked before it happens.
    Ask(Question),
    /// The learner acts.
    You(Task),
}

/// Something that is asked before it is shown.
#[derive(Clone, Debug)]
pub struct Question {
    /// The question.
    pub text: Text,
    /// What happens once it is answered.
    pub script: Script,
    /// What is predicted.
    measure: Measure,
    others: Vec<Other>,
    /// The step in which it stands.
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
    /// It would be right after these steps.
    Changed(Script),
    /// The author gives it.
    Given(Answer),
}

/// Something that the learner is to do.
#[derive(Clone, Debug)]
pub struct Task {
    /// What.
    pub text: Text,
    /// What helps where the learner does not get on.
    pub hint: Option<Text>,
    /// How it is done.
    pub show: Script,
    until: Claims,
}

/// What is to be found out at the end: a fresh run, a goal, and so many moves.
#[derive(Clone, Debug)]
pub struct Puzzle {
    /// What is to be brought about.
    pub goal: Text,
    /// How many moves there are at most. A move is a command; time is none.
    pub moves: u16,
    /// What may be done.
    pub allow: Vec<MoveWord>,
    /// What helps, one after the other.
    pub hints: Vec<Text>,
    /// One way to do it.
    pub solution: Script,
    /// Why it holds of the seed of the file alone, where it does.
    pub fixed_seed: Option<String>,
    board: Script,
    expect: Claims,
    /// What each of these is about.
    names: Vec<String>,
    /// What a learner is told of each while it does not hold; empty where the checkers say it.
    not_yet: Vec<Text>,
    near_misses: Vec<Script>,
}

/// Something that is lit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    /// A node.
    Node(NodeId),
    /// A client.
    Client(ClientId),
    /// The key on the ring.
    Key,
    /// The card of N, R and W.
    Quorum,
    /// The request that is inspected.
    Request,
    /// The versions of the key.
    Versions,
    /// Who holds it.
    Replicas,
    /// The diagram of time.
    Diagram,
    /// The messages of an operation, by its place in [`Stand::operations`].
    Messages(OpIndex),
}

impl Lesson {
    /// What it is called.
    #[must_use]
    pub fn title(&self) -> &str {
        self.scenario.title()
    }

    /// What it answers.
    #[must_use]
    pub fn question(&self) -> &str {
        &self.question
    }

    /// How long it takes.
    #[must_use]
    pub fn minutes(&self) -> u8 {
        self.minutes
    }

    /// The lessons that come before it, by the names of their files.
    #[must_use]
    pub fn needs(&self) -> &[String] {
        &self.needs
    }

    /// Its cluster, its clients, and what has happened before the first step.
    #[must_use]
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// Its steps.
    #[must_use]
    pub fn steps(&self) -> &[Step] {
        &self.steps
    }

    /// The puzzle at its end.
    #[must_use]
    pub fn puzzle(&self) -> Option<&Puzzle> {
        self.puzzle.as_ref()
    }

    /// The same lesson under another seed of chance.
    #[must_use]
    pub fn with_seed(self, seed: u64) -> Self {
        Self { scenario: self.scenario.with_seed(seed), is_reseeded: true, ..self }
    }
}

impl Step {
    /// What happens in it, where something does by itself.
    #[must_use]
    pub fn script(&self) -> Option<&Script> {
        match &self.act {
            Act::Do(script) | Act::Ask(Question { script, .. }) => Some(script),
            Act::Tell | Act::You(_) => None,
        }
    }
}
