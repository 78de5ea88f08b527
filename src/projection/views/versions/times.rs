//! Draws last write wins: the writes in real order above, and in timestamp order below. Both axes have one scale,
//! so only a wrong clock's line slants. It spaces the times evenly, because the gaps range from microseconds to hours.

use super::entry::Entry;
use super::lineage::{Lineage, made_at};
use super::verdict::{self, Comparison};
use crate::checked::saturate;
use crate::depiction::{Anchor, HeldValue, Hue, Role};
use crate::dynamo::ids::Endpoint;
use crate::dynamo::message::RequestBody;
use crate::projection::pieces::cart::{Chip, ChipStyle, Listing};
use crate::projection::pieces::{TEXT, TEXT_SMALL};
use crate::projection::views::sheet::{NAME, NOTE, Sheet, Slot, Style, VALUE};
use crate::sort::Sorted;
use crate::text::page::version_view::{self as words, OffsetCause};
use crate::time::SimTime;

const WIDTH_MAX: f64 = 760.0;
const SHOWN_MAX: usize = 6;
/// The least width of the column that each distinct time gets on an axis.
const COLUMN: f64 = 72.0;
/// The height of a cart. Writes that share a time have their lines drawn `APART` from each other.
const CART: f64 = 22.0;
const APART: f64 = 9.0;
/// The least and greatest height of a line of text.
const LINE: (f64, f64) = (15.0, 26.0);
/// The greatest distance between the axis of real time and the axis of timestamps.
const BETWEEN_MAX: f64 = 190.0;
const PILL: f64 = 18.0;
const PILL_PADDING: f64 = 14.0;
const TITLE_INDENT: f64 = 10.0;
const PADDING: f64 = 4.0;
/// The smallest clock offset that is shown. Smaller ones come from timestamps that were bumped to keep them increasing.
const OFFSET_LEAST_US: u64 = 1_000;

fn microseconds(time: SimTime) -> i64 {
    saturate(time.as_us())
}

/// Returns when a coordinator created the version, or `None` for initial data.
pub(super) fn real_time_us(lineage: &Lineage<'_>, entry: &Entry<'_>) -> Option<i64> {
    lineage.request(entry).map(made_at).map(microseconds)
}

/// Describes how far off a version's timestamp is. Returns a text that also says who stamped it, and the offset in
/// microseconds. Returns `None` if the timestamp is about right.
fn offset(lineage: &Lineage<'_>, entry: &Entry<'_>) -> Option<(String, i64)> {
    let (world, request) = (lineage.world, lineage.request(entry)?);
    let ask = &lineage.moment.index.operations.get(&request.op)?.request.ask;
    let (by, at) = if matches!(ask, RequestBody::Put { timestamp_us: Some(_), .. }) {
        (Endpoint::Client(request.client), request.invoked_at)
    } else {
        (request.coordinator?.into(), made_at(request))
    };
    let clock = world.clock(by)?;
    let offset_us = entry.version.timestamp_us.checked_sub(microseconds(at))?;
    let (cause, shown) = match offset_us.abs_diff(clock.offset_us(at)) {
        OFFSET_LEAST_US.. => (OffsetCause::Unknown, offset_us),
        _ if clock.drifts() => (OffsetCause::Drift, clock.rounded_offset_us(at)),
        _ => (OffsetCause::Skew, clock.skew_us),
    };
    (shown.unsigned_abs() >= OFFSET_LEAST_US)
        .then(|| (words::offset(world.names().endpoint(by), shown, cause), offset_us))
}

/// A write and its place on the real-time axis and on the timestamp axis.
struct Write<'a> {
    entry: &'a Entry<'a>,
    real_us: Option<i64>,
    /// The write's column on the axis of real time, and its column on the axis of timestamps.
    columns: [Slot; 2],
    /// How many earlier writes share this write's column, on the real-time axis and on the timestamp axis.
    levels: [f64; 2],
}

