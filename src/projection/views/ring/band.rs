//! Arcs around the ring's center, and the ring as values, for library users who draw it themselves.

use super::track::Track;
use crate::checked::truncate;
use crate::dynamo::ring::Ring;
use crate::projection::facts::RingFacts;
use crate::projection::layout::{Layout, tenths};
use crate::projection::ring::{color, turn};
use crate::scene::{Anchor, Arc, ArcNumber, ArcPart, Band, KeyMark, Label, Role, point_attr, px};
use std::rc::Rc;

/// Half the gap between two arcs, in turns.
const GAP: f64 = 0.0016;

/// Returns the range that ends at a token, less the gaps. The start is negative if the range wraps around.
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

#[expect(deprecated, reason = "fills in released fields")]
pub(super) fn values(track: &Track<'_>) -> Band {
    let Track { geometry, facts, walk, .. } = track;
    let layout = &geometry.layout;
    let radius = geometry.token_radius();
    let arcs = facts.ring.tokens().iter().zip(0..).map(|(token, id)| {
        let (from, to) = track.range(id as usize);
        Arc {
            id,
            node: token.owner.0,
            color: color(token.owner),
            owner: Rc::clone(facts.name(token.owner)),
            path: along(layout, 'M', (from, to), radius).into(),
            part: walk.part(id as usize),
            is_broken: facts.down.contains(&token.owner),
            middle: layout.at((from + to) / 2.0, radius).point(),
        }
    });
    let arcs: Vec<Arc> = arcs.collect();
    let (mut owners, mut numbers) = (vec![None; arcs.len()], Vec::new());
    for disc in &track.stops {
        let label = |text: &str, role| {
            layout.font(12.0, 700).label(text, disc.area.middle(), Anchor::Middle, role)
        };
        match disc.part {
            ArcPart::Replica(number) if !walk.is_fixed => numbers.push(ArcNumber {
                node: disc.owner.0,
                color: color(disc.owner),
                area: disc.area,
                label: label(&number.to_string(), Role::NumberText),
            }),
            _ => owners[disc.token] = Some(label(facts.name(disc.owner), Role::ArcOwner)),
        }
    }
    let (radius, thickness) = (tenths(radius), tenths(layout.thickness));
    Band { center: layout.center.point(), radius, thickness, arcs, owners, numbers }
}

#[expect(deprecated, reason = "fills in released fields")]
pub(super) fn key_values(track: &Track<'_>, labels: Vec<Label>) -> Option<KeyMark> {
    let Track { geometry, facts, .. } = track;
    let place = track.key_dot()?.middle();
    let path =
        track.walked().map(|turns| along(&geometry.layout, 'M', turns, geometry.token_radius()));
    Some(KeyMark {
        name: Rc::clone(&facts.key_name),
        hash: hash(facts).into(),
        place,
        label: labels.first().map_or(place, |label| label.place),
        anchor: Anchor::Middle,
        labels,
        walk: path.unwrap_or_default().into(),
    })
}

/// Returns the first hexadecimal digits of the key's hash.
pub(super) fn hash(facts: &RingFacts) -> String {
    format!("{:04x}", facts.key.position.0 >> 112)
}
