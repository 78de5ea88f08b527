//! A minimap of the whole run. A handle marks the visible range and can be moved or resized by pointer or
//! keyboard. Clicking seeks to that time.

use super::landmarks::mark;
use super::pointers::{Gesture, Pointers};
use crate::app::{TimeMsg, ViewMsg, WindowMove};
use crate::depiction::{self, Landmark, Point, Size, Timeline, px};
use crate::text::page::timeline;
use crate::time::SimTime;
use crate::ui::attributes::{line, view_box};
use crate::ui::browser;
use crate::ui::components::icons::icon;
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The height of the view box, which is stretched to fit.
const HEIGHT: i32 = 1_000;
/// The hit radius of the handle's ends, in tenths of a pixel.
const GRIP: i32 = 90;
/// The hit radius of a landmark, in tenths of a pixel.
const LANDMARK: i32 = 80;

#[derive(Properties, PartialEq)]
pub(crate) struct OverviewProps {
    pub picture: Rc<Timeline>,
    pub now: SimTime,
}

/// The part of the overview's handle that the user is dragging. The handle marks the visible time range.
#[derive(Clone, Copy, Debug, Default)]
enum Grip {
    /// The whole handle is being moved. Holds the pointer's offset from the handle's left edge.
    Whole(i32),
    #[default]
    Begin,
    End,
}

