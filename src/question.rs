//! A teacher's questions about their own story. An `Answer:` line says what to measure, and the story's run gives the value.
//!
//! `measure` reads the line, `scope` finds the request or write that it names, and `solve` measures the run.

mod choices;
mod measure;
mod menu;
mod scope;
mod solve;

pub(crate) use measure::StoryMeasure;
pub(crate) use menu::Offer;
pub(crate) use solve::Solver;

use crate::lesson::Answer;
use crate::scenario::{LineLabel, TeacherLine};
use crate::sim::story::{EVENTS_MAX, RecordedStep, Start, Story};
use crate::text::question as words;
use scope::Scope;
use std::ops::Range;

/// An `Ask:` with its `Answer:`.
#[derive(Clone, Debug)]
pub(crate) struct StoryQuestion {
    /// The index of the `Ask:` among the teacher's lines.
    pub ask: usize,
    /// The index of the `Answer:`.
    pub answer: usize,
    /// The steps that play between the question and its answer.
    pub steps: Range<usize>,
    /// The right answer, or why the question is refused.
    pub solution: Result<Solution, String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Solution {
    pub measure: StoryMeasure,
    pub right: Choice,
    pub blank: Blank,
}

/// An answer, as a hand-in stores it and as people read it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Choice {
    pub answer: Answer,
    pub text: String,
}

/// What students fill in. Nothing in it tells which answer is right.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Blank {
    Choice(Vec<Choice>),
    /// Any of these nodes, or none.
    Nodes(Vec<String>),
    /// A counter for each of these actors.
    Clock(Vec<String>),
    Number,
}

/// A story's questions with their answers, and the mistakes in the teacher's lines.
#[derive(Clone, Debug, Default)]
pub(crate) struct Review {
    pub questions: Vec<StoryQuestion>,
    /// The lines that are empty or out of place, by index, each with the cause.
    misplaced: Vec<(usize, String)>,
}

impl Review {
    /// Gives the questions that share steps one end, so that a statement's length doesn't tell what each one measures.
    fn align_shared_steps(&mut self) {
        for group in self.questions.chunk_by_mut(|one, next| one.steps.start == next.steps.start) {
            let end = group.iter().map(|it| it.steps.end).max().unwrap_or_default();
            for question in group.iter_mut().filter(|it| !it.steps.is_empty()) {
                question.steps.end = end;
            }
        }
    }

    /// Returns the answer that stands beside the teacher's line at index `line`.
    pub fn answer_at(&self, line: usize) -> Option<&str> {
        let question = self.questions.iter().find(|it| it.answer == line)?;
        Some(&question.solution.as_ref().ok()?.right.text)
    }

    /// Returns what is wrong with the teacher's line at index `line`.
    pub fn fault_at(&self, line: usize) -> Option<&str> {
        if let Some((_, cause)) = self.misplaced.iter().find(|it| it.0 == line) {
            return Some(cause);
        }
        let question = self.questions.iter().find(|it| it.answer == line)?;
        question.solution.as_ref().err().map(String::as_str)
    }
}

impl Solver<'_> {
    /// Answers every question in `lines`, and checks where each line stands.
    pub fn review(&self, lines: &[TeacherLine]) -> Review {
        let (mut review, steps) = (Review::default(), self.played.story.steps());
        let mut stop = None;
        for (at, line) in lines.iter().enumerate() {
            if line.is_stop() {
                stop = Some(at);
            }
            if let Some(cause) = fault_of(line, steps.get(line.after)) {
                review.misplaced.push((at, cause));
            }
            if line.label != LineLabel::Answer {
                continue;
            }
            match stop.filter(|it| lines[*it].label == LineLabel::Ask) {
                None => review.misplaced.push((at, words::ANSWER_WITHOUT_ASK.to_owned())),
                Some(ask) if review.questions.last().is_some_and(|it| it.ask == ask) => {
                    review.misplaced.push((at, words::SECOND_ANSWER.to_owned()));
                }
                Some(ask) => {
                    let scope = Scope::below(lines[ask].after, &lines[ask + 1..], steps.len());
                    let (steps, solution) = self.solve(&line.text, &scope);
                    review.questions.push(StoryQuestion { ask, answer: at, steps, solution });
                }
            }
        }
        review.align_shared_steps();
        review
    }
}

fn is_during_request(step: &RecordedStep) -> bool {
    step.target().is_some() || matches!(step.start, Start::Timed(_))
}

/// Says what is wrong with a line by itself, or with its place above the step `next`.
fn fault_of(line: &TeacherLine, next: Option<&RecordedStep>) -> Option<String> {
    if line.is_stop() && line.text.is_empty() {
        Some(words::no_words(line.label.into()))
    } else if line.is_stop() && line.after > 0 && next.is_some_and(is_during_request) {
        Some(words::STOP_DURING_REQUEST.to_owned())
    } else if line.label == LineLabel::View && line.view().is_none() {
        Some(words::unknown_view(&line.text))
    } else {
        None
    }
}

/// How many seeds an answer must agree on, counting the story's own.
const SEEDS: u64 = 20;

impl Review {
    /// Plays `story` with other seeds, and refuses each question whose answer changes, so that no mark depends on luck.
    /// `lines` are those reviewed.
    pub fn refuse_luck(&mut self, story: &Story, lines: &[TeacherLine]) {
        let mut other = story.clone();
        for offset in 1..SEEDS {
            if self.questions.iter().all(|it| it.solution.is_err()) {
                return;
            }
            other.setup.seed = story.setup.seed.wrapping_add(offset);
            let again = Solver::of(&other.play(2 * EVENTS_MAX)).review(lines);
            for (own, again) in self.questions.iter_mut().zip(again.questions) {
                let Ok(solution) = &own.solution else { continue };
                let found = again.solution.ok().map(|it| it.right);
                if found.as_ref().is_none_or(|it| it.answer != solution.right.answer) {
                    let advice = advice(story, &solution.measure);
                    own.solution = Err(words::varies(
                        &solution.right.text,
                        found.as_ref().map(|it| &*it.text),
                        advice,
                    ));
                }
            }
        }
    }
}

fn advice(story: &Story, measure: &StoryMeasure) -> &'static str {
    let mut requests = story.steps().iter().filter_map(|it| it.command.request());
    let picks_nodes =
        !story.setup.policy.clients_ask_replicas() && requests.any(|it| it.via.is_none());
    let setup = &story.setup;
    let has_random_ring = setup.positions.given_ring().is_none()
        && setup.names.nodes.len() > setup.policy.quorum.n.into();
    if *measure == StoryMeasure::Replicas || has_random_ring {
        words::PLACE_THE_RING
    } else if picks_nodes {
        words::ADD_VIA
    } else {
        words::SETTLE_THE_RACE
    }
}
