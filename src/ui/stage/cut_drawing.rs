//! Creates a partition by dragging a line across the stage, as an alternative to the partition form.

use super::press::is_on_key;
use crate::app::{ClusterMsg, MoveWord};
use crate::depiction::{self, Area, End, NodeGlyph, Point, px};
use crate::text::page;
use crate::ui::attributes::{line, view_box};
use crate::ui::browser;
use crate::ui::hooks::use_escape;
use crate::ui::link::use_link;
use web_sys::Element;
use yew::prelude::*;

/// The drag threshold, in tenths of a pixel.
const LEAST: i32 = 200;
/// How far the preview extends past each end, in multiples of the drag's length.
const BEYOND: i32 = 20;

/// A line that the user is dragging across the stage to partition the cluster.
#[derive(Clone, Copy, PartialEq)]
struct Drawn {
    from: Point,
    /// The pointer's position, or `None` until the pointer has moved far enough to count as a drag.
    to: Option<Point>,
}

/// The pointer handlers that let the user drag a partition line across the stage, and the preview of that line.
pub(super) struct CutDrawing {
    pub on_down: Callback<PointerEvent>,
    pub on_move: Callback<PointerEvent>,
    pub on_up: Callback<PointerEvent>,
    pub on_cancel: Callback<PointerEvent>,
    pub preview: Option<Html>,
}

/// Lets the user partition the cluster by dragging a line inside the element `room`.
#[hook]
pub(super) fn use_cut_drawing(room: &NodeRef, stage: &depiction::Stage) -> CutDrawing {
    let link = use_link();
    let drawn = use_state_eq(|| None::<Drawn>);
    let is_drawing = drawn.is_some_and(|drawn| drawn.to.is_some());
    use_escape(is_drawing, {
        let drawn = drawn.clone();
        Callback::from(move |()| drawn.set(None))
    });
    let on_down = {
        let (drawn, room) = (drawn.clone(), room.clone());
        let may_cut =
            link.offers(MoveWord::Partition) && !stage.nodes.is_empty() && stage.sequence.is_none();
        Callback::from(move |event: PointerEvent| {
            let is_meant =
                may_cut && event.is_primary() && event.button() == 0 && !is_on_key(&event);
            let from = room.cast::<Element>().map(|room| browser::place_in(&event, &room));
            // Browsers snap a touch to a nearby node, and on a phone one is always near.
            let is_snapped = event.pointer_type() == "touch"
                && event
                    .target_dyn_into::<Element>()
                    .is_some_and(|it| it.matches(".node-button") == Ok(true));
            let from = from.filter(|_| is_meant && (is_snapped || !browser::is_on_control(&event)));
            drawn.set(from.map(|from| Drawn { from, to: None }));
        })
    };
    let on_move = {
        let (drawn, room) = (drawn.clone(), room.clone());
        Callback::from(move |event: PointerEvent| {
            let (Some(before), Some(room)) = (*drawn, room.cast::<Element>()) else { return };
            let to = browser::place_in(&event, &room);
            let is_far = distance(before.from, to) >= LEAST;
            if is_far && before.to.is_none() {
                // Capturing can't fail while the pointer is down.
                let _ = room.set_pointer_capture(event.pointer_id());
            }
            if is_far || before.to.is_some() {
                drawn.set(Some(Drawn { to: Some(to), ..before }));
            }
        })
    };
    let sides = drawn.and_then(|drawn| Some(stage.sides(drawn.from, drawn.to?)));
    let on_up = {
        let (drawn, sides) = (drawn.clone(), sides.clone());
        Callback::from(move |_: PointerEvent| {
            drawn.set(None);
            if let Some(groups) =
                sides.clone().filter(|sides| sides.iter().all(|side| !side.is_empty()))
            {
                link.send(ClusterMsg::Partition { groups: groups.to_vec(), one_way: false });
            }
        })
    };
    let preview = drawn
        .zip(sides)
        .and_then(|(drawn, sides)| drawn.to.map(|to| preview(stage, (drawn.from, to), &sides)));
    let on_cancel = Callback::from(move |_: PointerEvent| drawn.set(None));
    CutDrawing { on_down, on_move, on_up, on_cancel, preview }
}

fn distance(one: Point, other: Point) -> i32 {
    (one.x - other.x).abs().max((one.y - other.y).abs())
}

/// Draws the partition line that the user is dragging, outlines the nodes on each side of it, and adds a caption.
fn preview(stage: &depiction::Stage, (from, to): (Point, Point), sides: &[Vec<End>; 2]) -> Html {
    let (x, y) = ((to.x - from.x) * BEYOND, (to.y - from.y) * BEYOND);
    let mut path = String::new();
    line(&mut path, Point { x: from.x - x, y: from.y - y }, Point { x: to.x + x, y: to.y + y });
    let around = |glyph: &std::rc::Rc<NodeGlyph>| {
        let is_first = sides[0].contains(&End::Node(glyph.id));
        let class = if is_first { "cut-side pattern-1" } else { "cut-side pattern-2" };
        let Area { left, top, width, height } = glyph.area.grown(50);
        html! {
            <rect key={glyph.id} {class} x={px(left)} y={px(top)} width={px(width)} height={px(height)} rx={px(if width == height { width / 2 } else { 140 })} />
        }
    };
    let names = sides.each_ref().map(|side| side.iter().map(|end| stage.name(*end)).collect());
    html! {
        <div key="drawing" class="cut-drawing" data-testid="cut-drawing">
            <svg class="stage-picture" viewBox={view_box(stage.size)} aria-hidden="true">
                <g>{ for stage.nodes.iter().map(around) }</g>
                <path class="cut-line" d={path} />
            </svg>
            <p class="cut-said">{ page::drawn_cut(&names) }</p>
        </div>
    }
}
