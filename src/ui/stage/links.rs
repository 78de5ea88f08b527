//! Draws each link that has a rule as a labeled arrow, with one line style per effect.

use super::marks::marks;
use super::press::TO_LINKS;
use crate::depiction::{LinkFate, LinkMark};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct LinkLayerProps {
    pub links: Rc<Vec<LinkMark>>,
}

#[component]
pub(crate) fn LinkLayer(props: &LinkLayerProps) -> Html {
    html! { <g class="links-drawn" data-leads-to={TO_LINKS}>{ for props.links.iter().map(link) }</g> }
}

/// Draws the labels of network links, on top of passing messages.
#[component]
pub(crate) fn LinkWords(props: &LinkLayerProps) -> Html {
    let word = |mark: &LinkMark| html! { <g key={mark.id}>{ marks(&mark.word) }</g> };
    html! { <g data-leads-to={TO_LINKS}>{ for props.links.iter().map(word) }</g> }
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
