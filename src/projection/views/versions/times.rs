//! Draws last write wins: the writes in real order above, and in timestamp order below. A wrong clock makes their
//! lines cross. Both axes space the writes evenly, because the gaps range from microseconds to hours.

use super::lineage::{Entry, Lineage, made_at};
use super::sheet::{NAME, NOTE, Sheet, Slot, Style, VALUE};
use super::table::value_width;
use super::verdict::{self, Comparison};
use crate::checked::{saturate, truncate};
use crate::dynamo::ids::Endpoint;
use crate::dynamo::message::RequestBody;
use crate::scene::{Anchor, Hue, Role};
use crate::text::page::version_view as words;
use crate::time::SimTime;

const WIDTH_MAX: f64 = 760.0;
const SHOWN_MAX: usize = 6;
/// The least width for one write.
const COLUMN: f64 = 112.0;
/// The least and greatest height of a line of text.
const LINE: (f64, f64) = (15.0, 26.0);
/// The greatest distance between the axes.
const BETWEEN_MAX: f64 = 190.0;
const PILL: f64 = 18.0;
const TITLE_INDENT: f64 = 10.0;
const PADDING: f64 = 4.0;
/// Smaller offsets come from timestamps that were bumped to keep them increasing.
const OFFSET_LEAST_US: u64 = 1_000;

fn microseconds(time: SimTime) -> i64 {
    saturate(time.as_us())
}

/// Returns when a coordinator created the version, or `None` for initial data.
pub(super) fn real_time_us(lineage: &Lineage<'_>, entry: &Entry<'_>) -> Option<i64> {
    lineage.request(entry).map(made_at).map(microseconds)
}

/// Says who stamped a version and how far off the timestamp is, unless it's right.
fn offset(lineage: &Lineage<'_>, entry: &Entry<'_>) -> Option<String> {
    let (world, request) = (lineage.world, lineage.request(entry)?);
    let ask = &lineage.moment.index.operations.get(&request.op)?.request.ask;
    let (by, at, skew_us) = if matches!(ask, RequestBody::Put { timestamp_us: Some(_), .. }) {
        let client = world.clients().get(usize::from(request.client.0))?;
        (Endpoint::Client(client.id), microseconds(request.invoked_at), client.skew_us)
    } else {
        let node = request.coordinator?;
        (Endpoint::Node(node), real_time_us(lineage, entry)?, world.node(node)?.skew_us())
    };
    let offset_us = entry.version.timestamp_us.checked_sub(at)?;
    let is_skew = offset_us.abs_diff(skew_us) < OFFSET_LEAST_US;
    let (name, shown) = (world.names().endpoint(by), if is_skew { skew_us } else { offset_us });
    (shown.unsigned_abs() >= OFFSET_LEAST_US).then(|| words::offset(name, shown, is_skew))
}

/// A write and its place on both axes.
struct Write<'a> {
    entry: &'a Entry<'a>,
    real_us: Option<i64>,
    /// The columns for the real time and for the timestamp.
    columns: [Slot; 2],
}

pub(super) fn draw(sheet: &mut Sheet<'_>, lineage: &Lineage<'_>, comparison: &Comparison) {
    let whole = sheet.whole();
    let width = whole.width.min(WIDTH_MAX);
    let below = verdict::height(width - 2.0 * PADDING) + PADDING;
    let line = ((whole.height - below) / 11.0).clamp(LINE.0, LINE.1);
    let height = whole.height.min(below + 5.0 * line + BETWEEN_MAX);
    let whole = Slot::around(whole.middle(), width, height);
    let picture = whole.band(0.0, height - below - (line - LINE.0));
    let column = COLUMN.max(value_width(sheet, &lineage.window(SHOWN_MAX)) + 12.0);
    let entries = lineage.window(truncate::<usize>(width / column).clamp(2, SHOWN_MAX));
    let writes = place(lineage, &entries, picture.column(0.0, width - 10.0));
    let rim = 2.0 * line + PILL / 2.0;
    let is_tall = picture.height >= 2.0 * rim + line + 3.0 * PILL;
    let stacks = is_tall && writes.iter().any(|write| write.is_too_wide(sheet));
    let axes =
        [picture.top + rim + if stacks { line } else { 0.0 }, picture.top + picture.height - rim];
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
        sheet.line(&[0.0, 1.0].map(|part| write.along(axes, part)), role, write.entry.hue());
    }
    for write in written() {
        write.draw(sheet, (axes, line), decimals);
        write.name(sheet, lineage, (axes[0], line), stacks);
    }
    if let Some((text, hue)) = offsets(sheet, lineage, written(), axes) {
        let taken = sheet.width(title, words::STAMPS) + 8.0;
        sheet.text(foot.column(taken, foot.width - taken), Anchor::End, NAME.hued(hue), &[text]);
    }
    let panel = whole.band(height - below, below);
    if !comparison.title.is_empty() {
        sheet.boxed(panel, 10.0, Role::Panel, Hue::Neutral);
        comparison.draw(sheet, panel.inset(PADDING, PADDING / 2.0));
    }
}

