//! Draws the history as boxes with arrows, and the comparison below them.

use super::lineage::{Entry, Lineage};
use super::sheet::{NAME, NOTE, Sheet, Slot, Style, VALUE};
use super::verdict::Comparison;
use super::{lanes, table};
use crate::dynamo::clock::Actor;
use crate::scene::{Anchor, Hue, Role};
use crate::text::page::is_setup;
use crate::text::page::version_view::{self as words, Fate};

const SHOWN_MAX: usize = 12;
/// A history that needs a window gets boxes only if this many generations fit.
const GENERATIONS_LEAST: f64 = 3.0;
/// Space is kept for this many generations, so a young history grows without moving.
const GENERATIONS_KEPT: f64 = 4.0;
/// A box's least and greatest width, unless its counters need more.
const WIDTH: (f64, f64) = (104.0, 164.0);
/// The least and greatest gap between generations.
const GAP: (f64, f64) = (20.0, 44.0);
const PADDING: f64 = 6.0;
/// Heights of a box's two lines of text, of its counters, and of the note below it.
const HEAD: f64 = 40.0;
const COUNTERS: f64 = 36.0;
const BELOW: f64 = 20.0;
const CAPTION: f64 = 20.0;
/// The width of the band around a compared box.
const HALO: f64 = 4.0;

pub(super) struct Graph<'a> {
    entries: Vec<Entry<'a>>,
    actors: Vec<Actor>,
    parents: Vec<Vec<usize>>,
    boxes: Vec<Slot>,
    gap: f64,
    caption: Slot,
    comparison: Slot,
}

impl<'a> Graph<'a> {
    /// Lays out as many versions as fit. Returns `None` if that's too few.
    pub fn fit(sheet: &Sheet<'_>, lineage: &Lineage<'a>) -> Option<Self> {
        let least = lineage.count().min(lineage.essential().max(2) + 1);
        (least..=lineage.count().min(SHOWN_MAX))
            .rev()
            .find_map(|most| Self::of(sheet, lineage, lineage.window(most)))
    }

    fn of(sheet: &Sheet<'_>, lineage: &Lineage<'a>, entries: Vec<Entry<'a>>) -> Option<Self> {
        let whole = sheet.whole().inset(HALO, 0.0);
        let (actors, parents) = (lineage.actors(&entries), lanes::parents(lineage, &entries));
        let steps = lanes::generations(&parents);
        let lanes = lanes::assign(&parents, &steps);
        let counters =
            table::counter_width(sheet, lineage, &entries, &actors) * actors.len() as f64;
        let least = WIDTH.0.max(counters.max(table::value_width(sheet, &entries)) + 2.0 * PADDING);
        let fitting = ((whole.width + GAP.0) / (least + GAP.0)).floor();
        let height = HEAD + if actors.is_empty() { 0.0 } else { COUNTERS };
        // Room for two siblings keeps the form from changing at the first conflict.
        let rows = lanes::span(&lanes).max(2.0);
        let below = table::comparison_height(whole.width, !actors.is_empty());
        let spare = whole.height - CAPTION - rows * (height + BELOW) - below;
        if spare < 0.0 || fitting < lanes::span(&steps).max(GENERATIONS_LEAST) {
            return None;
        }
        let columns = lanes::span(&steps).max(GENERATIONS_KEPT.min(fitting));
        let most = WIDTH.1.max(least);
        let width = ((whole.width + 30.0) / columns - 30.0).clamp(least, most);
        let gap = ((whole.width - width * columns) / (columns - 1.0)).min(GAP.1);
        let left = whole.middle().0 - (columns * (width + gap) - gap) / 2.0;
        let air = (spare / (rows + 2.0)).min(16.0);
        let pitch = height + BELOW + air;
        let caption = whole.band((spare - air * (rows + 1.0)) / 2.0, CAPTION - HALO);
        let top = caption.top + CAPTION + air;
        let last = |at: usize| lanes::last_step(&parents, &steps, at);
        let place = |at: usize| {
            let crosses =
                |other: usize| other != at && (steps[other]..=last(other)).contains(&steps[at]);
            let is_alone = !(0..steps.len()).any(crosses)
                && (last(at) == steps[at]
                    || last(at) == usize::MAX && steps.iter().all(|step| *step <= steps[at]));
            let row = if is_alone { (rows - 1.0) / 2.0 } else { lanes[at] as f64 };
            Slot {
                left: left + steps[at] as f64 * (width + gap),
                top: top + row * pitch,
                width,
                height,
            }
        };
        let boxes = (0..entries.len()).map(place).collect();
        let comparison = Slot { top: top + rows * pitch, height: below, ..whole };
        Some(Self { entries, actors, parents, boxes, gap, caption, comparison })
    }

