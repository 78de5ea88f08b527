//! Keyboard navigation in menus. Arrow keys cycle through the controls; Home and End jump to the first and
//! last.

use super::browser;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, KeyboardEvent, MouseEvent};

/// Moves focus within the enclosing menu. Text fields keep their cursor keys.
pub(crate) fn on_key(event: &KeyboardEvent) {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let Some(target) = target else { return };
    let Some(menu) = target.closest(".menu, .node-menu, .short-menu").ok().flatten() else {
        return;
    };
    // A node's panel stays open, so leave Home and End for seeking.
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
    // Focusing a visible control can't fail.
    let _ = controls[next].focus();
}

/// Closes the menu `id` when an item of one of its submenus is chosen. The browser closes only the submenu.
pub(crate) fn close_after_choice(id: &str, event: &MouseEvent) {
    if browser::nearest_attribute(event, "popovertargetaction").is_some() {
        close(id);
    }
}

pub(crate) fn close(id: &str) {
    if let Some(menu) = browser::element(id) {
        // This fails only if the menu is closed already.
        let _ = menu.unchecked_into::<HtmlElement>().hide_popover();
    }
}

/// Returns the style that makes a button the anchor of the menu `id` that it opens. Before Chrome 133, that isn't
/// automatic.
pub(crate) fn anchor(id: &str) -> String {
    format!("anchor-name:--{id}")
}

/// Returns the style that places the menu `id` at its [`anchor`].
pub(crate) fn anchored(id: &str) -> String {
    format!("position-anchor:--{id}")
}
