//! The open lesson's position and the learner's answers.

use super::Board;
use super::Hold;
use super::offer::Offer;
use super::phase::{Phase, Quiz};
use super::puzzle_test::PuzzleTest;
use crate::app::document::Document;
use crate::app::homework::Task;
use crate::app::state::header::Header;
use crate::depiction::{LessonPanel, Omissions, Onward, Pad};
use crate::dynamo::ids::{NodeId, OpId};
use crate::homework::practice::Exercise;
use crate::homework::receipt::Receipt;
use crate::lesson::{self, Act, Answer, Lesson, LessonRun, NarratedStep, Press, Text};
use crate::scenario::{self, Performance, Problem, Script};
use crate::sim::history::{BranchId, Cursor, History};
use crate::time::SimTime;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::rc::Rc;

#[derive(Debug)]
pub(in crate::app) struct OpenLesson {
    /// The name in the catalog. Empty for a custom lesson from a file or link.
    pub name: Rc<str>,
    pub text: Rc<str>,
    pub lesson: Rc<Lesson>,
    /// Set if the lesson is a practice question.
    pub exercise: Option<Exercise>,
    /// The homework task, if the lesson was opened from an assignment's checklist.
    pub task: Option<Task>,
    /// The index of the current part. The steps come first, then the puzzle, then the ending.
    pub at: usize,
    /// The highest `at` since the lesson was opened.
    pub furthest: usize,
    /// The index of the part that a link opened.
    pub came_by_link: usize,
    /// A snapshot of the run at the start of each lesson part that the learner has opened.
    pub begun: BTreeMap<usize, LessonRun>,
    /// A snapshot of the run, taken at the moment that the step's text describes. `None` while the learner is in control.
    pub described: Option<LessonRun>,
    /// Maps the file's named operations to their IDs in the run.
    pub operations: Vec<OpId>,
    pub phase: Phase,
    /// The playback state of the part's script. This and `hold` are kept outside `phase`, because puzzles and every
    /// kind of step play scripts.
    pub script_state: ScriptState,
    pub detour: Option<Detour>,
    pub hold: Hold,
    pub pad: Option<Rc<Pad>>,
    /// The nodes that store a write or answer a request at any point in the lesson. Empty unless the lesson has `shows`
    /// lists and a step in the Quorum or Versions view.
    pub holders: Vec<NodeId>,
    /// Whether any part switches off a rule that the lesson's system normally has.
    pub switches_rules_off: bool,
    /// The answered questions, by step index.
    pub answers: BTreeMap<usize, Answered>,
    /// Whether an answer has been added since the answers were last handed to the browser's storage.
    pub has_new_answer: bool,
    /// Whether this part is homework that has no first attempt yet. That attempt is the one that is marked.
    pub is_unattempted: bool,
    /// The saved run in which the learner solved the puzzle.
    pub solution: Option<String>,
    /// The receipt that is being reviewed, if any.
    pub receipt: Option<Receipt>,
    pub is_speaking: bool,
    pub offer: Offer,
    /// What the picture hides throughout this part of the lesson.
    pub omitted_in_part: Omissions,
    /// The panels available in this part.
    pub panels: Vec<LessonPanel>,
    pub panel: Option<LessonPanel>,
    /// Whether the timeline is expanded.
    pub has_diagram: bool,
    pub prompts: Prompts,
    /// The run's branch and cursor when the question, task or puzzle was last evaluated, and whether the run was idle
    /// then.
    pub judged: Option<((BranchId, Cursor), bool)>,
}

/// The hints and prompts that a lesson's card shows besides the lesson's own text. They're reset for each part of the
/// lesson.
#[derive(Debug, Default)]
pub(in crate::app) struct Prompts {
    /// Whether the lesson's card has asked the learner to try the task before moving on.
    pub is_nudged: bool,
    /// The number of hints requested.
    pub hints: usize,
    /// Whether the learner has asked for a hint since their last move.
    pub is_hint_fresh: bool,
    /// The learner's submitted answers that no longer match this part of the lesson. They are shown but not graded.
    pub outdated: Vec<Answer>,
}

/// The moves that a learner made on their own, outside the lesson's script.
#[derive(Clone, Copy, Debug)]
pub(in crate::app) struct Detour {
    /// The index of the step in which the learner made the first off-script move.
    pub began_in: usize,
    /// Whether the learner's off-script moves made the current step end differently from what its text says.
    pub changes_result: bool,
}

/// The playback state of a step's script.
#[derive(Debug, Default)]
pub(in crate::app) enum ScriptState {
    /// Not started, or the step has no script.
    #[default]
    Ready,
    Plays(Box<Performance>, BranchId),
    Over,
}

/// The learner's prediction and the actual result.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(in crate::app) struct Answered {
    pub said: Option<Answer>,
    pub was: Answer,
}

