//! Links to the guide. It opens in its own tab, so that a lesson or a run stays where it is.

use crate::text::page::paper::{TERMS, anchor};
use crate::ui::browser::address_of;
use yew::prelude::*;

pub(super) fn link(class: &'static str, name: &'static str, label: &'static str) -> Html {
    link_to("", class, name, label)
}

/// Links a term to its definition in the guide. A term stays plain text if the guide lacks it, which can happen with a
/// site's own lessons.
pub(super) fn term(term: &str) -> Html {
    if !TERMS.iter().any(|(known, _)| *known == term) {
        return html! { <span class="path-term">{ term }</span> };
    }
    link_to(&format!("#term-{}", anchor(term)), "path-term", "term", term)
}

fn link_to(fragment: &str, class: &'static str, name: &'static str, label: &str) -> Html {
    html! {
        <a {class} href={address_of("guide.html") + fragment} target="_blank" rel="noopener" data-testid={name}>{ label }</a>
    }
}
