//! Which panel the workbench shows beside the stage.

use super::model::Model;
use crate::scene::FlightRole;

/// What the side of the workbench shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Panel {
    /// Nothing was chosen: the first client if the stage has no room for its buttons, or else the cards.
    #[default]
    Home,
    /// The cards that have something to say: request, versions, the selected node or message.
    Cards,
    /// The client with this number.
    Client(u16),
    /// The system, N, R and W, and all other rules.
    Rules,
    /// Partitions, delays and losses.
    Network,
}

impl Model {
    /// Returns the open panel.
    #[must_use]
    pub fn panel(&self) -> Panel {
        match self.panel {
            // Another run may have fewer clients.
            Panel::Client(client) if usize::from(client) >= self.drafts.len() => Panel::Home,
            panel => panel,
        }
    }

    /// Returns the kind of message that the stage and the timeline leave out.
    #[must_use]
    pub fn hidden_messages(&self) -> Option<FlightRole> {
        self.selection.hidden
    }

    /// Closes the open panel and the inspectors.
    pub(super) fn close_panels(&mut self) {
        self.panel = Panel::Home;
        (self.selection.node, self.selection.message) = (None, None);
    }
}
