//! Hides a practice question's answer on the stage, and adds the learner's first answer to the tally.

use super::state::Lessons;
use super::state::open::OpenLesson;
use crate::homework::practice::Exercise;

/// A fresh seed is at most this, so that it's easy to read out.
const FRESH_SEED_MAX: u32 = 9_999;

impl Lessons {
    pub(in crate::app) fn fresh_seed(&self) -> u32 {
        1 + self.sitting.shuffled % FRESH_SEED_MAX
    }

    /// Records whether the learner answered a practice question correctly. Only the first answer to each question counts.
    pub(super) fn count_answer(
        &mut self,
        open: &OpenLesson,
        Exercise { kind, seed, .. }: Exercise,
    ) {
        if open.is_over()
            && let Some(answered) = open.answers.get(&0)
        {
            let is_right = answered.said.as_ref().map(|said| *said == answered.was);
            self.sitting.results.entry((kind, seed)).or_insert(is_right);
        }
    }
}
