//! Briefly expands a `details` element when the value it explains changes.

use gloo_timers::callback::Interval;
use web_sys::Element;
use yew::prelude::*;

/// Long enough to read three short sentences.
const OPEN_MS: u32 = 8_000;
/// Matches while collapsing would shift content under the pointer or lose focus.
const IN_USE: &str = ":focus-within, .right:hover *";

/// Returns a ref to attach to a `details` element. The element stays open if the user opened it.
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
