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
mod moves;
mod name_lookup;
mod play;
mod record;
mod steer;
mod timing;
mod what_if;

pub(crate) use blocker::Blocker;
pub(crate) use carts::{CartChange, cart_of};
pub(crate) use compose::{Pace, cut_off_sides};
pub(crate) use edit::{Fate, Revision};
pub(crate) use finished::{FinishedFlight, Milestone};
pub(crate) use follow::LONG_GAP;
pub(crate) use moves::Direction;
pub(crate) use play::PlayedRun;
pub(crate) use record::{Author, Recorder, settled_by};
pub(crate) use timing::{
    REPLY_WAIT, Settling, Start, Timing, pending, sets_own_pace, until_quiet, with_replies,
};
pub(crate) use what_if::{Cues, Deviation, WhatIf};

use super::command::{Command, Seed};
use super::flight::{FlightId, MessageName};
use super::history::{Cursor, History, Logged};
use super::names::Names;
use super::setup::{Network, Setup};
use crate::dynamo::ids::OpId;
use crate::dynamo::policy::Policy;
use crate::sim::fill;
use crate::time::{SimDuration, SimTime};
use std::ops::RangeInclusive;
use std::rc::Rc;
use timing::End;

/// The most commands that a run can have and still be a story. Recording and replaying a longer run would take noticeable
/// time.
pub(crate) const STEPS_MAX: usize = 200;
/// The most simulation steps that a run can have and still be a story.
pub(crate) const EVENTS_MAX: u64 = 200_000;

/// A setup and the user's steps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Story {
    pub preset: &'static str,
    pub setup: Setup,
    steps: Vec<RecordedStep>,
    end: End,
    /// The cues, if this is a lecture scene. A cue is the part that one press plays. Empty otherwise.
    cues: Cues,
    next_id: StepId,
}

/// Identifies a step. It stays the same through all edits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct StepId(pub usize);

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct RecordedStep {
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
    /// How many nodes the ring had when the step was recorded.
    pub members: usize,
    /// The earlier step that this one depends on. That step supplies this one's context, sibling, request or backup.
    pub source: Option<StepId>,
    pub basis: Basis,
    /// Whether the step is a conditional put that expected the value its client last saw.
    pub expects_last_seen: bool,
    /// Whether the step was already blocked when it was recorded. If so, that's intended, and a replay doesn't skip or
    /// reroute the step.
    pub was_blocked: bool,
}

/// The extra data that a step needs in order to be replayed after an edit. Its command isn't enough, because that only
/// shows what the step did in one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Basis {
    Nothing,
    /// The items that a put adds and removes. The whole cart is computed when the step plays. A put without this writes
    /// exactly its value.
    Cart(CartChange),
    /// The initial values of the clients' own carts. A step that fills the store with many carts stores these first, unless
    /// they already exist.
    OwnCarts(Vec<Seed>),
    /// The network settings before the step. The step applies only the fields that it changed.
    Network(Box<Network>),
    /// Marks a get whose list of nodes to contact was already unusable when the step was recorded.
    UnfitContact,
    /// For a merge, how many versions its client held.
    Versions(usize),
    /// For a step that sets an initial value, all initial values of its key.
    Seeds(Vec<Seed>),
    /// For a step that restores a backup: when the backup was taken, measured from the start of the `source` step.
    Backup(SimDuration),
    Message(Target),
}

/// Identifies the message that a step acts on, as it was when the step was recorded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Target {
    pub id: FlightId,
    pub name: MessageName,
    pub op: Option<OpId>,
    /// The step that sent the client request behind this message.
    pub request: Option<StepId>,
    /// Whether a replay may act on the message before the replay gets to this step. That's safe if the message wasn't held,
    /// and no earlier message could be mistaken for it.
    pub can_catch_early: bool,
    /// Whether the step names the message's sender, receiver or both. Set only if the step was typed as text. Such a step
    /// applies to any message that matches.
    pub typed: Option<NamedEnds>,
}

/// Whether a step that the user typed names a message's sender, its receiver or both. In the step's [`MessageName`], the
/// field for an unnamed end is meaningless.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NamedEnds {
    Sender,
    Receiver,
    Both,
}

/// A story, with what happened at each step in one run.
#[derive(Clone, Debug)]
pub(crate) struct PlayedStory {
    pub story: Story,
    /// What happened when each step was played, in the order of the steps.
    pub steps: Vec<PlayedStep>,
    /// How many commands the run has.
    pub commands: usize,
    /// When the story ended. That can be after the last event, if the last step waited for the cluster to recover.
    pub ends_at: SimTime,
    /// Where each cue of a lecture scene is in the run, followed by where the scene ends. A cue is the part that one press
    /// plays.
    pub stops: Vec<Stop>,
    pub deviations: Vec<Deviation>,
    /// The total time spent waiting for the cluster to recover after the user ended an outage in a what-if run, such as by
    /// a restart or a heal.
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

/// A position in a run: a time, and a cursor that identifies the simulation step. It needs both, because many steps can
/// share a time, and time passes between steps.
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
        steps: Vec<RecordedStep>,
        next_id: StepId,
    ) -> Self {
        Self { steps, next_id, ..Self::empty(preset, setup) }
    }

    pub fn steps(&self) -> &[RecordedStep] {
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

impl RecordedStep {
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
    /// Returns true if these editable steps can be rebuilt from a scenario file's script alone.
    pub fn is_guessable(&self) -> bool {
        self.steps.iter().all(|it| it.is_guessable)
    }

    /// Returns a step ID for a command that was added to the run after the last listed step. `command` is its index among
    /// the run's commands.
    pub fn id_of_later(&self, command: usize) -> StepId {
        StepId(self.story.next_id.0 + command - self.commands)
    }

    /// Returns the step that became the run's command at `index`.
    pub fn step_of_command(&self, index: usize) -> Option<&RecordedStep> {
        self.iter().find(|it| it.1.command == Some(index)).map(|it| it.0)
    }

    pub fn step(&self, id: StepId) -> Option<PlayedStep> {
        self.steps.get(self.story.index_of(id)?).copied()
    }

    /// Lists each step together with what happened when it was played.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (&RecordedStep, &PlayedStep)> {
        self.story.steps.iter().zip(&self.steps)
    }
}

/// Returns the index range of the commands that make up the step that begins at index `first`. The last command in the
/// range represents the step. Storing carts is the only press that takes several.
pub(crate) fn step_from(commands: &[Logged], first: usize) -> RangeInclusive<usize> {
    let own = commands[first..].iter().take_while(|it| fill::is_own_cart(&it.command)).count();
    let is_fill =
        |it: &Logged| matches!(*it.command, Command::Fill(_)) && it.at == commands[first].at;
    first..=if commands.get(first + own).is_some_and(is_fill) { first + own } else { first }
}

/// Returns the index range of the commands of the step that ends at `last`.
pub(crate) fn commands_of_step(commands: &[Logged], last: usize) -> RangeInclusive<usize> {
    let earlier = (0..last).rev().take_while(|first| *step_from(commands, *first).end() == last);
    earlier.last().unwrap_or(last)..=last
}
