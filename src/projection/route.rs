//! Straight routes between cards for messages and links, and collision checks for their labels.

use super::layout::{Layout, PointF};
use crate::dynamo::ids::Endpoint;
use crate::scene::{Area, CardForm, Point};
use crate::sim::traffic::is_shopper;
use crate::sort::Sorted;

/// Sideways offset that separates the two directions.
const ASIDE: f64 = 5.0;
/// Gap between a card and the end of a route.
const PADDING: f64 = 4.0;
/// Distance between a card and the start of a detour.
const PORT: f64 = 18.0;
/// Minimum length between nodes for a message's movement to be visible.
const SHORTEST: f64 = 28.0;

/// A directed line segment.
#[derive(Clone, Copy, Debug)]
pub struct Route {
    pub from: PointF,
    pub to: PointF,
}

impl Route {
    /// Returns the route between two cards, offset slightly to the right. If the direct line is hidden by a
    /// card or too short, uses the sides or corners facing the ring.
    pub fn between(layout: &Layout, from: Endpoint, to: Endpoint) -> Self {
        let (a, b) = (area(layout, from), area(layout, to));
        if from == to || a == b {
            // A node's message to itself sits next to its card, facing the ring.
            let edge = PointF::from(a.edge_towards(layout.center.point()));
            let place =
                edge.towards(layout.center, PADDING / edge.distance(layout.center).max(PADDING));
            return Self { from: place, to: place };
        }
        let direct = Self::direct(a, b);
        if layout.form == CardForm::Dot {
            return direct.aside(ASIDE, PADDING);
        }
        let is_between_nodes = matches!((from, to), (Endpoint::Node(_), Endpoint::Node(_)));
        let flaws = |route: &Self| {
            let hiding =
                layout.nodes.iter().filter(|card| route.part_within(card.grown(-10)).is_some());
            (hiding.count(), is_between_nodes && route.length() < SHORTEST * layout.scale)
        };
        let by_sides = Self { from: port(layout, from, a), to: port(layout, to, b) };
        let corner =
            |card: Area| card.grown(layout.units(PORT)).nearest(layout.center.point()).into();
        let by_corners = Self { from: corner(a), to: corner(b) };
        let route = [direct, by_sides, by_corners].into_iter().min_by_key(flaws).unwrap_or(direct);
        route.aside(ASIDE, PADDING)
    }

    /// Returns the line between the edges of two boxes.
    pub fn direct(from: Area, to: Area) -> Self {
        let edges = (from.edge_towards(to.middle()), to.edge_towards(from.middle()));
        Self { from: edges.0.into(), to: edges.1.into() }
    }

    /// Shifts the line to the right and trims both ends.
    #[must_use]
    pub fn aside(self, right: f64, padding: f64) -> Self {
        let padding = padding.min(self.length() / 4.0);
        Self {
            from: self.beside(self.from, padding, right),
            to: self.beside(self.to, -padding, right),
        }
    }

    fn length(self) -> f64 {
        self.from.distance(self.to).max(1.0)
    }

    /// Returns the unit direction vector.
    pub fn direction(self) -> (f64, f64) {
        let length = self.length();
        ((self.to.x - self.from.x) / length, (self.to.y - self.from.y) / length)
    }

    /// Offsets a point along the route and to its right.
    pub fn beside(self, place: PointF, onward: f64, right: f64) -> PointF {
        let (x, y) = self.direction();
        PointF { x: place.x + x * onward - y * right, y: place.y + y * onward + x * right }
    }

    /// Returns the point at a fraction of the route.
    pub fn at(self, part: f64) -> PointF {
        self.from.towards(self.to, part)
    }

    /// Returns the fraction of this route at which it crosses another.
    pub fn crossing(self, other: Self) -> Option<f64> {
        let side = |line: Self, it: PointF| {
            let (x, y) = line.direction();
            x * (it.y - line.from.y) - y * (it.x - line.from.x)
        };
        let [from, to] = [self.from, self.to].map(|it| side(other, it));
        (from * to < 0.0 && side(self, other.from) * side(self, other.to) <= 0.0)
            .then(|| from / (from - to))
    }

