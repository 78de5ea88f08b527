//! Writes a story as the last step of its script.

use super::network::network;
use super::step::action_under;
use crate::checked::narrow;
use crate::dynamo::policy::{Coordinator, Policy};
use crate::limits::SCENARIO_BYTES_MAX;
use crate::scenario::Edition;
use crate::scenario::format::{self, Cluster, story as saved};
use crate::scenario::story::{StoryToSave, usual_policy};
use crate::scenario::{Scenario, json};
use crate::sim::command::{Command, Seed};
use crate::sim::flight::Handling;
use crate::sim::names::Names;
use crate::sim::story::{
    Basis, NamedEnds, Origin, PlayedStep, RecordedStep, Start, StepId, Story, Target,
};
use crate::time::SimDuration;
use std::rc::Rc;

/// The longest typed text that a file keeps, as a JSON string. The steps need the rest, because the file must still open.
const TEXT_BYTES_MAX: usize = SCENARIO_BYTES_MAX as usize / 4 * 3;

fn texts(names: &[Rc<str>]) -> Vec<String> {
    names.iter().map(ToString::to_string).collect()
}

/// Converts a story to its saved form. Returns `None` if there's no need, because the scenario's script implies the story.
pub(super) fn story(scenario: &Scenario, given: StoryToSave<'_>) -> Option<format::Story> {
    let StoryToSave { played, first_system, more_nodes, node_rules, part, text } = given;
    let text = text.filter(|it| json::or_panic(json::compact(it)).len() <= TEXT_BYTES_MAX);
    let has_earlier_setup = first_system.is_some() || more_nodes.is_some() || node_rules.is_some();
    let is_implied = played.is_guessable() && (played.steps.is_empty() || !has_earlier_setup);
    if is_implied && part.is_none() && text.is_none() {
        return None;
    }
    let mut writer = Writer { scenario, story: &played.story, origins: Vec::new() };
    let steps = played.iter().map(|(step, played)| writer.step(step, *played)).collect();
    let more_nodes = more_nodes.map(|it| {
        let names = Names::new(it.names.clone(), scenario.setup.names.clients.clone());
        let policy = Policy { quorum: it.quorum, ..scenario.setup.policy.clone() };
        writer.origin(scenario.preset(), &names, &policy, it.names.len())
    });
    let node_rules = node_rules.map(|rules| {
        let (mut policy, names) = (scenario.setup.policy.clone(), &scenario.setup.names);
        policy.coordinator = Coordinator::Node;
        policy.set_node_rules(rules);
        writer.origin(scenario.preset(), names, &policy, names.nodes.len())
    });
    Some(format::Story {
        digest: String::new(),
        origins: writer.origins,
        steps,
        first_system: first_system.map(|it| Box::new(it.head.cluster.clone().unwrap_or_default())),
        more_nodes,
        node_rules,
        part: part.cloned(),
        text: text.map(str::to_owned),
        edition: text.map(|_| Edition::CURRENT),
    })
}

struct Writer<'a> {
    scenario: &'a Scenario,
    story: &'a Story,
    origins: Vec<saved::Origin>,
}

