//! Saves the latest run and the panic message on `window`, where `www/boot.js` can read them after a crash.

use super::browser;
use crate::app::Snapshot;
use crate::text::page;
use js_sys::Reflect;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use web_sys::console;

thread_local! {
    /// The latest run, kept here because the panic hook can't access the model.
    static LATEST: Cell<Option<Rc<Snapshot>>> = const { Cell::new(None) };
}

/// Records the run to save in case of a panic.
pub(crate) fn note_run(run: Rc<Snapshot>) {
    LATEST.set(Some(run));
}

/// Stores the serialized run in `window.lastRun`, outside Wasm memory, so that it survives a trap that bypasses the panic
/// hook.
pub(crate) fn keep_run(text: &str) {
    leave("lastRun", text);
}

/// Installs a panic hook that saves the message and the run. The trap that follows triggers the crash banner.
pub(crate) fn install() {
    yew::set_custom_panic_hook(Box::new(|information| {
        let technical = information.to_string();
        console::error_1(&JsValue::from_str(&technical));
        leave("lastWords", &page::last_words(&technical));
        if let Some(run) = LATEST.take() {
            keep_run(&run.text());
        }
    }));
}

/// Sets a property on `window`.
fn leave(name: &str, text: &str) {
    if let Some(window) = browser::window() {
        // This fails only if `window` is frozen, and the banner works without it.
        let _ = Reflect::set(&window, &JsValue::from_str(name), &JsValue::from_str(text));
    }
}
