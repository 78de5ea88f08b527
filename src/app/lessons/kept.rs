//! Keeps a learner's answers and puzzle solution, so that a reload in a lesson doesn't cost their results.

use super::open::{Answered, OpenLesson};
use crate::app::{Model, Request};
use crate::homework::assignment::digest;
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
        let answers = open.answers.iter().map(|(at, it)| (*at, it.clone())).collect();
        self.0.retain(|kept| kept.lesson != lesson);
        self.0.insert(0, Kept { lesson, answers, solution: open.solution.clone() });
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
