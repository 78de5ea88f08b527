//! Draws a network partition in the Ring view. Each node owns a sector of the stage, and a cut runs where neighbors'
//! sides differ.

use super::geometry::Geometry;
use super::placement::{Placement, clockwise};
use crate::depiction::{Area, CutLine, GroupArea, PartitionTag, Point};
use crate::projection::facts::RingFacts;
use crate::projection::layout::PointF;
use crate::projection::partition::{arrow, clip, dashes, ground, tag, tag_sizes};
use crate::projection::pieces::GAP_SMALL;
use crate::projection::route::Route;

#[derive(Clone, Copy, Debug)]
pub(super) struct Border {
    pub turn: f64,
    /// The partition's sides before and after this border, clockwise.
    pub sides: [Option<u16>; 2],
}

#[derive(Debug)]
pub(super) struct Sectors {
    /// The borders between sectors of different sides, clockwise.
    pub borders: Vec<Border>,
    /// The side of the partition that holds all the nodes, or `None` if the ring is split between sides.
    only: Option<u16>,
}

impl Sectors {
    pub fn of(facts: &RingFacts, placement: &Placement) -> Self {
        let borders = placement.gaps.iter().map(|gap| Border {
            turn: gap.middle(),
            sides: gap.nodes.map(|node| facts.node_sides[node]),
        });
        let borders = borders.filter(|it| it.sides[0] != it.sides[1]).collect();
        Self { borders, only: facts.node_sides.first().copied().flatten() }
    }

    pub fn side_at(&self, turn: f64) -> Option<u16> {
        let behind = self
            .borders
            .iter()
            .min_by(|one, other| clockwise(one.turn, turn).total_cmp(&clockwise(other.turn, turn)));
        behind.map_or(self.only, |border| border.sides[1])
    }

    /// Counts the sector borders on the arc that starts at the angle `from` and spans `sweep`. Both are in turns, and a
    /// negative `sweep` goes counterclockwise.
    pub fn crossings(&self, from: f64, sweep: f64) -> usize {
        let start = from + sweep.min(0.0);
        self.borders.iter().filter(|it| clockwise(start, it.turn) < sweep.abs()).count()
    }

    /// Returns true if one side of the network partition covers several separate sectors of the ring. That side's messages
    /// then cross the ring's interior, which belongs to no side.
    pub fn alternate(&self) -> bool {
        let begins = |side| self.borders.iter().filter(|it| it.sides[1] == side).count();
        self.borders.iter().any(|it| begins(it.sides[1]) > 1)
    }
}

fn corners(area: Area) -> [PointF; 4] {
    let Area { left, top, .. } = area;
    [(left, top), (area.right(), top), (area.right(), area.bottom()), (left, area.bottom())]
        .map(|(x, y)| Point { x, y }.into())
}

impl Geometry {
    pub(super) fn side_under(&self, point: Point) -> Option<u16> {
        self.sectors.side_at(self.layout.turn_of(point.into()))
    }

    /// Returns the tinted areas that show the sides of a network partition on the ring. A sector larger than half the
    /// circle is made of two overlapping convex polygons.
    pub(super) fn grounds(&self) -> Vec<GroupArea> {
        let Self { layout, sectors, .. } = self;
        let whole = corners(self.field());
        let mut grounds = Vec::new();
        let mut add = |side: Option<u16>, polygon: &[PointF]| {
            if let Some(side) = side
                && !polygon.is_empty()
            {
                grounds.push(ground(grounds.len(), side, polygon));
            }
        };
        if sectors.borders.is_empty() {
            add(sectors.only, &whole);
        }
        // The gap between two sectors mustn't swallow a dot.
        let inset = self
            .placement
            .nodes
            .iter()
            .map(|it| it.radius / 3.0)
            .fold(GAP_SMALL * layout.scale, f64::min);
        let without = |polygon: &[PointF], turn: f64| {
            clip(polygon, Route { from: layout.center, to: layout.at(turn, 100.0) }, -inset)
        };
        for (first, last) in sectors.borders.iter().zip(sectors.borders.iter().cycle().skip(1)) {
            let after_first = without(&whole, first.turn - 0.25);
            if clockwise(first.turn, last.turn) < 0.501 {
                add(first.sides[1], &without(&after_first, last.turn + 0.25));
            } else {
                add(first.sides[1], &after_first);
                add(first.sides[1], &without(&whole, last.turn + 0.25));
            }
        }
        grounds
    }

