//! Briefly expands a `details` element when the value it explains changes.

use gloo_timers::callback::Interval;
use web_sys::Element;
use yew::prelude::*;

/// Long enough to read three short sentences.
const OPEN_MS: u32 = 8_000;
/// Closing must not move anything under the pointer, or take the focus away.
const IN_USE: &str = ":focus-within, .right:hover *";

/// Returns the reference for a `details` element. One that the user opened stays open.
#[hook]
pub(crate) fn use_brief_opening<T: Clone + PartialEq + 'static>(value: T) -> NodeRef {
    let fold = use_node_ref();
    let before = use_mut_ref(|| value.clone());
    let is_brief = use_mut_ref(|| false);
    use_effect_with((value, fold.clone()), move |(value, fold)| {
        let has_changed = before.replace(value.clone()) != *value;
        let fold = fold
            .cast::<Element>()
            .filter(|fold| has_changed && (*is_brief.borrow() || !fold.has_attribute("open")));
        let closing = fold.map(|fold| {
            is_brief.replace(fold.set_attribute("open", "").is_ok());
            Interval::new(OPEN_MS, move || {
                if fold.matches(IN_USE) == Ok(false) && is_brief.take() {
                    // The name is valid, so this can't fail.
                    let _ = fold.remove_attribute("open");
                }
            })
        });
        move || drop(closing)
    });
    fold
}