pub(super) fn draw(sheet: &mut Sheet<'_>, lineage: &Lineage<'_>, comparison: &Comparison) {
    let whole = sheet.whole();
    let width = whole.width.min(WIDTH_MAX);
    let below = verdict::room(lineage, width - 2.0 * PADDING) + PADDING;
    let line = ((whole.height - below) / 11.0).clamp(LINE.0, LINE.1);
    let height = whole.height.min(below + 5.0 * line + BETWEEN_MAX);
    let whole = Slot::around(whole.middle(), width, height);
    let picture = whole.band(0.0, height - below - (line - LINE.0));
    let fits = |entries: &Vec<Entry<'_>>| {
        let times = positions(lineage, entries);
        let is_crowded = |axis: usize| {
            times.iter().any(|one| times.iter().filter(|it| it[axis] == one[axis]).count() > 2)
        };
        let all = distinct(&times);
        let decimals = words::decimals(&all);
        let pills =
            all.iter().map(|us| sheet.width(NAME, &words::seconds(*us, decimals)) + PILL_PADDING);
        all.len() as f64 * pills.fold(COLUMN, f64::max) <= width && !is_crowded(0) && !is_crowded(1)
    };
    let entries = (3..=SHOWN_MAX)
        .rev()
        .map(|most| lineage.window(most))
        .find(fits)
        .unwrap_or_else(|| lineage.window(2));
    let writes = place(lineage, &entries, picture.column(0.0, width - 10.0));
    let rows = |axis: usize| 1.0 + writes.iter().map(|it| it.levels[axis]).fold(0.0, f64::max);
    let lower = picture.bottom() - line - rows(1) * LINE.0 - PILL / 2.0 - 2.0;
    let cart = ((lower - picture.top - line - 3.5 * PILL) / rows(0)).clamp(CART, 2.4 * CART);
    let axes = [picture.top + line + rows(0) * cart + PILL / 2.0, lower];
    let earlier = words::earlier(lineage.left_out(&entries)).unwrap_or_default();
    let titles = picture.column(TITLE_INDENT, width - TITLE_INDENT);
    let (head, title) = (titles.band(0.0, line), Style { role: Role::Muted, ..VALUE });
    let taken = sheet.width(title, words::REAL_TIME) + 8.0;
    sheet.text(head, Anchor::Start, title, &[words::REAL_TIME]);
    sheet.text(head.column(taken, head.width - taken), Anchor::End, NOTE, &[earlier]);
    let foot = titles.band(picture.height - line, line);
    sheet.text(foot, Anchor::Start, title, &[words::STAMPS]);
    // Each axis starts at its title, which would otherwise seem to head whatever is next to it.
    for (y, title) in axes.into_iter().zip([head, foot]) {
        let (left, from) = (picture.left, title.middle().1);
        let corners = [(left + TITLE_INDENT / 2.0, from), (left, from), (left, y)];
        sheet.arrow(&[&corners[..], &[(picture.right(), y)]].concat(), 8.0);
    }
    let real: Vec<i64> = writes.iter().filter_map(|write| write.real_us).collect();
    let stamps: Vec<i64> = entries.iter().map(|entry| entry.version.timestamp_us).collect();
    let decimals = words::decimals(&real).max(words::decimals(&stamps));
    let written = || writes.iter().filter(|write| write.entry.is_written);
    for write in written() {
        let role = match write.entry {
            Entry { fate: words::Fate::Lost, .. } => Role::DashedLine,
            Entry { is_compared: true, .. } => Role::Line,
            _ => Role::ThinLine,
        };
        sheet.line(
            &[0.0, 1.0].map(|part| write.along(axes, part)),
            role,
            if write.entry.fate == words::Fate::Replaced {
                Hue::Neutral
            } else {
                write.entry.hue()
            },
        );
    }
    for write in written() {
        write.draw(sheet, axes, decimals);
        write.name(sheet, lineage, axes[0], cart);
    }
    if let Some((text, hue)) = offsets(sheet, lineage, written(), axes) {
        let taken = sheet.width(title, words::STAMPS) + 8.0;
        sheet.text(foot.column(taken, foot.width - taken), Anchor::End, NAME.hued(hue), &[text]);
    }
    comparison.draw(sheet, whole.band(height - below, below).inset(PADDING, PADDING / 2.0));
}

