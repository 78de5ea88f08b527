//! The slider over the lanes. Clicking a message selects it, clicking one of its ends seeks to that event,
//! and clicking elsewhere moves the playhead. Pinching and dragging zoom.

use super::messages::{Messages, Pointed};
use super::pointers::{Gesture, Pointers};
use crate::app::{TimeMsg, ViewMsg, WindowMove};
use crate::depiction::{Point, StrokePart, Timeline, px, stroke_at};
use crate::text::page::{self, labels};
use crate::time::SimTime;
use crate::ui::browser;
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// A message's hit radius for a mouse, in tenths of a pixel.
const REACH: i32 = 60;
/// A message's hit radius for a finger, in tenths of a pixel.
const REACH_OF_FINGER: i32 = 140;
/// The shortest drag, in tenths of a pixel. Anything shorter counts as a click.
const SPAN_LEAST: i32 = 120;

#[derive(Properties, PartialEq)]
pub(crate) struct ScrubberProps {
    pub picture: Rc<Timeline>,
    pub now: SimTime,
    pub message: Option<u64>,
}

#[component]
pub(crate) fn Scrubber(props: &ScrubberProps) -> Html {
    let link = use_link();
    let room = use_node_ref();
    let pointers = use_mut_ref(Pointers::default);
    let pointed = use_state_eq(|| None::<Pointed>);
    let span = use_state_eq(|| None::<(i32, i32)>);
    use_effect_with((pointed.map(|it| it.message), link.clone()), |(message, link)| {
        link.send(ViewMsg::PointAtMessage(*message))
    });
    let surface = Surface {
        room: room.clone(),
        picture: props.picture.clone(),
        now: props.now,
        link,
        pointed: pointed.setter(),
        span: span.setter(),
    };
    let handler = |act: fn(&Surface, &mut Pointers, &PointerEvent, &Element)| {
        let (surface, pointers) = (surface.clone(), Rc::clone(&pointers));
        Callback::from(move |event: PointerEvent| {
            if let Some(room) = surface.room.cast::<Element>() {
                act(&surface, &mut pointers.borrow_mut(), &event, &room);
            }
        })
    };
    let press = |_: &Surface, pointers: &mut Pointers, event: &PointerEvent, room: &Element| {
        pointers.press(event, room);
    };
    let onpointerleave = {
        let pointed = pointed.clone();
        Callback::from(move |_: PointerEvent| pointed.set(None))
    };
    let milliseconds = |time: SimTime| (time.as_us() / 1_000).to_string();
    let (picture, now) = (&props.picture, props.now);
    html! {
        <>
            <div ref={room} class={classes!("scrubber", pointed.is_some().then_some("is-over-message"))}
                role="slider" tabindex="0" aria-label={labels::SCRUBBER}
                aria-valuemin="0" aria-valuemax={milliseconds(picture.edge)}
                aria-valuenow={milliseconds(now)} aria-valuetext={page::playhead(now, picture.edge)}
                data-testid="scrubber" onpointerdown={handler(press)} onpointermove={handler(Surface::drag)}
                onpointerup={handler(Surface::release)} onpointercancel={handler(Surface::cancel)}
                {onpointerleave}>
                { for span.map(|(from, to)| html! {
                    <span class="zoom-span" ~style={format!("--x:{}px;--width:{}px", px(from.min(to)), px((to - from).abs()))}></span>
                }) }
            </div>
            <Messages picture={picture.clone()} {now} pointed={*pointed} on_point={
                let pointed = pointed.setter();
                Callback::from(move |at| pointed.set(at))
            } selected={props.message} />
        </>
    }
}

/// State shared by the pointer handlers.
#[derive(Clone)]
struct Surface {
    room: NodeRef,
    picture: Rc<Timeline>,
    now: SimTime,
    link: AppLink,
    pointed: UseStateSetter<Option<Pointed>>,
    span: UseStateSetter<Option<(i32, i32)>>,
}

impl Surface {
    fn drag(&self, pointers: &mut Pointers, event: &PointerEvent, room: &Element) {
        let place = browser::place_in(event, room);
        match pointers.drag(event, room) {
            Some(Gesture::Drag(_)) => {
                self.pointed.set(None);
                self.span.set(pointers.span());
            }
            Some(Gesture::Pinch(zoom, pan)) => {
                self.span.set(None);
                self.link.send(ViewMsg::MoveWindow(zoom));
                self.link.send(ViewMsg::MoveWindow(pan));
            }
            None if event.buttons() == 0 => self.pointed.set(self.message_at(event, place)),
            None => {}
        }
    }

    fn release(&self, pointers: &mut Pointers, event: &PointerEvent, room: &Element) {
        let span = pointers.span();
        let is_press = pointers.release(event);
        self.span.set(None);
        if let Some((from, to)) = span.filter(|(from, to)| (to - from).abs() >= SPAN_LEAST) {
            let [from, to] = [from, to].map(|x| self.picture.scale.time_at(x));
            return self.link.send(ViewMsg::MoveWindow(WindowMove::Span(from, to)));
        }
        if !is_press && span.is_none() {
            return;
        }
        let place = browser::place_in(event, room);
        match self.message_at(event, place) {
            Some(pointed) => open(&self.picture, pointed, self.now, &self.link),
            None => self.seek(place),
        }
    }

    fn cancel(&self, pointers: &mut Pointers, event: &PointerEvent, _: &Element) {
        self.span.set(None);
        pointers.release(event);
    }

    fn seek(&self, place: Point) {
        if let Some(event) = self.picture.step_near(place.x) {
            return self.link.send(TimeMsg::SeekToEvent(event));
        }
        let time = self.picture.scale.time_at(place.x);
        self.link.send(TimeMsg::SeekTo(time.min(self.picture.edge)));
    }

    fn message_at(&self, event: &PointerEvent, place: Point) -> Option<Pointed> {
        let reach = if event.pointer_type() == "touch" { REACH_OF_FINGER } else { REACH };
        let (at, part) = stroke_at(&self.picture.strokes, place, reach)?;
        Some(Pointed { message: self.picture.strokes[at].id, part })
    }
}

/// Selects the message that was clicked on the timeline. If an end of its arrow was clicked, the playhead first moves to
/// that end. Otherwise, if the message hasn't been sent yet, the playhead moves to when it's sent.
pub(super) fn open(picture: &Timeline, pointed: Pointed, now: SimTime, link: &AppLink) {
    let Some(stroke) = picture.strokes.iter().find(|stroke| stroke.id == pointed.message) else {
        return;
    };
    let (start, end) = stroke.events;
    match (pointed.part, end) {
        (StrokePart::Start, _) => link.send(TimeMsg::SeekToEvent(start)),
        (StrokePart::End, Some(end)) => link.send(TimeMsg::SeekToEvent(end)),
        _ if now < stroke.times.0 => link.send(TimeMsg::SeekToEvent(start)),
        _ => {}
    }
    link.inspects(ViewMsg::SelectMessage(Some(stroke.id))).emit(());
}
