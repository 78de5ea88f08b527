//! One branch of a run. It stores its commands and trace, and can replay to any step.

use super::checkpoints::{self, Checkpoints};
use super::{BranchId, Cursor, Logged};
use crate::sim::thin::RECENT_EVENTS;
use crate::sim::trace::{Trace, TraceEvent, place};
use crate::sim::traffic::Watch;
use crate::sim::world::World;
use crate::time::SimTime;
use std::cell::RefCell;
use std::rc::Rc;

#[derive(Debug)]
pub(super) struct Branch {
    pub id: BranchId,
    /// The branch at the root of this one's ancestry. A root was played from the start of the run, not forked from another
    /// branch. Branches with the same root share their setup.
    pub root: BranchId,
    pub name: Rc<str>,
    /// Whether to keep the branch even if it adds nothing to its parent.
    pub is_kept: bool,
    /// Whether the user chose the branch's name.
    pub is_named: bool,
    /// The branch that this one forked from, if it still exists.
    pub parent: Option<BranchId>,
    pub forked_at: SimTime,
    /// The point at which this branch forked from its parent. The first `inherited` commands come before that point.
    pub forked: Cursor,
    pub inherited: usize,
    pub commands: Vec<Logged>,
    pub steps: u64,
    pub last_at: SimTime,
    pub checkpoints: Checkpoints,
    pub trace: Trace,
    /// The branch's latest world, cached while the cursor is elsewhere.
    pub edge: Option<Rc<World>>,
    /// The world that the last replay ended at. Readers walk forward, so the next one is usually a few steps on.
    pub replayed: RefCell<Option<Rc<World>>>,
    /// The number of trace events already included in the memory estimate.
    counted: usize,
}

impl Branch {
    pub fn new(world: &Rc<World>) -> Self {
        Self {
            id: BranchId(0),
            root: BranchId(0),
            name: Rc::from(""),
            is_kept: true,
            is_named: false,
            parent: None,
            forked_at: SimTime::ZERO,
            forked: Cursor(0),
            inherited: 0,
            commands: Vec::new(),
            steps: 0,
            last_at: SimTime::ZERO,
            checkpoints: Checkpoints::new(world),
            trace: Trace::new(),
            edge: None,
            replayed: RefCell::default(),
            counted: 0,
        }
    }

    /// Forks at `here`. Returns the new branch and the size of its trace in bytes.
    pub fn fork(&self, id: BranchId, here: &World) -> (Self, u64) {
        let commands = self.commands.iter().take_while(|logged| logged.after.0 < here.steps());
        let commands: Vec<Logged> = commands.cloned().collect();
        let trace = self.trace_up_to(here);
        let fork = Self {
            id,
            root: self.root,
            name: Rc::from(""),
            is_kept: false,
            is_named: false,
            parent: Some(self.id),
            forked_at: here.now(),
            forked: Cursor(here.steps()),
            inherited: commands.len(),
            commands,
            steps: here.steps(),
            last_at: here.now(),
            checkpoints: self.checkpoints.up_to(here.steps()),
            counted: trace.events().len(),
            trace,
            edge: None,
            replayed: RefCell::default(),
        };
        let bytes = fork.bytes_of_trace();
        (fork, bytes)
    }

    /// Returns true if the branch adds nothing to its parent and can be removed.
    pub fn is_redundant(&self) -> bool {
        self.parent.is_some() && !self.is_kept && self.steps == self.forked.0
    }

    /// Returns true if the branch forked from `parent` at `forked` and has no new commands.
    pub fn is_unchanged_fork(&self, parent: BranchId, forked: Cursor) -> bool {
        self.parent == Some(parent)
            && self.forked == forked
            && self.commands.len() == self.inherited
    }

    fn bytes_of_trace(&self) -> u64 {
        self.trace.events().iter().map(TraceEvent::bytes).sum()
    }

    /// Estimates the bytes that deleting the branch would free.
    pub fn unshared_bytes(&self) -> u64 {
        self.bytes_of_trace() + self.checkpoints.unshared_bytes()
    }

    /// Returns the trace up to `here`. If old events were dropped from that part, it replays from the last checkpoint
    /// before `here`. The trace's fingerprint needs every event.
    fn trace_up_to(&self, here: &World) -> Trace {
        let up_to = |number: u32| {
            let events = self.trace.events();
            events[..place(events, number)].to_vec()
        };
        if here.trace_length() >= self.trace.whole_from() {
            return Trace::from_events(up_to(here.trace_length()), self.trace.summary.clone());
        }
        let from = self.checkpoints.last_with(|world| world.steps() <= here.steps());
        let mut world = Rc::clone(&from.world);
        let summary = from.before.as_deref().cloned().unwrap_or_default();
        let mut trace = Trace::from_events(up_to(world.trace_length()), summary);
        self.replay(&mut world, &mut trace, |world, _| world.steps() < here.steps());
        trace
    }

    /// Records that the branch advanced one step, to `here`. Returns the estimated memory that the step added, in bytes.
    pub fn advanced(&mut self, here: &Rc<World>) -> u64 {
        self.steps = here.steps();
        self.last_at = here.now();
        let news = &self.trace.events()[self.counted..];
        let mut bytes = news.iter().map(TraceEvent::bytes).sum();
        self.counted = self.trace.events().len();
        if self.steps.is_multiple_of(checkpoints::steps_between(here)) {
            bytes += self.checkpoints.push(here);
        }
        bytes
    }