/// Returns each write's position on the real-time axis and on the timestamp axis, in microseconds. A timestamp from a
/// correct clock is drawn at the write's real time, unless that would change the order of the timestamps.
fn positions(lineage: &Lineage<'_>, entries: &[Entry<'_>]) -> Vec<[i64; 2]> {
    let stamp = |at: usize| entries[at].version.timestamp_us;
    let position = |entry: &Entry<'_>| {
        let real = real_time_us(lineage, entry).unwrap_or(i64::MIN);
        [real, real.saturating_add(offset(lineage, entry).map_or(0, |(_, us)| us))]
    };
    let mut all: Vec<[i64; 2]> = entries.iter().map(position).collect();
    let pairs = || (0..entries.len()).flat_map(|one| (0..one).map(move |other| [one, other]));
    while let Some(pair) = pairs()
        .find(|&[one, other]| all[one][1].cmp(&all[other][1]) != stamp(one).cmp(&stamp(other)))
    {
        pair.into_iter().for_each(|at| all[at][1] = stamp(at));
    }
    all
}

fn distinct(positions: &[[i64; 2]]) -> Vec<i64> {
    let mut times = positions.concat();
    times.order();
    times.dedup();
    times
}

/// Returns the least height of the axes and their labels. Writes that share a time stand above each other.
pub(super) fn least_height(lineage: &Lineage<'_>) -> f64 {
    let all = positions(lineage, &lineage.window(SHOWN_MAX));
    let rows = |axis: usize| {
        if (0..all.len()).any(|at| all[..at].iter().any(|it| it[axis] == all[at][axis])) {
            2.0
        } else {
            1.0
        }
    };
    (2.0 + rows(1)) * LINE.0 + rows(0) * CART + 2.0 * PILL + 12.0
}

fn place<'a>(lineage: &Lineage<'_>, entries: &'a [Entry<'a>], room: Slot) -> Vec<Write<'a>> {
    let all = positions(lineage, entries);
    let times = distinct(&all);
    let x = |time: i64| {
        room.left
            + room.width * (times.partition_point(|it| *it < time) as f64 + 0.5)
                / times.len() as f64
    };
    let write = |(at, entry): (usize, &'a Entry<'a>)| {
        let columns = [0, 1].map(|axis| {
            let own = x(all[at][axis]);
            let others = all
                .iter()
                .filter(|it| it[axis] != all[at][axis])
                .map(|it| (x(it[axis]) - own).abs());
            let width = others.fold(2.0 * (own - room.left).min(room.right() - own), f64::min);
            Slot::around((own, 0.0), width - 6.0, 0.0)
        });
        let levels = [0, 1]
            .map(|axis| all[..at].iter().filter(|it| it[axis] == all[at][axis]).count() as f64);
        Write { entry, real_us: real_time_us(lineage, entry), columns, levels }
    };
    entries.iter().enumerate().map(write).collect()
}

