//! The state of the lessons that outlives a lesson's run.

mod course;
pub(in crate::app) mod kept;
pub(super) mod offer;
pub(in crate::app) mod open;
pub(super) mod phase;
pub(super) mod puzzle_test;

use super::catalog::{Catalog, Progress};
use crate::app::Keep;
use crate::app::Request;
use crate::app::lectures::state::Slot;
use crate::app::lessons::state::open::OpenLesson;
use crate::app::open_run::OpenRun;
use crate::depiction::{PracticeCard, PracticeKind};
use crate::homework::library::LoadFailure;
use crate::homework::practice::Exercise;
use crate::homework::receipt::Receipt;
use crate::lesson::{DecidingMessage, Judgment};
use crate::sim::history::BranchId;
use crate::time::SimTime;
use kept::KeptAnswers;
use std::collections::BTreeMap;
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

#[derive(Debug, Default)]
pub(in crate::app) struct Board {
    /// The number of commands in the run before the learner's first move.
    pub before: usize,
    /// The verdict on the learner's moves. `None` before the first move.
    pub verdict: Option<PuzzleStatus>,
    /// The puzzle's predicted result if the learner makes no more moves. It's cached under the key (branch, number of
    /// commands).
    pub foreseen: Option<((BranchId, usize), Judgment)>,
    /// The learner's moves that the puzzle's tests have already judged, as (the run's branch, its number of commands).
    pub tested: Option<(BranchId, usize)>,
    /// Whether the lesson's main button runs the puzzle's test. The test uses the learner's moves, as identified by
    /// `tested`.
    pub offers_test: bool,
    /// The puzzle test that the page is showing in place of the learner's moves, if any.
    pub test: Option<Box<puzzle_test::PuzzleTest>>,
}

#[derive(Debug)]
pub(in crate::app) enum PuzzleStatus {
    /// Pending events could still change the result.
    Checking,
    Known(Judgment),
}

impl Board {
    pub fn is_solved(&self) -> bool {
        matches!(&self.verdict, Some(PuzzleStatus::Known(judgment)) if judgment.is_solved)
    }

    pub fn is_checking(&self) -> bool {
        matches!(self.verdict, Some(PuzzleStatus::Checking)) && self.test.is_none()
    }

    pub fn is_known(&self) -> bool {
        matches!(self.verdict, Some(PuzzleStatus::Known(_)))
    }
}

#[derive(Debug, Default)]
pub(in crate::app) struct Hold {
    pub deciding: Option<DecidingMessage>,
    /// Whether playback is waiting for the learner to press a button.
    pub is_on: bool,
}

impl Hold {
    /// Returns the ID of the message at which playback is waiting, if any.
    pub fn message(&self) -> Option<u64> {
        if self.is_on { Some(self.deciding?.id.0) } else { None }
    }

    pub fn next_after(&self, now: SimTime) -> Option<SimTime> {
        self.deciding.map(|it| it.at).filter(|at| *at > now)
    }
}

/// The learner's progress in practice questions since the page was loaded. It's never stored.
#[derive(Debug, Default)]
pub(in crate::app) struct Sitting {
    /// The latest random number from the page. It selects the question when the opened link has no seed.
    pub shuffled: u32,
    /// Whether the first answer to each question was right, by kind and seed. `None` if the learner looked the answer
    /// up.
    pub results: BTreeMap<(PracticeKind, u32), Option<bool>>,
}

impl Sitting {
    pub fn card(&self, Exercise { kind, seed, .. }: Exercise) -> PracticeCard {
        let answers = self.results.values().flatten();
        let answered = answers.clone().count();
        let right = answers.filter(|right| **right).count();
        PracticeCard { kind, seed, answered, right }
    }

    /// Returns the first seed, counting up from `seed`, for a question whose answer the learner hasn't seen.
    pub fn unseen(&self, kind: PracticeKind, mut seed: u32) -> u32 {
        while self.results.contains_key(&(kind, seed)) {
            seed = seed.wrapping_add(1);
        }
        seed
    }
}
