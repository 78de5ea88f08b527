//! The handle at the end of a request's bar in a typed history, moved by dragging or with the arrow keys.

use super::node_button::over;
use crate::app::HistoryMsg;
use crate::depiction::{Handle, StageButton};
use crate::ui::browser;
use crate::ui::link::AppLink;
use web_sys::Element;
use yew::prelude::*;

pub(super) fn knob(button: &StageButton, handle: Handle, link: &AppLink) -> Html {
    let onkeydown = link.reads(move |event: KeyboardEvent| {
        let is_later = match event.key().as_str() {
            "ArrowRight" => true,
            "ArrowLeft" => false,
            "ArrowDown" => handle.is_upright,
            "ArrowUp" => !handle.is_upright,
            _ => return None,
        };
        event.prevent_default();
        Some(HistoryMsg::Nudge(handle, is_later).into())
    });
    let onpointerdown = |event: PointerEvent| {
        if let Some(knob) = event.target_dyn_into::<Element>() {
            // Capturing can't fail while the pointer is down.
            let _ = knob.set_pointer_capture(event.pointer_id());
        }
    };
    let onpointermove = link.reads(move |event: PointerEvent| {
        let knob = event.target_dyn_into::<Element>()?;
        let stage = knob
            .closest(".stage")
            .ok()?
            .filter(|_| knob.has_pointer_capture(event.pointer_id()))?;
        Some(HistoryMsg::Drag(handle, browser::place_in(&event, &stage)).into())
    });
    let time = handle.time.to_string();
    html! {
        <div class="stage-button knob-button" role="slider" tabindex="0" ~style={over(button.area)}
            aria-label={button.label.clone()} aria-valuemin="0" aria-valuemax={handle.time.saturating_add(1).to_string()}
            aria-valuenow={time} aria-orientation={handle.is_upright.then_some("vertical")}
            {onkeydown} {onpointerdown} {onpointermove} onlostpointercapture={link.sends(HistoryMsg::Release)}></div>
    }
}
