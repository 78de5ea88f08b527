//! The controls and counters above the timeline when it's the main view.

use crate::app::ViewMsg;
use crate::scene::{Timeline, TimelineOverlay};
use crate::text::page::timeline;
use crate::ui::attributes::aria_bool;
use crate::ui::link::AppLink;
use yew::prelude::*;

pub(crate) fn bar(picture: &Timeline, overlay: &TimelineOverlay, link: &AppLink) -> Html {
    let order = |text: &'static str, name: &'static str, is_by_event: bool| {
        html! {
            <button class="segment" aria-pressed={aria_bool(is_by_event == picture.is_by_event)} data-testid={name}
                onclick={link.sends(ViewMsg::OrderByEvent(is_by_event))}>{ text }</button>
        }
    };
    let (text, onclick) = match overlay.span {
        Some(_) => (timeline::CLEAR, link.sends(ViewMsg::SelectSpan(None))),
        None => (timeline::SELECT, link.inspects(ViewMsg::SelectSpan(Some(picture.shown)))),
    };
    html! {
        <div class="timeline-bar">
            <div class="segments" role="group" aria-label={timeline::ORDER}>
                { order(timeline::BY_TIME, "by-time", false) }
                { order(timeline::BY_EVENT, "by-event", true) }
            </div>
            <button class="button" data-testid="select-span" {onclick}>{ text }</button>
            <p data-testid="traffic">{ overlay.counts.map(|counts| timeline::traffic(overlay.span, counts)) }</p>
            <p class="timeline-hint">{ timeline::HINT }</p>
        </div>
    }
}
