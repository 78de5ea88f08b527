//! Scroll anchoring for the hovered element. When content above it changes height, the column scrolls to
//! compensate. Disabled on devices without hover.

use crate::ui::browser;
use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event};
use yew::prelude::*;

/// The hovered element and its offset from the top of the column's content.
type Anchor = Option<(Element, f64)>;

/// Keeps the hovered element in place whenever `content` changes.
#[hook]
pub(crate) fn use_scroll_anchor<T: PartialEq + 'static>(column: &NodeRef, content: T) {
    let anchor = use_mut_ref(|| Anchor::None);
    let (held, column_ref) = (anchor.clone(), column.clone());
    use_effect_with(column.clone(), move |column| {
        let can_hover = browser::media("(hover: hover)").is_some_and(|media| media.matches());
        let listener = column.cast::<Element>().filter(|_| can_hover).map(|column| {
            let target = column.clone();
            EventListener::new(&target, "pointerover", move |event: &Event| {
                let on = event.target().and_then(|on| on.dyn_into::<Element>().ok());
                let offset = |on: Element| browser::offset_in(&on, &column).map(|top| (on, top));
                held.replace(on.and_then(offset));
            })
        });
        move || drop(listener)
    });
    use_effect_with(content, move |_| {
        let column = column_ref.cast::<Element>();
        let mut anchor = anchor.borrow_mut();
        if let (Some(column), Some((on, before))) = (column, anchor.as_mut())
            && on.matches(":hover").unwrap_or(false)
            && let Some(now) = browser::offset_in(on, &column)
        {
            column.scroll_by_with_x_and_y(0.0, now - *before);
            *before = now;
        }
    });
}
