//! Independent copies of a run, and access to its past states.

use super::{Branch, BranchId, Cursor, History};
use crate::sim::trace::{TraceKind, find};
use crate::sim::world::World;
use crate::time::SimTime;
use std::rc::Rc;

impl History {
    /// Returns the earliest world state on the current branch with at least `count` trace events.
    pub(crate) fn world_with_events(&self, count: u32) -> Rc<World> {
        self.world_with_events_after(count, &self.here)
    }

    /// Works like [`Self::world_with_events`], but goes on from `known`, a world of this branch, if that's the shorter way.
    pub(crate) fn world_with_events_after(&self, count: u32, known: &Rc<World>) -> Rc<World> {
        let Some(last) = count.checked_sub(1) else { return Rc::clone(self.beginning()) };
        let world = self.branch().world_after(last, known);
        // A command shares its step with the end of the wait that it cuts short.
        let has_command = world.trace_length() > count
            && find(self.whole_trace(), count)
                .is_some_and(|it| matches!(it.kind, TraceKind::Commanded(_)));
        if has_command { self.world_with_events_after(last, known) } else { world }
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

    pub(super) fn copy_up_to(&self, branch: &Branch, here: &Rc<World>) -> Self {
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
}
