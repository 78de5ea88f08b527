//! Computes message paths in the Ring view. A message moves evenly in angle while its radius dips toward the hub and
//! back, so it can't leave the band between the hub and the discs. A client's messages enter that band through a gap
//! between two nodes.

use super::frame::Frame;
use super::geometry::Geometry;
use super::outside::{Outside, Reach};
use super::placement::{FULL_DISCS_MAX, Gap, shorter_way};
use crate::checked::{narrow, truncate};
use crate::depiction::{Area, ClientForm, FlightRole, Point, Size};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::projection::curve::{Curve, bezier};
use crate::projection::facts::RingFacts;
use crate::projection::layout::{Layout, PointF};
use crate::projection::pieces::cart_stack::Block;
use crate::projection::pieces::{GAP, GAP_SMALL, disc::HALO};
use crate::projection::ways::Ways;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::f64::consts::TAU;

/// The number of straight segments that approximate one curve of a message's path.
const PIECES: u8 = 48;
/// The distance from a disc's edge to the middle of its carts, in unscaled CSS pixels.
const CART_STACK_REACH: f64 = 34.0;
/// How far a client's path heads straight away from its card before it bends, as a share of its length.
const DOORWAY: f64 = 0.27;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Lane {
    /// The lane for requests, which is nearer to the ring's center.
    Requests,
    Replies,
}

/// A client's path from its card to the ring.
#[derive(Debug)]
struct Approach {
    points: Vec<PointF>,
    /// The angle at which the client's path meets the ring, in turns.
    gate: f64,
}

#[derive(Debug, Default)]
pub(super) struct Lanes {
    /// The paths from the clients' cards to the ring, indexed by client and then by [`Lane`].
    approaches: Vec<[Approach; 2]>,
    /// Each client's side of a partition.
    sides: Vec<Option<u16>>,
    /// The curves computed so far. They're cached, because a busy stage asks for the same ones at every step.
    known: RefCell<BTreeMap<(Endpoint, Endpoint, Lane), Curve>>,
}

fn parts() -> impl Iterator<Item = f64> {
    (0..=PIECES).map(|at| f64::from(at) / f64::from(PIECES))
}

/// Returns how far a message's path has dipped toward the ring's center at the fraction `part` of its way. That's 0 at both
/// ends and 1 in the middle. A path with a large `sweep` dips more steeply, to clear the discs that it passes.
fn dip(sweep: f64, part: f64) -> f64 {
    let square = (2.0 * part - 1.0).powi(2);
    let steepness = (3.0 * (sweep.abs() - 0.17)).clamp(0.0, 1.0);
    1.0 - square * (1.0 - steepness + steepness * square)
}

/// Returns small boxes that cover the path through the points of `way`.
fn corridor(way: &[PointF]) -> Vec<Area> {
    Curve::through(way).0.iter().map(|point| Area::around(*point, 60, 60)).collect()
}

impl Lanes {
    pub fn of(facts: &RingFacts, geometry: &Geometry) -> Self {
        let apart = 2.0 * geometry.layout.scale / (TAU * geometry.layout.radius);
        let both = |client| {
            let gate = geometry.gate(facts, client);
            [gate - apart, gate + apart].map(|gate| geometry.approach(client, gate))
        };
        let approaches = (0..facts.client_sides.len()).map(both).collect();
        Self { approaches, sides: facts.client_sides.clone(), known: RefCell::default() }
    }

    /// Returns the angles, in turns, at which the paths from the clients' cards meet the ring.
    pub fn gates(&self) -> impl Iterator<Item = f64> {
        self.approaches.iter().map(|[request, reply]| request.gate.midpoint(reply.gate))
    }

    /// Returns small boxes that cover the paths from the clients' cards to the ring.
    pub fn corridors(&self) -> Vec<Area> {
        self.approaches.iter().flatten().flat_map(|it| corridor(&it.points)).collect()
    }
}

