//! A run as a story: a setup, and steps that don't depend on the run they were recorded in. A step names the requests
//! that it builds on, and says what it waits for, so it still means the same after the steps before it have changed.
//!
//! [`PlayedStory::of`] records a run, the methods in `edit` change its story, and [`Story::play`] makes a new run.

mod carts;
mod cast;
mod compose;
mod edit;
mod finished;
mod hindrance;
mod play;
mod record;
mod steer;
mod timing;
mod what_if;

pub(crate) use carts::cart_of;
pub(crate) use compose::Pace;
pub(crate) use edit::{Direction, Fate, Revision};
pub(crate) use finished::{FinishedFlight, Milestone};
pub(crate) use hindrance::Hindrance;
pub(crate) use record::Recorder;
pub(crate) use timing::{Timing, with_replies};
pub(crate) use what_if::{Cues, Deviation, WhatIf};

use super::command::{Command, Seed};
use super::flight::Flight;
use super::history::{Cursor, History, Logged};
use super::names::Names;
use super::setup::Setup;
use crate::dynamo::ids::OpId;
use crate::dynamo::node::Cluster;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;
use timing::{End, Start};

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
    start: Start,
}

/// The circumstances in which a step was recorded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Origin {
    pub at: SimTime,
    pub preset: &'static str,
    pub names: Rc<Names>,
    pub cluster: Rc<Cluster>,
    /// The step that gave this one its context, its sibling, its request or its backup.
    pub source: Option<StepId>,
    pub basis: Basis,
    /// Whether a conditional put expected what its client last saw.
    pub expects_last_seen: bool,
    /// What was in the way even then is part of the story.
    pub was_hindered: bool,
}

/// What a step built on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Basis {
    Nothing,
    /// The cart that a put changed.
    Cart(Vec<Rc<str>>),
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
    pub flight: Rc<Flight>,
    /// The step whose request it belongs to.
    pub request: Option<StepId>,
    /// Whether it travels by itself, and no earlier message could be mistaken for it.
    pub can_catch_early: bool,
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
    pub hindrance: Option<Hindrance>,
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
    pub fn steps(&self) -> &[Step] {
        &self.steps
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
}

impl PlayedStory {
    /// Returns the ID that recording gives to a command which the user added after the story was played.
    pub fn id_of_later(played: Option<&Self>, command: usize) -> StepId {
        let (first, known) = played.map_or((0, 0), |it| (it.story.next_id.0, it.commands));
        StepId(first + command - known)
    }

    pub fn step(&self, id: StepId) -> Option<PlayedStep> {
        self.steps.get(self.story.index_of(id)?).copied()
    }

    /// Lists each step with what became of it.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (&Step, &PlayedStep)> {
        self.story.steps.iter().zip(&self.steps)
    }
}
