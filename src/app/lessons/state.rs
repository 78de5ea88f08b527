//! What the model holds of lessons.

use super::catalog::{Catalog, Progress};
use super::open::OpenLesson;
use super::receipt::Receipt;
use super::record::Recording;
use crate::app::Request;
use crate::app::state::run::Shelved;
use crate::scene::{LessonPath, LessonScene};
use crate::sim::history::BranchId;
use crate::time::SimTime;
use std::cell::RefCell;
use std::rc::Rc;

/// What the page shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tab {
    /// The run that a user has for themselves.
    #[default]
    Sandbox,
    /// The lesson that is open, or the list of all.
    Lessons,
}

/// A file that the browser is asked to fetch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LessonFile {
    /// What there is.
    List,
    /// The lesson of this name.
    Lesson(String),
}

/// All that the page knows of lessons.
#[derive(Debug, Default)]
pub(in crate::app) struct Lessons {
    pub(super) tab: Tab,
    pub(super) catalog: Catalog,
    pub(super) path: LessonPath,
    pub(super) progress: Progress,
    /// The lesson that is being fetched, and where it is to begin.
    pub(super) awaited: Option<Awaited>,
    pub(super) open: Option<Box<OpenLesson>>,
    /// While a lesson is open: the sandbox, or in the sandbox the lesson.
    pub(super) shelf: Option<Box<Shelved>>,
    /// How fast time runs now, and up to when.
    pub(super) stretch: Option<Stretch>,
    /// How many such stretches were played since somebody did something.
    pub(super) stretches: u32,
    pub(super) drawn: RefCell<Option<Rc<LessonScene>>>,
    /// The lesson that is being made of the run in the sandbox.
    pub(super) recording: Option<Box<Recording>>,
    /// What the browser is to be asked: a lesson goes on while frames pass, too.
    pub(super) requests: Vec<Request>,
}

#[derive(Debug)]
pub(super) struct Awaited {
    pub(super) name: String,
    /// From 1.
    pub(super) step: u32,
    /// What somebody has answered and done in it.
    pub(super) receipt: Option<Receipt>,
    pub(super) has_failed: bool,
}

/// A stretch of the run in which nothing new can be seen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Stretch {
    /// Where it was found.
    pub(super) branch: BranchId,
    pub(super) done: usize,
    pub(super) from: SimTime,
    pub(super) until: SimTime,
    /// How many times as fast as usual time runs in it.
    pub(super) pace: u64,
}
