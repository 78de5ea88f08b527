//! The state of the application: a run, the playhead in it, what the user looks at and is about to
//! write. The page reads it here and changes it nowhere but in `update`.

use super::{Draft, Notice, Playback, Snapshot, Speed, Tone};
use crate::app::lessons::state::Lessons;
use crate::app::state::first_minute::FirstMinute;
use crate::app::state::header::Header;
use crate::app::state::lecture::Lecture;
use crate::app::state::panel::Panel;
use crate::app::state::run::{Opening, PendingRead, ReplacedRun, Shelved, Undone};
use crate::dynamo::ids::NodeId;
use crate::dynamo::policy::Policy;
use crate::projection::{SceneCache, Selection, View};
use crate::scenario::{self, Scenario};
use crate::scene::{Scene, SystemPanel};
use crate::sim::history::{Cursor, History};
use crate::text::{log, page};
use crate::time::SimTime;
use std::cell::RefCell;
use std::rc::Rc;

/// The application.
#[derive(Debug)]
pub struct Model {
    pub(super) header: Rc<Header>,
    pub(super) history: History,
    /// The playhead: not before the world at the cursor, and before what comes next.
    pub(super) time: SimTime,
    pub(super) playback: Playback,
    pub(super) speed: Speed,
    /// Simulated time that has passed but makes no whole microsecond yet, in millionths of one.
    pub(super) carry: u64,
    pub(super) page_view: PageView,
    pub(super) selection: Selection,
    pub(super) panel: Panel,
    pub(super) lecture: Option<Lecture>,
    pub(super) drafts: Vec<Rc<Draft>>,
    /// The node that the request which is being made goes to, whatever the client's field says.
    pub(super) asks_once: Option<NodeId>,
    /// Reads whose reply becomes the draft, unless the draft was changed meanwhile.
    pub(super) readings: Vec<Option<PendingRead>>,
    pub(super) notices: Vec<Notice>,
    pub(super) next_notice: u32,
    /// What was said last of the branches.
    pub(super) branch_notice: Option<u32>,
    /// The run that was here before this one, if anything was done in it.
    pub(super) replaced: Option<ReplacedRun>,
    /// What was taken back, the last at the end.
    pub(super) undone: Vec<Undone>,
    /// Whether time passes though all that is under way waits for the user, who is the network.
    pub(super) lets_pass: bool,
    /// Until when time passes by itself.
    pub(super) waits_until: Option<SimTime>,
    /// The run that will take the place of this one.
    pub(super) opening: Option<Box<Opening>>,
    /// The run that this update asks the browser to store.
    pub(super) to_store: Option<Snapshot>,
    pub(super) lessons: Lessons,
    pub(super) first_minute: Option<FirstMinute>,
    pub(super) cache: RefCell<SceneCache>,
    pub(super) system: RefCell<Option<(Policy, Rc<SystemPanel>)>>,
    drawn: RefCell<Option<Rc<Scene>>>,
}

/// Where the playhead stands and how it moves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Playhead {
    /// The playhead.
    pub now: SimTime,
    /// How it moves.
    pub playback: Playback,
    /// How fast.
    pub speed: Speed,
    /// True at the beginning of the run.
    pub at_start: bool,
    /// True where what comes next has not happened yet.
    pub at_edge: bool,
    /// True if nothing is under way here that could still change something by itself.
    pub quiet: bool,
    /// True if acting here makes a new branch.
    pub in_past: bool,
}

/// What the middle of the page shows. A further view is a variant here and an arm in
/// `ui::app::view`, which does not compile without it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PageView {
    /// The ring with its nodes, clients and messages.
    #[default]
    Ring,
}

/// Notices that stand at once.
const NOTICES_MAX: usize = 5;

