//! Measures a story's run at the moment when a question's steps are over.

use super::choices::{self, Reader};
use super::measure::{StoryMeasure, Subject};
use super::scope::{Scope, find_node};
use super::{Blank, Choice, Solution};
use crate::dynamo::clock::Relation;
use crate::dynamo::ids::{Key, NodeId};
use crate::dynamo::policy::Versioning;
use crate::dynamo::version::Version;
use crate::lesson::{Conventions, Evaluator, WrongSum};
use crate::sim::command::{Area, Command};
use crate::sim::history::History;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::story::{PlayedRun, PlayedStory};
use crate::sim::trace::place;
use crate::sim::world::World;
use crate::text::question as words;
use std::ops::Range;
use std::rc::Rc;

/// Answers questions about a story that has been played.
pub(crate) struct Solver<'a> {
    pub run: &'a History,
    pub played: &'a PlayedStory,
    /// The ledger of the whole run.
    pub ledger: &'a Ledger,
}

/// The moment at which one question is measured.
pub(super) struct Measurement<'a> {
    pub solver: &'a Solver<'a>,
    pub world: Rc<World>,
    /// How many steps have played.
    steps: usize,
    /// The key that the line picks.
    picked: Option<&'a Rc<str>>,
    scope: &'a Scope,
}

type Filled = (Choice, Blank);

impl<'a> Solver<'a> {
    pub fn of(run: &'a PlayedRun) -> Self {
        Self { run: &run.history, played: &run.played, ledger: run.ledger() }
    }

    /// Works out the answer that `text` describes. Also returns the steps that play before it's measured.
    pub(super) fn solve(
        &self,
        text: &str,
        scope: &Scope,
    ) -> (Range<usize>, Result<Solution, String>) {
        let mut steps = scope.own.clone();
        let solution = self.solve_after(text, scope, &mut steps);
        (steps, solution)
    }

    /// Extends `steps` if the answer names a request below the questions that follow, and ends them once it's settled.
    fn solve_after(
        &self,
        text: &str,
        scope: &Scope,
        steps: &mut Range<usize>,
    ) -> Result<Solution, String> {
        let (measure, key) = StoryMeasure::read(text).ok_or_else(|| words::unknown_form(text))?;
        let picked = key.map(|it| self.find_key(&it)).transpose()?;
        for subject in measure.subjects() {
            if self.find_step(subject, picked, scope)? >= steps.end {
                steps.end = scope.shared.end;
            }
        }
        let last = self.measurement(steps.end, picked, scope);
        let (right, mut blank) = last.measure(&measure)?;
        let ring_key = last.key_name().ok().filter(|_| measure.is_about_ring()).cloned();
        for end in self.earlier_ends(&measure, picked, scope, steps) {
            if let Ok((early, early_blank)) = self.measurement(end, picked, scope).measure(&measure)
                && early == right
            {
                (steps.end, blank) = (end, early_blank);
                break;
            }
        }
        Ok(Solution { measure, right, blank, ring_key })
    }

    pub(super) fn measurement(
        &'a self,
        steps: usize,
        picked: Option<&'a Rc<str>>,
        scope: &'a Scope,
    ) -> Measurement<'a> {
        Measurement { solver: self, world: self.world_after(steps), steps, picked, scope }
    }

    /// Lists the places before the end of `steps` at which `measure` may be settled already. The steps below such a place
    /// prepare the next question, and would mislead a student who reads them as part of this one.
    fn earlier_ends(
        &self,
        measure: &StoryMeasure,
        key: Option<&Rc<str>>,
        scope: &Scope,
        steps: &Range<usize>,
    ) -> Vec<usize> {
        let all = self.played.story.steps();
        let last_needed = match measure {
            _ if scope.has_fixed_end => return Vec::new(),
            StoryMeasure::Read(_)
            | StoryMeasure::Success(_)
            | StoryMeasure::Clock(_)
            | StoryMeasure::Order(..)
            | StoryMeasure::Gainers
            | StoryMeasure::Losers => {
                measure.subjects().iter().filter_map(|it| self.find_step(it, key, scope).ok()).max()
            }
            StoryMeasure::Replicas | StoryMeasure::Quorum(_) | StoryMeasure::Overlap => steps
                .clone()
                .rfind(|at| matches!(all[*at].command.area(), Area::Members | Area::Rules)),
            // Any later step can change what nodes hold, or deliver a late answer.
            StoryMeasure::Held(_)
            | StoryMeasure::Answerers(_)
            | StoryMeasure::Holders(_)
            | StoryMeasure::Hints(_)
            | StoryMeasure::Siblings => return Vec::new(),
        };
        let first = last_needed.map_or(0, |it| it + 1).max(steps.start);
        (first..steps.end).filter(|at| !super::is_during_request(&all[*at])).collect()
    }

    /// Returns the world just before the step that follows the first `steps`.
    pub(crate) fn world_after(&self, steps: usize) -> Rc<World> {
        match self.played.steps[steps..].iter().filter_map(|it| it.command).min() {
            Some(next) => self.run.world_at(self.run.commands()[next].after),
            None => Rc::clone(self.run.edge_world()),
        }
    }
}

