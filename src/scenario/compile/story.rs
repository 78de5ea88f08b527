//! Reads the story that a saved run holds besides its script.

use super::scope::Scope;
use super::{cluster, network, step};
use crate::checked::saturate;
use crate::dynamo::ids::OpId;
use crate::dynamo::message::MessageKind;
use crate::dynamo::policy::System;
use crate::dynamo::quorum::level::Level;
use crate::limits::{CLIENTS_MAX, NODES_MAX, RUN_US_MAX};
use crate::scenario::compiled::Scenario;
use crate::scenario::error::Problems;
use crate::scenario::format::story::{self as saved, digest};
use crate::scenario::format::{self, Action, File};
use crate::scenario::place::Place;
use crate::scenario::read::Unread;
use crate::scenario::story::{MoreNodes, ReadStory, usual_policy};
use crate::sim::command::{Command, Seed};
use crate::sim::flight::{FlightId, MessageName};
use crate::sim::setup::Setup;
use crate::sim::story::{
    Basis, CartChange, NamedEnds, Origin, RecordedStep, Start, StepId, Story, Target,
};
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

const PLACE: &Place<'static> = &Place::Root;

/// Finds the script's `story` step, which stores the editable list of steps. Returns that list and a flag, which is true if
/// the file is unchanged since the list was saved. Removes the step from `steps` if it's the last one.
pub(super) fn take<E>(
    head: &File,
    steps: &mut Vec<Result<format::ScenarioStep, E>>,
    problems: &mut Problems,
) -> Option<(Rc<format::Story>, bool)> {
    let (at, story) = steps.iter().enumerate().rev().find_map(|(at, step)| match step {
        Ok(format::ScenarioStep { action: Action::Story(story), .. }) => {
            Some((at, Rc::new((**story).clone())))
        }
        _ => None,
    })?;
    let is_last = at + 1 == steps.len();
    if is_last {
        steps.pop();
    }
    let is_current = is_last && story.digest == digest(head, steps.iter().flatten());
    if !is_current {
        let sentence = "the file was edited after this story was saved, so the page ignores it; remove this step";
        problems.warn(&Place::Root.field("script").item(at), sentence);
    }
    Some((story, is_current))
}

/// The compiled setup of a cluster, as it was when some of the steps were recorded.
struct Cluster {
    preset: &'static str,
    setup: Setup,
    members: usize,
}

fn shared(names: &[String]) -> Vec<Rc<str>> {
    names.iter().map(|it| Rc::from(it.as_str())).collect()
}

fn id(index: u32) -> StepId {
    StepId(index as usize)
}

impl Scenario {
    pub(crate) fn has_story(&self) -> bool {
        self.story.is_some()
    }

    /// Compiles the file's story. Returns `None` if there is none, or if it no longer matches the setup and the script.
    pub(crate) fn read_story(&self) -> Option<ReadStory> {
        let (story, _) = self.story.as_ref().filter(|it| it.1)?;
        let origins = story.origins.iter().map(|it| self.origin(it));
        let origins = origins.collect::<Option<Vec<_>>>()?;
        let mut reader = Reader { setup: self.setup.clone(), problems: Problems::default() };
        let step = |(at, saved): (usize, &saved::StoryStep)| {
            reader.step(StepId(at), saved, origins.get(saved.origin.unwrap_or(0) as usize)?)
        };
        let steps = story.steps.iter().enumerate().map(step).collect::<Option<Vec<_>>>()?;
        let first_system = match &story.first_system {
            Some(cluster) => Some(self.with_cluster(cluster)?),
            None => None,
        };
        let more_nodes = story.more_nodes.and_then(|it| origins.get(it as usize)).map(|it| {
            MoreNodes { names: it.setup.names.nodes.clone(), quorum: it.setup.policy.quorum }
        });
        let node_rules = story
            .node_rules
            .and_then(|it| origins.get(it as usize))
            .map(|it| it.setup.policy.node_rules());
        let next_id = StepId(steps.len() + 1);
        (!reader.problems.has_errors()).then(|| ReadStory {
            story: Story::of_steps(self.preset(), &reader.setup, steps, next_id),
            commands: story.steps.iter().map(|it| it.played.map(|it| it as usize)).collect(),
            first_system,
            more_nodes,
            node_rules,
            part: story.part.clone(),
        })
    }

