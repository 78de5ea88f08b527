//! Per-run state, including inactive runs.

use crate::app::lectures::state::{OpenDemo, Slot};
use crate::app::state::editions::{Editions, Return};
use crate::app::state::editor::Editor;
use crate::app::state::header::Header;
use crate::limits::RUN_BYTES_MAX;
use crate::link::PageLink;
use crate::projection::Selection;
use crate::scenario::{self, LecturePart, Player, Scenario};
use crate::sim::history::History;
use crate::time::SimTime;
use std::rc::Rc;

/// An inactive run with its UI state.
#[derive(Debug)]
pub(in crate::app) struct InactiveRun {
    pub header: Rc<Header>,
    pub history: History,
    pub time: SimTime,
    pub editor: Editor,
    pub selection: Selection,
    pub undone: Vec<Undone>,
    pub editions: Editions,
    pub open_demo: Option<OpenDemo>,
    /// A run that is still loading and will replace this one.
    pub opening: Option<Box<Opening>>,
}

/// A replaced run that undo can restore.
#[derive(Debug)]
pub(in crate::app) struct ReplacedRun {
    pub run: Box<InactiveRun>,
    /// How many commands the new run had when it replaced this one.
    pub begun_with: usize,
}

impl InactiveRun {
    pub(in crate::app) fn new(scenario: Scenario, history: History, time: SimTime) -> Self {
        Self::with_header(Header::of(scenario), history, time)
    }

    /// Returns the default cluster in its initial state.
    pub(in crate::app) fn of_default_cluster() -> Self {
        let header = Header::of_default_cluster();
        let history = History::new(&header.setup);
        Self::with_header(header, history, SimTime::ZERO)
    }

    pub(in crate::app) fn with_header(header: Header, history: History, time: SimTime) -> Self {
        let header = Rc::new(header.for_new_run());
        let (editor, selection, undone, editions, opening) = Default::default();
        Self {
            header,
            history,
            time,
            editor,
            selection,
            undone,
            editions,
            opening,
            open_demo: None,
        }
    }

    /// Returns true if the run has commands or branches worth keeping.
    pub(in crate::app) fn has_commands(&self) -> bool {
        // A lecture demo can be reopened, so it must not evict the user's inactive run.
        let scripted = self.open_demo.as_ref().map_or(0, |demo| demo.script.len());
        self.history.branches().count() > 1 || self.history.commands().len() > scripted
    }
}

/// An entry on the redo stack.
#[derive(Clone, Debug)]
pub(in crate::app) struct Undone {
    pub to: Return,
    /// The display name of the command that was undone.
    pub action: Rc<str>,
}

/// A long run that is simulated over several frames before it is shown.
#[derive(Debug)]
pub(in crate::app) struct Opening {
    pub scenario: Scenario,
    pub player: Player,
    pub link: PageLink,
    /// The run's position in a lecture or among the built-in scenes. Set only if the run is a lecture scene.
    pub slot: Option<Rc<Slot>>,
    /// The playhead, drafts and view from before a reload, as `Model::place` saved them.
    pub place: Option<String>,
    /// Set if the run is a lecture's part that the user wants to edit.
    pub part: Option<Rc<LecturePart>>,
}

/// Plays a scenario to its end or to the page's memory limit.
pub(in crate::app) fn played(scenario: &Scenario) -> History {
    scenario::play_within(scenario, RUN_BYTES_MAX).history
}
