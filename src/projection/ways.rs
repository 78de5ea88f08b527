//! Computes the paths that messages follow on the stage. The ring has lanes of its own. Elsewhere a message arcs above
//! a row of discs, or bows from one disc to the other.

use super::curve::{Curve, bezier};
use super::facts::Facts;
use super::layout::clients::GUTTER;
use super::layout::{Layout, PointF};
use super::pieces::arrow::CROSS;
use super::pieces::disc::HALO;
use super::route::Route;
use crate::depiction::{Area, FlightRole, Point};
use crate::dynamo::ids::Endpoint;
use crate::sim::flight::Loss;
use std::fmt::Debug;
use std::rc::Rc;

pub(super) trait Ways: Debug {
    fn layout(&self) -> &Layout;

    fn way(&self, from: Endpoint, to: Endpoint, role: FlightRole) -> Curve;

    /// Returns how far along `way` a partition stops a message, as a fraction of its length.
    fn cut(&self, from: Endpoint, to: Endpoint, way: &Curve) -> Option<f64>;

    /// Returns the arrow that marks a link with a fault rule. The link's two directions get different lanes.
    fn link(&self, from: Endpoint, to: Endpoint) -> Curve {
        self.way(from, to, if from < to { FlightRole::Request } else { FlightRole::Reply })
    }

    /// Returns the path of a lost message. If a partition blocks it, the path ends there. If its receiver is down or
    /// overloaded, the path stops short to leave room for a cross.
    fn lost_way(&self, from: Endpoint, to: Endpoint, role: FlightRole, loss: Loss) -> Curve {
        let way = self.way(from, to, role);
        let last = (1.0 - way.part_for((CROSS - HALO) * self.layout().scale)).max(0.5);
        match loss {
            Loss::Chance | Loss::Dropped => way,
            Loss::Down | Loss::Overload => way.until(last),
            Loss::Partition => {
                way.until(self.cut(from, to, &way).unwrap_or(last).max(1.0 - last).min(last))
            }
        }
    }
}

/// The height of a reply's path above a row of discs, as a fraction of the free space there.
const REPLY_LANE: f64 = 0.5;
/// The height of a request's path above a row of discs, as a fraction of the free space there.
const REQUEST_LANE: f64 = 0.72;
/// The height of a faulty link's arrow above a row of discs, as a fraction of the free space there.
const LINK_LANE: f64 = 0.98;

#[derive(Debug)]
pub(super) struct Arcs {
    pub layout: Rc<Layout>,
    pub facts: Rc<Facts>,
}

impl Arcs {
    /// Returns a point just outside a disc. `turn` is its angle clockwise from the top, as a fraction of a full turn.
    fn rim(&self, disc: Area, turn: f64) -> PointF {
        PointF::from(disc.middle())
            .at_turn(turn, f64::from(disc.width) / 20.0 + HALO * self.layout.scale)
    }

    fn headroom(&self) -> f64 {
        f64::from(self.layout.headroom) / 10.0 - HALO * self.layout.scale
    }

    /// Returns the points of an arc between two discs in the same row. Longer arcs are higher and steeper, so that arcs of
    /// different lengths don't run on top of each other.
    fn above_row(&self, from: Area, to: Area, lane: f64) -> Vec<PointF> {
        let span = f64::from(to.middle().x - from.middle().x) / f64::from(self.layout.region.width);
        let reach = (0.35 + 1.3 * span.abs()).min(1.0);
        let lean = (0.07 * (1.0 - reach * lane)).copysign(span);
        let start = self.rim(from, lean);
        let end = self.rim(to, -lean);
        let top = (start.y.min(end.y) - self.headroom() * reach * lane / 0.75).max(0.0);
        let pull = |part| PointF { y: top, ..start.towards(end, part) };
        bezier([start, pull(0.12), pull(0.88), end]).collect()
    }

    /// Returns the path from a client's card, at the side of the picture, to a node's disc. The path runs along the gap
    /// beside the card, and then above the row of discs.
    fn along_gutter(&self, card: Area, disc: Area, lane: f64) -> Vec<PointF> {
        let layout = &self.layout;
        let inward = if card.left < disc.left { 1.0 } else { -1.0 };
        let end = self.rim(disc, 0.0);
        let level = (end.y - self.headroom() * (lane + 0.1).min(0.9)).max(2.0);
        // Only this much of a card is always there.
        let door = Area { top: card.top + layout.units(16.0), height: layout.units(2.0), ..card };
        let start = PointF::from(door.nearest(PointF { y: level, ..end }.point()));
        let gutter = start.x + inward * GUTTER * layout.scale * lane.min(0.8);
        let bend = ((level - start.y) / 2.0).clamp(-12.0, 12.0);
        let corner = |y: f64| PointF { x: gutter, y };
        let over = |part| PointF { y: level, ..corner(level).towards(end, part) };
        let turned = over((12.0 / (end.x - gutter).abs()).min(0.4));
        let out = bezier([start, corner(start.y), corner(start.y), corner(start.y + bend)]);
        let across = bezier([corner(level - bend), corner(level), corner(level), turned]);
        out.chain(across).chain(bezier([turned, over(0.9), over(1.0), end])).collect()
    }

