//! Tints the ground under each node with its side's color. Neighbors on one side share a panel, and nodes on a
//! circle get a sector each.

use super::cut::{arrow, dashes, tag, tag_sizes};
use super::sectors::Sectors;
use crate::checked::narrow;
use crate::depiction::{Area, CutLine, GroupArea, PartitionTag, Point, point_attr};
use crate::projection::facts::Facts;
use crate::projection::layout::{Layout, PointF, tenths};
use crate::projection::route::Route;

/// How far a line between two panels reaches into each panel, in CSS pixels.
const INSET: f64 = 10.0;
/// The radius of a panel's corners, in unscaled CSS pixels.
const CORNER: f64 = 9.0;

/// The drawing of a network partition.
#[derive(Clone, Debug, Default)]
pub(crate) struct Split {
    pub grounds: Vec<GroupArea>,
    pub cuts: Vec<CutLine>,
    pub tag: Option<PartitionTag>,
}

struct Panel {
    side: u16,
    area: Area,
}

impl Split {
    /// Draws a network partition: a tinted area for each side, the dashed lines between sides, and the tag that labels the
    /// partition. The dashes and the tag avoid the areas in `taken`.
    pub(in crate::projection) fn behind_nodes(
        layout: &Layout,
        facts: &Facts,
        taken: &[Area],
    ) -> Self {
        let mut panels = panels(layout, facts);
        let sectors = Sectors::of(layout, facts);
        let boxes = panels.iter().enumerate();
        let boxes = boxes.map(|(id, it)| ground(id, it.side, &rounded(layout, it.area)));
        let grounds = sectors.as_ref().map_or_else(|| boxes.collect(), Sectors::grounds);
        let mut split = Self { grounds, ..Self::default() };
        // A client's card has its own tint. It only stands for a side that has no nodes.
        for (row, area) in facts.clients.iter().zip(&layout.clients) {
            if let Some(side) = row.glyph.group
                && !layout.nodes.is_empty()
                && panels.iter().all(|it| it.side != side)
            {
                panels.push(Panel { side, area: *area });
            }
        }
        for (&(from, to), id) in facts.blocked.iter().zip(0..) {
            let is_mutual = facts.blocked.contains(&(to, from));
            let of = |side: u16| panels.iter().filter(move |it| it.side == side).map(|it| it.area);
            let pairs = of(to).flat_map(|one| of(from).map(move |other| (one, other)));
            let gaps = pairs.clone().map(|(one, other)| across(one, other));
            let Some(mut gap) = gaps.min_by_key(|it| tenths(it.from.distance(it.to))) else {
                continue;
            };
            if is_mutual && from > to {
                continue;
            }
            // Halfway, the border would seem to cut the side in between.
            if panels
                .iter()
                .any(|it| ![from, to].contains(&it.side) && gap.part_within(it.area).is_some())
            {
                gap.to = gap.beside(gap.from, 2.0 * INSET, 0.0);
            }
            let along = |length: f64| gap.beside(gap.at(0.5), 0.0, length * layout.scale);
            let neighbors = pairs.filter(|(one, other)| one.grown(2).meets(*other));
            let mut borders: Vec<Route> = match &sectors {
                Some(sectors) => sectors.borders([from, to]),
                None => neighbors.map(|(one, other)| border(layout, across(one, other))).collect(),
            };
            let center = (sectors.is_some() && !borders.is_empty()).then(|| layout.center.point());
            if borders.is_empty() {
                borders.push(border(layout, gap));
            }
            let path = dashes(&borders, taken);
            // The arrow points the way that still works.
            let arrows = if is_mutual { String::new() } else { arrow(gap) };
            split.cuts.push(CutLine { id, path: path.into(), arrows: arrows.into() });
            split.tag = split.tag.or_else(|| {
                let places = (if is_mutual { 0 } else { 6 }..24)
                    .flat_map(|step| [-4, 4].map(|way| along(f64::from(way * step)).point()));
                free_tag(layout, center.as_slice(), taken)
                    .or_else(|| free_tag(layout, &Vec::from_iter(places), taken))
            });
        }
        split
    }
}

