//! Magnifies the key's walk on a ring with many tokens. A node's disc stands at its first token on that walk, its later
//! tokens are beads, and the rest of the ring is one dotted arc. Angles are in turns, clockwise from the top.

use super::geometry::Geometry;
use super::outside::{Outside, Reach};
use super::placement::{Gap, KEY_DOT, clockwise};
use super::track::{BEAD, Form, Stop, Track};
use crate::depiction::{Anchor, ArcPart, Area, Drawing, Hue, Label, PowerButton, Role, Size};
use crate::projection::layout::tenths;
use crate::projection::pieces::cart_stack::Block;
use crate::projection::pieces::disc::{HALO, circle};
use crate::projection::pieces::{GAP_SMALL, TEXT, TEXT_SMALL};
use crate::projection::views::sheet::{add, add_dot};
use crate::text::page::ring as words;
use std::f64::consts::TAU;

/// The radius of a token's dot, which is drawn if there's no room for its letter. In unscaled CSS pixels, like `DOT_PITCH`,
/// the spacing of the dotted arc.
const DOT: f64 = 2.2;
const DOT_PITCH: f64 = 7.0;

/// The tokens that aren't drawn one by one: how many there are, and the angles of the dotted arc that stands for them.
#[derive(Clone, Copy, Debug)]
pub(super) struct Rest {
    pub count: usize,
    pub from: f64,
    pub to: f64,
}

/// The angle ranges that are free for the center of a bead. They all lie in one gap between two nodes' discs.
struct Thread(Vec<(f64, f64)>);

impl Thread {
    /// Returns the ranges of angles between `from` and `to` where beads (small markers for tokens) may go. `gates` are the
    /// angles at which clients' arrows enter the ring. The ranges stay `margin` away from those, so that no arrow seems to
    /// point at a bead.
    fn between(from: f64, to: f64, gates: impl Iterator<Item = f64>, margin: f64) -> Self {
        let mut stretches = if from < to { vec![(from, to)] } else { Vec::new() };
        for gate in gates {
            let start = from - 2.0 * margin;
            let gate = start + clockwise(start, gate);
            let split = |(from, to): (f64, f64)| {
                [(from, to.min(gate - margin)), (from.max(gate + margin), to)]
            };
            stretches = stretches.into_iter().flat_map(split).collect();
            // Without this, every gate would double the list.
            stretches.retain(|(from, to)| from < to);
        }
        Self(stretches)
    }

    fn length(&self) -> f64 {
        self.0.iter().map(|(from, to)| to - from).sum()
    }

    fn at(&self, mut distance: f64) -> Option<f64> {
        for (from, to) in &self.0 {
            if from + distance <= *to {
                return Some(from + distance);
            }
            distance -= to - from;
        }
        self.0.last().map(|(_, to)| *to)
    }
}

