//! Compares two versions counter by counter.

use super::entry::Entry;
use super::lineage::Lineage;
use super::verdict::{self, Comparison};
use crate::checked::truncate;
use crate::depiction::{Anchor, Hue, Omit, Role};
use crate::dynamo::clock::Actor;
use crate::projection::clocks;
use crate::projection::views::sheet::{NAME, NOTE, Sheet, Slot, Style, VALUE};
use crate::sort::Sorted;
use crate::text::page::version_view::{self as words, Fate};
use std::cmp::Ordering;

const WIDTH_MAX: f64 = 560.0;
const UNJUDGED_WIDTH: f64 = 400.0;
/// The height of the table's header row, and of its footer row.
const RIM: f64 = 16.0;
const ROW: f64 = 24.0;
const PADDING: f64 = 7.0;
/// The minimum width of the label that shows a version's writer and value.
const LABEL_LEAST: f64 = 96.0;
/// The width of the column that gives each version's state, such as current, replaced or lost, if there is room for it.
const FATE: f64 = 70.0;

/// Returns the width that the widest counter needs.
fn counter_width(
    sheet: &Sheet<'_>,
    lineage: &Lineage<'_>,
    entries: &[Entry<'_>],
    actors: &[Actor],
) -> f64 {
    let names = actors.iter().map(|actor| sheet.width(NAME, &lineage.actor(*actor)).min(56.0));
    let counters = entries.iter().flat_map(|entry| entry.clock.entries());
    let highest = counters.map(|entry| entry.counter).max().unwrap_or(0);
    let number = sheet.width(Style { size: 15.0, ..VALUE }, &highest.to_string());
    names.fold(number.max(18.0), f64::max) + 7.0
}

/// Returns the width of the widest value in its short form: the value or what it changed, whichever is shorter. Very
/// long values are ignored.
fn value_width(sheet: &Sheet<'_>, entries: &[Entry<'_>]) -> f64 {
    let widths = entries.iter().map(|entry| sheet.width(VALUE, &entry.values()[1]));
    widths.filter(|it| *it <= 180.0).fold(0.0, f64::max)
}

pub(super) fn comparison_height(lineage: &Lineage<'_>, width: f64) -> f64 {
    2.0 * (RIM + ROW + PADDING)
        + 2.0
        + verdict::height(lineage, width.min(WIDTH_MAX) - 2.0 * PADDING)
}

/// Returns the two compared versions, sorted by writer. Listing them in the order they were written would hint at which
/// is newer.
fn rows<'a>(lineage: &Lineage<'a>) -> Option<[Entry<'a>; 2]> {
    let mut pair = lineage.pair?.map(|place| lineage.entry(place));
    if pair[0].written.author > pair[1].written.author {
        pair.reverse();
    }
    Some(pair)
}

pub(super) fn draw_comparison(
    sheet: &mut Sheet<'_>,
    room: Slot,
    lineage: &Lineage<'_>,
    comparison: &Comparison,
) {
    let Some(pair) = rows(lineage) else { return };
    let panel = Slot::around(
        room.middle(),
        room.width.min(WIDTH_MAX),
        comparison_height(lineage, room.width).min(sheet.whole().height),
    );
    let inner = panel.inset(PADDING, PADDING);
    let left = inner.height - 2.0 * (RIM + ROW);
    let height = verdict::height(lineage, inner.width).min(left);
    sheet.boxed(panel, 10.0, Role::Panel, Hue::Neutral);
    let table = Table::new(sheet, lineage, &pair, &lineage.actors(&pair), inner.width);
    table.head(sheet, inner.band(0.0, RIM), &words::COMPARE);
    for (entry, down) in pair.iter().zip([RIM, RIM + ROW]) {
        table.row(sheet, inner.band(down, ROW), entry);
    }
    table.foot(sheet, inner.band(RIM + 2.0 * ROW, RIM));
    comparison.draw(sheet, inner.band(inner.height - height, height));
}