#[derive(Clone, Copy, Debug)]
pub(in crate::app) enum Part<'a> {
    Step(&'a NarratedStep),
    Puzzle(&'a lesson::Puzzle),
    End,
}

impl OpenLesson {
    /// Parses a lesson and creates its initial document.
    pub fn read(name: &str, text: &str) -> Result<(Self, Document), Problem> {
        let lesson = Rc::new(lesson::parse(text)?);
        let LessonRun { history, at, operations } = lesson.begin(0);
        let document = Document::new(Rc::new(Header::of(scenario::parse(text)?)), history, at);
        let open = Self {
            name: name.into(),
            text: scenario::as_json(text)?.into(),
            holders: lesson.holders(),
            switches_rules_off: lesson.switches_any_off(),
            lesson,
            hold: Hold::default(),
            pad: None,
            exercise: None,
            task: None,
            at: 0,
            furthest: 0,
            came_by_link: 0,
            begun: BTreeMap::new(),
            described: None,
            operations,
            phase: Phase::Story,
            script_state: ScriptState::Ready,
            detour: None,
            answers: BTreeMap::new(),
            has_new_answer: false,
            is_unattempted: false,
            solution: None,
            receipt: None,
            is_speaking: false,
            offer: Offer::default(),
            omitted_in_part: Omissions::default(),
            panels: Vec::new(),
            panel: None,
            has_diagram: false,
            prompts: Prompts::default(),
            judged: None,
        };
        Ok((open, document))
    }

    /// Wraps a history of this lesson as a document of the user's own.
    pub fn document(&self, history: History, at: SimTime) -> Option<Document> {
        Some(Document::new(Rc::new(Header::of(scenario::parse(&self.text).ok()?)), history, at))
    }

    pub fn part(&self) -> Part<'_> {
        let steps = self.lesson.steps();
        match (steps.get(self.at), self.lesson.puzzle()) {
            (Some(step), _) => Part::Step(step),
            (None, Some(puzzle)) if self.at == steps.len() => Part::Puzzle(puzzle),
            _ => Part::End,
        }
    }

    pub fn speaker_note(&self) -> Option<&Text> {
        match self.part() {
            // In homework, a note could give the answer away.
            Part::Step(step) if self.phase.review().is_none() && self.task.is_none() => {
                step.note.as_ref()
            }
            _ => None,
        }
    }

    /// Returns the number of parts, excluding the ending.
    pub fn parts(&self) -> usize {
        self.lesson.steps().len() + usize::from(self.lesson.puzzle().is_some())
    }

    /// Returns true if the learner completed the lesson and any puzzle. Following a link to the end doesn't
    /// count.
    pub fn has_finished(&self) -> bool {
        let has_solved = self.lesson.puzzle().is_none() || self.solution.is_some();
        self.came_by_link < self.parts() && has_solved
    }

    /// Returns the step where a link or a reload opened the lesson, counted from 1. The score starts there. Returns `None`
    /// if the score covers the whole lesson, for example because an earlier step has an answer.
    pub fn counted_from(&self) -> Option<usize> {
        let has_all = self.task.is_some()
            || self.receipt.is_some()
            || self.answers.keys().any(|at| *at < self.came_by_link);
        ((1..self.parts()).contains(&self.came_by_link) && !has_all)
            .then_some(self.came_by_link + 1)
    }

    /// Returns the test of a puzzle's solution that the page is showing, if any.
    pub fn test(&self) -> Option<&PuzzleTest> {
        self.phase.board()?.test.as_deref()
    }

    pub fn test_mut(&mut self) -> Option<&mut PuzzleTest> {
        self.phase.board_mut()?.test.as_deref_mut()
    }

    /// Returns true if the learner's answers are stored with their course progress. Returns false for a practice question,
    /// for homework (which stores its own answers), and while viewing someone else's answers.
    pub fn keeps_answers(&self) -> bool {
        self.task.is_none() && self.receipt.is_none() && self.exercise.is_none()
    }

    pub fn is_over(&self) -> bool {
        matches!(self.script_state, ScriptState::Over)
    }

    /// Returns the action of the lesson's main button.
    pub fn onward(&self) -> Onward {
        let is_solved = self.phase.board().is_some_and(Board::is_solved);
        match (&self.script_state, self.part()) {
            _ if self.phase.review().is_some() => Onward::Next,
            (_, Part::End) => Onward::ToList,
            _ if self.hold.is_on => Onward::PlayOn,
            (ScriptState::Plays(..), _) => Onward::SkipAhead,
            _ if self.test().is_some_and(|test| !test.is_over()) => Onward::SkipAhead,
            _ if self.phase.board().is_some_and(|board| board.offers_test) => Onward::Play,
            _ if self.phase.board().is_some_and(Board::is_checking) => Onward::SkipAhead,
            (ScriptState::Ready, Part::Puzzle(_)) if !is_solved => Onward::ShowMe,
            (ScriptState::Ready, Part::Step(step)) => match step.act {
                Act::Tell => Onward::Next,
                Act::Do(_) => Onward::Play,
                Act::Ask(_) => Onward::Reveal,
                Act::You(_) => Onward::ShowMe,
            },
            _ => Onward::Next,
        }
    }

    /// Returns true if the learner has completed this part of the lesson. In speaker mode, a question needs no answer.
    pub fn is_ready(&self) -> bool {
        match self.onward() {
            Onward::Reveal => self.is_speaking || self.phase.quiz().is_some_and(Quiz::is_answered),
            Onward::ShowMe => false,
            _ => true,
        }
    }

    /// Returns the button that starts the step's script, until it's pressed.
    pub fn press(&self) -> Option<&Press> {
        match (self.part(), &self.script_state) {
            (Part::Step(step), ScriptState::Ready) if self.phase.review().is_none() => {
                step.press.as_ref()
            }
            _ => None,
        }
    }

    pub fn may_skip(&self) -> bool {
        matches!(self.part(), Part::Step(step) if step.is_twist)
            && self.task.is_none()
            && (matches!(self.script_state, ScriptState::Ready)
                || self.phase.prediction().is_none() && !self.is_over())
    }

    pub fn script(&self) -> Option<Script> {
        match self.part() {
            Part::Step(NarratedStep { act: Act::You(task), .. }) => Some(task.show.clone()),
            Part::Step(step) => step.script().cloned(),
            Part::Puzzle(puzzle) => Some(puzzle.solution.clone()),
            Part::End => None,
        }
    }
}
