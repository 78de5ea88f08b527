//! A teacher's questions about their own story. An `Answer:` line says what to measure, and the story's run gives the value.
//!
//! `measure` reads the line, `readings` decides when it's answered, `scope` finds the request or write that it names, and
//! `solve` measures the run. `fairness` and `assumptions` make sure that a student has all that the answer takes.

mod assumptions;
mod choices;
mod fairness;
mod measure;
mod menu;
mod moment;
mod readings;
mod scope;
mod solve;
mod textbook;
mod why;

pub(crate) use assumptions::{Assumptions, CatchUp};
pub(crate) use fairness::shows_replicas;
pub(crate) use measure::StoryMeasure;
pub(crate) use menu::Offer;
pub(crate) use moment::Moment;
pub(crate) use solve::Solver;

use crate::lesson::Answer;
use crate::scenario::{LineLabel, TeacherLine};
use crate::sim::story::{RecordedStep, Start};
use crate::text::question as words;
use readings::{AskedLines, Reader};
use std::ops::Range;
use std::rc::Rc;

/// An `Ask:` with its `Answer:`.
#[derive(Clone, Debug)]
pub(crate) struct StoryQuestion {
    /// The index of the `Ask:` among the teacher's lines.
    pub ask: usize,
    /// The index of the `Answer:`.
    pub answer: usize,
    pub moment: Moment,
    /// The steps that play between the question and its answer.
    pub steps: Range<usize>,
    /// The right answer, or why the question is refused.
    pub solution: Result<Solution, String>,
    /// Its two readings, if it's refused for having two.
    pub rewrites: Vec<Rewrite>,
}

/// One way to say when a question is answered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Rewrite {
    pub moment: Moment,
    /// The new words of the `Answer:` line.
    pub words: String,
    /// The answer that they give.
    pub result: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Solution {
    pub measure: StoryMeasure,
    pub right: Choice,
    pub blank: Blank,
    /// The key whose place on the ring is asked for.
    pub ring_key: Option<Rc<str>>,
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
            let can_wait =
                |it: &&mut StoryQuestion| !it.steps.is_empty() && it.moment != Moment::Here;
            for question in group.iter_mut().filter(can_wait) {
                question.steps.end = end;
            }
        }
    }

    /// Returns the answer that stands beside the teacher's line at index `line`.
    pub fn answer_at(&self, line: usize) -> Option<&str> {
        let question = self.questions.iter().find(|it| it.answer == line)?;
        Some(&question.solution.as_ref().ok()?.right.text)
    }

    /// Returns the two ways to mend the `Answer:` at index `line`, if it has two readings.
    pub fn rewrites_at(&self, line: usize) -> &[Rewrite] {
        self.questions.iter().find(|it| it.answer == line).map_or(&[], |it| &it.rewrites)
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
        let (mut asked, mut is_below_ask) = (Vec::new(), false);
        for (at, line) in lines.iter().enumerate() {
            if let Some(cause) = fault_of(line, steps.get(line.after)) {
                review.misplaced.push((at, cause));
            }
            if line.is_stop() {
                is_below_ask = line.label == LineLabel::Ask;
                asked.extend(is_below_ask.then_some(AskedLines { ask: at, answer: None }));
            } else if line.label == LineLabel::Answer {
                match asked.last_mut().filter(|_| is_below_ask) {
                    None => review.misplaced.push((at, words::ANSWER_WITHOUT_ASK.to_owned())),
                    Some(AskedLines { answer: Some(_), .. }) => {
                        review.misplaced.push((at, words::SECOND_ANSWER.to_owned()));
                    }
                    Some(open) => open.answer = Some(at),
                }
            }
        }
        review.questions = self.read_all(lines, &asked);
        review.align_shared_steps();
        review
    }

    /// Answers the questions of `earlier` for this run, which is a variation of its story. Each keeps its moment.
    pub fn review_again(&self, earlier: &Review, lines: &[TeacherLine]) -> Review {
        self.reread(earlier, lines, &|it| it.rewrites.is_empty().then_some(it.moment))
    }

    /// Answers each question of `earlier` at the moment that `moment_of` gives it. Without one, it stays as it is.
    fn reread(
        &self,
        earlier: &Review,
        lines: &[TeacherLine],
        moment_of: &dyn Fn(&StoryQuestion) -> Option<Moment>,
    ) -> Review {
        let mut review = earlier.clone();
        for question in &mut review.questions {
            if let Some(moment) = moment_of(question) {
                let reader =
                    Reader { solver: self, lines, ask: question.ask, answer: question.answer };
                *question = reader.question(reader.read(moment), None);
            }
        }
        review.align_shared_steps();
        review
    }

    /// Returns `lines`, reworded as far as it takes for some questions to be read the usual way. `keeps` picks these by the
    /// index of their `Answer:`.
    pub fn with_usual_readings(
        &self,
        lines: &[TeacherLine],
        keeps: &dyn Fn(usize) -> bool,
    ) -> Vec<TeacherLine> {
        let (mut reworded, mut review) = (lines.to_vec(), self.review(lines));
        let usual = self.reread(&review, lines, &|it| keeps(it.answer).then_some(Moment::Usual));
        // A question's reading depends on those below it.
        for (at, wanted) in usual.questions.iter().enumerate().rev() {
            let StoryQuestion { ask, answer, steps, solution, .. } = &review.questions[at];
            let is_same = (steps, solution) == (&wanted.steps, &wanted.solution);
            if !is_same && keeps(*answer) && wanted.solution.is_ok() {
                let reader = Reader { solver: self, lines, ask: *ask, answer: *answer };
                reworded[*answer].text = reader.usual_in_words();
                review = self.review(&reworded);
            }
        }
        reworded
    }
}

fn is_during_request(step: &RecordedStep) -> bool {
    step.target().is_some() || matches!(step.start, Start::Timed(_))
}

/// Says what is wrong with a line by itself, or with its place above the step `next`.
fn fault_of(line: &TeacherLine, next: Option<&RecordedStep>) -> Option<String> {
    if line.is_stop() && line.text.is_empty() {
        Some(words::no_words(line.label.into()))
    } else if line.is_stop() && line.after > 0 && next.is_some_and(|it| it.target().is_some()) {
        Some(words::STOP_DURING_REQUEST.to_owned())
    } else if line.label == LineLabel::View && line.view().is_none() {
        Some(words::unknown_view(&line.text))
    } else {
        None
    }
}
