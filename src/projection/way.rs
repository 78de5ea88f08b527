//! Straight ways from card to card, of messages and links, and where on them a label covers nothing.

use super::layout::{Layout, PointF};
use crate::dynamo::ids::Endpoint;
use crate::scene::{Area, CardForm, Point};

/// The two directions between two ends run beside each other.
const ASIDE: f64 = 5.0;
/// Air between a card and the end of a line.
const AIR: f64 = 4.0;
/// How far from its card a line begins that would else run behind another card.
const PORT: f64 = 18.0;
/// On a shorter way between two nodes, nobody would see a message move.
const SHORTEST: f64 = 28.0;

/// A straight line between two ends.
#[derive(Clone, Copy, Debug)]
pub struct Way {
    pub from: PointF,
    pub to: PointF,
}

impl Way {
    /// Returns the way between the edges of two cards, a little to the right of the middle. Where it would run
    /// behind a card or be too short to see, it goes from the sides or corners that face the ring.
    #[must_use]
    pub fn between(layout: &Layout, from: Endpoint, to: Endpoint) -> Self {
        let (a, b) = (area(layout, from), area(layout, to));
        if from == to || a == b {
            // A node asks itself: the message stands beside it, towards the ring.
            let edge = PointF::from(a.edge_towards(layout.center.point()));
            let place = edge.towards(layout.center, AIR / edge.distance(layout.center).max(AIR));
            return Self { from: place, to: place };
        }
        let direct = Self::direct(a, b);
        if layout.form == CardForm::Dot {
            return direct.aside(ASIDE, AIR);
        }
        let is_between_nodes = matches!((from, to), (Endpoint::Node(_), Endpoint::Node(_)));
        let flaws = |way: &Self| {
            let hiding =
                layout.nodes.iter().filter(|card| way.part_within(card.grown(-10)).is_some());
            (hiding.count(), is_between_nodes && way.length() < SHORTEST * layout.scale)
        };
        let by_sides = Self { from: port(layout, from, a), to: port(layout, to, b) };
        let corner =
            |card: Area| card.grown(layout.units(PORT)).nearest(layout.center.point()).into();
        let by_corners = Self { from: corner(a), to: corner(b) };
        let way = [direct, by_sides, by_corners].into_iter().min_by_key(flaws).unwrap_or(direct);
        way.aside(ASIDE, AIR)
    }

    /// Returns the line between the edges of two boxes.
    #[must_use]
    pub fn direct(from: Area, to: Area) -> Self {
        let edges = (from.edge_towards(to.middle()), to.edge_towards(from.middle()));
        Self { from: edges.0.into(), to: edges.1.into() }
    }

    /// Returns the same line so far to the right, so that the one back has room, and so far from both ends.
    #[must_use]
    pub fn aside(self, right: f64, air: f64) -> Self {
        let air = air.min(self.length() / 4.0);
        Self { from: self.beside(self.from, air, right), to: self.beside(self.to, -air, right) }
    }

    fn length(self) -> f64 {
        self.from.distance(self.to).max(1.0)
    }

    /// Returns its direction, as a step of one pixel.
    #[must_use]
    pub fn direction(self) -> (f64, f64) {
        let length = self.length();
        ((self.to.x - self.from.x) / length, (self.to.y - self.from.y) / length)
    }

    /// Returns the place that is so far onward from another, and so far to the right.
    #[must_use]
    pub fn beside(self, place: PointF, onward: f64, right: f64) -> PointF {
        let (x, y) = self.direction();
        PointF { x: place.x + x * onward - y * right, y: place.y + y * onward + x * right }
    }

    /// Returns the place at this part of the way.
    #[must_use]
    pub fn at(self, part: f64) -> PointF {
        self.from.towards(self.to, part)
    }

    /// Returns from which part to which part the way is inside a box.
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

    /// Returns the longest part of the way on which a label of this size stays on the stage and covers none
    /// of these boxes.
    #[must_use]
    pub fn clear_part(
        self,
        (width, height): (i32, i32),
        stage: Area,
        obstacles: &[Area],
    ) -> Option<(f64, f64)> {
        // A label covers a box where its middle is in the box grown by half of the label. Two tenths of a
        // pixel make up for rounding.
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
        covered.sort_by(|(one, _), (other, _)| one.total_cmp(other));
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

/// The box of an end of a message.
#[must_use]
pub fn area(layout: &Layout, end: Endpoint) -> Area {
    let area = match end {
        Endpoint::Node(node) => layout.nodes.get(usize::from(node.0)),
        Endpoint::Client(client) => layout.clients.get(usize::from(client.0)),
    };
    area.copied().unwrap_or_else(|| Area::around(layout.center.point(), 0, 0))
}

/// Where lines past the ring leave a card: before the middle of the side that faces the ring. A client's
/// go straight towards the ring.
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

    const WAY: Way = Way { from: PointF { x: 0.0, y: 50.0 }, to: PointF { x: 100.0, y: 50.0 } };
    const STAGE: Area = Area { left: -1_000, top: 0, width: 3_000, height: 1_000 };

    #[test]
    fn a_label_is_shown_where_it_covers_nothing() {
        let clear = |obstacles: &[Area]| WAY.clear_part((100, 100), STAGE, obstacles);
        assert_eq!(clear(&[]), Some((0.0, 1.0)));
        let near_begin = Area { left: 100, top: 500, width: 100, height: 100 };
        let (first, last) = clear(&[near_begin]).expect("room behind it");
        assert!((first - 0.252).abs() < 1e-6 && last == 1.0, "{first}");
        assert_eq!(clear(&[Area { left: 0, top: 400, width: 1_000, height: 100 }]), None);
        assert_eq!(
            clear(&[Area { left: 0, top: 600, width: 1_000, height: 100 }]),
            Some((0.0, 1.0))
        );
    }
}
