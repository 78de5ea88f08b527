//! Gives each side of a partition its own ground, and finds the cut between them.

use super::Groups;
use super::steps::{between_columns, between_rows, swapped};
use crate::checked::{narrow, truncate};
use crate::dynamo::ids::Endpoint;
use crate::projection::layout::{Layout, PointF, client_end, node_end};
use crate::projection::route::Route;
use crate::scene::{Area, GroupArea, Point, point_attr};

/// The space between two grounds, in CSS pixels.
const GAP: f64 = 6.0;
/// How many sides get straight borders, and how many directions are tried for each.
const SIDES_MAX: u16 = 4;
const DIRECTIONS: u8 = 72;
/// The width that a label such as "Group 1" needs, in tenths of a CSS pixel.
const LABEL_WIDTH: i32 = 600;
/// How a view has arranged the sides.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Ground {
    /// In any direction.
    Around,
    /// From left to right, below this height.
    Columns(i32),
    /// From top to bottom.
    Rows,
}

#[derive(Clone, Copy)]
pub(super) struct Card {
    pub end: Endpoint,
    pub area: Area,
    pub side: Option<u16>,
}

impl Card {
    pub fn is_node(&self) -> bool {
        matches!(self.end, Endpoint::Node(_))
    }
}

fn cards(layout: &Layout) -> Vec<Card> {
    let nodes = (0..layout.nodes.len()).map(node_end).zip(&layout.nodes);
    let clients = (0..layout.clients.len()).map(client_end).zip(&layout.clients);
    nodes
        .chain(clients)
        .map(|(end, area)| Card { end, area: *area, side: layout.sides.side(end) })
        .collect()
}

/// Returns the line across a straight cut between the first two sides.
fn straight_gap(layout: &Layout) -> Option<Route> {
    let Border { has_clients, across, .. } = Borders::of(&cards(layout), 2).0.pop()?;
    (has_clients && across.from.distance(across.to) > GAP).then_some(across)
}

fn has_straight_cut(layout: &Layout) -> bool {
    straight_gap(layout).is_some()
}

/// Stepped grounds fill the stage, so they leave no place for a card that reaches every side.
fn all_have_sides(layout: &Layout) -> bool {
    let named = layout.nodes.len() + layout.contents.is_idle.len();
    cards(layout).iter().take(named).all(|card| card.side.is_some())
}

/// A partition on the stage. Without one, it has no cards.
pub(crate) struct Split<'a> {
    pub(super) layout: &'a Layout,
    pub(super) groups: &'a Groups,
    pub(super) cards: Vec<Card>,
    pub grounds: Vec<GroupArea>,
    /// Empty if the sides are scattered.
    pub cut: Vec<Route>,
}

/// Returns the shortest line from one card to another.
pub(super) fn across(one: Area, other: Area) -> Route {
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
        let numbers = || (0..SIDES_MAX).take(sides).map(Some);
        let pairs = numbers().flat_map(|one| {
            numbers().filter(move |other| one < *other).map(move |other| [one, other])
        });
        let border = |sides: [Option<u16>; 2]| {
            [true, false].into_iter().find_map(|has_clients| {
                let [one, other] = sides.map(|side| {
                    let own = cards
                        .iter()
                        .filter(|card| card.side == side && (has_clients || card.is_node()));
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
            _ if sides == [one.side, other.side] => Some(across),
            _ if sides == [other.side, one.side] => {
                Some(Route { from: across.to, to: across.from })
            }
            _ => None,
        })
    }
}

/// Returns a line across the widest straight gap between two sets of cards, if there is such a gap.
fn widest_gap(one: &[Area], other: &[Area]) -> Option<Route> {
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
        (begins - ends >= 1.0).then_some(Route { from, to })
    });
    gaps.max_by_key(|gap| truncate::<i32>(gap.from.distance(gap.to)))
}

