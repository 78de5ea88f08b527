//! Draws a version as a chip in its color, with its writer and its clock if there is room.

use super::pen::Pen;
use super::typeset::Font;
use crate::checked::narrow;
use crate::scene::{Anchor, Area, HeldValue, Point, Role, VersionLetter};
use crate::text::page::{self, carts};

/// The font size of a writer or a clock, and the gap beside it, in unscaled CSS pixels.
const NOTE: f64 = 11.0;
const GAP: f64 = 4.0;
/// The least padding beside the lines of a cart that wraps, in the same unit.
pub(crate) const WRAPPED_PADDING: f64 = 3.0;
pub(crate) const CART_LINES_MAX: usize = 3;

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

/// Returns the shortest text that still tells a version from its siblings. A short cart stays whole.
pub fn gist(value: &HeldValue) -> String {
    match value.telling_items() {
        items if items.len() > CART_LINES_MAX => carts::counted_items(items, 1),
        _ if value.difference.is_empty() => page::held(value).into_owned(),
        items => items.join(", "),
    }
}

impl Pen<'_> {
    pub fn note_font(&self) -> Font {
        self.font(NOTE, 600)
    }

    /// Wraps a value for a chip. Where it's too long, a sibling lists how it differs.
    pub(crate) fn value_lines(&self, value: &HeldValue, width: i32, most: usize) -> Vec<String> {
        let (font, room) = (self.font(12.0, 600), width - 2 * self.units(WRAPPED_PADDING));
        let whole = page::held(value);
        let lines = font.cart_lines(&Vec::from_iter(whole.split(", ")), room, most);
        let is_whole = lines.last().is_some_and(|last| whole.ends_with(last));
        match is_whole || value.items.is_empty() {
            true => lines,
            false => font.cart_lines(value.telling_items(), room, most),
        }
    }

    /// Draws a chip of one or more lines at the left of `at`.
    pub(crate) fn wrapped_chip(&mut self, value: &HeldValue, lines: &[String], at: Area) {
        if lines.len() <= 1 {
            return self.chip(value, at, 12.0);
        }
        let (font, count) = (self.font(12.0, 600), narrow::<i32>(lines.len()));
        let widest = lines.iter().map(|line| font.width(line)).max().unwrap_or(0);
        let padding = self.units(6.0).min((at.width - widest) / 2);
        let pitch = self.units(15.0).min(at.height / count);
        self.marks.push(
            roles(value).0.boxed(Area { width: widest + 2 * padding, ..at }, self.units(5.5)),
        );
        for (line, row) in lines.iter().zip(0..) {
            let y = at.middle().y + pitch * (2 * row + 1 - count) / 2;
            self.text(font, line, Point { x: at.left + padding, y }, Anchor::Start, Role::Value);
        }
    }

    /// Returns a chip's padding, and the width that its value needs.
    fn chip_needs(&self, value: &HeldValue, width: i32, letters: f64) -> (i32, i32) {
        let font = self.font(letters, 600);
        // Siblings may be cut to their difference, since the rest is the same in all of them.
        let least = match value.difference.is_empty() {
            true => font.width(&page::held(value)),
            false => font.width(&value.difference.join(", ")),
        };
        // Use less padding for siblings, to show more of how they differ.
        let padding = self.units(if value.writer.is_some() { 3.0 } else { 6.0 });
        (padding.min((width - least) / 2).max(self.units(2.0)), least)
    }

    /// Returns the widths of a chip's writer and clock. They only get the room that the value leaves.
    pub(crate) fn note_widths(&self, value: &HeldValue, width: i32, letters: f64) -> (i32, i32) {
        let (padding, least) = self.chip_needs(value, width, letters);
        let (note_font, gap, mut room) = (self.note_font(), self.units(GAP), width - 2 * padding);
        let mut reserve = |note: Option<&str>| {
            let width = note.map(|note| note_font.width(note) + gap);
            let width = width.filter(|width| room - width >= least).unwrap_or(0);
            room -= width;
            width
        };
        match value.clock_matters {
            true => {
                let after = reserve(value.clock.as_deref());
                (reserve(value.writer.as_deref()), after)
            }
            false => (reserve(value.writer.as_deref()), reserve(value.clock.as_deref())),
        }
    }

    /// Draws a chip at the left of `at`.
    pub(crate) fn chip(&mut self, value: &HeldValue, at: Area, letters: f64) {
        let (font, note_font) = (self.font(letters, 600), self.note_font());
        let (padding, _) = self.chip_needs(value, at.width, letters);
        let (before, after) = self.note_widths(value, at.width, letters);
        let text = font.fitted_version(value, at.width - 2 * padding - before - after);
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

    /// Keeps siblings whole if all of them fit, even where that leaves no room for their writers.
    pub(crate) fn whole_if_possible(&self, values: &[HeldValue], width: i32) -> Vec<HeldValue> {
        let (mut values, room) = (values.to_vec(), width - 2 * self.units(WRAPPED_PADDING));
        if values
            .iter()
            .all(|it| !it.clock_matters && self.font(12.0, 600).width(&page::held(it)) <= room)
        {
            values.iter_mut().for_each(|it| it.difference.clear());
        }
        values
    }

    /// Shows the writers of all siblings or of none, and likewise their clocks.
    pub(crate) fn annotate_alike(&self, values: &mut [HeldValue], width: i32) {
        let notes = Vec::from_iter(values.iter().map(|it| self.note_widths(it, width, 12.0)));
        for value in values {
            value.writer.take_if(|_| notes.iter().any(|(writer, _)| *writer == 0));
            value.clock.take_if(|_| notes.iter().any(|(_, clock)| *clock == 0));
        }
    }

    /// Draws chips side by side, each in an equal share of `at`. They get no clocks, because one between two
    /// chips could be either's.
    pub fn chips_in_row(&mut self, values: &[HeldValue], at: Area) {
        let gap = self.units(3.0);
        let each = (at.width + gap) / narrow::<i32>(values.len()).max(1);
        let mut values = self.whole_if_possible(values, each - gap);
        if values.len() > 1 {
            values.iter_mut().for_each(|it| it.clock = None);
        }
        self.annotate_alike(&mut values, each - gap);
        for (value, column) in values.iter().zip(0..) {
            self.chip(value, Area { left: at.left + column * each, width: each - gap, ..at }, 12.0);
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::app::{FileMsg, Model, TimeMsg, ViewMsg, update};
    use crate::scene::{Mark, Size};

    #[test]
    fn a_client_card_annotates_both_siblings_or_neither() {
        let mut model = Model::new();
        update(&mut model, FileMsg::OpenText("example=partition".to_owned()));
        update(&mut model, TimeMsg::JumpToEnd);
        for width in (360..2_000).step_by(40) {
            update(&mut model, ViewMsg::ResizeStage(Size { width: width * 10, height: 7_000 }));
            let scene = model.scene();
            let count = |is_meant: fn(&str) -> bool| {
                let marks = scene.stage.clients[0].marks.iter();
                marks.filter(|it| matches!(it, Mark::Text(it) if is_meant(&it.text))).count()
            };
            assert_eq!(count(|text| text.contains([':', '(']) && text.ends_with(')')), 0);
            assert_eq!(count(|text| text == "Alice"), 1 + count(|text| text == "Bob"), "{width}");
        }
    }
}
