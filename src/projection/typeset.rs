//! Fits text into a given width, using the metrics of the bundled font.

use crate::checked::truncate;
use crate::depiction::{Anchor, Area, HeldValue, Label, Point, Role};
use crate::text::excerpt::{could_mean, excerpt};
use crate::text::page;
use crate::text::short_names::{ShortNames, is_numbered_word};
use crate::text::width::{Weight, shortened, width, without_middle, wrap};
use std::rc::Rc;

/// A font size in CSS pixels, and a weight.
#[derive(Clone, Copy, Debug)]
pub struct Font {
    pub size: f64,
    pub weight: u16,
}

/// A font's ascent above the baseline, in ems.
const ABOVE: f64 = 0.78;
/// A font's descent below the baseline, in ems.
const BELOW: f64 = 0.24;
/// The distance from the center of a line of text to its baseline, in ems: half the height of a capital letter.
const TO_BASELINE: f64 = 0.36;

impl Font {
    #[expect(clippy::cast_possible_truncation, reason = "text is measured in `f32`")]
    fn size_f32(self) -> f32 {
        self.size as f32
    }

    /// Measures text, in tenths of a pixel.
    pub fn width(self, text: &str) -> i32 {
        truncate((width(text, self.size_f32(), Weight(self.weight)) * 10.0).ceil().into())
    }

    /// Truncates text with an ellipsis if it doesn't fit.
    pub fn shortened(self, text: &str, room: i32) -> String {
        let room = (room as f32 / 10.0).max(0.0);
        shortened(text, self.size_f32(), Weight(self.weight), room).into_owned()
    }

    /// Returns the first of `texts` that fits in `room`, or else truncates the last. `texts` must be ordered longest first.
    pub fn fitted<T: AsRef<str>>(self, texts: &[T], room: i32) -> String {
        let texts = || texts.iter().map(AsRef::as_ref);
        let fits = texts().find(|text| self.width(text) <= room);
        fits.map_or_else(
            || self.shortened(texts().next_back().unwrap_or_default(), room),
            str::to_owned,
        )
    }

    /// Breaks text into lines at spaces.
    pub fn lines(self, text: &str, room: i32) -> Vec<&str> {
        wrap(text, " ", &|line| self.width(line) <= room)
    }

    /// Wraps a cart onto at most `most` lines. If they don't hold it, the last says how many items are hidden.
    pub(crate) fn cart_lines<T: AsRef<str>>(
        self,
        items: &[T],
        room: i32,
        most: usize,
    ) -> Vec<String> {
        let (mut lines, mut rest) = (Vec::new(), items);
        while !rest.is_empty() && lines.len() + 1 < most {
            let mut lists = (1..=rest.len()).map(|kept| (kept, page::carts::line(rest, kept)));
            let first = lists.next().unwrap_or_default();
            let longer = lists.take_while(|(_, text)| self.width(text) <= room);
            let (kept, line) = longer.last().unwrap_or(first);
            lines.push(self.fitted(&[&line, rest[0].as_ref()], room));
            rest = &rest[kept..];
        }
        if !rest.is_empty() {
            lines.push(self.last_line(rest, room, lines.is_empty()));
        }
        lines
    }

    /// Formats a cart's last line: as many items as fit, and a count of the others. If it's the only line, it names at
    /// least one item.
    fn last_line<T: AsRef<str>>(self, items: &[T], room: i32, is_only: bool) -> String {
        // A cart can have far more items than any card has room for.
        let counts = (usize::from(is_only || items.len() == 1)..=items.len())
            .take_while(|kept| self.width(&page::carts::line(items, *kept)) <= room);
        let lists = counts.map(|kept| page::carts::counted_items(items, kept));
        let fitting = lists.filter(|text| self.width(text) <= room).last();
        fitting.unwrap_or_else(|| self.shortened(&page::carts::some_items(items, 1), room))
    }

    /// Elides the middle of a long name, since similar names usually differ at the end. Returns an empty
    /// string if nothing fits.
    pub fn fitted_name(self, name: &str, room: i32) -> String {
        let short = without_middle(name, self.size_f32(), Weight(self.weight), room as f32 / 10.0);
        // Rounding can make it a tenth of a pixel wider.
        if self.width(&short) <= room + 1 { short.into_owned() } else { String::new() }
    }

