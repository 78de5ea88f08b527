//! Turns parsed lines into a story's steps.

mod action;
mod message;
mod request;

use super::parse::{Parsed, Who};
use super::{Reading, Remarks, Sequel};
use crate::dynamo::ids::NodeId;
use crate::dynamo::policy::Topology;
use crate::scenario::{Problem, Scenario, StepCompiler, as_read, format};
use crate::scene::ValueKind;
use crate::sim::command::{Area, ClientOp, Command};
use crate::sim::fill;
use crate::sim::story::{
    Basis, CartChange, EVENTS_MAX, LONG_GAP, Origin, STEPS_MAX, Start, Step, StepId, Story,
};
use crate::sim::world::World;
use crate::sort::Sorted;
use crate::text::forms::Form;
use crate::text::notation as words;
use crate::time::SimTime;
use action::Writer;
use std::rc::Rc;

/// The most times that typed steps may say "the leader". There is a limit because each mention replays the earlier steps to
/// find out which node leads.
const LEADERS_MAX: usize = 16;

pub(super) struct Composer<'a> {
    scenario: Scenario,
    sequel: Option<&'a Sequel<'a>>,
    compiler: StepCompiler,
    key: Rc<str>,
    values: ValueKind,
    steps: Vec<Step>,
    lines: Vec<usize>,
    /// The steps that the compiler counts as operations.
    operations: Vec<StepId>,
    end: Option<Start>,
    leaders: std::cell::Cell<usize>,
}

fn start_of(parsed: &Parsed) -> Start {
    match parsed.start {
        Some(Form::RightAfter | Form::RightAfterBy) => {
            Start::After { overlaps: Rc::default(), gap: parsed.later }
        }
        Some(Form::Meanwhile | Form::MeanwhileBy) => Start::Timed(parsed.later),
        _ => Start::Quiet(parsed.later),
    }
}

fn shared(items: &[String]) -> Vec<Rc<str>> {
    items.iter().map(|it| Rc::from(it.as_str())).collect()
}

impl<'a> Composer<'a> {
    pub fn new(
        scenario: Scenario,
        sequel: Option<&'a Sequel<'a>>,
        key: &str,
        values: ValueKind,
    ) -> Self {
        let compiler = StepCompiler::new(&scenario, sequel.map(|it| it.world));
        let (steps, lines, operations, end, leaders) = Default::default();
        Self {
            scenario,
            sequel,
            compiler,
            key: key.into(),
            values,
            steps,
            lines,
            operations,
            end,
            leaders,
        }
    }

    /// Checks every line, and keeps the steps before the first bad one.
    pub fn compose(mut self, all: &[Parsed], mut remarks: Remarks) -> Reading {
        for parsed in all {
            match self.add(parsed) {
                Ok(warnings) => warnings.iter().for_each(|it| remarks.warn(parsed.line, it)),
                Err(sentence) => remarks.error(parsed.line, sentence),
            }
        }
        self.check_keys(all, &mut remarks);
        remarks.0.order_by_key(Problem::line);
        remarks.0.dedup();
        if let Some(error) = remarks.first_error() {
            let good = self.lines.partition_point(|it| *it < error.line());
            self.steps.truncate(good);
            self.lines.truncate(good);
            self.end = None;
        }
        let story = self.story();
        let Self { scenario, lines, key, values, .. } = self;
        Reading { scenario, story, lines, key, values, remarks }
    }

    fn story(&self) -> Story {
        let mut setup = self.scenario.setup().clone();
        setup.names.actors.clone_from(&self.compiler.names().actors);
        let mut story =
            Story::of_steps(self.scenario.preset(), &setup, self.steps.clone(), self.next_id());
        self.end.iter().for_each(|it| story.end_at(it.clone()));
        story
    }

    fn all_steps(&self) -> impl DoubleEndedIterator<Item = &Step> {
        self.sequel.map_or(&[][..], |it| it.earlier).iter().chain(&self.steps)
    }

    fn next_id(&self) -> StepId {
        StepId(self.sequel.map_or(0, |it| it.next_id.0) + self.steps.len())
    }

    fn origin(&self) -> Origin {
        let last = self
            .steps
            .last()
            .map(|it| &it.origin.names)
            .filter(|it| ***it == *self.compiler.names());
        Origin {
            at: SimTime::ZERO,
            preset: self.scenario.preset(),
            names: last.cloned().unwrap_or_else(|| Rc::new(self.compiler.names().clone())),
            policy: Rc::new(self.compiler.policy().clone()),
            members: self.compiler.members(),
            source: None,
            basis: Basis::Nothing,
            expects_last_seen: false,
            was_blocked: false,
        }
    }

