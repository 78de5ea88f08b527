//! Changes a story's steps. An edit returns `None` if it doesn't apply.

use super::timing::Start;
use super::{
    Basis, FinishedFlight, Milestone, Origin, PlayedStory, RecordedStep, Recorder, StepId, Story,
    Target, Timing, commands_of_step,
};
use crate::checked::narrow;
use crate::dynamo::ids::{ClientId, Endpoint, NodeId};
use crate::dynamo::value::Value;
use crate::sim::command::{ClientOp, Command};
use crate::sim::faults::LinkEffect;
use crate::sim::flight::Handling;
use crate::sim::history::{Cursor, History, Logged};
use crate::sim::names::Names;
use crate::sim::world::World;
use crate::time::{SimDuration, SimTime};
use std::ops::RangeInclusive;
use std::rc::Rc;

/// A new value for one part of a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Revision {
    Value(Value),
    /// The node that a fault hits, or that a request goes through.
    Node(Rc<str>),
    /// The length of a wait, or of a link's delay.
    Length(SimDuration),
    /// A clock's offset, in microseconds.
    Offset(i64),
    /// A clock's drift, in microseconds a day.
    Rate(i64),
    /// A partition's sides. Their node and client IDs are those of the run on screen.
    Sides(Vec<Vec<Endpoint>>),
}

/// What happens to a message that the user dropped or delayed.
#[derive(Clone, Debug)]
pub(crate) enum Fate {
    Dropped,
    /// The message arrives after the trace event with this number. The `Milestone` describes that event, so that a replay
    /// can recognize it.
    After(u32, Milestone),
}

impl RecordedStep {
    /// Returns the ID of the node `name` in the step's own list of names, which dates from when the step was recorded. Adds
    /// the name if it's missing.
    fn number_of(&mut self, name: &Rc<str>) -> NodeId {
        let nodes = &mut Rc::make_mut(&mut self.origin.names).nodes;
        let known = nodes.iter().position(|it| it == name);
        NodeId(narrow(known.unwrap_or_else(|| {
            nodes.push(Rc::clone(name));
            nodes.len() - 1
        })))
    }

    /// Applies a revision to the step, or returns `None` if it doesn't fit. `now` holds the node and client names at the
    /// time of the user's edit.
    fn revise(&mut self, revision: Revision, now: &Rc<Names>) -> Option<()> {
        let mut command = Command::clone(&self.command);
        match (&mut command, revision) {
            (Command::Invoke(request), Revision::Value(new)) => match &mut request.operation {
                ClientOp::Put { value, .. } => *value = new,
                _ => return None,
            },
            (Command::Partition(sides), Revision::Sides(new)) => {
                self.origin.names = Rc::clone(now);
                *sides = new;
            }
            (Command::Invoke(request), Revision::Node(name)) => {
                request.via = Some(self.number_of(&name))
            }
            (command, Revision::Node(name)) => *command.only_node_mut()? = self.number_of(&name),
            (Command::Wait(length) | Command::Lag(_, Some(length)), Revision::Length(new)) => {
                *length = new
            }
            (Command::Link(rule), Revision::Length(new)) => rule.effect = LinkEffect::Delay(new),
            (Command::Skew(_, offset_us), Revision::Offset(new)) => *offset_us = new,
            (Command::Drift(_, us_per_day), Revision::Rate(new)) => *us_per_day = new,
            _ => return None,
        }
        if command != *self.command {
            self.origin.was_blocked &= command.request().is_some();
            self.command = Rc::new(command);
        }
        Some(())
    }
}

impl Story {
    /// Removes a step. If it acts on a message, all other steps on that message are removed too. Otherwise the message
    /// would stay held.
    pub fn remove(&mut self, id: StepId) -> Option<()> {
        let removed = self.steps.remove(self.index_of(id)?);
        if let Some(target) = removed.target() {
            self.steps.retain(|it| it.target().is_none_or(|it| !it.is_same(target)));
        }
        Some(())
    }

    /// Keeps the first `count` steps.
    pub fn truncate(&mut self, count: usize) {
        self.steps.truncate(count);
        self.end.start = Start::WHEN_QUIET;
    }

    pub fn retime(&mut self, id: StepId, timing: Timing) -> Option<()> {
        let at = self.index_of(id)?;
        if self.steps[at].timing()? == timing {
            return Some(());
        }
        self.steps[at].start = match timing {
            Timing::WhenQuiet => Start::WHEN_QUIET,
            Timing::RightAfter => Start::right_after(),
            Timing::During(delay) => Start::Timed(delay),
        };
        Some(())
    }

    /// Heals the network right before a step.
    pub fn heal_before(&mut self, id: StepId) -> Option<()> {
        let at = self.index_of(id)?;
        let step = &mut self.steps[at];
        let origin = Origin { was_blocked: false, ..step.origin.clone() };
        let at_once = match step.start {
            Start::Quiet(_) => Start::right_after(),
            _ => Start::Timed(SimDuration::ZERO),
        };
        let start = std::mem::replace(&mut step.start, at_once);
        self.insert(at, Command::Heal, origin, start);
        Some(())
    }

    fn insert(&mut self, at: usize, command: Command, origin: Origin, start: Start) {
        let id = self.new_id();
        self.steps.insert(at, RecordedStep { id, command: Rc::new(command), origin, start });
    }

    /// Skews a client's clock by `offset_us` from the start of the run. This replaces the client's other skew steps.
    /// `first` is the run's initial state.
    pub fn set_clock(&mut self, first: &World, client: ClientId, offset_us: i64) {
        let name = first.names().client(client);
        self.steps.retain(|step| {
            !matches!(*step.command, Command::Skew(Endpoint::Client(it), _) if step.origin.names.client(it) == name)
        });
        if offset_us != 0 {
            let origin = Recorder::of_script(self.preset).plain_origin(first, SimTime::ZERO);
            self.insert(
                0,
                Command::Skew(Endpoint::Client(client), offset_us),
                origin,
                Start::WHEN_QUIET,
            );
        }
    }
}

