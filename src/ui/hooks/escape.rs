//! Cancels a drag with Escape.

use crate::ui::browser;
use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::*;

/// Intercepts Escape and calls `on_escape` while `is_active`.
#[hook]
pub(crate) fn use_escape(is_active: bool, on_escape: Callback<()>) {
    use_effect_with(is_active, move |is_active| {
        let window = browser::window().filter(|_| *is_active);
        let options = EventListenerOptions::run_in_capture_phase();
        let listener = window.map(|window| {
            EventListener::new_with_options(&window, "keydown", options, move |event| {
                if event.unchecked_ref::<KeyboardEvent>().key() == "Escape" {
                    event.stop_propagation();
                    on_escape.emit(());
                }
            })
        });
        move || drop(listener)
    });
}
