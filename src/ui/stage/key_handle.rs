//! The handle that moves the key around the ring, by dragging or with the arrow keys.

use super::node_button::over;
use crate::app::KeyMove;
use crate::checked::{narrow, truncate};
use crate::depiction::{Dial, Point, StageButton};
use crate::ui::browser;
use crate::ui::link::AppLink;
use std::f64::consts::TAU;
use web_sys::Element;
use yew::prelude::*;

pub(super) fn key_handle(button: &StageButton, dial: Dial, link: &AppLink) -> Html {
    let onkeydown = link.reads(|event: KeyboardEvent| {
        let change = match event.key().as_str() {
            "Escape" => return Some(KeyMove::Cancel.into()),
            key => KeyMove::Nudge(is_clockwise(key)?),
        };
        event.prevent_default();
        // The arrow keys also step through the run.
        event.stop_propagation();
        Some(change.into())
    });
    let onkeyup = link
        .reads(|event: KeyboardEvent| is_clockwise(&event.key()).map(|_| KeyMove::Place.into()));
    let onpointerdown = |event: PointerEvent| {
        if let Some(handle) = event.target_dyn_into::<Element>() {
            // Capturing can't fail while the pointer is down.
            let _ = handle.set_pointer_capture(event.pointer_id());
        }
    };
    let onpointermove = link.reads(move |event: PointerEvent| {
        let handle = event.target_dyn_into::<Element>()?;
        let stage = handle.closest(".stage").ok()?;
        let stage = stage.filter(|_| handle.has_pointer_capture(event.pointer_id()))?;
        Some(KeyMove::To(number_toward(dial, browser::place_in(&event, &stage))).into())
    });
    html! {
        <div class="stage-button key-handle" role="slider" tabindex="0" ~style={over(button.area)} data-testid="key-handle"
            aria-label={button.label.clone()} title={button.label.clone()}
            aria-valuemin={dial.from.to_string()} aria-valuemax={dial.to.to_string()} aria-valuenow={dial.number.to_string()}
            {onkeydown} {onkeyup} {onpointerdown} {onpointermove} onpointercancel={link.sends(KeyMove::Cancel)}
            onlostpointercapture={link.sends(KeyMove::Release)} onblur={link.sends(KeyMove::Release)}></div>
    }
}

/// Returns the way in which `key` turns the dial, or `None` if it isn't an arrow key.
fn is_clockwise(key: &str) -> Option<bool> {
    match key {
        "ArrowRight" | "ArrowUp" => Some(true),
        "ArrowLeft" | "ArrowDown" => Some(false),
        _ => None,
    }
}

/// Returns the ring's number that lies in the direction of `pointer`, seen from the ring's center.
fn number_toward(dial: Dial, pointer: Point) -> i64 {
    let angle = f64::from(pointer.x - dial.center.x).atan2(f64::from(dial.center.y - pointer.y));
    let parts = truncate::<i32>(angle / TAU * f64::from(Dial::TURN)) - dial.zero;
    let (parts, turn) = (narrow::<u128>(parts.rem_euclid(Dial::TURN)), narrow::<u128>(Dial::TURN));
    let size = u128::from(dial.to.abs_diff(dial.from)) + 1;
    dial.from.wrapping_add_unsigned(narrow((parts * size + turn / 2) / turn % size))
}
