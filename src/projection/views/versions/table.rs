//! Draws versions as rows with their counters in columns: the compared pair, or on a small stage the history.

use super::gap::Gap;
use super::lanes;
use super::lineage::{Entry, Lineage};
use super::sheet::{NAME, NOTE, Sheet, Slot, Style, VALUE};
use super::verdict::{self, Comparison};
use crate::checked::truncate;
use crate::dynamo::clock::Actor;
use crate::scene::{Anchor, Hue, Role};
use crate::sort::Sorted;
use crate::text::page::version_view::{self as words, Fate};
use std::cmp::Ordering;

const WIDTH_MAX: f64 = 560.0;
const UNJUDGED_WIDTH: f64 = 400.0;
const SHOWN_MAX: usize = 12;
/// The height of the rows above and below the counters.
const RIM: f64 = 16.0;
/// A row's usual height, and the least one, used only to keep all siblings in view.
const ROW: f64 = 24.0;
const ROW_LEAST: f64 = 16.0;
const PADDING: f64 = 7.0;
/// The least width for a version's writer and value.
const LABEL_LEAST: f64 = 96.0;
/// The width for a version's fate, if there is room.
const FATE: f64 = 70.0;

/// Returns the width that the widest counter needs.
pub(super) fn counter_width(
    sheet: &Sheet<'_>,
    lineage: &Lineage<'_>,
    entries: &[Entry<'_>],
    actors: &[Actor],
) -> f64 {
    let names = actors.iter().map(|actor| sheet.width(NAME, &lineage.actor(*actor).0).min(56.0));
    let counters = entries.iter().flat_map(|entry| entry.clock.entries());
    let highest = counters.map(|entry| entry.counter).max().unwrap_or(0);
    let number = sheet.width(Style { size: 15.0, ..VALUE }, &highest.to_string());
    names.fold(number.max(18.0), f64::max) + 7.0
}

/// Returns the width that the values need, at least as changes. A very long one doesn't count.
pub(super) fn value_width(sheet: &Sheet<'_>, entries: &[Entry<'_>]) -> f64 {
    let widths = entries.iter().map(|entry| sheet.width(VALUE, &entry.values()[1]));
    widths.filter(|it| *it <= 180.0).fold(0.0, f64::max)
}

pub(super) fn comparison_height(width: f64, has_counters: bool) -> f64 {
    let rows = if has_counters { 2.0 * (RIM + ROW) + 2.0 } else { 0.0 };
    rows + verdict::height(width.min(WIDTH_MAX) - 2.0 * PADDING) + 2.0 * PADDING
}

/// Draws the panel that compares two versions of the graph.
pub(super) fn draw_comparison(
    sheet: &mut Sheet<'_>,
    room: Slot,
    lineage: &Lineage<'_>,
    actors: &[Actor],
    comparison: &Comparison,
) {
    let panel = Slot::around(room.middle(), room.width.min(WIDTH_MAX), room.height);
    let inner = panel.inset(PADDING, PADDING);
    let height = verdict::height(inner.width);
    let Some(pair) = lineage.pair else {
        return comparison.draw(sheet, inner.band((inner.height - height) / 2.0, height));
    };
    sheet.boxed(panel, 10.0, Role::Panel, Hue::Neutral);
    if !actors.is_empty() {
        let pair = pair.map(|place| lineage.entry(place));
        let table = Table::new(sheet, lineage, &pair, actors, inner.width);
        table.head(sheet, inner.band(0.0, RIM), &words::COMPARE);
        for (entry, down) in pair.iter().zip([RIM, RIM + ROW]) {
            table.row(sheet, inner.band(down, ROW), entry, false);
        }
        table.foot(sheet, inner.band(RIM + 2.0 * ROW, RIM));
    }
    comparison.draw(sheet, inner.band(inner.height - height, height));
}

