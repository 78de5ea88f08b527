//! The model's lesson state.

use super::catalog::{Catalog, Progress};
use super::desk::Desk;
use super::homework::Homework;
use super::kept::KeptAnswers;
use super::open::OpenLesson;
use super::practice::Sitting;
use crate::app::Request;
use crate::app::state::lecture::Slot;
use crate::app::state::run::Shelved;
use crate::homework::receipt::Receipt;
use crate::scene::{LessonPath, LessonScene};
use crate::sim::history::BranchId;
use crate::time::SimTime;
use std::cell::RefCell;
use std::rc::Rc;

/// A top-level tab of the page.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tab {
    #[default]
    Sandbox,
    /// The open lesson or the lesson list.
    Lessons,
}

/// A file for the browser to fetch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LessonFile {
    List,
    Lesson(String),
}

#[derive(Debug, Default)]
pub(in crate::app) struct Lessons {
    pub(super) tab: Tab,
    pub(super) catalog: Catalog,
    pub(super) path: LessonPath,
    pub(super) progress: Progress,
    pub(super) kept: KeptAnswers,
    pub(super) sitting: Sitting,
    pub(super) homework: Homework,
    /// The lesson being fetched.
    pub(super) awaited: Option<Awaited>,
    pub(super) open: Option<Box<OpenLesson>>,
    /// The inactive run: the workbench during a lesson, and vice versa.
    pub(super) shelf: Option<Box<Shelved>>,
    /// The idle period currently playing.
    pub(super) stretch: Option<Stretch>,
    /// The number of idle periods played since the last user action.
    pub(super) stretches: u32,
    pub(super) drawn: RefCell<Option<Rc<LessonScene>>>,
    pub(super) desk: Desk,
    /// Set if the open or awaited lesson is part of a lecture.
    pub(super) slot: Option<Rc<Slot>>,
    /// Browser requests, queued because animation frames can also advance a lesson.
    pub(super) requests: Vec<Request>,
}

#[derive(Debug)]
pub(super) struct Awaited {
    pub(super) name: String,
    /// The step to open, starting at 1.
    pub(super) step: u32,
    pub(super) receipt: Option<Receipt>,
    pub(super) has_failed: bool,
}

/// A period with no visible events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Stretch {
    /// Together with `done`, identifies the history this stretch was computed for.
    pub(super) branch: BranchId,
    pub(super) done: usize,
    pub(super) from: SimTime,
    pub(super) until: SimTime,
    /// The speed multiplier.
    pub(super) pace: u64,
}
