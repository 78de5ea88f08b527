//! Draws partitions: a shaded area behind each group, a line between disconnected neighbors, and a tag in the
//! middle of the ring.

use super::{Groups, named};
use crate::dynamo::ids::{ClientId, Endpoint, NodeId};
use crate::projection::layout::{Layout, PointF};
use crate::projection::ring::is_inside_ring;
use crate::projection::route::Route;
use crate::projection::typeset::Font;
use crate::scene::{
    Anchor, Area, CutLine, GroupArea, Label, Mark, PartitionTag, Point, Role, point_attr, px,
};
use crate::sim::world::World;
use crate::text::page::labels;
use std::fmt::Write;
use std::rc::Rc;

/// Maximum margin around a group's cards, in tenths of a CSS pixel.
const MARGIN: i32 = 60;
/// Corner radius, in the same unit.
const CORNER: i32 = 130;
/// The width that a label such as "Group 1" needs, in the same unit.
const LABEL_WIDTH: i32 = 600;
/// Minimum distance a cut line extends past the ring, in CSS pixels.
const CUT: f64 = 30.0;
/// Half the maximum arrow length, in CSS pixels.
const ARROW: f64 = 15.0;

/// Consecutive nodes in the same group.
#[derive(Debug)]
struct Run {
    number: u16,
    nodes: Vec<usize>,
}

/// Returns the shaded group areas: one per sequence of adjacent nodes and one per client.
#[must_use]
pub fn areas(world: &World, layout: &Layout, groups: &Groups) -> Vec<GroupArea> {
    if groups.groups.is_empty() {
        return Vec::new();
    }
    let margin = margin(&layout.nodes);
    let mut areas: Vec<GroupArea> = Vec::new();
    for run in runs(world, groups) {
        let cards = || run.nodes.iter().filter_map(|node| layout.nodes.get(*node));
        let mut path = String::new();
        cards().for_each(|card| push_box(&mut path, card.grown(margin)));
        for (one, next) in cards().zip(cards().skip(1)) {
            let between = PointF::from(one.middle()).towards(next.middle().into(), 0.5);
            // On a narrow stage, the strip would pass under the ring.
            if between.distance(layout.center) > layout.walk_radius() + f64::from(one.height) / 40.0
            {
                push_link(&mut path, *one, *next);
            }
        }
        let id = run.nodes.first().and_then(|node| u32::try_from(*node).ok()).unwrap_or(u32::MAX);
        areas.push(group_area(id, run.number, path, cards().next().map(|card| card.grown(margin))));
    }
    let (nodes, margin) = (world.hosts().len(), self::margin(&layout.clients));
    for ((client, area), at) in world.clients().iter().zip(&layout.clients).zip(nodes..) {
        if let Some(number) = groups.number(Endpoint::Client(ClientId(client.id.0))) {
            let mut path = String::new();
            push_box(&mut path, area.grown(margin));
            let id = u32::try_from(at).unwrap_or(u32::MAX);
            areas.push(group_area(id, number, path, Some(area.grown(margin))));
        }
    }
    areas
}

#[expect(deprecated, reason = "fills in released fields")]
fn group_area(id: u32, number: u16, path: String, first_box: Option<Area>) -> GroupArea {
    GroupArea {
        id,
        number,
        path: Rc::from(path),
        label: first_box.map(|area| Point { y: area.top, ..area.middle() }),
        is_short: first_box.is_none_or(|area| area.width < LABEL_WIDTH),
    }
}

/// Returns a margin small enough that adjacent areas don't touch.
fn margin(cards: &[Area]) -> i32 {
    let apart = |one: &Area, next: &Area| {
        let across = (next.left - one.right()).max(one.left - next.right());
        across.max((next.top - one.bottom()).max(one.top - next.bottom()))
    };
    let neighbors = cards.iter().zip(cards.iter().cycle().skip(1));
    let least = neighbors.map(|(one, next)| apart(one, next)).filter(|apart| *apart > 0).min();
    (least.unwrap_or(MARGIN) * 30 / 100).clamp(0, MARGIN)
}

