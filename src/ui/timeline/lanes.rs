//! Draws the lanes and the messages between them. They re-render on new events, not on every frame.

use crate::checked::narrow;
use crate::depiction::{FlightRole, IdleGap, Lane, NodeState, Point, Stroke, push_point, px};
use crate::text::page::timeline::LaneLabels;
use crate::ui::attributes::{ROLES, color_class, line, role_class};
use std::rc::Rc;
use yew::prelude::*;

/// The minimum label height, in tenths of a pixel. Some labels are skipped if lanes are closer than this.
const NAME_MIN: i32 = 90;
/// The maximum label width, in ems.
const NAME_WIDTH_MAX: f32 = 7.0;
/// The height of one zigzag segment in a gap marker.
const TEAR: i32 = 60;

#[derive(Properties, PartialEq)]
pub(crate) struct LaneNamesProps {
    pub lanes: Rc<[Lane]>,
}

/// Renders the lane labels, sized to fit their lanes.
#[component]
pub(crate) fn LaneNames(props: &LaneNamesProps) -> Html {
    let apart = apart(&props.lanes);
    let every = narrow::<usize>(1 + (NAME_MIN - 1) / apart);
    let room = px(apart.min(1_000));
    let names = Vec::from_iter(props.lanes.iter().map(|lane| Rc::clone(&lane.name)));
    let labels = use_memo(names, |names| LaneLabels::of(names, NAME_WIDTH_MAX));
    let name = |(lane, text): (&Lane, &String)| {
        let class = classes!("lane-name", lane.color.map_or("lane-client", color_class));
        let height = format!("--y:{}px;--lane:{room}px", px(lane.y));
        html! { <li key={lane.name.clone()} {class} ~style={height} translate="no">{ text.clone() }</li> }
    };
    html! {
        <ul class="lane-names" ~style={format!("--widest:{}", px(labels.widest))} aria-hidden="true">
            { for props.lanes.iter().zip(&labels.texts).step_by(every).map(name) }
        </ul>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct LanesProps {
    pub lanes: Rc<[Lane]>,
    pub width: i32,
}

#[component]
pub(crate) fn Lanes(props: &LanesProps) -> Html {
    let room = apart(&props.lanes).min(400);
    html! {
        <g class="lanes">{ for props.lanes.iter().map(|lane| one_lane(lane, props.width, room)) }</g>
    }
}

fn one_lane(lane: &Lane, width: i32, room: i32) -> Html {
    let outages = lane.outages.iter().enumerate();
    let outages = outages.map(|(place, outage)| one_outage(place, *outage, lane.y));
    html! {
        <g key={lane.name.clone()} class={classes!("lane", lane.color.map(color_class))}>
            <path class="lane-line" d={across(0, width, lane.y)} />
            <g>{ for outages }</g>
            <path class="lane-waits" d={lane.waits.iter().map(|(left, right)| across(*left, *right, lane.y)).collect::<String>()} />
            <path class="lane-bars" d={bars(lane, room)} />
        </g>
    }
}

/// Returns the lane spacing.
fn apart(lanes: &[Lane]) -> i32 {
    match lanes {
        [first, second, ..] => (second.y - first.y).max(1),
        _ => i32::MAX,
    }
}

/// Builds the SVG path of a lane's traffic histogram.
fn bars(lane: &Lane, room: i32) -> String {
    let mut path = String::new();
    for bar in &lane.bars {
        let half = (room * bar.height / 2_400).max(5);
        let (top, end) = (lane.y - half, lane.y + half);
        line(&mut path, Point { x: bar.x, y: top }, Point { x: bar.x, y: end });
    }
    path
}

#[derive(Properties, PartialEq)]
pub(crate) struct GapsProps {
    pub gaps: Rc<[IdleGap]>,
    pub height: i32,
}

/// Draws a zigzag wherever idle time is compressed.
#[component]
pub(crate) fn Gaps(props: &GapsProps) -> Html {
    let mut path = String::new();
    for gap in &*props.gaps {
        let turns = (0..=props.height / TEAR).map(|turn| {
            let side = if turn % 2 == 0 { -TEAR / 3 } else { TEAR / 3 };
            Point { x: gap.x + side, y: turn * TEAR }
        });
        for (turn, place) in turns.enumerate() {
            path.push(if turn == 0 { 'M' } else { 'L' });
            push_point(&mut path, place);
        }
    }
    html! { <path class="gaps" d={path} /> }
}

/// Draws a period in which a node was down or paused.
fn one_outage(place: usize, (left, right, state): (i32, i32, NodeState), y: i32) -> Html {
    let is_paused = state == NodeState::Paused;
    let gap = AttrValue::from(across(left, right, y));
    let mut mark = String::new();
    line(&mut mark, Point { x: left, y: y - 50 }, Point { x: left, y: y + 50 });
    html! {
        <g key={place} class={if is_paused { "outage is-paused" } else { "outage is-down" }}>
            <path class="outage-gap" d={gap.clone()} />
            <path class="outage-line" d={gap} />
            <path class="outage-mark" d={mark} />
        </g>
    }
}

/// Returns the SVG path of a horizontal line.
fn across(from: i32, to: i32, y: i32) -> String {
    let mut path = String::new();
    line(&mut path, Point { x: from, y }, Point { x: to, y });
    path
}

#[derive(Properties, PartialEq)]
pub(crate) struct StrokesProps {
    pub strokes: Rc<[Stroke]>,
}

/// Draws the messages, batched into paths by role because a long run has thousands.
#[component]
pub(crate) fn Strokes(props: &StrokesProps) -> Html {
    let strokes = &props.strokes;
    html! {
        <g class="strokes">
            <g>{ for ROLES.iter().map(|role| of_role(strokes, *role)) }</g>
            <path class="stroke-cross" d={crosses(strokes)} />
        </g>
    }
}

/// Draws the messages of one role, with dots at their ends.
fn of_role(strokes: &[Stroke], role: FlightRole) -> Html {
    let (mut arrived, mut lost, mut ends) = (String::new(), String::new(), String::new());
    let dot = |ends: &mut String, place: Point| {
        ends.push('M');
        push_point(ends, place);
        ends.push_str("h0");
    };
    for stroke in strokes.iter().filter(|stroke| stroke.role == role) {
        dot(&mut ends, stroke.from);
        if stroke.lost {
            line(&mut lost, stroke.from, stroke.to);
        } else {
            line(&mut arrived, stroke.from, stroke.to);
            dot(&mut ends, stroke.to);
        }
    }
    let class = role_class(role);
    html! {
        <g key={class} {class}>
            <path class="stroke" d={arrived} />
            <path class="stroke is-lost" d={lost} />
            <path class="stroke-end" d={ends} />
        </g>
    }
}

/// Builds an SVG path with a cross for each lost message.
fn crosses(strokes: &[Stroke]) -> String {
    let mut path = String::new();
    for stroke in strokes.iter().filter(|stroke| stroke.lost) {
        path.push('M');
        push_point(&mut path, stroke.to);
        path.push_str("m-4 -4l8 8m0 -8l-8 8");
    }
    path
}
