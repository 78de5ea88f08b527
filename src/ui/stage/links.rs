//! Links that have rules of their own: an arrow in a pattern for each fate, and the word for it.

use super::marks::marks;
use super::press::TO_LINKS;
use crate::scene::{LinkFate, LinkMark};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct LinkLayerProps {
    pub links: Rc<Vec<LinkMark>>,
}

/// The links.
#[component]
pub(crate) fn LinkLayer(props: &LinkLayerProps) -> Html {
    // The words come last, so that no arrow crosses one.
    let word = |mark: &LinkMark| html! { <g key={mark.id}>{ marks(&mark.word) }</g> };
    html! {
        <g class="links-drawn" data-leads-to={TO_LINKS}>
            <g>{ for props.links.iter().map(link) }</g>
            <g>{ for props.links.iter().map(word) }</g>
        </g>
    }
}

fn link(mark: &LinkMark) -> Html {
    let class = match mark.fate {
        LinkFate::Twice => "link is-twice",
        LinkFate::Slow => "link is-slow",
        LinkFate::Lossy => "link is-lossy",
        LinkFate::Held => "link is-held",
        LinkFate::Silent => "link is-silent",
    };
    html! {
        <g key={mark.id} {class}>
            <path class="link-arrow" d={mark.path.clone()} />
        </g>
    }
}
