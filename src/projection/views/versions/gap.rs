//! Draws the numbers that a counter skipped: earlier writes through the same node that the writer never saw.

use super::lineage::Entry;
use crate::dynamo::clock::Actor;
use crate::projection::views::sheet::{Sheet, Slot, VALUE};
use crate::scene::{Anchor, Hue, Role};
use crate::text::page::version_view as words;
use std::ops::Range;

/// The room around each number.
const SPACING: f64 = 8.0;

pub(super) struct Gap {
    pub actor: Actor,
    /// It ends at the version's own number.
    pub unseen: Range<u64>,
}

impl Gap {
    pub fn of(entry: &Entry<'_>) -> Option<Self> {
        let dot = entry.version.dot.filter(|_| !entry.version.is_contiguous())?;
        let unseen = entry.version.past().counter(dot.actor) + 1..dot.counter;
        (!unseen.is_empty()).then_some(Self { actor: dot.actor, unseen })
    }

    /// Returns the last number that the writer saw, the skipped ones, and the version's own, with their widths.
    fn parts(&self, sheet: &Sheet<'_>) -> [(String, f64); 3] {
        let Range { start, end } = self.unseen;
        let seen = if start > 1 { (start - 1).to_string() } else { String::new() };
        [seen, words::numbers(start, end - 1), end.to_string()].map(|text| {
            let width = if text.is_empty() { 0.0 } else { sheet.width(VALUE, &text) + SPACING };
            (text, width)
        })
    }

    pub fn width(&self, sheet: &Sheet<'_>) -> f64 {
        self.parts(sheet).iter().map(|(_, width)| width).sum::<f64>() + SPACING
    }

    /// Draws the numbers before the version's own, and returns the room for that.
    pub fn draw(&self, sheet: &mut Sheet<'_>, cell: Slot) -> Slot {
        let [(seen, seen_width), (unseen, unseen_width), (_, own_width)] = self.parts(sheet);
        let row = Slot::around(cell.middle(), seen_width + unseen_width + own_width, cell.height);
        sheet.text(row.column(0.0, seen_width), Anchor::Middle, VALUE, &[seen]);
        let hole = row.column(seen_width, unseen_width);
        sheet.text(hole, Anchor::Middle, VALUE.hued(Hue::Warning), &[unseen]);
        let (_, y) = hole.middle();
        let stroke = [(hole.left + 2.0, y + 5.0), (hole.right() - 2.0, y - 5.0)];
        sheet.line(&stroke, Role::ThinLine, Hue::Warning);
        row.column(seen_width + unseen_width, own_width)
    }
}
