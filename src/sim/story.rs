//! A run as a story: a setup, and steps that don't depend on the run they were recorded in. A step names the requests
//! that it builds on, and says what it waits for, so it still means the same after the steps before it have changed.
//!
//! [`PlayedStory::record`] records a run, the methods in `edit` change its story, and [`Story::play`] makes a new run.

mod blocker;
mod carts;
mod compose;
mod edit;
mod finished;
mod follow;
mod name_lookup;
mod play;
mod press;
mod record;
mod steer;
mod timing;
mod what_if;

pub(crate) use blocker::Blocker;
pub(crate) use carts::{CartChange, cart_of};
pub(crate) use compose::{Pace, cut_off_sides};
pub(crate) use edit::{Direction, Fate, Revision};
pub(crate) use finished::{FinishedFlight, Milestone};
pub(crate) use follow::LONG_GAP;
pub(crate) use press::{commands_of_step, step_from};
pub(crate) use record::{Author, Recorder};
pub(crate) use timing::{Start, Timing, with_replies};
pub(crate) use what_if::{Cues, Deviation, WhatIf};

use super::command::{Command, Seed};
use super::flight::{FlightId, MessageName};
use super::history::{Cursor, History, Logged};
use super::names::Names;
use super::setup::{Network, Setup};
use crate::dynamo::ids::OpId;
use crate::dynamo::policy::Policy;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;
use timing::End;

/// A run with more commands isn't treated as a story, because recording and replaying it would take noticeable time.
pub(crate) const STEPS_MAX: usize = 200;
/// Nor is a run with more of the simulator's steps.
pub(crate) const EVENTS_MAX: u64 = 200_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Story {
    pub preset: &'static str,
    pub setup: Setup,
    steps: Vec<Step>,
    end: End,
    /// Empty unless the story is a scene's.
    cues: Cues,
    next_id: StepId,
}

/// It stays with its step through all edits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct StepId(pub usize);

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Step {
    pub id: StepId,
    /// Its nodes and clients are numbered as in the origin's names.
    pub command: Rc<Command>,
    pub origin: Origin,
    pub start: Start,
}

/// The circumstances in which a step was recorded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Origin {
    pub at: SimTime,
    pub preset: &'static str,
    pub names: Rc<Names>,
    pub policy: Rc<Policy>,
    /// How many nodes the ring had.
    pub members: usize,
    /// The step that gave this one its context, its sibling, its request or its backup.
    pub source: Option<StepId>,
    pub basis: Basis,
    /// Whether a conditional put expected what its client last saw.
    pub expects_last_seen: bool,
    /// What was in the way even then is part of the story.
    pub was_blocked: bool,
}

/// What a step holds besides its command, which is only what it came to in one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Basis {
    Nothing,
    /// Playing decides the whole cart. A put without this holds exactly its value.
    Cart(CartChange),
    /// The clients' own carts, which a fill stores first unless they exist by then.
    OwnCarts(Vec<Seed>),
    /// The network before the step. The step holds only the fields that it changed.
    Network(Box<Network>),
    /// A get named nodes that couldn't serve it even then.
    UnfitContact,
    /// How many versions a merge's client held.
    Versions(usize),
    /// All initial values of the key.
    Seeds(Vec<Seed>),
    /// How long after the source's start a backup was taken.
    Backup(SimDuration),
    Message(Target),
}

/// A message of the run that a step was recorded in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Target {
    pub id: FlightId,
    pub name: MessageName,
    pub op: Option<OpId>,
    /// The step whose request it belongs to.
    pub request: Option<StepId>,
    /// Whether it travels by itself, and no earlier message could be mistaken for it.
    pub can_catch_early: bool,
    /// Set if the step was typed, and so means any message that fits its words.
    pub typed: Option<NamedEnds>,
}

/// The ends of a message that its typed step names. The other end of its [`MessageName`] means nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NamedEnds {
    Sender,
    Receiver,
    Both,
}

/// A story, and what became of its steps in one run.
#[derive(Clone, Debug)]
pub(crate) struct PlayedStory {
    pub story: Story,
    /// One for each of the story's steps.
    pub steps: Vec<PlayedStep>,
    /// How many commands the run has.
    pub commands: usize,
    /// The end of a recovery can come after the last event.
    pub ends_at: SimTime,
    /// One for each of a scene's cues, and the end.
    pub stops: Vec<Stop>,
    pub deviations: Vec<Deviation>,
    /// The time that passed after a what-if's restarts and heals, until the cluster had recovered.
    pub recovery: SimDuration,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct PlayedStep {
    /// Its index among the run's commands, unless it was skipped.
    pub command: Option<usize>,
    pub op: Option<OpId>,
    pub blocker: Option<Blocker>,
    /// Whether a file's command alone gives this step again. False where in doubt.
    pub is_guessable: bool,
}

/// A position in a run. Many steps can share a time, and time passes between steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Stop {
    pub at: SimTime,
    pub cursor: Cursor,
}

impl Stop {
    pub fn before(logged: &Logged) -> Self {
        Self { at: logged.at, cursor: logged.after }
    }

    pub fn at_edge(run: &History) -> Self {
        Self { at: run.edge_world().now(), cursor: run.edge() }
    }
}

impl Story {
    /// `next_id` must be above every ID that the steps have or name.
    pub fn of_steps(
        preset: &'static str,
        setup: &Setup,
        steps: Vec<Step>,
        next_id: StepId,
    ) -> Self {
        Self { steps, next_id, ..Self::empty(preset, setup) }
    }

    pub fn steps(&self) -> &[Step] {
        &self.steps
    }

    /// Returns the ID that the next new step gets.
    pub fn next_id(&self) -> StepId {
        self.next_id
    }

    pub fn index_of(&self, id: StepId) -> Option<usize> {
        self.steps.iter().position(|step| step.id == id)
    }

    fn new_id(&mut self) -> StepId {
        let next = StepId(self.next_id.0 + 1);
        std::mem::replace(&mut self.next_id, next)
    }
}

impl Step {
    /// Returns the message that the step acts on.
    pub fn target(&self) -> Option<&Target> {
        if let Basis::Message(target) = &self.origin.basis { Some(target) } else { None }
    }

    pub fn message(&self) -> Option<MessageName> {
        self.target().map(|it| it.name)
    }

    pub fn cart_change(&self) -> Option<&CartChange> {
        if let Basis::Cart(change) = &self.origin.basis { Some(change) } else { None }
    }
}

impl PlayedStory {
    /// Returns true if a file's script alone gives this story again.
    pub fn is_guessable(&self) -> bool {
        self.steps.iter().all(|it| it.is_guessable)
    }

    /// Returns an ID for a command that the story doesn't cover.
    pub fn id_of_later(&self, command: usize) -> StepId {
        StepId(self.story.next_id.0 + command - self.commands)
    }

    /// Returns the step that became the run's command at `index`.
    pub fn step_of_command(&self, index: usize) -> Option<&Step> {
        self.iter().find(|it| it.1.command == Some(index)).map(|it| it.0)
    }

    pub fn step(&self, id: StepId) -> Option<PlayedStep> {
        self.steps.get(self.story.index_of(id)?).copied()
    }

    /// Lists each step with what became of it.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (&Step, &PlayedStep)> {
        self.story.steps.iter().zip(&self.steps)
    }
}
