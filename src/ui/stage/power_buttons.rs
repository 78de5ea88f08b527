//! The button on each node that kills or restarts it in one click.

use super::node_button::over;
use crate::app::{ClusterMsg, MoveWord};
use crate::depiction::{MemberStatus, NodeGlyph, NodeState, PowerButton};
use crate::text::page::pieces;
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
    let button = |button: &PowerButton| {
        let node = props
            .nodes
            .get(usize::from(button.node))
            .filter(|it| it.member_status != MemberStatus::Left)?;
        Some(
            html! { <Switch key={button.node} button={*button} name={node.name.clone()} state={node.state} /> },
        )
    };
    html! { <div>{ for props.buttons.iter().filter_map(button) }</div> }
}

/// The few facts about a node that its button needs. Under traffic the node's glyph changes on every frame, but these
/// don't.
#[derive(Properties, PartialEq)]
struct SwitchProps {
    button: PowerButton,
    name: Rc<str>,
    state: NodeState,
}

#[component]
fn Switch(props: &SwitchProps) -> Html {
    let link = use_link();
    let PowerButton { node: id, area } = props.button;
    let is_down = props.state == NodeState::Down;
    let (word, msg) = if is_down {
        (MoveWord::Restart, ClusterMsg::restart(id))
    } else {
        (MoveWord::Crash, ClusterMsg::Crash(id))
    };
    if !link.offers(word) {
        return Html::default();
    }
    let label = pieces::power_button(&props.name, props.state);
    html! {
        <button class={classes!("power-button", is_down.then_some("is-off"))} ~style={over(area)} aria-label={label.clone()}
            title={label} data-testid={format!("power-{id}")} onclick={link.sends(msg)}></button>
    }
}