    pub fn draw(&self, sheet: &mut Sheet<'_>, lineage: &Lineage<'_>, comparison: &Comparison) {
        let captions =
            words::captions(lineage.order, lineage.left_out(&self.entries), lineage.pair.is_some());
        sheet.text(self.caption, Anchor::Middle, NOTE, &captions);
        let written = || self.entries.iter().enumerate().filter(|(_, entry)| entry.is_written);
        for (at, _) in written() {
            self.version(sheet, lineage, at);
        }
        for (at, _) in written() {
            self.parents[at].iter().for_each(|parent| self.arrow(sheet, *parent, at));
        }
        table::draw_comparison(sheet, self.comparison, lineage, &self.actors, comparison);
    }

    /// Draws an arrow along the parent's lane, turning just before the child.
    fn arrow(&self, sheet: &mut Sheet<'_>, parent: usize, child: usize) {
        let (from, to) = (self.boxes[parent], self.boxes[child]);
        let (start, end) = (from.middle().1, to.middle().1);
        // Arrows that split or join stay apart, and short gaps don't make them steep.
        let lean = ((end - start) / 3.0).clamp(-from.height / 4.0, from.height / 4.0);
        let turn = (to.left - self.gap, start + lean);
        sheet.arrow(&[(from.right(), turn.1), turn, (to.left - 2.0, end - lean)], 8.0);
    }

    /// Returns true if a version's counters are more than one write ahead of its drawn parents'.
    fn skips_writes(&self, place: usize) -> bool {
        let parents = || self.parents[place].iter().map(|at| &self.entries[*at].clock);
        let ahead = self.entries[place].clock.entries().iter().map(|own| {
            own.counter.saturating_sub(
                parents().map(|it| it.counter(own.actor)).max().unwrap_or(own.counter),
            )
        });
        ahead.fold(0, u64::saturating_add) > 1
    }

    fn version(&self, sheet: &mut Sheet<'_>, lineage: &Lineage<'_>, place: usize) {
        let (entry, at) = (&self.entries[place], self.boxes[place]);
        if entry.is_compared {
            sheet.boxed(at.inset(-HALO, -HALO), 13.0, Role::Soft, entry.hue());
        }
        let (role, hue) = match entry.fate {
            Fate::Lost => (Role::Ghost, Hue::Bad),
            Fate::Replaced | Fate::Unknown => (Role::Panel, entry.hue()),
            _ => (Role::Frame, entry.hue()),
        };
        sheet.boxed(at, 9.0, role, hue);
        let inner = at.inset(PADDING, 0.0);
        sheet.text(inner.band(5.0, 16.0), Anchor::Start, VALUE, &entry.values());
        let (line, fate) = (inner.band(21.0, 15.0), words::fate(entry.fate));
        let room = line.width - sheet.width(entry.fate_style(), fate) - 4.0;
        let writer = NAME.hued(entry.hue());
        sheet.text(line.column(0.0, room), Anchor::Start, writer, &[&entry.written.author]);
        sheet.text(line, Anchor::End, entry.fate_style(), &[fate]);
        let width = inner.width / self.actors.len().max(1) as f64;
        for (actor, column) in self.actors.iter().zip(0..) {
            let cell =
                inner.band(HEAD - 2.0, COUNTERS - 4.0).column(width * f64::from(column), width);
            counter(sheet, lineage, entry, *actor, cell.inset(1.0, 0.0));
        }
        if let Some(dot) = entry.version.dot.filter(|_| !self.actors.is_empty()) {
            let (name, hue) = lineage.actor(dot.actor);
            let note = at.band(at.height + HALO, BELOW - 2.0 * HALO + 1.0);
            match lineage.unseen(entry) {
                Some(unseen) => {
                    sheet.text(note, Anchor::Middle, NAME.hued(Hue::Warning), &[unseen])
                }
                None if is_setup(lineage.world.names(), dot.actor) => {
                    sheet.text(note, Anchor::Middle, NOTE, &[words::ALREADY_STORED]);
                }
                None if self.skips_writes(place) => {
                    sheet.text(note, Anchor::Middle, NOTE, &words::AFTER_OTHERS);
                }
                None => {
                    let texts = words::raised(&name, matches!(dot.actor, Actor::Node(..)));
                    sheet.text(note, Anchor::Middle, NOTE.hued(hue), &texts);
                }
            }
        }
        lineage.offer(sheet, at, entry);
    }
}

fn counter(
    sheet: &mut Sheet<'_>,
    lineage: &Lineage<'_>,
    entry: &Entry<'_>,
    actor: Actor,
    at: Slot,
) {
    let ((name, hue), count) = (lineage.actor(actor), entry.clock.counter(actor));
    let number = Style { size: 15.0, ..VALUE };
    let (name_style, role) = if entry.raised(actor) {
        sheet.boxed(at, 6.0, Role::Solid, hue);
        (Style { role: Role::OnSolid, hue, ..NAME }, Role::OnSolid)
    } else {
        sheet.boxed(at, 6.0, Role::Panel, hue);
        (NAME.hued(hue), if count == 0 { Role::Muted } else { Role::Ink })
    };
    sheet.text(at.band(2.0, 13.0), Anchor::Middle, name_style, &[name]);
    let style = Style { role, hue, ..number };
    sheet.text(at.band(15.0, 16.0), Anchor::Middle, style, &[count.to_string()]);
}
