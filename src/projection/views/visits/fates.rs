//! Draws one mark for each visit, sorted by what became of it.

use super::super::sheet::{Sheet, Slot, VALUE};
use super::{LINE, Opening};
use crate::depiction::{Anchor, Hue, Role};
use crate::sim::traffic::Totals;
use crate::text::page::visits as words;

const ROWS: u32 = 5;
const COLUMNS: u32 = 40;

pub(super) fn visits_per_mark(openings: &[Opening]) -> u32 {
    openings.iter().map(|it| it.totals.visits.div_ceil(ROWS * COLUMNS)).fold(1, u32::max)
}

/// Draws the outcomes of shoppers' visits as a grid of dots, one per `each` visits. Each outcome's count goes below.
/// Returns the counts in words.
pub(super) fn draw(sheet: &mut Sheet<'_>, body: Slot, totals: &Totals, each: u32) -> Vec<String> {
    let counts = [totals.not_saved, totals.stale, totals.reloads - totals.stale];
    let across = body.width / f64::from(COLUMNS);
    let down = ((body.height - LINE) / f64::from(ROWS)).min(across);
    let place = |at: u32| {
        (
            body.left + across * (f64::from(at / ROWS) + 0.5),
            body.top + down * (f64::from(at % ROWS) + 0.5),
        )
    };
    // Size tells the good from the bad where color doesn't.
    let looks = [(Hue::Bad, 0.95), (Hue::Warning, 0.85), (Hue::Good, 0.5)];
    let (mut before, mut line, mut told) =
        (0_u32, body.band(down * f64::from(ROWS) + 1.0, LINE), Vec::new());
    for ((count, (hue, size)), text) in counts.into_iter().zip(looks).zip(words::fates(counts)) {
        let marks = before.div_ceil(each)..(before + count).div_ceil(each);
        sheet.dots(marks.map(place), down * size, hue);
        before += count;
        let (width, mut style) = (sheet.width(VALUE, &text) + 14.0, VALUE.hued(hue));
        if count == 0 {
            style.role = Role::Muted;
        }
        sheet.text(line, Anchor::Start, style, &[&text]);
        line = line.column(width, line.width - width);
        told.push(text);
    }
    told
}
