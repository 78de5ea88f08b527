//! HTML buttons over the discs. Click, tap, right-click, long press and Enter all open the node's menu.
//! While a lesson asks for nodes, the buttons select them instead.

use crate::app::LessonMsg;
use crate::depiction::{Area, Invitation, NodeGlyph, px};
use crate::text::page::{self, labels};
use crate::ui::attributes::aria_bool;
use crate::ui::link::use_link;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct NodeButtonsProps {
    pub nodes: Rc<[Rc<NodeGlyph>]>,
    /// The node whose menu is open.
    pub menu: Option<u16>,
    /// The selected nodes, while a question asks the learner to pick nodes.
    pub chosen: Option<Rc<[u16]>>,
    pub invitation: Option<Invitation>,
    pub on_menu: Callback<Option<u16>>,
}

#[component]
pub(crate) fn NodeButtons(props: &NodeButtonsProps) -> Html {
    let link = use_link();
    let item = |glyph: &Rc<NodeGlyph>| {
        // The whole disc is the power button's target.
        if let Some(invitation) = props.invitation.as_ref().filter(|it| it.node == Some(glyph.id)) {
            return html! {
                <li key={glyph.id}>
                    <button class="node-button is-invited" ~style={over(glyph.area)} aria-label={invitation.button.clone()}
                        data-testid={format!("power-{}", glyph.id)} onclick={link.sends(LessonMsg::Onward)}>
                        <span class="power-button"></span>
                    </button>
                </li>
            };
        }
        html! {
            <li key={glyph.id}>
                <NodeButton glyph={glyph.clone()} is_open={props.menu == Some(glyph.id)}
                    is_chosen={props.chosen.as_ref().map(|chosen| chosen.contains(&glyph.id))}
                    on_menu={props.on_menu.clone()} />
            </li>
        }
    };
    html! {
        <ul class="node-buttons" aria-label={labels::NODES}>{ for props.nodes.iter().map(item) }</ul>
    }
}

/// Renders node buttons that call `on_press` instead of opening a menu.
pub(super) fn plain_buttons(nodes: &[Rc<NodeGlyph>], on_press: &Callback<u16>) -> Html {
    let item = |glyph: &Rc<NodeGlyph>| {
        let id = glyph.id;
        html! {
            <li key={id}>
                <button class="node-button" ~style={over(glyph.area)} aria-label={page::node_row(glyph)}
                    data-testid={format!("node-{id}")} onclick={on_press.reform(move |_| id)}></button>
            </li>
        }
    };
    html! { <ul class="node-buttons" aria-label={labels::NODES}>{ for nodes.iter().map(item) }</ul> }
}

pub(crate) fn button_id(id: u16) -> String {
    format!("node-button-{id}")
}

/// Returns the CSS variables that position an element over `area`.
pub(super) fn over(area: Area) -> String {
    let (x, y, width, height) = (px(area.left), px(area.top), px(area.width), px(area.height));
    format!("--x:{x}px;--y:{y}px;--width:{width}px;--height:{height}px")
}

#[derive(Properties, PartialEq)]
struct NodeButtonProps {
    glyph: Rc<NodeGlyph>,
    /// Whether the node's menu is open.
    is_open: bool,
    /// Whether the learner has picked this node. `None` unless a question asks the learner to pick nodes.
    is_chosen: Option<bool>,
    on_menu: Callback<Option<u16>>,
}

/// Renders a button that is invisible except for its focus ring.
#[component]
fn NodeButton(props: &NodeButtonProps) -> Html {
    let glyph = &props.glyph;
    let (id, link) = (glyph.id, use_link());
    let onclick = match props.is_chosen {
        Some(_) => link.sends(LessonMsg::ToggleNode(id)),
        None => props.on_menu.reform(move |_| Some(id)),
    };
    let oncontextmenu = props.on_menu.reform(move |event: MouseEvent| {
        event.prevent_default();
        Some(id)
    });
    let hints = glyph.hints_for.len();
    let (leads, member_status) = (glyph.role.leads, glyph.member_status);
    let description =
        page::node_button(&glyph.name, glyph.state, glyph.replica, hints, leads, member_status);
    html! {
        <button id={button_id(id)} class="node-button" ~style={over(glyph.area)} aria-label={description}
            aria-description={page::node_contents(glyph)} title={page::node_row(glyph)} aria-pressed={props.is_chosen.map(aria_bool)}
            aria-haspopup={props.is_chosen.is_none().then_some("true")}
            aria-expanded={props.is_chosen.is_none().then(|| aria_bool(props.is_open))}
            data-node={id.to_string()} data-testid={format!("node-{id}")} {onclick} {oncontextmenu}></button>
    }
}
