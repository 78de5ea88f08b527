//! Tracks the panel that is open beside the stage.

use crate::app::model::Model;
use crate::app::{Notice, Panel};
use crate::scene::FlightRole;

impl Model {
    /// Returns the open panel.
    pub fn panel(&self) -> Panel {
        match self.panel {
            // Another run may have fewer clients.
            Panel::Client(client) if usize::from(client) >= self.editor.drafts().len() => {
                Panel::Home
            }
            panel => panel,
        }
    }

    /// Returns the message role that is hidden on the stage and the timeline.
    pub fn hidden_messages(&self) -> Option<FlightRole> {
        self.selection.hidden
    }

    /// Returns the notices that the presenter view shows.
    pub(crate) fn presenter_notices(&self) -> Vec<Notice> {
        self.notices.without_passed_time()
    }

    #[cfg(any(target_arch = "wasm32", test))]
    pub(crate) fn notice_button(&self) -> Option<crate::app::NoticeButton> {
        self.notices.button().cloned()
    }

    /// Closes the open panel and the inspectors.
    pub(in crate::app) fn close_panels(&mut self) {
        self.panel = Panel::Home;
        self.selection.node = None;
        self.selection.message = None;
    }
}