    fn push(
        &mut self,
        line: usize,
        command: Command,
        origin: Origin,
        start: Start,
    ) -> Result<(), String> {
        if self.all_steps().count() >= STEPS_MAX {
            return Err(words::too_many_steps(STEPS_MAX));
        }
        self.steps.push(Step { id: self.next_id(), command: Rc::new(command), origin, start });
        self.lines.push(line);
        Ok(())
    }

    fn leader(&self) -> Result<Option<NodeId>, String> {
        if self.leaders.replace(self.leaders.get() + 1) >= LEADERS_MAX {
            return Err(words::NAME_THE_LEADER.to_owned());
        }
        let of_key = |world: &World| {
            let (cluster, key) = (world.cluster(), world.names().key_or_unused(&self.key));
            let replicas = cluster.view.ring.primaries(key, cluster.policy.quorum.n);
            let term = |node: NodeId| Some((world.node(node)?.leads_in(key.id)?, node));
            match cluster.policy.topology {
                Topology::SingleLeader => world.newest_leader(),
                _ => replicas
                    .iter()
                    .filter_map(|it| term(*it))
                    .max()
                    .map(|it| it.1)
                    .or(replicas.first().copied()),
            }
        };
        Ok(match self.sequel {
            _ if !self.compiler.policy().has_leaders() => return Err(words::NO_LEADER.to_owned()),
            Some(sequel) if self.steps.is_empty() => of_key(sequel.world),
            Some(_) => None,
            None => of_key(self.story().play(EVENTS_MAX).0.edge_world()),
        })
    }

    fn name_of(&self, who: &Who) -> Result<String, String> {
        let node = match who {
            Who::Named(name) => return Ok(as_read(name)),
            Who::Leader => self.leader()?.ok_or(words::NAME_THE_LEADER)?,
            Who::Coordinator => {
                let request = self.all_steps().rev().find_map(|it| it.command.request());
                request.and_then(|it| it.via).ok_or(words::NAME_THE_COORDINATOR)?
            }
        };
        Ok(self.compiler.names().node(node).to_string())
    }

    fn written(&self, parsed: &Parsed, form: Form) -> Result<format::Step, String> {
        let names = |all: &Vec<Who>| all.iter().map(|it| self.name_of(it)).collect();
        let writer = Writer {
            parsed,
            slots: parsed.names.iter().map(names).collect::<Result<_, String>>()?,
            via: parsed.via.as_ref().map(|it| self.name_of(it)).transpose()?,
            names: self.compiler.names(),
            policy: self.compiler.policy(),
            values: self.values,
        };
        Ok(format::Step { comment: None, at: None, after: None, action: writer.action(form)? })
    }

    /// Returns the intent that a line's command doesn't capture, such as which items the user added to a cart.
    fn basis(&self, parsed: &Parsed) -> Basis {
        match parsed.form {
            Some(Form::PutAgain | Form::Add | Form::Remove | Form::AddAndRemove) => {
                Basis::Cart(CartChange {
                    added: shared(&parsed.items),
                    removed: shared(&parsed.removed),
                })
            }
            Some(Form::Merge) => Basis::Versions(2),
            Some(Form::Fill) => {
                Basis::OwnCarts(Vec::from_iter(fill::number(&self.key).map(fill::own_cart)))
            }
            _ => Basis::Nothing,
        }
    }