impl Geometry {
    /// Returns the point at which messages leave a client's card. Clients that aren't in a corner share one point.
    fn door(&self, client: usize) -> PointF {
        let layout = &self.layout;
        let room = layout.clients[client];
        let center = layout.center.point();
        let is_top = room.middle().y < center.y;
        let down = match self.client_forms[client] {
            ClientForm::Name => {
                return Point { y: layout.region.bottom() + layout.units(GAP_SMALL), ..center }
                    .into();
            }
            _ if is_top && self.frame.banner.is_some() => {
                let x = if room.left < center.x {
                    room.right() - layout.units(12.0)
                } else {
                    room.left + layout.units(12.0)
                };
                return Point { x, y: room.bottom() + layout.units(GAP_SMALL) }.into();
            }
            _ if is_top => 17.0,
            _ => 28.0,
        };
        let x = if room.left < center.x { room.right() + 20 } else { room.left - 20 };
        Point { x, y: room.top + layout.units(down) }.into()
    }

    /// Returns the angle at which a client's path enters the circle. It picks the nearest gap between nodes, if
    /// possible on the client's side of a partition and away from the replicas' carts.
    fn gate(&self, facts: &RingFacts, client: usize) -> f64 {
        let side = facts.client_sides[client];
        let toward = self.layout.turn_of(self.door(client));
        // No carts stand above or below a low ring, so a way in costs least there.
        let prefers_poles = self.frame.banner.is_some()
            || self.frame.is_flat && !self.frame.is_wide && self.placement.nodes.len() <= 6;
        let wanted = if prefers_poles {
            toward + 0.5 * shorter_way(2.0 * toward, 0.0) / 2.0
        } else {
            toward
        };
        let option = |gap: &Gap| {
            let own = match gap.nodes.map(|node| facts.node_sides[node] == side) {
                [true, false] => Gap { to: gap.middle(), ..*gap },
                [false, true] => Gap { from: gap.middle(), ..*gap },
                _ => *gap,
            };
            let turn = own.nearest(own.middle() + shorter_way(own.middle(), wanted), 0.055);
            let abroad =
                if side.is_some() && self.sectors.side_at(turn) != side { 0.08 } else { 0.0 };
            (
                turn,
                shorter_way(wanted, turn).abs()
                    + self.overlap_cost(facts, &self.approach(client, turn).points)
                    + abroad,
            )
        };
        let faces =
            |gap: &Gap| shorter_way(toward, gap.middle()).abs() - (gap.to - gap.from) / 2.0 < 0.14;
        let best = self
            .placement
            .gaps
            .iter()
            .filter(|gap| faces(gap))
            .map(option)
            .min_by_key(|(_, cost)| truncate::<i32>(cost * 1_000.0));
        best.map_or(wanted, |(turn, _)| turn)
    }

    /// Returns a penalty for a client's path that crosses the space for the nodes' carts. The unit is turns around the
    /// ring, so the penalty can be weighed against a detour.
    fn overlap_cost(&self, facts: &RingFacts, way: &[PointF]) -> f64 {
        let layout = &self.layout;
        // Right under the slots' row, no way in could leave that much room.
        let is_cramped = self.frame.banner.is_some() && self.placement.nodes.len() > 6;
        let mut sum = 0.0;
        for (node, placed) in self.placement.nodes.iter().enumerate() {
            let is_replica = facts.replicas.contains(&NodeId(narrow(node)));
            if !is_replica && facts.names.len() > FULL_DISCS_MAX {
                continue;
            }
            let disc = PointF::from(layout.nodes[node].middle());
            let outward = if self.frame.is_flat {
                0.25_f64.copysign(disc.x - layout.center.x)
            } else {
                placed.turn
            };
            let cart_stack = disc.at_turn(outward, placed.radius + CART_STACK_REACH * layout.scale);
            let nearest =
                |place: PointF| way.iter().map(|it| it.distance(place)).fold(f64::MAX, f64::min);
            let overlap = (1.0 - nearest(cart_stack) / (CART_STACK_REACH * layout.scale)).max(0.0);
            // On a wide stage, a cart can step aside more easily than a way.
            if !self.frame.is_wide {
                sum += overlap * if is_replica { 0.3 } else { 0.15 };
            }
            if is_replica
                && !is_cramped
                && nearest(disc) < 3.0 * CART_STACK_REACH * layout.scale
                && !self.leaves_room(way, node)
            {
                sum += 0.4;
            }
            if nearest(disc) < placed.radius {
                sum += 0.1;
            }
        }
        sum
    }

