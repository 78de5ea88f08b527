//! The message that the user is about to change, and the changes so far.

use crate::dynamo::ids::OpId;
use crate::scene::{Ghost, Point};
use crate::sim::command::Command;
use crate::sim::history::{History, Logged, TakenBack};
use crate::sim::variation::Premise;
use crate::time::SimTime;
use std::ops::RangeInclusive;
use std::rc::{Rc, Weak};

/// A finished message, and what can be done with it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Picked {
    pub message: u64,
    pub name: Rc<str>,
    pub can_drop: bool,
    /// The trace events that it can be delivered after, with their names.
    pub places: Vec<(u32, Rc<str>)>,
    /// Says why it has no places.
    pub note: Option<&'static str>,
    /// Where on the stage its menu is open.
    pub menu: Option<Point>,
}

#[derive(Clone, Debug)]
pub(in crate::app) struct Change {
    /// The replay's last command and its index. Forks share it and other runs don't, so it marks the branches that
    /// have this change.
    pub last: (usize, Weak<Command>),
    /// Where Undo goes.
    pub before: (TakenBack, SimTime),
    /// From the replay's last result to its end.
    pub ending: RangeInclusive<SimTime>,
    pub summary: Summary,
}

/// What the page shows of a change.
#[derive(Clone, Debug)]
pub(in crate::app) struct Summary {
    pub name: Rc<str>,
    pub comparison: Rc<str>,
    /// The request that the comparison is about, or else the last one.
    pub request: Option<OpId>,
    pub ghost: Option<Ghost>,
    pub kind: ChangeKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::app) enum ChangeKind {
    Message,
    Rule,
}

/// The run that the latest changes of rule began with. Replaying a replay would lose the merges that it skipped.
#[derive(Debug)]
pub(in crate::app) struct Basis {
    pub run: History,
    pub premise: Premise,
}

#[derive(Debug, Default)]
pub(in crate::app) struct Changes {
    /// It holds only at this position.
    pub picked: Option<(TakenBack, Rc<Picked>)>,
    made: Vec<Change>,
    /// It belongs to the last of `made`.
    basis: Option<Box<Basis>>,
}

impl Changes {
    pub fn add(&mut self, change: Change, basis: Option<Box<Basis>>) {
        self.basis = basis;
        self.made.retain(|it| it.last.1.strong_count() > 0);
        self.made.push(change);
    }

    /// Takes the latest change's basis, if `run` is that change's replay and nothing more.
    pub fn take_basis(&mut self, run: &History) -> Option<Box<Basis>> {
        let change = self.last_action(run)?;
        let is_untouched = change.last.1.ptr_eq(&self.made.last()?.last.1)
            && run.commands().len() == change.last.0 + 1
            && run.edge_world().now() <= *change.ending.end();
        self.basis.take().filter(|_| is_untouched)
    }

    /// Returns the current branch's latest change.
    pub fn latest(&self, run: &History) -> Option<&Change> {
        self.made.iter().rfind(|Change { last: (at, command), .. }| {
            let is_same = |it: &Logged| Rc::as_ptr(&it.command) == command.as_ptr();
            run.commands().get(*at).is_some_and(is_same)
        })
    }

    /// Returns that change, unless the playhead is past a later action.
    pub fn last_action(&self, run: &History) -> Option<&Change> {
        self.latest(run).filter(|it| run.done().len() <= it.last.0 + 1)
    }
}
