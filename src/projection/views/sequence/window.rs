//! Picks the scale, and the part of the diagram that is in view.

use super::labels::Labels;
use super::spacing::Spacing;
use crate::projection::cast::TEXT;
use crate::projection::facts::chronicle::{Chronicle, Entry, Span};
use crate::projection::layout::{LETTERS_LEAST, Layout, MARGIN};
use crate::scene::NodeState;
use std::ops::Range;

/// Text grows on a stage that is larger than this, which holds about four requests on six lanes.
const USUAL_STAGE: (f64, f64) = (900.0, 360.0);
const SCALE_MAX: f64 = 1.6;
/// How much an export may widen a short story.
const STRETCH_MAX: f64 = 1.8;
/// The stage that an excerpt fills at the usual scale, and how much it may be widened.
const EXCERPT_STAGE: (f64, f64) = (480.0, 340.0);
const EXCERPT_STRETCH_MAX: f64 = 3.0;
/// The width that an excerpt plans for its margins, and for each request.
const PLANNED: (f64, f64) = (65.0, 95.0);

pub(super) struct Window<'a> {
    spacing: &'a Spacing,
    /// Those that have happened, without the ones that an export or an excerpt leaves out.
    pub columns: Range<usize>,
    pub left: f64,
    pub right: f64,
    pub offset: f64,
    pub offset_max: f64,
    pub stretch: f64,
}

impl<'a> Window<'a> {
    /// The scale depends only on the stage, so playing on never changes it. A presenter's also fits the lanes.
    pub fn scrolled(
        layout: &mut Layout,
        spacing: &'a Spacing,
        past: usize,
        left: f64,
        offset: Option<i32>,
    ) -> Self {
        layout.scale = if layout.presents {
            layout.least_letters / TEXT
        } else {
            scale_for(layout, USUAL_STAGE)
        };
        let right = layout.unscaled(layout.size.width) - MARGIN;
        let now = spacing.columns[past - 1];
        let offset_max = (now.horizon - (right - left)).min(now.x).max(0.0);
        let offset = offset.map_or(offset_max, |it| layout.unscaled(it).clamp(0.0, offset_max));
        Self { spacing, columns: 0..past, left, right, offset, offset_max, stretch: 1.0 }
    }

    /// Spreads a step's requests over the stage. It counts those to come, so that the picture rarely has to shrink.
    pub fn of_excerpt(
        layout: &mut Layout,
        labels: Labels<'_>,
        spacing: &'a Spacing,
        columns: Range<usize>,
        left: f64,
    ) -> Self {
        let least = layout.least_letters.max(LETTERS_LEAST) / TEXT;
        layout.scale = growth(layout, EXCERPT_STAGE).min(SCALE_MAX).max(least);
        let right = layout.unscaled(layout.size.width) - MARGIN;
        let (room, extras) = (right - left, labels.moment.extras);
        let calls = labels.chronicle.calls.iter().filter(|it| columns.contains(&it.span.start));
        let requests = (calls.count() + extras.focus.upcoming_requests().count()).max(1);
        let planned = room / (PLANNED.0 + PLANNED.1 * requests as f64);
        // Labels keep their width.
        let fitting =
            spacing.columns[columns.clone()].iter().map(|it| (room - it.reach + it.x) / it.x);
        let stretch = fitting.fold(planned, f64::min).clamp(1.0, EXCERPT_STRETCH_MAX);
        let now = spacing.columns[columns.end - 1];
        let offset_max = (now.reach - room).min(now.x).max(0.0);
        let offset = extras
            .sequence
            .offset
            .map_or(offset_max, |it| layout.unscaled(it).clamp(0.0, offset_max));
        Self { spacing, columns, left, right, offset, offset_max, stretch }
    }

    /// Fills a slide with as many whole requests as it holds. A series fills page after page, at one scale.
    pub fn of_last_requests(
        layout: &mut Layout,
        labels: Labels<'_>,
        spacing: &'a Spacing,
        past: usize,
        (left, height): (f64, f64),
    ) -> Self {
        let room = |layout: &Layout| layout.unscaled(layout.size.width) - MARGIN - left;
        let (columns, most) = (&labels.chronicle.columns, room(layout));
        let (earliest, end) = match labels.moment.extras.sequence.series_start {
            Some(start) => (columns.partition_point(|it| it.events.end <= start), columns.len()),
            None => (past, past),
        };
        let mut page = Page::ending_at(end, labels, spacing, most);
        let (mut shown, mut width) = (page, page.width);
        while page.first >= earliest.max(1) {
            let has_past = past <= page.first;
            page = Page::ending_at(page.first, labels, spacing, most);
            width = width.max(page.width);
            if has_past {
                shown = page;
            }
        }
        // A request that is wider than the slide scrolls.
        let least_offset = spacing.columns[past - 1].reach - most;
        let (first, offset) = if shown.offset < least_offset {
            (0, least_offset)
        } else {
            (shown.first, shown.offset)
        };
        layout.scale = scale_for(layout, (left + width + MARGIN, height));
        let stretch = (room(layout) / width).clamp(1.0, STRETCH_MAX);
        let right = left + room(layout);
        Self { spacing, columns: first..past, left, right, offset, offset_max: offset, stretch }
    }

