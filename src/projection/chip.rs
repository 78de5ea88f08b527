//! Draws a version as a chip in its color, with its writer and its clock if there is room.

use super::pen::Pen;
use super::typeset::Font;
use crate::checked::narrow;
use crate::scene::{Anchor, Area, HeldValue, Point, Role, VersionLetter};
use crate::text::page::{self, carts};

/// The font size of a writer or a clock, and the gap beside it, in unscaled CSS pixels.
const NOTE: f64 = 11.0;
const GAP: f64 = 4.0;

/// Returns the roles of a version's chip and of its writer's name.
pub fn roles(value: &HeldValue) -> (Role, Role) {
    const ROLES: [(Role, Role); 4] = [
        (Role::Chip0, Role::Letter0),
        (Role::Chip1, Role::Letter1),
        (Role::Chip2, Role::Letter2),
        (Role::Chip3, Role::Letter3),
    ];
    let roles = |VersionLetter(at)| ROLES[usize::from(at) % ROLES.len()];
    value.color.map_or((Role::Chip, Role::Muted), roles)
}

/// Returns the shortest text that still tells a version from its siblings.
pub fn gist(value: &HeldValue) -> String {
    match value.items.is_empty() {
        true => page::held(value).into_owned(),
        false => carts::some_items(value.telling_items(), 1),
    }
}

impl Pen<'_> {
    pub fn note_font(&self) -> Font {
        self.font(NOTE, 600)
    }

    /// Draws a chip at the left of `at`. The writer and the clock only get the room that the value's gist leaves.
    pub fn chip(&mut self, value: &HeldValue, at: Area, letters: f64) {
        let (font, note_font) = (self.font(letters, 600), self.note_font());
        // Use less padding for siblings, to show more of how they differ.
        let padding = self.units(if value.writer.is_some() { 3.0 } else { 6.0 });
        let padding = padding.min((at.width - font.width(&gist(value))) / 2).max(self.units(2.0));
        // Only siblings may be cut to their gist, since the rest is the same in all of them.
        let least =
            if value.writer.is_some() { gist(value) } else { page::held(value).to_string() };
        let (gap, least) = (self.units(GAP), font.width(&least));
        let mut room = at.width - 2 * padding;
        let mut reserve = |note: Option<&str>| {
            let width = note.map(|note| note_font.width(note) + gap);
            let width = width.filter(|width| room - width >= least).unwrap_or(0);
            room -= width;
            width
        };
        let (before, after) = match value.clock_matters {
            true => {
                let after = reserve(value.clock.as_deref());
                (reserve(value.writer.as_deref()), after)
            }
            false => (reserve(value.writer.as_deref()), reserve(value.clock.as_deref())),
        };
        let text = font.fitted_version(value, room);
        let width = (before + font.width(&text) + 2 * padding).min(at.width);
        let (chip, name) = roles(value);
        self.marks.push(chip.boxed(Area { width, ..at }, self.units(5.5)));
        let place = |x: i32| Point { x: at.left + x, y: at.middle().y };
        if let Some(writer) = value.writer.as_ref().filter(|_| before > 0) {
            self.text(note_font, writer, place(padding), Anchor::Start, name);
        }
        self.text(font, &text, place(padding + before), Anchor::Start, Role::Value);
        if let Some(clock) = value.clock.as_ref().filter(|_| after > 0) {
            self.text(note_font, clock, place(at.width), Anchor::End, Role::Muted);
        }
    }

    /// Draws chips side by side, each in an equal share of `at`.
    pub fn chips_in_row(&mut self, values: &[HeldValue], at: Area) {
        let gap = self.units(3.0);
        let each = (at.width + gap) / narrow::<i32>(values.len()).max(1);
        for (value, column) in values.iter().zip(0..) {
            self.chip(value, Area { left: at.left + column * each, width: each - gap, ..at }, 12.0);
        }
    }
}
