//! Time travel. A history stores a run's commands and periodic checkpoints, and seeks by replaying from the
//! nearest one. A command issued in the past creates a branch and preserves the old future. Old background
//! events (`super::thin`) and old checkpoints are thinned out, so idle time costs little memory. The trace
//! has no events of [`super::traffic`], unless a visit is being watched.

mod branch;
mod branches;
mod checkpoints;
mod excerpt;
mod undo;

pub use branches::BranchSummary;
pub(crate) use undo::TakenBack;

use super::command::Command;
use super::setup::Setup;
use super::summary::Summary;
use super::trace::{Trace, TraceEvent, place};
use super::world::World;
use crate::dynamo::ids::OpId;
use crate::limits::{
    BRANCHES_MAX, CHECKPOINTS_SHARE, RUN_BYTES_MAX, RUN_EVENTS_MAX, RUN_STEPS_MAX,
};
use crate::sim::command::Invocation;
use crate::sim::names::Names;
use crate::sim::trace::{TraceKind, find};
use crate::sim::traffic::{Second, Totals};
use crate::time::SimTime;
use branch::Branch;
use excerpt::Excerpt;
use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

#[cfg(test)]
thread_local! {
    /// How many runs this thread has begun from a setup. Every play of a story or a script begins one.
    pub(crate) static RUNS_BEGUN: std::cell::Cell<usize> = const { std::cell::Cell::new(0) };
}

/// A position on a branch, in steps from the start of the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Cursor(pub u64);

/// Identifies a branch. The first branch is 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct BranchId(pub u32);

/// A command and when it was applied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Logged {
    /// How many simulation steps came before the command.
    pub after: Cursor,
    pub at: SimTime,
    pub command: Rc<Command>,
}

/// A limit that stops a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    /// Too many steps or trace events.
    Steps,
    /// Too much memory.
    Bytes,
}

/// A run with all its branches and a cursor.
#[derive(Debug)]
pub struct History {
    /// Sorted by ID. IDs are never reused.
    branches: Vec<Branch>,
    next_branch: u32,
    /// The index of the current branch.
    place: usize,
    cursor: Cursor,
    here: Rc<World>,
    /// Estimated size of all traces and checkpoints.
    bytes: u64,
    max_bytes: u64,
    max_steps: u64,
    excerpt: Option<Excerpt>,
    contexts: NamedContexts,
}

impl History {
    /// Starts a run at time zero, with no commands.
    pub fn new(setup: &Setup) -> Self {
        #[cfg(test)]
        RUNS_BEGUN.set(RUNS_BEGUN.get() + 1);
        Self::starting_from(Rc::new(World::new(setup)))
    }

    fn starting_from(world: Rc<World>) -> Self {
        let beginning = Branch::new(&world);
        Self {
            branches: vec![beginning],
            next_branch: 1,
            place: 0,
            cursor: Cursor(0),
            here: world,
            bytes: 0,
            max_bytes: RUN_BYTES_MAX,
            max_steps: RUN_STEPS_MAX,
            excerpt: None,
            contexts: NamedContexts::default(),
        }
    }

    /// Sets the approximate memory limit for all branches together.
    #[must_use]
    pub(crate) fn within(self, max_bytes: u64) -> Self {
        Self { max_bytes, ..self }
    }

    /// Sets the step limit per branch.
    #[must_use]
    pub(crate) fn at_most(self, max_steps: u64) -> Self {
        Self { max_steps: max_steps.min(RUN_STEPS_MAX), ..self }
    }

    /// Returns the world at the cursor.
    pub fn world(&self) -> &Rc<World> {
        &self.here
    }

    /// Returns the latest world of the current branch (its live edge), even if the cursor is in the past.
    pub fn edge_world(&self) -> &Rc<World> {
        self.branch().edge.as_ref().unwrap_or(&self.here)
    }

    /// Returns the latest command up to the cursor.
    pub(crate) fn last_command(&self) -> Option<&Command> {
        self.last_done().map(|logged| &*logged.command)
    }

    /// Returns the initial world.
    pub fn beginning(&self) -> &Rc<World> {
        self.branch().checkpoints.first()
    }

    /// Returns the current branch's world as of `time`.
    pub(crate) fn world_as_of(&self, time: SimTime) -> Rc<World> {
        if time >= self.here.now() && self.is_at_edge() {
            return Rc::clone(&self.here);
        }
        self.branch().world_at_time(time, &self.here)
    }

