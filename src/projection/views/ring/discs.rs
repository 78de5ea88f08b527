//! Draws tokens as lettered discs, with their stems, the key's point and the arrow of its walk.

use super::Facts;
use super::band::along;
use super::seats::lowest_tokens;
use super::walk::{Walk, turn};
use crate::dynamo::ids::NodeId;
use crate::projection::layout::{LETTERS_LEAST, Layout, PointF, tenths};
use crate::projection::ring::color;
use crate::projection::route::Route;
use crate::projection::typeset::Font;
use crate::projection::views::sketch::{HEAD, arrowhead, line};
use crate::scene::{
    Anchor, ArcPart, Area, Drawing, Hue, Mark, Role, Shape, Spot, SpotTarget, point_attr,
};
use std::f64::consts::TAU;

/// With more tokens than this, only those of the walk get discs, unless each node has just one.
pub(super) const TOKENS_MAX: usize = 12;
/// The same limit for a ring that shows numbers, where every token is part of the exercise.
const NUMBERED_TOKENS_MAX: usize = 32;

pub(super) struct Disc {
    /// The token's index on the ring.
    pub token: usize,
    pub owner: NodeId,
    pub part: ArcPart,
    /// Where it's drawn. Close tokens are pushed apart, and keep their order.
    pub turn: f64,
    pub area: Area,
    pub text: String,
}

impl Disc {
    fn is_node(&self, layout: &Layout) -> bool {
        layout.nodes[usize::from(self.owner.0)].meets(self.area)
    }
}

pub(super) struct Discs {
    /// Clockwise from the key.
    pub shown: Vec<Disc>,
    pub font: Font,
    /// A disc's radius, in CSS pixels.
    pub radius: f64,
    pub arrow_radius: f64,
    /// The key's point.
    pub key: Option<Area>,
}

impl Discs {
    /// Gives discs to as many tokens as fit: all, those of the walk, or only its replicas and stand-ins.
    pub fn place(facts: &Facts, layout: &Layout, walk: &Walk) -> Self {
        let size = (layout.radius * 0.17).min(14.0 * layout.scale);
        let font = Font { size: size.max(LETTERS_LEAST).max(layout.least_letters), weight: 700 };
        // A token that stands for its node is a button.
        let least = if layout.nodes.contains(&Area::default()) { layout.name_size().1 } else { 0 };
        let (radius, tokens) =
            ((font.size * 0.86).max(f64::from(least) / 20.0), facts.ring.tokens());
        let key_size = tenths(radius * 1.15);
        let arrow_radius = layout.radius - radius - (radius * 0.7).min(layout.radius * 0.1);
        // A key on its owner's token moves inward, so that the disc stays at its number.
        let is_on_token = walk.begins.is_some()
            && facts.token_number(walk.first).is_some_and(|at| Some(at) == facts.key_number);
        let key_radius = if is_on_token { layout.radius - radius * 1.6 } else { layout.radius };
        let key = walk
            .begins
            .map(|at| Area::around(layout.at(at, key_radius).point(), key_size, key_size));
        let most = if facts.numbered.is_some() { NUMBERED_TOKENS_MAX } else { TOKENS_MAX };
        let has_few = tokens.len() <= most.max(facts.names.len());
        let choices: [&dyn Fn(ArcPart) -> bool; 3] = [
            &|part| has_few || part != ArcPart::Outside,
            &|part| part != ArcPart::Outside,
            &|part| matches!(part, ArcPart::Replica(_) | ArcPart::StandIn),
        ];
        let shown = choices.into_iter().find_map(|is_shown| {
            let clockwise = (0..tokens.len()).map(|step| (walk.first + step) % tokens.len());
            let discs = clockwise.filter(|token| is_shown(walk.part(*token))).map(|token| {
                let owner = tokens[token].owner;
                let text = font.fitted_name(facts.name(owner), tenths(radius * 2.6));
                let width = (font.width(&text) + tenths(radius * 0.4)).max(tenths(2.0 * radius));
                let area = Area { left: 0, top: 0, width, height: tenths(2.0 * radius) };
                Disc {
                    token,
                    owner,
                    part: walk.part(token),
                    turn: turn(tokens[token].position),
                    area,
                    text,
                }
            });
            spread(discs.collect(), layout, walk, is_on_token)
        });
        Self { shown: shown.unwrap_or_default(), font, radius, arrow_radius, key }
    }

