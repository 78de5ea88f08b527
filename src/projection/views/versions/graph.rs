//! Draws the history as carts with arrows, from left to right. Two puts from one version fork, and a merge joins
//! them. Sizes are in unscaled CSS pixels.

use super::bracket::Bracket;
use super::captions::SMALL;
use super::entry::Entry;
use super::family::{Family, read_by};
use super::lineage::Lineage;
use super::{lanes, pins};
use crate::depiction::{Anchor, Hue, Omit, Role};
use crate::projection::curve::bezier;
use crate::projection::facts::Reading;
use crate::projection::layout::PointF;
use crate::projection::pieces::cart::{CART_LINES_MAX, Chip, ChipStyle, Listing};
use crate::projection::pieces::{TEXT, TEXT_LARGE, TEXT_SMALL};
use crate::projection::views::sheet::{NAME, NOTE, Sheet, Slot, Style};
use crate::text::page::version_view::{self as words, Fate};

const SHOWN_MAX: usize = 12;
/// The least and greatest width of a column, which holds one generation of versions. Both include the gap for arrows after
/// the column.
const COLUMN: (f64, f64) = (116.0, 210.0);
const GAP: f64 = 26.0;
const CAPTION: f64 = 15.0;
/// The height kept below a version's box if it has no pin, the marker for a client's context.
const NO_PIN: f64 = 3.0;
const LEGEND: f64 = 18.0;
/// The smallest height of a row in the version graph. It fits a cart of two lines, without a caption or markers for
/// clients' contexts.
const LANE_LEAST: f64 = 36.0;
/// The width and height of the placeholder for a put that hasn't made its version yet.
const UNWRITTEN: (f64, f64) = (64.0, 30.0);
/// The width and height of the box that stands for the key before any write. It's drawn when several first versions branch
/// from it.
const ORIGIN: (f64, f64) = (44.0, 22.0);
/// The least and greatest width of the column for the "empty" box and its arrows. That box stands for the key before any
/// write.
const ORIGIN_COLUMN: (f64, f64) = (72.0, 104.0);

/// How much detail the graph shows for each version, and how much room that takes.
#[derive(Clone, Copy)]
struct Detail {
    letters: f64,
    listing: Listing,
    /// The height kept above a version's box for its caption. `pin` is the height kept below it for the markers of clients'
    /// contexts.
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
    Detail { listing: Listing::Difference, pin: NO_PIN, ..LOW },
    Detail { listing: Listing::Least, pin: NO_PIN, ..LOW },
];

pub(super) struct Graph<'a> {
    pub family: Family<'a>,
    chips: Vec<Chip>,
    /// Each version's box, in the same order as `family.parents`.
    pub boxes: Vec<Slot>,
    /// The width of one column, which holds one generation of versions.
    pub column: f64,
    /// The area that the graph takes, which may be less than it was given.
    pub room: Slot,
    /// The width of the space to the left of the first column of versions. It's 0 unless the empty key is drawn there.
    margin: f64,
    has_captions: bool,
    /// The gap between a version's caption and its box. It leaves room for the frame around a version that a lesson
    /// compares.
    lift: f64,
    legend: Option<Slot>,
}

/// Returns the least height at which the version graph can show all of the key's siblings.
pub(super) fn least_height(lineage: &Lineage<'_>) -> f64 {
    LANE_LEAST * lanes::span(&Family::of(lineage, lineage.essential().min(SHOWN_MAX), &[]).lanes)
}

