//! What students are told of a story: its setup, its steps without their results, and all else that an answer depends on.

mod rules;
mod settings;

use crate::depiction::PlacedRing;
use crate::dynamo::ids::NodeId;
use crate::load::LoadedStory;
use crate::notation::{self, SetupPart, SetupTopic};
use crate::projection::placed_ring::placed_ring;
use crate::question::{Review, Solution, Solver, StoryMeasure, shows_replicas};
use crate::sim::command::Command;
use crate::sim::story::{RecordedStep, Story};
use crate::sim::world::World;
use crate::text::page::statement as words;
use crate::text::question;
use rules::{has_faults, rules};
use settings::Settings;
use std::ops::Range;
use std::rc::Rc;

#[derive(Debug)]
pub(super) struct Statement {
    settings: Settings,
    ring: Option<Rc<PlacedRing>>,
    /// Where the keys are, and the rules that an answer depends on.
    facts: Vec<String>,
    steps: Vec<StatedStep>,
}

/// What students read before the first step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct StatedSetup {
    pub sentences: Vec<String>,
    pub ring: Option<Rc<PlacedRing>>,
}

#[derive(Debug)]
struct StatedStep {
    /// What its coordinator knows by then, if an answer depends on that.
    above: Option<String>,
    text: String,
    /// Where the keys are after a join or a leave, if nothing else tells.
    below: Vec<String>,
}

/// A line of a problem's statement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Given {
    Step {
        /// Counted from 1.
        number: usize,
        text: String,
        /// Whether it's one of the question's own steps.
        is_asked: bool,
    },
    Say(String),
    /// A question that isn't marked.
    OpenQuestion(String),
}

impl Statement {
    /// Plays `story` about nine times, to find what its answers in `review` depend on. `parts` is its printed setup.
    pub fn of(story: &LoadedStory, review: &Review, parts: &[SetupPart]) -> Self {
        let (run, solver, lines) =
            (&story.run, Solver::of(&story.run), story.reading.scenario.lines());
        let system = parts.iter().find(|it| it.0 == SetupTopic::System).map_or("", |it| &it.1);
        let usual = notation::read(system).story.setup.policy;
        let assumptions = solver.assumptions(review, lines, &usual);
        let solutions = Vec::from_iter(review.questions.iter().flat_map(|it| &it.solution));
        let mut unasked = keys(&run.played.story);
        unasked.retain(|key| solutions.iter().all(|it| it.ring_key.as_ref() != Some(key)));
        let placements = |world: &World| {
            Vec::from_iter(unasked.iter().flat_map(|key| placement(&run.played.story, world, key)))
        };
        let mut facts = placements(run.history.beginning());
        if let [only] = unasked[..]
            && !facts.is_empty()
            && !names_keys(story)
        {
            facts.insert(0, words::only_key(only));
        }
        facts.extend(rules(run, &assumptions, &solutions));
        let steps = run.played.story.steps().iter().zip(step_texts(story)).enumerate();
        let steps = steps.map(|(at, (step, text))| StatedStep {
            above: if assumptions.needs_suspicions { suspicions(&solver, at) } else { None },
            text,
            below: if step.command.changes_members() {
                placements(&solver.world_after(at + 1))
            } else {
                Vec::new()
            },
        });
        let setup = &run.played.story.setup;
        let ring = setup.positions.numbered_ring().map(|it| placed_ring(it, &setup.names.nodes));
        Self {
            settings: Settings::of(story, parts, &solutions, &usual),
            ring: ring.map(Rc::new),
            facts,
            steps: steps.collect(),
        }
    }

    /// Returns the setup. It omits an R or W that one of `coming` asks for, unless one of `shown` needs it.
    pub fn setup(&self, coming: &[&Solution], shown: &[&Solution]) -> StatedSetup {
        let mut sentences = self.settings.sentences(&|word| {
            coming.iter().any(|it| it.measure == StoryMeasure::Quorum(word))
                && !shown.iter().any(|it| it.measure.may_need(word))
        });
        sentences.extend(self.facts.iter().cloned());
        StatedSetup { sentences, ring: self.ring.clone() }
    }

