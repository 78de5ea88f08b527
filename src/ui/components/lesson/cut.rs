//! A puzzle's buttons for a partition: pick the nodes of one side, and split the network there. Unlike a node's
//! **Cut off**, that leaves the clients connected.

use crate::app::{ClusterMsg, MoveWord};
use crate::depiction::{End, NodeName};
use crate::text::page::{labels, lesson as words};
use crate::ui::attributes::aria_bool;
use crate::ui::link::use_link;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct CutRowProps {
    pub nodes: Rc<[NodeName]>,
    pub is_partitioned: bool,
}

#[component]
pub(crate) fn CutRow(props: &CutRowProps) -> Html {
    let link = use_link();
    let picked = use_state(Vec::<End>::new);
    let heals = props.is_partitioned && link.offers(MoveWord::Heal);
    let toggle = |node: &NodeName| {
        let end = End::Node(node.id);
        let is_picked = picked.contains(&end);
        let picked = picked.clone();
        let onclick = move |_| {
            let mut next = (*picked).clone();
            if is_picked {
                next.retain(|other| *other != end)
            } else {
                next.push(end)
            }
            picked.set(next);
        };
        html! {
            <button class="button" translate="no" hidden={heals} aria-pressed={aria_bool(is_picked)}
                data-testid={format!("side-{}", node.id)} {onclick}>{ node.name.clone() }</button>
        }
    };
    let (inside, outside): (Vec<End>, Vec<End>) =
        props.nodes.iter().map(|node| End::Node(node.id)).partition(|end| picked.contains(end));
    let disabled = !heals && (inside.is_empty() || outside.is_empty());
    let (title, msg) = if heals {
        (labels::HEAL, ClusterMsg::heal())
    } else {
        (words::CUT, ClusterMsg::Partition { groups: vec![outside, inside], one_way: false })
    };
    let onclick = {
        let picked = picked.clone();
        move |_| {
            picked.set(Vec::new());
            link.send(msg.clone());
        }
    };
    html! {
        <div class="pad-row pad-cut" role="group" aria-label={words::CUT_NODES}>
            { for props.nodes.iter().map(toggle) }
            <button class="button" {disabled} data-testid="pad-cut" {onclick}>{ title }</button>
        </div>
    }
}
