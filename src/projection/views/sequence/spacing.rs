//! Gives each column the smallest x that keeps the order of events, slants its arrow, and leaves room for the labels
//! that end there. It's one pass from left to right, so a later event never moves an earlier one.

use super::captions::caption_width;
use super::excerpt::Excerpt;
use super::labels::{Label, Labels, Note, PADDING, SMALL, width};
use crate::dynamo::ids::Endpoint;
use crate::projection::cast::arrow::CROSS;
use crate::projection::facts::chronicle::{Call, Column, Entry, Passage};
use crate::projection::why::end;
use crate::scene::End;
use crate::sim::flight::Loss;
use crate::text::page::sequence as words;

/// The least horizontal length of an arrow.
const SLANT: f64 = 26.0;
/// A slow message looks slow even if nothing overtakes it.
const SLOW_SLANT: f64 = 80.0;
const EXCERPT_SLANT: f64 = 15.0;
/// The room for the bands that enter an excerpt: before a request, and before a change that would end one at once.
const LEAD_IN: [f64; 2] = [8.0, 100.0];
/// The distance that shows which of two arrivals came first.
pub(super) const STEP: f64 = 7.0;
/// The distance before a request or a fault, and between two arrowheads on a lane.
const PAUSE: f64 = 14.0;
/// How far a bar reaches beyond its two arrows.
pub(super) const OVERHANG: f64 = 6.0;
/// The room that a new request gets at once, so that the view scrolls once for it, and not at each message.
const REQUEST_WIDTH: f64 = 230.0;

/// Something that has room for only one thing at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Track {
    Band(End),
    Bars(End, usize),
    Arrowheads(End),
    Notes(End),
    Captions(End),
    Crosses,
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Place {
    pub x: f64,
    /// Where messages begin that were sent between this column and the next.
    gap: f64,
    /// Where everything so far ends, labels included.
    pub reach: f64,
    /// The same, with room for the latest request to go on.
    pub horizon: f64,
}

#[derive(Debug, Default)]
pub(super) struct Spacing {
    pub columns: Vec<Place>,
    /// Where each passage begins.
    pub tails: Vec<f64>,
    /// The x from which each track is free.
    free: Vec<(Track, f64)>,
    excerpt: Option<Excerpt>,
}

impl Labels<'_> {
    pub const fn slant(self) -> f64 {
        if self.excerpt.is_some() { EXCERPT_SLANT } else { SLANT }
    }
}

fn captions(call: &Call) -> Track {
    Track::Captions(end(Endpoint::Client(call.request.client)))
}

fn bars(call: &Call) -> Track {
    Track::Bars(end(Endpoint::Client(call.request.client)), call.row)
}

impl Spacing {
    pub fn catch_up(&mut self, labels: Labels<'_>) {
        if self.excerpt != labels.excerpt {
            *self = Self { excerpt: labels.excerpt, ..Self::default() };
            let first = labels.excerpt.map_or(0, |it| it.first);
            self.columns.resize(first, Place::default());
            self.tails
                .resize(labels.chronicle.passages.partition_point(|it| it.appears < first), 0.0);
        }
        for column in &labels.chronicle.columns[self.columns.len()..] {
            let mut last = self.columns.last().copied().unwrap_or_default();
            let has_call = column.entries.iter().any(|it| matches!(it, Entry::Calls(_)));
            if self.excerpt.is_some_and(|it| it.first == self.columns.len()) {
                last.x = LEAD_IN[usize::from(!has_call)];
            }
            let x = column
                .entries
                .iter()
                .map(|it| self.least_x(labels, *it, last.x))
                .fold(last.x, f64::max);
            let x =
                labels.notes(column).iter().map(|it| self.least_x_of_note(it)).fold(x, f64::max);
            self.occupy(labels, column, x);
            // The last caption moves left instead.
            let fixed = self.free.iter().filter(|(it, _)| !matches!(it, Track::Captions(_)));
            let reach =
                fixed.map(|(_, from)| *from).fold(last.reach.max(x + labels.slant()), f64::max);
            let horizon = last.horizon.max(reach).max(if has_call { x + REQUEST_WIDTH } else { x });
            self.columns.push(Place { x, gap: x, reach, horizon });
        }
    }