impl Writer<'_> {
    fn index(&self, id: StepId) -> u32 {
        narrow(self.story.index_of(id).unwrap_or(self.story.steps().len()))
    }

    /// Returns the index of a step's origin (the cluster that the step was written for). Adds the origin if it's new.
    fn origin(&mut self, preset: &str, names: &Names, policy: &Policy, members: usize) -> u32 {
        let own = &self.scenario.setup.names;
        let mut rules = Cluster::default();
        rules.set_difference(policy, &usual_policy(self.scenario, preset));
        // No step depends on where keys were placed.
        let (placement, partitions, hash, boundary, virtual_nodes) = Default::default();
        let rules = Cluster { placement, partitions, hash, boundary, virtual_nodes, ..rules };
        let origin = saved::Origin {
            preset: (preset != self.scenario.preset()).then(|| preset.to_owned()),
            nodes: (names.nodes != own.nodes).then(|| texts(&names.nodes)),
            clients: (names.clients != own.clients).then(|| texts(&names.clients)),
            members: (members != names.nodes.len()).then(|| narrow(members)),
            rules: (rules != Cluster::default()).then(|| Box::new(rules)),
        };
        let known = self.origins.iter().position(|it| *it == origin);
        narrow(known.unwrap_or_else(|| {
            self.origins.push(origin);
            self.origins.len() - 1
        }))
    }

    fn message(&self, target: &Target, names: &Names) -> saved::Message {
        saved::Message {
            number: target.id.0,
            from: names.endpoint(target.name.from).to_string(),
            to: names.endpoint(target.name.to).to_string(),
            kind: target.name.kind.name().to_owned(),
            op: target.op.map(|it| it.0),
            request: target.request.map(|it| self.index(it)),
            can_catch_early: target.can_catch_early,
            typed: target.typed.map(|it| match it {
                NamedEnds::Sender => saved::NamedEnds::Sender,
                NamedEnds::Receiver => saved::NamedEnds::Receiver,
                NamedEnds::Both => saved::NamedEnds::Both,
            }),
        }
    }

    fn start(&self, step: &RecordedStep) -> saved::Start {
        let mut saved = saved::Start::default();
        let listed = |all: &[StepId]| {
            (!all.is_empty()).then(|| all.iter().map(|it| self.index(*it)).collect())
        };
        match &step.start {
            Start::Quiet(gap) => saved.quiet = Some(*gap),
            Start::After { overlaps, gap } => {
                (saved.after, saved.overlaps) = (Some(*gap), listed(overlaps));
            }
            Start::Scheduled { overlaps, distance } => {
                (saved.scheduled, saved.overlaps) = (Some(*distance), listed(overlaps));
            }
            Start::Timed(delay) => saved.during = Some(*delay),
            Start::Behind(racer) => saved.behind = Some(self.message(racer, &step.origin.names)),
            Start::Midway => saved.midway = Some(true),
        }
        saved
    }

    fn step(&mut self, step: &RecordedStep, played: PlayedStep) -> saved::StoryStep {
        let origin = &step.origin;
        let index = self.origin(origin.preset, &origin.names, &origin.policy, origin.members);
        let mut saved = saved::StoryStep {
            step: written(&step.command, origin),
            origin: Some(index).filter(|it| *it > 0),
            played: played.command.map(narrow),
            start: (step.start != Start::WHEN_QUIET).then(|| self.start(step)),
            source: origin.source.map(|it| self.index(it)),
            cart: None,
            own_carts: None,
            network_before: None,
            unfit_contact: None,
            versions: None,
            seeds: None,
            backup: None,
            message: None,
            expects_last_seen: origin.expects_last_seen.then_some(true),
            was_hindered: origin.was_blocked.then_some(true),
        };
        let seeds = |all: &[Seed]| {
            Some(all.iter().map(|it| written(&Command::Seed(it.clone()), origin)).collect())
        };
        match &origin.basis {
            Basis::Nothing => {}
            Basis::Cart(it) => {
                saved.cart =
                    Some(saved::CartChange { adds: texts(&it.added), removes: texts(&it.removed) });
            }
            Basis::OwnCarts(all) => saved.own_carts = seeds(all),
            Basis::Network(before) => saved.network_before = Some(Box::new(network(before))),
            Basis::UnfitContact => saved.unfit_contact = Some(true),
            Basis::Versions(count) => saved.versions = Some(narrow(*count)),
            Basis::Seeds(all) => saved.seeds = seeds(all),
            Basis::Backup(later) => saved.backup = Some(*later),
            Basis::Message(target) => saved.message = Some(self.message(target, &origin.names)),
        }
        saved
    }
}

fn written(command: &Command, origin: &Origin) -> format::ScenarioStep {
    // A delay holds its end, so its length needs its start.
    let is_delay = matches!(command, Command::Handle(_, Handling::Delay(_)));
    let at = is_delay.then(|| SimDuration::from_us(origin.at.as_us()));
    let action = action_under(&origin.names, command, origin.policy.has_clocks());
    format::ScenarioStep { comment: None, at, after: None, action }
}
