//! Node and client cards.

use super::cuts::group_class;
use super::marks::marks;
use super::press::{to_client, to_node};
use crate::scene::{ClientGlyph, MemberStatus, NodeGlyph};
use crate::ui::attributes::{color_class, state_class};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct NodeLayerProps {
    pub nodes: Rc<[Rc<NodeGlyph>]>,
}

#[component]
pub(crate) fn NodeLayer(props: &NodeLayerProps) -> Html {
    let card = |glyph: &Rc<NodeGlyph>| html! { <NodeCard key={glyph.id} glyph={glyph.clone()} /> };
    html! { <g class="nodes">{ for props.nodes.iter().map(card) }</g> }
}

#[derive(Properties, PartialEq)]
struct NodeCardProps {
    glyph: Rc<NodeGlyph>,
}

/// Draws a node's card. Re-renders only when that node changes.
#[component]
fn NodeCard(props: &NodeCardProps) -> Html {
    let glyph = &props.glyph;
    let class = classes!(
        "node",
        color_class(glyph.color),
        state_class(glyph.state),
        glyph.replica.map(|_| "is-keeper"),
        glyph.group.map(group_class),
        (glyph.member_status == MemberStatus::Left).then_some("has-left"),
        glyph.selected.then_some("is-selected"),
    );
    html! { <g {class} data-leads-to={to_node(glyph.id)}>{ marks(&glyph.marks) }</g> }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ClientLayerProps {
    pub clients: Rc<[Rc<ClientGlyph>]>,
}

#[component]
pub(crate) fn ClientLayer(props: &ClientLayerProps) -> Html {
    html! { <g class="clients">{ for props.clients.iter().map(|glyph| client(glyph)) }</g> }
}

fn client(glyph: &ClientGlyph) -> Html {
    let class = classes!("client", glyph.tone.class(), glyph.group.map(group_class));
    html! {
        <g key={glyph.id} {class} data-leads-to={to_client(glyph.id)}>{ marks(&glyph.marks) }</g>
    }
}
