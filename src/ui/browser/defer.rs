//! Defers work that needs the updated page, such as moving the focus.

use gloo_timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;

/// Runs `work` once the current handler has returned and Yew has rendered. This is a microtask, so no input can
/// come first.
pub(crate) fn after_render(work: impl FnOnce() + 'static) {
    spawn_local(async { work() });
}

/// Runs `work` after the current event's default action, such as closing a menu or moving the focus.
///
/// Browsers handle input before timers, so the user may have moved on by then. `work` may recover a lost focus,
/// but must never take it from a control.
pub(crate) fn after_event(work: impl FnOnce() + 'static) {
    Timeout::new(0, work).forget();
}
