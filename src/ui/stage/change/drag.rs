//! Drags an arrow's head along its lane. A mouse can take an arrow anywhere. A finger takes only its head, and
//! scrolls elsewhere.

use super::{Arrows, place_on_stage, scroll_by};
use crate::app::change::{ChangeMsg, Picked};
use crate::depiction::{Area, Point, Sequence, SequenceArrow, polyline, px};
use crate::text::page::change as words;
use crate::ui::attributes::{dot, translate};
use crate::ui::hooks::use_escape;
use crate::ui::link::{AppLink, use_link};
use crate::ui::stage::node_button::over;
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

// Lengths are in tenths of a pixel.
/// The shortest move that counts as a drag rather than a tap, in tenths of a pixel.
const LEAST: i32 = 80;
/// A press within this many tenths of a pixel of an arrow's head picks that arrow, rather than another arrow that starts
/// there.
const GRIP: i32 = 120;
/// How far to the right of an event a dragged arrow's head snaps, in tenths of a pixel.
const AFTER: i32 = 140;
/// A drag scrolls the diagram once the pointer is this close to the right edge of the visible part, in tenths of a pixel.
const EDGE: i32 = 240;
const SCROLL_STEP: i32 = 120;
const SCROLL_MS: u32 = 25;

#[derive(Clone, PartialEq)]
struct Drag {
    /// The arrow being dragged.
    arrow: SequenceArrow,
    /// The diagram's scroll position when the drag began.
    offset: i32,
    /// The pointer's x coordinate when the drag began.
    from: i32,
    /// The pointer's x coordinate. `None` until the pointer has moved far enough to count as a drag.
    to: Option<i32>,
}

#[derive(Clone, Properties, PartialEq)]
pub(in crate::ui::stage) struct DragProps {
    pub sequence: Rc<Sequence>,
    pub picked: Option<Rc<Picked>>,
}

impl DragProps {
    fn arrow_at(&self, place: Point) -> Option<&SequenceArrow> {
        let arrows = &self.sequence.arrows;
        let gap =
            |it: &&SequenceArrow| (it.head.x - place.x).abs().max((it.head.y - place.y).abs());
        arrows.iter().min_by_key(gap).filter(|it| gap(it) <= GRIP).or_else(|| {
            let message = Arrows::Sequence(Rc::clone(&self.sequence)).nearest(place)?;
            arrows.iter().find(|it| it.message == message)
        })
    }

    /// Lists the visible places that the dragged arrow's head can snap to, as (x, trace event, name).
    fn places(&self) -> impl Iterator<Item = (i32, u32, &Rc<str>)> {
        let window = self.sequence.window;
        self.picked.iter().flat_map(|it| &it.places).filter_map(move |(event, name)| {
            let x = self.sequence.x_of(*event);
            (window.left..=window.right()).contains(&x).then_some((x + AFTER, *event, name))
        })
    }

    /// Returns the drop target nearest to the pointer, as (x, trace event, name). Returns `None` if the pointer is still
    /// nearer to where the drag began than to any target.
    fn snap(&self, drag: &Drag) -> Option<(i32, u32, &Rc<str>)> {
        let to = drag.to?;
        let moved = (drag.from + drag.offset - self.sequence.offset - to).abs();
        self.places().min_by_key(|it| (it.0 - to).abs()).filter(|it| (it.0 - to).abs() < moved)
    }

    /// Renders the arrow at the position that it's being dragged to. Returns the arrow and its label.
    fn preview(&self, drag: &Drag) -> Option<(Html, Html)> {
        let (window, snapped) = (self.sequence.window, self.snap(drag));
        let SequenceArrow { tail, head, .. } = drag.arrow;
        let tail = Point { x: tail.x + drag.offset - self.sequence.offset, ..tail };
        let head = Point { x: snapped.map_or(drag.to?, |it| it.0), ..head };
        let mut stops = String::new();
        self.places().for_each(|(x, ..)| dot(&mut stops, Point { x, ..head }));
        let arrow = html! {
            <>
                <path class="change-stops" d={stops} />
                <circle class="change-grip" cx={px(head.x)} cy={px(head.y)} r="18" />
                <marker id="change-head" markerWidth="4" markerHeight="4" refX="3" refY="2" orient="auto">
                    <path d="M0 0L4 2L0 4z" />
                </marker>
                <path class="change-arrow" d={polyline(&[tail, head])} marker-end="url(#change-head)" />
            </>
        };
        let hint = self.picked.as_ref()?.note.unwrap_or(words::DRAG);
        let place = Point { x: head.x - window.left, ..head };
        let label = html! {
            <div class="change-tip" ~style={over(Area::around(place, 0, 0))}>
                <p class="change-label" data-testid="change-label" data-after={snapped.map(|it| it.1.to_string())}>
                    { snapped.map_or_else(|| hint.into(), |it| Rc::clone(it.2)) }
                </p>
            </div>
        };
        Some((arrow, label))
    }

