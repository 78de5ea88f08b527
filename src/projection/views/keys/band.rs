//! Draws the ring as arcs in their owners' colors, and labels the tokens if there are only a few.

use super::place::{LETTERS, RIM};
use super::stats::KeyStats;
use crate::checked::narrow;
use crate::depiction::{
    Anchor, Area, Drawing, Hue, Mark, Role, Shape, Spot, SpotTarget, push_point,
};
use crate::dynamo::ids::{NodeId, Position};
use crate::dynamo::ring::Token;
use crate::projection::layout::Layout;
use crate::projection::ring::{color, turn};

/// How many slices the ring's band of tokens is drawn in. The number is fixed, so 3,000 tokens cost no more to draw than
/// 500.
const SLICES: u32 = 540;
/// The most tokens on the ring that get labeled with their node's name.
const LETTERED_MAX: usize = 16;

pub(super) fn draw(stats: &KeyStats<'_>, layout: &Layout, drawing: &mut Drawing) {
    let placed = stats.placed;
    if placed.choice.is_modulo {
        let mut circle = String::new();
        push_sector(&mut circle, layout, (0, SLICES), 0.75);
        return drawing
            .below
            .push(Shape { hue: Hue::Neutral, marks: vec![Role::Faint.path(circle)] });
    }
    let ring = &placed.members.ring;
    let token_at = |slice: u32| {
        let middle = u128::MAX / u128::from(2 * SLICES) * u128::from(2 * slice + 1);
        ring.first_token(Position(middle))
    };
    let slices: Vec<u32> = (0..SLICES).map(token_at).collect();
    let (mut paths, mut from) = (vec![String::new(); placed.names.len()], 0);
    for arc in slices.chunk_by(|one, next| one == next) {
        let (owner, to) = (ring.tokens()[arc[0] as usize].owner, from + narrow::<u32>(arc.len()));
        // A gap shows where a token is, if the arc can spare it.
        let has_gap = arc.len() > 3 && slices[to as usize % slices.len()] != arc[0];
        let path = &mut paths[usize::from(owner.0)];
        push_sector(path, layout, (from, to - u32::from(has_gap)), layout.thickness / 2.0);
        from = to;
    }
    let joins = placed.change.as_ref().map_or(&[][..], |change| &change.joins);
    for (path, node) in paths.into_iter().zip((0..).map(NodeId)).filter(|(it, _)| !it.is_empty()) {
        let role = if joins.contains(&node) { Role::Solid } else { Role::Faint };
        drawing.below.push(Shape { hue: hue(stats, node), marks: vec![role.path(path)] });
    }
    letter_tokens(stats, layout, joins, drawing);
}

fn hue(stats: &KeyStats<'_>, node: NodeId) -> Hue {
    if stats.placed.is_down(node) { Hue::Neutral } else { Hue::Node(color(node)) }
}

/// Appends to `path` the sector of the ring's band between two slice edges, as a polygon. One corner for every three slices
/// is enough to look round.
fn push_sector(path: &mut String, layout: &Layout, (from, to): (u32, u32), half: f64) {
    let edges = || (from..to).step_by(3).chain([to]);
    let back: Vec<u32> = edges().collect();
    let corners =
        edges().map(|edge| (edge, half)).chain(back.iter().rev().map(|edge| (*edge, -half)));
    for (at, (edge, out)) in corners.enumerate() {
        path.push(if at == 0 { 'M' } else { 'L' });
        push_point(
            path,
            layout.at(f64::from(edge) / f64::from(SLICES), layout.radius + out).point(),
        );
    }
    path.push('z');
}

/// Labels every token with its node's name or, if there are too many, only the joining nodes' tokens. A label that
/// would cover another is left out.
fn letter_tokens(stats: &KeyStats<'_>, layout: &Layout, joins: &[NodeId], drawing: &mut Drawing) {
    let tokens = stats.placed.members.ring.tokens().iter();
    let (mut shown, old): (Vec<&Token>, Vec<&Token>) =
        tokens.partition(|token| joins.contains(&token.owner));
    if shown.len() + old.len() <= LETTERED_MAX {
        shown.extend(old);
    } else if shown.len() > LETTERED_MAX {
        return;
    }
    let (font, size) = (layout.font(LETTERS, 700), layout.units(RIM - 3.0));
    let distance = layout.radius + (layout.thickness + (RIM + 1.0) * layout.scale) / 2.0;
    let mut taken: Vec<Area> = Vec::new();
    for token in shown {
        let (at, name) =
            (layout.at(turn(token.position), distance).point(), stats.name(token.owner));
        let area = Area::around(at, size, size);
        if font.width(name) > size || taken.iter().any(|other| other.meets(area)) {
            continue;
        }
        taken.push(area);
        // A finger needs more than the letter. That margin goes first, below every letter's own spot.
        let target = SpotTarget::Node(token.owner.0);
        drawing.spots.insert(0, Spot { area: area.grown(size / 2), target });
        drawing.spots.push(Spot { area, target });
        let text = |role| Mark::Text(font.label(name, at, Anchor::Middle, role));
        let marks = match joins.contains(&token.owner) {
            true => vec![Role::Solid.boxed(area, size / 2), text(Role::OnSolid)],
            false => vec![text(Role::Hued)],
        };
        drawing.above.push(Shape { hue: hue(stats, token.owner), marks });
    }
}
