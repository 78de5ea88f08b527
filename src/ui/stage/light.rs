//! Draws halos behind the cards highlighted by a lesson or the first minute. Other cards aren't dimmed.

use super::press::{to_client, to_node};
use crate::depiction::{Area, ClientGlyph, NodeGlyph, Spotlight, px};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct LightLayerProps {
    pub light: Spotlight,
    pub nodes: Rc<[Rc<NodeGlyph>]>,
    pub clients: Rc<[Rc<ClientGlyph>]>,
}

#[component]
pub(crate) fn LightLayer(props: &LightLayerProps) -> Html {
    let LightLayerProps { light, nodes, clients } = props;
    let nodes = nodes.iter().filter(|node| light.nodes.contains(&node.id));
    let nodes = nodes.map(|node| halo(to_node(node.id), node.area));
    let clients = clients.iter().filter(|client| light.clients.contains(&client.id));
    let clients = clients.map(|client| halo(to_client(client.id), client.area));
    html! { <g class="light">{ for nodes.chain(clients) }</g> }
}

fn halo(of: String, card: Area) -> Html {
    // Neighbors can be 7 px apart.
    let Area { left, top, width, height } = card.grown(if card.width == card.height {
        card.width / 7
    } else {
        (card.width / 40).min(card.height / 14).max(35)
    });
    html! {
        <rect key={of.clone()} class="halo" data-of={of} x={px(left)} y={px(top)} width={px(width)} height={px(height)}
            rx={px(if width == height { height / 2 } else { (card.height / 4).min(160) })} />
    }
}
