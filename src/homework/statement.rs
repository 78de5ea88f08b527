//! What students are told of a story: its setup, its steps without their results, and all else that an answer depends on.

use crate::dynamo::ids::NodeId;
use crate::dynamo::message::Outcome;
use crate::dynamo::ring::given::GivenRing;
use crate::load::LoadedStory;
use crate::notation;
use crate::question::{
    Assumptions, CatchUp, Review, Solution, Solver, StoryMeasure, shows_replicas,
};
use crate::scenario::format::QuorumWord;
use crate::sim::command::{Area, Command};
use crate::sim::story::{PlayedRun, RecordedStep, Story};
use crate::sim::world::World;
use crate::text::page::{self, problem as words};
use crate::text::{self, question};
use std::ops::Range;
use std::rc::Rc;

/// A story's setup and steps, as its notation prints them. They identify a problem.
pub(super) struct Notated {
    /// The settings, as in a story's first line.
    pub settings: Vec<String>,
    /// The setup's other lines, such as those of the ring.
    pub other_setup: Vec<String>,
    pub steps: Vec<String>,
}

#[derive(Debug)]
pub(super) struct Statement {
    settings: Vec<String>,
    /// The ring, the setup's other lines, and the rules that an answer depends on.
    other_setup: Vec<String>,
    steps: Vec<StatedStep>,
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

impl Notated {
    pub fn of(LoadedStory { reading, run, .. }: &LoadedStory) -> Self {
        let mut other_setup = notation::setup_lines(&reading.scenario, &run.history, &run.played);
        let mut settings = Vec::from_iter(other_setup.remove(0).split(", ").map(str::to_owned));
        // A ring exercise has this rule anyway.
        settings.retain(|it| it != "boundary = own");
        // Students can't be expected to know a system's default.
        let mode =
            reading.story.setup.policy.effective_mode().map(|it| page::quorum_mode(it).to_owned());
        settings.extend(mode.filter(|mode| !settings.contains(mode)));
        let names_keys = keys(&reading.story).iter().any(|it| ***it != *reading.values.usual_key());
        let steps = reading.story.steps().iter().map(|it| notation::line_of(it, names_keys));
        Self { settings, other_setup, steps: steps.collect() }
    }
}

impl Statement {
    /// `review` has the answers of `story`, and `notated` its lines.
    pub fn of(story: &LoadedStory, review: &Review, notated: Notated) -> Self {
        let (run, solver) = (&story.run, Solver::of(&story.run));
        let usual = notation::read(&notated.settings[0]).story.setup.policy;
        let assumptions = solver.assumptions(review, story.reading.scenario.lines(), &usual);
        let solutions = Vec::from_iter(review.questions.iter().flat_map(|it| &it.solution));
        let mut unasked = keys(&run.played.story);
        unasked.retain(|key| solutions.iter().all(|it| it.ring_key.as_ref() != Some(key)));
        let placements = |world: &World| {
            Vec::from_iter(unasked.iter().flat_map(|key| placement(&run.played.story, world, key)))
        };
        let mut other_setup = first_setup(run, notated.other_setup);
        other_setup.extend(placements(run.history.beginning()));
        other_setup.extend(rules(run, &assumptions, &solutions));
        let steps = run.played.story.steps().iter().zip(notated.steps).enumerate();
        let steps = steps.map(|(at, (step, text))| StatedStep {
            above: if assumptions.needs_suspicions { suspicions(&solver, at) } else { None },
            text: with_positions(text, step, run.played.story.setup.positions.given_ring()),
            below: if step.command.changes_members() {
                placements(&solver.world_after(at + 1))
            } else {
                Vec::new()
            },
        });
        Self { settings: notated.settings, other_setup, steps: steps.collect() }
    }

    /// Returns the setup's lines. They omit an R or W that one of `coming` asks for, unless one of `shown` needs it.
    pub fn setup(&self, coming: &[&Solution], shown: &[&Solution]) -> Vec<String> {
        let hides = |word| {
            coming.iter().any(|it| it.measure == StoryMeasure::Quorum(word))
                && !shown.iter().any(|it| it.measure.may_need(word))
        };
        let is_shown = |setting: &&String| {
            !(setting.starts_with("R = ") && hides(QuorumWord::SmallestR)
                || setting.starts_with("W = ") && hides(QuorumWord::SmallestW))
        };
        let settings = Vec::from_iter(self.settings.iter().filter(is_shown).cloned()).join(", ");
        [settings].into_iter().chain(self.other_setup.iter().cloned()).collect()
    }

    /// Returns the lines of the step at index `at`. `asked` has the steps of the question at hand.
    pub fn step(&self, at: usize, asked: &Range<usize>) -> Vec<Given> {
        let StatedStep { above, text, below } = &self.steps[at];
        let mut all = Vec::from_iter(above.clone().map(Given::Say));
        all.push(Given::Step { number: at + 1, text: text.clone(), is_asked: asked.contains(&at) });
        all.extend(below.iter().cloned().map(Given::Say));
        all
    }