/// Draws only the compared versions and their counters, and returns their description. They're sorted by writer,
/// because the order of the writes would hint at the verdict.
pub(super) fn draw_unjudged(sheet: &mut Sheet<'_>, mut lineage: Lineage<'_>) -> String {
    let Some(pair) = lineage.pair.take() else { return String::new() };
    let mut pair = pair.map(|place| Entry { fate: Fate::Unknown, ..lineage.entry(place) });
    if pair[0].written.author > pair[1].written.author {
        pair.reverse();
    }
    let (whole, actors) = (sheet.whole(), lineage.actors(&pair));
    let height = RIM + 2.0 * (ROW + PADDING);
    let panel = Slot::around(whole.middle(), whole.width.min(UNJUDGED_WIDTH), height);
    let inner = panel.inset(PADDING, PADDING);
    sheet.boxed(panel, 10.0, Role::Panel, Hue::Neutral);
    let table = Table::new(sheet, &lineage, &pair, &actors, inner.width);
    table.head(sheet, inner.band(0.0, RIM), &words::CLOCKS);
    let mut sentences = Vec::new();
    for (entry, down) in pair.iter().zip([RIM, RIM + ROW]) {
        table.row(sheet, inner.band(down, ROW), entry, false);
        let counter = |actor: &Actor| (lineage.actor(*actor).0, entry.clock.counter(*actor));
        sentences.push(words::has_clock(&entry.written.author, actors.iter().map(counter)));
    }
    sentences.join(" ")
}

/// Returns the height at which the history keeps this many versions in view.
pub(super) fn least_height(versions: usize) -> f64 {
    2.0 * RIM + 3.0 + ROW_LEAST * versions.min(SHOWN_MAX) as f64
}

/// Draws the history as one table, with its arrows in the left margin.
pub(super) fn draw_history(sheet: &mut Sheet<'_>, lineage: &Lineage<'_>, comparison: &Comparison) {
    let whole = sheet.whole();
    let whole = Slot::around(whole.middle(), whole.width.min(WIDTH_MAX), whole.height);
    let below = verdict::height(whole.width);
    let free = whole.height - 2.0 * RIM - below - 2.0;
    let most =
        truncate::<usize>(free / ROW).max(lineage.essential()).min(truncate(free / ROW_LEAST));
    let entries = lineage.window(most.clamp(2, SHOWN_MAX));
    let rows = entries.len().max(most.min(4)) as f64;
    let pitch = (free / rows).clamp(ROW_LEAST, 30.0);
    let whole = whole.band(((free - pitch * rows) / 2.0).max(0.0), whole.height);
    let parents = lanes::parents(lineage, &entries);
    let lanes = lanes::assign(&parents, &Vec::from_iter(0..entries.len()));
    let lane_count = lanes::span(&lanes).max(2.0);
    let lane = (50.0 / lane_count).min(13.0);
    let margin = lane * lane_count + 6.0;
    let body = whole.column(margin, whole.width - margin);
    let table = Table::new(sheet, lineage, &entries, &lineage.actors(&entries), body.width - 3.0);
    let hidden = words::hidden(lineage.left_out(&entries));
    let title = hidden.as_ref().map_or(words::HISTORY, |it| it.each_ref().map(String::as_str));
    table.head(sheet, body.band(0.0, RIM), &title);
    let row = |at: usize| RIM + pitch * at as f64;
    let knot = |at: usize| {
        (whole.left + 3.0 + lane * (lanes[at] as f64 + 0.5), whole.top + row(at) + pitch / 2.0)
    };
    let written = || entries.iter().enumerate().filter(|(_, entry)| entry.is_written);
    for (at, entry) in written() {
        if entry.is_compared {
            sheet.boxed(body.band(row(at), pitch).inset(0.0, 1.0), 6.0, Role::Frame, entry.hue());
        }
        table.row(sheet, body.band(row(at), pitch), entry, true);
        lineage.offer(sheet, whole.band(row(at), pitch), entry);
        for parent in &parents[at] {
            let (from, to) = (knot(*parent), knot(at));
            let turn = (from.0, to.1 - pitch);
            let short = 4.5 / libm::hypot(to.0 - turn.0, pitch);
            sheet.arrow(&[from, turn, (to.0 - (to.0 - turn.0) * short, to.1 - pitch * short)], 6.0);
        }
    }
    for (at, entry) in written() {
        sheet.boxed(Slot::around(knot(at), 8.0, 8.0), 4.0, Role::Solid, entry.hue());
    }
    table.foot(sheet, body.band(row(written().count()), RIM));
    comparison.draw(sheet, whole.band(2.0 * RIM + pitch * rows + 2.0, below));
}

