//! The button on each node that kills or restarts it in one click.

use super::node_button::over;
use crate::app::{ClusterMsg, MoveWord};
use crate::scene::{MemberStatus, NodeGlyph, NodeState, PowerButton};
use crate::text::page::cast;
use crate::ui::components::icons::{Icon, icon};
use crate::ui::link::use_link;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct PowerButtonsProps {
    pub buttons: Rc<[PowerButton]>,
    pub nodes: Rc<[Rc<NodeGlyph>]>,
}

#[component]
pub(super) fn PowerButtons(props: &PowerButtonsProps) -> Html {
    let link = use_link();
    let button = |&PowerButton { node: id, area }: &PowerButton| {
        let node = props.nodes.get(usize::from(id))?;
        let is_down = node.state == NodeState::Down;
        let (word, msg) = if is_down {
            (MoveWord::Restart, ClusterMsg::Restart(id))
        } else {
            (MoveWord::Crash, ClusterMsg::Crash(id))
        };
        if node.member_status == MemberStatus::Left || !link.offers(word) {
            return None;
        }
        let label = cast::power_button(&node.name, node.state);
        Some(html! {
            <button key={id} class={classes!("power-button", is_down.then_some("is-off"))} ~style={over(area)} aria-label={label.clone()}
                title={label} data-testid={format!("power-{id}")} onclick={link.sends(msg)}>{ icon(Icon::Kill) }</button>
        })
    };
    html! { <div>{ for props.buttons.iter().filter_map(button) }</div> }
}
