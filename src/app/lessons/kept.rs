//! Keeps a learner's answers and puzzle solution, so that a lesson resumes with them in any tab.

use super::state::open::{Answered, Part};
use crate::app::{Model, Request};
use crate::homework::answer::AnswerDraft;
use crate::homework::answer_key::SavedBoard;
use crate::lesson::LessonRun;

impl Model {
    /// Brings back what the learner had done in the open part: their answer, or their solution.
    pub(super) fn resume_part(&mut self) {
        // A class mustn't see its teacher's rehearsal.
        if self.lessons.current.slot.is_some() {
            return;
        }
        let Some(open) =
            self.lessons.current.open.as_deref_mut().filter(|open| open.keeps_answers())
        else {
            return;
        };
        if let Some(Answered { said: Some(said), .. }) = open.answers.get(&open.at)
            && let Some(prediction) = &open.prediction
        {
            open.draft =
                AnswerDraft::of(said, prediction, self.history.world()).unwrap_or_default();
        }
        if let (Part::Puzzle(puzzle), Some(solution)) = (open.part(), &open.solution)
            && let Some(played) = SavedBoard::of(&open.lesson, puzzle).replay(solution)
        {
            let run = LessonRun {
                history: played.history,
                at: played.ended_at,
                operations: open.operations.clone(),
            };
            self.load_run(run);
            self.jump_to_end();
            self.follow_lesson();
            self.skip_test();
        }
    }

    /// Takes over what other tabs have stored, except for the lesson that was just answered here.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn merge_answers(&mut self, stored: &str) {
        self.lessons.kept.merge(stored);
    }

    /// Returns the link that a new tab resumes the course at. A lesson's end and the list both offer the next one.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn unfinished_lesson(&self) -> Option<String> {
        if self.shows_list() && self.homework.page.is_none() && !self.lessons.progress.is_empty() {
            return Some(crate::link::LESSONS.to_owned());
        }
        let open = self.shown_lesson()?;
        let is_own =
            open.keeps_answers() && !open.name.is_empty() && self.lessons.current.slot.is_none();
        if is_own { self.lesson_link() } else { None }
    }

    pub(super) fn keep_answers(&mut self) {
        let lessons = &mut self.lessons;
        if let Some(open) = lessons.current.open.as_ref().filter(|open| open.keeps_answers()) {
            lessons.kept.keep(open);
            self.requests.push(Request::KEEP_ANSWERS);
        }
    }

    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn stored_answers(&self) -> String {
        self.lessons.kept.write()
    }

    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn recall_answers(&mut self, stored: &str) {
        self.lessons.kept = super::state::kept::KeptAnswers::read(stored);
    }
}
