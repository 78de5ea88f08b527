//! The nodes, and the clients' cards.

use super::cuts::group_class;
use super::marks::marks;
use super::pieces::Pieces;
use super::press::{to_client, to_node};
use crate::depiction::{
    Area, ClientGlyph, MemberStatus, NodeGlyph, Piece, Size, StagePieces, Subject, px,
};
use crate::ui::attributes::state_class;
use crate::ui::hooks::{Glide, use_glide};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct NodeLayerProps {
    pub size: Size,
    pub nodes: Rc<[Rc<NodeGlyph>]>,
    pub pieces: Rc<StagePieces>,
}

#[component]
pub(crate) fn NodeLayer(props: &NodeLayerProps) -> Html {
    let card = |glyph: &Rc<NodeGlyph>| {
        let pieces = props.pieces.nodes.get(usize::from(glyph.id)).cloned().unwrap_or_default();
        html! { <NodeView key={glyph.id} size={props.size} glyph={glyph.clone()} {pieces} /> }
    };
    html! { <g class="nodes">{ for props.nodes.iter().map(card) }</g> }
}

#[derive(Properties, PartialEq)]
struct NodeViewProps {
    size: Size,
    glyph: Rc<NodeGlyph>,
    pieces: Rc<[Piece]>,
}

/// Draws a node. Re-renders only when that node changes.
#[component]
fn NodeView(props: &NodeViewProps) -> Html {
    let glyph = &props.glyph;
    let Glide { class, style } = use_glide(glyph.area, props.size);
    let class = classes!(
        "node",
        class,
        state_class(glyph.state),
        glyph.replica.map(|_| "is-keeper"),
        glyph.group.map(group_class),
        (glyph.member_status == MemberStatus::Left).then_some("has-left"),
    );
    let drawn = html! { <Pieces pieces={props.pieces.clone()} size={props.size} anchor={glyph.area.middle()} /> };
    let disc = props.pieces.iter().find(|piece| matches!(piece.subject, Subject::Disc(_)));
    let ring = disc.filter(|_| glyph.selected).map(selection_ring).unwrap_or_default();
    html! { <g {class} ~style={style} data-leads-to={to_node(glyph.id)}>{ ring }{ drawn }</g> }
}

fn selection_ring(disc: &Piece) -> Html {
    let middle = disc.area.middle();
    html! { <circle class="selection-ring" cx={px(middle.x)} cy={px(middle.y)} r={px(disc.area.width / 2)} /> }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ClientLayerProps {
    pub size: Size,
    pub clients: Rc<[Rc<ClientGlyph>]>,
}

#[component]
pub(crate) fn ClientLayer(props: &ClientLayerProps) -> Html {
    let card = |glyph: &Rc<ClientGlyph>| html! { <ClientCard key={glyph.id} size={props.size} glyph={glyph.clone()} /> };
    html! { <g class="clients">{ for props.clients.iter().map(card) }</g> }
}

#[derive(Properties, PartialEq)]
struct ClientCardProps {
    size: Size,
    glyph: Rc<ClientGlyph>,
}

#[component]
fn ClientCard(props: &ClientCardProps) -> Html {
    let glyph = &props.glyph;
    // A card that only grows stays where it is.
    let Glide { class, style } = use_glide(Area { height: 0, ..glyph.area }, props.size);
    let class = classes!("client", class, glyph.tone.class(), glyph.group.map(group_class));
    html! { <g {class} ~style={style} data-leads-to={to_client(glyph.id)}>{ marks(&glyph.marks) }</g> }
}