    pub fn step_count(&self) -> usize {
        self.steps.len()
    }

    /// Names the moment at which `steps` steps have played.
    pub fn moment(&self, steps: usize) -> String {
        words::moment(steps.checked_sub(1).map(|at| (steps, &*self.steps[at].text)))
    }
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

/// Returns the setup's `lines` for a student: the ring with its first nodes, then its keys, then the rest. The steps name
/// the clients, and the nodes that join later.
fn first_setup(run: &PlayedRun, mut lines: Vec<String>) -> Vec<String> {
    let setup = &run.played.story.setup;
    let mut take =
        |fits: &dyn Fn(&str) -> bool| Vec::from_iter(lines.extract_if(.., |it| fits(it)));
    take(&|line| line == text::notation::clients(&setup.names.clients));
    let (mut range, mut nodes) = (Vec::new(), Vec::new());
    if let Some(ring) = setup.positions.given_ring() {
        range = take(&|line| line == text::notation::ring(ring.from, ring.to));
        for (name, tokens) in &ring.tokens {
            let own = take(&|line| line == text::notation::positions(name, tokens));
            nodes.extend(own.into_iter().filter(|_| setup.names.nodes.contains(name)));
        }
    }
    let endings = setup.positions.keys().iter().map(|it| text::notation::positions("", &[it.1]));
    let endings = Vec::from_iter(endings);
    let keys = take(&|line| endings.iter().any(|it| line.ends_with(it)));
    let ring = [range, nodes, keys].into_iter().filter(|it| !it.is_empty());
    ring.map(|it| it.join(", ")).chain(lines).collect()
}

/// Adds to the `text` of a step that adds nodes where they go.
fn with_positions(text: String, step: &RecordedStep, ring: Option<&Rc<GivenRing>>) -> String {
    let (Command::Join(names), Some(ring)) = (&*step.command, ring) else { return text };
    let placed = Vec::from_iter(ring.tokens.iter().filter(|it| names.contains(&it.0)));
    match (&names[..], &placed[..]) {
        (_, []) => text,
        ([_], [(_, tokens)]) => text::notation::positions(&text, tokens),
        _ => {
            let places =
                placed.iter().map(|(name, tokens)| text::notation::positions(name, tokens));
            words::with_places(&text, &Vec::from_iter(places))
        }
    }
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
    let replicas = cluster.view.ring.primaries(own, cluster.policy.quorum.n);
    let others = Vec::from_iter(cluster.view.ring.walk(own).filter(|it| !replicas.contains(it)));
    let mut all =
        vec![words::placement(key, &question::nodes(&names_of(replicas.into_iter(), world)))];
    if cluster.policy.uses_stand_ins() && has_faults(story) && !others.is_empty() {
        all.push(words::next_on_ring(&names_of(others.into_iter(), world)));
    }
    all
}

fn has_faults(story: &Story) -> bool {
    let mut areas = story.steps().iter().map(|it| it.command.area());
    areas.any(|it| {
        matches!(it, Area::Health | Area::Partition | Area::Link | Area::Belief | Area::Delivery)
    })
}

/// Words the rules that the answers in `solutions` depend on.
fn rules(run: &PlayedRun, assumptions: &Assumptions, solutions: &[&Solution]) -> Vec<String> {
    let policy = &run.played.story.setup.policy;
    let rule = |repair: &CatchUp| match repair {
        CatchUp::HintedHandoff => words::hinted_handoff(repair.is_on(policy)).to_owned(),
        CatchUp::ReadRepair => words::read_repair(repair.is_on(policy)).to_owned(),
        CatchUp::AntiEntropy => words::anti_entropy(policy.anti_entropy),
    };
    let mut all = Vec::from_iter(assumptions.repairs.iter().map(rule));
    let asks = |fits: fn(&StoryMeasure) -> bool| solutions.iter().any(|it| fits(&it.measure));
    let has_failed_put =
        run.ledger().iter().any(|it| it.is_write() && it.outcome == Some(Outcome::Unknown));
    // The rule mustn't tell whether a put fails, if that is asked for.
    let may_fail = has_failed_put
        || asks(|it| matches!(it, StoryMeasure::Success(_))) && has_faults(&run.played.story);
    if may_fail && asks(StoryMeasure::is_about_values) && !policy.has_leaders() {
        all.push(words::FAILED_PUT_STAYS.to_owned());
    }
    if assumptions.needs_suspicions {
        all.push(words::KNOWN_FAILURES.to_owned());
    }
    if assumptions.needs_dots {
        all.push(words::REPLACES_WHAT_WAS_SEEN.to_owned());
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
