//! Refuses the questions that a careful student could get wrong. These checks play the story many times, so they run when a
//! problem is set, and not while it's typed or marked.

use super::measure::StoryMeasure;
use super::readings::Reader;
use super::{Review, Solver, StoryQuestion};
use crate::scenario::TeacherLine;
use crate::sim::command::{Area, Command};
use crate::sim::story::{EVENTS_MAX, Start, Story};
use crate::sim::world::World;
use crate::text::question as words;

/// How many seeds an answer must agree on, counting the story's own.
const SEEDS: u64 = 20;
/// The same, if steps overlap or messages are lost by chance. It misses a race that shows one time in forty in 0.6% of cases.
const SEEDS_FOR_RACES: u64 = 200;

impl Review {
    /// Refuses each question that its statement can't decide. `solver` and `lines` are those reviewed.
    pub fn refuse_unfair(&mut self, solver: &Solver<'_>, lines: &[TeacherLine]) {
        for question in &mut self.questions {
            if let Err(cause) = check(question, solver, lines) {
                question.solution = Err(cause);
            }
        }
        self.refuse_luck(&solver.played.story, lines);
    }

    fn refuse_luck(&mut self, story: &Story, lines: &[TeacherLine]) {
        let mut other = story.clone();
        let seeds = if overlaps(story) || loses_messages(story) { SEEDS_FOR_RACES } else { SEEDS };
        for offset in 1..seeds {
            if self.questions.iter().all(|it| it.solution.is_err()) {
                return;
            }
            other.setup.seed = story.setup.seed.wrapping_add(offset);
            let again = Solver::of(&other.play(2 * EVENTS_MAX)).review_again(self, lines);
            for (own, again) in self.questions.iter_mut().zip(again.questions) {
                let Ok(solution) = &own.solution else { continue };
                let found = again.solution.ok().map(|it| it.right);
                if found.as_ref().is_none_or(|it| it.answer != solution.right.answer) {
                    let found = found.as_ref().map(|it| &*it.text);
                    own.solution = Err(words::varies(&solution.right.text, found, advice(story)));
                }
            }
        }
    }
}

fn check(
    question: &StoryQuestion,
    solver: &Solver<'_>,
    lines: &[TeacherLine],
) -> Result<(), String> {
    let Ok(solution) = &question.solution else { return Ok(()) };
    let reader = Reader { solver, lines, ask: question.ask, answer: question.answer };
    let scope = reader.scope(question.moment);
    let picked = StoryMeasure::read(reader.measures()).and_then(|it| it.1);
    let picked = picked.map(|it| solver.find_key(&it)).transpose()?;
    let measurement = solver.measurement(question.steps.end, picked, &scope);
    if let Some(key) = &solution.ring_key {
        let mut worlds = [solver.run.beginning(), &measurement.world].into_iter();
        if !worlds.all(|world| shows_replicas(&solver.played.story, world, key)) {
            return Err(words::NOT_PLACED.to_owned());
        }
    }
    measurement.check_against_paper(&solution.measure)
}

/// Returns true if a reader of the story's setup can tell which nodes store `key` in `world`.
pub(crate) fn shows_replicas(story: &Story, world: &World, key: &str) -> bool {
    let (cluster, names, positions) = (world.cluster(), world.names(), &story.setup.positions);
    let members = &cluster.view.members;
    let replicas = cluster.view.ring.primaries(names.key_or_unused(key), cluster.policy.quorum.n);
    let has_all_tokens = positions.given_ring().is_some_and(|ring| {
        members.iter().all(|node| ring.tokens.iter().any(|it| it.0 == *names.node(*node)))
    });
    replicas.len() == members.len()
        || cluster.view.ring.is_fixed(names.key_or_unused(key))
        || has_all_tokens && positions.has_key(key)
}

/// Returns true if a step starts before the cluster has finished with the previous one.
fn overlaps(story: &Story) -> bool {
    let mut steps = story.steps().iter();
    steps.any(|it| it.target().is_none() && !matches!(it.start, Start::Quiet(_)))
}

fn loses_messages(story: &Story) -> bool {
    let mut commands = story.steps().iter().map(|it| &*it.command);
    story.setup.network.as_ref().is_some_and(|it| it.loss.of > 0)
        || commands.any(|it| match it {
            Command::Network(network) => network.loss.of > 0,
            other => other.area() == Area::Link,
        })
}

fn advice(story: &Story) -> &'static str {
    let setup = &story.setup;
    let mut requests = story.steps().iter().filter_map(|it| it.command.request());
    if loses_messages(story) {
        words::LOSE_BY_HAND
    } else if !setup.policy.clients_ask_replicas() && requests.any(|it| it.via.is_none()) {
        words::ADD_VIA
    } else if !overlaps(story)
        && setup.positions.given_ring().is_none()
        && setup.names.nodes.len() > setup.policy.quorum.n.into()
    {
        words::PLACE_THE_RING
    } else {
        words::SETTLE_THE_RACE
    }
}
