//! The panels beside the stage.

use crate::depiction::StageView;
use crate::projection::Selection;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Panel {
    /// The default panel. It shows the same cards as `Cards`, except on a phone, where the panel is folded away.
    #[default]
    Home,
    /// The cards for the request, the versions, and the selected node or message. Empty cards are left out.
    Cards,
    Client(u16),
    /// The Setup panel: the system, N, R and W, and all other protocol settings.
    Rules,
    /// Partitions, delays and losses.
    Network,
    /// The form for typing a ring.
    OwnRing,
    /// The table that compares settings of R and W.
    Compare,
    /// The form for typing vector clocks.
    OwnClocks,
    /// The form for typing a history, which the stage then shows instead of the run.
    OwnHistory,
    /// What can go wrong with the settings.
    Risks,
}

impl Panel {
    /// Puts `view` on the stage, and closes this panel if it would cover the view's controls.
    pub(in crate::app) fn show_view(&mut self, view: StageView, selection: &mut Selection) {
        (selection.view, selection.rung) = (view, None);
        // These views have their controls among the cards.
        let has_card = matches!(view, StageView::Keys | StageView::Repair | StageView::Load);
        let is_card_covered =
            has_card && matches!(self, Self::Client(_) | Self::Rules | Self::Network);
        if is_card_covered || *self == Self::OwnHistory {
            *self = Self::Home;
        }
    }

    /// Closes this panel and the inspectors.
    pub(in crate::app) fn close(&mut self, selection: &mut Selection) {
        *self = Self::Home;
        (selection.node, selection.message) = (None, None);
    }
}