    /// Puts each node that has no seat on its token.
    pub fn seat(&self, facts: &Facts, layout: &mut Layout) {
        let size = tenths(2.0 * self.radius);
        for token in facts.ring.tokens() {
            let node = usize::from(token.owner.0);
            if layout.nodes[node] == Area::default() {
                let disc = self.shown.iter().find(|disc| disc.owner == token.owner);
                let at = layout.at(disc.map_or(turn(token.position), |it| it.turn), layout.radius);
                layout.nodes[node] = Area::around(at.point(), size, size);
            }
        }
    }

    /// Returns the angles at which the walk begins and ends, unless the file lists the replicas.
    pub fn walked(&self, walk: &Walk) -> Option<(f64, f64)> {
        let last = self.shown.iter().rfind(|disc| disc.part != ArcPart::Outside)?;
        Some((walk.begins.filter(|_| !walk.is_fixed)?, last.turn))
    }

    pub fn arrow(&self, layout: &Layout, walk: &Walk) -> Option<Shape> {
        let ((from, to), radius) = (self.walked(walk)?, self.arrow_radius);
        let neck = to - HEAD * layout.scale / (radius * TAU);
        let head = arrowhead(layout, layout.at(neck, radius), layout.at(to, radius));
        let path = Role::Line.path(along(layout, 'M', (from.min(neck), neck), radius));
        Some(Shape { hue: Hue::Accent, marks: vec![path, head] })
    }

    /// Joins each node's only token to its card. Stems for several tokens per node would be a tangle.
    pub fn stems(&self, facts: &Facts, layout: &Layout) -> Vec<Shape> {
        if lowest_tokens(&facts.ring, facts.names.len()).is_none() {
            return Vec::new();
        }
        let stem = |disc: &Disc| {
            let card = *layout.nodes.get(usize::from(disc.owner.0))?;
            let role =
                if matches!(disc.part, ArcPart::Replica(_)) { Role::Line } else { Role::ThinLine };
            Some(Shape { hue: hue(facts, disc), marks: vec![self.stem(layout, disc, card, role)] })
        };
        let owned =
            |disc: &Disc| facts.ring.tokens().iter().filter(|it| it.owner == disc.owner).count();
        self.shown
            .iter()
            .filter(|disc| owned(disc) == 1 && !disc.is_node(layout))
            .filter_map(stem)
            .collect()
    }

    /// Returns a straight stem, or one that first follows the ring if it would cut across it.
    fn stem(&self, layout: &Layout, disc: &Disc, card: Area, role: Role) -> Mark {
        // End inside the card, behind its rounded corner.
        let end = |from: PointF| card.grown(-card.height.min(card.width) / 4).nearest(from.point());
        let from = PointF::from(disc.area.middle());
        let to = PointF::from(end(from));
        // The cosine of a straight stem's angle with the radius.
        let outward = |from: PointF| {
            let (to, center) = (PointF::from(end(from)), layout.center);
            let along =
                (from.x - center.x) * (to.x - from.x) + (from.y - center.y) * (to.y - from.y);
            along / (from.distance(center) * from.distance(to))
        };
        let is_in_way = |other: &Disc| {
            other.token != disc.token && Route { from, to }.part_within(other.area).is_some()
        };
        if outward(from) > -0.1 && !self.shown.iter().any(is_in_way) {
            return line(from.point(), to.point(), role);
        }
        let aside = layout.turn_of(card.middle().into()) - disc.turn;
        let radius = layout.radius + self.radius + 2.0 + 3.0 * (disc.token % 3) as f64;
        // It leaves the ring on a tangent, because a corner would seem to point at another token.
        let turn = |step: u8| disc.turn + (aside - aside.round()) * f64::from(step) / 16.0;
        let upto =
            (1..16).map(turn).find(|it| outward(layout.at(*it, radius)) >= 0.0).unwrap_or(turn(16));
        let around = along(layout, 'L', (disc.turn, upto), radius);
        role.path(format!(
            "M{}{around}L{}",
            point_attr(from.point()),
            point_attr(end(layout.at(upto, radius)))
        ))
    }