    /// Returns the step that [`Self::world`] and [`Self::trace`] show.
    pub fn cursor(&self) -> Cursor {
        self.cursor
    }

    /// Returns the live edge, which is the last step simulated on the current branch.
    pub fn edge(&self) -> Cursor {
        Cursor(self.branch().steps)
    }

    /// Returns false if the cursor is in the past, where acting creates a branch.
    pub fn is_at_edge(&self) -> bool {
        self.cursor == self.edge()
    }

    /// Returns the branch that the cursor is on.
    pub fn current(&self) -> BranchId {
        self.branch().id
    }

    /// Returns the branch's fingerprint, as if all events still due at its latest time had run.
    pub(crate) fn fingerprint_when_over(&self) -> u64 {
        let mut world = World::clone(self.edge_world());
        let mut rest = Trace::new();
        while world.next_event_at().is_some_and(|next| next <= self.branch().last_at) {
            world.step(&mut rest);
        }
        let trace = &self.branch().trace;
        let summary = trace.summary.and_then(trace.events()).and_then(rest.events());
        summary.with_traffic(world.shop()).fingerprint()
    }

    /// Returns the events up to the cursor, except those dropped to save memory.
    pub fn trace(&self) -> &[TraceEvent] {
        let events = self.whole_trace();
        &events[..place(events, self.here.trace_length())]
    }

    /// Returns the current branch's events, including those after the cursor. Events dropped to save memory are missing.
    pub fn whole_trace(&self) -> &[TraceEvent] {
        self.excerpt().map_or(self.branch().trace.events(), |excerpt| &excerpt.events)
    }

    /// Returns the event number from which the trace is complete. Before it, the events of idle background rounds may have
    /// been dropped.
    pub(crate) fn whole_from(&self) -> u32 {
        self.branch().trace.whole_from()
    }

    /// Returns the summary of the whole branch, including events that were dropped to save memory.
    pub fn summary(&self) -> Summary {
        let trace = &self.branch().trace;
        trace.summary.and_then(trace.events()).with_traffic(self.edge_world().shop())
    }

    /// Returns the current branch's fingerprint: a hash of its trace up to the last simulated step.
    pub fn fingerprint(&self) -> u64 {
        self.summary().fingerprint()
    }

    /// Returns the current branch's commands, up to its edge.
    pub fn commands(&self) -> &[Logged] {
        &self.branch().commands
    }

    /// Returns the time of the next step after the cursor, whether recorded or still queued.
    pub fn next_at(&self) -> Option<SimTime> {
        if self.is_at_edge() {
            self.here.next_event_at()
        } else {
            self.branch().next_at(&self.here)
        }
    }

    /// Returns true if the run has reached its step or memory limit.
    pub fn is_full(&self) -> bool {
        self.limit().is_some()
    }

    /// Returns true if the run has used seven eighths of its memory.
    pub(crate) fn is_nearly_full(&self) -> bool {
        self.bytes >= self.max_bytes - self.max_bytes / 8
    }

    /// Returns the limit that stops the current branch, if any.
    pub fn limit(&self) -> Option<Limit> {
        let events = self.edge_world().trace_length();
        if self.edge().0 >= self.max_steps || events >= RUN_EVENTS_MAX {
            Some(Limit::Steps)
        } else if self.bytes >= self.max_bytes {
            Some(Limit::Bytes)
        } else {
            None
        }
    }

    /// Returns the run's estimated memory use.
    pub(crate) fn bytes(&self) -> u64 {
        self.bytes
    }

    /// Returns the estimated size of the current branch's checkpoints.
    pub(crate) fn bytes_of_copies(&self) -> u64 {
        self.branch().checkpoints.bytes()
    }

    /// Returns the number of checkpoints on the current branch.
    #[cfg(test)]
    pub(crate) fn copies(&self) -> usize {
        self.branch().checkpoints.len()
    }

    /// Advances one step. Replays it if the cursor is in the past, and simulates it otherwise. Returns false
    /// if no event is queued or the run has hit a limit.
    pub fn step(&mut self) -> bool {
        if !self.is_at_edge() {
            // Stepping in place spares a copy of the world and of a node's store.
            self.branches[self.place].step_again(&mut self.here);
            self.cursor = Cursor(self.here.steps());
            if self.is_at_edge() {
                self.go_to_edge();
            }
            return true;
        }
        if self.is_full() {
            return false;
        }
        let branch = &mut self.branches[self.place];
        branch.edge = None;
        if Rc::make_mut(&mut self.here).step(&mut branch.trace).is_none() {
            return false;
        }
        self.advanced();
        true
    }

