//! What all parts of the diagram share while they're drawn. Texts come last, each on a fill of its own, so that no
//! arrow crosses one.

use super::context::DiagramContext;
use super::labels::{LARGE, Label, PADDING, SMALL, WORD_GAP, width};
use super::lanes::Lanes;
use super::window::{Window, overlaps};
use crate::depiction::{Anchor, Area, Drawing, HeldValue, Role, Sequence, Shape};
use crate::projection::facts::Facts;
use crate::projection::pieces::listing::clarified;
use crate::projection::views::sheet::{NOTE, Sheet, Slot, Style};
use crate::sort::Sorted;
use crate::text::page::{self, sequence as words};
use std::ops::Range;
use std::rc::Rc;

/// The height of the fill behind one line of text.
pub(super) const LINE: f64 = 15.0;

pub(super) struct Painter<'a> {
    pub context: DiagramContext<'a>,
    pub facts: &'a Facts,
    pub lanes: &'a Lanes,
    pub window: &'a Window<'a>,
    pub visible: Range<usize>,
    /// The bottom layer of the drawing. It has the lanes, and the bands that show which versions each node holds.
    pub ground: Sheet<'a>,
    pub arrows: Vec<Shape>,
    /// The top layer of the drawing, which has the requests' bars and the texts.
    pub top: Sheet<'a>,
    /// The areas that crosses and notes already cover between the lanes. A new note must avoid them.
    pub taken: Vec<Slot>,
    /// All values in view. A shortened value must keep whatever sets it apart from these.
    values: Vec<HeldValue>,
    shows_clocks: bool,
}

impl<'a> Painter<'a> {
    pub fn new(
        context: DiagramContext<'a>,
        facts: &'a Facts,
        lanes: &'a Lanes,
        window: &'a Window<'a>,
    ) -> Self {
        let DiagramContext { moment, key_trace, layout, .. } = context;
        let visible = window.visible();
        // A series shortens a value alike on every slide.
        let is_series = moment.extras.sequence.series_start.is_some();
        let compared = if is_series { 0..key_trace.columns.len() } else { visible.clone() };
        let holdings = key_trace.holdings.iter().filter(|it| overlaps(it.span, &compared));
        let versions = holdings.flat_map(|it| &it.versions);
        let mut writes = Vec::from_iter(versions.map(|it| (&it.version.value, it.version.origin)));
        writes.order();
        // Only their clocks tell two versions of the same value apart.
        let has_duplicates =
            writes.windows(2).any(|pair| pair[0].0 == pair[1].0 && pair[0].1 != pair[1].1);
        let mut values = Vec::from_iter(writes.into_iter().map(|(value, _)| value));
        let calls = key_trace.calls.iter().filter(|it| overlaps(it.span, &compared));
        values
            .extend(calls.filter_map(|it| moment.index.ledger.get(it.request.op)?.value.as_ref()));
        values.order();
        values.dedup();
        let has_siblings = key_trace.first_siblings.is_some_and(|it| it < window.columns.end)
            || moment.live.siblings().next().is_some();
        let has_skip = key_trace.calls.iter().any(|call| {
            let skip = moment.index.ledger.get(call.request.op).and_then(|it| it.skipped);
            skip.is_some_and(|it| it.event < moment.history.world().trace_length())
        });
        let has_compared = context.excerpt.is_none()
            && key_trace.first_comparison.is_some_and(|it| it < window.columns.end);
        let sheet = || Sheet::new(layout, layout.stage());
        Self {
            context,
            facts,
            lanes,
            window,
            visible,
            ground: sheet(),
            arrows: Vec::new(),
            top: sheet(),
            taken: Vec::new(),
            values: values.into_iter().map(|it| moment.live.bare(it)).collect(),
            shows_clocks: (has_siblings || has_duplicates || has_skip || has_compared)
                && !facts.avoids_terms,
        }
    }

    /// Returns `value` as text. If that is wider than `room`, lists the items that set it apart, and counts the rest.
    fn shortened(&self, value: &HeldValue, room: f64) -> String {
        let whole = page::held(value);
        if width(LARGE, &whole) <= room {
            return whole.into_owned();
        }
        let layout = self.context.layout;
        let (font, room) = (layout.font(LARGE.size, LARGE.weight), layout.units(room));
        let (listed, mut value) = (&value.items, value.clone());
        let peers = self
            .values
            .iter()
            .flat_map(|it| it.peers.iter().cloned().chain([(Rc::clone(&it.text), it.items.len())]));
        value.peers = peers.collect();
        value.items.reverse();
        value
            .items
            .order_by_key(|item| self.values.iter().filter(|it| it.items.contains(item)).count());
        let line = font.fitted_version(&value, room);
        // The items that have room keep the order that they have in every other view.
        let kept =
            value.items.iter().zip(line.split(", ")).take_while(|(a, b)| ***a == **b).count();
        value.items[..kept].order_by_key(|item| listed.iter().position(|it| it == item));
        let line = font.fitted_version(&value, room);
        clarified(&value, std::slice::from_ref(&line), &|it| font.width(it) <= room).unwrap_or(line)
    }