    /// Draws replicas as filled discs, and other tokens as outlines.
    pub fn draw(&self, facts: &Facts, layout: &Layout, drawing: &mut Drawing) {
        for disc in &self.shown {
            let (back, ink) = match disc.part {
                _ if facts.down.contains(&disc.owner) => (Role::Ghost, Role::Hued),
                ArcPart::Replica(_) => (Role::Solid, Role::OnSolid),
                _ => (Role::Frame, Role::Hued),
            };
            let label = self.font.label(&disc.text, disc.area.middle(), Anchor::Middle, ink);
            let radius = disc.area.height / 2;
            let marks = if are_dots(facts) {
                vec![back.boxed(Area::around(disc.area.middle(), radius, radius), radius / 2)]
            } else {
                vec![back.boxed(disc.area, radius), Mark::Text(label)]
            };
            drawing
                .above
                .extend((!disc.is_node(layout)).then_some(Shape { hue: hue(facts, disc), marks }));
            drawing.spots.push(Spot { area: disc.area, target: SpotTarget::Node(disc.owner.0) });
        }
        if let Some(key) = self.key {
            let rim = key.grown(layout.units(1.5));
            let marks = vec![
                Role::Backing.boxed(rim, rim.width / 2),
                Role::Solid.boxed(key, key.width / 2),
            ];
            drawing.above.push(Shape { hue: Hue::Accent, marks });
            drawing.spots.push(Spot { area: rim, target: SpotTarget::Key });
        }
    }
}

/// Without a stem, a token's letter or note would pass for its node's, on the wrong side of a partition.
pub(super) fn are_dots(facts: &Facts) -> bool {
    facts.is_split && facts.has_virtual_nodes()
}

fn hue(facts: &Facts, disc: &Disc) -> Hue {
    if facts.down.contains(&disc.owner) { Hue::Neutral } else { Hue::Node(color(disc.owner)) }
}

/// Moves the discs just far enough that they clear each other and the key. Returns `None` if they don't fit.
fn spread(
    mut discs: Vec<Disc>,
    layout: &Layout,
    walk: &Walk,
    is_on_token: bool,
) -> Option<Vec<Disc>> {
    let widest = discs.iter().map(|disc| disc.area.width).max()?;
    // Letters of neighbors on a diagonal need more than the discs' width.
    let apart = f64::from(widest) / 10.0 * 1.2 / (layout.radius * TAU);
    let begins = walk.begins.unwrap_or(discs[0].turn - apart);
    if apart * (discs.len() + 1) as f64 > 1.0 || f64::from(widest) / 10.0 > layout.radius {
        return None;
    }
    let (after_key, before_key) =
        if is_on_token { (0.0, apart) } else { (apart * 0.85, apart * 0.85) };
    let mut least = begins + after_key;
    for (at, disc) in discs.iter_mut().enumerate() {
        // A token exactly at the key is either the walk's first or its last.
        let ahead = (disc.turn - begins).rem_euclid(1.0);
        disc.turn = (begins + if ahead == 0.0 && at > 0 { 1.0 } else { ahead }).max(least);
        least = disc.turn + apart;
    }
    let mut most = begins + 1.0 - before_key;
    for disc in discs.iter_mut().rev() {
        disc.turn = disc.turn.min(most);
        most = disc.turn - apart;
        disc.area = Area::around(
            layout.at(disc.turn, layout.radius).point(),
            disc.area.width,
            disc.area.height,
        );
    }
    let is_clear = |disc: &Disc| {
        layout.stage().contains(disc.area)
            && !layout.nodes.iter().chain(&layout.clients).any(|card| card.meets(disc.area))
    };
    discs.iter().all(is_clear).then_some(discs)
}