/// Draws only the two compared versions and their counters, without saying which is ahead. Returns their description.
pub(super) fn draw_unjudged(sheet: &mut Sheet<'_>, mut lineage: Lineage<'_>) -> String {
    let Some(pair) = rows(&lineage) else { return String::new() };
    let pair = pair.map(|entry| Entry { fate: Fate::Unknown, ..entry });
    lineage.pair = None;
    let (whole, actors) = (sheet.whole(), lineage.actors(&pair));
    let height = RIM + 2.0 * (ROW + PADDING);
    let panel = Slot::around(whole.middle(), whole.width.min(UNJUDGED_WIDTH), height);
    let inner = panel.inset(PADDING, PADDING);
    sheet.boxed(panel, 10.0, Role::Panel, Hue::Neutral);
    let table = Table::new(sheet, &lineage, &pair, &actors, inner.width);
    table.head(sheet, inner.band(0.0, RIM), &words::CLOCKS);
    let mut sentences = Vec::new();
    for (entry, down) in pair.iter().zip([RIM, RIM + ROW]) {
        table.row(sheet, inner.band(down, ROW), entry);
        let counter = |actor: &Actor| (lineage.actor(*actor), entry.clock.counter(*actor));
        sentences.push(words::has_clock(&entry.written.author, actors.iter().map(counter)));
    }
    sentences.join(" ")
}

/// The column layout of the table of versions. Each row has a label, the clock's counters and the version's state, such as
/// current or replaced.
struct Table<'a> {
    lineage: &'a Lineage<'a>,
    /// The two compared versions. `None` while the learner is being asked which one is ahead.
    pair: Option<[Entry<'a>; 2]>,
    actors: Vec<Actor>,
    /// How many counters are left out because their columns didn't fit.
    left_out: usize,
    label: f64,
    counter: f64,
    fate: f64,
}