impl Target {
    pub(super) fn is_same(&self, other: &Self) -> bool {
        // The request tells a message apart in any run, but the ID only in one.
        let name = |it: &Self| (it.request.is_none().then_some(it.id), it.request, it.name);
        name(self) == name(other)
    }
}

/// Edits of the user's steps that depend on how those steps played out in `run`. Each returns a new `Story` and leaves
/// `self` unchanged.
impl PlayedStory {
    /// Returns how many of the story's steps have been played once the run's first `commands` commands are done.
    pub fn steps_before(&self, commands: usize) -> usize {
        let is_done = |(step, played): (&RecordedStep, &super::PlayedStep)| {
            step.target().is_none() && played.command.is_some_and(|it| it < commands)
        };
        let last =
            self.story.steps.iter().zip(&self.steps).rposition(is_done).map_or(0, |it| it + 1);
        let messages =
            self.steps[last..].iter().take_while(|it| it.command.is_some_and(|it| it < commands));
        last + messages.count()
    }

    pub fn revised(&self, run: &History, id: StepId, revision: Revision) -> Option<Story> {
        let (mut story, at) = (self.story.clone(), self.story.index_of(id)?);
        let step = &mut story.steps[at];
        let logged = self.steps[at].command.map(|it| &run.commands()[it]);
        if let Revision::Value(_) = revision {
            step.origin.basis = Basis::Nothing;
        }
        let world = logged.map_or_else(|| Rc::clone(run.edge_world()), |it| run.world_at(it.after));
        step.revise(revision, world.names())?;
        Some(story)
    }

    /// Returns a copy of these steps with the last step of `past` inserted at index `at`, and that step's ID. `past` is a
    /// copy of the run that continued differently.
    pub fn with_last_of(&self, past: &History, at: usize) -> Option<(Story, StepId)> {
        let (mut story, index) = (self.story.clone(), past.commands().len().checked_sub(1)?);
        let first = *commands_of_step(past.commands(), index).start();
        let (mut step, _) = Recorder::after(self, past, first).record(past, index, story.new_id());
        // The idle time so far belongs to the next step.
        if let Start::Quiet(_) = step.start {
            step.start = Start::WHEN_QUIET;
        }
        let id = step.id;
        story.steps.insert(at, step);
        Some((story, id))
    }

    /// Makes the steps within `time` wait only for replies, instead of for a quiet cluster. After a message is dropped or
    /// delayed, the cluster only becomes quiet once it has repaired the damage. A step that waited that long would never
    /// show the edit's effect.
    fn keep_pace(&self, story: &mut Story, run: &History, time: RangeInclusive<SimTime>) {
        for step in story.steps.iter_mut().filter(|it| matches!(it.start, Start::Quiet(_))) {
            let Some(index) = self.step(step.id).and_then(|it| it.command) else { continue };
            let Logged { after, at, .. } = run.commands()[index];
            if at > *time.start() && at <= *time.end() {
                step.start =
                    Recorder::after(self, run, index).after_replies(run, &run.world_at(after), at);
            }
        }
    }

    /// Returns a copy of the user's steps in which the message `finished` is dropped or delayed, as `fate` says. This
    /// replaces any earlier edit of that message.
    pub fn with_message(
        &self,
        run: &History,
        finished: &FinishedFlight<'_>,
        fate: &Fate,
    ) -> Option<Story> {
        let (mut story, id, catch) = (self.story.clone(), finished.flight.id, finished.catch(run)?);
        let done = |cursor: Cursor| run.commands().partition_point(|it| it.after < cursor);
        let recorder = Recorder::after(self, run, done(catch.cursor));
        let world = run.world_at(catch.cursor);
        let target = recorder.target(run, world.in_hand(id)?);
        let origin = |target| Origin {
            basis: Basis::Message(target),
            ..recorder.plain_origin(&world, catch.at)
        };
        let mut disturbed_until = catch.at + world.cluster().policy.request_timeout;
        if let Fate::After(event, milestone) = fate {
            let then = run.world_with_events(event + 1);
            disturbed_until = disturbed_until.max(then.now());
            let done = done(Cursor(then.steps()));
            let later = Recorder::after(self, run, done);
            let start = match milestone {
                Milestone::Arrival(racer) => Start::Behind(later.target(run, racer)),
                _ if then.is_manual() => Start::Scheduled {
                    overlaps: later.overlaps(&then),
                    distance: SimDuration::ZERO,
                },
                _ => Start::After { overlaps: later.overlaps(&then), gap: SimDuration::ZERO },
            };
            let held = origin(Target { can_catch_early: false, ..target.clone() });
            story.insert(self.steps_before(done), Command::Deliver(id), held, start);
        }
        let command = match fate {
            Fate::Dropped => Some(Command::Drop(id)),
            // Manual delivery holds it anyway, and its files have no such step.
            Fate::After(..) => (!world.is_manual()).then_some(Command::Handle(id, Handling::Hold)),
        };
        if let Some(command) = command {
            let start = Start::Timed(recorder.since_previous(catch.at));
            story.insert(self.steps_before(done(catch.cursor)), command, origin(target), start);
        }
        self.keep_pace(&mut story, run, catch.at..=disturbed_until);
        let is_overruled = |step: &RecordedStep| {
            let command = self.step(step.id).and_then(|it| it.command);
            command.is_some_and(|it| run.commands()[it].command.message() == Some(id))
        };
        story.steps.retain(|step| !is_overruled(step));
        Some(story)
    }
}
