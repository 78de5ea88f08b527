//! Draws a partition's cut as a dashed line, with its tag on it.

use super::areas::{Card, Split, across};
use crate::checked::truncate;
use crate::projection::layout::{Layout, PointF};
use crate::projection::route::Route;
use crate::projection::typeset::Font;
use crate::scene::{Anchor, Area, CutLine, Mark, PartitionTag, Point, Role, point_attr};
use crate::sim::world::World;
use crate::text::page::labels;

/// A dash's length and the distance to the next, in CSS pixels.
const DASH: (f64, f64) = (8.0, 14.0);
/// Half the length of an arrow or of a short cut, in the same unit.
const REACH: f64 = 26.0;
/// The side of a tag without text, in tenths of a CSS pixel. It's the smallest target that WCAG 2.5.8 allows.
const SMALL_TAG: i32 = 240;
/// How much nearer to one side than to another a tag may be, in CSS pixels.
const OFF_BORDER_MAX: i32 = 8;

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

/// Returns the width and height of the tag with its word, and of the one with a cross.
pub(crate) fn tag_sizes(layout: &Layout) -> [(i32, i32); 2] {
    let font = tag_font(layout);
    let line = truncate::<i32>(font.size * 10.0);
    [(font.width(labels::PARTITION) + line, (2 * line).max(SMALL_TAG)), (SMALL_TAG, SMALL_TAG)]
}

#[expect(deprecated, reason = "fills in released fields")]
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
    PartitionTag {
        area,
        marks: vec![Role::Tag.boxed(area, area.height / 2), content],
        place,
        is_short,
    }
}

impl Split<'_> {
    /// Returns the tag: inside a ring, or on the cut, or else as near to the center as possible.
    pub(crate) fn tag(&self, taken: &[Area]) -> Option<PartitionTag> {
        let layout = self.cards.first().map(|_| self.layout)?;
        let center = layout.center.point();
        let [full, small] = tag_sizes(layout);
        let free = |place: Point, (width, height): (i32, i32)| {
            let area = Area::around(place, width, height);
            (layout.stage().contains(area) && !taken.iter().any(|other| other.meets(area)))
                .then_some(area)
        };
        let distance =
            |area: &Area| (area.middle().x - center.x).abs() + (area.middle().y - center.y).abs();
        let on_cut = |size| {
            let places =
                self.cut.iter().flat_map(|line| (0..=100).map(|it| line.at(f64::from(it) / 100.0)));
            let outside = places.filter(|place| place.distance(layout.center) >= layout.radius);
            outside.filter_map(|place| free(place.point(), size)).min_by_key(distance)
        };
        let is_ring = layout.radius > 0.0;
        let nearest = |size: (i32, i32)| {
            let steps = |length: i32| (0..length).step_by(80);
            let places = steps(layout.size.width)
                .flat_map(|x| steps(layout.size.height).map(move |y| Point { x, y }));
            let areas = places.filter_map(|place| free(place, size));
            areas.filter(|it| is_ring || self.is_between_sides(it.middle())).min_by_key(distance)
        };

        let area = free(center, full).filter(|_| is_ring).or_else(|| on_cut(full));
        let area = area.or_else(|| on_cut(small));
        let is_scattered = is_ring || self.cut.is_empty();
        let area =
            area.or_else(|| is_scattered.then(|| nearest(full).or_else(|| nearest(small)))?);
        // In a row, a tag anywhere else would seem to separate other cards.
        if area.is_none() && !is_ring {
            return None;
        }
        let area = area.unwrap_or_else(|| Area::around(center, SMALL_TAG, SMALL_TAG));
        Some(tag(layout, area))
    }

    /// Returns true if a place is about as far from another side's cards as from the nearest card.
    fn is_between_sides(&self, place: Point) -> bool {
        let away = |card: &&Card| {
            truncate::<i32>(PointF::from(card.area.nearest(place)).distance(place.into()))
        };
        let Some(nearest) = self.cards.iter().min_by_key(away) else { return false };
        let mut others = self.cards.iter().filter(|it| it.side != nearest.side);
        others.any(|it| away(&it) <= away(&nearest) + OFF_BORDER_MAX)
    }

    /// Returns the cut, without the dashes that would cross `taken`. Scattered sides get a short one where they're
    /// closest. A one-way cut gets an arrow in the direction that still works.
    pub(crate) fn cuts(&self, world: &World, taken: &[Area]) -> Vec<CutLine> {
        let (count, faults) = (self.groups.all().len(), world.faults());
        let side = |number: usize| {
            self.cards.iter().filter(move |it| it.side.map(usize::from) == Some(number - 1))
        };
        // Separate cuts can leave neighboring sides connected.
        let first = |number| side(number).next().map(|card| card.end);
        let mut neighbors = (1..count).filter_map(|number| first(number).zip(first(number + 1)));
        let is_whole = !self.cut.is_empty()
            && neighbors.all(|(one, next)| faults.blocks(one, next) || faults.blocks(next, one));
        let mut whole = if is_whole { self.cut.clone() } else { Vec::new() };

        let pairs = (1..=count).flat_map(|one| (one + 1..=count).map(move |other| (one, other)));
        let cut = |((one, other), id): ((usize, usize), u32)| {
            let links = side(one).flat_map(|one| side(other).map(move |other| (one, other)));
            let links = links.filter(|(one, other)| one.is_node() || other.is_node());
            let (one, other) = links.min_by_key(|(one, other)| {
                let line = across(one.area, other.area);
                truncate::<i32>(line.from.distance(line.to))
            })?;
            let line = across(one.area, other.area);
            let arrows =
                match (faults.blocks(one.end, other.end), faults.blocks(other.end, one.end)) {
                    (false, false) => return None,
                    (true, true) => String::new(),
                    (true, false) => arrow(Route { from: line.to, to: line.from }),
                    (false, true) => arrow(line),
                };
            let [from, to] = [-REACH, REACH].map(|aside| line.beside(line.at(0.5), 0.0, aside));
            whole.extend((!is_whole).then_some(Route { from, to }));
            let path = dashes(&std::mem::take(&mut whole), taken);
            Some(CutLine { id, path: path.into(), arrows: arrows.into() })
        };
        pairs.zip(0..).filter_map(cut).collect()
    }
}

/// Returns an arrow across the gap, in the middle of `line`.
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