/// Returns the largest tag (the label on a partition line) that fits at one of `places` without covering `taken`.
fn free_tag(layout: &Layout, places: &[Point], taken: &[Area]) -> Option<PartitionTag> {
    let mut areas = tag_sizes(layout)
        .into_iter()
        .flat_map(|(width, height)| places.iter().map(move |it| Area::around(*it, width, height)));
    let free = areas
        .find(|it| layout.stage().contains(*it) && !taken.iter().any(|other| other.meets(*it)))?;
    Some(tag(layout, free))
}

fn panels(layout: &Layout, facts: &Facts) -> Vec<Panel> {
    let mut panels: Vec<Panel> = Vec::new();
    for (node, row) in facts.nodes.iter().enumerate().take(layout.nodes.len()) {
        let Some(side) = row.glyph.group else { continue };
        let mut area = layout.ground(node);
        panels.retain(|Panel { side: other_side, area: other }| {
            let is_level = other.top == area.top && other.height == area.height;
            let joins = *other_side == side && is_level && other.grown(2).meets(area);
            if joins {
                let left = area.left.min(other.left);
                area = Area { left, width: area.right().max(other.right()) - left, ..area };
            }
            !joins
        });
        panels.push(Panel { side, area });
    }
    panels
}

/// Returns a line from one panel to another, through the middle of the gap between them.
fn across(one: Area, other: Area) -> Route {
    let [one, other] =
        [one, other].map(|it| it.grown(-it.width.min(it.height).min(tenths(4.0 * INSET)) / 4));
    let from = one.nearest(other.nearest(one.middle()));
    Route { from: from.into(), to: other.nearest(from).into() }
}

fn border(layout: &Layout, gap: Route) -> Route {
    let reach = if layout.headroom > 0 { 39.0 } else { 18.0 };
    let [from, to] =
        [-reach, reach].map(|aside| gap.beside(gap.at(0.5), 0.0, aside * layout.scale));
    Route { from, to }
}

/// Returns the outline of a rounded box, clockwise.
fn rounded(layout: &Layout, area: Area) -> Vec<PointF> {
    let half = area.width.min(area.height) / 2;
    let radius = layout.units(CORNER).min(half);
    let core = area.grown(-radius);
    let centers = [
        (core.right(), core.top),
        (core.right(), core.bottom()),
        (core.left, core.bottom()),
        (core.left, core.top),
    ];
    let mut corners = Vec::new();
    for ((x, y), quarter) in centers.into_iter().zip(0..) {
        // The outline takes the rest of the radius.
        let corner = |step| {
            PointF::from(Point { x, y }).at_turn(
                f64::from(6 * quarter + step) / 24.0,
                (f64::from(radius) / 10.0 - 2.0).max(1.0),
            )
        };
        corners.extend((0..=6).map(corner));
    }
    corners
}

/// Returns the tinted area of one side of a partition, outlined by `corners`.
pub(crate) fn ground(id: usize, number: u16, corners: &[PointF]) -> GroupArea {
    let corners: Vec<String> = corners.iter().map(|corner| point_attr(corner.point())).collect();
    GroupArea { id: narrow(id), number, path: format!("M{}z", corners.join("L")).into() }
}

/// Cuts off the part of a convex polygon that lies more than `limit` CSS pixels along `line`.
pub(crate) fn clip(corners: &[PointF], line: Route, limit: f64) -> Vec<PointF> {
    let (x, y) = line.direction();
    let beyond = |point: PointF| (point.x - line.from.x) * x + (point.y - line.from.y) * y - limit;
    let mut kept = Vec::new();
    for (one, next) in corners.iter().zip(corners.iter().cycle().skip(1)) {
        let (here, there) = (beyond(*one), beyond(*next));
        if here <= 0.0 {
            kept.push(*one);
        }
        if (here <= 0.0) != (there <= 0.0) {
            kept.push(one.towards(*next, here / (here - there)));
        }
    }
    kept
}
