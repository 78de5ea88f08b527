//! What is pressed in the picture leads to the card that says more of it: the card's tab or panel opens,
//! and its column scrolls to it.

use super::App;
use crate::app::{LeftTab, LessonMsg, Panel, ViewMsg};
use crate::scene::LessonPanel;
use crate::ui::browser;
use crate::ui::components::{HEAL_ALL, MESSAGE_CARD};
use crate::ui::shown::Shown;
use gloo_timers::callback::Timeout;
use yew::Context;

impl App {
    /// Opens the tab and the panel of a card, and leads to it once it is drawn.
    pub(super) fn show(&mut self, shown: Shown, context: &Context<Self>) {
        if self.model.is_in_lesson() {
            let panel = match shown {
                Shown::Client(client) => LessonPanel::Client(client),
                Shown::Key => LessonPanel::Replicas,
                Shown::Partition | Shown::Links => LessonPanel::Network,
                Shown::System => LessonPanel::Rules,
            };
            self.apply(ViewMsg::SelectMessage(None), context);
            self.apply(LessonMsg::OpenPanel(panel), context);
        }
        let (panel, tab) = match shown {
            Shown::Client(client) => (Panel::Client(client), LeftTab::Clients),
            Shown::Key => (Panel::Inspect, self.model.panels().left),
            Shown::Partition | Shown::Links => (Panel::Quorum, LeftTab::Network),
            Shown::System => (Panel::Quorum, LeftTab::System),
        };
        self.apply(ViewMsg::OpenPanel(panel), context);
        self.apply(ViewMsg::OpenTab(tab), context);
        let title = match shown {
            Shown::Client(client) => format!("client-{client}"),
            Shown::Key => "replicas-title".to_owned(),
            Shown::Partition => HEAL_ALL.to_owned(),
            Shown::Links => "links-title".to_owned(),
            Shown::System => "system-title".to_owned(),
        };
        Timeout::new(0, move || browser::lead_to(&title)).forget();
    }
}

/// Has the right column scroll to what was put into an inspector, once it is drawn.
pub(super) fn reveal(msg: &ViewMsg) {
    let card = match msg {
        ViewMsg::SelectNode(Some(_)) => "inspected-node",
        ViewMsg::SelectMessage(Some(_)) => MESSAGE_CARD,
        ViewMsg::SelectRequest(_) => "inspected-request",
        _ => return,
    };
    Timeout::new(0, move || browser::reveal(card)).forget();
}