    /// Returns true if enough events or checkpoints have accumulated to thin the older ones.
    pub fn is_due(&self, checkpoint_budget: u64) -> bool {
        if !self.checkpoints.ends_at(self.steps) {
            return false;
        }
        let events = self.checkpoints.newest_trace_length().saturating_sub(self.trace.whole_from());
        events >= 2 * RECENT_EVENTS || self.checkpoints.recent_bytes() > checkpoint_budget
    }

    /// Thins all but the newest events and checkpoints. Returns the bytes to subtract from the run's memory estimate, and
    /// the bytes to add to it.
    pub fn age(&mut self, checkpoint_budget: u64) -> (u64, u64) {
        let from = self.trace.whole_from();
        let is_large = self.checkpoints.recent_bytes() > checkpoint_budget;
        let recent = self.checkpoints.recent();
        let newest = recent.last().map_or(0, |one| one.world.trace_length());
        let is_old = |events: u32| events + RECENT_EVENTS <= newest;
        let mut more = recent.partition_point(|one| is_old(one.world.trace_length()));
        if is_large {
            more = more.max(recent.len().div_ceil(2));
        }
        for one in &mut recent[..more] {
            self.trace.sum_up(one.world.trace_length());
            one.before = Some(Rc::new(self.trace.summary.clone()));
        }
        let freed = self.trace.thin(from);
        self.counted = self.trace.events().len();
        let (before, after) = self.checkpoints.age(more, checkpoint_budget);
        (before + freed, after)
    }

    /// Returns the world at `to`, replaying from the nearest earlier checkpoint or from `here`.
    pub fn world_at(&self, to: Cursor, here: &Rc<World>) -> Rc<World> {
        self.world_with(here, |world| world.steps() <= to.0, |world, _| world.steps() < to.0)
    }

    /// Returns the world as of time `to`.
    pub fn world_at_time(&self, to: SimTime, here: &Rc<World>) -> Rc<World> {
        self.world_with(here, |world| world.now() <= to, |_, next| next <= to)
    }

    /// Returns the world just after `event`.
    pub fn world_after(&self, event: u32, here: &Rc<World>) -> Rc<World> {
        let comes = |world: &World| world.trace_length() <= event;
        self.world_with(here, comes, |world, _| comes(world))
    }

    /// Starts at the last snapshot that satisfies `is_before` and replays while `keep_going` holds.
    fn world_with(
        &self,
        here: &Rc<World>,
        is_before: impl Fn(&World) -> bool,
        keep_going: impl Fn(&World, SimTime) -> bool,
    ) -> Rc<World> {
        let nearest = &self.checkpoints.last_with(&is_before).world;
        let nearest =
            if is_before(here) && here.steps() >= nearest.steps() { here } else { nearest };
        let replayed =
            self.replayed.take().filter(|it| is_before(it) && it.steps() > nearest.steps());
        let mut world = replayed.unwrap_or_else(|| Rc::clone(nearest));
        self.replay(&mut world, &mut Trace::muted(), keep_going);
        if !Rc::ptr_eq(&world, nearest) {
            self.replayed.replace(Some(Rc::clone(&world)));
        }
        world
    }

    /// Advances `world` by replaying the branch's next step.
    pub fn step_again(&self, world: &mut Rc<World>) {
        let steps = world.steps();
        self.replay(world, &mut Trace::muted(), |world, _| world.steps() == steps);
    }

    /// Replays the branch up to `until`, to collect the events of the shoppers' visits that `watch` follows. The replay
    /// starts before the first of those visits. Returns the updated `watch` and the events.
    pub fn replay_watching(&self, watch: Watch, until: SimTime) -> (Watch, Vec<TraceEvent>) {
        let is_before =
            |world: &World| world.shop().is_none_or(|it| it.begun() <= watch.first_visit);
        let mut world = Rc::clone(&self.checkpoints.last_with(is_before).world);
        let mut trace = Trace::muted().watching(Some(watch.clone()));
        self.replay(&mut world, &mut trace, |_, next| next <= until);
        (trace.watch().cloned().unwrap_or(watch), trace.events)
    }

    /// Returns the time of the step after `world`, or `None` if `world` is at the branch's end.
    pub fn next_at(&self, world: &World) -> Option<SimTime> {
        let next = self.commands.partition_point(|logged| logged.after.0 < world.steps());
        self.next_of(world, self.commands.get(next))
    }

    fn next_of(&self, world: &World, command: Option<&Logged>) -> Option<SimTime> {
        if world.steps() >= self.steps {
            return None;
        }
        match command.filter(|logged| logged.after.0 == world.steps()) {
            Some(logged) => Some(logged.at),
            None => world.next_event_at().map(|at| at.max(world.now())),
        }
    }

    /// Replays steps while `keep_going` returns true for the current world and the next step's time.
    fn replay(
        &self,
        world: &mut Rc<World>,
        trace: &mut Trace,
        keep_going: impl Fn(&World, SimTime) -> bool,
    ) {
        let first = self.commands.partition_point(|logged| logged.after.0 < world.steps());
        let mut commands = self.commands[first..].iter().peekable();
        while let Some(next) = self.next_of(world, commands.peek().copied()) {
            if !keep_going(world, next) {
                return;
            }
            let world = Rc::make_mut(world);
            match commands.next_if(|logged| logged.after.0 == world.steps()) {
                Some(logged) => world.apply(logged.at, &logged.command, trace),
                None => {
                    world.step(trace);
                }
            }
        }
    }
}