impl Write<'_> {
    /// Returns the point at the fraction `part` of the line from a write's real time to its timestamp. `upper` and
    /// `lower` are the two axes' y.
    fn along(&self, [upper, lower]: [f64; 2], part: f64) -> (f64, f64) {
        let [from, to] = self
            .columns
            .map(|column| column.middle().0 + APART * self.levels[0].max(self.levels[1]));
        let (top, bottom) = (upper + PILL / 2.0, lower - PILL / 2.0);
        (from + (to - from) * part, top + (bottom - top) * part)
    }

    fn crosses(&self, axes: [f64; 2], slot: Slot) -> bool {
        let [top, bottom] = [0.0, 1.0].map(|part| self.along(axes, part).1);
        let [one, other] =
            [slot.top, slot.bottom()].map(|y| self.along(axes, (y - top) / (bottom - top)).0);
        one.min(other) <= slot.right() + PADDING && slot.left - PADDING <= one.max(other)
    }

    fn draw(&self, sheet: &mut Sheet<'_>, axes: [f64; 2], decimals: u32) {
        let (entry, [_, stamped]) = (self.entry, self.columns);
        let times = [self.real_us, Some(entry.version.timestamp_us)];
        for axis in (0..2).filter(|axis| self.levels[*axis] == 0.0) {
            let column = self.columns[axis];
            let y = axes[axis];
            let text =
                times[axis].map_or(words::AT_START.to_owned(), |us| words::seconds(us, decimals));
            let width = (sheet.width(NAME, &text) + PILL_PADDING).min(column.width);
            let pill = Slot::around((column.middle().0, y), width, PILL);
            sheet.boxed(pill, PILL / 2.0, Role::Panel, Hue::Neutral);
            sheet.text(pill.inset(3.0, 0.0), Anchor::Middle, NAME, &[text]);
        }
        let below = Slot {
            top: axes[1] + PILL / 2.0 + 2.0 + self.levels[1] * LINE.0,
            height: LINE.0,
            ..stamped
        };
        let outcomes = words::outcomes(&entry.value(), &entry.written.author, entry.fate);
        sheet.text(below, Anchor::Middle, entry.fate_style(), &outcomes);
    }

    /// Draws the write's cart above the axis of real time, with the writer's name if there is room.
    fn name(&self, sheet: &mut Sheet<'_>, lineage: &Lineage<'_>, axis: f64, height: f64) {
        let entry = self.entry;
        let room = Slot {
            top: axis - PILL / 2.0 - height * (self.levels[0] + 1.0),
            height,
            ..self.columns[0]
        };
        let bare = HeldValue { clock: None, ..lineage.cart(entry) };
        let signed = HeldValue { clock: Some(entry.written.author.clone()), ..bare.clone() };
        let small = ChipStyle::within(room.width, TEXT_SMALL);
        let short = ChipStyle { listing: Listing::Difference, ..small };
        let least = ChipStyle { listing: Listing::Least, ..small };
        let options = [
            (&signed, ChipStyle::within(room.width, TEXT)),
            (&signed, small),
            (&signed, ChipStyle { is_flat: true, ..small }),
            (&bare, small),
            (&signed, short),
            (&bare, short),
            (&bare, least),
            (&signed, least),
        ];
        for (cart, style) in options {
            let chip = Chip::of(sheet.layout, cart, entry.fate == words::Fate::Replaced, style);
            let slot = sheet.chip_slot(&chip, room.middle());
            if slot.width <= room.width && slot.height <= room.height - 3.0 {
                sheet.chip(&chip, Slot { top: room.bottom() - 3.0 - slot.height, ..slot });
                break;
            }
        }
        lineage.offer(
            sheet,
            Slot { top: room.top - 2.0 * self.levels[0], height: height + 2.0, ..room },
            entry,
        );
    }
}

/// Writes the clock's offset on the line of each write that had a wrong clock. A label never covers another label or line.
/// If the label of a version being compared doesn't fit, returns its text and hue.
fn offsets<'a>(
    sheet: &mut Sheet<'_>,
    lineage: &Lineage<'_>,
    writes: impl Iterator<Item = &'a Write<'a>> + Clone,
    axes: [f64; 2],
) -> Option<(String, Hue)> {
    let between = axes[1] - axes[0] - PILL;
    let mut taken: Vec<Slot> = Vec::new();
    let mut left_over = None;
    for write in writes.clone() {
        let Some((text, _)) = offset(lineage, write.entry) else { continue };
        let width = sheet.width(NAME, &text) + 12.0;
        let places = [0.22, 0.78, 0.5, 0.86, 0.14]
            .map(|part| Slot::around(write.along(axes, part), width, PILL));
        let is_free = |place: &Slot| {
            let is_apart = |other: &Slot| {
                other.right() < place.left
                    || place.right() < other.left
                    || (other.top - place.top).abs() > PILL
            };
            let mut others = writes.clone().filter(|it| it.entry.place != write.entry.place);
            !others.any(|it| it.crosses(axes, *place))
                && place.left >= 0.0
                && place.right() <= sheet.whole().width
                && taken.iter().all(is_apart)
        };
        if let Some(place) = places.into_iter().find(is_free).filter(|_| between >= 3.5 * PILL) {
            sheet.boxed(place, 5.0, Role::Panel, Hue::Neutral);
            sheet.text(place, Anchor::Middle, NAME.hued(write.entry.hue()), &[text]);
            taken.push(place);
        } else if write.entry.is_compared {
            left_over = Some((text, write.entry.hue()));
        }
    }
    left_over
}
