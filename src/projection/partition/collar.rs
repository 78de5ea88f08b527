//! Puts each token of a ring on its own side's ground. The cut between the cards rarely passes between the right
//! tokens, so it ends at the ring, and crosses it where the side changes.

use super::areas::Split;
use super::cut::DASH;
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::projection::layout::{Layout, PointF};
use crate::projection::route::Route;
use crate::scene::{Area, GroupArea};
use std::f64::consts::TAU;

/// How many places around the ring are tried to find the cut, and the size of each, in tenths of a CSS pixel.
const SAMPLES: u16 = 720;
const SPOT: i32 = 24;

/// The strip of ground that the tokens stand on.
#[derive(Debug)]
pub(crate) struct Collar {
    /// Clockwise, each with its place in turns.
    tokens: Vec<(Endpoint, f64)>,
    /// Half the strip's width, in CSS pixels.
    rim: f64,
}

impl Collar {
    /// Returns `None` unless every token's node has a side.
    pub(crate) fn of(
        layout: &Layout,
        tokens: impl Iterator<Item = (NodeId, f64)>,
        rim: f64,
    ) -> Option<Self> {
        let tokens = Vec::from_iter(tokens.map(|(node, turn)| (Endpoint::Node(node), turn)));
        let has_sides = tokens.iter().all(|(end, _)| layout.sides.side(*end).is_some());
        (has_sides && tokens.len() > 1 && rim < layout.radius).then_some(Self { tokens, rim })
    }
}

/// Returns the shorter way from one place on the ring to another, in turns. Clockwise is positive.
fn way(from: f64, to: f64) -> f64 {
    (to - from + 0.5).rem_euclid(1.0) - 0.5
}

/// Returns points along a circle around the ring, about a dash apart.
fn arc(layout: &Layout, from: f64, turns: f64, radius: f64) -> Vec<PointF> {
    let pieces = (turns.abs() * TAU * radius / DASH.1).floor().max(1.0);
    let steps = (0..).map(f64::from).take_while(|step| *step <= pieces);
    steps.map(|step| layout.at(from + turns * step / pieces, radius)).collect()
}

impl Split<'_> {
    /// Returns the places, in turns, at which the cut meets a circle around the ring.
    fn entries(&self, radius: f64) -> Vec<f64> {
        let is_on_cut = |turn: &f64| {
            let spot = Area::around(self.layout.at(*turn, radius).point(), SPOT, SPOT);
            self.cut.iter().any(|line| line.part_within(spot).is_some())
        };
        (0..SAMPLES).map(|step| f64::from(step) / f64::from(SAMPLES)).filter(is_on_cut).collect()
    }

    /// Bends the cut around the tokens, and returns their grounds.
    pub(crate) fn fit_collar(&mut self, Collar { tokens, rim }: &Collar) -> Vec<GroupArea> {
        let (layout, first) = (self.layout, self.grounds.len());
        let (inner, outer) = (layout.radius - rim, layout.radius + rim);
        let (entries, side) = (self.entries(outer), |end: &Endpoint| layout.sides.side(*end));
        let mut borders = Vec::new();
        for ((one, from), (next, to)) in tokens.iter().zip(tokens.iter().cycle().skip(1)) {
            if side(one) == side(next) {
                continue;
            }
            let half = (to - from).rem_euclid(1.0) / 2.0;
            let (middle, play) = (from + half, (half - rim / layout.radius / TAU).max(0.0));
            let ways = entries.iter().map(|entry| way(middle, *entry));
            let nearest = ways.min_by(|one, other| one.abs().total_cmp(&other.abs()));
            let entry = nearest.unwrap_or_default();
            let aside = entry.clamp(-play, play);
            let mut line = arc(layout, middle + entry, aside - entry, outer);
            line.push(layout.at(middle + aside, inner));
            self.crossings.extend(line.windows(2).map(|it| Route { from: it[0], to: it[1] }));
            borders.push((*next, middle + aside));
            self.ring_radius = outer;
        }
        for ((end, from), (_, to)) in borders.iter().zip(borders.iter().cycle().skip(1)) {
            let turns = (to - from).rem_euclid(1.0);
            let corners = [arc(layout, *from, turns, outer), arc(layout, *to, -turns, inner)];
            if let Some(card) = self.cards.iter().find(|card| card.end == *end) {
                self.add_ground(*card, &corners.concat());
            }
        }
        self.grounds.split_off(first)
    }
}
