//! Keeps a learner's answers and puzzle solution, so that a lesson resumes with them in any tab.

use super::open::Part;
use super::open::{Answered, OpenLesson};
use crate::app::{Model, Request};
use crate::homework::answer::AnswerDraft;
use crate::homework::answer_key::SavedBoard;
use crate::homework::assignment::digest;
use crate::lesson::LessonRun;
use serde::{Deserialize, Serialize};

/// How many lessons are kept.
const LESSONS_MAX: usize = 32;

/// The lesson that was answered last comes first.
#[derive(Debug, Default)]
pub(crate) struct KeptAnswers(Vec<Kept>);

#[derive(Debug, Serialize, Deserialize)]
struct Kept {
    /// A digest of the lesson's file, since another edition may have other steps.
    lesson: String,
    answers: Vec<(usize, Answered)>,
    solution: Option<String>,
}

impl OpenLesson {
    /// Homework keeps its own answers, and a receipt's are someone else's.
    fn keeps_answers(&self) -> bool {
        self.task.is_none() && self.receipt.is_none() && self.exercise.is_none()
    }
}

impl KeptAnswers {
    fn keep(&mut self, open: &OpenLesson) {
        let lesson = digest(&open.text);
        let mut answers = open.answers.clone();
        let mut solution = open.solution.clone();
        let earlier =
            self.0.iter().position(|kept| kept.lesson == lesson).map(|at| self.0.remove(at));
        // Only the first answer of a fresh start replaces what this or another tab has kept.
        let starts_over = open.came_by_link == 0 && answers.len() == 1 && solution.is_none();
        if let Some(earlier) = earlier
            && !starts_over
        {
            for (at, answered) in earlier.answers {
                answers.entry(at).or_insert(answered);
            }
            solution = solution.or(earlier.solution);
        }
        self.0.insert(0, Kept { lesson, answers: answers.into_iter().collect(), solution });
        self.0.truncate(LESSONS_MAX);
    }

    pub(super) fn restore(&self, open: &mut OpenLesson) {
        let lesson = digest(&open.text);
        if let Some(kept) = self.0.iter().find(|it| it.lesson == lesson && open.keeps_answers()) {
            open.answers.extend(kept.answers.iter().cloned());
            open.solution.clone_from(&kept.solution);
        }
    }
}

impl Model {
    /// Brings back what the learner had done in the open part: their answer, or their solution.
    pub(super) fn resume_part(&mut self) {
        // A class mustn't see its teacher's rehearsal.
        if self.lessons.slot.is_some() {
            return;
        }
        let Some(open) = self.lessons.open.as_deref_mut().filter(|open| open.keeps_answers())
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
        let kept = &mut self.lessons.kept.0;
        let Ok(mut others) = serde_json::from_str::<Vec<Kept>>(stored) else { return };
        kept.truncate(1);
        others.retain(|other| kept.iter().all(|own| own.lesson != other.lesson));
        kept.extend(others.into_iter().take(LESSONS_MAX - 1));
    }

    /// Returns the link that a new tab resumes at, while a listed lesson is under way.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn unfinished_lesson(&self) -> Option<String> {
        let open = self.shown_lesson()?;
        let is_own = open.keeps_answers() && !open.name.is_empty() && self.lessons.slot.is_none();
        if is_own && open.at < open.parts() { self.lesson_link() } else { None }
    }

    pub(super) fn keep_answers(&mut self) {
        let lessons = &mut self.lessons;
        if let Some(open) = lessons.open.as_ref().filter(|open| open.keeps_answers()) {
            lessons.kept.keep(open);
            lessons.requests.push(Request::KEEP_ANSWERS);
        }
    }

    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn stored_answers(&self) -> String {
        use crate::scenario::json;
        json::or_panic(json::compact(&self.lessons.kept.0))
    }

    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn recall_answers(&mut self, stored: &str) {
        self.lessons.kept = KeptAnswers(serde_json::from_str(stored).unwrap_or_default());
    }
}