    fn skips(&self, labels: Labels<'_>, passage: usize) -> bool {
        labels.hides(&labels.chronicle.passages[passage], self.columns.len() + 1)
    }

    fn free_from(&self, track: Track) -> f64 {
        self.free.iter().find(|(it, _)| *it == track).map_or(0.0, |(_, from)| *from)
    }

    fn take(&mut self, track: Track, until: f64) {
        self.free.retain(|(it, _)| *it != track);
        self.free.push((track, until));
    }

    /// `last` is the previous column's x.
    fn least_x(&self, labels: Labels<'_>, entry: Entry, last: f64) -> f64 {
        let chronicle = labels.chronicle;
        match entry {
            Entry::Holds(at) => {
                let holding = &chronicle.holdings[at];
                let before = chronicle.holdings[..at].iter().rfind(|it| it.node == holding.node);
                let is_fault = before.is_some_and(|it| it.state != holding.state);
                self.free_from(Track::Band(End::Node(holding.node.0))).max(if is_fault {
                    last + PAUSE
                } else {
                    last
                })
            }
            Entry::Calls(at) => {
                let call = &chronicle.calls[at];
                (last + PAUSE)
                    .max(self.free_from(bars(call)) + OVERHANG)
                    .max(self.free_from(captions(call)))
            }
            Entry::Returns(at) => {
                let call = &chronicle.calls[at];
                let start = self.columns.get(call.span.start).map_or(last, |it| it.x);
                let slots = labels.slots_width(call.quorum.as_ref().map_or(0, |it| it.needed));
                (last + STEP)
                    .max(start + labels.on_bar(call, usize::MAX).width() + slots - 2.0 * OVERHANG)
            }
            Entry::Appears(at) | Entry::Ends(at) if self.skips(labels, at) => last,
            Entry::Appears(at) => {
                let is_later = chronicle.passages[at].flight.sent_at
                    > chronicle.columns[self.columns.len() - 1].at;
                if is_later { last + STEP } else { last }
            }
            Entry::Ends(at) => {
                let passage = &chronicle.passages[at];
                let lane = end(passage.flight.envelope.to);
                let tail = self
                    .tails
                    .get(at)
                    .copied()
                    .unwrap_or_else(|| self.columns[passage.span.start].gap + STEP);
                let x = (tail + labels.slant())
                    .max(last + STEP)
                    .max(self.free_from(Track::Arrowheads(lane)));
                match passage.loss {
                    Some(_) => x
                        .max(self.least_x_of_cross(labels, passage, tail))
                        .max(self.free_from(Track::Notes(lane)) + CROSS),
                    None if labels.is_slow(passage) => {
                        x.max(tail + SLOW_SLANT).max(self.free_from(Track::Notes(lane)))
                    }
                    None => x.max(self.free_from(Track::Notes(lane))),
                }
            }
            Entry::Splits(_) => last + PAUSE,
            Entry::Heals => {
                (last + PAUSE).max(self.free_from(Track::Crosses) + width(SMALL, words::PARTITION))
            }
            Entry::Incident(..) => last,
        }
    }

    /// Messages that are lost together end almost above each other. Further apart, the longer arrow would run through
    /// the shorter one's cross.
    fn least_x_of_cross(&self, labels: Labels<'_>, passage: &Passage, tail: f64) -> f64 {
        let (chronicle, last) = (labels.chronicle, self.columns.len() - 1);
        let is_in_fan = |other: &Passage| {
            let [one, two] = [passage, other].map(|it| &it.flight.envelope);
            (other.span.start, other.loss, two.from) == (passage.span.start, passage.loss, one.from)
                && one.to != two.to
        };
        let mut entries = chronicle.columns[last].entries.iter();
        if passage.loss != Some(Loss::Partition)
            && entries
                .any(|it| matches!(it, Entry::Ends(at) if is_in_fan(&chronicle.passages[*at])))
        {
            return 0.0;
        }
        (tail + SLANT).max(self.columns[last].x + PAUSE).max(self.free_from(Track::Crosses))
    }