    /// Returns the line to draw for a border between two sectors. It runs outward from inside the ring.
    fn ray(&self, border: &Border) -> Route {
        let layout = &self.layout;
        let start = match self.frame.banner {
            _ if self.sectors.alternate() => layout.radius - 2.0 * layout.thickness,
            Some(_) => 0.0,
            None => self.frame.hub,
        };
        let ray =
            Route { from: layout.at(border.turn, start), to: layout.at(border.turn, 10_000.0) };
        Route { to: ray.at(ray.part_within(self.field()).map_or(0.0, |(_, end)| end)), ..ray }
    }

    /// Returns the lines that show the network partition. They run between the ring's sectors. A client also gets one
    /// around its card, if the card lies on a side that the client can't reach.
    pub(super) fn cuts(&self, facts: &RingFacts, clients: &[Area], taken: &[Area]) -> Vec<CutLine> {
        let layout = &self.layout;
        let mut cuts = Vec::new();
        let mut add = |[one, other]: [Option<u16>; 2], lines: &[Route], across: Route| {
            let arrows = match (facts.blocks(one, other), facts.blocks(other, one)) {
                (false, false) => return,
                (true, true) => String::new(),
                (true, false) => arrow(Route { from: across.to, to: across.from }),
                (false, true) => arrow(across),
            };
            let id = crate::checked::narrow(cuts.len());
            cuts.push(CutLine { id, path: dashes(lines, taken).into(), arrows: arrows.into() });
        };
        let reach = 13.0 * layout.scale;
        for border in &self.sectors.borders {
            let ray = self.ray(border);
            let middle = layout.at(border.turn, layout.radius - reach);
            let [from, to] = [-reach, reach].map(|aside| ray.beside(middle, 0.0, aside));
            add(border.sides, &[ray], Route { from, to });
        }
        for (card, side) in clients.iter().zip(&facts.client_sides) {
            if self.field().contains(*card) || self.sectors.borders.is_empty() {
                let around = corners(card.grown(layout.units(GAP_SMALL)));
                let lines =
                    [0, 1, 2, 3].map(|at| Route { from: around[at], to: around[(at + 1) % 4] });
                let out = Route {
                    from: card.edge_towards(layout.center.point()).into(),
                    to: layout.center,
                };
                let across = Route { to: out.beside(out.from, 2.0 * reach, 0.0), ..out };
                add([*side, self.side_under(card.middle())], &lines, across);
            }
        }
        cuts
    }

    /// Places the network partition's label on a border between two sides, if possible just beyond the carts. If there's no
    /// border, the label goes beside a client that is cut off.
    pub(super) fn partition_tag(&self, facts: &RingFacts, taken: &[Area]) -> Option<PartitionTag> {
        facts.blocked.first()?;
        let layout = &self.layout;
        let mut places = Vec::new();
        for step in (0..=10).rev().chain(11..=20).chain((-8..0).rev()) {
            let distance = layout.radius + f64::from(step) * 6.0 * layout.scale;
            places
                .extend(self.sectors.borders.iter().map(|it| layout.at(it.turn, distance).point()));
        }
        for (card, side) in layout.clients.iter().zip(&facts.client_sides) {
            if self.sectors.borders.is_empty()
                && side.is_some()
                && *side != self.side_under(card.middle())
            {
                let inward = if card.top < layout.center.point().y { 1 } else { -1 };
                let below =
                    |step| card.middle().y + inward * (card.height / 2 + layout.units(18.0) * step);
                places.extend((1..8).map(|step| Point { y: below(step), ..card.middle() }));
            }
        }
        let is_free = |area: &Area| {
            layout.region.contains(area.grown(20))
                && !taken.iter().any(|it| it.meets(area.grown(area.width / 14)))
        };
        let [full, small] = tag_sizes(layout);
        let find = |(width, height), least: f64| {
            let mut areas = places.iter().map(|place| Area::around(*place, width, height));
            areas.find(|area| self.distance_to(*area) >= least && is_free(area))
        };
        let area = find(full, layout.radius).or_else(|| find(small, 0.0))?;
        Some(tag(layout, area))
    }
}