    /// Applies a command at time `at`, after all events due by then. If the cursor is in the past, this
    /// creates a branch and leaves later commands on the old one. Returns false if a limit prevents it.
    pub fn act(&mut self, at: SimTime, command: Command) -> bool {
        while self.next_at().is_some_and(|next| next <= at) {
            let has_gone_on = if self.is_command_next() { self.fork() } else { self.step() };
            if !has_gone_on {
                return false;
            }
        }
        if (self.is_at_edge() && self.is_full()) || (!self.is_at_edge() && !self.fork()) {
            return false;
        }
        let branch = &mut self.branches[self.place];
        branch.edge = None;
        let command = Rc::new(command);
        let at = at.max(self.here.now());
        let logged = Logged { after: self.cursor, at, command: Rc::clone(&command) };
        branch.commands.push(logged);
        Rc::make_mut(&mut self.here).apply(at, &command, &mut branch.trace);
        self.advanced();
        true
    }

    /// Returns true if the next recorded step is a command.
    fn is_command_next(&self) -> bool {
        let commands = &self.branch().commands;
        !self.is_at_edge()
            && commands.binary_search_by_key(&self.cursor, |logged| logged.after).is_ok()
    }

    /// Moves the cursor to `to`, clamped to the branch's edge.
    pub fn seek(&mut self, to: Cursor) {
        let to = to.min(self.edge());
        if to == self.cursor {
            return;
        }
        if to == self.edge() {
            self.go_to_edge();
        } else {
            self.leave_edge();
            self.move_to(self.branch().world_at(to, &self.here));
        }
    }

    /// Moves the cursor to the last step at or before time `to`.
    pub fn seek_time(&mut self, to: SimTime) {
        if to >= self.branch().last_at {
            self.go_to_edge();
        } else {
            self.leave_edge();
            self.move_to(self.branch().world_at_time(to, &self.here));
        }
    }

    /// Moves the cursor to just after a trace event.
    pub fn seek_event(&mut self, event: u32) {
        if event >= self.edge_world().trace_length() {
            self.go_to_edge();
        } else {
            self.leave_edge();
            self.move_to(self.branch().world_after(event, &self.here));
        }
    }

    fn go_to_edge(&mut self) {
        if let Some(edge) = self.branch().edge.clone() {
            self.move_to(edge);
        }
    }

    /// Moves the cursor to `world`, which must belong to the current branch.
    fn move_to(&mut self, world: Rc<World>) {
        self.cursor = Cursor(world.steps());
        self.here = world;
    }

    /// Saves the current world as the branch's latest one, if the cursor is at the branch's end. Call this before moving
    /// the cursor.
    fn leave_edge(&mut self) {
        if self.is_at_edge() {
            self.branches[self.place].edge = Some(Rc::clone(&self.here));
        }
    }

    /// Starts a new branch at the cursor and switches to it. Returns false if the run already has the maximum number of
    /// branches.
    fn fork(&mut self) -> bool {
        let parent = self.place;
        if self.has_all_branches() && !self.branches[parent].is_redundant() {
            return false;
        }
        let (branch, bytes) = self.branch().fork(BranchId(self.next_branch), &self.here);
        self.next_branch += 1;
        self.bytes += bytes;
        self.place = self.branches.len();
        self.branches.push(branch);
        self.remove_if_redundant(parent);
        true
    }

    /// Appends the step just simulated to the branch. Drops old data from the branch when that's due, to save memory.
    fn advanced(&mut self) {
        self.cursor = Cursor(self.here.steps());
        let checkpoint_budget = self.max_bytes / CHECKPOINTS_SHARE;
        let branch = &mut self.branches[self.place];
        self.bytes += branch.advanced(&self.here);
        if branch.is_due(checkpoint_budget) {
            let (freed, taken) = branch.age(checkpoint_budget);
            self.bytes = (self.bytes + taken).saturating_sub(freed);
        }
    }

    fn branch(&self) -> &Branch {
        &self.branches[self.place]
    }

