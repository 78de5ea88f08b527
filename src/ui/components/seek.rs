//! The slider over the whole run.

use crate::app::TimeMsg;
use crate::depiction::Timeline;
use crate::text::page::{self, labels};
use crate::time::SimTime;
use crate::ui::link::use_link;
use crate::ui::swipe::Swipe;
use std::cell::Cell;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The number of slider positions.
const STOPS: i32 = 100;

#[derive(Properties, PartialEq)]
pub(super) struct SeekProps {
    pub now: SimTime,
    pub picture: Rc<Timeline>,
}

/// A finger on the slider.
#[derive(Default)]
struct Touch {
    swipe: Cell<Swipe>,
    /// The slider position that the browser chose before the finger's direction was clear. It isn't applied yet.
    held_back: Cell<Option<i32>>,
}

#[component]
pub(super) fn Seek(props: &SeekProps) -> Html {
    let (link, slider, touch) = (use_link(), use_node_ref(), use_memo((), |()| Touch::default()));
    let (now, picture) = (props.now, props.picture.clone());
    let length = picture.overview.scale.end_of(picture.edge).max(1);
    let stop = ((picture.overview.scale.x_of(now) * STOPS + length / 2) / length).min(STOPS);
    let seek = link.reads(move |stop| {
        let time = match stop {
            STOPS => picture.edge,
            stop => picture.overview.scale.time_at(length * stop / STOPS),
        };
        Some(TimeMsg::SeekTo(time).into())
    });
    let oninput = {
        let (slider, touch, seek) = (slider.clone(), touch.clone(), seek.clone());
        move |_| {
            let Some(slider) = slider.cast::<HtmlInputElement>() else { return };
            let Ok(chosen) = slider.value().parse() else { return };
            if touch.swipe.get() == Swipe::Along {
                return seek.emit(chosen);
            }
            touch.held_back.set(Some(chosen));
            slider.set_value(&stop.to_string());
        }
    };
    let onpointerdown = {
        let touch = touch.clone();
        move |event| touch.swipe.set(Swipe::begin(&event))
    };
    let onpointermove = {
        let touch = touch.clone();
        move |event| {
            let mut swipe = touch.swipe.get();
            swipe.follow(&event);
            touch.swipe.set(swipe);
        }
    };
    // In a frame, the browser takes a vertical swipe over to scroll the host.
    let onpointercancel = {
        let touch = touch.clone();
        move |event: PointerEvent| {
            touch.swipe.set(Swipe::Across(event.client_x(), event.client_y()))
        }
    };
    // Unlike `pointerup`, this still arrives here after the stage has taken over.
    let on_end = Callback::from(move |_: TouchEvent| {
        if let (Swipe::Undecided(..), Some(tapped)) = (touch.swipe.take(), touch.held_back.take()) {
            seek.emit(tapped);
        }
    });
    html! {
        <input ref={slider} class="seek" type="range" max={STOPS.to_string()} value={stop.to_string()}
            aria-label={labels::SCRUBBER} aria-valuetext={page::time(now)} data-testid="seek" {oninput}
            {onpointerdown} {onpointermove} {onpointercancel} ontouchend={on_end.clone()} ontouchcancel={on_end} />
    }
}