    fn with_cluster(&self, cluster: &format::Cluster) -> Option<Self> {
        let file = File { cluster: Some(cluster.clone()), script: None, ..self.head.clone() };
        Self::of_file(file).ok()
    }

    fn origin(&self, saved: &saved::Origin) -> Option<Cluster> {
        let preset = match &saved.preset {
            Some(name) => System::named(name)?.name(),
            None => self.preset(),
        };
        let mut setup = Setup { policy: usual_policy(self, preset), ..self.setup.clone() };
        let names = &mut setup.names;
        if let Some(nodes) = saved.nodes.as_deref().map(shared) {
            // Every node of a cluster with racks needs one.
            if let Some(centers) = &mut setup.data_centers {
                for name in nodes.get(names.nodes.len()..)? {
                    if names.add_node(name).is_some() {
                        Rc::make_mut(centers).add_node(name);
                    }
                }
            }
            names.nodes = nodes;
        }
        if let Some(clients) = &saved.clients {
            names.clients = shared(clients);
        }
        let fits = (1..=NODES_MAX.into()).contains(&names.nodes.len())
            && names.clients.len() <= CLIENTS_MAX.into();
        let members = saved.members.map_or(names.nodes.len(), |it| it as usize);
        let mut problems = Problems::default();
        if let Some(rules) = &saved.rules {
            let policy = &mut setup.policy;
            if let Some(word) = rules.topology {
                policy.set_topology_word(word);
            }
            // Under a leader, R and W outlast the servers that have left, but only as the levels in force.
            if let Some(quorum) = rules.quorum {
                let kept = |level: Level| Some(level).filter(|it| *it != Level::Count(0));
                policy.quorum.r = kept(quorum.r?.level)?;
                policy.quorum.w = kept(quorum.w?.level)?;
            }
            let n = rules.quorum.and_then(|it| it.n);
            let nodes = saturate(n.map_or(members, |n| n.get().into()));
            cluster::rules(rules, policy, (nodes, true), PLACE, &mut problems);
        }
        (fits && !problems.has_errors()).then_some(Cluster { preset, setup, members })
    }
}

struct Reader {
    /// The file's setup. It also gets the vector clock actors that appear only in steps that the user has struck out.
    setup: Setup,
    problems: Problems,
}