    /// Returns the earliest world state on the current branch with at least `count` trace events.
    pub(crate) fn world_with_events(&self, count: u32) -> Rc<World> {
        let Some(last) = count.checked_sub(1) else { return Rc::clone(self.beginning()) };
        let world = self.branch().world_after(last, &self.here);
        // A command shares its step with the end of the wait that it cuts short.
        let has_command = world.trace_length() > count
            && find(self.whole_trace(), count)
                .is_some_and(|it| matches!(it.kind, TraceKind::Commanded(_)));
        if has_command { self.world_with_events(last) } else { world }
    }

    pub fn world_at(&self, cursor: Cursor) -> Rc<World> {
        self.branch().world_at(cursor, &self.here)
    }

    /// Returns an empty run with the same setup.
    #[must_use]
    pub fn restarted(&self) -> Self {
        let mut run = Self::starting_from(Rc::clone(self.beginning()));
        run.branches[0].trace = self.new_trace();
        run
    }

    /// Returns an independent copy of the run up to the cursor.
    #[must_use]
    pub(crate) fn aside(&self) -> Self {
        self.copy_up_to(self.branch(), &self.here)
    }

    fn copy_up_to(&self, branch: &Branch, here: &Rc<World>) -> Self {
        let (mut branch, of_trace) = branch.fork(BranchId(0), here);
        (branch.parent, branch.root) = (None, BranchId(0));
        let bytes = of_trace + branch.checkpoints.bytes();
        Self {
            branches: vec![branch],
            next_branch: 1,
            place: 0,
            cursor: Cursor(here.steps()),
            here: Rc::clone(here),
            bytes,
            max_bytes: self.max_bytes,
            max_steps: self.max_steps,
            excerpt: None,
            contexts: self.contexts.clone(),
        }
    }

    /// Forks at the cursor if it is in the past, leaving later commands on the old branch. Returns false if
    /// the branch limit prevents that.
    pub fn leave_future(&mut self) -> bool {
        self.is_at_edge() || self.fork()
    }

    /// Returns the current branch's world as of time `at`.
    pub fn world_at_time(&self, at: SimTime) -> Rc<World> {
        if at >= self.branch().last_at {
            return Rc::clone(self.edge_world());
        }
        self.branch().world_at_time(at, &self.here)
    }

    /// Applies `add` to the names at every moment of every branch. `add` may only append clients and actors. No event
    /// depends on an unused name.
    pub(crate) fn add_names(&mut self, add: &dyn Fn(&mut Names)) {
        // What was shared stays shared. The maps keep the old values alive, so that no address is reused.
        let (mut worlds, mut names) = (BTreeMap::new(), BTreeMap::new());
        let mut amend = |world: &mut Rc<World>| {
            let (_, amended) = worlds.entry(Rc::as_ptr(world)).or_insert_with(|| {
                let (_, longer) = names.entry(Rc::as_ptr(world.names())).or_insert_with(|| {
                    let mut longer = Names::clone(world.names());
                    add(&mut longer);
                    (Rc::clone(world.names()), Rc::new(longer))
                });
                (Rc::clone(world), Rc::new(world.with_names(Rc::clone(longer))))
            });
            *world = Rc::clone(amended);
        };
        amend(&mut self.here);
        for branch in &mut self.branches {
            branch.replayed.take();
            branch.checkpoints.worlds_mut().chain(&mut branch.edge).for_each(&mut amend);
        }
    }

    /// Lists the periods of background traffic up to the current moment, latest first. Each is (index of the command that
    /// started it, seconds that it covers).
    pub(crate) fn openings(&self) -> impl Iterator<Item = (usize, Range<u64>)> {
        let done = self.done().iter().enumerate().rev();
        let openings =
            done.filter(|(_, logged)| matches!(*logged.command, Command::Traffic(Some(_))));
        openings.scan(u64::MAX, |end, (at, logged)| {
            let start = Second::number_at(logged.at);
            Some((at, start..std::mem::replace(end, start)))
        })
    }

    /// Totals the visits that began in these seconds. A visit is one shopper's get, put and reload.
    pub(crate) fn visits_in(&self, seconds: Range<u64>) -> Totals {
        let all = self.world().shop().map_or(&[][..], |shop| shop.seconds());
        let place = |number| all.partition_point(|second| second.number < number);
        Totals::of(&all[place(seconds.start)..place(seconds.end)])
    }

