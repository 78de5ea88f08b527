//! Converts depiction values to SVG, CSS and ARIA attributes.

use crate::depiction::{
    FlightRole, FlightStatus, NodeColor, NodeState, Point, Size, VersionLetter, point_attr,
    push_point,
};

pub(crate) fn aria_bool(truth: bool) -> &'static str {
    if truth { "true" } else { "false" }
}

pub(crate) fn translate(place: Point) -> String {
    let mut text = String::from("translate(");
    push_point(&mut text, place);
    text.push(')');
    text
}

pub(crate) fn view_box(size: Size) -> String {
    format!("0 0 {}", point_attr(Point { x: size.width, y: size.height }))
}

/// Appends a straight line to an SVG path.
pub(crate) fn line(path: &mut String, from: Point, to: Point) {
    path.push('M');
    push_point(path, from);
    path.push('L');
    push_point(path, to);
}

/// Appends a dot to an SVG path, as a zero-length line that needs round caps.
pub(crate) fn dot(path: &mut String, place: Point) {
    path.push('M');
    push_point(path, place);
    path.push_str("h0");
}

pub(crate) fn color_class(color: NodeColor) -> &'static str {
    const CLASSES: [&str; 8] =
        ["hue-0", "hue-1", "hue-2", "hue-3", "hue-4", "hue-5", "hue-6", "hue-7"];
    CLASSES[usize::from(color.0) % CLASSES.len()]
}

pub(crate) fn version_class(VersionLetter(place): VersionLetter) -> &'static str {
    const CLASSES: [&str; 4] = ["version-0", "version-1", "version-2", "version-3"];
    CLASSES[usize::from(place) % CLASSES.len()]
}

/// All message roles in paint order.
pub(crate) const ROLES: [FlightRole; 5] = [
    FlightRole::Gossip,
    FlightRole::Reply,
    FlightRole::Request,
    FlightRole::Repair,
    FlightRole::Hint,
];

/// Returns the class for a message's color and dash pattern.
pub(crate) fn role_class(role: FlightRole) -> &'static str {
    match role {
        FlightRole::Request => "role-request",
        FlightRole::Reply => "role-reply",
        FlightRole::Hint => "role-hint",
        FlightRole::Repair => "role-repair",
        FlightRole::Gossip => "role-gossip",
    }
}

pub(crate) fn fate_class(status: FlightStatus) -> &'static str {
    match status {
        FlightStatus::Flying => "fate-flying",
        FlightStatus::Doomed => "fate-doomed",
        FlightStatus::Waiting => "fate-waiting",
        FlightStatus::Lost => "fate-lost",
        FlightStatus::Held => "fate-held",
    }
}

pub(crate) fn state_class(state: NodeState) -> &'static str {
    match state {
        NodeState::Up => "state-up",
        NodeState::Down => "state-down",
        NodeState::Paused => "state-paused",
    }
}
