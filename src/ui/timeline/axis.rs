//! The time axis, with ticks and the lengths of idle gaps. Dragging it pans the timeline.

use super::pointers::{Gesture, Pointers};
use crate::app::{ViewMsg, WindowMove};
use crate::depiction::{IdleGap, Tick, px};
use crate::text::page::{self, timeline};
use crate::ui::link::use_link;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct AxisProps {
    pub ticks: Rc<[Tick]>,
    pub gaps: Rc<[IdleGap]>,
}

#[component]
pub(crate) fn Axis(props: &AxisProps) -> Html {
    let link = use_link();
    let room = use_node_ref();
    let pointers = use_mut_ref(Pointers::default);
    let handler = |act: fn(&mut Pointers, &PointerEvent, &Element) -> Option<Gesture>| {
        let (pointers, room, link) = (Rc::clone(&pointers), room.clone(), link.clone());
        Callback::from(move |event: PointerEvent| {
            let Some(room) = room.cast::<Element>() else { return };
            let gesture = act(&mut pointers.borrow_mut(), &event, &room);
            let moves = match gesture {
                Some(Gesture::Drag(by)) => vec![WindowMove::Pan(-by)],
                Some(Gesture::Pinch(zoom, pan)) => vec![zoom, pan],
                None => Vec::new(),
            };
            moves.into_iter().for_each(|change| link.send(ViewMsg::MoveWindow(change)));
        })
    };
    let press = handler(|pointers, event, room| {
        pointers.press(event, room);
        None
    });
    let release = handler(|pointers, event, _| {
        pointers.release(event);
        None
    });
    let place = |x: i32| format!("--x:{}px", px(x));
    let tick = |tick: &Tick| {
        html! { <li key={tick.at.as_us()} class="tick" translate="no" ~style={place(tick.x)}>{ page::time(tick.at) }</li> }
    };
    let gap = |gap: &IdleGap| {
        html! { <li key={gap.x} class="idle" ~style={place(gap.x)}>{ timeline::idle(gap.length) }</li> }
    };
    html! {
        <div ref={&room} class="axis" data-testid="axis" onpointerdown={press}
            onpointermove={handler(Pointers::drag)} onpointerup={release.clone()} onpointercancel={release}>
            <ul aria-hidden="true">{ for props.ticks.iter().map(tick) }</ul>
            <ul class="idles">{ for props.gaps.iter().filter(|gap| gap.has_label).map(gap) }</ul>
        </div>
    }
}