/// The columns of a table. A row has a label, the counters and the version's fate.
struct Table<'a> {
    lineage: &'a Lineage<'a>,
    pair: Option<[Entry<'a>; 2]>,
    actors: Vec<Actor>,
    /// The number of counters that didn't fit.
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
        let pair = lineage.pair.map(|pair| pair.map(|place| lineage.entry(place)));
        let gaps = entries.iter().filter_map(Gap::of).map(|gap| gap.width(sheet));
        let least = gaps.fold(counter_width(sheet, lineage, entries, all), f64::max);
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
            let (name, hue) = self.lineage.actor(actor);
            sheet.text(cell.inset(1.0, 0.0), Anchor::Middle, NAME.hued(hue), &[name]);
        }
    }

    /// Draws a version. In the history, the counter that went up is filled.
    fn row(&self, sheet: &mut Sheet<'_>, row: Slot, entry: &Entry<'_>, is_history: bool) {
        let (label, writer) = (self.label(row), self.lineage.writer(entry));
        let taken = sheet.width(VALUE, &writer).min(label.width / 2.0);
        sheet.text(label.column(0.0, taken), Anchor::Start, VALUE.hued(entry.hue()), &[writer]);
        let rest = label.column(taken + 4.0, label.width - taken - 4.0);
        sheet.text(rest, Anchor::Start, Style { weight: 500, ..VALUE }, &entry.values());
        for (actor, mut cell) in self.cells(row) {
            if let Some(gap) = Gap::of(entry).filter(|gap| gap.actor == actor) {
                cell = gap.draw(sheet, cell);
            }
            let count = entry.clock.counter(actor);
            let back =
                Slot::around(cell.middle(), (cell.width - 3.0).min(40.0), cell.height * 0.76);
            let mut style = if count == 0 { Style { role: Role::Muted, ..VALUE } } else { VALUE };
            if is_history && entry.raised(actor) {
                style = Style { role: Role::OnSolid, hue: self.lineage.actor(actor).1, ..VALUE };
                sheet.boxed(back, 5.0, Role::Solid, style.hue);
            } else if !is_history && self.leader(actor).is_some_and(|one| one.place == entry.place)
            {
                sheet.boxed(back, 5.0, Role::Soft, entry.hue());
            }
            sheet.text(cell, Anchor::Middle, style, &[count.to_string()]);
        }
        let end = row.column(self.label + self.counter * self.actors.len() as f64, self.fate);
        sheet.text(end, Anchor::Middle, entry.fate_style(), &[words::fate(entry.fate)]);
    }

    /// Returns the compared version whose counter is higher.
    fn leader(&self, actor: Actor) -> Option<&Entry<'a>> {
        let [upper, lower] = self.pair.as_ref()?;
        match lead(self.pair.as_ref(), actor) {
            _ if self.unseen_counter(actor).is_some() => None,
            Ordering::Greater => Some(upper),
            Ordering::Less => Some(lower),
            Ordering::Equal => None,
        }
    }

    /// Returns one compared version's counter if it's in the other's gap. Then neither is ahead.
    fn unseen_counter(&self, actor: Actor) -> Option<u64> {
        let [upper, lower] = self.pair.as_ref()?;
        [(upper, lower), (lower, upper)].into_iter().find_map(|(one, other)| {
            let counter = one.clock.counter(actor);
            let gap = Gap::of(other).filter(|gap| gap.actor == actor)?;
            gap.unseen.contains(&counter).then_some(counter)
        })
    }

    /// Says under each counter which of the compared versions is ahead.
    fn foot(&self, sheet: &mut Sheet<'_>, row: Slot) {
        let Some([upper, lower]) = &self.pair else { return };
        if self.left_out > 0 {
            sheet.text(self.label(row), Anchor::Start, NOTE, &words::more_counters(self.left_out));
        }
        let writers = [upper, lower].map(|entry| words::ahead(&entry.written.author));
        let has_names = writers[0] != writers[1]
            && writers.iter().all(|text| sheet.width(NAME, text) < self.counter - 2.0);
        for (actor, cell) in self.cells(row) {
            if let Some(counter) = self.unseen_counter(actor) {
                let style = NAME.hued(Hue::Warning);
                sheet.text(cell, Anchor::Middle, style, &words::never_saw(counter));
                continue;
            }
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

/// Compares the first version's counter with the second's.
fn lead(pair: Option<&[Entry<'_>; 2]>, actor: Actor) -> Ordering {
    pair.map_or(Ordering::Equal, |[upper, lower]| {
        upper.clock.counter(actor).cmp(&lower.clock.counter(actor))
    })
}
