//! A scene's cues, and the lecturer's changes that apply before them.

use super::play::Player;
use super::timing::WAIT_STEPS_MAX;
use super::{Blocker, PlayedStory, RecordedStep, StepId, Stop, Story};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::sim::command::{Area, Command, Named};
use crate::sim::history::{History, Logged};
use crate::sim::world::RECOVERY_MAX;
use crate::sort::Sorted;
use std::rc::Rc;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Cues {
    /// The first step of each cue. A cue is the part of a lecture's scene that one press plays.
    pub(super) all: Vec<StepId>,
    pub(super) what_ifs: Vec<WhatIf>,
}

/// A command that a lecturer adds to a scene, to see how the outcome changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct WhatIf {
    /// The index of a cue. This added command runs just before that cue.
    cue: usize,
    command: Rc<Command>,
    /// How many nodes must exist before the command applies. The command may name a node that joins later in the story.
    nodes: usize,
    /// The clock that this command sets, if the scene's own setup sets it too. The command then takes that step's place,
    /// because the scene's question is about timestamps that the clock has already given.
    replaced_clock: Option<Endpoint>,
}

/// A command that couldn't run as written. It's either a step of a lecture's scene, or a what-if that the lecturer added.
#[derive(Clone, Debug)]
pub(crate) struct Deviation {
    /// The scene's last pause before the command that deviated, as an index into `PlayedStory::stops`.
    pub stop: usize,
    pub command: Rc<Command>,
    pub blocker: Blocker,
}

impl WhatIf {
    /// Returns true if a lecturer can add the command to a prepared scene, as a what-if. Requests don't qualify, nor do
    /// commands that belong to one moment or message.
    pub fn can_be(command: &Command) -> bool {
        !matches!(command.area(), Area::Request | Area::Delivery | Area::Time)
            && !matches!(command, Command::Restore(_))
    }

    fn new(cue: usize, run: &History, logged: &Logged) -> Self {
        let all = run.world_at(logged.after).hosts().len();
        let mut command = Command::clone(&logged.command);
        let up_to = |node: &NodeId| usize::from(node.0) + 1;
        let nodes = match (&*logged.command, command.area(), command.named_mut()) {
            (Command::Set(policy), ..) => all.min(policy.quorum.n.into()),
            (_, Area::Health, Named::Nodes(nodes)) => nodes.iter().map(up_to).max().unwrap_or(0),
            (_, Area::Clock, Named::End(Endpoint::Node(node))) => up_to(node),
            (_, Area::Network | Area::Traffic | Area::Clock, _) => 0,
            _ => all,
        };
        Self { cue, command: Rc::clone(&logged.command), nodes, replaced_clock: None }
    }

    /// Returns true if this added command makes `other` pointless: both set the whole policy, and are due at the same
    /// moment.
    fn overrides(&self, other: &Self) -> bool {
        (self.cue, self.nodes) == (other.cue, other.nodes)
            && matches!((&*self.command, &*other.command), (Command::Set(_), Command::Set(_)))
    }
}

impl Cues {
    pub(super) fn overrules(&self, step: &RecordedStep) -> bool {
        matches!(*step.command, Command::Skew(clock, _) if self.what_ifs.iter().any(|it| it.replaced_clock == Some(clock)))
    }
}

impl PlayedStory {
    /// Returns these steps with a cue at each of `stops`. At a cue, a lecture's scene waits for the lecturer's next press.
    /// The last stop is the run's end, and gets no cue.
    pub fn with_cues(&self, run: &History, stops: &[Stop]) -> Story {
        let first_step = |stop: &Stop| {
            let done = run.commands().partition_point(|it| it.after < stop.cursor);
            self.iter().find(|it| it.1.command.is_some_and(|index| index >= done)).map(|it| it.0.id)
        };
        let mut story = self.story.clone();
        story.cues.all = stops.iter().rev().skip(1).rev().filter_map(first_step).collect();
        story
    }
}

impl Story {
    /// Adds `commands` from `run` to a lecture's scene, to run just before `cue` (the part that one press plays). Commands
    /// that were added at a later cue move up to `cue` too, except a clock's setting, whose offset belongs to its moment.
    pub fn add_what_ifs(&mut self, cue: usize, run: &History, commands: &[Logged]) {
        for earlier in &mut self.cues.what_ifs {
            if !matches!(*earlier.command, Command::Skew(..)) {
                earlier.cue = earlier.cue.min(cue);
            }
        }
        for logged in commands.iter().filter(|it| WhatIf::can_be(&it.command)) {
            let replaced_clock = self.clock_of_setup(&logged.command);
            let new = WhatIf { replaced_clock, ..WhatIf::new(cue, run, logged) };
            self.cues.what_ifs.pop_if(|last| new.overrides(last));
            self.cues.what_ifs.push(new);
        }
        self.cues.what_ifs.order_by_key(|it| it.cue);
    }

