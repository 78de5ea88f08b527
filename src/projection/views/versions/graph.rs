//! Draws the history as carts with arrows, from left to right. Two puts from one version fork, and a merge joins
//! them. Sizes are in unscaled CSS pixels.

use super::lineage::{Entry, Lineage};
use super::{lanes, pins};
use crate::projection::cast::cart::{Chip, ChipStyle, Listing};
use crate::projection::cast::{TEXT, TEXT_LARGE, TEXT_SMALL};
use crate::projection::curve::bezier;
use crate::projection::facts::Reading;
use crate::projection::layout::PointF;
use crate::projection::views::sheet::{NAME, NOTE, Sheet, Slot, Style};
use crate::scene::{Anchor, Hue, Omit, Role};
use crate::text::page::is_setup;
use crate::text::page::version_view::{self as words, Fate};

const SHOWN_MAX: usize = 12;
/// A generation's least and greatest width, with the gap for arrows after it.
const COLUMN: (f64, f64) = (116.0, 210.0);
const GAP: f64 = 26.0;
const CAPTION: f64 = 15.0;
const LEGEND: f64 = 18.0;
/// The height of the lowest lane, whose cart has two lines and nothing around it.
const LANE_LEAST: f64 = 36.0;
/// The place of a put that has yet to make its version.
const UNWRITTEN: (f64, f64) = (64.0, 30.0);
const SMALL: Style = Style { size: TEXT_SMALL, ..NAME };

/// How much each version says.
#[derive(Clone, Copy)]
struct Detail {
    letters: f64,
    listing: Listing,
    /// The room above a cart and below it.
    caption: f64,
    pin: f64,
}

const FULL: Detail = Detail {
    letters: TEXT_LARGE,
    listing: Listing::Whole,
    caption: CAPTION,
    pin: pins::HEIGHT + 4.0,
};
const LOW: Detail = Detail { letters: TEXT_SMALL, caption: 0.0, ..FULL };
const DETAILS: [Detail; 7] = [
    FULL,
    Detail { letters: TEXT, ..FULL },
    Detail { letters: TEXT_SMALL, ..FULL },
    LOW,
    Detail { listing: Listing::Difference, ..LOW },
    Detail { listing: Listing::Difference, pin: 3.0, ..LOW },
    Detail { listing: Listing::Least, pin: 3.0, ..LOW },
];

/// The versions to draw, followed by the puts whose versions aren't on the branch yet.
struct Family<'a> {
    entries: Vec<Entry<'a>>,
    /// The puts that are about to make a version: each one's place in this family, and its client's index.
    puts: Vec<(usize, usize)>,
    parents: Vec<Vec<usize>>,
    steps: Vec<usize>,
    lanes: Vec<usize>,
}

pub(super) struct Graph<'a> {
    family: Family<'a>,
    chips: Vec<Chip>,
    /// Indexed like the family's `parents`.
    pub boxes: Vec<Slot>,
    /// The width of a generation.
    pub column: f64,
    /// The part of its room that it uses.
    pub room: Slot,
    has_captions: bool,
    legend: Option<Slot>,
}

/// Returns the height that keeps all siblings in view.
pub(super) fn least_height(lineage: &Lineage<'_>) -> f64 {
    LANE_LEAST * lanes::span(&Family::of(lineage, lineage.essential().min(SHOWN_MAX), &[]).lanes)
}

