//! Opens and scrolls to the card for whatever was clicked on the stage.

use super::App;
use super::workbench::Column;
use crate::app::story::TextMsg;
use crate::app::{LessonMsg, Msg, Panel, PracticeMsg, ViewMsg, WhyMsg};
use crate::depiction::{Action, LessonPanel, Question};
use crate::ui::components::{
    ACTION_SEARCH, ACTIONS_TITLE, COMPARISON_TITLE, HEAL_ALL, MESSAGE_CARD, MORE_BUTTON,
    NODE_ACTIONS, OPEN_RISKS, REPLAY_BUTTONS, RISKS_TITLE, SETUP_TITLE, SHOP_TITLE, SIDE_BY_SIDE,
    STEPS_TITLE, WHY_BUTTON, WHY_TITLE,
};
use crate::ui::folds::Fold;
use crate::ui::shown::Shown;
use crate::ui::stage::button_id;
use crate::ui::{browser, screen};
use yew::Context;

impl App {
    /// Returns the element ID of the title to focus in the open explanation or comparison, and the question being
    /// explained. A comparison of two systems, or of two edits of a run, has no question. Returns `None` if nothing is
    /// open.
    pub(super) fn why_focus(&self) -> Option<(&'static str, Option<Question>)> {
        if self.model.run().overlays().shows_other_system()
            || self.model.run().overlays().compared_editions(self.model.document()).is_some()
        {
            return Some((COMPARISON_TITLE, None));
        }
        let title = if self.model.run().overlays().comparison().is_some() {
            COMPARISON_TITLE
        } else {
            WHY_TITLE
        };
        Some((title, Some(self.model.run().overlays().why()?.asked.question)))
    }

