//! Zooms on Ctrl+wheel, which is also how browsers report a touchpad pinch. The wheel alone scrolls the page.

use crate::app::WindowMove;
use crate::checked::truncate;
use crate::ui::browser;
use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, WheelEvent};
use yew::prelude::*;

/// The most that one wheel event counts, in pixels.
const TURN_MAX: f64 = 50.0;
/// The wheel's delta that zooms by a factor of e, in pixels.
const ZOOM_SCALE: f64 = 130.0;
/// Pixels per line, for browsers that report deltas in lines.
const LINE: f64 = 16.0;

/// Reports zoom gestures over `element`, with positions relative to the left edge of `room`.
#[hook]
pub(crate) fn use_wheel_zoom(element: &NodeRef, room: &NodeRef, on_zoom: Callback<WindowMove>) {
    use_effect_with((element.clone(), room.clone(), on_zoom), |(element, room, on_zoom)| {
        let (room, on_zoom) = (room.clone(), on_zoom.clone());
        // The listener must be able to prevent the browser's page zoom.
        let options = EventListenerOptions::enable_prevent_default();
        let listener = element.cast::<Element>().map(|element| {
            EventListener::new_with_options(&element, "wheel", options, move |event| {
                let event: &WheelEvent = event.unchecked_ref();
                if let (true, Some(room)) = (event.ctrl_key() || event.meta_key(), room.cast()) {
                    event.prevent_default();
                    on_zoom.emit(zoom(event, &room));
                }
            })
        });
        move || drop(listener)
    });
}

fn zoom(event: &WheelEvent, room: &Element) -> WindowMove {
    let unit = if event.delta_mode() == WheelEvent::DOM_DELTA_PIXEL { 1.0 } else { LINE };
    let turn = (event.delta_y() * unit).clamp(-TURN_MAX, TURN_MAX);
    let after = truncate(1_000.0 * (-turn / ZOOM_SCALE).exp());
    WindowMove::Zoom { x: browser::place_in(event, room).x, before: 1_000, after }
}
