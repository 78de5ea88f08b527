//! Refuses the questions whose answers depend on the random seed, so that no mark depends on luck.

use super::{Review, Solver, StoryMeasure};
use crate::scenario::TeacherLine;
use crate::sim::story::{EVENTS_MAX, Story};
use crate::text::question as words;

/// How many seeds an answer must agree on, counting the story's own.
const SEEDS: u64 = 20;

impl Review {
    /// Plays `story` with other seeds, and refuses each question whose answer changes. `lines` are those reviewed.
    pub fn refuse_luck(&mut self, story: &Story, lines: &[TeacherLine]) {
        let mut other = story.clone();
        for offset in 1..SEEDS {
            if self.questions.iter().all(|it| it.solution.is_err()) {
                return;
            }
            other.setup.seed = story.setup.seed.wrapping_add(offset);
            let again = Solver::of(&other.play(2 * EVENTS_MAX)).review(lines);
            for (own, again) in self.questions.iter_mut().zip(again.questions) {
                let Ok(solution) = &own.solution else { continue };
                let found = again.solution.ok().map(|it| it.right);
                if found.as_ref().is_none_or(|it| it.answer != solution.right.answer) {
                    let advice = advice(story, &solution.measure);
                    own.solution = Err(words::varies(
                        &solution.right.text,
                        found.as_ref().map(|it| &*it.text),
                        advice,
                    ));
                }
            }
        }
    }
}

fn advice(story: &Story, measure: &StoryMeasure) -> &'static str {
    let mut requests = story.steps().iter().filter_map(|it| it.command.request());
    let picks_nodes =
        !story.setup.policy.clients_ask_replicas() && requests.any(|it| it.via.is_none());
    let setup = &story.setup;
    let has_random_ring = setup.positions.given_ring().is_none()
        && setup.names.nodes.len() > setup.policy.quorum.n.into();
    if *measure == StoryMeasure::Replicas || has_random_ring {
        words::PLACE_THE_RING
    } else if picks_nodes {
        words::ADD_VIA
    } else {
        words::SETTLE_THE_RACE
    }
}