impl<'a> Graph<'a> {
    /// Lays out as many versions as fit in `room`. If space is short, it first leaves out older versions. Only then does it
    /// shrink the room for pins (the markers of clients' contexts).
    pub fn fit(sheet: &Sheet<'_>, lineage: &Lineage<'a>, room: Slot) -> Self {
        let mut most = lineage.count().min(SHOWN_MAX);
        let mut readings = &lineage.readings[..];
        loop {
            let family = Family::of(lineage, most, readings);
            let details = if most > lineage.essential() { &DETAILS[..5] } else { &DETAILS };
            let spare = room.width + GAP - lanes::span(&family.steps) * COLUMN.0;
            let forks = family.firsts.len() > 1 && spare >= ORIGIN_COLUMN.0;
            let margin =
                if forks { (spare / 3.0).clamp(ORIGIN_COLUMN.0, ORIGIN_COLUMN.1) } else { 0.0 };
            let width = room.width + GAP - margin;
            let fitting = (width / COLUMN.0).floor();
            // Room for three generations lets a young history grow without moving.
            let columns = lanes::span(&family.steps).max(fitting.min(3.0)).max(1.0);
            let column = (width / columns).min(COLUMN.1);
            let mut graph = Self {
                family,
                chips: Vec::new(),
                boxes: Vec::new(),
                column,
                room,
                margin,
                has_captions: false,
                lift: if lineage.lined_up.is_some() { 3.0 } else { 0.5 },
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

    /// Places the versions' boxes in `room`, and returns whether they fit.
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
        let chip = |(entry, parents): (&Entry<'_>, &Vec<usize>)| {
            let mut cart = lineage.cart(entry);
            // A change means nothing without the version that it changed.
            if parents.is_empty() && cart.items.len() <= CART_LINES_MAX {
                cart.difference.clear();
            }
            Chip::of(sheet.layout, &cart, entry.is_old(), style)
        };
        self.chips = family.entries.iter().zip(&family.parents).map(chip).collect();
        self.boxes = self.chips.iter().map(|chip| sheet.chip_slot(chip, (0.0, 0.0))).collect();
        self.boxes.resize(family.parents.len(), Slot::around((0.0, 0.0), UNWRITTEN.0, UNWRITTEN.1));
        let tallest = self.boxes.iter().map(|it| it.height).fold(0.0, f64::max);
        let pin = match lineage.lined_up {
            Some(_) => NO_PIN + detail.caption / 2.0,
            None => detail.pin,
        };
        let lane = detail.caption + tallest + pin;
        // Room for two siblings keeps the form from changing at the first conflict.
        let may_fork = detail.caption > 0.0 && lineage.lined_up.is_none();
        let rows = lanes::span(&family.lanes).max(if may_fork { 2.0 } else { 1.0 });
        let legend = if room.height - rows * lane >= LEGEND + 4.0 { LEGEND } else { 0.0 };
        let spare = room.height - rows * lane - legend;
        let air = (spare / rows).min(26.0);
        let unused = (spare - air * rows) / 2.0;
        let top = room.top + unused + legend + air / 2.0 + detail.caption + tallest / 2.0;
        let used = lanes::span(&family.steps).max(2.0) * column - GAP;
        let left = room.left + self.margin + (room.width - self.margin - used).max(0.0) / 2.0;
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
                let can_pick = lineage.pair.is_some() && !lineage.moment.extras.purpose.is_export();
                words::captions(lineage.order, left_out, can_pick).into()
            };
            sheet.text(legend, Anchor::Middle, NOTE, &texts);
        }
        let written = || entries.iter().enumerate().filter(|(_, entry)| entry.is_written);
        let drawn = (0..self.boxes.len()).filter(|at| self.family.is_drawn(*at));
        let mut taken: Vec<Slot> = drawn.map(|at| self.boxes[at]).collect();
        taken.extend(self.draw_origin(sheet));
        for (at, entry) in written() {
            for &parent in &parents[at] {
                if lineage.has_forgotten(&entries[parent], entry) {
                    self.styled_arrow(sheet, self.boxes[parent], at, (Role::DashedLine, Hue::Bad));
                } else {
                    self.arrow(sheet, self.boxes[parent], at);
                }
            }
            if lineage.is_picked(entry) || lineage.lined_up.is_some() && entry.is_compared {
                sheet.boxed(self.boxes[at].inset(-2.5, -2.5), 8.0, Role::Frame, Hue::Accent);
            }
            sheet.chip(&self.chips[at], self.boxes[at]);
            let target = Slot::around(
                self.boxes[at].middle(),
                self.boxes[at].width.max(24.0),
                self.boxes[at].height.max(24.0),
            );
            lineage.offer(sheet, target, entry);
            let (texts, style) = self.family.caption(lineage, at);
            taken.extend(self.write_above(sheet, at, style, &texts));
        }
        for &(at, client) in puts {
            let reading = &lineage.readings[client];
            for parent in self
                .read_by(reading)
                .into_iter()
                .filter(|it| self.boxes[*it].left < self.boxes[at].left)
            {
                self.arrow(sheet, self.boxes[parent], at);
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
        let mut readings = Vec::from_iter(&lineage.readings);
        readings.retain(|_| lineage.lined_up.is_none());
        if let Some(bracket) = Bracket::fit(sheet, self, &mut readings, &taken) {
            bracket.draw(sheet, &mut taken);
        }
        pins::draw(sheet, self, &readings, &mut taken);
        for (at, entry) in
            written().filter(|(_, it)| !matches!(it.fate, Fate::Current | Fate::Replaced))
        {
            self.write_fate(sheet, at, entry, &mut taken);
        }
    }

    /// Draws a box for the key before any write, with an arrow to each first version. Returns the box.
    fn draw_origin(&self, sheet: &mut Sheet<'_>) -> Option<Slot> {
        if self.margin == 0.0 {
            return None;
        }
        let firsts = &self.family.firsts;
        let y =
            firsts.iter().map(|at| self.boxes[*at].middle().1).sum::<f64>() / firsts.len() as f64;
        let x = self.boxes[firsts[0]].left - self.margin + ORIGIN.0 / 2.0;
        let origin = Slot::around((x, y), ORIGIN.0, ORIGIN.1);
        sheet.boxed(origin, 5.5, Role::Panel, Hue::Neutral);
        sheet.text(origin, Anchor::Middle, Style { role: Role::Muted, ..SMALL }, &[words::ORIGIN]);
        for &first in firsts.iter().filter(|at| self.family.is_drawn(**at)) {
            self.arrow(sheet, origin, first);
        }
        Some(origin)
    }

    fn arrow(&self, sheet: &mut Sheet<'_>, from: Slot, child: usize) {
        self.styled_arrow(sheet, from, child, self.family.arrow_style(child));
    }

    /// Draws an arrow from the box `from` to the version `child`. It runs level with the parent, and turns just before the
    /// child.
    fn styled_arrow(&self, sheet: &mut Sheet<'_>, from: Slot, child: usize, style: (Role, Hue)) {
        const HEAD: f64 = 7.0;
        let to = self.boxes[child];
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
        sheet.hued_arrow(&points, HEAD, style);
    }

    fn write_above(
        &self,
        sheet: &mut Sheet<'_>,
        at: usize,
        style: Style,
        texts: &[String],
    ) -> Option<Slot> {
        let left = self.boxes[at].left + 1.0;
        let room =
            (self.boxes[at].left + self.column - GAP + 2.0).min(self.room.right() + 4.0) - left;
        // A warning may reach into the gap before its column.
        let spare =
            if style.hue == Hue::Bad && self.family.steps[at] > 0 { GAP - 6.0 } else { 0.0 };
        let text =
            texts.iter().find(|it| self.has_captions && sheet.width(style, it) <= room + spare)?;
        let slot = Slot {
            left: left.min(left + room - sheet.width(style, text)),
            top: self.boxes[at].top - CAPTION - self.lift,
            width: sheet.width(style, text),
            height: CAPTION,
        };
        sheet.text(slot, Anchor::Start, style, &[text]);
        Some(slot)
    }

    /// Writes a version's fate, such as "sibling", next to its box. Takes the first free spot: right of the box (unless an
    /// arrow leaves there), below it, or left of it.
    fn write_fate(
        &self,
        sheet: &mut Sheet<'_>,
        at: usize,
        entry: &Entry<'_>,
        taken: &mut Vec<Slot>,
    ) {
        let parents = &self.family.parents;
        let cart = self.boxes[at];
        let word = words::fate(entry.fate);
        let below = Slot {
            left: cart.left + 12.0,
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
        if let Some(slot) = [beside, below, before]
            .into_iter()
            .filter(|it| it.left >= self.room.left && it.top >= self.room.top)
            .skip(self.family.has_child(at).into())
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