/// Renders the overview. Only the playhead updates on every frame.
#[component]
pub(crate) fn Overview(props: &OverviewProps) -> Html {
    let x = px(props.picture.overview.scale.x_of(props.now));
    html! {
        <div class="overview-room">
            <Handle picture={props.picture.clone()} />
            <span class="overview-playhead" ~style={format!("--x:{x}px")}></span>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct HandleProps {
    picture: Rc<Timeline>,
}

#[component]
fn Handle(props: &HandleProps) -> Html {
    let link = use_link();
    let room = use_node_ref();
    let state = use_mut_ref(<(Pointers, Grip)>::default);
    let picture = &props.picture;
    let handler = |act: fn(&mut (Pointers, Grip), &PointerEvent, &Element, &Timeline, &AppLink)| {
        let (state, room) = (Rc::clone(&state), room.clone());
        let (picture, link) = (Rc::clone(picture), link.clone());
        Callback::from(move |event: PointerEvent| {
            if let Some(room) = room.cast::<Element>() {
                act(&mut state.borrow_mut(), &event, &room, &picture, &link);
            }
        })
    };
    let onkeydown = use_callback((link.clone(), picture.size.width), |event, (link, width)| {
        if let Some(change) = change_of(&event, *width) {
            event.prevent_default();
            link.send(ViewMsg::MoveWindow(change));
        }
    });
    let (left, right) = picture.window;
    let milliseconds = |time: SimTime| (time.as_us() / 1_000).to_string();
    html! {
        <div ref={&room} class="overview" role="slider" tabindex="0" aria-label={timeline::WINDOW}
            aria-valuemin="0" aria-valuemax={milliseconds(picture.edge)}
            aria-valuenow={milliseconds(picture.shown.0)}
            aria-valuetext={timeline::window(picture.shown, picture.edge)} data-testid="overview"
            {onkeydown} onpointerdown={handler(press)} onpointermove={handler(drag)}
            onpointerup={handler(release)} onpointercancel={handler(cancel)}>
            <Course course={picture.overview.clone()} width={picture.size.width} />
            <span class="overview-window" data-testid="window"
                ~style={format!("--x:{}px;--width:{}px", px(left), px(right - left))}></span>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct CourseProps {
    course: Rc<depiction::Overview>,
    width: i32,
}

/// Draws the activity histogram and the markers for major events.
#[component]
fn Course(props: &CourseProps) -> Html {
    let mut bars = String::new();
    for bar in &props.course.bars {
        line(&mut bars, Point { x: bar.x, y: HEIGHT }, Point { x: bar.x, y: HEIGHT - bar.height });
    }
    let landmark = |landmark: &Landmark| {
        let (class, picture) = mark(landmark.kind);
        html! {
            <span key={landmark.event} class={classes!("overview-landmark", class)}
                ~style={format!("--x:{}px", px(landmark.x))}>{ icon(picture) }</span>
        }
    };
    let size = Size { width: props.width, height: HEIGHT };
    html! {
        <div class="overview-course" aria-hidden="true">
            <svg class="overview-picture" translate="no" viewBox={view_box(size)} preserveAspectRatio="none">
                <path class="overview-bars" d={bars} />
            </svg>
            { for props.course.landmarks.iter().map(landmark) }
        </div>
    }
}

fn press(
    (pointers, grip): &mut (Pointers, Grip),
    event: &PointerEvent,
    room: &Element,
    picture: &Timeline,
    _: &AppLink,
) {
    if !pointers.press(event, room) {
        return;
    }
    let x = browser::place_in(event, room).x;
    let (left, right) = picture.window;
    // A very narrow handle can be moved but not resized.
    let has_ends = right - left > 3 * GRIP;
    *grip = if has_ends && (x - left).abs() < GRIP {
        Grip::Begin
    } else if has_ends && (x - right).abs() < GRIP {
        Grip::End
    } else if (left..=right).contains(&x) {
        Grip::Whole(x - left)
    } else {
        Grip::Whole((right - left) / 2)
    };
}

fn drag(
    (pointers, grip): &mut (Pointers, Grip),
    event: &PointerEvent,
    room: &Element,
    picture: &Timeline,
    link: &AppLink,
) {
    let Some(Gesture::Drag(_)) = pointers.drag(event, room) else { return };
    let time_at = |x: i32| picture.overview.scale.time_at(x);
    let x = browser::place_in(event, room).x;
    let (from, to) = picture.shown;
    link.send(ViewMsg::MoveWindow(match *grip {
        Grip::Whole(left) => WindowMove::Begin(time_at(x - left)),
        Grip::Begin => WindowMove::Span(time_at(x), to),
        Grip::End => WindowMove::Span(from, time_at(x)),
    }));
}

fn cancel(
    (pointers, _): &mut (Pointers, Grip),
    event: &PointerEvent,
    _: &Element,
    _: &Timeline,
    _: &AppLink,
) {
    pointers.release(event);
}

/// Handles a pointer's release. After a click, seeks to the clicked time, or to a landmark if one is nearby.
fn release(
    (pointers, _): &mut (Pointers, Grip),
    event: &PointerEvent,
    room: &Element,
    picture: &Timeline,
    link: &AppLink,
) {
    if !pointers.release(event) {
        return;
    }
    let x = browser::place_in(event, room).x;
    let landmarks = picture.overview.landmarks.iter();
    let nearest = landmarks.min_by_key(|landmark| landmark.x.abs_diff(x));
    link.send(match nearest.filter(|landmark| (landmark.x - x).abs() < LANDMARK) {
        Some(landmark) => TimeMsg::SeekToEvent(landmark.event),
        None => TimeMsg::SeekTo(picture.overview.scale.time_at(x).min(picture.edge)),
    });
}

/// Maps a key to a pan or zoom.
fn change_of(event: &KeyboardEvent, width: i32) -> Option<WindowMove> {
    Some(match event.key().as_str() {
        "ArrowLeft" | "ArrowDown" => WindowMove::Pan(-width / 10),
        "ArrowRight" | "ArrowUp" => WindowMove::Pan(width / 10),
        "PageUp" => WindowMove::Pan(-width / 10 * 9),
        "PageDown" => WindowMove::Pan(width / 10 * 9),
        "Home" => WindowMove::Begin(SimTime::ZERO),
        "End" => WindowMove::Begin(SimTime(u64::MAX)),
        "+" | "=" => WindowMove::Closer(true),
        "-" => WindowMove::Closer(false),
        _ => return None,
    })
}
