//! The state of the lessons that outlives a lesson's run.

pub(super) mod board;
mod course;
pub(super) mod hold;
pub(in crate::app) mod kept;
pub(super) mod offer;
pub(in crate::app) mod open;
pub(super) mod phase;
pub(super) mod puzzle_test;
mod sitting;

use super::catalog::{Catalog, Progress};
use crate::app::Keep;
use crate::app::Request;
use crate::app::lectures::state::Slot;
use crate::app::lessons::state::open::OpenLesson;
use crate::app::open_run::OpenRun;
use crate::homework::library::LoadFailure;
use crate::homework::practice::Exercise;
use crate::homework::receipt::Receipt;
use crate::sim::history::BranchId;
use crate::time::SimTime;
use kept::KeptAnswers;
use sitting::Sitting;
use std::rc::Rc;

/// A top-level tab of the page.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tab {
    /// The workbench, where users play freely outside any lesson.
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
    pub tab: Tab,
    pub catalog: Catalog,
    pub progress: Progress,
    pub kept: KeptAnswers,
    pub sitting: Sitting,
    pub current: CurrentLesson,
}

/// The state that lasts only until the current lesson closes.
#[derive(Debug, Default)]
pub(in crate::app) struct CurrentLesson {
    /// The lesson being fetched.
    pub awaited: Option<Awaited>,
    /// The run that isn't on the page. During a lesson, it's the free-play workbench's run. In the workbench, it's the
    /// lesson's run.
    pub inactive: Option<Box<OpenRun>>,
    /// The lesson's place in a lecture. Set only if the lesson that is open or being fetched is part of one.
    pub slot: Option<Rc<Slot>>,
}

/// The state that a lesson's playback needs to speed through idle periods.
#[derive(Debug, Default)]
pub(in crate::app) struct Pace {
    /// The idle period currently playing.
    pub(super) stretch: Option<Stretch>,
    /// The number of idle periods played since the last user action.
    pub(super) stretches: u32,
}

#[derive(Debug)]
pub(in crate::app) struct Awaited {
    pub name: String,
    /// The step to open, starting at 1.
    pub step: u32,
    pub receipt: Option<Receipt>,
    pub failure: Option<LoadFailure>,
}

/// A period with no visible events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Stretch {
    /// The branch for which this idle period was computed. Together with `done`, it shows whether the run has changed
    /// since.
    pub(super) branch: BranchId,
    pub(super) done: usize,
    pub(super) from: SimTime,
    pub(super) until: SimTime,
    /// The factor by which playback speeds up during this idle period.
    pub(super) pace: u64,
}

impl Lessons {
    /// Continues `open` with an attempt from another tab.
    pub(super) fn claim(&mut self, id: u32, open: &mut OpenLesson, requests: &mut Vec<Request>) {
        self.kept.claim(id, open);
        requests.push(Request::Keep(Keep::Answers));
    }

    pub(super) fn keep_answers(&mut self, open: &OpenLesson, requests: &mut Vec<Request>) {
        if open.keeps_answers() {
            self.kept.keep(open);
            requests.push(Request::Keep(Keep::Answers));
        }
    }
}

/// A fresh seed is at most this, so that it's easy to read out.
const FRESH_SEED_MAX: u32 = 9_999;

impl Lessons {
    pub(in crate::app) fn fresh_seed(&self) -> u32 {
        1 + self.sitting.shuffled % FRESH_SEED_MAX
    }

    /// Records whether the learner answered a practice question correctly. Only the first answer to each question counts.
    pub(super) fn count_answer(
        &mut self,
        open: &OpenLesson,
        Exercise { kind, seed, .. }: Exercise,
    ) {
        if open.is_over()
            && let Some(answered) = open.answers.get(&0)
        {
            let is_right = answered.said.as_ref().map(|said| *said == answered.was);
            self.sitting.results.entry((kind, seed)).or_insert(is_right);
        }
    }
}