    /// Returns the fractions at which the route enters and leaves `area`.
    pub fn part_within(self, area: Area) -> Option<(f64, f64)> {
        let tenths = |length: i32| f64::from(length) / 10.0;
        let (mut first, mut last) = (0.0_f64, 1.0_f64);
        for (from, to, low, high) in [
            (self.from.x, self.to.x, tenths(area.left), tenths(area.right())),
            (self.from.y, self.to.y, tenths(area.top), tenths(area.bottom())),
        ] {
            let length = to - from;
            if length.abs() < 1e-9 {
                if from <= low || from >= high {
                    return None;
                }
                continue;
            }
            let (one, other) = ((low - from) / length, (high - from) / length);
            (first, last) = (first.max(one.min(other)), last.min(one.max(other)));
        }
        (first < last).then_some((first, last))
    }

    /// Returns the longest interval where a label of this size stays on the stage and avoids all obstacles.
    pub fn clear_part(
        self,
        (width, height): (i32, i32),
        stage: Area,
        obstacles: &[Area],
    ) -> Option<(f64, f64)> {
        // Grow each box by half the label, then test only the label's center. Add 0.2 px for rounding.
        let grown = |area: Area, sign: i32| {
            let (across, down) = (width / 2 + 2, height / 2 + 2);
            Area {
                left: area.left - sign * across,
                top: area.top - sign * down,
                width: area.width + 2 * sign * across,
                height: area.height + 2 * sign * down,
            }
        };
        let (first, last) = self.part_within(grown(stage, -1))?;
        let covered = obstacles.iter().filter_map(|other| self.part_within(grown(*other, 1)));
        let mut covered: Vec<(f64, f64)> = covered.collect();
        covered.order_by(|(one, _), (other, _)| one.total_cmp(other));
        let (mut longest, mut free_from) = ((first, first), first);
        for (from, to) in covered.into_iter().chain([(last, last)]) {
            let upto = from.min(last);
            if upto - free_from > longest.1 - longest.0 {
                longest = (free_from, upto);
            }
            free_from = free_from.max(to);
        }
        (longest.0 < longest.1).then_some(longest)
    }
}

/// Returns the bounds of an endpoint's card.
pub fn area(layout: &Layout, end: Endpoint) -> Area {
    let area = match end {
        Endpoint::Node(node) => layout.nodes.get(usize::from(node.0)),
        Endpoint::Client(client) if is_shopper(client) => layout.clients.last(),
        Endpoint::Client(client) => layout.clients.get(usize::from(client.0)),
    };
    area.copied().unwrap_or_else(|| Area::around(layout.center.point(), 0, 0))
}

/// Returns the start of a detour, just outside the side that faces the ring. For a client, it's on the card's
/// edge.
fn port(layout: &Layout, end: Endpoint, area: Area) -> PointF {
    let (center, middle) = (layout.center.point(), area.middle());
    if matches!(end, Endpoint::Client(_)) {
        return area.edge_towards(center).into();
    }
    let (x, y) = (center.x - middle.x, center.y - middle.y);
    let out = layout.units(PORT);
    let is_beside =
        i64::from(x.abs()) * i64::from(area.height) > i64::from(y.abs()) * i64::from(area.width);
    let beside = Point { x: middle.x + (area.width / 2 + out) * x.signum(), y: middle.y };
    let before = Point { x: middle.x, y: middle.y + (area.height / 2 + out) * y.signum() };
    let [first, second] = if is_beside { [beside, before] } else { [before, beside] };
    let is_covered = layout.nodes.iter().any(|card| card.nearest(first) == first);
    if is_covered { second.into() } else { first.into() }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ROUTE: Route =
        Route { from: PointF { x: 0.0, y: 50.0 }, to: PointF { x: 100.0, y: 50.0 } };
    const STAGE: Area = Area { left: -1_000, top: 0, width: 3_000, height: 1_000 };

    #[test]
    fn a_label_is_shown_where_it_covers_nothing() {
        let clear = |obstacles: &[Area]| ROUTE.clear_part((100, 100), STAGE, obstacles);
        assert_eq!(clear(&[]), Some((0.0, 1.0)));
        let near_begin = Area { left: 100, top: 500, width: 100, height: 100 };
        let (first, last) = clear(&[near_begin]).expect("there is room past the obstacle");
        assert!((first - 0.252).abs() < 1e-6 && last == 1.0, "{first}");
        assert_eq!(clear(&[Area { left: 0, top: 400, width: 1_000, height: 100 }]), None);
        assert_eq!(
            clear(&[Area { left: 0, top: 600, width: 1_000, height: 100 }]),
            Some((0.0, 1.0))
        );
    }
}