    /// Shortens a name like [`Self::fitted_name`], but never to a form that could be mistaken for another of `names`.
    pub(crate) fn name_among(self, name: &str, names: &ShortNames, room: i32) -> String {
        let cut = self.fitted_name(name, room);
        if cut == name {
            return cut;
        }
        let form = || names.forms(name).iter().find(|it| self.width(it) <= room).cloned();
        let clear_cut = Some(cut).filter(|cut| !cut.is_empty() && names.is_clear(cut, name));
        // "C1" reads better than "Cli…t 1".
        let short =
            if is_numbered_word(name) { form().or(clear_cut) } else { clear_cut.or_else(form) };
        short.unwrap_or_default()
    }

    /// Shortens `text` like [`Self::shortened`], but never to a form that could be mistaken for another text in `all`.
    pub(crate) fn shortened_among(self, text: &str, all: &[&str], room: i32) -> String {
        let cut = self.shortened(text, room);
        if cut == text || all.iter().all(|other| *other == text || !could_mean(&cut, other)) {
            return cut;
        }
        excerpt(text, all, &|it| self.width(it) <= room)
    }

    /// Formats the whole value if it fits. Otherwise lists only the items that distinguish it from its siblings.
    pub fn fitted_version(self, value: &HeldValue, room: i32) -> String {
        let items = value.telling_items();
        match items.is_empty() || self.width(&page::held(value)) <= room {
            true => self.shortened(&page::held(value), room),
            false => self.last_line(items, room, true),
        }
    }

    /// Creates a label anchored at `at` and centered vertically on it.
    pub(crate) fn label(self, text: &str, at: Point, anchor: Anchor, role: Role) -> Label {
        let tenths = |ems: f64| truncate::<i32>((self.size * ems * 10.0).round());
        let (width, baseline) = (self.width(text), at.y + tenths(TO_BASELINE));
        let left = match anchor {
            Anchor::Start => at.x,
            Anchor::Middle => at.x - width / 2,
            Anchor::End => at.x - width,
        };
        let (top, height) = (baseline - tenths(ABOVE), tenths(ABOVE + BELOW));
        Label {
            text: Rc::from(text),
            place: Point { x: at.x, y: baseline },
            anchor,
            size: tenths(1.0),
            weight: self.weight,
            area: Area { left, top, width, height },
            role: role.class(),
        }
    }
}

/// Picks the left, middle or right coordinate, whichever a text with this anchor is drawn at.
pub(crate) fn anchored<T: Copy>(anchor: Anchor, [left, middle, right]: [T; 3]) -> T {
    match anchor {
        Anchor::Start => left,
        Anchor::Middle => middle,
        Anchor::End => right,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FONT: Font = Font { size: 10.0, weight: 600 };

    #[test]
    fn a_numbered_name_keeps_its_number_and_is_never_cut_in_the_middle() {
        for all in [&["Client 1", "Client 2"][..], &["Alice", "Client 12"], &["node7", "node8"]] {
            let (names, name) = (ShortNames::of(all.iter().copied()), all[1]);
            for room in FONT.width("C12")..FONT.width(name) - 1 {
                let short = FONT.name_among(name, &names, room);
                assert!(
                    !short.contains('…') && short.ends_with(&name[name.len() - 1..]),
                    "{short}"
                );
            }
        }
    }

    #[test]
    fn a_cart_wraps_and_counts_the_items_that_it_hides() {
        let items = ["milk", "eggs", "bread", "marmalade"];
        let lines = |widest: &str, most| FONT.cart_lines(&items, FONT.width(widest), most);
        assert_eq!(lines("milk, eggs, bread, marmalade", 3), [items.join(", ")]);
        assert_eq!(lines("milk, eggs, bread,", 3), ["milk, eggs, bread,", "marmalade"]);
        assert_eq!(lines("milk, eggs,", 2), ["milk, eggs,", "2 more"]);
        assert_eq!(lines("milk, eggs, 2 more", 1), ["milk, eggs, 2 more"]);
        assert_eq!(lines("milk…", 1), ["milk…"]);
    }

    #[test]
    fn picks_the_longest_text_that_fits() {
        let texts = ["needs 3, only 2 up", "2 of 3 up"];
        assert_eq!(FONT.fitted(&texts, 2_000), texts[0]);
        assert_eq!(FONT.fitted(&texts, FONT.width(texts[0]) - 1), texts[1]);
        assert!(FONT.fitted(&texts, 200).ends_with('…'));
    }

    #[test]
    fn a_long_name_keeps_its_ends() {
        let name = FONT.fitted_name("storage-node-17", 500);
        assert!(name.starts_with('s') && name.ends_with('7') && FONT.width(&name) <= 500);
    }
}