    pub fn small_print<'b>(
        &self,
        label: &'b Label,
    ) -> impl Iterator<Item = &'b String> + use<'a, 'b> {
        let clock = label.clock.as_ref().filter(|_| self.shows_clocks);
        let stamp = label.stamp.as_ref().filter(|_| !self.facts.avoids_terms).map(|it| &it.0);
        [&label.custody, &label.source, &label.terms]
            .into_iter()
            .flatten()
            .chain(clock)
            .chain(stamp)
    }

    /// Writes a label at the start of `room`, on a background of `fill` if given. Skips any part that doesn't fit in
    /// `room`.
    pub fn write(&mut self, label: &Label, room: Slot, style: Style, fill: Option<Role>) {
        let value = label.value.as_ref().map(|it| self.shortened(it, label.value_width()));
        let text = format!("{}{}{}", label.before, value.unwrap_or_default(), label.after);
        let small = self.small_print(label).map(|it| (it, SMALL.hued(style.hue)));
        let line = Slot::around(room.middle(), room.width, LINE);
        let mut start = PADDING;
        for (text, style) in [(&text, style)].into_iter().chain(small) {
            let slot = line.column(start, width(style, text));
            if slot.right() > room.right() {
                return;
            }
            if let Some(role) = fill {
                self.top.boxed(slot.inset(-2.0, 0.0), 3.0, role, style.hue);
            }
            self.top.text(slot, Anchor::Start, style, &[text]);
            start += slot.width + WORD_GAP;
        }
    }

    /// Writes a note at the first of these heights that is free and in view. Returns false if none is.
    pub fn note(&mut self, text: &str, style: Style, left: f64, heights: &[f64]) -> bool {
        let slot =
            |y: &f64| Slot { left, top: y - LINE / 2.0, width: width(style, text), height: LINE };
        let is_free = |slot: &Slot| {
            self.window.left <= slot.left
                && slot.bottom() <= self.lanes.all.last().map_or(0.0, |it| it.bottom())
                && slot.right() <= self.window.right
                && !self.taken.iter().any(|it| it.meets(*slot))
        };
        let Some(slot) = heights.iter().map(slot).find(is_free) else { return false };
        self.top.boxed(slot.inset(-2.0, 0.0), 3.0, Role::Backing, style.hue);
        self.top.text(slot, Anchor::Start, style, &[text]);
        self.taken.push(slot);
        true
    }

    pub fn draw_notes(&mut self) {
        self.label_partitions();
        for at in self.visible.clone() {
            for note in self.context.notes(&self.context.key_trace.columns[at]) {
                let Some(lane) = self.lanes.get(note.place) else { continue };
                let apart = LINE / 2.0 + 2.0;
                let heights = [lane.top() - apart, lane.bottom() + apart];
                let mut left = self.window.x(at) + note.extent().0;
                if !note.takes_room {
                    left = left.min(self.window.right - width(SMALL, &note.text) - 1.0);
                }
                self.note(&note.text, SMALL, left, &heights);
            }
        }
        let first_call = self.context.key_trace.calls.first();
        if let [first, second, ..] = self.lanes.all[..]
            && first_call.is_none_or(|it| it.span.start >= self.window.columns.end)
        {
            let left = (self.window.left + self.window.right - width(NOTE, words::EMPTY)) / 2.0;
            self.note(words::EMPTY, NOTE, left, &[first.bottom().midpoint(second.top())]);
        }
    }

    /// Returns the positions of the diagram's visible window, lanes and columns, as a `Sequence` for the page to draw.
    pub fn frame(&self) -> Sequence {
        let (layout, window) = (self.context.layout, self.window);
        let columns =
            self.visible.start.saturating_sub(1)..window.columns.end.min(self.visible.end + 1);
        let column = |at: usize| {
            (self.context.key_trace.columns[at].events.start, layout.units(window.x(at)))
        };
        Sequence {
            window: Area {
                left: layout.units(window.left),
                width: layout.units(window.right - window.left),
                ..layout.stage()
            },
            offset: layout.units(window.offset * window.stretch),
            offset_max: layout.units(window.offset_max * window.stretch),
            zoom: layout.units(100.0 * window.stretch),
            hidden: self.hidden_requests(),
            lacking_width: window.lacking_width,
            rows: window.rows,
            lanes: self.lanes.all.iter().map(|it| (it.owner, layout.units(it.middle))).collect(),
            columns: columns.map(column).collect(),
            ..Sequence::default()
        }
    }

    pub fn finish(self, parts: &Sequence) -> Drawing {
        let moment = self.context.moment;
        let mut description = words::description(&moment.selection.key, &self.lane_names());
        if moment.extras.purpose.is_export() {
            description.extend(parts.story.iter().flat_map(|(_, text)| [" ", text]));
        }
        let below = self.ground.finish(String::new()).above.into_iter().chain(self.arrows);
        Drawing { below: below.collect(), ..self.top.finish(description) }
    }
}
