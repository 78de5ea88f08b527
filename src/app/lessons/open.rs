//! The lesson that is open: where it is, and what the learner has said.

use super::answer::AnswerDraft;
use super::board::Board;
use super::receipt::Receipt;
use crate::app::LessonMsg;
use crate::app::state::run::Shelved;
use crate::dynamo::ids::OpId;
use crate::lesson::{self, Act, Answer, Lesson, Prediction, Stand, Step};
use crate::scenario::{self, Performance, Problem, Script};
use crate::scene::{LessonPanel, LessonReview, Onward};
use crate::sim::history::{BranchId, Cursor, History};
use crate::time::SimTime;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The lesson that is open.
#[derive(Debug)]
pub(super) struct OpenLesson {
    /// By which the list knows it; empty where a file or a link has brought it.
    pub name: Rc<str>,
    pub text: Rc<str>,
    pub lesson: Rc<Lesson>,
    /// The part that is shown, from 0: a step, behind the last one the puzzle, and then the end.
    pub at: usize,
    /// The part that a link has opened.
    pub came_by_link: usize,
    /// The run as it was when each part began, where that has been seen.
    pub begun: BTreeMap<usize, Stand>,
    /// What the names of the file mean in the run.
    pub operations: Vec<OpId>,
    pub course: Course,
    pub draft: AnswerDraft,
    pub prediction: Option<Prediction>,
    /// What was said at each question, and whether it came so.
    pub answers: BTreeMap<usize, Answered>,
    pub board: Option<Board>,
    /// The run in which the learner has solved the puzzle.
    pub solution: Option<String>,
    /// What somebody else has answered and done, where that is looked at.
    pub receipt: Option<Receipt>,
    /// Answers of the receipt that don't fit this part. They are shown, but not judged.
    pub outdated: Vec<Answer>,
    /// The summary of that receipt, while it is shown.
    pub review: Option<LessonReview>,
    /// Whether the page has done what the learner was to do here.
    pub is_shown: bool,
    pub is_speaking: bool,
    /// The panels of this part, and the one that is open.
    pub panels: Vec<LessonPanel>,
    pub panel: Option<LessonPanel>,
    /// Whether the timeline is unfolded.
    pub has_diagram: bool,
    /// Hands that were raised for each option.
    pub hands: Vec<u32>,
    /// Whether the learner was asked to try first.
    pub is_nudged: bool,
    /// Whether the learner has acted, and what was asked for did not come of it.
    pub has_missed: bool,
    /// Hints that were asked for here.
    pub hints: usize,
    /// Whether the events are lit that led to the answer.
    pub is_asking_why: bool,
    /// Where the run stood, and whether it was quiet, when it was last held against what is asked.
    pub judged: Option<((BranchId, Cursor), bool)>,
}

/// How far what a step shows has come.
#[derive(Debug, Default)]
pub(super) enum Course {
    /// It has not begun, or there is nothing to show.
    #[default]
    Ready,
    /// It is being played on this branch.
    Plays(Box<Performance>, BranchId),
    /// It has been played.
    Over,
}

/// What a learner has said, and what came.
#[derive(Clone, Debug)]
pub(super) struct Answered {
    pub said: Option<Answer>,
    pub was: Answer,
}

