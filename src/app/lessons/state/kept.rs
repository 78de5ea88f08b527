//! A learner's answers and solutions, as the browser stores them.

use super::open::{Answered, OpenLesson};
use crate::homework::assignment::digest;
use crate::homework::revisions::is_reworded;
use crate::sim::names::without_overrides;
use serde::{Deserialize, Serialize};

/// The most lessons whose answers are stored.
const LESSONS_MAX: usize = 32;

/// The stored answers for each lesson, with the most recently answered lesson first.
#[derive(Debug, Default)]
pub(crate) struct KeptAnswers(Vec<Kept>);

#[derive(Debug, Serialize, Deserialize)]
struct Kept {
    /// Identifies the lesson by a digest of its file, since another version of the file may have different steps.
    lesson: String,
    answers: Vec<(usize, Answered)>,
    solution: Option<String>,
}

impl Kept {
    fn is_for(&self, open: &OpenLesson, digests: &[String; 2]) -> bool {
        digests.contains(&self.lesson) || is_reworded(&open.name, &self.lesson)
    }
}

/// Returns two digests of the lesson's file: one of the text as it is, and one of the text without Unicode direction
/// controls. Release 0.5.0 saved the second kind.
fn digests(open: &OpenLesson) -> [String; 2] {
    [digest(&open.text), digest(&without_overrides(&open.text))]
}

impl KeptAnswers {
    pub fn keep(&mut self, open: &OpenLesson) {
        let digests = digests(open);
        let mut answers = open.answers.clone();
        let mut solution = open.solution.clone();
        let earlier =
            self.0.iter().position(|kept| kept.is_for(open, &digests)).map(|at| self.0.remove(at));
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
        let [lesson, _] = digests;
        self.0.insert(0, Kept { lesson, answers: answers.into_iter().collect(), solution });
        self.0.truncate(LESSONS_MAX);
    }

    pub fn restore(&self, open: &mut OpenLesson) {
        let digests = digests(open);
        if let Some(kept) =
            self.0.iter().find(|it| it.is_for(open, &digests) && open.keeps_answers())
        {
            open.answers.extend(kept.answers.iter().cloned());
            open.solution.clone_from(&kept.solution);
        }
    }

    #[cfg(any(test, target_arch = "wasm32"))]
    pub fn read(stored: &str) -> Self {
        Self(serde_json::from_str(stored).unwrap_or_default())
    }

    #[cfg(any(test, target_arch = "wasm32"))]
    pub fn write(&self) -> String {
        use crate::scenario::json;
        json::or_panic(json::compact(&self.0))
    }

    /// Replaces the answers in memory with those in the JSON text `stored`. Only the most recently answered lesson keeps
    /// its answers from memory.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub fn merge(&mut self, stored: &str) {
        let kept = &mut self.0;
        let Ok(mut others) = serde_json::from_str::<Vec<Kept>>(stored) else { return };
        kept.truncate(1);
        others.retain(|other| kept.iter().all(|own| own.lesson != other.lesson));
        kept.extend(others.into_iter().take(LESSONS_MAX - 1));
    }
}
