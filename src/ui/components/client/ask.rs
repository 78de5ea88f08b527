//! A client's request buttons. A click uses the client's usual coordinator. Dragging a button onto a node
//! sends that one request through the node, as the node's menu does.

use super::handle;
use crate::app::{ClientMsg, MoveWord, Msg};
use crate::text::page::labels;
use crate::ui::browser;
use crate::ui::hooks::use_escape;
use crate::ui::link::use_link;
use web_sys::Element;
use yew::prelude::*;

/// The drag threshold, in CSS pixels.
const DRAG_MIN: i32 = 12;

#[derive(Properties, PartialEq)]
pub(super) struct AskButtonProps {
    pub client: u16,
    pub msg: ClientMsg,
    /// The test ID.
    pub name: &'static str,
    pub title: AttrValue,
    pub tip: AttrValue,
    pub class: &'static str,
    /// The kind of action that a lesson must allow for this button to appear. Set it only if the button's message doesn't
    /// imply one.
    #[prop_or_default]
    pub word: Option<MoveWord>,
}

/// A drag's start and current position.
#[derive(Clone, Copy, Default, PartialEq)]
struct Drag {
    from: Option<(i32, i32)>,
    to: Option<(i32, i32)>,
}

#[component]
pub(super) fn AskButton(props: &AskButtonProps) -> Html {
    let link = use_link();
    let is_offered = link.offers(match props.msg {
        ClientMsg::Get | ClientMsg::SerialGet => MoveWord::Get,
        ClientMsg::Delete => MoveWord::Delete,
        _ => props.word.unwrap_or(MoveWord::Put),
    });
    let drag = use_state_eq(Drag::default);
    let was_dragged = use_mut_ref(|| false);
    let ask = {
        let client = props.client;
        let msg = props.msg.clone();
        move |node: Option<u16>| {
            let msg = msg.clone();
            let msg = match node {
                Some(node) => ClientMsg::AskOnce(node, Box::new(msg)),
                None => msg,
            };
            link.send(Msg::Client(client, msg));
        }
    };
    use_escape(drag.to.is_some(), {
        let drag = drag.clone();
        Callback::from(move |()| drag.set(Drag::default()))
    });
    let onpointerdown = {
        let drag = drag.clone();
        // Ignore touch, which scrolls the column.
        Callback::from(move |event: PointerEvent| {
            let is_meant = event.button() == 0 && event.pointer_type() != "touch";
            if !is_meant {
                drag.set(Drag::default());
                return;
            }
            if let Some(button) = event.target_dyn_into::<Element>() {
                // Capture the pointer so that fast drags aren't lost. This can't fail while it is down.
                let _ = button.set_pointer_capture(event.pointer_id());
            }
            drag.set(Drag { from: Some(place(&event)), to: None });
        })
    };
    let onpointermove = {
        let drag = drag.clone();
        Callback::from(move |event: PointerEvent| {
            let Some(from) = drag.from else { return };
            let to = place(&event);
            let is_far = (from.0 - to.0).abs().max((from.1 - to.1).abs()) >= DRAG_MIN;
            if drag.to.is_none() && !is_far {
                return;
            }
            drag.set(Drag { from: Some(from), to: Some(to) });
        })
    };
    let onpointerup = {
        let drag = drag.clone();
        let was_dragged = was_dragged.clone();
        let ask = ask.clone();
        Callback::from(move |event: PointerEvent| {
            if drag.to.is_some() {
                // Suppress the click that the browser fires right after a drag.
                was_dragged.replace(true);
                let was_dragged = was_dragged.clone();
                browser::after_event(move || *was_dragged.borrow_mut() = false);
                if let Some(node) = browser::node_at(place(&event)) {
                    ask(Some(node));
                }
            }
            drag.set(Drag::default());
        })
    };
    let onclick = Callback::from(move |_: MouseEvent| {
        if !*was_dragged.borrow() {
            ask(None);
        }
    });
    let drag_preview = drag.to.map(|to| drag_preview(&props.title, to));
    html! {
        <button class={props.class} hidden={!is_offered} title={props.tip.clone()} data-testid={handle(props.name, props.client)}
            {onclick} {onpointerdown} {onpointermove} {onpointerup}>
            { props.title.clone() }{ for drag_preview }
        </button>
    }
}

fn place(event: &PointerEvent) -> (i32, i32) {
    (event.client_x(), event.client_y())
}

/// Renders the label that follows the pointer during a drag.
fn drag_preview(title: &str, (x, y): (i32, i32)) -> Html {
    html! {
        <span key="ghost" class="drag-ghost" ~style={format!("--x:{x}px;--y:{y}px")}>
            { title }{ " " }{ labels::DRAG_ONTO }
        </span>
    }
}
