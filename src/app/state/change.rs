//! The message that the user is about to change, and the changes so far.

use crate::dynamo::ids::OpId;
use crate::scene::{Ghost, Point};
use crate::sim::command::Command;
use crate::sim::history::{History, Logged, TakenBack};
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
    pub name: Rc<str>,
    pub comparison: Rc<str>,
    /// The request that the comparison is about, or else the last one.
    pub request: Option<OpId>,
    /// From the replay's last result to its end.
    pub ending: RangeInclusive<SimTime>,
    pub ghost: Option<Ghost>,
}

#[derive(Debug, Default)]
pub(in crate::app) struct Changes {
    /// It holds only at this position.
    pub picked: Option<(TakenBack, Rc<Picked>)>,
    made: Vec<Change>,
}

impl Changes {
    pub fn add(&mut self, change: Change) {
        self.made.retain(|it| it.last.1.strong_count() > 0);
        self.made.push(change);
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
