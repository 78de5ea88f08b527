//! The tally of practice questions.

use crate::depiction::{PracticeCard, PracticeKind};
use crate::homework::practice::Exercise;
use std::collections::BTreeMap;

/// The learner's progress in practice questions since the page was loaded. It's never stored.
#[derive(Debug, Default)]
pub(in crate::app) struct Sitting {
    /// The latest random number from the page. It selects the question when the opened link has no seed.
    pub shuffled: u32,
    /// Whether the first answer to each question was right, by kind and seed. `None` if the learner looked the answer
    /// up.
    pub results: BTreeMap<(PracticeKind, u32), Option<bool>>,
}

impl Sitting {
    pub fn card(&self, Exercise { kind, seed, .. }: Exercise) -> PracticeCard {
        let answers = self.results.values().flatten();
        let answered = answers.clone().count();
        let right = answers.filter(|right| **right).count();
        PracticeCard { kind, seed, answered, right }
    }

    /// Returns the first seed, counting up from `seed`, for a question whose answer the learner hasn't seen.
    pub fn unseen(&self, kind: PracticeKind, mut seed: u32) -> u32 {
        while self.results.contains_key(&(kind, seed)) {
            seed = seed.wrapping_add(1);
        }
        seed
    }
}
