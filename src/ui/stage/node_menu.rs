//! A node's pop-up menu, in lessons and on touchscreens. It takes focus, and closes on blur, on Escape or
//! after an action.

use super::node_button::over;
use crate::depiction::{NodeGlyph, NodePanel};
use crate::text::page;
use crate::ui::components::icons::{Icon, icon};
use crate::ui::components::{NODE_ACTIONS, Target, common_actions, node_actions};
use crate::ui::link::use_link;
use crate::ui::shown::Shown;
use crate::ui::{browser, menu};
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The width that a node's menu needs to the right of the node, in tenths of a pixel. With less room, the menu opens to the
/// left.
const MENU_ROOM: i32 = 2_700;

#[derive(Properties, PartialEq)]
pub(crate) struct NodeMenuProps {
    pub glyph: Rc<NodeGlyph>,
    pub panel: Option<Rc<NodePanel>>,
    pub stage_width: i32,
    pub is_partitioned: bool,
    /// Opens the node's inspector. If this callback is set, the menu lists only the common actions.
    pub on_details: Option<Callback<Shown>>,
    pub on_menu: Callback<Option<u16>>,
}

#[component]
pub(crate) fn NodeMenu(props: &NodeMenuProps) -> Html {
    let link = use_link();
    let menu = use_node_ref();
    let glyph = &props.glyph;
    let title = AttrValue::from(page::node_title(&glyph.name));
    let class = if props.on_details.is_some() {
        classes!(
            "short-menu",
            (2 * glyph.area.middle().x > props.stage_width).then_some("opens-left")
        )
    } else {
        classes!(
            "node-menu",
            (glyph.area.right() + MENU_ROOM > props.stage_width).then_some("is-left")
        )
    };
    let panel = props.panel.as_deref();
    let clients = panel.map_or(&[][..], |panel| &panel.clients);
    let peers = panel.map_or(&[][..], |panel| &panel.fellows);
    let NodeGlyph { id, ref name, offset_us, state, member_status, role, .. } = **glyph;
    let can_clean_up = panel.is_some_and(|panel| panel.can_clean_up);
    let target =
        Target { id, name, offset_us, state, member_status, role, can_clean_up, clients, peers };
    html! {
        <div ref={menu.clone()} id={NODE_ACTIONS} {class} ~style={over(glyph.area)} role="group" tabindex="-1"
            aria-label={title.clone()} data-testid="node-menu"
            onclick={props.on_menu.reform(|_| None)} onkeydown={on_key(&props.on_menu)}
            onfocusout={on_focus_out(menu, &props.on_menu)}>
            if let Some(on_details) = &props.on_details {
                { common_actions(&target, props.is_partitioned, &link) }
                <button class="button is-small" data-testid="node-details" onclick={on_details.reform(move |_| Shown::Node(id))}>
                    { icon(Icon::More) }{ page::workbench::DETAILS }
                </button>
            } else {
                <span class="node-menu-title">{ title }</span>
                { node_actions(&target, props.is_partitioned, false, &link) }
            }
        </div>
    }
}

/// Handles Escape and the arrow keys.
fn on_key(on_menu: &Callback<Option<u16>>) -> Callback<KeyboardEvent> {
    let on_menu = on_menu.clone();
    Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.stop_propagation();
            event.prevent_default();
            on_menu.emit(None);
        } else {
            menu::on_key(&event);
        }
    })
}

/// Closes the menu when focus leaves it.
fn on_focus_out(menu: NodeRef, on_menu: &Callback<Option<u16>>) -> Callback<FocusEvent> {
    let on_menu = on_menu.clone();
    Callback::from(move |event: FocusEvent| {
        let to = event.related_target();
        let stays = menu.cast().is_some_and(|menu: Element| browser::is_inside(to.as_ref(), &menu));
        if !stays {
            on_menu.emit(None);
        }
    })
}
