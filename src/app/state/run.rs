//! The runs that aren't on the stage: one that was replaced, and one that is loading.

use crate::app::lectures::state::Slot;
use crate::app::open_run::OpenRun;
use crate::limits::RUN_BYTES_MAX;
use crate::link::PageLink;
use crate::scenario::{self, LecturePart, Player, Scenario};
use crate::sim::history::History;
use std::rc::Rc;

/// A replaced run that undo can restore.
#[derive(Debug)]
pub(in crate::app) struct ReplacedRun {
    pub run: Box<OpenRun>,
    /// How many commands the new run had when it replaced this one.
    pub begun_with: usize,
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
