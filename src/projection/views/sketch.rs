//! Small pieces that the views share.

use crate::projection::layout::{Layout, PointF, tenths};
use crate::projection::route::Route;
use crate::scene::{Anchor, Area, Hue, Mark, Point, Role, Shape, point_attr, px};
use std::fmt::Write;

/// Adds a mark on top of `shapes`. Consecutive marks of one hue share a shape.
pub(super) fn add(shapes: &mut Vec<Shape>, hue: Hue, mark: Mark) {
    match shapes.last_mut() {
        Some(last) if last.hue == hue => last.marks.push(mark),
        _ => shapes.push(Shape { hue, marks: vec![mark] }),
    }
}

/// Keeps a partition's grounds `rim` CSS pixels off the ring, whose hashes belong to no side.
pub(super) fn island(layout: &Layout, rim: f64) -> Shape {
    let radius = tenths(layout.radius + rim);
    let area = Area::around(layout.center.point(), 2 * radius, 2 * radius);
    Shape { hue: Hue::Neutral, marks: vec![Role::Backing.boxed(area, radius)] }
}

/// Returns the x coordinate at which a text with this anchor goes.
pub(super) fn anchored<T: Copy>(anchor: Anchor, [left, middle, right]: [T; 3]) -> T {
    match anchor {
        Anchor::Start => left,
        Anchor::Middle => middle,
        Anchor::End => right,
    }
}

/// Appends a disc to an SVG path.
pub(super) fn add_dot(path: &mut String, middle: Point, radius: i32) {
    let (start, diameter) = (point_attr(Point { x: middle.x - radius, ..middle }), px(2 * radius));
    let arc = format!("a{0} {0} 0 1 0", px(radius));
    let _ = write!(path, "M{start}{arc} {diameter} 0{arc} -{diameter} 0");
}

pub(super) fn line(from: Point, to: Point, role: Role) -> Mark {
    polyline([from, to], role)
}

pub(super) fn polyline(points: impl IntoIterator<Item = Point>, role: Role) -> Mark {
    role.path(crate::scene::polyline(&Vec::from_iter(points)))
}

/// Returns a line with an arrowhead at `to`.
pub(super) fn arrow(layout: &Layout, from: Point, to: Point, role: Role) -> [Mark; 2] {
    let route = Route { from: from.into(), to: to.into() };
    let neck = route.beside(route.to, -HEAD * layout.scale, 0.0);
    [line(from, neck.point(), role), arrowhead(layout, route.from, route.to)]
}

/// An arrowhead's length in unscaled CSS pixels.
pub(super) const HEAD: f64 = 9.0;

/// Returns an arrowhead at `tip` that points away from `from`.
pub(super) fn arrowhead(layout: &Layout, from: PointF, tip: PointF) -> Mark {
    let (route, length) = (Route { from, to: tip }, HEAD * layout.scale);
    let barb = |side: f64| point_attr(route.beside(tip, -length, side * length * 0.55).point());
    Role::Solid.path(format!("M{}L{}L{}z", barb(1.0), point_attr(tip.point()), barb(-1.0)))
}