impl<'a> Split<'a> {
    pub(crate) fn of(layout: &'a Layout, groups: &'a Groups, ground: Ground) -> Self {
        let mut split =
            Self { layout, groups, cards: Vec::new(), grounds: Vec::new(), cut: Vec::new() };
        if !groups.all().is_empty() {
            split.cards = cards(layout);
            let top = if let Ground::Columns(top) = ground { top } else { 0 };
            let whole = Area { top, height: layout.size.height - top, ..layout.stage() };
            let is_straight =
                ground == Ground::Around && (groups.all().len() > 2 || has_straight_cut(layout));
            if is_straight
                || !all_have_sides(layout)
                || split.in_steps(whole, !matches!(ground, Ground::Columns(_))).is_none()
            {
                split.around_cards(whole);
            }
        }
        split
    }

    /// Gives each side one ground. Rows are columns with x and y swapped.
    fn in_steps(&mut self, whole: Area, swaps: bool) -> Option<()> {
        let point = |it: Point| PointF::from(if swaps { Point { x: it.y, y: it.x } } else { it });
        let between = if swaps { between_rows } else { between_columns };
        let cuts = between(narrow(self.groups.all().len()), &self.cards, whole)?;
        let whole = if swaps { swapped(whole) } else { whole };
        let is_edge = |it: &Point| it.x == whole.left || it.x == whole.right();
        let aside = |it: &Point, by: f64| {
            point(Point { x: it.x + if is_edge(it) { 0 } else { truncate(5.0 * by) }, ..*it })
        };
        for (pair, side) in cuts.windows(2).zip(0..) {
            let (right, left) =
                (pair[1].iter().map(|it| aside(it, -GAP)), pair[0].iter().map(|it| aside(it, GAP)));
            let card = *self.cards.iter().find(|card| card.side == Some(side))?;
            self.add_ground(card, &Vec::from_iter(right.chain(left.rev())));
            let lines =
                pair[0].windows(2).filter(|ends| ends[0].x != ends[1].x || !is_edge(&ends[0]));
            self.cut.extend(lines.map(|ends| Route { from: point(ends[0]), to: point(ends[1]) }));
        }
        Some(())
    }

    /// Gives each card the ground up to the other sides. The grounds of one side overlap and merge.
    fn around_cards(&mut self, whole: Area) {
        let borders = Borders::of(&self.cards, self.groups.all().len());
        let near = PointF::from(Point { x: whole.left, y: whole.top });
        let far = PointF::from(Point { x: whole.right(), y: whole.bottom() });
        for card in self.cards.clone() {
            let mut corners =
                vec![near, PointF { x: far.x, ..near }, far, PointF { y: far.y, ..near }];
            for other in self.cards.iter().filter(|other| other.side != card.side) {
                let line =
                    borders.between(&card, other).unwrap_or_else(|| across(card.area, other.area));
                let apart = line.from.distance(line.to);
                corners = clip(&corners, line, (apart - GAP.min(apart * 0.7)) / 2.0);
            }
            self.add_ground(card, &corners);
        }
        if let ([Border { has_clients: true, across, .. }], 2) =
            (&borders.0[..], self.groups.all().len())
        {
            let [from, to] =
                [-2.0, 2.0].map(|way| across.beside(across.at(0.5), 0.0, way * near.distance(far)));
            let line = Route { from, to };
            self.cut.extend(
                line.part_within(whole)
                    .map(|(from, to)| Route { from: line.at(from), to: line.at(to) }),
            );
        }
    }

    fn add_ground(&mut self, Card { end, area, .. }: Card, corners: &[PointF]) {
        if let Some(number) = self.groups.number(end)
            && !corners.is_empty()
        {
            self.grounds.push(ground(self.grounds.len(), number, area, corners));
        }
    }
}

/// Returns a side's ground. `member` is the place of a node or client on it.
#[expect(deprecated, reason = "fills in released fields")]
pub(crate) fn ground(id: usize, number: u16, member: Area, corners: &[PointF]) -> GroupArea {
    let corners: Vec<String> = corners.iter().map(|corner| point_attr(corner.point())).collect();
    GroupArea {
        id: narrow(id),
        number,
        path: format!("M{}z", corners.join("L")).into(),
        label: Some(Point { y: member.top, ..member.middle() }),
        is_short: member.width < LABEL_WIDTH,
    }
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
