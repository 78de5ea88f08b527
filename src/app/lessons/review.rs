//! Builds a receipt's summary: each question with its answer, and the puzzle solution.

use super::state::open::OpenLesson;
use crate::checked::narrow;
use crate::homework::answer_key::AnswerKey;
use crate::lesson::Answer;
use crate::scene::{LessonEnd, LessonReview, ReviewRow};
use crate::text::page::lesson_list as words;
use std::rc::Rc;

impl OpenLesson {
    /// Returns a summary of the student's receipt. Also returns the answers that no longer match a question in the lesson.
    pub(super) fn summarize_receipt(&self) -> Option<(LessonReview, Vec<Answer>)> {
        let receipt = self.receipt.as_ref()?;
        let key = AnswerKey::of(Rc::clone(&self.lesson));
        let mut rows = key.rows(receipt);
        let is_solved = key.is_solved(receipt);
        let is_asked = |step: usize| rows.iter().any(|row| row.step as usize == step);
        let others = receipt.answers.iter().filter(|(step, _)| !is_asked(**step));
        let outdated = others.map(|(_, answer)| answer).chain(&receipt.retired).cloned().collect();
        let at = self.lesson.steps().len();
        let retired_puzzle = receipt.has_retired_solution.then(|| retired_puzzle(at));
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
        Some((LessonReview { total, rows }, outdated))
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
