//! Creates and opens lesson receipts.

use super::state::open::{OpenLesson, Part};
use super::state::phase::Phase;
use crate::homework::answer::AnswerDraft;
use crate::homework::answer_key::SavedBoard;
use crate::homework::receipt::Receipt;
use crate::homework::revisions;
use crate::lesson::LessonRun;
use crate::sim::world::World;

impl OpenLesson {
    pub(super) fn as_receipt(&self) -> Receipt {
        let said = self
            .answers
            .iter()
            .filter_map(|(at, answered)| answered.said.clone().map(|said| (at + 1, said)));
        Receipt {
            lesson: self.name.to_string(),
            edition: revisions::edition(&self.name),
            text: self.name.is_empty().then(|| self.text.to_string()),
            answers: said.collect(),
            solution: self.solution.clone(),
            ..Receipt::default()
        }
    }

    /// Fills in the student's answer for this part of the lesson, from the receipt that they handed in. If the answer
    /// doesn't fit the question, marks it as outdated instead. The lesson's final part also lists answers to steps that
    /// were removed.
    pub(super) fn fill_in_received(&mut self, world: &World) {
        let Some(receipt) = &self.receipt else { return };
        let number = self.at + 1;
        let is_end = matches!(self.part(), Part::End);
        let last = if is_end { usize::MAX } else { number };
        let answers = receipt.answers.range(number..=last).map(|(_, answer)| answer);
        let mut outdated = if is_end { receipt.retired.clone() } else { Vec::new() };
        for answer in answers {
            if let Phase::Question(quiz) = &mut self.phase
                && let Some(draft) = AnswerDraft::of(answer, &quiz.prediction, world)
            {
                quiz.draft = draft;
            } else {
                outdated.push(answer.clone());
            }
        }
        self.prompts.outdated = outdated;
    }

    /// Returns the student's puzzle solution from a handed-in receipt, rewound to just before the first move.
    pub(super) fn received_solution(&self, first_move: usize) -> Option<LessonRun> {
        let solution = self.receipt.as_ref()?.solution.as_deref()?;
        let mut history =
            SavedBoard::of(&self.lesson, self.lesson.puzzle()?).replay(solution)?.history;
        let first = history.commands().get(first_move)?.clone();
        history.seek(first.after);
        Some(LessonRun { history, at: first.at, operations: self.operations.clone() })
    }
}