    /// Returns the columns that a single slide shows. They don't depend on its lanes.
    pub fn still(
        layout: &Layout,
        labels: Labels<'_>,
        spacing: &'a Spacing,
        past: usize,
        left: f64,
    ) -> Range<usize> {
        let room = (left, USUAL_STAGE.1);
        Self::of_last_requests(&mut layout.clone(), labels, spacing, past, room).visible().start
            ..past
    }

    fn placed(&self, x: f64) -> f64 {
        self.left + (x - self.offset) * self.stretch
    }

    pub fn x(&self, column: usize) -> f64 {
        if column < self.columns.start { 0.0 } else { self.placed(self.spacing.columns[column].x) }
    }

    pub fn now(&self) -> f64 {
        self.x(self.columns.end - 1)
    }

    pub fn tail(&self, passage: usize, span: Span) -> f64 {
        if span.start < self.columns.start { 0.0 } else { self.placed(self.spacing.tails[passage]) }
    }

    /// Returns the column in which something ended, if that has happened.
    pub fn end_of(&self, span: Span) -> Option<usize> {
        span.end.filter(|end| *end < self.columns.end)
    }

    /// Returns the columns in view.
    pub fn visible(&self) -> Range<usize> {
        let places = &self.spacing.columns[..self.columns.end];
        let first = places.partition_point(|it| self.placed(it.x) < self.left);
        first.max(self.columns.start)..places.partition_point(|it| self.placed(it.x) <= self.right)
    }

    /// Returns the left and right of a span's visible part. What still lasts reaches the window's edge.
    pub fn clipped(&self, span: Span) -> (f64, f64) {
        let right = self.end_of(span).map_or(self.right, |end| self.x(end));
        (self.x(span.start).max(self.left), right.min(self.right))
    }
}

/// The columns that share a slide.
#[derive(Clone, Copy)]
struct Page {
    first: usize,
    offset: f64,
    width: f64,
}

impl Page {
    /// Takes as many whole requests before column `end` as fit, and at least one.
    fn ending_at(end: usize, labels: Labels<'_>, spacing: &Spacing, room: f64) -> Self {
        let reach = spacing.columns[end - 1].reach;
        // The bands that come in from the left need room for their labels.
        let offset_of = |first: usize| {
            let entering =
                labels.chronicle.holdings.iter().filter(|it| {
                    it.span.start < first && it.span.end.is_none_or(|last| last >= first)
                });
            let start = |last: Option<usize>| {
                last.filter(|it| *it < end).map_or(reach, |it| spacing.columns[it].x)
            };
            let starts = entering.map(|it| start(it.span.end) - labels.band_width(it));
            starts.fold(spacing.columns[first].x - 2.0 * MARGIN, f64::min).max(0.0)
        };
        let fits = |first: usize| {
            spacing.columns[first].x >= reach - room && offset_of(first) >= reach - room
        };
        let cuts = cuts(labels.chronicle, end);
        let first = cuts.iter().find(|it| fits(**it)).or(cuts.last()).map_or(0, |it| *it);
        let offset = offset_of(first);
        Self { first, offset, width: room.min(reach - offset) }
    }
}

pub(super) fn overlaps(span: Span, columns: &Range<usize>) -> bool {
    span.start < columns.end && span.end.is_none_or(|end| end >= columns.start)
}

fn growth(layout: &Layout, (width, height): (f64, f64)) -> f64 {
    (f64::from(layout.size.width) / width).min(f64::from(layout.size.height) / height) / 10.0
}

fn scale_for(layout: &Layout, usual: (f64, f64)) -> f64 {
    growth(layout, usual).clamp(1.0, SCALE_MAX).max(layout.least_letters / TEXT)
}

/// Lists the columns at which a picture may begin: a request or a fault, while no client waits.
fn cuts(chronicle: &Chronicle, past: usize) -> Vec<usize> {
    let (mut cuts, mut waiting) = (vec![0], 0);
    for (at, column) in chronicle.columns[..past].iter().enumerate() {
        for entry in &column.entries {
            let begins = match *entry {
                Entry::Holds(holding) => chronicle.holdings[holding].state != NodeState::Up,
                other => matches!(other, Entry::Calls(_) | Entry::Splits(_)),
            };
            if begins && waiting == 0 {
                cuts.push(at);
            }
            match entry {
                Entry::Calls(_) => waiting += 1,
                Entry::Returns(_) => waiting -= 1,
                _ => {}
            }
        }
    }
    cuts
}