fn place<'a>(lineage: &Lineage<'_>, entries: &'a [Entry<'a>], room: Slot) -> Vec<Write<'a>> {
    let width = room.width / entries.len().max(2) as f64;
    let real = |entry: &Entry<'_>| (real_time_us(lineage, entry), entry.place);
    // Equal timestamps go in the order of the tiebreak.
    let stamped = |entry: &Entry<'_>| {
        let beaten = entries.iter().filter(|other| lineage.precedes(other, entry)).count();
        (entry.version.timestamp_us, beaten, entry.place)
    };
    let stamps: Vec<_> = entries.iter().map(stamped).collect();
    let write = |(entry, own): (&'a Entry<'a>, &(i64, usize, usize))| {
        let ranks = [
            entries.iter().filter(|other| real(other) < real(entry)).count(),
            stamps.iter().filter(|other| *other < own).count(),
        ];
        let columns = ranks.map(|rank| room.column(width * rank as f64, width).inset(3.0, 0.0));
        Write { entry, real_us: real(entry).0, columns }
    };
    entries.iter().zip(&stamps).map(write).collect()
}

impl Write<'_> {
    /// Returns a point on the line from the real time to the timestamp.
    fn along(&self, [upper, lower]: [f64; 2], part: f64) -> (f64, f64) {
        let [from, to] = self.columns.map(|column| column.middle().0);
        let (top, bottom) = (upper + PILL / 2.0, lower - PILL / 2.0);
        (from + (to - from) * part, top + (bottom - top) * part)
    }

    fn draw(&self, sheet: &mut Sheet<'_>, (axes, line): ([f64; 2], f64), decimals: u32) {
        let (entry, [_, stamped]) = (self.entry, self.columns);
        let times = [self.real_us, Some(entry.version.timestamp_us)];
        for ((column, y), time) in self.columns.into_iter().zip(axes).zip(times) {
            let text = time.map_or(words::AT_START.to_owned(), |us| words::seconds(us, decimals));
            let width = (sheet.width(NAME, &text) + 14.0).min(column.width);
            let pill = Slot::around((column.middle().0, y), width, PILL);
            let (back, ink) = match entry.is_compared {
                true => (Role::Solid, Role::OnSolid),
                false => (Role::Frame, Role::Hued),
            };
            sheet.boxed(pill, PILL / 2.0, back, entry.hue());
            let style = Style { role: ink, hue: entry.hue(), ..NAME };
            sheet.text(pill.inset(3.0, 0.0), Anchor::Middle, style, &[text]);
        }
        let below = Slot { top: axes[1] + PILL / 2.0, height: line, ..stamped };
        let outcomes = words::outcomes(&entry.value(), &entry.written.author, entry.fate);
        sheet.text(below, Anchor::Middle, Style { size: 13.0, ..entry.fate_style() }, &outcomes);
    }

    fn names(&self) -> [String; 2] {
        let writer = words::writer(&self.entry.written.author);
        self.entry.values().map(|value| format!("{writer} {value}"))
    }

    fn is_too_wide(&self, sheet: &Sheet<'_>) -> bool {
        sheet.width(VALUE, &self.names()[0]) > self.columns[0].width
    }

    /// Writes the writer and the value above the axis of real time, on two lines if `stacks`.
    fn name(
        &self,
        sheet: &mut Sheet<'_>,
        lineage: &Lineage<'_>,
        (axis, line): (f64, f64),
        stacks: bool,
    ) {
        let (entry, style) = (self.entry, VALUE.hued(self.entry.hue()));
        let above = Slot { top: axis - PILL / 2.0 - line, height: line, ..self.columns[0] };
        if stacks {
            sheet.text(above.band(-line, line), Anchor::Middle, style, &[&entry.written.author]);
        }
        let texts = [self.names(), entry.values()];
        sheet.text(above, Anchor::Middle, style, texts[usize::from(stacks)..].as_flattened());
        lineage.offer(sheet, Slot { height: line + PILL, ..above }, entry);
    }
}

/// Labels the lines of wrong clocks, where a label covers no other. Returns a label that found no place.
fn offsets<'a>(
    sheet: &mut Sheet<'_>,
    lineage: &Lineage<'_>,
    writes: impl Iterator<Item = &'a Write<'a>>,
    axes: [f64; 2],
) -> Option<(String, Hue)> {
    let between = axes[1] - axes[0] - PILL;
    let mut taken: Vec<Slot> = Vec::new();
    let mut left_over = None;
    for write in writes {
        let Some(text) = offset(lineage, write.entry) else { continue };
        let width = sheet.width(NAME, &text) + 12.0;
        // Stay away from the middle, where two lines cross.
        let places = [0.22, 0.78].map(|part| Slot::around(write.along(axes, part), width, PILL));
        let is_free = |place: &Slot| {
            let is_apart = |other: &Slot| {
                other.right() < place.left
                    || place.right() < other.left
                    || (other.top - place.top).abs() > PILL
            };
            place.left >= 0.0 && place.right() <= sheet.whole().width && taken.iter().all(is_apart)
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
