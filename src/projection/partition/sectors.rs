//! Divides a circle of discs among a partition's sides, so that two sides meet along one bent line.

use super::grounds::ground;
use crate::checked::truncate;
use crate::depiction::GroupArea;
use crate::projection::facts::Facts;
use crate::projection::layout::{Layout, PointF};
use crate::projection::route::Route;

/// How many corners approximate a full circle. A sector's arc gets its share of them.
const CORNERS: f64 = 60.0;
/// How far a sector reaches beyond its disc, in unscaled CSS pixels.
const RIM: f64 = 5.0;
/// How far a sector extends under the next one of the same side, as a fraction of its width. Otherwise a seam would
/// show.
const OVERLAP: f64 = 0.2;

pub(super) struct Sectors<'a> {
    layout: &'a Layout,
    facts: &'a Facts,
    /// The sectors' radius, in CSS pixels.
    radius: f64,
}

impl<'a> Sectors<'a> {
    /// Sets up the sectors, or returns `None` unless at least three discs stand on a circle. Fewer wouldn't get convex
    /// sectors.
    pub fn of(layout: &'a Layout, facts: &'a Facts) -> Option<Self> {
        let first = layout.nodes.first().filter(|_| layout.is_circle && layout.nodes.len() > 2)?;
        let beyond = f64::from(first.width) / 20.0 + RIM * layout.scale;
        Some(Self { layout, facts, radius: layout.center.distance(first.middle().into()) + beyond })
    }

    fn side(&self, node: usize) -> Option<u16> {
        self.facts.nodes.get(node % self.layout.nodes.len())?.glyph.group
    }

    /// Returns the angle halfway between a node and the next one on the ring, as a fraction of a full turn.
    fn end(&self, node: usize) -> f64 {
        let discs = &self.layout.nodes;
        let [own, next] =
            [node, node + 1].map(|at| self.layout.turn_of(discs[at % discs.len()].middle().into()));
        own + clockwise(own, next) / 2.0
    }

    pub fn grounds(&self) -> Vec<GroupArea> {
        let discs = &self.layout.nodes;
        let sector = |node: usize| {
            let side = self.side(node)?;
            let start = self.end(node + discs.len() - 1);
            let overlap = if self.side(node + 1) == Some(side) { OVERLAP } else { 0.0 };
            let width = clockwise(start, self.end(node)) * (1.0 + overlap);
            let steps = truncate::<i32>(width * CORNERS).max(1);
            let turns = (0..=steps).map(|step| start + width * f64::from(step) / f64::from(steps));
            let rim = turns.map(|turn| self.layout.at(turn, self.radius));
            let corners: Vec<PointF> = rim.chain([self.layout.center]).collect();
            Some(ground(node, side, &corners))
        };
        (0..discs.len()).filter_map(sector).collect()
    }

    /// Returns the borders between the partition sides `one` and `other`. Each is a line from the ring's center to its rim,
    /// between two neighboring nodes.
    pub fn borders(&self, [one, other]: [u16; 2]) -> Vec<Route> {
        let is_border = |node: &usize| {
            let sides = self.side(*node).zip(self.side(node + 1));
            sides == Some((one, other)) || sides == Some((other, one))
        };
        let line = |node| Route {
            from: self.layout.center,
            to: self.layout.at(self.end(node), self.radius),
        };
        (0..self.layout.nodes.len()).filter(is_border).map(line).collect()
    }
}

/// Returns the clockwise angle from `from` to `to`, in turns from 0 to 1.
fn clockwise(from: f64, to: f64) -> f64 {
    to - from - (to - from).floor()
}