impl Model {
    /// The sandbox: six nodes, two clients, and nothing has happened.
    #[must_use]
    pub fn new() -> Self {
        let header = Rc::new(Header::of_default_cluster());
        let history = History::new(&header.setup);
        let mut model = Self {
            header,
            history,
            time: SimTime::ZERO,
            playback: Playback::Paused,
            speed: Speed::COMMON,
            carry: 0,
            page_view: PageView::default(),
            selection: Selection::default(),
            panel: Panel::default(),
            lecture: None,
            drafts: Vec::new(),
            asks_once: None,
            readings: Vec::new(),
            notices: Vec::new(),
            next_notice: 0,
            branch_notice: None,
            replaced: None,
            undone: Vec::new(),
            lets_pass: false,
            waits_until: None,
            opening: None,
            to_store: None,
            lessons: Lessons::default(),
            first_minute: None,
            cache: RefCell::default(),
            system: RefCell::default(),
            drawn: RefCell::default(),
        };
        model.name_branch(log::first_branch());
        model.begin_drafts();
        model
    }

    /// The picture of this moment, made at most once an update.
    #[must_use]
    pub fn scene(&self) -> Rc<Scene> {
        let mut drawn = self.drawn.borrow_mut();
        Rc::clone(drawn.get_or_insert_with(|| {
            let (history, selection) = (&self.history, &self.selection);
            let view = View { history, time: self.time, selection };
            Rc::new(self.cache.borrow_mut().scene(&view))
        }))
    }

    /// What each client is about to write.
    #[must_use]
    pub fn drafts(&self) -> &[Rc<Draft>] {
        &self.drafts
    }

    /// Where the playhead stands.
    #[must_use]
    pub fn position(&self) -> Playhead {
        let at_edge = self.history.is_at_edge();
        Playhead {
            now: self.time,
            playback: self.playback,
            speed: self.speed,
            at_start: self.history.cursor() == Cursor(0) && self.time == SimTime::ZERO,
            at_edge,
            quiet: self.is_quiet(),
            in_past: !at_edge,
        }
    }

    /// What the middle of the page shows.
    #[must_use]
    pub fn page_view(&self) -> PageView {
        self.page_view
    }

    /// What the user should read, oldest first.
    #[must_use]
    pub fn notices(&self) -> &[Notice] {
        &self.notices
    }

    /// True while frames move the playhead, or open a run.
    #[must_use]
    pub fn is_moving(&self) -> bool {
        self.playback != Playback::Paused || self.is_opening()
    }

    /// True while a long run is being played before it is shown.
    #[must_use]
    pub fn is_opening(&self) -> bool {
        self.opening.is_some()
    }

    /// The run of this branch as the text of a scenario.
    #[must_use]
    pub fn saved_run(&self) -> String {
        scenario::save(self.header.scenario(), &self.history)
    }

    /// The title of the run.
    #[must_use]
    pub fn title(&self) -> &str {
        match self.header.title.as_str() {
            "" => page::no_title(),
            title => title,
        }
    }

    /// The picture of before is no longer that of now.
    pub(super) fn changed(&mut self) {
        *self.drawn.get_mut() = None;
    }

    /// Another run takes the place of this one, at its beginning. Undo brings this one back.
    pub(super) fn replace(&mut self, scenario: Scenario, history: History) {
        self.leave_lesson();
        self.opening = None;
        // What could not be opened before is of no concern any more.
        self.notices.retain(|notice| notice.tone != Tone::Error);
        let mut before = Box::new(Shelved::new(scenario, history, SimTime::ZERO));
        self.exchange(&mut before);
        self.history.seek(Cursor(0));
        self.keep_replaced(before, self.history.commands().len());
    }

    /// Another run is on the stage: what was made for that of before is of no use.
    pub(super) fn forget_pictures(&mut self) {
        *self.cache.get_mut() = SceneCache::default();
        *self.system.get_mut() = None;
        self.changed();
    }

    pub(super) fn notify(&mut self, tone: Tone, text: impl Into<Rc<str>>) {
        let id = self.next_notice;
        self.next_notice = id.wrapping_add(1);
        let text = text.into();
        // Said again it is news again, and stands there once.
        self.notices.retain(|notice| notice.text != text);
        self.notices.push(Notice { id, tone, text });
        let most = self.notices.len().saturating_sub(NOTICES_MAX);
        self.notices.drain(..most);
    }
}

impl Default for Model {
    fn default() -> Self {
        Self::new()
    }
}
