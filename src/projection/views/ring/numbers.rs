//! Writes positions outside a ring whose tokens were given as numbers: those of the tokens and the key, and
//! on a tiny ring all of them.

use super::Facts;
use super::discs::{Disc, Discs};
use super::seats::lowest_tokens;
use super::walk::{Walk, turn};
use crate::dynamo::ring::given::GivenRing;
use crate::projection::layout::{Layout, sine_cosine};
use crate::projection::typeset::Font;
use crate::scene::{Anchor, Area, Drawing, Hue, Label, Mark, Role, Shape};
use crate::text::page::ranges::short_number;

/// The largest ring that shows every number.
const TINY_MAX: u128 = 24;

/// One number on the stage.
struct Written {
    number: i64,
    label: Label,
    hue: Hue,
    /// How far it extends beyond the ring's radius, in CSS pixels.
    reach: f64,
}

pub(super) struct Numbers<'a> {
    layout: &'a Layout,
    discs: &'a Discs,
    written: Vec<Written>,
}

impl<'a> Numbers<'a> {
    /// Places the numbers that fit, starting with the key's and following its walk.
    pub fn place(facts: &Facts, layout: &'a Layout, walk: &Walk, discs: &'a Discs) -> Self {
        let mut numbers = Self { layout, discs, written: Vec::new() };
        let Some(given) = &facts.numbered else { return numbers };
        let bold = layout.font(12.0, 700);
        if let Some((turn, number)) = walk.begins.zip(facts.key_number) {
            numbers.write(number, turn, bold, (Role::Hued, Hue::Accent));
        }
        for disc in &discs.shown {
            let number = facts.token_number(disc.token);
            if let Some(number) = number.filter(|number| numbers.reach(*number).is_none()) {
                numbers.write(number, disc.turn, bold, (Role::Ink, Hue::Neutral));
            }
        }
        if given.size() <= TINY_MAX {
            numbers.fill_in(facts, given);
        }
        numbers
    }

    /// Adds all other numbers or none, because a dial with gaps invites miscounting.
    fn fill_in(&mut self, facts: &Facts, given: &GivenRing) {
        let step = 1.0 / given.size() as f64;
        let is_in_place = |disc: &Disc| {
            let aside = disc.turn - turn(facts.ring.tokens()[disc.token].position);
            (aside - aside.round()).abs() < step / 2.0
        };
        let (before, font) = (self.written.len(), self.layout.font(11.0, 500));
        let is_complete = self.discs.shown.iter().all(is_in_place)
            && (given.from..=given.to).zip(0..).all(|(number, steps)| {
                self.reach(number).is_some()
                    || self.write(
                        number,
                        f64::from(steps) * step,
                        font,
                        (Role::Muted, Hue::Neutral),
                    )
            });
        if !is_complete {
            self.written.truncate(before);
        }
    }

    /// Writes a number just outside the discs, in the fullest form that fits. Returns false if none does.
    fn write(&mut self, value: i64, turn: f64, font: Font, (role, hue): (Role, Hue)) -> bool {
        let (layout, (sine, cosine)) = (self.layout, sine_cosine(turn));
        let texts = [short_number(value, 3), short_number(value, 2)];
        let mut choices = texts.iter().flat_map(|text| {
            let width = f64::from(font.width(text)) / 10.0;
            let depth = sine.abs() * width + cosine.abs() * font.size;
            [2.0, 4.0, 7.0, 11.0].map(|gap| {
                let reach = self.discs.radius + gap * layout.scale + depth;
                let middle = layout.at(turn, layout.radius + reach - depth / 2.0).point();
                let label = font.label(text, middle, Anchor::Middle, role);
                Written { number: value, label, hue, reach }
            })
        });
        let found = choices.find(|choice| self.is_free(&choice.label));
        found.map(|written| self.written.push(written)).is_some()
    }

    fn is_free(&self, label: &Label) -> bool {
        let cards = self.layout.nodes.iter().chain(&self.layout.clients).copied();
        // A disc doesn't fill the corners of its box.
        let discs = self.discs.shown.iter().map(|disc| disc.area.grown(-disc.area.height / 10));
        let others =
            self.written.iter().map(|other| other.label.area.grown(self.layout.units(1.0)));
        self.layout.stage().contains(label.area)
            && !cards.chain(discs).chain(others).any(|area| area.meets(label.area))
    }

    /// Returns the space that words must avoid. The key's name may only come close to the key's number.
    pub fn taken(&self, key: Option<i64>) -> impl Iterator<Item = Area> {
        self.written.iter().map(move |Written { number, label, .. }| {
            let margin = if Some(*number) == key { 0 } else { self.layout.units(6.0) };
            Area {
                left: label.area.left - margin,
                width: label.area.width + 2 * margin,
                ..label.area
            }
        })
    }

    /// Returns how far a number extends beyond the ring's radius, or `None` if it isn't shown.
    pub fn reach(&self, number: i64) -> Option<f64> {
        self.written.iter().find(|written| written.number == number).map(|written| written.reach)
    }

    pub fn draw(&self, facts: &Facts, drawing: &mut Drawing) {
        let has_stems = lowest_tokens(&facts.ring, facts.names.len()).is_some();
        for Written { label, hue, .. } in &self.written {
            let backing = has_stems.then(|| Role::Backing.boxed(label.area, label.area.height / 4));
            let marks = backing.into_iter().chain([Mark::Text(label.clone())]).collect();
            drawing.above.push(Shape { hue: *hue, marks });
        }
    }
}