    /// Returns the clock that `command` sets, if a step before the first cue sets it too, and no step makes it drift.
    fn clock_of_setup(&self, command: &Command) -> Option<Endpoint> {
        let Command::Skew(clock, _) = *command else { return None };
        let mut setup = self.steps.iter().take_while(|it| self.cues.all.first() != Some(&it.id));
        let is_set = setup.any(|it| matches!(*it.command, Command::Skew(of, _) if of == clock));
        let drifts =
            self.steps.iter().any(|it| matches!(*it.command, Command::Drift(of, _) if of == clock));
        if is_set && !drifts { Some(clock) } else { None }
    }

    /// Lists the commands that the lecturer has added.
    pub fn what_ifs(&self) -> impl Iterator<Item = &Command> {
        self.cues.what_ifs.iter().map(|it| &*it.command)
    }

    /// Lists the clocks whose setting in the scene's setup the lecturer has replaced.
    pub fn replaced_clocks(&self) -> Vec<Endpoint> {
        self.cues.what_ifs.iter().filter_map(|it| it.replaced_clock).collect()
    }
}

impl Player<'_> {
    /// Applies the clock settings that replace the scene's own, before its first step. A change that needs a node that
    /// hasn't joined yet keeps waiting.
    pub fn set_clocks(&mut self) {
        let nodes = self.history.world().hosts().len();
        let is_due = |it: &mut WhatIf| it.replaced_clock.is_some() && it.nodes <= nodes;
        for what_if in self.waiting.extract_if(.., is_due) {
            self.history.act(self.now, Command::clone(&what_if.command));
        }
    }

    /// Handles the start of a cue, if `step` begins one. It applies the lecturer's added commands that are due before that
    /// cue, and records a stop to wait at.
    pub fn pass_cues(&mut self, step: StepId) {
        for _ in self.story.cues.all.iter().filter(|it| **it == step) {
            self.apply_due(self.played.stops.len());
            self.played.stops.push(Stop { at: self.now, cursor: self.history.cursor() });
        }
    }

    /// Applies the what-ifs (commands that a lecturer added to a scene) that were waiting for a node to join.
    pub fn apply_what_ifs(&mut self) {
        if let Some(cue) = self.played.stops.len().checked_sub(1) {
            self.apply_due(cue);
        }
    }

    pub fn apply_due(&mut self, cue: usize) {
        while self
            .waiting
            .first()
            .is_some_and(|it| it.cue <= cue && it.nodes <= self.history.world().hosts().len())
        {
            let command = self.waiting.remove(0).command;
            let played = match *command {
                Command::Set(_) => self.act(Command::clone(&command), None),
                _ => self.attempt(Command::clone(&command)),
            };
            match played.blocker {
                Some(blocker) => {
                    self.played.deviations.push(Deviation { stop: cue, command, blocker })
                }
                None if command.ends_outage() => self.recover(),
                None => {}
            }
        }
    }

    pub fn note_deviation(&mut self, command: &Rc<Command>, blocker: Option<Blocker>) {
        // A setting that a what-if has made already needs no remark.
        let is_news = |it: &Blocker| *it != Blocker::Done || !matches!(**command, Command::Set(_));
        if let Some((stop, blocker)) =
            self.played.stops.len().checked_sub(1).zip(blocker.filter(is_news))
        {
            self.played.deviations.push(Deviation { stop, command: Rc::clone(command), blocker });
        }
    }

    /// Lets time pass until the cluster has recovered from the outage that has just ended.
    fn recover(&mut self) {
        let (since, limit) = (self.now, self.now + RECOVERY_MAX);
        for _ in 0..WAIT_STEPS_MAX {
            let world = self.history.world();
            if !(world.may_wait_for_recovery() && world.is_recovering(since, self.now))
                || self.now >= limit
            {
                break;
            }
            let look = world.next_trial(self.now).map_or(limit, |trial| trial.min(limit));
            if self.history.next_at().is_none_or(|next| next > look) {
                self.now = look;
            } else if !self.step() {
                break;
            }
        }
        self.played.recovery = self.played.recovery + self.now.since(since);
        self.previous = self.now;
    }

    /// Records the run's end as the last stop. A stop is where a lecture's scene waits for the next press. Any stop after
    /// the end is moved back to the end.
    pub fn end_cues(&mut self) {
        let end = Stop::at_edge(&self.history);
        self.played.stops.iter_mut().for_each(|stop| *stop = end.min(*stop));
        self.played.stops.push(end);
    }
}