    fn downward(&self, from: Area, disc: Area, lane: f64) -> Vec<PointF> {
        let end = self.rim(disc, 0.0);
        let middle = Area::around(from.middle(), (from.width - from.height).max(0), from.height);
        let start = PointF::from(middle.nearest(Point { y: from.bottom(), ..disc.middle() }));
        let y = (end.y - self.headroom() * lane).max(start.y.min(end.y));
        bezier([start, PointF { y, ..start }, PointF { y, ..end }, end]).collect()
    }

    /// Returns a path that curves to the right of its direction of travel, so that a request and its answer pass on
    /// opposite sides. If both ends are in the same column, both directions curve to the left of the column.
    fn bow(&self, from: Area, to: Area, lane: f64) -> Vec<PointF> {
        let line = Route { from: from.middle().into(), to: to.middle().into() };
        let depth = lane
            * self.layout.scale
            * if from.left == to.left { 52.0_f64.copysign(line.to.y - line.from.y) } else { 20.0 };
        let [first, second] = [0.2, 0.8].map(|part| line.beside(line.at(part), 0.0, depth));
        let covers = |area: Area, point: &PointF| match area.width == area.height {
            true => {
                point.distance(area.middle().into())
                    < f64::from(area.width) / 20.0 + HALO * self.layout.scale
            }
            false => area.nearest(point.point()) == point.point(),
        };
        let points: Vec<PointF> = bezier([line.from, first, second, line.to])
            .filter(|it| !covers(from, it) && !covers(to, it))
            .collect();
        if points.len() < 2 { vec![first, second] } else { points }
    }

    fn points(&self, from: Endpoint, to: Endpoint, lane: f64) -> Vec<PointF> {
        let layout = &self.layout;
        let [start, end] = [from, to].map(|it| layout.area(it));
        let reversed = || self.points(to, from, lane).into_iter().rev().collect();
        let is_beside = start.right() <= layout.region.left || start.left >= layout.region.right();
        match (from, to) {
            _ if start == end => vec![self.rim(end, 0.0); 2],
            (Endpoint::Node(_), Endpoint::Client(_)) => reversed(),
            (Endpoint::Client(_), _) if layout.headroom == 0 => {
                self.bow(Area { height: start.height.min(layout.units(34.0)), ..start }, end, lane)
            }
            _ if layout.headroom == 0 => self.bow(start, end, lane),
            (Endpoint::Client(_), _) if is_beside => self.along_gutter(start, end, lane),
            _ if (start.middle().y - end.middle().y).abs() < 10 => self.above_row(start, end, lane),
            (Endpoint::Node(_), _) if start.top > end.top => reversed(),
            _ => self.downward(start, end, lane),
        }
    }
}

impl Ways for Arcs {
    fn layout(&self) -> &Layout {
        &self.layout
    }

    fn way(&self, from: Endpoint, to: Endpoint, role: FlightRole) -> Curve {
        Curve::through(&self.points(
            from,
            to,
            if role == FlightRole::Reply { REPLY_LANE } else { REQUEST_LANE },
        ))
    }

    fn cut(&self, _: Endpoint, to: Endpoint, way: &Curve) -> Option<f64> {
        let Endpoint::Node(node) = to else { return Some(0.5) };
        let side = self.facts.nodes.get(usize::from(node.0))?.glyph.group;
        let beyond = self.facts.nodes.iter().filter(|row| row.glyph.group == side);
        let grounds: Vec<Area> =
            beyond.map(|row| self.layout.ground(row.glyph.id.into())).collect();
        way.find(&|point| grounds.iter().any(|it| it.nearest(point) == point))
    }

    fn link(&self, from: Endpoint, to: Endpoint) -> Curve {
        Curve::through(&self.points(
            from,
            to,
            if from < to { LINK_LANE } else { LINK_LANE.midpoint(REQUEST_LANE) },
        ))
    }
}