    /// Moves the focus into an explanation or comparison that has just opened. When one closes, moves the focus back to a
    /// button that opens it.
    pub(super) fn follow_why(&self, before: Option<(&'static str, Option<Question>)>) {
        let now = self.why_focus();
        if now == before {
            return;
        }
        match now {
            Some((title, _)) => browser::after_render(|| browser::reveal_and_focus(title)),
            None if matches!(before, Some((_, None))) => browser::after_event(|| {
                REPLAY_BUTTONS
                    .into_iter()
                    .chain([SIDE_BY_SIDE, "open-rules", MORE_BUTTON])
                    .for_each(browser::focus_if_lost);
            }),
            None => browser::after_event(|| browser::focus_if_lost(WHY_BUTTON)),
        }
    }

    /// Opens the panel for what the user clicked on the stage, and focuses the matching card in that panel after it
    /// renders.
    pub(super) fn show(&mut self, shown: Shown, context: &Context<Self>) {
        if self.model.is_in_lesson() {
            let panel = match shown {
                Shown::Client(client) => LessonPanel::Client(client),
                Shown::Key => LessonPanel::Replicas,
                Shown::Shop | Shown::Node(_) => return,
                Shown::Partition | Shown::Links => LessonPanel::Network,
            };
            self.apply(ViewMsg::SelectMessage(None), context);
            self.apply(LessonMsg::OpenPanel(panel), context);
        } else {
            let (panel, action) = match shown {
                Shown::Client(client) => (Panel::Client(client), None),
                Shown::Node(node) => return self.show_actions(Some(node), context),
                Shown::Key | Shown::Shop => (Panel::Cards, None),
                Shown::Partition => (Panel::Network, Some(Action::Partition)),
                Shown::Links => (Panel::Network, Some(Action::Link)),
            };
            self.open_panel(panel, context);
            self.action = action;
            match shown {
                Shown::Key => self.unfolded.set(Fold::Replicas, true),
                Shown::Shop if self.presents => self.unfolded.set(Fold::Details, true),
                _ => {}
            }
        }
        let title = match shown {
            Shown::Client(client) => format!("client-{client}"),
            Shown::Key => "replicas-title".to_owned(),
            Shown::Node(_) => return,
            Shown::Shop => SHOP_TITLE.to_owned(),
            Shown::Partition => HEAL_ALL.to_owned(),
            Shown::Links => "links-title".to_owned(),
        };
        browser::after_render(move || browser::reveal_and_focus(&title));
    }

    /// Shows a panel in the side column, and moves the focus into it. When a panel closes, the focus returns to the
    /// control that opened it.
    pub(super) fn open_panel(&mut self, panel: Panel, context: &Context<Self>) {
        let title = match (panel, self.model.run().panel()) {
            (Panel::Rules, _) => SETUP_TITLE.to_owned(),
            (Panel::Risks, _) => RISKS_TITLE.to_owned(),
            // A finger's keyboard would cover the list.
            (Panel::Network, _) if self.has_short_menus() && !self.presents => {
                ACTIONS_TITLE.to_owned()
            }
            (Panel::Network, _) => ACTION_SEARCH.to_owned(),
            (Panel::Client(client), _) => format!("client-{client}"),
            (_, Panel::Client(client)) => format!("open-client-{client}"),
            (_, Panel::Network) => "open-network".to_owned(),
            (_, Panel::Risks) => OPEN_RISKS.to_owned(),
            (_, Panel::Home | Panel::Cards) => STEPS_TITLE.to_owned(),
            _ => "open-rules".to_owned(),
        };
        if let Panel::Client(client) = panel {
            self.phone_client = client;
        }
        if panel == Panel::Network {
            self.apply(TextMsg::ClearSteps, context);
        }
        self.action = None;
        self.clear_column(context);
        self.apply(ViewMsg::OpenPanel(panel), context);
        match panel {
            Panel::Home | Panel::Cards => browser::after_render(move || {
                browser::after_event(move || {
                    [title.as_str(), "open-steps", STEPS_TITLE]
                        .into_iter()
                        .for_each(browser::focus_if_lost)
                });
            }),
            _ => browser::after_render(move || browser::reveal_and_focus(&title)),
        }
    }

    /// Closes whatever would hide the panel that is about to open.
    fn clear_column(&mut self, context: &Context<Self>) {
        self.unfolded.close_panel();
        if self.model.run().overlays().why().is_some() {
            self.apply(WhyMsg::Close, context);
        }
        self.apply(ViewMsg::SelectNode(None), context);
        self.apply(ViewMsg::SelectMessage(None), context);
    }

    /// Goes back to the list of steps. If that's already showing, closes the presenter view's column.
    pub(super) fn leave_panel(&mut self, context: &Context<Self>) {
        match self.column(&self.model.depiction()) {
            Column::Steps => self.unfolded.set(Fold::Details, false),
            Column::Text => self.apply(TextMsg::Close, context),
            _ => {}
        }
        self.open_panel(Panel::Home, context);
    }

    /// Applies a message that selects something, and opens the panel that shows the selection.
    pub(super) fn inspect(&mut self, msg: Msg, context: &Context<Self>) {
        if matches!(msg, Msg::View(ViewMsg::SelectRequest(_))) && !self.model.is_in_lesson() {
            self.clear_column(context);
            self.unfolded.set(Fold::Request, true);
            browser::after_render(|| {
                browser::after_event(|| browser::focus_if_lost("close-panel"))
            });
        }
        self.apply(ViewMsg::OpenPanel(Panel::Cards), context);
        self.apply(msg, context);
    }

    /// Switches the phone layout's bar to this client. An open client panel switches too.
    pub(super) fn turn_to(&mut self, client: u16, context: &Context<Self>) {
        self.phone_client = client;
        if matches!(self.model.run().panel(), Panel::Client(_)) {
            self.apply(ViewMsg::OpenPanel(Panel::Client(client)), context);
        }
    }

    pub(super) fn toggle(&mut self, fold: Fold, context: &Context<Self>) {
        let was_open = match fold {
            Fold::Sheet => return self.toggle_sheet(context),
            Fold::Log => self.column(&self.model.depiction()) == Column::Log,
            _ => self.unfolded.has(fold),
        };
        if fold != Fold::Timeline {
            self.open_panel(Panel::Cards, context);
        }
        self.unfolded.set(fold, !was_open);
    }

    /// Returns true if pressing a node opens a short menu first, because there is no mouse or no side column.
    pub(super) fn has_short_menus(&self) -> bool {
        self.presents || !screen::is(screen::DESK)
    }

    /// Opens or closes a node's menu.
    pub(super) fn open_menu(&mut self, node: Option<u16>, context: &Context<Self>) {
        if self.model.is_in_lesson() || !self.has_short_menus() {
            return self.show_actions(node, context);
        }
        if node.is_some() {
            self.apply(ViewMsg::SelectNode(None), context);
        }
        let closed = std::mem::replace(&mut self.menu, node);
        focus_actions(node, closed);
    }

    /// Shows or hides all of a node's actions. Lessons use a menu, and the workbench uses a panel.
    pub(super) fn show_actions(&mut self, node: Option<u16>, context: &Context<Self>) {
        if node.is_some() && self.model.run().withheld().is_some() {
            return self.apply(LessonMsg::Practice(PracticeMsg::Peek), context);
        }
        let is_in_lesson = self.model.is_in_lesson();
        let closed = match is_in_lesson {
            true => self.menu,
            false => self.model.depiction().node.as_ref().map(|node| node.id),
        };
        self.menu = node.filter(|_| is_in_lesson);
        if node.is_some() || !is_in_lesson {
            self.apply(ViewMsg::SelectNode(node), context);
        }
        focus_actions(node, closed);
    }
}

/// Moves the focus into the actions of the `opened` node, or back to the button of the `closed` node.
fn focus_actions(opened: Option<u16>, closed: Option<u16>) {
    browser::after_render(move || match (browser::element(NODE_ACTIONS), closed) {
        (Some(actions), _) if opened.is_some() => browser::focus_first(&actions),
        (None, Some(closed)) => {
            browser::after_event(move || browser::focus_if_lost(&button_id(closed)));
        }
        _ => {}
    });
}

/// Scrolls to the new selection's inspector after it renders.
pub(super) fn reveal(msg: &ViewMsg) {
    let card = match msg {
        ViewMsg::SelectNode(Some(_)) => "inspected-node",
        ViewMsg::SelectMessage(Some(_)) => MESSAGE_CARD,
        ViewMsg::SelectRequest(_) => "inspected-request",
        _ => return,
    };
    browser::after_render(move || browser::reveal(card));
}
