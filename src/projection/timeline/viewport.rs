//! Maps the visible time range to x coordinates and computes the axis labels.

use super::window::{Stretch, scaled};
use super::{Fold, FoldedTime};
use crate::checked::{narrow, saturate};
use crate::depiction::{Bar, IdleGap, Knot, Tick, TimeScale};
use crate::projection::trace_index::{Activity, TraceIndex};
use crate::time::{SimDuration, SimTime};

/// The most folds (parts of the axis that aren't to scale) that are drawn. If there are more, they're hidden and the time
/// scale is sampled instead.
const FOLDS_SEEN_MAX: usize = 40;
/// The distance between samples of the time scale, in tenths of a pixel. The scale is sampled only if there are too many
/// folds (parts of the axis that aren't to scale) to draw.
const MEASURED_EVERY: usize = 40;
/// The width reserved for a tick's label, in tenths of a pixel.
const TICK_ROOM: i32 = 720;
/// The width reserved for an idle gap's label, in tenths of a pixel.
const GAP_ROOM: i32 = 860;
/// The width of a histogram bar, in tenths of a pixel.
pub const BAR_WIDTH: i32 = 30;

/// A time range drawn at a given width.
#[derive(Clone, Copy)]
pub struct Viewport<'a> {
    pub index: &'a TraceIndex,
    pub activity: &'a Activity,
    pub time: FoldedTime<'a>,
    pub stretch: Stretch,
    /// The drawn width, in tenths of a pixel.
    pub width: i32,
}

