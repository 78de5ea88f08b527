//! Builds a receipt's summary: each question with its answer, and the puzzle solution.

use crate::app::Model;
use crate::checked::narrow;
use crate::homework::answer_key::AnswerKey;
use crate::scene::{LessonEnd, LessonReview, ReviewRow};
use crate::text::page::lesson_list as words;
use std::rc::Rc;

impl Model {
    /// Shows the receipt's summary and replays the puzzle solution beside it.
    pub(super) fn show_review(&mut self) {
        let Some(open) = &self.lessons.current.open else { return };
        let Some(receipt) = &open.receipt else { return };
        let key = AnswerKey::of(Rc::clone(&open.lesson));
        let mut rows = key.rows(receipt);
        let is_solved = key.is_solved(receipt);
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
        let Some(open) = &mut self.lessons.current.open else { return };
        let count = |is: fn(&&ReviewRow) -> bool| narrow::<u32>(rows.iter().filter(is).count());
        let total = LessonEnd {
            questions: count(|_| true),
            predictions: count(|row| row.said.is_some()),
            as_predicted: count(|row| row.is_right == Some(true)),
            is_solved,
            next: None,
            cure: None,
            next_problem: None,
        };
        rows.extend(retired_puzzle);
        open.outdated = outdated;
        open.review = Some(LessonReview { total, rows });
        if !self.history.is_at_edge() {
            self.play();
        }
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
