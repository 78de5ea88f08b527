//! Small pieces that the views share.

use crate::projection::layout::{Layout, PointF};
use crate::projection::route::Route;
use crate::scene::{Mark, Point, Role, point_attr};

pub(super) fn line(from: Point, to: Point, role: Role) -> Mark {
    role.path(format!("M{}L{}", point_attr(from), point_attr(to)))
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