impl Viewport<'_> {
    /// Returns a time's x coordinate, which is negative before the left edge.
    pub fn x_of(&self, time: SimTime) -> i32 {
        self.x_of_place(self.time.start_of(time))
    }

    pub fn x_of_event(&self, at: SimTime, event: u32) -> i32 {
        self.x_of_place(self.time.after_events(event.saturating_add(1)).place_of(at))
    }

    /// Returns the x coordinates of the left and right edges of `other`, clamped to the part of the timeline that is drawn.
    pub fn span_of(&self, other: Stretch) -> (i32, i32) {
        let last = self.end().min(self.time.stop().unwrap_or(u64::MAX));
        let x = |place: u64| self.x_of_place(place.min(last));
        (x(other.from), x(other.from.saturating_add(other.length)))
    }

    fn x_of_place(&self, place: u64) -> i32 {
        let offset = i128::from(place) - i128::from(self.stretch.from);
        let x = offset * i128::from(self.width) / i128::from(self.stretch.length);
        let far = i32::MAX / 16;
        saturate::<i32>(x).clamp(-far, far)
    }

    /// Returns the earliest time at `x`.
    pub fn time_at(&self, x: i32) -> SimTime {
        let (x, width) = (u64::from(x.max(0).unsigned_abs()), u64::from(self.width.unsigned_abs()));
        self.time.time_at(self.stretch.from.saturating_add(scaled(self.stretch.length, x, width)))
    }

    /// Returns the first and last visible times.
    pub fn edges(&self) -> (SimTime, SimTime) {
        (self.time_at(0), self.time_at(self.width))
    }

    fn end(&self) -> u64 {
        self.stretch.from.saturating_add(self.stretch.length)
    }

    /// Returns the visible folds (the parts of the axis that aren't to scale), or `None` if there are too many to draw.
    fn folds(&self) -> Option<Vec<Fold>> {
        let (folds, last) = self.time.folds_between(self.stretch.from, self.end());
        (folds.len() <= FOLDS_SEEN_MAX).then(|| folds.iter().copied().chain(last).collect())
    }

    /// Returns the mapping between times and x coordinates. `playhead` is the current moment's position on the axis, with
    /// idle periods compressed. It's given only while that moment is among several steps at the same instant.
    pub fn scale(&self, playhead: Option<u64>) -> TimeScale {
        let places: Vec<u64> = match self.folds() {
            Some(folds) => {
                let ends = folds.iter().flat_map(|fold| [fold.place, fold.end()]);
                let ends = ends.chain(self.time.stop());
                let inside = ends.filter(|place| (self.stretch.from..self.end()).contains(place));
                [self.stretch.from].into_iter().chain(inside).chain([self.end()]).collect()
            }
            None => {
                let places = (0..=self.width).step_by(MEASURED_EVERY);
                let times = places.map(|x| self.time_at(x));
                let places = times.flat_map(|at| [self.time.start_of(at), self.time.end_of(at)]);
                places.map(|place| place.clamp(self.stretch.from, self.end())).collect()
            }
        };
        let knot = |place| Knot { at: self.time.time_at(place), x: self.x_of_place(place) };
        let stop = self.time.stop().unwrap_or(u64::MAX);
        let places = places.into_iter().map(|place| place.min(stop).max(self.stretch.from));
        TimeScale::with_steps(places.map(knot), playhead.map(knot))
    }

    /// Returns the idle gaps and the ticks up to `edge`, with no overlapping labels.
    pub fn axis(&self, edge: SimTime) -> (Vec<IdleGap>, Vec<Tick>) {
        let Some(folds) = self.folds() else { return (Vec::new(), self.even_ticks()) };
        let mut taken: Vec<(i32, i32)> = Vec::new();
        let mut has_room = |x: i32, room: i32| {
            let (left, right) = (x - room / 2, x + room / 2);
            let is_free = taken.iter().all(|(from, to)| right <= *from || *to <= left);
            let fits = is_free && left >= -room / 2 && right <= self.width + room / 3;
            if fits {
                taken.push((left, right));
            }
            fits
        };
        let gap = |fold: &Fold| {
            let x = (self.x_of_place(fold.place) + self.x_of_place(fold.end())) / 2;
            let is_inside = GAP_ROOM / 2 <= x && x <= self.width - GAP_ROOM / 2;
            IdleGap { x, length: fold.length(), has_label: is_inside && has_room(x, GAP_ROOM) }
        };
        let gaps = folds.iter().filter(|fold| fold.step.is_none()).map(gap).collect();
        let ticks = self.round_times(&folds, edge);
        let ticks = ticks.into_iter().map(|at| Tick { at, x: self.x_of(at) });
        // Skip labels that would be clipped.
        let ticks = ticks.filter(|tick| tick.x >= TICK_ROOM / 3 && has_room(tick.x, TICK_ROOM));
        (gaps, ticks.collect())
    }

    /// Returns round-numbered tick times, spaced so that their labels fit. Skips times inside `folds`, the parts of the
    /// axis that aren't to scale.
    fn round_times(&self, folds: &[Fold], edge: SimTime) -> Vec<SimTime> {
        let width = u64::from(self.width.max(1).unsigned_abs());
        let length = self.stretch.length / self.time.magnification;
        let step = round_step(scaled(length, u64::from(TICK_ROOM.unsigned_abs()), width));
        let (from, to) = self.edges();
        let begins = [from].into_iter().chain(folds.iter().map(|fold| fold.to));
        let ends = folds.iter().map(|fold| fold.from).chain([to.min(edge)]);
        let between = begins.zip(ends).flat_map(|(from, to)| {
            let first = from.as_us().div_ceil(step);
            (first..=to.as_us() / step).map(move |count| SimTime(count * step))
        });
        between.collect()
    }

    /// Returns evenly spaced ticks. They're used if the visible range has too many folds (parts of the axis that aren't to
    /// scale) to draw.
    fn even_ticks(&self) -> Vec<Tick> {
        let places =
            (TICK_ROOM..self.width - TICK_ROOM / 2).step_by(2 * TICK_ROOM.unsigned_abs() as usize);
        let mut ticks: Vec<Tick> = places.map(|x| Tick { at: self.time_at(x), x }).collect();
        ticks.dedup_by_key(|tick| tick.at);
        ticks
    }

    /// Counts the events in each `width`-wide bucket along the axis. Returns (x of the middle, count) for each non-empty
    /// bucket. `before` returns how many events happened before a given time.
    pub fn counts(&self, width: i32, before: impl Fn(SimTime) -> usize) -> Vec<(i32, usize)> {
        let width = width.max(BAR_WIDTH);
        let places = (0..self.width).step_by(width.unsigned_abs() as usize);
        let mut last = before(self.time_at(0));
        let counts = places.map(|x| {
            let next = before(self.time_at(x + width) + SimDuration::from_us(1)).max(last);
            let count = next - last;
            last = next;
            (x + width / 2, count)
        });
        counts.filter(|(_, count)| *count > 0).collect()
    }
}

/// Converts counts to bars on a log scale, relative to `highest`.
pub fn bars(counts: &[(i32, usize)], highest: usize) -> Vec<Bar> {
    let doublings = |count: usize| 1 + narrow::<i32>(count.max(1).ilog2());
    let highest = doublings(highest);
    counts
        .iter()
        .map(|(x, count)| Bar { x: *x, height: doublings(*count) * 1_000 / highest })
        .collect()
}

/// Rounds a duration in microseconds up to 1, 2 or 5 times a power of ten, and to at least 1 ms.
fn round_step(least: u64) -> u64 {
    let mut power = 1_000;
    loop {
        if let Some(step) =
            [1, 2, 5].map(|times| power * times).into_iter().find(|step| *step >= least)
        {
            return step;
        }
        power = match power.checked_mul(10) {
            Some(next) if next < u64::MAX / 10 => next,
            _ => return u64::MAX / 2,
        };
    }
}