/// What a lesson is at.
#[derive(Clone, Copy, Debug)]
pub(super) enum Part<'a> {
    Step(&'a Step),
    Puzzle(&'a lesson::Puzzle),
    End,
}

impl OpenLesson {
    /// Reads a lesson, and gives the run that belongs to it.
    pub(super) fn read(name: &str, text: &str) -> Result<(Self, Shelved), Problem> {
        let lesson = Rc::new(lesson::parse(text)?);
        let Stand { history, at, operations } = lesson.begin(0);
        let run = Shelved::new(scenario::parse(text)?, history, at);
        let open = Self {
            name: name.into(),
            text: scenario::as_json(text)?.into(),
            lesson,
            at: 0,
            came_by_link: 0,
            begun: BTreeMap::new(),
            has_missed: false,
            operations,
            course: Course::Ready,
            draft: AnswerDraft::default(),
            prediction: None,
            answers: BTreeMap::new(),
            board: None,
            solution: None,
            receipt: None,
            outdated: Vec::new(),
            review: None,
            is_shown: false,
            is_speaking: false,
            panels: Vec::new(),
            panel: None,
            has_diagram: false,
            hands: Vec::new(),
            is_nudged: false,
            hints: 0,
            is_asking_why: false,
            judged: None,
        };
        Ok((open, run))
    }

    /// A run of this lesson as one of its own.
    pub(super) fn run(&self, history: History, at: SimTime) -> Option<Shelved> {
        scenario::parse(&self.text).ok().map(|scenario| Shelved::new(scenario, history, at))
    }

    pub(super) fn part(&self) -> Part<'_> {
        let steps = self.lesson.steps();
        match (steps.get(self.at), self.lesson.puzzle()) {
            (Some(step), _) => Part::Step(step),
            (None, Some(puzzle)) if self.at == steps.len() => Part::Puzzle(puzzle),
            _ => Part::End,
        }
    }

    /// How many parts there are, the end left aside.
    pub(super) fn parts(&self) -> usize {
        self.lesson.steps().len() + usize::from(self.lesson.puzzle().is_some())
    }

    /// Whether the learner has come to the end by themselves and solved the puzzle, if there is one.
    pub(super) fn has_finished(&self) -> bool {
        let has_solved = self.lesson.puzzle().is_none() || self.solution.is_some();
        self.came_by_link < self.parts() && has_solved
    }

    /// Whether all that the part shows has been seen.
    pub(super) fn is_over(&self) -> bool {
        matches!(self.course, Course::Over)
    }

    /// What the button that leads on does.
    pub(super) fn onward(&self) -> Onward {
        let is_solved = self.board.as_ref().is_some_and(Board::is_solved);
        match (&self.course, self.part()) {
            _ if self.review.is_some() => Onward::Next,
            (_, Part::End) => Onward::ToList,
            (Course::Plays(..), _) => Onward::SkipAhead,
            (Course::Ready, Part::Puzzle(_)) if !is_solved => Onward::ShowMe,
            (Course::Ready, Part::Step(step)) => match step.act {
                Act::Tell => Onward::Next,
                Act::Do(_) => Onward::Play,
                Act::Ask(_) => Onward::Reveal,
                Act::You(_) => Onward::ShowMe,
            },
            _ => Onward::Next,
        }
    }

    /// Whether the learner has done what is asked here. A speaker asks the room.
    pub(super) fn is_ready(&self) -> bool {
        match self.onward() {
            Onward::Reveal => self.is_speaking || self.draft.is_given(self.prediction.as_ref()),
            Onward::ShowMe => false,
            _ => true,
        }
    }

    /// The steps that belong to the part.
    pub(super) fn script(&self) -> Option<Script> {
        match self.part() {
            Part::Step(Step { act: Act::You(task), .. }) => Some(task.show.clone()),
            Part::Step(step) => step.script().cloned(),
            Part::Puzzle(puzzle) => Some(puzzle.solution.clone()),
            Part::End => None,
        }
    }

    /// Takes down what the learner says, or asks for.
    pub(super) fn note(&mut self, msg: LessonMsg) {
        let choices = self.prediction.as_ref().map_or(&[][..], |prediction| &prediction.choices);
        match msg {
            LessonMsg::Choose(place) => {
                let choice = choices.get(usize::from(place));
                self.draft.chosen = choice.map(|choice| choice.answer.clone());
            }
            LessonMsg::ToggleNode(node) => self.draft.toggle_node(node),
            LessonMsg::SetCounter { actor, counter } => {
                self.draft.clock.get_or_insert_default().insert(actor.to_string(), counter);
            }
            LessonMsg::TypeNumber(text) => self.draft.number = text,
            LessonMsg::CountHand { option, is_more } => {
                self.hands.resize(choices.len(), 0);
                if let Some(hands) = self.hands.get_mut(usize::from(option)) {
                    *hands = if is_more { *hands + 1 } else { hands.saturating_sub(1) };
                }
            }
            LessonMsg::Speak(is_speaking) => self.is_speaking = is_speaking,
            LessonMsg::Why => self.is_asking_why = !self.is_asking_why,
            LessonMsg::OpenPanel(panel) if panel.is_card() => {
                if let Err(place) = self.panels.binary_search(&panel) {
                    self.panels.insert(place, panel);
                }
                self.panel = Some(panel);
            }
            LessonMsg::ShowDiagram(is_shown) => self.has_diagram = is_shown,
            LessonMsg::Hint => self.hints += 1,
            _ => {}
        }
    }

    /// What was said and asked for belongs to the part before.
    pub(super) fn forget_part(&mut self) {
        self.course = Course::Ready;
        self.draft = AnswerDraft::default();
        self.prediction = None;
        self.board = None;
        self.hands = Vec::new();
        self.outdated = Vec::new();
        self.review = None;
        self.is_shown = false;
        (self.is_nudged, self.is_asking_why) = (false, false);
        (self.hints, self.judged, self.has_missed) = (0, None, false);
    }
}