fn runs(world: &World, groups: &Groups) -> Vec<Run> {
    let count = world.hosts().len();
    let number = |node: usize| {
        let node = u16::try_from(node % count.max(1)).unwrap_or(u16::MAX);
        groups.number(Endpoint::Node(NodeId(node)))
    };
    // Start at a group boundary, if there is one.
    let begin = (0..count).find(|node| number(*node) != number(node + count - 1)).unwrap_or(0);
    let mut runs: Vec<Run> = Vec::new();
    let mut before = None;
    for step in 0..count {
        let node = (begin + step) % count;
        let own = number(node);
        if let Some(number) = own {
            match runs.last_mut().filter(|_| before == own) {
                Some(run) => run.nodes.push(node),
                None => runs.push(Run { number, nodes: vec![node] }),
            }
        }
        before = own;
    }
    runs
}

/// Adds a rounded rectangle. It winds clockwise so that overlapping shapes merge.
fn push_box(path: &mut String, area: Area) {
    let corner = CORNER.min(area.width / 2).min(area.height / 2);
    let (across, down) = (px(area.width - 2 * corner), px(area.height - 2 * corner));
    let (r, back) = (px(corner), px(-corner));
    let start = point_attr(Point { x: area.left + corner, y: area.top });
    // Writing to a string cannot fail.
    let _ = write!(
        path,
        "M{start}h{across}a{r} {r} 0 0 1 {r} {r}v{down}a{r} {r} 0 0 1 {back} {r}\
         h-{across}a{r} {r} 0 0 1 {back} {back}v-{down}a{r} {r} 0 0 1 {r} {back}z"
    );
}

/// Adds a strip joining the centers of two cards, also wound clockwise.
fn push_link(path: &mut String, one: Area, next: Area) {
    let (from, to) = (PointF::from(one.middle()), PointF::from(next.middle()));
    let whole = from.distance(to).max(1.0);
    let half = f64::from(one.height.min(one.width)) / 21.0;
    let (x, y) = ((to.y - from.y) / whole * half, -(to.x - from.x) / whole * half);
    let corners = [(from, 1.0), (to, 1.0), (to, -1.0), (from, -1.0)];
    let corners = corners
        .map(|(end, side)| point_attr(PointF { x: end.x + x * side, y: end.y + y * side }.point()));
    let _ = write!(path, "M{}z", corners.join("L"));
}

/// Returns the partition tag for the middle of the ring, listing the groups if they fit. It avoids the
/// replica numbers but may cover the key's name.
#[must_use]
#[expect(deprecated, reason = "fills in released fields")]
pub fn tag(
    world: &World,
    layout: &Layout,
    groups: &Groups,
    numbers: &[Area],
) -> Option<PartitionTag> {
    if groups.groups.is_empty() {
        return None;
    }
    let scale = layout.scale.max(0.9);
    let (font, small) =
        (Font { size: 12.5 * scale, weight: 700 }, Font { size: 12.0 * scale, weight: 600 });
    let center = layout.center.point();
    let names = |group: &Vec<Endpoint>| {
        group.iter().map(|end| named(world, *end).name).collect::<Vec<Rc<str>>>().join(" ")
    };
    let line = (font.size * 13.0) as i32;
    let top = center.y - line * i32::try_from(groups.groups.len()).unwrap_or(0) / 2;
    let row = |font: Font, text: &str, y| {
        font.label(text, Point { y, ..center }, Anchor::Middle, Role::TagText)
    };
    let members =
        groups.groups.iter().zip(1..).map(|(group, at)| row(small, &names(group), top + line * at));
    let both: Vec<Label> =
        std::iter::once(row(font, labels::PARTITION, top)).chain(members).collect();
    let one = [row(font, labels::PARTITION, center.y)];
    let around = |texts: &[Label]| {
        let width = texts.iter().map(|text| text.area.width).max().unwrap_or(0);
        let lines = i32::try_from(texts.len()).unwrap_or(1);
        Area::around(center, width + line, lines * line + line * 2 / 3)
    };
    let fits =
        |area: Area| is_inside_ring(layout, area) && !numbers.iter().any(|other| other.meets(area));
    let found = [&both[..], &one[..]].into_iter().find(|texts| fits(around(texts)));
    let area = found.map_or_else(|| Area::around(center, 240, 240), around);
    let mut marks = vec![Role::Tag.boxed(area, (area.height / 2).min(130))];
    match found {
        Some(texts) => marks.extend(texts.iter().cloned().map(Mark::Text)),
        None => {
            let at = |x: i32, y: i32| point_attr(Point { x: center.x + x, y: center.y + y });
            let path = format!("M{}L{}M{}L{}", at(-50, -50), at(50, 50), at(50, -50), at(-50, 50));
            marks.push(Role::TagCross.path(Rc::from(path)));
        }
    }
    Some(PartitionTag { area, marks, place: center, is_short: found.is_none() })
}