    /// Returns true if a cart of three lines still fits right beside the node, without touching the client's path `way`.
    fn leaves_room(&self, way: &[PointF], node: usize) -> bool {
        let layout = &self.layout;
        let size = Size { width: layout.units(82.0), height: layout.units(48.0) };
        let mut fixtures = layout.clients.clone();
        fixtures.extend(self.frame.banner);
        let outside = Outside {
            geometry: self,
            around: layout.nodes[node],
            taken: [&fixtures, &corridor(way)],
            reach: Reach::Near,
        };
        outside.find(&[Block { size, level: size.height / 2, is_row: false }]).is_some()
    }

    fn approach(&self, client: usize, gate: f64) -> Approach {
        let layout = &self.layout;
        let door = self.door(client);
        let end = layout.at(gate, layout.radius);
        let mut bounds = layout.region.grown(-layout.units(GAP_SMALL));
        if let Some(banner) = self.frame.banner {
            bounds.top += banner.bottom();
            bounds.height -= banner.bottom();
        }
        let reach = (0.45 * door.distance(end)).min(70.0 * layout.scale);
        let outside = PointF::from(bounds.nearest(layout.at(gate, layout.radius + reach).point()));
        let halfway = door.towards(outside, 0.5);
        let is_steep = (outside.y - door.y).abs() > 1.5 * (outside.x - door.x).abs();
        let card = layout.clients[client];
        let level = if (card.top..card.bottom()).contains(&door.point().y) {
            // It leaves the card's side at a right angle, so that a reply points at the card.
            let outward = (door.x - PointF::from(card.middle()).x).signum();
            let length = (outward * (halfway.x - door.x)).max(DOORWAY * door.distance(outside));
            PointF { x: door.x + outward * length, y: door.y }
        } else if is_steep {
            halfway
        } else {
            PointF { y: door.y, ..halfway }
        };
        let mut points = Vec::new();
        if self.client_forms[client] == ClientForm::Name {
            let top = PointF::from(Point { y: card.top, ..card.middle() });
            points.extend([top, PointF { y: door.y, ..top }]);
        }
        // It meets the circle at a right angle.
        points.extend(bezier([door, level, outside, end]));
        Approach { points, gate }
    }

    /// Returns the angle that a message's path sweeps around the ring. It takes the shorter way, unless only the longer way
    /// stays on its side of a partition.
    fn sweep(&self, from: f64, to: f64) -> f64 {
        let short = shorter_way(from, to);
        let long = short - short.signum();
        let crossings = |sweep| self.sectors.crossings(from, sweep);
        if crossings(short) > 0 && crossings(long) == 0 { long } else { short }
    }

    /// Returns how far inside the circle a message's path dips, if it spans `sweep` turns. `share` picks its lane, from 0
    /// beside the nodes' discs to 1 beside the area in the ring's center.
    fn depth(&self, sweep: f64, share: f64) -> f64 {
        let radius = self.layout.radius;
        let Frame { disc, hub, .. } = self.frame;
        let outer = disc.max(radius - self.token_radius() + GAP * self.layout.scale);
        let deepest = outer + share * (radius - outer - hub).max(0.0);
        deepest * (0.5 + 2.1 * sweep.abs()).min(1.0)
    }

    fn between_nodes(&self, from: f64, sweep: f64, lane: Lane, part: f64) -> PointF {
        let depth = self.depth(sweep, if lane == Lane::Requests { 0.54 } else { 0.24 });
        self.layout.at(from + sweep * part, self.layout.radius - depth * dip(sweep, part))
    }

    /// Returns the point at the fraction `part` of a client's path inside the circle. The path enters straight at the angle
    /// `gate`, and then turns. It runs nearer to the center than the nodes' paths.
    fn inside_gate(&self, gate: f64, sweep: f64, lane: Lane, part: f64) -> PointF {
        // Right beside its gate, a node needs only a shallow hook.
        let hook = (0.4 + 3.5 * sweep.abs()).min(1.0);
        let depth = (hook * self.depth(sweep, if lane == Lane::Requests { 0.82 } else { 0.68 }))
            .max(self.frame.disc);
        let turned = part * part * (1.6 - 0.6 * part);
        let dip = dip(if part < 0.5 { 0.0 } else { sweep }, part);
        self.layout.at(gate + sweep * turned, self.layout.radius - depth * dip)
    }

    /// Returns the point at the fraction `part` of the path from a node to a position on the ring. `position` is in turns
    /// from the ring's lowest position.
    pub(in crate::projection) fn toward_position(
        &self,
        node: NodeId,
        position: f64,
        part: f64,
    ) -> PointF {
        let from = self.placement.nodes[usize::from(node.0)].turn;
        self.between_nodes(
            from,
            shorter_way(from, self.turn_of_position(position)),
            Lane::Replies,
            part,
        )
    }