impl Track<'_> {
    /// Lays out the magnified ring. A node's first token on the key's walk is a disc, and its later tokens are beads
    /// between the discs. Tokens are left out once both the last disc and the walk's end are passed.
    pub(super) fn magnify(&mut self, buttons: &[PowerButton]) {
        let Self { geometry, facts, .. } = *self;
        let mut is_met = vec![false; facts.names.len()];
        for stop in &mut self.stops {
            if std::mem::replace(&mut is_met[usize::from(stop.owner.0)], true) {
                stop.form = Form::Bead;
            }
        }
        let is_needed = |stop: &Stop| stop.form == Form::Disc || stop.part != ArcPart::Outside;
        let shown = self.stops.iter().rposition(is_needed).map_or(0, |last| last + 1);
        let count = self.stops.len() - shown;
        self.stops.truncate(shown);
        let gaps = &geometry.placement.gaps;
        let gap_of = |stop: &Stop| {
            let ahead = facts.ahead(facts.ring.tokens()[stop.token].position);
            gaps.partition_point(|gap| facts.home_ahead(gap.nodes[0]) <= ahead).saturating_sub(1)
        };
        let spacing = geometry.turns(self.bead_spacing());
        for (at, gap) in gaps.iter().enumerate() {
            let mut free = geometry.beyond_button(gap, buttons);
            let beads = self.stops.iter_mut().filter(|it| it.form == Form::Bead);
            let mut beads = Vec::from_iter(beads.filter(|it| gap_of(it) == at));
            if at + 1 == gaps.len() {
                // A stub of the first range stays before the key.
                let to = free.1 - geometry.turns(2.5 * KEY_DOT * geometry.layout.scale);
                free.1 = (free.0 + 1.3 * spacing * beads.len() as f64).min(free.0.midpoint(to));
                let from = if beads.is_empty() { free.0 } else { free.1 };
                self.rest = (count > 0).then_some(Rest { count, from: from.min(to), to });
            }
            geometry.thread(&mut beads, free, spacing);
        }
    }

    /// Returns the angle at which a token is drawn on the magnified ring. Tokens that aren't drawn one by one are spread
    /// evenly over the dotted arc.
    pub(super) fn magnified_turn(&self, token: usize) -> f64 {
        let step = self.walk.step(token);
        match (self.stops.get(step), self.rest) {
            (Some(stop), _) => stop.turn,
            (None, Some(Rest { count, from, to })) => {
                from + (to - from) * (step + 1 - self.stops.len()) as f64 / count as f64
            }
            (None, None) => self.key_turn,
        }
    }

    pub(super) fn draw_rest(&self, rest: Rest, drawing: &mut Drawing) {
        let layout = &self.geometry.layout;
        let pitch = self.geometry.turns(DOT_PITCH * layout.scale);
        let turns = (0..).map(|step| rest.to - pitch * (0.7 + f64::from(step)));
        let mut dots = String::new();
        for turn in turns.take_while(|it| *it > rest.from) {
            add_dot(&mut dots, layout.at(turn, layout.radius).point(), layout.units(0.7 * DOT));
        }
        add(&mut drawing.below, Hue::Neutral, Role::Solid.path(dots));
    }

    /// Lists the labels for the beads (tokens' markers) and for the dotted arc of undrawn tokens. They're drawn only if the
    /// carts leave room.
    pub(super) fn remarks(&self) -> Vec<TokenRemark> {
        let layout = &self.geometry.layout;
        let of_bead = |stop: &Stop| {
            let name = layout.with_short_names(self.facts.name(stop.owner));
            let (hue, texts) = match stop.part {
                ArcPart::Skipped => (Hue::Accent, words::skipped(&name)),
                ArcPart::StandIn => (Hue::Warning, words::counts_again(&name)),
                ArcPart::Replica(_) | ArcPart::Outside => return None,
            };
            Some(TokenRemark { around: stop.area, hue, texts: texts.into() })
        };
        let of_rest = self.rest.map(|rest| {
            let middle = layout.at(rest.from.midpoint(rest.to), layout.radius).point();
            let texts = words::more_tokens(rest.count).into();
            TokenRemark { around: Area::around(middle, 0, 0), hue: Hue::Neutral, texts }
        });
        let beads = self.stops.iter().filter(|stop| stop.form == Form::Bead);
        of_rest.into_iter().chain(beads.filter_map(of_bead)).collect()
    }

    pub(super) fn draw_small_tokens(&self, drawing: &mut Drawing) {
        for stop in self.stops.iter().filter(|stop| stop.form != Form::Disc) {
            let (hue, fill, ink) = match stop.part {
                _ if self.facts.down.contains(&stop.owner) => (Hue::Bad, Role::Ghost, Role::Hued),
                ArcPart::Skipped => (Hue::Accent, Role::Frame, Role::Hued),
                ArcPart::StandIn => (Hue::Warning, Role::Frame, Role::Hued),
                _ => (Hue::Neutral, Role::Disc, Role::DiscName),
            };
            match stop.form {
                Form::Dot => add(&mut drawing.above, hue, circle(Role::Solid, stop.area)),
                _ => self.draw_bead(stop, hue, [fill, ink], drawing),
            }
        }
    }
}

