//! Arrow keys in menus: they go from one control to the next and around, Home and End to the first and
//! the last.

use super::browser;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};

/// Moves the focus in the menu around it, if the key does that there. A field keeps the keys that move
/// in its text.
pub(crate) fn on_key(event: &KeyboardEvent) {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let Some(target) = target else { return };
    let Some(menu) = target.closest(".menu, .node-menu").ok().flatten() else { return };
    // A node's panel stays open, so Home and End go on moving through the run.
    let has_ends = target.tag_name() != "INPUT" && !matches!(menu.matches(".right *"), Ok(true));
    let controls = browser::controls_in(&menu);
    let Some(last) = controls.len().checked_sub(1) else { return };
    let now = controls.iter().position(|control| target == **control);
    let next = match event.key().as_str() {
        "ArrowDown" => now.map_or(0, |now| if now == last { 0 } else { now + 1 }),
        "ArrowUp" => now.map_or(last, |now| now.checked_sub(1).unwrap_or(last)),
        "Home" if has_ends => 0,
        "End" if has_ends => last,
        _ => return,
    };
    event.prevent_default();
    event.stop_propagation();
    // A control that is seen can take the focus.
    let _ = controls[next].focus();
}
