//! Shows the timeline and the log.

use super::App;
use crate::scene::Scene;
use crate::ui::components::EventLog;
use crate::ui::timeline::Timeline;
use yew::prelude::*;

impl App {
    pub(super) fn timeline(&self, scene: &Scene) -> Html {
        html! {
            <Timeline picture={scene.timeline.clone()} now={scene.now} overlay={self.model.timeline_overlay(false)}
                message={scene.message.as_ref().map(|message| message.id)} />
        }
    }

    pub(super) fn event_log(&self, scene: &Scene) -> Html {
        html! {
            <EventLog lines={scene.account.clone()} has_details={self.has_details} on_details={&self.callbacks.on_details} />
        }
    }
}