    /// Returns the lines of the step at index `at`. `asked` has the steps of the question at hand.
    pub fn step(&self, at: usize, asked: &Range<usize>) -> Vec<Given> {
        let StatedStep { above, text, below } = &self.steps[at];
        let mut all = Vec::from_iter(above.clone().map(Given::Say));
        all.push(Given::Step { number: at + 1, text: text.clone(), is_asked: asked.contains(&at) });
        all.extend(below.iter().cloned().map(Given::Say));
        all
    }
}

/// Returns the story's steps as its notation prints them.
pub(super) fn notated_steps(story: &LoadedStory) -> Vec<String> {
    let names_keys = names_keys(story);
    story.reading.story.steps().iter().map(|it| notation::line_of(it, names_keys)).collect()
}

fn names_keys(LoadedStory { reading, .. }: &LoadedStory) -> bool {
    keys(&reading.story).iter().any(|it| ***it != *reading.values.usual_key())
}

/// Returns the story's steps as students read them.
pub(super) fn step_texts(story: &LoadedStory) -> Vec<String> {
    let story_of_run = &story.run.played.story;
    let steps = story_of_run.steps().iter().zip(notated_steps(story));
    steps.map(|(step, notated)| change_of_members(step, story_of_run).unwrap_or(notated)).collect()
}

/// Words a join or a leave. A node that joins gets its positions here, because the ring's picture doesn't have it.
fn change_of_members(step: &RecordedStep, story: &Story) -> Option<String> {
    let tokens = |name: &Rc<str>| {
        Some(&story.setup.positions.given_ring()?.tokens.iter().find(|it| it.0 == *name)?.1[..])
    };
    let text = match &*step.command {
        Command::Join(names) => {
            words::joins(&Vec::from_iter(names.iter().map(|it| (&**it, tokens(it)))))
        }
        Command::Leave(nodes) => {
            let names = nodes.iter().map(|it| step.origin.names.node(*it).to_string());
            words::leaves(&Vec::from_iter(names))
        }
        _ => return None,
    };
    Some(notation::with_start(step, &text))
}

/// Lists the keys of the story's requests.
fn keys(story: &Story) -> Vec<&Rc<str>> {
    let mut keys = Vec::new();
    for request in story.steps().iter().filter_map(|it| it.command.request()) {
        if !keys.contains(&&request.key) {
            keys.push(&request.key);
        }
    }
    keys
}

fn names_of(nodes: impl Iterator<Item = NodeId>, world: &World) -> Vec<String> {
    nodes.map(|it| world.names().node(it).to_string()).collect()
}

/// Says which nodes store `key` in `world`, and which would stand in for them, unless the setup shows that.
fn placement(story: &Story, world: &World, key: &str) -> Vec<String> {
    if shows_replicas(story, world, key) {
        return Vec::new();
    }
    let (cluster, own) = (world.cluster(), world.names().key_or_unused(key));
    let (ring, n) = (&cluster.view.ring, cluster.policy.quorum.n);
    let replicas = names_of(ring.primaries(own, n).into_iter(), world);
    let mut all = vec![words::placement(key, &question::nodes(&replicas))];
    let repeats = cluster.policy.stand_ins().filter(|_| has_faults(story));
    let others = repeats.map(|it| needed_stand_ins(ring.stand_ins(own, n, it), n));
    if let Some(others) = others.filter(|it| !it.is_empty()) {
        all.push(words::next_on_ring(&names_of(others.into_iter(), world)));
    }
    all
}

/// Cuts off the `candidates` that no request can reach. A node may be among them many times, but stands in at most `n` times.
fn needed_stand_ins(candidates: impl Iterator<Item = NodeId>, n: u8) -> Vec<NodeId> {
    let mut all = Vec::new();
    for node in candidates {
        if all.iter().filter(|it| **it == node).count() < n.into() {
            all.push(node);
        }
    }
    all
}

/// Says which peers the coordinator of the step at index `at` has given up on before that step.
fn suspicions(solver: &Solver<'_>, at: usize) -> Option<String> {
    let request = solver.ledger.get(solver.played.steps[at].op?)?;
    let (node, world) =
        (request.coordinator.or(request.asked.last().copied())?, solver.world_after(at));
    let beliefs = world.hosts().get(usize::from(node.0))?.node.failure_detector();
    let peers = names_of(beliefs.suspected(request.invoked_at), &world);
    if peers.is_empty() {
        None
    } else {
        Some(words::already_knows(world.names().node(node), &peers))
    }
}
