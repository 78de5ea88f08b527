//! Shows the timeline and the log.

use super::App;
use crate::scene::{self, Scene};
use crate::ui::components::{EventLog, TimelineTools};
use crate::ui::timeline::Timeline;
use std::rc::Rc;
use yew::prelude::*;

impl App {
    pub(super) fn timeline(&self, scene: &Scene) -> Html {
        html! {
            <Timeline picture={scene.timeline.clone()} now={scene.now} overlay={self.model.timeline_overlay(false)}
                message={scene.message.as_ref().map(|message| message.id)} />
        }
    }

    pub(super) fn timeline_tools(&self, picture: Option<Rc<scene::Timeline>>) -> Html {
        html! {
            <TimelineTools position={self.model.position()} branches={Rc::new(self.model.branches())} {picture}
                hidden={self.model.run().hidden_messages()} has_log={self.model.system().has_log} />
        }
    }

    pub(super) fn event_log(&self, scene: &Scene) -> Html {
        html! {
            <EventLog lines={scene.account.clone()} has_details={self.has_details} on_details={&self.callbacks.on_details} />
        }
    }
}
