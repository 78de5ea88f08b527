//! Short ways for tests to look at the model's document.

use crate::app::state::header::Header;
use crate::app::{Model, ViewMsg, update};
use crate::depiction::Size;
use crate::sim::history::History;
use crate::time::SimTime;
use std::rc::Rc;

impl Model {
    pub(crate) fn history(&self) -> &History {
        self.document().history()
    }

    pub(in crate::app) fn header(&self) -> &Rc<Header> {
        self.document().header()
    }

    pub(in crate::app) fn time(&self) -> SimTime {
        self.document().time()
    }

    /// Replaces the document with `history`, a run of the same setup.
    pub(super) fn load(&mut self, history: History) {
        let (header, time) = (Rc::clone(self.header()), self.time());
        self.player().load_history(header, history, time);
        self.run.refresh();
    }

    /// Gives the stage this size, as the page does when its window changes.
    pub(crate) fn resize_stage(&mut self, size: Size) {
        let needs = self.run.selection.needs;
        update(self, ViewMsg::FitStage(size, needs));
    }
}