    /// Returns the angle at which a ring position is drawn. If nodes' discs were pushed aside, the angle shifts with them,
    /// so that the position stays between the same two nodes.
    fn turn_of_position(&self, position: f64) -> f64 {
        let wanted = position + self.placement.zero;
        let moved = self.placement.gaps.iter().find_map(|gap| {
            let [before, after] = gap.nodes.map(|node| self.placement.nodes[node].wanted);
            let part = (wanted - before).rem_euclid(1.0) / (after - before).rem_euclid(1.0);
            (part <= 1.0).then_some(gap.from + part * (gap.to - gap.from))
        });
        if self.placement.has_band() { wanted } else { moved.unwrap_or(wanted) }
    }

    /// Returns the endpoint whose card or disc stands for `end`. All shoppers share the last card.
    fn drawn_end(&self, end: Endpoint) -> Endpoint {
        let Endpoint::Client(mut client) = end else { return end };
        client.0 = client.0.min(narrow(self.lanes.sides.len().saturating_sub(1)));
        Endpoint::Client(client)
    }

    fn points(&self, from: Endpoint, to: Endpoint, lane: Lane) -> Vec<PointF> {
        let layout = &self.layout;
        // A link's rule can name a node before it joins.
        let placed = |node: NodeId| {
            self.placement.nodes.get(usize::from(node.0)).copied().unwrap_or_default()
        };
        let (mut points, last): (Vec<PointF>, NodeId) = match (from, to) {
            (Endpoint::Node(one), Endpoint::Node(other)) if one == other => (Vec::new(), other),
            (Endpoint::Node(one), Endpoint::Node(other)) => {
                let sweep = self.sweep(placed(one).turn, placed(other).turn);
                (
                    parts()
                        .map(|part| self.between_nodes(placed(one).turn, sweep, lane, part))
                        .collect(),
                    other,
                )
            }
            (Endpoint::Client(client), Endpoint::Node(node)) => {
                let Approach { points, gate } =
                    &self.lanes.approaches[usize::from(client.0)][lane as usize];
                let sweep = self.sweep(*gate, placed(node).turn);
                let inside = parts().map(|part| self.inside_gate(*gate, sweep, lane, part));
                (points.iter().copied().chain(inside).collect(), node)
            }
            (Endpoint::Node(_), Endpoint::Client(_)) => {
                return self.points(to, from, lane).into_iter().rev().collect();
            }
            (Endpoint::Client(_), Endpoint::Client(_)) => return vec![layout.center; 2],
        };
        let is_on = |node: NodeId, point: &PointF| {
            point.distance(layout.at(placed(node).turn, layout.radius))
                < placed(node).radius + HALO * layout.scale
        };
        while points.pop_if(|point| is_on(last, point)).is_some() {}
        if let Endpoint::Node(first) = from {
            points.retain(|point| !is_on(first, point));
        }
        if points.len() < 2 {
            return vec![
                layout.at(
                    placed(last).turn,
                    layout.radius - placed(last).radius - GAP * layout.scale
                );
                2
            ];
        }
        points
    }
}

impl Ways for Geometry {
    fn way(&self, from: Endpoint, to: Endpoint, role: FlightRole) -> Curve {
        let lane = if role == FlightRole::Reply { Lane::Replies } else { Lane::Requests };
        let [from, to] = [from, to].map(|end| self.drawn_end(end));
        let mut known = self.lanes.known.borrow_mut();
        known
            .entry((from, to, lane))
            .or_insert_with(|| Curve::through(&self.points(from, to, lane)))
            .clone()
    }

    fn layout(&self) -> &Layout {
        &self.layout
    }

    fn cut(&self, from: Endpoint, to: Endpoint, way: &Curve) -> Option<f64> {
        let [own, other] = [from, to].map(|end| match self.drawn_end(end) {
            Endpoint::Node(node) => {
                self.side_under(self.layout.nodes[usize::from(node.0)].middle())
            }
            Endpoint::Client(client) => self.lanes.sides[usize::from(client.0)],
        });
        way.find(&|point| self.side_under(point) != own && self.side_under(point) == other)
    }
}
