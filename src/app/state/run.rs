//! A run that isn't on the stage, and the parts that every run has.

use crate::app::drafts::Draft;
use crate::app::state::header::Header;
use crate::app::state::lecture::Lecture;
use crate::dynamo::ids::OpId;
use crate::link::PageLink;
use crate::projection::Selection;
use crate::scenario::{Player, Scenario};
use crate::sim::history::{History, TakenBack};
use crate::time::SimTime;
use std::rc::Rc;

/// A run with all that a user had before them.
#[derive(Debug)]
pub(in crate::app) struct Shelved {
    pub header: Rc<Header>,
    pub history: History,
    pub time: SimTime,
    pub drafts: Vec<Rc<Draft>>,
    pub readings: Vec<Option<PendingRead>>,
    pub selection: Selection,
    pub undone: Vec<Undone>,
    pub lecture: Option<Lecture>,
    /// The run that will take the place of this one.
    pub opening: Option<Box<Opening>>,
}

/// A run that another has taken the place of.
#[derive(Debug)]
pub(in crate::app) struct ReplacedRun {
    pub run: Box<Shelved>,
    /// How many commands there were when the other one came.
    pub begun_with: usize,
}

impl Shelved {
    /// A run that nobody has looked at yet.
    pub(in crate::app) fn new(scenario: Scenario, history: History, time: SimTime) -> Self {
        Self::with_header(Header::of(scenario), history, time)
    }

    /// Returns the default cluster before anything has happened.
    pub(in crate::app) fn of_default_cluster() -> Self {
        let header = Header::of_default_cluster();
        let history = History::new(&header.setup);
        Self::with_header(header, history, SimTime::ZERO)
    }

    fn with_header(header: Header, history: History, time: SimTime) -> Self {
        let header = Rc::new(header);
        let (drafts, readings, selection, undone, opening) = Default::default();
        Self { header, history, time, drafts, readings, selection, undone, opening, lecture: None }
    }

    /// Whether anything was done in it.
    pub(in crate::app) fn has_deeds(&self) -> bool {
        // A scene can be opened again, so it must not push the user's own run off the shelf.
        let scripted = self.lecture.as_ref().map_or(0, |lecture| lecture.commands);
        self.history.branches().count() > 1 || self.history.commands().len() > scripted
    }
}

/// Something that was taken back.
#[derive(Clone, Debug)]
pub(in crate::app) struct Undone {
    pub taken: TakenBack,
    /// Where the playhead stood then.
    pub time: SimTime,
    /// What it was.
    pub deed: Rc<str>,
}

/// A run that takes so long to play that it is played between frames, before it is shown.
#[derive(Debug)]
pub(in crate::app) struct Opening {
    pub scenario: Scenario,
    pub player: Player,
    pub link: PageLink,
}

/// A read under way, and the draft as it was when it began.
#[derive(Clone, Debug)]
pub(in crate::app) struct PendingRead {
    pub op: OpId,
    pub draft: Rc<Draft>,
}