    /// Adds the steps for one parsed line of text. Returns the line's warnings, or its error message.
    fn add(&mut self, parsed: &Parsed) -> Result<Vec<String>, String> {
        if self.end.is_some() {
            return Err(words::AFTER_THE_END.to_owned());
        }
        if let Some(message) = &parsed.message {
            return self.add_messages(parsed, message).map(|()| Vec::new());
        }
        let mut start = start_of(parsed);
        // A wait skips the background rounds.
        if matches!(start, Start::Quiet(gap) if gap >= LONG_GAP) {
            self.push(parsed.line, Command::Wait(parsed.later), self.origin(), Start::WHEN_QUIET)?;
            start = Start::WHEN_QUIET;
        }
        let step = match (parsed.form, &parsed.json) {
            (Some(Form::End), _) => {
                self.end = Some(start);
                return Ok(Vec::new());
            }
            (Some(form), _) => self.written(parsed, form)?,
            (None, Some(step)) if step.at.is_none() && step.after.is_none() => {
                format::Step::clone(step)
            }
            (None, _) => return Err(words::NO_TIMES_IN_JSON.to_owned()),
        };
        let mut origin = Origin { basis: self.basis(parsed), ..self.origin() };
        let network = self.compiler.network().cloned();
        let compiled =
            self.compiler.compile(&step, &self.key).map_err(|it| it.sentence().to_owned())?;
        let command = compiled.command.filter(is_for_story).ok_or(words::NEEDS_FILE)?;
        if let (Command::Network(_), Some(before)) = (&command, network) {
            origin.basis = Basis::Network(Box::new(before));
        }
        origin.source = compiled.source.and_then(|it| self.operations.get(it).copied());
        origin.expects_last_seen = parsed.details.contains(&Form::OnCondition);
        // These are done as written, whatever is in their way.
        origin.was_blocked = parsed.form.is_none() || parsed.details.contains(&Form::OnlyVia);
        self.operations.extend(command.request().map(|_| self.next_id()));
        // The row of a merge says if it has nothing to merge.
        let warnings = compiled.warnings.iter().filter(|_| parsed.form != Some(Form::Merge));
        let warnings =
            warnings.map(|it| it.sentence().to_owned()).chain(self.bridges(&command)).collect();
        self.push(parsed.line, command, origin, start)?;
        Ok(warnings)
    }

    /// Returns a warning if a partition command puts some nodes on neither side.
    fn bridges(&self, command: &Command) -> Option<String> {
        let Command::Partition(sides) = command else { return None };
        let nodes = self.compiler.names().nodes.iter().zip((0..).map(NodeId));
        let has_left = |node| {
            self.all_steps()
                .any(|it| matches!(&*it.command, Command::Leave(all) if all.contains(&node)))
        };
        let unlisted = nodes
            .filter(|it| !sides.iter().flatten().any(|end| *end == it.1.into()) && !has_left(it.1));
        let unlisted = Vec::from_iter(unlisted.map(|it| it.0));
        (!unlisted.is_empty()).then(|| words::on_no_side(&unlisted))
    }

    /// Warns about each line whose key is probably not the one that the author meant.
    fn check_keys(&self, all: &[Parsed], remarks: &mut Remarks) {
        let key = |it: &Parsed| it.key.clone().unwrap_or_else(|| self.key.to_string());
        let requests = || self.all_steps().filter_map(|it| it.command.request());
        let is_written = |key: &str| {
            self.all_steps().any(|it| match &*it.command {
                Command::Invoke(it) => *it.key == *key && !it.operation.is_read(),
                Command::Seed(it) => *it.key == *key,
                Command::Fill(_) => fill::number(key).is_some(),
                _ => false,
            })
        };
        let has_item = |item: &str| {
            let written = requests().filter_map(|it| ClientOp::written(&it.operation));
            written.flat_map(|it| it.items()).any(|it| **it == *item)
        };
        let is_requested =
            |key: &str| all.iter().any(|it| it.is_request() && it.key.as_deref() == Some(key));
        let first_request = all.iter().find(|it| it.is_request()).map(|it| it.line);
        for parsed in all {
            let (line, key) = (parsed.line, key(parsed));
            match parsed.form {
                Some(Form::ShortSeed)
                    if first_request.is_some_and(|it| it < line) || self.sequel.is_some() =>
                {
                    remarks.error(line, words::whose_put(&key, &parsed.items));
                }
                Some(Form::ShortSeed)
                    if first_request.is_some() && key != "x" && !is_requested(&key) =>
                {
                    remarks.error(line, words::unused_first_value(&key));
                }
                Some(Form::Get) if !is_written(&key) && has_item(&key) => {
                    remarks.error(line, words::number_as_key(&key))
                }
                Some(Form::Get) if !is_written(&key) && requests().any(|it| *it.key != key) => {
                    remarks.warn(line, words::unwritten_key(&key));
                }
                Some(Form::Remove)
                    if parsed
                        .removed
                        .iter()
                        .any(|it| (it == "x" || is_written(it)) && !has_item(it)) =>
                {
                    remarks.error(line, words::REMOVES_KEY);
                }
                _ => {}
            }
        }
    }
}

/// Returns true if the command is allowed in steps typed as text. Shop traffic and manual delivery aren't, because they set
/// their own pace. Neither is naming a message by ID, because messages get their IDs only when the steps are played.
pub(super) fn is_for_story(command: &Command) -> bool {
    !matches!(command.area(), Area::Traffic | Area::Delivery)
}