    fn least_x_of_note(&self, note: &Note) -> f64 {
        let lane = end(note.place);
        let arrowheads =
            if note.is_cause { self.free_from(Track::Arrowheads(lane)) - STEP } else { 0.0 };
        self.free_from(Track::Notes(lane)).max(arrowheads).max(1.0) - note.extent().0
    }

    /// A message that appears late, at `x`, was sent in an earlier column or in the gap after one.
    fn add_tail(&mut self, labels: Labels<'_>, passage: &Passage, x: f64) {
        let start = passage.span.start;
        let is_in_gap = passage.flight.event >= labels.chronicle.columns[start].events.end;
        self.tails.push(match &mut self.columns[start..] {
            [] => x,
            [first, ..] if !is_in_gap => first.x,
            [last] => {
                last.gap = last.x.max(x - labels.slant());
                last.gap
            }
            [first, ..] => first.gap,
        });
    }

    fn occupy(&mut self, labels: Labels<'_>, column: &Column, x: f64) {
        let chronicle = labels.chronicle;
        for entry in &column.entries {
            match *entry {
                Entry::Holds(at) => {
                    let holding = &chronicle.holdings[at];
                    self.take(
                        Track::Band(End::Node(holding.node.0)),
                        x + labels.band_width(holding),
                    );
                }
                Entry::Calls(at) => {
                    let call = &chronicle.calls[at];
                    self.take(
                        bars(call),
                        x + labels.on_bar(call, 0).width()
                            + labels.slots_width(if self.excerpt.is_some() { 1 } else { 3 }),
                    );
                }
                Entry::Returns(at) if self.excerpt.is_some() => {
                    let call = &chronicle.calls[at];
                    let start = self.columns.get(call.span.start).map_or(x, |it| it.x);
                    let caption = labels.caption(call, usize::MAX, false);
                    self.take(captions(call), start + caption_width(&caption) + PADDING);
                    self.take(bars(call), x + OVERHANG);
                }
                Entry::Returns(at) => {
                    let call = &chronicle.calls[at];
                    let may_be_lost = call.written.is_some() && labels.has_timestamps();
                    let loss = if may_be_lost { Label::plain(words::LOST[0]).width() } else { 0.0 };
                    self.take(
                        bars(call),
                        x + OVERHANG + labels.result(call).width().max(loss + 1.0),
                    );
                }
                Entry::Appears(at) => self.add_tail(labels, &chronicle.passages[at], x),
                Entry::Ends(at) if self.skips(labels, at) => {}
                Entry::Ends(at) => {
                    let passage = &chronicle.passages[at];
                    self.take(Track::Arrowheads(end(passage.flight.envelope.to)), x + PAUSE);
                    if passage.loss == Some(Loss::Partition) {
                        // Its cross is on a line, which may run beside the sender.
                        let notes = Track::Notes(end(passage.flight.envelope.from));
                        self.take(notes, self.free_from(notes).max(x + CROSS + 2.0));
                    }
                    if passage.loss.is_some() {
                        self.take(Track::Crosses, x + 2.0 * CROSS + 2.0);
                        self.take(Track::Notes(end(passage.flight.envelope.to)), x + CROSS + 2.0);
                    }
                }
                Entry::Splits(_) => self.take(Track::Crosses, x + 2.0 * CROSS),
                Entry::Heals | Entry::Incident(..) => {}
            }
        }
        for note in labels.notes(column).iter().filter(|it| it.takes_room) {
            self.take(Track::Notes(end(note.place)), x + note.extent().1 + PADDING);
        }
    }
}
