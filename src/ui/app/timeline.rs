//! Shows the timeline below the stage or in its place.

use super::App;
use crate::app::{ViewMsg, WindowMove};
use crate::scene::Scene;
use crate::ui::components::EventLog;
use crate::ui::folds::Fold;
use crate::ui::timeline::{Timeline, bar};
use yew::prelude::*;

impl App {
    pub(super) fn is_timeline_main(&self) -> bool {
        self.unfolded.has(Fold::TimelineOnly) && !self.presents && !self.model.is_in_lesson()
    }

    /// Gives the timeline the stage's space, or gives it back.
    pub(super) fn set_timeline_main(&mut self, is_main: bool, context: &Context<Self>) {
        self.unfolded.set(Fold::TimelineOnly, is_main);
        // Only the main view has the order switch.
        let msg = if is_main {
            ViewMsg::MoveWindow(WindowMove::Fill)
        } else {
            ViewMsg::OrderByEvent(false)
        };
        self.apply(msg, context);
    }

    pub(super) fn timeline(&self, scene: &Scene) -> Html {
        let is_main = self.is_timeline_main();
        html! {
            <Timeline picture={scene.timeline.clone()} now={scene.now} overlay={self.model.timeline_overlay(is_main)}
                {is_main} message={scene.message.as_ref().map(|message| message.id)} />
        }
    }

    pub(super) fn main_timeline(&self, scene: &Scene) -> Html {
        html! {
            <div class="timeline-view">
                { bar(&scene.timeline, &self.model.timeline_overlay(true), &self.callbacks.link) }
                { self.timeline(scene) }
            </div>
        }
    }

    /// Renders the log of the selected span, or else up to the playhead.
    pub(super) fn event_log(&self, scene: &Scene) -> Html {
        let overlay = self.model.timeline_overlay(self.is_timeline_main());
        html! {
            <EventLog lines={overlay.lines.as_ref().unwrap_or(&scene.account).clone()} span={overlay.span}
                has_details={self.has_details} on_details={&self.callbacks.on_details} />
        }
    }
}
