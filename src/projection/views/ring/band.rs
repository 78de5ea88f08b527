//! Arcs around the ring's center.

use crate::checked::truncate;
use crate::depiction::{point_attr, px};
use crate::dynamo::ring::Ring;
use crate::projection::facts::RingFacts;
use crate::projection::layout::{Layout, tenths};
use crate::projection::ring::turn;

/// Half the gap between two arcs, in turns.
const GAP: f64 = 0.0016;

/// Returns the start and end, in turns, of the arc that ends at a token, shortened by a small gap at each end. The start is
/// negative if the arc wraps around.
pub(super) fn range(ring: &Ring, token: usize) -> (f64, f64) {
    let tokens = ring.tokens();
    let to = turn(tokens[token].position);
    let from = match token {
        0 => turn(tokens[tokens.len() - 1].position) - 1.0,
        _ => turn(tokens[token - 1].position),
    };
    let gap = GAP.min((to - from) / 4.0);
    (from + gap, to - gap)
}

/// Returns SVG commands along a circle around the ring's center, starting with `pen` (`M` or `L`).
pub(super) fn along(layout: &Layout, pen: char, (from, to): (f64, f64), radius: f64) -> String {
    let (r, sweep) = (px(tenths(radius)), i32::from(to > from));
    let at = |turn: f64| point_attr(layout.at(turn, radius).point());
    let piece = |end: f64| format!("A{r} {r} 0 0 {sweep} {}", at(end));
    // SVG can't draw a full circle with one arc, and draws half of one imprecisely.
    let pieces = truncate::<i32>(((to - from).abs() / 0.4).ceil().max(1.0));
    let ends = (1..=pieces).map(|piece| from + (to - from) * f64::from(piece) / f64::from(pieces));
    format!("{pen}{}{}", at(from), ends.map(piece).collect::<String>())
}

/// Returns the outline of a thick arc. Lengths are in CSS pixels.
pub(super) fn sector(
    layout: &Layout,
    (from, to): (f64, f64),
    radius: f64,
    thickness: f64,
) -> String {
    let outer = along(layout, 'M', (from, to), radius + thickness / 2.0);
    outer + &along(layout, 'L', (to, from), radius - thickness / 2.0) + "z"
}

/// Returns the first hexadecimal digits of the key's hash.
pub(super) fn hash(facts: &RingFacts) -> String {
    format!("{:04x}", facts.key.position.0 >> 112)
}
