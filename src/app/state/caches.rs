//! What the page has worked out from the open run, and can work out again.

use crate::check::findings::Findings;
use crate::depiction::{Depiction, LessonDepiction, SystemPanel};
use crate::dynamo::policy::Policy;
use crate::projection::DepictionCache;
use crate::sim::command::Command;
use std::cell::RefCell;
use std::rc::Rc;

/// How much of the open run has given way to another. Each includes those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::app) enum Replaced {
    /// Watching a shopper's visit adds events to the trace, and later removes them.
    Trace,
    /// Another edition numbers its requests and messages anew.
    Edition,
    Document,
}

#[derive(Debug, Default)]
pub(in crate::app) struct Caches {
    pub depiction: RefCell<DepictionCache>,
    pub findings: RefCell<Findings>,
    pub system: RefCell<Option<(Policy, Rc<SystemPanel>)>>,
    /// The command that Undo would take back, with its name. Every frame needs that.
    pub undo: RefCell<Option<(Rc<Command>, Rc<str>)>>,
    /// The picture. The next change clears it.
    pub drawn: RefCell<Option<Rc<Depiction>>>,
    /// The card and highlights of a lesson.
    pub drawn_lesson: RefCell<Option<Rc<LessonDepiction>>>,
    /// What the panels have yet to let go of. The handlers that replace it can't reach them.
    pub replaced: Option<Replaced>,
}

impl Caches {
    pub fn clear(&mut self, replaced: Replaced) {
        let drawn_lesson = std::mem::take(&mut self.drawn_lesson);
        *self =
            Self { drawn_lesson, replaced: self.replaced.max(Some(replaced)), ..Self::default() };
    }

    pub fn lesson_changed(&mut self) {
        *self.drawn_lesson.get_mut() = None;
    }
}