    /// Totals the visits in one period of background traffic. `back` is 0 for the latest period, 1 for the one before, and
    /// so on.
    pub(crate) fn visits_of_opening(&self, back: usize) -> Totals {
        self.openings().nth(back).map(|(_, seconds)| self.visits_in(seconds)).unwrap_or_default()
    }

    /// Returns the root of the current branch. That's the ancestor that starts at the beginning of the run, not at a fork.
    pub(crate) fn root(&self) -> BranchId {
        self.branch().root
    }

    pub(crate) fn root_of(&self, position: TakenBack) -> Option<BranchId> {
        Some(self.branches[self.index_of(position.branch())?].root)
    }

    pub(crate) fn has_root(&self, root: BranchId) -> bool {
        self.branches.iter().any(|branch| branch.root == root)
    }

    /// Returns true if any branch has a command.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn has_commands(&self) -> bool {
        self.branches.iter().any(|branch| !branch.commands.is_empty())
    }

    /// Adds the current branch of `other` to this run, and moves to its end. To make room, it deletes the oldest
    /// branches that were added this way and that the user hasn't named. Returns false if that isn't enough.
    pub(crate) fn adopt(&mut self, mut other: Self) -> bool {
        while self.branches.len() >= BRANCHES_MAX as usize
            || self.bytes + other.bytes >= self.max_bytes
        {
            let kept = [self.current(), self.position().branch()];
            let mut spare = self.branches.iter().filter(|it| it.root.0 > 0 && !it.is_named);
            let Some(oldest) = spare.find(|it| !kept.contains(&it.id)) else { return false };
            self.delete(oldest.id);
        }
        other.leave_edge();
        let mut branch = other.branches.swap_remove(other.place);
        let id = BranchId(self.next_branch);
        (branch.id, branch.root, branch.parent, branch.is_kept) = (id, id, None, true);
        self.next_branch += 1;
        self.bytes += other.bytes;
        self.branches.push(branch);
        self.switch(id)
    }

    /// Returns an independent copy of the whole branch that `position` is on.
    pub(crate) fn copy_of(&self, position: TakenBack) -> Option<Self> {
        let branch = &self.branches[self.index_of(position.branch())?];
        let edge = branch
            .edge
            .as_ref()
            .filter(|_| branch.id != self.current())
            .unwrap_or(self.edge_world());
        let end = position
            .end()
            .map_or_else(|| edge.clone(), |end| branch.world_at(end, branch.checkpoints.first()));
        Some(self.copy_up_to(branch, &end))
    }

    /// Removes the branch's last command for good: unlike an undo, it leaves no branch that has the command. Returns false
    /// if there is no command, or if the run already has the maximum number of branches.
    pub(crate) fn retract(&mut self) -> bool {
        let Some(last) = self.commands().last().map(|it| it.after) else { return false };
        let (cursor, old) = (self.cursor, self.branch());
        let (id, name, is_named) = (old.id, old.name.clone(), old.is_named);
        self.seek(last);
        if !self.fork() {
            self.seek(cursor);
            return false;
        }
        let branch = &mut self.branches[self.place];
        (branch.name, branch.is_kept, branch.is_named) = (name, true, is_named);
        self.delete(id);
        true
    }
}

/// The requests that a script named as writes' contexts. A command holds only that request's clock, but a fork has to
/// look the clock up again.
#[derive(Clone, Debug, Default)]
pub(crate) struct NamedContexts(Vec<Rc<NamedContext>>);

#[derive(Debug)]
struct NamedContext {
    op: OpId,
    /// The write itself. `op` alone doesn't identify it, because another branch of the run can reuse that ID for another
    /// request.
    write: Invocation,
    source: OpId,
}

impl History {
    /// Notes that the next request, `write`, takes its context from the reply to `source`.
    pub(crate) fn name_context(&mut self, write: Invocation, source: OpId) {
        let op = self.here.next_op();
        self.contexts.0.push(Rc::new(NamedContext { op, write, source }));
    }

    pub(crate) fn named_contexts(&self) -> &NamedContexts {
        &self.contexts
    }
}

impl NamedContexts {
    /// Returns the earlier request whose reply supplied the context of `write`, if the write named one.
    pub(crate) fn source(&self, op: OpId, write: &Invocation) -> Option<OpId> {
        let named = self.0.iter().rfind(|it| it.op == op && it.write == *write)?;
        Some(named.source)
    }
}