impl Reader {
    /// Calls `compile` with a scope for `cluster`. That's the cluster as it was when `steps` were recorded.
    fn within<T>(
        &mut self,
        cluster: &Cluster,
        steps: &[&format::ScenarioStep],
        compile: impl FnOnce(&mut Scope<'_>) -> T,
    ) -> T {
        let mut scope =
            Scope::new(steps, true, Unread::default(), &cluster.setup, false, &mut self.problems);
        scope.names.actors.clone_from(&self.setup.names.actors);
        (scope.is_keyspace, scope.has_first_ring, scope.fills) = (true, false, true);
        let compiled = compile(&mut scope);
        self.setup.names.actors = scope.names.actors;
        compiled
    }

    fn command(&mut self, saved: &format::ScenarioStep, cluster: &Cluster) -> Option<Command> {
        let task = self.within(cluster, &[saved], |scope| step::task(scope, &saved.action, PLACE));
        task?.into_command()
    }

    fn seeds(&mut self, saved: &[format::ScenarioStep], cluster: &Cluster) -> Option<Vec<Seed>> {
        let seed = |it| match self.command(it, cluster)? {
            Command::Seed(seed) => Some(seed),
            _ => None,
        };
        saved.iter().map(seed).collect()
    }

    fn target(&mut self, saved: &saved::Message, cluster: &Cluster) -> Option<Target> {
        let [from, to] = [&saved.from, &saved.to]
            .map(|name| self.within(cluster, &[], |scope| scope.endpoint(name, PLACE)));
        let kind = MessageKind::ALL.into_iter().find(|it| it.name() == saved.kind)?;
        Some(Target {
            id: FlightId(saved.number),
            name: MessageName { from, to, kind },
            op: saved.op.map(OpId),
            request: saved.request.map(id),
            can_catch_early: saved.can_catch_early,
            typed: saved.typed.map(|it| match it {
                saved::NamedEnds::Sender => NamedEnds::Sender,
                saved::NamedEnds::Receiver => NamedEnds::Receiver,
                saved::NamedEnds::Both => NamedEnds::Both,
            }),
        })
    }

    fn basis(&mut self, saved: &saved::StoryStep, cluster: &Cluster) -> Option<Basis> {
        Some(if let Some(cart) = &saved.cart {
            Basis::Cart(CartChange { added: shared(&cart.adds), removed: shared(&cart.removes) })
        } else if let Some(carts) = &saved.own_carts {
            Basis::OwnCarts(self.seeds(carts, cluster)?)
        } else if let Some(before) = &saved.network_before {
            match self.within(cluster, &[], |scope| network::change(scope, before, PLACE))? {
                Command::Network(before) => Basis::Network(before),
                _ => return None,
            }
        } else if saved.unfit_contact == Some(true) {
            Basis::UnfitContact
        } else if let Some(count) = saved.versions {
            Basis::Versions(count as usize)
        } else if let Some(seeds) = &saved.seeds {
            Basis::Seeds(self.seeds(seeds, cluster)?)
        } else if let Some(later) = saved.backup {
            Basis::Backup(within_a_run(later)?)
        } else if let Some(message) = &saved.message {
            Basis::Message(self.target(message, cluster)?)
        } else {
            Basis::Nothing
        })
    }

    fn start(&mut self, saved: &saved::Start, cluster: &Cluster) -> Option<Start> {
        let overlaps = saved.overlaps.iter().flatten().copied().map(id).collect();
        Some(if let Some(gap) = saved.quiet {
            Start::Quiet(within_a_run(gap)?)
        } else if let Some(gap) = saved.after {
            Start::After { overlaps, gap: within_a_run(gap)? }
        } else if let Some(distance) = saved.scheduled {
            Start::Scheduled { overlaps, distance: within_a_run(distance)? }
        } else if let Some(delay) = saved.during {
            Start::Timed(within_a_run(delay)?)
        } else if saved.midway == Some(true) {
            Start::Midway
        } else {
            Start::Behind(self.target(saved.behind.as_ref()?, cluster)?)
        })
    }

    fn step(
        &mut self,
        own: StepId,
        saved: &saved::StoryStep,
        cluster: &Cluster,
    ) -> Option<RecordedStep> {
        let command = Rc::new(self.command(&saved.step, cluster)?);
        let basis = self.basis(saved, cluster)?;
        let mut names = cluster.setup.names.clone();
        names.actors.clone_from(&self.setup.names.actors);
        let origin = Origin {
            at: SimTime(within_a_run(saved.step.at.unwrap_or_default())?.as_us()),
            preset: cluster.preset,
            basis,
            names: Rc::new(names),
            policy: Rc::new(cluster.setup.policy.clone()),
            members: cluster.members,
            source: saved.source.map(id),
            expects_last_seen: saved.expects_last_seen == Some(true),
            was_blocked: saved.was_hindered == Some(true),
        };
        let start = match &saved.start {
            Some(start) => self.start(start, cluster)?,
            None => Start::WHEN_QUIET,
        };
        Some(RecordedStep { id: own, command, origin, start })
    }
}

fn within_a_run(length: SimDuration) -> Option<SimDuration> {
    Some(length).filter(|it| it.as_us() <= RUN_US_MAX)
}
