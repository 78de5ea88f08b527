//! Draws a partition's cut as a dashed line, with its tag on it.

use crate::checked::truncate;
use crate::depiction::{Anchor, Area, Mark, PartitionTag, Point, Role, point_attr};
use crate::projection::layout::Layout;
use crate::projection::route::Route;
use crate::projection::typeset::Font;
use crate::text::page::labels;

/// A dash's length and the distance to the next, in CSS pixels.
const DASH: (f64, f64) = (8.0, 14.0);
/// Half the length of the longest arrow, in CSS pixels.
const REACH: f64 = 26.0;
/// The width and height of a partition line's label when it has no text, in tenths of a CSS pixel. It's the smallest target
/// that WCAG 2.5.8 allows.
const SMALL_TAG: i32 = 240;
/// Returns the SVG path of dashed lines, without the dashes that would cross `taken`.
pub(crate) fn dashes(lines: &[Route], taken: &[Area]) -> String {
    let mut path = String::new();
    for line in lines {
        let length = line.from.distance(line.to);
        let mut gone = 0.0;
        while gone < length {
            let dash = Route {
                from: line.at(gone / length),
                to: line.at(length.min(gone + DASH.0) / length),
            };
            if taken.iter().all(|area| dash.part_within(*area).is_none()) {
                path +=
                    &format!("M{}L{}", point_attr(dash.from.point()), point_attr(dash.to.point()));
            }
            gone += DASH.1;
        }
    }
    path
}

fn tag_font(layout: &Layout) -> Font {
    Font { size: (12.5 * layout.scale.max(0.9)).max(layout.least_letters), weight: 700 }
}

/// Returns two sizes for the partition's tag, as (width, height): with its label, and with only a cross.
pub(crate) fn tag_sizes(layout: &Layout) -> [(i32, i32); 2] {
    let font = tag_font(layout);
    let line = truncate::<i32>(font.size * 10.0);
    [(font.width(labels::PARTITION) + line, (2 * line).max(SMALL_TAG)), (SMALL_TAG, SMALL_TAG)]
}

pub(crate) fn tag(layout: &Layout, area: Area) -> PartitionTag {
    let (place, is_short) = (area.middle(), area.width == SMALL_TAG);
    let at = |x: i32, y: i32| point_attr(Point { x: place.x + x, y: place.y + y });
    let content = match is_short {
        true => Role::TagCross.path(format!(
            "M{}L{}M{}L{}",
            at(-50, -50),
            at(50, 50),
            at(50, -50),
            at(-50, 50)
        )),
        false => Mark::Text(tag_font(layout).label(
            labels::PARTITION,
            place,
            Anchor::Middle,
            Role::TagText,
        )),
    };
    PartitionTag { area, marks: vec![Role::Tag.boxed(area, area.height / 2), content] }
}

/// Returns the SVG path of an arrow that points along `line`, centered on its middle.
pub(crate) fn arrow(line: Route) -> String {
    let length = (line.from.distance(line.to) / 2.0).clamp(5.0, REACH);
    let head = (length * 0.5).min(9.0);
    let at = |ahead: f64, aside: f64| point_attr(line.beside(line.at(0.5), ahead, aside).point());
    let (tip, neck) = (at(length, 0.0), length - head);
    format!(
        "M{}L{tip}M{}L{tip}L{}",
        at(-length, 0.0),
        at(neck, head * 0.75),
        at(neck, -head * 0.75)
    )
}