    fn heads(&self) -> String {
        let mut heads = String::new();
        self.sequence.arrows.iter().for_each(|it| dot(&mut heads, it.head));
        heads
    }
}

/// Keeps scrolling the sequence diagram while the dragging pointer rests at its left or right edge.
#[hook]
fn use_edge_scroll(link: &AppLink, sequence: &Sequence, pointer: Option<i32>) {
    let scroll = match pointer {
        Some(x) if x > sequence.window.right() - EDGE => scroll_by(sequence, SCROLL_STEP),
        Some(x) if x < sequence.window.left => scroll_by(sequence, -SCROLL_STEP),
        _ => None,
    };
    let link = link.clone();
    use_effect_with(scroll, move |scroll| {
        let timer = scroll.map(|msg| Timeout::new(SCROLL_MS, move || link.send(msg)));
        move || drop(timer)
    });
}

fn on_press(props: DragProps, drag: UseStateHandle<Option<Drag>>) -> Callback<PointerEvent> {
    Callback::from(move |event: PointerEvent| {
        let place = place_on_stage(&event).filter(|_| event.is_primary() && event.button() == 0);
        drag.set(place.and_then(|place| {
            let arrow = props.arrow_at(place)?.clone();
            event.target_dyn_into::<Element>()?.set_pointer_capture(event.pointer_id()).ok()?;
            Some(Drag { arrow, offset: props.sequence.offset, from: place.x, to: None })
        }));
    })
}

#[component]
pub(in crate::ui::stage) fn DragLayer(props: &DragProps) -> Html {
    let link = use_link();
    let drag = use_state_eq(|| None::<Drag>);
    // The menu waits for the click, which would otherwise take its focus.
    let tapped = use_mut_ref(|| None::<u64>);
    let pointer = drag.as_ref().and_then(|it| it.to);
    let cancel = {
        let drag = drag.clone();
        link.reads(move |()| {
            drag.set(None);
            Some(ChangeMsg::Close.into())
        })
    };
    use_escape(pointer.is_some(), cancel.clone());
    use_edge_scroll(&link, &props.sequence, pointer);
    let onpointermove = {
        let drag = drag.clone();
        link.reads(move |event: PointerEvent| {
            let before = (*drag).clone()?;
            let x = place_on_stage(&event)?.x;
            let begins = before.to.is_none() && (x - before.from).abs() >= LEAST;
            if begins || before.to.is_some() {
                drag.set(Some(Drag { to: Some(x), ..before.clone() }));
            }
            begins.then(|| ChangeMsg::Pick(before.arrow.message, None).into())
        })
    };
    let onpointerup = {
        let (drag, tapped, props) = (drag.clone(), tapped.clone(), props.clone());
        link.reads(move |_: PointerEvent| {
            let ended = (*drag).clone();
            tapped.replace(ended.as_ref().filter(|it| it.to.is_none()).map(|it| it.arrow.message));
            drag.set(None);
            let ended = ended.filter(|it| it.to.is_some())?;
            let delay = |(_, after, _)| ChangeMsg::Delay { message: ended.arrow.message, after };
            Some(props.snap(&ended).map_or(ChangeMsg::Close, delay).into())
        })
    };
    let onclick = link.reads(move |event: MouseEvent| {
        Some(ChangeMsg::Pick(tapped.take()?, place_on_stage(&event)).into())
    });
    let (arrow, label) = drag.as_ref().and_then(|it| props.preview(it)).unwrap_or_default();
    let shift = translate(Point { x: -props.sequence.window.left, y: 0 });
    let picked = props.picked.as_ref().map(|it| it.message);
    html! {
        <div class="change-layer" aria-hidden="true" onpointerdown={on_press(props.clone(), drag.clone())}
            {onpointermove} {onpointerup} onpointercancel={cancel.reform(|_| ())} {onclick}>
            <svg><g transform={shift.clone()}>{ Arrows::Sequence(Rc::clone(&props.sequence)).view(picked) }</g></svg>
            <svg class="change-grips">
                <g transform={shift}><path class="change-heads" d={props.heads()} /><g>{ arrow }</g></g>
            </svg>
            <div>{ label }</div>
        </div>
    }
}
