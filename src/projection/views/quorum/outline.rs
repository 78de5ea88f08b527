//! The shape of a band: a bar along the row, with a column for each node that counted.

use crate::depiction::{Area, Point, point_attr};
use crate::projection::layout::PointF;

/// Returns the SVG path around `bar` and the columns that stick out of it, `reaches`. The columns must be in left-to-right
/// order, and all above or all below the bar. `corner` is the largest corner radius, in tenths of a CSS pixel.
pub(super) fn outline(bar: Area, reaches: &[Area], corner: i32) -> String {
    let is_below = reaches.first().is_none_or(|first| first.top > bar.top);
    let (outer, inner) = if is_below { (bar.top, bar.bottom()) } else { (bar.bottom(), bar.top) };
    let mut corners = vec![(bar.left, outer), (bar.left, inner)];
    for reach in reaches {
        let far = if is_below { reach.bottom() } else { reach.top };
        let (left, right) = (reach.left.max(bar.left), reach.right().min(bar.right()));
        corners.extend([(left, inner), (left, far), (right, far), (right, inner)]);
    }
    corners.extend([(bar.right(), inner), (bar.right(), outer)]);
    corners.dedup();
    let at = |index: usize| {
        let (x, y) = corners[index % corners.len()];
        PointF::from(Point { x, y })
    };
    let mut path = String::new();
    for index in 0..corners.len() {
        let here = at(index);
        let near = |other: PointF| {
            let part = f64::from(corner) / 10.0 / here.distance(other).max(0.1);
            point_attr(here.towards(other, part.min(0.5)).point())
        };
        let (from, to) = (near(at(index + corners.len() - 1)), near(at(index + 1)));
        let start = if index == 0 { 'M' } else { 'L' };
        path += &format!("{start}{from}Q{} {to}", point_attr(here.point()));
    }
    path + "z"
}
