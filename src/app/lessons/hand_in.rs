//! Creates and opens lesson receipts.

use super::state::Awaited;
use super::state::open::{OpenLesson, Part};
use crate::app::{Model, Request, Tone};
use crate::homework::answer::AnswerDraft;
use crate::homework::answer_key::SavedBoard;
use crate::homework::receipt::Receipt;
use crate::homework::revisions;
use crate::lesson::LessonRun;
use crate::sim::world::World;
use crate::text::page::lesson as words;

impl OpenLesson {
    fn as_receipt(&self) -> Receipt {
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

    /// Fills in the receipt's answer for this part, or marks it outdated if it doesn't fit. The final part
    /// also lists answers to steps that were removed.
    pub(super) fn fill_in_received(&mut self, world: &World) {
        let Some(receipt) = &self.receipt else { return };
        let number = self.at + 1;
        let is_end = matches!(self.part(), Part::End);
        let last = if is_end { usize::MAX } else { number };
        let answers = receipt.answers.range(number..=last).map(|(_, answer)| answer);
        let mut outdated = if is_end { receipt.retired.clone() } else { Vec::new() };
        for answer in answers {
            let prediction = self.prediction.as_ref();
            match prediction.and_then(|prediction| AnswerDraft::of(answer, prediction, world)) {
                Some(draft) => self.draft = draft,
                None => outdated.push(answer.clone()),
            }
        }
        self.outdated = outdated;
    }
}

impl Model {
    /// Asks the browser to copy the receipt's link.
    pub(super) fn copy_receipt(&mut self) {
        let receipt = self.lessons.current.open.as_ref().map(|open| open.as_receipt());
        if let Some(link) = receipt.and_then(|receipt| receipt.link()) {
            self.requests.push(Request::CopyLink(link));
        }
    }

    /// Opens a receipt's lesson with its answers filled in.
    pub(in crate::app) fn open_receipt(&mut self, code: &str) {
        let Some(receipt) = Receipt::read(code) else {
            return self.notify(Tone::Error, words::NO_RECEIPT);
        };
        if let Some(text) = receipt.text.clone() {
            return self.open_own_lesson(&text, 1, Some(receipt));
        }
        // The open lesson may hold different answers.
        self.close_lesson();
        self.open_lesson(&receipt.lesson.clone(), 1);
        if let Some(Awaited { receipt: awaited, .. }) = &mut self.lessons.current.awaited {
            *awaited = Some(receipt);
        }
    }

    /// Loads the receipt's puzzle solution and rewinds it to just before the first move.
    pub(super) fn load_solution(&mut self, first_move: usize) {
        let Some(open) = &self.lessons.current.open else { return };
        let solution = open.receipt.as_ref().and_then(|receipt| receipt.solution.as_deref());
        let Some((solution, puzzle)) = solution.zip(open.lesson.puzzle()) else { return };
        let Some(played) = SavedBoard::of(&open.lesson, puzzle).replay(solution) else { return };
        let mut history = played.history;
        let operations = open.operations.clone();
        let Some(first) = history.commands().get(first_move).cloned() else { return };
        history.seek(first.after);
        self.load_run(LessonRun { history, at: first.at, operations });
    }
}
