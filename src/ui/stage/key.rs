//! Draws the key on the ring, the clockwise walk to its replicas, and their order.

use super::marks::label;
use super::press::{TO_KEY, to_node};
use crate::scene::{ArcNumber, Band, KeyMark, Label, px};
use crate::ui::attributes::color_class;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct KeyLayerProps {
    pub mark: Option<Rc<KeyMark>>,
    pub band: Rc<Band>,
    /// The labels in the center of the ring.
    pub middle: Rc<Vec<Label>>,
}

#[component]
pub(crate) fn KeyLayer(props: &KeyLayerProps) -> Html {
    let mark = props.mark.as_deref();
    html! {
        <g class="key-layer">
            <g>{ for mark.map(walk) }</g>
            <g>{ for props.band.numbers.iter().map(|one| number(one, &props.band)) }</g>
            <g>{ for mark.map(|mark| key_mark(mark, props.band.thickness)) }</g>
            <g class="ring-middle" data-leads-to={TO_KEY}>{ for props.middle.iter().map(label) }</g>
        </g>
    }
}

/// Draws the arrow along the ring.
fn walk(mark: &KeyMark) -> Html {
    html! { <path key="walk" class="walk" d={mark.walk.clone()} marker-end="url(#walk-arrow)" /> }
}

/// Draws a replica's position in the preference list on its arc.
fn number(number: &ArcNumber, band: &Band) -> Html {
    let is_down = band.arcs.iter().any(|arc| arc.node == number.node && arc.is_broken);
    let (at, radius) = (number.area.middle(), px(number.area.width / 2));
    html! {
        <g key={number.node} class={classes!("number", color_class(number.color), is_down.then_some("is-broken"))}
            data-leads-to={to_node(number.node)}>
            <circle cx={px(at.x)} cy={px(at.y)} r={radius} />
            { label(&number.label) }
        </g>
    }
}

/// Draws the key at its hash position.
fn key_mark(mark: &KeyMark, thickness: i32) -> Html {
    let radius = px((thickness * 6 / 10).max(45));
    html! {
        <g key="mark" class="key-mark" data-leads-to={TO_KEY}>
            <circle class="key-dot" cx={px(mark.place.x)} cy={px(mark.place.y)} r={radius} />
            { for mark.labels.iter().map(label) }
        </g>
    }
}
