//! Draws a partition as a gap: each side has its own ground, and the grounds don't touch.

use super::Groups;
use crate::checked::truncate;
use crate::dynamo::ids::{ClientId, Endpoint, NodeId};
use crate::projection::layout::{Layout, PointF};
use crate::projection::route::Route;
use crate::projection::typeset::Font;
use crate::scene::{Anchor, Area, CutLine, GroupArea, Mark, PartitionTag, Point, Role, point_attr};
use crate::sim::world::World;
use crate::text::page::labels;
use std::rc::Rc;

/// The gap's width where the cards leave room for it, in unscaled CSS pixels.
const GAP: f64 = 26.0;
/// How far a side's ground reaches beyond its cards with [`Ground::Cards`], in the same unit.
const REACH: f64 = 4.0;
/// How many sides get straight borders, and how many directions are tried for each.
const SIDES_MAX: u16 = 4;
const DIRECTIONS: u8 = 72;
/// The width that a label such as "Group 1" needs, in tenths of a CSS pixel.
const LABEL_WIDTH: i32 = 600;
/// The side of a tag without text, in the same unit. It's the smallest target that WCAG 2.5.8 allows.
const SMALL_TAG: i32 = 240;

/// How much of the stage the sides' grounds cover.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ground {
    Stage,
    /// The stage below the view's picture, where all cards are.
    Foot,
    /// A margin around the cards.
    Cards,
    None,
}

#[derive(Clone, Copy)]
struct Card {
    end: Endpoint,
    area: Area,
    group: Option<u16>,
}

impl Card {
    fn is_node(&self) -> bool {
        matches!(self.end, Endpoint::Node(_))
    }
}

/// Returns the nodes and then the clients, or nothing if there is no partition.
fn cards(layout: &Layout, groups: &Groups) -> Vec<Card> {
    let nodes = layout.nodes.iter().zip(0..).map(|(area, id)| (Endpoint::Node(NodeId(id)), *area));
    let clients =
        layout.clients.iter().zip(0..).map(|(area, id)| (Endpoint::Client(ClientId(id)), *area));
    let all = nodes.chain(clients).filter(|_| !groups.groups.is_empty());
    all.map(|(end, area)| Card { end, area, group: groups.number(end) }).collect()
}

/// Returns the shortest line from one card to another.
fn across(one: Area, other: Area) -> Route {
    let from = one.nearest(other.nearest(one.middle()));
    let to = other.nearest(from);
    match from == to {
        true => Route { from: one.middle().into(), to: other.middle().into() },
        false => Route { from: from.into(), to: to.into() },
    }
}

/// Straight borders between the first sides, as lines across the gap. A side can be too scattered to have one.
struct Borders(Vec<Border>);

struct Border {
    sides: [Option<u16>; 2],
    /// False if it separates only the sides' nodes.
    has_clients: bool,
    across: Route,
}

impl Borders {
    fn of(cards: &[Card], sides: usize) -> Self {
        let numbers = || (1..=SIDES_MAX).take(sides).map(Some);
        let pairs = numbers().flat_map(|one| {
            numbers().filter(move |other| one < *other).map(move |other| [one, other])
        });
        let border = |sides: [Option<u16>; 2]| {
            [true, false].into_iter().find_map(|has_clients| {
                let [one, other] = sides.map(|side| {
                    let own = cards
                        .iter()
                        .filter(|card| card.group == side && (has_clients || card.is_node()));
                    own.map(|card| card.area).collect::<Vec<Area>>()
                });
                Some(Border { sides, has_clients, across: widest_gap(&one, &other)? })
            })
        };
        Self(pairs.filter_map(border).collect())
    }

    fn between(&self, one: &Card, other: &Card) -> Option<Route> {
        let mut borders =
            self.0.iter().filter(|it| it.has_clients || (one.is_node() && other.is_node()));
        borders.find_map(|&Border { sides, across, .. }| match sides {
            _ if sides == [one.group, other.group] => Some(across),
            _ if sides == [other.group, one.group] => {
                Some(Route { from: across.to, to: across.from })
            }
            _ => None,
        })
    }
}

/// Returns a line across the widest straight gap between two sets of cards, if there is such a gap.
pub(in crate::projection) fn widest_gap(one: &[Area], other: &[Area]) -> Option<Route> {
    let gaps = (0..DIRECTIONS).filter_map(|step| {
        let turn = f64::from(step) / f64::from(DIRECTIONS);
        let along = PointF::default().at_turn(turn, 1.0);
        let reach = |card: &Area, sign: f64| {
            let middle = PointF::from(card.middle());
            let half = (f64::from(card.width) * along.x.abs()
                + f64::from(card.height) * along.y.abs())
                / 20.0;
            middle.x * along.x + middle.y * along.y + sign * half
        };
        let ends = one.iter().map(|card| reach(card, 1.0)).reduce(f64::max)?;
        let begins = other.iter().map(|card| reach(card, -1.0)).reduce(f64::min)?;
        let [from, to] = [ends, begins].map(|distance| PointF::default().at_turn(turn, distance));
        (begins - ends > GAP / 4.0).then_some(Route { from, to })
    });
    gaps.max_by_key(|gap| truncate::<i32>(gap.from.distance(gap.to)))
}

