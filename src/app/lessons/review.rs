//! Builds a receipt's summary: each question with its answer, and the puzzle solution.

use super::answer::AnswerDraft;
use super::open::OpenLesson;
use super::receipt::Receipt;
use super::spoken::spoken;
use crate::app::Model;
use crate::checked::narrow;
use crate::lesson::{Act, Lesson, Question, Step};
use crate::limits::LESSON_STEPS_MAX;
use crate::scenario;
use crate::scene::{LessonEnd, LessonReview, ReviewRow};
use crate::text::page::lesson_list as words;
use std::rc::Rc;

impl Model {
    /// Shows the receipt's summary and replays the puzzle solution beside it.
    pub(super) fn show_review(&mut self) {
        let Some(open) = &self.lessons.open else { return };
        let Some(receipt) = &open.receipt else { return };
        let mut rows: Vec<ReviewRow> = rows(open, receipt);
        let is_solved = is_solved(&open.lesson, receipt);
        let is_asked = |step: usize| rows.iter().any(|row| row.step as usize == step);
        let others = receipt.answers.iter().filter(|(step, _)| !is_asked(**step));
        let outdated = others.map(|(_, answer)| answer).chain(&receipt.retired).cloned().collect();
        let at = open.lesson.steps().len();
        let retired_puzzle = receipt.has_retired_solution.then(|| retired_puzzle(at));
        if open.lesson.puzzle().is_none() {
            let stand = open.lesson.begin(at);
            self.load_run(stand);
        }
        self.enter(at);
        let Some(open) = &mut self.lessons.open else { return };
        let count = |is: fn(&&ReviewRow) -> bool| narrow::<u32>(rows.iter().filter(is).count());
        let total = LessonEnd {
            questions: count(|_| true),
            predictions: count(|row| row.said.is_some()),
            as_predicted: count(|row| row.is_right == Some(true)),
            is_solved,
            next: None,
            cure: None,
        };
        rows.extend(retired_puzzle);
        open.outdated = outdated;
        open.review = Some(LessonReview { total, rows });
        if !self.history.is_at_edge() {
            self.play();
        }
    }
}

/// Returns one row per question, with the receipt's answer.
fn rows(open: &OpenLesson, receipt: &Receipt) -> Vec<ReviewRow> {
    let steps = open.lesson.steps().iter().enumerate();
    let row = |(at, step): (usize, &Step)| match &step.act {
        Act::Ask(question) => Some(row(&open.lesson, receipt, at, question)),
        Act::Tell | Act::Do(_) | Act::You(_) => None,
    };
    steps.filter_map(row).collect()
}

fn row(lesson: &Lesson, receipt: &Receipt, at: usize, question: &Question) -> ReviewRow {
    let stand = lesson.begin(at);
    let moment = stand.moment(lesson);
    let prediction = lesson.predict(question, &moment);
    let world = stand.history.world();
    let said = receipt.answers.get(&(at + 1));
    let fits = said.and_then(|said| AnswerDraft::of(said, &prediction, world));
    let fits = fits.and_then(|draft| draft.answer(prediction.form, world));
    ReviewRow {
        step: narrow(at + 1),
        asks: question.text.fill(&moment).into(),
        said: said.map(|said| spoken(said, &prediction, world)),
        was: spoken(prediction.right(), &prediction, world),
        is_right: fits.map(|said| said == *prediction.right()),
    }
}

/// Returns the row for a solution to an older version of the puzzle.
fn retired_puzzle(at: usize) -> ReviewRow {
    ReviewRow {
        step: narrow(at + 1),
        asks: words::PUZZLE.into(),
        said: Some(words::SOLUTION_GIVEN.into()),
        was: Rc::default(),
        is_right: None,
    }
}

/// Checks whether the receipt's moves solve the puzzle. Returns `None` if there is no puzzle or it has
/// changed.
fn is_solved(lesson: &Lesson, receipt: &Receipt) -> Option<bool> {
    let puzzle = lesson.puzzle().filter(|_| !receipt.has_retired_solution)?;
    let Some(Ok(run)) = receipt.solution.as_deref().map(scenario::parse) else {
        return Some(false);
    };
    let board = lesson.board(puzzle);
    let played = scenario::play_at_most(&run, LESSON_STEPS_MAX);
    let moves = played.history.done().get(board.history.done().len()..).unwrap_or_default();
    let are_legal = (1..=usize::from(puzzle.moves)).contains(&moves.len())
        && moves.iter().all(|logged| puzzle.allows(&logged.command));
    let moment = lesson.moment(&played.history, played.ended_at, &board.operations);
    Some(are_legal && puzzle.foresee(lesson, &moment).is_solved)
}