impl<'a> Table<'a> {
    fn new(
        sheet: &Sheet<'_>,
        lineage: &'a Lineage<'a>,
        entries: &[Entry<'_>],
        all: &[Actor],
        width: f64,
    ) -> Self {
        let pair = rows(lineage).filter(|_| !lineage.moment.omitted.has(Omit::Verdict));
        let least = counter_width(sheet, lineage, entries, all);
        let mut actors = all.to_vec();
        // If some counters must go, keep those that decide the comparison.
        actors.order_by_key(|actor| lead(pair.as_ref(), *actor).is_eq());
        actors.truncate(truncate((width - LABEL_LEAST) / least));
        actors.order();
        let count = actors.len() as f64;
        let writers = entries.iter().map(|it| sheet.width(VALUE, &lineage.writer(it)));
        let label = (writers.fold(0.0, f64::max) + value_width(sheet, entries) + 12.0).max(140.0);
        let fate = if width - count * least - FATE >= label { FATE } else { 0.0 };
        let share = |label: f64| (width - fate - label) / count.max(1.0);
        let counter = share(label + 30.0).min(76.0).max(share(label).min(34.0)).max(least);
        let (left_out, label) = (all.len() - actors.len(), width - fate - count * counter);
        Self { lineage, pair, actors, left_out, label, counter, fate }
    }

    fn cells(&self, row: Slot) -> impl Iterator<Item = (Actor, Slot)> {
        let cell =
            move |at: u8| row.column(self.label + self.counter * f64::from(at), self.counter);
        self.actors.iter().zip(0..).map(move |(actor, at)| (*actor, cell(at)))
    }

    fn label(&self, row: Slot) -> Slot {
        row.column(6.0, self.label - 8.0)
    }

    fn head(&self, sheet: &mut Sheet<'_>, row: Slot, titles: &[&str]) {
        sheet.text(self.label(row), Anchor::Start, NOTE, titles);
        for (actor, cell) in self.cells(row) {
            sheet.text(cell.inset(1.0, 0.0), Anchor::Middle, NAME, &[self.lineage.actor(actor)]);
        }
    }

    fn row(&self, sheet: &mut Sheet<'_>, row: Slot, entry: &Entry<'_>) {
        let (label, writer) = (self.label(row), self.lineage.writer(entry));
        let taken = sheet.width(VALUE, &writer).min(label.width / 2.0);
        sheet.text(label.column(0.0, taken), Anchor::Start, VALUE.hued(entry.hue()), &[writer]);
        let rest = label.column(taken + 4.0, label.width - taken - 4.0);
        let mut texts = Vec::from(entry.values());
        if let Some(saw) = clocks::saw(self.lineage.world, self.lineage.order, entry.version) {
            texts.splice(..0, entry.values().map(|value| words::with_context(&value, &saw)));
        }
        sheet.text(rest, Anchor::Start, Style { weight: 500, ..VALUE }, &texts);
        for (actor, cell) in self.cells(row) {
            let count = entry.clock.counter(actor);
            let back =
                Slot::around(cell.middle(), (cell.width - 3.0).min(40.0), cell.height * 0.76);
            let style = if count == 0 { Style { role: Role::Muted, ..VALUE } } else { VALUE };
            if self.leader(actor).is_some_and(|one| one.place == entry.place) {
                sheet.boxed(back, 5.0, Role::Soft, entry.hue());
            }
            sheet.text(cell, Anchor::Middle, style, &[count.to_string()]);
        }
        let end = row.column(self.label + self.counter * self.actors.len() as f64, self.fate);
        // "Sibling" would seem to mean the other row, even if that one is its ancestor.
        if entry.fate != Fate::Sibling || !self.pair.iter().flatten().any(Entry::is_old) {
            sheet.text(end, Anchor::Middle, entry.fate_style(), &[words::fate(entry.fate)]);
        }
    }

    /// Returns whichever of the two compared versions has the higher counter for `actor`, or `None` on a tie.
    fn leader(&self, actor: Actor) -> Option<&Entry<'a>> {
        let [upper, lower] = self.pair.as_ref()?;
        match lead(self.pair.as_ref(), actor) {
            Ordering::Greater => Some(upper),
            Ordering::Less => Some(lower),
            Ordering::Equal => None,
        }
    }

    /// Draws the table's footer, which says for each counter which of the two compared versions is ahead.
    fn foot(&self, sheet: &mut Sheet<'_>, row: Slot) {
        let Some([upper, lower]) = &self.pair else { return };
        if self.left_out > 0 {
            sheet.text(self.label(row), Anchor::Start, NOTE, &words::more_counters(self.left_out));
        }
        let writers = [upper, lower].map(|entry| words::ahead(&entry.written.author));
        let has_names = writers[0] != writers[1]
            && writers.iter().all(|text| sheet.width(NAME, text) < self.counter - 2.0);
        for (actor, cell) in self.cells(row) {
            let leader = self.leader(actor);
            let style = leader.map_or(NOTE, |leader| NAME.hued(leader.hue()));
            let texts = match leader {
                Some(leader) if has_names => vec![words::ahead(&leader.written.author)],
                None if has_names => vec![words::SAME.to_owned()],
                _ => words::inequality(upper.clock.counter(actor), lower.clock.counter(actor)),
            };
            sheet.text(
                cell.inset(if has_names { 1.0 } else { 4.0 }, 0.0),
                Anchor::Middle,
                style,
                &texts,
            );
        }
    }
}

/// Compares `actor`'s counter in the first version of `pair` with its counter in the second. Returns `Equal` if there's no
/// pair.
fn lead(pair: Option<&[Entry<'_>; 2]>, actor: Actor) -> Ordering {
    pair.map_or(Ordering::Equal, |[upper, lower]| {
        upper.clock.counter(actor).cmp(&lower.clock.counter(actor))
    })
}
