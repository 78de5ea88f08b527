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

/// The most commands in a run that is treated as a story. Recording and replaying a longer one would take noticeable
/// time.
pub(crate) const STEPS_MAX: usize = 200;
/// The most simulation steps in a run that is treated as a story.
pub(crate) const EVENTS_MAX: u64 = 200_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Story {
    pub preset: &'static str,
    pub setup: Setup,
    steps: Vec<Step>,
    end: End,
    /// The cues of a lecture's scene. Empty for any other story.
    cues: Cues,
    next_id: StepId,
}

/// Identifies a step. It stays the same through all edits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct StepId(pub usize);

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Step {
    pub id: StepId,
    /// The step's command. Its node and client IDs refer to `origin.names`.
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
    /// The earlier step that this one builds on, for its context, its sibling, its request or its backup.
    pub source: Option<StepId>,
    pub basis: Basis,
    /// Whether the step is a conditional put whose expected value was the one that its client last saw.
    pub expects_last_seen: bool,
    /// Whether something already blocked the step when it was recorded. If so, being blocked is part of the story, and a
    /// replay doesn't skip or reroute the step.
    pub was_blocked: bool,
}

/// What a step needs to remember besides its command. The command only shows what the step did in one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Basis {
    Nothing,
    /// The items that a put adds and removes. The whole cart is computed when the step plays. A put without this writes
    /// exactly its value.
    Cart(CartChange),
    /// The initial values of the clients' own carts. A fill step stores them first, unless they already exist when it
    /// plays.
    OwnCarts(Vec<Seed>),
    /// The network settings before the step. The step applies only the fields that it changed.
    Network(Box<Network>),
    /// Marks a get whose list of nodes to contact was already unusable when the step was recorded.
    UnfitContact,
    /// For a merge, how many versions its client held.
    Versions(usize),
    /// For a step that sets an initial value, all initial values of its key.
    Seeds(Vec<Seed>),
    /// For a restore, how long after the start of the `source` step its backup was taken.
    Backup(SimDuration),
    Message(Target),
}

/// The message that a step acts on, in the run that the step was recorded in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Target {
    pub id: FlightId,
    pub name: MessageName,
    pub op: Option<OpId>,
    /// The step that made the request which this message belongs to.
    pub request: Option<StepId>,
    /// Whether a replay may act on the message before it reaches this step. That's safe if the message wasn't held, and no
    /// earlier message could be mistaken for it.
    pub can_catch_early: bool,
    /// Whether the step names the message's sender, receiver or both. Set only if the step was typed as text, in which case
    /// it applies to any message that fits.
    pub typed: Option<NamedEnds>,
}

/// Which ends of a message a typed step names. An end that it doesn't name is meaningless in its [`MessageName`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NamedEnds {
    Sender,
    Receiver,
    Both,
}

/// A story, and how each of its steps played in one run.
#[derive(Clone, Debug)]
pub(crate) struct PlayedStory {
    pub story: Story,
    /// How each of the story's steps played, in the same order.
    pub steps: Vec<PlayedStep>,
    /// How many commands the run has.
    pub commands: usize,
    /// When the story ended. That can be after the last event, if it ended with a wait for the cluster to recover.
    pub ends_at: SimTime,
    /// The position in the run at each cue of a lecture's scene, followed by the position at the scene's end.
    pub stops: Vec<Stop>,
    pub deviations: Vec<Deviation>,
    /// The total time spent waiting for the cluster to recover after what-ifs that end an outage, such as restarts and
    /// heals.
    pub recovery: SimDuration,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct PlayedStep {
    /// The step's index among the run's commands. `None` if the step was skipped.
    pub command: Option<usize>,
    pub op: Option<OpId>,
    pub blocker: Option<Blocker>,
    /// Whether this step can be rebuilt from its command alone, so that a file needn't save it. False if in doubt.
    pub is_guessable: bool,
}

/// A position in a run. It needs both a time and a cursor, because many simulation steps can share a time, and time
/// passes between them.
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
    /// Creates a story from these steps. `next_id` must be above every ID that the steps have or refer to.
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
    /// Returns true if this story can be rebuilt from a file's script alone.
    pub fn is_guessable(&self) -> bool {
        self.steps.iter().all(|it| it.is_guessable)
    }

    /// Returns a step ID for a command that was added to the run after the story's last step. `command` is its index among
    /// the run's commands.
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

    /// Lists each step with how it played.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (&Step, &PlayedStep)> {
        self.story.steps.iter().zip(&self.steps)
    }
}