/// Returns the ground under each card that has a side. The grounds of one side overlap and merge.
pub fn areas(layout: &Layout, groups: &Groups, ground: Ground) -> Vec<GroupArea> {
    if ground == Ground::None {
        return Vec::new();
    }
    let fills_stage = ground != Ground::Cards;
    let cards = cards(layout, groups);
    let mut whole = layout.stage().grown(-layout.units(3.0));
    if let Some(top) =
        cards.iter().map(|card| card.area.top).min().filter(|_| ground == Ground::Foot)
    {
        let top = top - layout.units(REACH);
        whole = Area { top, height: whole.bottom() - top, ..whole };
    }
    let borders = Borders::of(&cards, groups.groups.len());
    let ground = |(card, id): (&Card, u32)| {
        let number = card.group?;
        let reach = card.area.grown(layout.units(REACH));
        let [near, far] = match fills_stage {
            true => [
                Point { x: whole.left, y: whole.top },
                Point { x: whole.right(), y: whole.bottom() },
            ],
            false => [
                Point { x: reach.left, y: reach.top },
                Point { x: reach.right(), y: reach.bottom() },
            ],
        }
        .map(|corner| PointF::from(whole.nearest(corner)));
        let mut corners = vec![near, PointF { x: far.x, ..near }, far, PointF { y: far.y, ..near }];
        for other in cards.iter().filter(|other| other.group != card.group) {
            let line =
                borders.between(card, other).unwrap_or_else(|| across(card.area, other.area));
            let apart = line.from.distance(line.to);
            corners = clip(&corners, line, (apart - (GAP * layout.scale).min(apart * 0.7)) / 2.0);
        }
        let corners: Vec<String> =
            corners.iter().map(|corner| point_attr(corner.point())).collect();
        (!corners.is_empty())
            .then(|| group_area(id, number, format!("M{}z", corners.join("L")), card.area))
    };
    cards.iter().zip(0..).filter_map(ground).collect()
}

/// Cuts off the part of a convex polygon that lies more than `limit` CSS pixels along `line`.
fn clip(corners: &[PointF], line: Route, limit: f64) -> Vec<PointF> {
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

#[expect(deprecated, reason = "fills in released fields")]
fn group_area(id: u32, number: u16, path: String, card: Area) -> GroupArea {
    let label = Some(Point { y: card.top, ..card.middle() });
    GroupArea { id, number, path: Rc::from(path), label, is_short: card.width < LABEL_WIDTH }
}

/// Returns the partition's tag: in the stage's center if that is free, or else as near to it as possible.
#[expect(deprecated, reason = "fills in released fields")]
pub fn tag(layout: &Layout, groups: &Groups, taken: &[Area]) -> Option<PartitionTag> {
    groups.groups.first()?;
    let font = Font { size: (12.5 * layout.scale.max(0.9)).max(layout.least_letters), weight: 700 };
    let (center, line) = (layout.center.point(), truncate::<i32>(font.size * 10.0));
    let full = (font.width(labels::PARTITION) + line, (2 * line).max(SMALL_TAG));
    let free = |place: Point, (width, height): (i32, i32)| {
        let area = Area::around(place, width, height);
        (layout.stage().contains(area) && !taken.iter().any(|other| other.meets(area)))
            .then_some(area)
    };
    let nearest = |size: (i32, i32)| {
        let steps = |length: i32| (0..length).step_by(80);
        let places = steps(layout.size.width)
            .flat_map(|x| steps(layout.size.height).map(move |y| Point { x, y }));
        let distance =
            |area: &Area| (area.middle().x - center.x).abs() + (area.middle().y - center.y).abs();
        places.filter_map(|place| free(place, size)).min_by_key(distance)
    };
    let small = (SMALL_TAG, SMALL_TAG);
    let area = free(center, full).or_else(|| nearest(full)).or_else(|| nearest(small));
    let area = area.unwrap_or_else(|| Area::around(center, SMALL_TAG, SMALL_TAG));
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
        false => Mark::Text(font.label(labels::PARTITION, place, Anchor::Middle, Role::TagText)),
    };
    Some(PartitionTag {
        area,
        marks: vec![Role::Tag.boxed(area, area.height / 2), content],
        place,
        is_short,
    })
}

/// Returns one line in the gap between each two sides, where they're closest. A one-way cut gets an arrow in
/// the direction that still works.
pub fn cuts(world: &World, layout: &Layout, groups: &Groups) -> Vec<CutLine> {
    let (cards, faults) = (cards(layout, groups), world.faults());
    let side = |number: usize| {
        cards.iter().filter(move |card| card.group.map(usize::from) == Some(number))
    };
    let count = groups.groups.len();
    let pairs = (1..=count).flat_map(|one| (one + 1..=count).map(move |other| (one, other)));
    let cut = |((one, other), id): ((usize, usize), u32)| {
        let links = side(one).flat_map(|one| side(other).map(move |other| (one, other)));
        let links = links.filter(|(one, other)| one.is_node() || other.is_node());
        let (one, other) = links.min_by_key(|(one, other)| {
            let line = across(one.area, other.area);
            truncate::<i32>(line.from.distance(line.to))
        })?;
        let line = across(one.area, other.area);
        let arrows = match (faults.blocks(one.end, other.end), faults.blocks(other.end, one.end)) {
            (false, false) => return None,
            (true, true) => String::new(),
            (true, false) => arrow(Route { from: line.to, to: line.from }),
            (false, true) => arrow(line),
        };
        let [from, to] =
            [-GAP, GAP].map(|aside| point_attr(line.beside(line.at(0.5), 0.0, aside).point()));
        Some(CutLine { id, path: format!("M{from}L{to}").into(), arrows: arrows.into() })
    };
    pairs.zip(0..).filter_map(cut).collect()
}

/// Returns an arrow across the gap, in the middle of `line`.
fn arrow(line: Route) -> String {
    let length = (line.from.distance(line.to) / 2.0).clamp(5.0, GAP);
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