impl Geometry {
    /// Converts CSS pixels along the circle to turns.
    fn turns(&self, length: f64) -> f64 {
        length / (TAU * self.layout.radius)
    }

    /// Returns the start and end angles of the free space between two nodes' discs. The rest of the gap holds the first
    /// disc's power button, and leaves room for a coordinator's halo.
    fn beyond_button(&self, gap: &Gap, buttons: &[PowerButton]) -> (f64, f64) {
        let halo = (HALO + 1.0) * self.layout.scale;
        let button = buttons.iter().find(|it| usize::from(it.node) == gap.nodes[0]);
        let taken = button.map_or(halo, |it| 0.9 * f64::from(it.area.width) / 10.0);
        (gap.from + self.turns(taken), gap.to - self.turns(halo))
    }

    /// Spreads `beads`, the marks for tokens, evenly between the angles `from` and `to`. If they don't all fit, the later
    /// ones shrink to dots.
    fn thread(&self, beads: &mut [&mut Stop], (from, to): (f64, f64), spacing: f64) {
        let layout = &self.layout;
        let bead = self.turns(BEAD * layout.scale);
        let margin = bead + self.turns((GAP_SMALL + 2.0) * layout.scale);
        let thread = Thread::between(from + bead, to - bead, self.lanes.gates(), margin);
        let (count, dot) = (beads.len(), self.turns(2.6 * DOT * layout.scale));
        // The first and the last may reach beyond the thread's ends.
        let needed = |lettered: usize| {
            lettered as f64 * spacing + (count - lettered) as f64 * dot - spacing.min(2.0 * bead)
        };
        let has_room = |lettered: &usize| thread.length() > needed(*lettered).max(0.0);
        let lettered = (1..=count).rfind(has_room).unwrap_or(0);
        let width = |at: usize| if at < lettered { spacing } else { dot };
        let pitches = Vec::from_iter((1..count).map(|at| width(at - 1).midpoint(width(at))));
        let packed: f64 = pitches.iter().sum();
        let squeeze =
            if lettered == 0 && packed > thread.length() { thread.length() / packed } else { 1.0 };
        let slack = (thread.length() - squeeze * packed).max(0.0) / (count + 1) as f64;
        let mut distance = slack;
        for (at, stop) in beads.iter_mut().enumerate() {
            let (form, radius) = if at < lettered { (Form::Bead, BEAD) } else { (Form::Dot, DOT) };
            stop.form = form;
            stop.turn = thread.at(distance).unwrap_or(from.midpoint(to));
            let middle = layout.at(stop.turn, layout.radius).point();
            stop.area = Area::around(middle, 0, 0).grown(layout.units(radius));
            distance += slack + squeeze * pitches.get(at).unwrap_or(&0.0);
        }
    }
}

/// A short label beside a bead, or beside the dotted arc that stands for the undrawn tokens.
#[derive(Debug)]
pub(super) struct TokenRemark {
    around: Area,
    pub hue: Hue,
    /// The remark's wordings, the longest first.
    texts: Vec<String>,
}

impl TokenRemark {
    /// Returns a label with the remark's longest wording that fits outside the ring, clear of the `taken` areas. Returns
    /// `None` if no wording fits.
    pub fn place(&self, geometry: &Geometry, taken: [&[Area]; 2]) -> Option<Label> {
        let outside = Outside { geometry, around: self.around, taken, reach: Reach::Near };
        let (role, weight) =
            if self.hue == Hue::Neutral { (Role::Muted, 500) } else { (Role::Hued, 650) };
        let options = self.texts.iter().flat_map(|text| [(text, TEXT), (text, TEXT_SMALL)]);
        options.into_iter().find_map(|(text, letters)| {
            let font = geometry.layout.font(letters, weight);
            let size = Size { width: font.width(text), height: tenths(1.15 * font.size) };
            let spot = outside.find(&[Block { size, level: size.height / 2, is_row: false }])?;
            Some(font.label(text, spot.area.middle(), Anchor::Middle, role))
        })
    }
}
