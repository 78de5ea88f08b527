//! Draws the messages that led to an answer as numbered arrows.

use crate::scene::{Area, ClientGlyph, End, NodeGlyph, Point, StoryMessage};
use crate::ui::attributes::{line, role_class, translate};
use std::rc::Rc;
use yew::prelude::*;

/// An arrow's sideways offset, which separates opposite directions, and its gap at each end. Both are in
/// tenths of a pixel.
const ASIDE: i32 = 70;
const FROM_END: i32 = 60;
/// The radius of an arrow's number badge, in CSS pixels.
const NUMBER: &str = "10.5";
/// The badge's position along the arrow, in percent.
const NUMBER_AT: i32 = 38;

#[derive(Properties, PartialEq)]
pub(crate) struct StoryLayerProps {
    pub story: Vec<StoryMessage>,
    pub nodes: Rc<[Rc<NodeGlyph>]>,
    pub clients: Rc<[Rc<ClientGlyph>]>,
}

#[component]
pub(crate) fn StoryLayer(props: &StoryLayerProps) -> Html {
    let arrow = |(number, message): (u8, &StoryMessage)| {
        let (from, to) = (end(props, message.from)?, end(props, message.to)?);
        Some(arrow(number, message, from, to))
    };
    html! { <g class="story">{ for (1..).zip(&props.story).filter_map(arrow) }</g> }
}

/// Returns the bounds of an endpoint's card.
fn end(props: &StoryLayerProps, end: End) -> Option<Area> {
    match end {
        End::Node(id) => props.nodes.iter().find(|node| node.id == id).map(|node| node.area),
        End::Client(id) => {
            props.clients.iter().find(|client| client.id == id).map(|client| client.area)
        }
    }
}

fn arrow(number: u8, message: &StoryMessage, from: Area, to: Area) -> Html {
    let (start, goal) = (from.edge_towards(to.middle()), to.edge_towards(from.middle()));
    let (dx, dy) = (goal.x - start.x, goal.y - start.y);
    let length = dx.unsigned_abs().pow(2) + dy.unsigned_abs().pow(2);
    let length = i32::try_from(length.isqrt()).unwrap_or(i32::MAX).max(1);
    let at = |way: i32| Point {
        x: start.x + dx * way / length - dy * ASIDE / length,
        y: start.y + dy * way / length + dx * ASIDE / length,
    };
    let (first, last) = (FROM_END, (length - FROM_END).max(FROM_END));
    let mut path = String::new();
    line(&mut path, at(first), at(last));
    let middle = at(first + (last - first) * NUMBER_AT / 100);
    html! {
        <g key={number} class={classes!("story-message", role_class(message.role))}>
            <path d={path} marker-end="url(#story-arrow)" />
            <g class="number" transform={translate(middle)}>
                <circle r={NUMBER} /><text dy="0.36em" text-anchor="middle">{ number }</text>
            </g>
        </g>
    }
}
