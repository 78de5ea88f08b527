//! Keeps a learner's answers and puzzle solution, so that a lesson resumes with them.

use super::state::Lessons;
use super::state::open::{Answered, Part};
use super::state::phase::Phase;
use crate::app::lessons::state::open::OpenLesson;
use crate::app::mode::Mode;
use crate::app::{Keep, Request};
use crate::homework::answer::AnswerDraft;
use crate::homework::answer_key::SavedBoard;
use crate::lesson::LessonRun;
use crate::sim::world::World;

impl Mode {
    /// Fills in the learner's earlier answer to the open part of the lesson. If that part is a puzzle that they solved,
    /// returns the replayed run of their solution, and otherwise `None`.
    pub(super) fn resume_part(&mut self, world: &World) -> Option<LessonRun> {
        let open = self.lesson_mut().filter(|open| open.keeps_answers())?;
        if let Some(Answered { said: Some(said), .. }) = open.answers.get(&open.at)
            && let Phase::Question(quiz) = &mut open.phase
        {
            quiz.draft = AnswerDraft::of(said, &quiz.prediction, world).unwrap_or_default();
        }
        let Part::Puzzle(puzzle) = open.part() else { return None };
        let solution = open.solution.as_ref()?;
        let played = SavedBoard::of(&open.lesson, puzzle).replay(solution)?;
        Some(LessonRun {
            history: played.history,
            at: played.ended_at,
            operations: open.operations.clone(),
        })
    }

    /// Takes the answers out of the open lesson. They stay in the browser's storage.
    pub(in crate::app) fn start_afresh(&mut self) {
        if let Some(open) = self.lesson_mut()
            && open.keeps_answers()
        {
            open.answers.clear();
            open.solution = None;
        }
    }
}

impl Lessons {
    /// Continues `open` with an attempt from another tab.
    pub(super) fn claim(&mut self, id: u32, open: &mut OpenLesson, requests: &mut Vec<Request>) {
        self.kept.claim(id, open);
        requests.push(Request::Keep(Keep::Answers));
    }

    pub(super) fn keep_answers(&mut self, open: &OpenLesson, requests: &mut Vec<Request>) {
        if open.keeps_answers() {
            self.kept.keep(open);
            requests.push(Request::Keep(Keep::Answers));
        }
    }
}
