//! Shows the timeline and the log.

use super::App;
use crate::depiction::{self, Depiction};
use crate::ui::components::{EventLog, TimelineTools};
use crate::ui::timeline::Timeline;
use std::rc::Rc;
use yew::prelude::*;

impl App {
    pub(super) fn timeline(&self, depiction: &Depiction) -> Html {
        html! {
            <Timeline picture={depiction.timeline.clone()} now={depiction.now} overlay={self.model.timeline_overlay(false)}
                message={depiction.message.as_ref().map(|message| message.id)} />
        }
    }

    pub(super) fn timeline_tools(&self, picture: Option<Rc<depiction::Timeline>>) -> Html {
        html! {
            <TimelineTools position={self.model.position()} branches={Rc::new(self.model.branches())} {picture}
                hidden={self.model.run().hidden_messages()} has_log={self.model.system().has_log} />
        }
    }

    pub(super) fn event_log(&self, depiction: &Depiction) -> Html {
        html! {
            <EventLog lines={depiction.account.clone()} has_details={self.has_details} on_details={&self.callbacks.on_details} />
        }
    }
}