/// Returns the places of the versions that a client has read.
fn read_by(entries: &[Entry<'_>], reading: &Reading) -> Vec<usize> {
    let is_read = |at: &usize| {
        entries[*at].is_written
            && reading.versions.iter().any(|it| it.same_as(entries[*at].version))
    };
    (0..entries.len()).filter(is_read).collect()
}

impl<'a> Family<'a> {
    fn of(lineage: &Lineage<'a>, most: usize, readings: &[Reading]) -> Self {
        let entries = lineage.window(most);
        let mut parents = lanes::parents(lineage, &entries);
        let mut puts = Vec::new();
        for (client, reading) in readings.iter().enumerate().filter(|(_, it)| it.is_writing) {
            match entries.iter().position(|it| Some(it.version.origin) == reading.put) {
                Some(at) => puts.push((at, client)),
                None => {
                    puts.push((parents.len(), client));
                    parents.push(read_by(&entries, reading));
                }
            }
        }
        let steps = lanes::generations(&parents);
        Self { lanes: lanes::assign(&parents, &steps), entries, puts, parents, steps }
    }

    /// Returns true if no other version or arrow shares a version's generation.
    fn is_alone(&self, at: usize) -> bool {
        let Self { parents, steps, .. } = self;
        let last = |at: usize| lanes::last_step(parents, steps, at);
        let crosses =
            |other: usize| other != at && (steps[other]..=last(other)).contains(&steps[at]);
        let ends_here = last(at) == steps[at]
            || last(at) == usize::MAX && steps.iter().all(|step| *step <= steps[at]);
        ends_here && !(0..steps.len()).any(crosses)
    }
}

impl<'a> Graph<'a> {
    /// Lays out as many versions as fit. Older ones go before the pins lose their room.
    pub fn fit(sheet: &Sheet<'_>, lineage: &Lineage<'a>, room: Slot) -> Self {
        let mut most = lineage.count().min(SHOWN_MAX);
        let mut readings = &lineage.readings[..];
        loop {
            let family = Family::of(lineage, most, readings);
            let details = if most > lineage.essential() { &DETAILS[..5] } else { &DETAILS };
            let fitting = ((room.width + GAP) / COLUMN.0).floor();
            // Room for three generations lets a young history grow without moving.
            let columns = lanes::span(&family.steps).max(fitting.min(3.0)).max(1.0);
            let column = ((room.width + GAP) / columns).min(COLUMN.1);
            let mut graph = Self {
                family,
                chips: Vec::new(),
                boxes: Vec::new(),
                column,
                room,
                has_captions: false,
                legend: None,
            };
            let is_last = most <= 1 && readings.is_empty();
            let is_narrow_enough = columns <= fitting || is_last;
            let fits = is_narrow_enough
                && details.iter().any(|it| graph.arrange(sheet, lineage, room, *it));
            if fits || is_last {
                return graph;
            }
            // A put that is on its way goes before a sibling does.
            if most <= lineage.essential().max(1) && !readings.is_empty() {
                readings = &[];
                most = lineage.count().min(SHOWN_MAX);
            } else {
                most -= 1;
            }
        }
    }

    /// Places the carts, and returns whether they fit.
    fn arrange(
        &mut self,
        sheet: &Sheet<'_>,
        lineage: &Lineage<'_>,
        room: Slot,
        detail: Detail,
    ) -> bool {
        let family = &self.family;
        let column = self.column;
        let style = ChipStyle {
            listing: detail.listing,
            ..ChipStyle::within(column - GAP, detail.letters)
        };
        self.chips = family
            .entries
            .iter()
            .map(|it| Chip::of(sheet.layout, &lineage.cart(it), it.is_old(), style))
            .collect();
        self.boxes = self.chips.iter().map(|chip| sheet.chip_slot(chip, (0.0, 0.0))).collect();
        self.boxes.resize(family.parents.len(), Slot::around((0.0, 0.0), UNWRITTEN.0, UNWRITTEN.1));
        let tallest = self.boxes.iter().map(|it| it.height).fold(0.0, f64::max);
        let lane = detail.caption + tallest + detail.pin;
        // Room for two siblings keeps the form from changing at the first conflict.
        let rows = lanes::span(&family.lanes).max(if detail.caption > 0.0 { 2.0 } else { 1.0 });
        let legend = if room.height - rows * lane >= LEGEND + 4.0 { LEGEND } else { 0.0 };
        let spare = room.height - rows * lane - legend;
        let air = (spare / rows).min(26.0);
        let unused = (spare - air * rows) / 2.0;
        let top = room.top + unused + legend + air / 2.0 + detail.caption + tallest / 2.0;
        let used = lanes::span(&family.steps).max(2.0) * column - GAP;
        let left = room.left + (room.width - used).max(0.0) / 2.0;
        for (at, slot) in self.boxes.iter_mut().enumerate() {
            let row =
                if family.is_alone(at) { (rows - 1.0) / 2.0 } else { family.lanes[at] as f64 };
            slot.left = left + family.steps[at] as f64 * column;
            slot.top += top + row * (lane + air);
        }
        self.has_captions = detail.caption > 0.0;
        self.legend = (legend > 0.0).then(|| room.band(unused, LEGEND));
        self.room = room.band(unused + legend, rows * (lane + air));
        spare >= 0.0 && self.boxes.iter().all(|it| it.width <= column - GAP + 6.0)
    }

    pub fn read_by(&self, reading: &Reading) -> Vec<usize> {
        read_by(&self.family.entries, reading)
    }

    pub fn draw(&self, sheet: &mut Sheet<'_>, lineage: &Lineage<'_>) {
        let Family { entries, puts, parents, .. } = &self.family;
        if let Some(legend) = self.legend {
            let left_out = lineage.left_out(entries);
            let texts = if lineage.moment.omitted.has(Omit::Sentences) {
                Vec::from_iter(words::earlier(left_out))
            } else {
                words::captions(lineage.order, left_out, lineage.pair.is_some()).into()
            };
            sheet.text(legend, Anchor::Middle, NOTE, &texts);
        }
        let written = || entries.iter().enumerate().filter(|(_, entry)| entry.is_written);
        let mut taken = self.boxes.clone();
        for (at, entry) in written() {
            let hue = if entry.is_old() { Hue::Neutral } else { entry.hue() };
            parents[at].iter().for_each(|parent| self.arrow(sheet, *parent, at, Role::Line, hue));
            if lineage.is_picked(entry) {
                sheet.boxed(self.boxes[at].inset(-2.5, -2.5), 8.0, Role::Frame, Hue::Accent);
            }
            sheet.chip(&self.chips[at], self.boxes[at]);
            let target = Slot::around(
                self.boxes[at].middle(),
                self.boxes[at].width.max(24.0),
                self.boxes[at].height.max(24.0),
            );
            lineage.offer(sheet, target, entry);
            let (texts, style) = self.caption(lineage, at);
            taken.extend(self.write_above(sheet, at, style, &texts));
        }
        for &(at, client) in puts {
            let reading = &lineage.readings[client];
            for parent in self
                .read_by(reading)
                .into_iter()
                .filter(|it| self.boxes[*it].left < self.boxes[at].left)
            {
                self.arrow(sheet, parent, at, Role::DashedLine, Hue::Neutral);
            }
            sheet.boxed(self.boxes[at], 5.5, Role::Ghost, Hue::Neutral);
            sheet.text(self.boxes[at], Anchor::Middle, NAME, &[words::UNWRITTEN]);
            taken.extend(self.write_above(
                sheet,
                at,
                Style { role: Role::Muted, ..SMALL },
                &words::whose_put(&reading.client),
            ));
        }
        pins::draw(sheet, self, &lineage.readings, &mut taken);
        for (at, entry) in
            written().filter(|(_, it)| !matches!(it.fate, Fate::Current | Fate::Replaced))
        {
            self.write_fate(sheet, at, entry, &mut taken);
        }
    }

    /// Draws an arrow along the parent's lane, turning just before the child.
    fn arrow(&self, sheet: &mut Sheet<'_>, parent: usize, child: usize, role: Role, hue: Hue) {
        const HEAD: f64 = 7.0;
        let [from, to] = [parent, child].map(|at| self.boxes[at]);
        // Arrows that split or join stay apart.
        let lean = ((to.middle().1 - from.middle().1) / 4.0).clamp(-6.0, 6.0);
        let start = PointF {
            x: (from.right() + 2.0).max(to.left - 0.3 * self.column),
            y: from.middle().1 + lean,
        };
        let end = PointF { x: to.left - 2.0 - HEAD, y: to.middle().1 - lean };
        let x = start.towards(end, 0.55).x;
        let mut points = vec![(from.right() + 2.0, start.y)];
        points.extend(
            bezier([start, PointF { x, ..start }, PointF { x, ..end }, end])
                .step_by(3)
                .map(|it| (it.x, it.y)),
        );
        points.push((end.x + HEAD - 1.0, end.y));
        sheet.hued_arrow(&points, HEAD, (role, hue));
    }

    /// Returns true if a version's counters are more than one write ahead of its drawn parents'.
    fn skips_writes(&self, place: usize) -> bool {
        let Family { entries, parents, .. } = &self.family;
        let ahead = entries[place].clock.entries().iter().map(|own| {
            let before =
                parents[place].iter().map(|at| entries[*at].clock.counter(own.actor)).max();
            own.counter.saturating_sub(before.unwrap_or(own.counter))
        });
        ahead.fold(0, u64::saturating_add) > 1
    }

    /// Says who wrote a version, and what that did to its clock.
    fn caption(&self, lineage: &Lineage<'_>, at: usize) -> (Vec<String>, Style) {
        let entry = &self.family.entries[at];
        let writer = &entry.written.author;
        let style = if entry.is_old() {
            Style { role: Role::Muted, ..SMALL }
        } else {
            SMALL.hued(entry.hue())
        };
        let texts = match entry.version.dot {
            Some(dot) if is_setup(lineage.world.names(), dot.actor) => {
                vec![words::ALREADY_STORED.to_owned()]
            }
            _ if **writer == *crate::text::log::seed_author()
                && lineage.request(entry).is_none() =>
            {
                vec![words::ALREADY_STORED.to_owned()]
            }
            _ if lineage.request(entry).is_none() => vec![writer.to_string()],
            Some(dot) if !lineage.readings.is_empty() => match lineage.unseen(entry) {
                Some(unseen) => vec![format!("{writer} {unseen}"), unseen, writer.to_string()],
                None if self.skips_writes(at) => words::after_others(writer),
                None => words::raised(writer, &lineage.actor(dot.actor)),
            },
            _ => vec![writer.to_string()],
        };
        (texts, style)
    }

    fn write_above(
        &self,
        sheet: &mut Sheet<'_>,
        at: usize,
        style: Style,
        texts: &[String],
    ) -> Option<Slot> {
        // A pin's stem can come down from a sibling.
        let is_lower = self
            .boxes
            .iter()
            .any(|it| it.left == self.boxes[at].left && it.top < self.boxes[at].top);
        let left = self.boxes[at].left + if is_lower { pins::STEM + 5.0 } else { 1.0 };
        let room =
            (self.boxes[at].left + self.column - GAP + 2.0).min(self.room.right() + 4.0) - left;
        let text = texts.iter().find(|it| self.has_captions && sheet.width(style, it) <= room)?;
        let slot = Slot {
            left,
            top: self.boxes[at].top - CAPTION - 0.5,
            width: sheet.width(style, text),
            height: CAPTION,
        };
        sheet.text(slot, Anchor::Start, style, &[text]);
        Some(slot)
    }

    /// Writes a version's fate at its right, where no arrow leaves, or else below it.
    fn write_fate(
        &self,
        sheet: &mut Sheet<'_>,
        at: usize,
        entry: &Entry<'_>,
        taken: &mut Vec<Slot>,
    ) {
        let Family { entries, puts, parents, .. } = &self.family;
        let cart = self.boxes[at];
        let word = words::fate(entry.fate);
        let below = Slot {
            left: cart.left + pins::STEM + 4.0,
            top: cart.bottom() + 2.0,
            width: sheet.width(entry.fate_style(), word),
            height: CAPTION,
        };
        let beside =
            Slot { left: cart.right() + 7.0, top: cart.middle().1 - CAPTION / 2.0, ..below };
        // It keeps to the side that no arrow comes from.
        let has_parent_below = parents[at].iter().any(|it| self.boxes[*it].top > cart.top);
        let top = if has_parent_below { cart.top - 2.0 } else { cart.bottom() - CAPTION + 2.0 };
        let before = Slot { left: cart.left - below.width - 5.0, top, ..below };
        let is_drawn = |child: usize| {
            entries.get(child).is_some_and(|it| it.is_written)
                || puts.iter().any(|it| it.0 == child)
        };
        let has_arrow =
            (0..parents.len()).any(|child| parents[child].contains(&at) && is_drawn(child));
        if let Some(slot) = [beside, below, before]
            .into_iter()
            .filter(|it| it.left >= self.room.left && it.top >= self.room.top)
            .skip(has_arrow.into())
            .find(|it| self.is_free(*it, taken))
        {
            sheet.text(slot, Anchor::Start, entry.fate_style(), &[word]);
            taken.push(slot);
        }
    }

    pub fn is_free(&self, slot: Slot, taken: &[Slot]) -> bool {
        slot.right() <= self.room.right() + 4.0
            && slot.bottom() <= self.room.bottom() + 0.5
            && !taken.iter().any(|it| it.meets(slot))
    }
}