/// Returns the lines between disconnected neighbors. One-way cuts get an arrow in the direction that still
/// works.
#[must_use]
pub fn cuts(world: &World, layout: &Layout) -> Vec<CutLine> {
    let count = world.hosts().len();
    let faults = world.faults();
    if faults.cuts.is_empty() || count < 2 {
        return Vec::new();
    }
    let end = |node: usize| Endpoint::Node(NodeId(u16::try_from(node).unwrap_or(u16::MAX)));
    let cut = |node: usize| {
        let next = (node + 1) % count;
        let (onwards, back) =
            (faults.blocks(end(node), end(next)), faults.blocks(end(next), end(node)));
        if !onwards && !back {
            return None;
        }
        let (one, other) = (layout.nodes.get(node)?, layout.nodes.get(next)?);
        let (from, to) = (one.edge_towards(other.middle()), other.edge_towards(one.middle()));
        let gap = PointF::from(from).towards(to.into(), 0.5);
        let whole = gap.distance(layout.center).max(1.0);
        let at = |distance: f64| layout.center.towards(gap, distance / whole);
        let inner = at(layout.walk_radius() + 7.0);
        let line = Route { from: inner, to: at((whole * 1.1).max(layout.walk_radius() + CUT)) };
        let cards = [one, other].into_iter().filter_map(|card| line.part_within(*card));
        let outer = line.at(cards.map(|(enters, _)| enters).fold(1.0, f64::min));
        let path = format!("M{}L{}", point_attr(inner.point()), point_attr(outer.point()));
        let arrows = match (onwards, back) {
            (true, true) => String::new(),
            (true, false) => arrow(inner.towards(gap, 0.5), to.into(), from.into()),
            (false, _) => arrow(inner.towards(gap, 0.5), from.into(), to.into()),
        };
        let id = u32::try_from(node).unwrap_or(u32::MAX);
        Some(CutLine { id, path: Rc::from(path), arrows: Rc::from(arrows) })
    };
    (0..count).filter_map(cut).collect()
}

/// Returns an arrow centered on `middle`, parallel to the line from `from` to `to`.
fn arrow(middle: PointF, from: PointF, to: PointF) -> String {
    let whole = from.distance(to).max(1.0);
    let (x, y) = ((to.x - from.x) / whole, (to.y - from.y) / whole);
    let length = (whole / 2.0).clamp(5.0, ARROW);
    let head = length * 0.5;
    let at = |ahead: f64, aside: f64| {
        let place =
            PointF { x: middle.x + x * ahead - y * aside, y: middle.y + y * ahead + x * aside };
        point_attr(place.point())
    };
    format!(
        "M{}L{}M{}L{}L{}",
        at(-length, 0.0),
        at(length, 0.0),
        at(length - head, head * 0.75),
        at(length, 0.0),
        at(length - head, -head * 0.75),
    )
}