impl Measurement<'_> {
    fn measure(&self, measure: &StoryMeasure) -> Result<Filled, String> {
        let (world, evaluator) = (&*self.world, self.evaluator());
        Ok(match measure {
            StoryMeasure::Read(get) => {
                let get = self.finished(get)?;
                let written = self.writes_to(world.names().key(get.key));
                choices::of_values(evaluator.read(get), &written, Reader::Client)
            }
            StoryMeasure::Held(node) => {
                let (node, key) = (find_node(node, world)?, self.key_name()?);
                choices::of_values(evaluator.held(node, key), &self.writes_to(key), Reader::Node)
            }
            StoryMeasure::Success(request) => {
                let request = self.finished(request)?;
                choices::of_success(request.is_acknowledged(), request.kind)
            }
            StoryMeasure::Replicas => self.nodes(self.replicas_in(world)?),
            StoryMeasure::Gainers => {
                let [before, after] = self.replicas_around_change()?;
                self.nodes(after.into_iter().filter(|it| !before.contains(it)).collect())
            }
            StoryMeasure::Losers => {
                let [before, after] = self.replicas_around_change()?;
                self.nodes(before.into_iter().filter(|it| !after.contains(it)).collect())
            }
            StoryMeasure::Answerers(request) => self.nodes(self.answerers(self.finished(request)?)),
            StoryMeasure::Holders(write) => self.nodes(self.write(write)?.holders(world)),
            StoryMeasure::Hints(node) => self.nodes(self.hint_holders(find_node(node, world)?)),
            StoryMeasure::Clock(write) => self.clock(write)?,
            StoryMeasure::Order(one, other) => {
                choices::of_order(self.order(one, other)?, &one.name(), &other.name())
            }
            StoryMeasure::Siblings => choices::of_number(evaluator.siblings(self.key_name()?)),
            StoryMeasure::Quorum(word) => {
                choices::of_number(evaluator.quorum(*word).map_err(refusal)?.into())
            }
            StoryMeasure::Overlap => {
                choices::of_overlap(evaluator.quorums_overlap().map_err(refusal)?)
            }
        })
    }

    pub(super) fn evaluator(&self) -> Evaluator<'_> {
        Evaluator { world: &self.world, conventions: Conventions::STORY }
    }

    fn replicas_in(&self, world: &World) -> Result<Vec<NodeId>, String> {
        Ok(Evaluator { world, ..self.evaluator() }.replicas(self.key_name()?))
    }

    /// Returns the key's replicas just before the nearest join or leave, and just after it.
    fn replicas_around_change(&self) -> Result<[Vec<NodeId>; 2], String> {
        let solver = self.solver;
        let at = solver.find_step(&Subject::NewMembers, None, self.scope)?;
        if solver.played.steps[at].command.is_none() {
            return Err(words::skipped(words::NEW_MEMBERS));
        }
        Ok([
            self.replicas_in(&solver.world_after(at))?,
            self.replicas_in(&solver.world_after(at + 1))?,
        ])
    }

    fn key_name(&self) -> Result<&Rc<str>, String> {
        self.picked.map_or_else(|| self.solver.usual_key(self.scope), Ok)
    }

    pub(super) fn key(&self) -> Result<Key, String> {
        Ok(self.world.names().key_or_unused(self.key_name()?))
    }

    /// Lists the values that the steps so far have written to `key`, oldest first.
    fn writes_to(&self, key: &Rc<str>) -> Vec<&crate::dynamo::value::Value> {
        let steps = self.solver.played.story.steps();
        let own = (0..self.steps).filter(|at| super::scope::key_of(&steps[*at]) == Some(key));
        own.filter_map(|at| self.solver.written(at)).collect()
    }

    fn request(&self, subject: &Subject) -> Result<&OpRecord, String> {
        let at = self.solver.find_step(subject, self.picked, self.scope)?;
        if matches!(*self.solver.played.story.steps()[at].command, Command::Seed(_)) {
            return Err(words::is_first_value(&subject.name()));
        }
        self.solver.record(at).ok_or_else(|| words::skipped(&subject.name()))
    }

    pub(super) fn finished(&self, subject: &Subject) -> Result<&OpRecord, String> {
        let request = self.request(subject)?;
        match request.completed_event {
            Some(event) if event < self.world.trace_length() => Ok(request),
            _ => Err(words::under_way(&subject.name())),
        }
    }

    pub(super) fn write(&self, subject: &Subject) -> Result<&OpRecord, String> {
        let request = self.request(subject)?;
        if request.is_write() { Ok(request) } else { Err(words::no_write(&subject.name())) }
    }

    fn nodes(&self, nodes: Vec<NodeId>) -> Filled {
        let names = self.world.names();
        let mut own = Vec::new();
        for name in nodes.iter().map(|it| names.node(*it).to_string()) {
            if !own.contains(&name) {
                own.push(name);
            }
        }
        let right = Choice { answer: self.evaluator().nodes(&nodes), text: words::nodes(&own) };
        (right, Blank::Nodes(self.node_names()))
    }

    /// Lists the nodes' names. A replacement may have its predecessor's name, which is listed once.
    fn node_names(&self) -> Vec<String> {
        let nodes = &self.world.names().nodes;
        let first_uses = nodes.iter().enumerate().filter(|(at, name)| !nodes[..*at].contains(name));
        first_uses.map(|it| it.1.to_string()).collect()
    }

    /// Lists the nodes whose answers have reached the coordinator by now, including those that came too late to count.
    fn answerers(&self, request: &OpRecord) -> Vec<NodeId> {
        let trace = self.solver.run.whole_trace();
        let so_far = Ledger::of(&trace[..place(trace, self.world.trace_length())]);
        so_far.get(request.op).map(|it| self.evaluator().answerers(it)).unwrap_or_default()
    }

    pub(super) fn hint_holders(&self, target: NodeId) -> Vec<NodeId> {
        let world = &*self.world;
        let picked = self.picked.map(|it| world.names().key_or_unused(it).id);
        let holders = world.hosts().iter().map(|it| &it.node).filter(|node| {
            let copies = node.store().hinted().map(|(primary, key, _)| (primary, key));
            let mut hints =
                copies.chain(world.valid_hints(node, world.now()).map(|it| (it.target, it.key.id)));
            hints.any(|(node, key)| node == target && picked.is_none_or(|it| it == key))
        });
        holders.map(|it| it.id()).collect()
    }

    /// Returns the version that a write made, if it has a vector clock.
    pub(super) fn version(&self, subject: &Subject) -> Result<&Version, String> {
        let write = self.write(subject)?;
        let policy = &self.world.cluster().policy;
        if !policy.has_clocks() || policy.has_leaders() {
            return Err(words::NEEDS_CLOCKS.to_owned());
        }
        let version = write.written.as_deref().ok_or_else(|| words::no_version(&subject.name()))?;
        if version.dot.is_some() { Ok(version) } else { Err(words::NEEDS_CLOCKS.to_owned()) }
    }

    fn clock(&self, subject: &Subject) -> Result<Filled, String> {
        let version = self.version(subject)?;
        if self.world.cluster().policy.versioning == Versioning::DottedVersionVector
            && !version.is_contiguous()
        {
            return Err(words::has_gap(&subject.name()));
        }
        // Every actor in the key's clocks gets a field, so that the fields don't tell which this clock has.
        let (mut actors, key) = (self.node_names(), self.write(subject)?.key);
        let writes = self
            .solver
            .ledger
            .iter()
            .filter(|it| it.key == key)
            .filter_map(|it| it.written.as_ref());
        let names = self.solver.run.edge_world().names();
        for (actor, _) in writes.flat_map(|it| names.clock(&it.clock())) {
            if !actors.contains(&actor.to_string()) {
                actors.push(actor.to_string());
            }
        }
        let answer = self.evaluator().clock(Some(&version.clock()));
        Ok((Choice { text: answer.to_string(), answer }, Blank::Clock(actors)))
    }

    fn order(&self, one: &Subject, other: &Subject) -> Result<Relation, String> {
        let (first, second) = (self.version(one)?, self.version(other)?);
        let key = self.write(one)?.key;
        if key != self.write(other)?.key {
            return Err(words::OTHER_KEYS.to_owned());
        }
        let relation = self.evaluator().order(self.write(one)?, self.write(other)?);
        let relation = relation.ok_or(words::NEEDS_CLOCKS)?;
        let is_truncated = || self.solver.ledger.iter().any(|it| it.key == key && it.is_truncated);
        let is_true = match relation {
            Relation::Before => second.has_seen(first),
            Relation::After => first.has_seen(second),
            Relation::Equal => first.origin == second.origin,
            Relation::Concurrent if is_truncated() => return Err(words::TRUNCATED.to_owned()),
            Relation::Concurrent => true,
        };
        if is_true { Ok(relation) } else { Err(words::false_order(&one.name(), &other.name())) }
    }
}

fn refusal(why: WrongSum) -> &'static str {
    match why {
        WrongSum::Leader => words::HAS_LEADER,
        WrongSum::NotPlainCounts => words::NOT_PLAIN_COUNTS,
        WrongSum::MoreMayBeDown => words::NEEDS_STRICT,
        WrongSum::MayNotOverlap => words::MAY_NOT_OVERLAP,
    }
}
