//! Folded time is the timeline's axis. It's simulated time with three changes: a long idle period is
//! compressed, a delivery that takes no time gets a step of its own, and a fast network is magnified.

use super::window::scaled;
use crate::checked::narrow;
use crate::time::{SimDuration, SimTime};

/// Longer idle periods are compressed to this length.
pub const IDLE_SHOWN_MAX: SimDuration = SimDuration::from_ms(16);
/// The room on the timeline's axis for a delivery that takes no simulated time, in microseconds. A fast network is
/// magnified until its slowest message is roughly this long too.
const STEP: u64 = 8_000;
const MAGNIFICATION_MAX: u64 = 1_024;

/// A part of the axis that isn't to scale: a compressed idle period, or a step (the room given to a delivery that takes
/// no time).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fold {
    pub from: SimTime,
    pub to: SimTime,
    /// Where the fold starts on the timeline's axis, in microseconds.
    pub place: u64,
    /// The trace event that ends the fold, if the fold makes room for a delivery that takes no time. `None` if it
    /// compresses an idle period.
    pub(super) step: Option<u32>,
}

impl Fold {
    /// Returns this fold with its position on the timeline's axis, given the earlier `folds`. Returns `None` for an idle
    /// period that needs no compression.
    fn after(self, folds: &[Self], magnification: u64) -> Option<Self> {
        let place = place_after(folds.last().copied(), self.from, magnification);
        let is_long = self.length().as_us().saturating_mul(magnification) > self.width();
        (is_long || self.step.is_some()).then_some(Self { place, ..self })
    }

    fn idle(from: SimTime, to: SimTime) -> Self {
        Self { from, to, place: 0, step: None }
    }

    pub fn length(&self) -> SimDuration {
        self.to.since(self.from)
    }

    fn width(&self) -> u64 {
        if self.step.is_some() { STEP } else { IDLE_SHOWN_MAX.as_us() }
    }

    /// Returns the position on the timeline's axis at which this fold ends.
    pub fn end(&self) -> u64 {
        self.place + self.width()
    }

    /// Returns the earliest time that maps to `place`. Valid from the start of this fold to the start of the next.
    fn time_at(&self, place: u64, magnification: u64) -> SimTime {
        if let Some(beyond) = place.checked_sub(self.end()) {
            return self.to + SimDuration::from_us(beyond.div_ceil(magnification));
        }
        let time = u128::from(place.saturating_sub(self.place)) * u128::from(self.length().as_us());
        self.from + SimDuration::from_us(narrow(time.div_ceil(u128::from(self.width()))))
    }
}

/// Converts `time` to a position on the timeline's axis, where idle periods are compressed. `fold` is the last fold that
/// has begun by `time`.
fn place_after(fold: Option<Fold>, time: SimTime, magnification: u64) -> u64 {
    let (place, since) = match fold {
        Some(fold) if time < fold.to => {
            let passed = time.since(fold.from).as_us();
            return fold.place + scaled(fold.width(), passed, fold.length().as_us());
        }
        Some(fold) => (fold.end(), fold.to),
        None => (0, SimTime::ZERO),
    };
    place.saturating_add(time.since(since).as_us().saturating_mul(magnification))
}

/// The folds of a run's timeline, kept up to date as the run grows. A fold is a part of the time axis that isn't to scale.
#[derive(Debug, Default)]
pub(crate) struct Folds {
    /// Every idle period, and every delivery that takes no time. Which of them become folds depends on the magnification.
    candidates: Vec<Fold>,
    placed: Vec<Fold>,
    /// The longest latency so far, in microseconds.
    slowest: u64,
}

impl Folds {
    pub fn add_idle(&mut self, from: SimTime, to: SimTime) {
        if from < to {
            self.add(Fold::idle(from, to));
        }
    }

    pub fn add_step(&mut self, at: SimTime, event: u32) {
        self.add(Fold { from: at, to: at, place: 0, step: Some(event) });
    }

    fn add(&mut self, fold: Fold) {
        self.candidates.push(fold);
        self.placed.extend(fold.after(&self.placed, self.magnification()));
    }

    pub fn note_latency(&mut self, latency: SimDuration) {
        let before = self.magnification();
        self.slowest = self.slowest.max(latency.as_us());
        if self.magnification() != before {
            self.placed.clear();
            std::mem::take(&mut self.candidates).into_iter().for_each(|fold| self.add(fold));
        }
    }

    /// Returns the factor by which a fast network's time is stretched. It's a power of two, so the scale rarely changes
    /// during a run.
    fn magnification(&self) -> u64 {
        if !(1..STEP / 2).contains(&self.slowest) {
            return 1;
        }
        (STEP / self.slowest).next_power_of_two().min(MAGNIFICATION_MAX)
    }

    /// Returns the mapping between simulated time and timeline positions that these folds define. The arguments are those
    /// of [`FoldedTime::new`].
    pub fn time(&self, idle_since: Option<SimTime>, edge: SimTime) -> FoldedTime<'_> {
        FoldedTime::new(&self.placed, self.magnification(), idle_since, edge)
    }
}

/// A two-way mapping between simulated time and folded time (positions on the timeline, where idle periods are compressed).
#[derive(Clone, Copy, Debug)]
pub struct FoldedTime<'a> {
    folds: &'a [Fold],
    /// The compressed idle period at the end of the run. `None` unless the run is still idle there.
    last: Option<Fold>,
    /// The position at which the timeline stops growing while the run is idle.
    stop: Option<u64>,
    pub(super) magnification: u64,
    /// The number of events before the playhead. If several instant deliveries share a time, it says which of them the
    /// playhead has passed.
    happened: u32,
}

impl<'a> FoldedTime<'a> {
    /// Creates the mapping for a run ending at `edge`. If the run is idle, `idle_since` is the time of its last activity.
    pub(super) fn new(
        folds: &'a [Fold],
        magnification: u64,
        idle_since: Option<SimTime>,
        edge: SimTime,
    ) -> Self {
        let time = Self { folds, last: None, stop: None, magnification, happened: u32::MAX };
        let Some(since) = idle_since else { return time };
        let stop = time.place_of(since).saturating_add(IDLE_SHOWN_MAX.as_us());
        Self { last: Fold::idle(since, edge).after(folds, magnification), stop: Some(stop), ..time }
    }

    /// Returns this mapping with the playhead placed after the trace's first `happened` events.
    pub(crate) fn after_events(self, happened: u32) -> Self {
        Self { happened, ..self }
    }

    /// Returns the timeline position at which the instant `time` starts. An instant can have a width, because deliveries
    /// that take no time get room on the timeline. The position is before all such deliveries at `time`.
    pub(crate) fn start_of(&self, time: SimTime) -> u64 {
        self.after_events(0).place_of(time)
    }

    /// Returns the timeline position at which the instant `time` ends. An instant can have a width, because deliveries that
    /// take no time get room on the timeline. The position is after all such deliveries at `time`.
    pub(crate) fn end_of(&self, time: SimTime) -> u64 {
        self.after_events(u32::MAX).place_of(time)
    }

    /// Returns the position at which the timeline stops growing while the run is idle. Returns `None` if the run isn't
    /// idle.
    pub fn stop(&self) -> Option<u64> {
        self.stop
    }

    /// Converts `time` to a position on the timeline, in microseconds. The two differ because the timeline compresses idle
    /// periods.
    pub fn place_of(&self, time: SimTime) -> u64 {
        let is_taken = |fold: &Fold| fold.step.is_some_and(|event| event < self.happened);
        let fold = self.last_where(|fold| fold.from < time || fold.from == time && is_taken(fold));
        place_after(fold, time, self.magnification).min(self.stop.unwrap_or(u64::MAX))
    }

    /// Returns the earliest time that maps to `place`.
    pub fn time_at(&self, place: u64) -> SimTime {
        let place = place.min(self.stop.unwrap_or(u64::MAX));
        let fold = self.last_where(|fold| fold.place < place);
        let unfolded = SimTime(place.div_ceil(self.magnification));
        fold.map_or(unfolded, |fold| fold.time_at(place, self.magnification))
    }

    /// Returns the finished folds that overlap the positions `from..to` on the timeline's axis. The second value is the
    /// unfinished fold at the end of an idle run, if it overlaps the range too.
    pub fn folds_between(&self, from: u64, to: u64) -> (&'a [Fold], Option<Fold>) {
        let first = self.folds.partition_point(|fold| fold.end() <= from);
        let next = self.folds.partition_point(|fold| fold.place < to).max(first);
        let is_between = |fold: &Fold| from < fold.end() && fold.place < to;
        (&self.folds[first..next], self.last.filter(is_between))
    }

    /// Returns the last matching fold. The predicate must hold for a prefix of the folds.
    fn last_where(&self, holds: impl Fn(&Fold) -> bool) -> Option<Fold> {
        if let Some(last) = self.last.filter(|last| holds(last)) {
            return Some(last);
        }
        let next = self.folds.partition_point(holds);
        next.checked_sub(1).and_then(|last| self.folds.get(last)).copied()
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use proptest::prelude::*;

    /// Generates ascending event times.
    fn happenings() -> impl Strategy<Value = Vec<SimTime>> {
        let pauses = prop_oneof![3 => 0_u64..20_000, 2 => 0_u64..5_000_000];
        prop::collection::vec(pauses, 1..20).prop_map(|pauses| {
            let mut now = SimTime::ZERO;
            let happens = pauses.into_iter().map(|pause| {
                now += SimDuration::from_us(pause);
                now
            });
            happens.collect()
        })
    }

    fn folds(times: &[SimTime]) -> Vec<Fold> {
        let mut folds = Folds::default();
        times.windows(2).for_each(|pair| folds.add_idle(pair[0], pair[1]));
        folds.placed
    }

    proptest! {
        #[test]
        fn folded_time_is_monotonic_and_round_trips(
            times in happenings(),
            rest in 0_u64..3_000_000,
            at in prop::array::uniform2(0_u64..60_000_000),
        ) {
            let folds = folds(&times);
            let since = times.last().copied();
            let edge = since.unwrap_or_default() + SimDuration::from_us(rest);
            for idle_since in [None, since] {
                let time = FoldedTime::new(&folds, 1, idle_since, edge);
                let [first, second] = at.map(SimTime);
                let (first, second) = (first.min(second), first.max(second));
                let (left, right) = (time.place_of(first), time.place_of(second));
                prop_assert!(left <= right);
                prop_assert!(right - left <= second.since(first).as_us() + 1);
                prop_assert_eq!(time.place_of(time.time_at(left)), left);
                prop_assert!(time.time_at(left) <= first);
            }
        }

        #[test]
        fn only_idle_periods_are_folded(times in happenings()) {
            let folds = folds(&times);
            let time = FoldedTime::new(&folds, 1, None, SimTime::ZERO);
            for pair in times.windows(2) {
                let length = pair[1].since(pair[0]);
                let drawn = time.place_of(pair[1]) - time.place_of(pair[0]);
                prop_assert_eq!(drawn, length.min(IDLE_SHOWN_MAX).as_us());
                prop_assert_eq!(time.time_at(time.place_of(pair[1])), pair[1]);
            }
        }
    }

    #[test]
    fn idle_time_at_the_live_edge_has_bounded_width() {
        let since = SimTime(5_000);
        let place = |edge: u64, at: u64| {
            FoldedTime::new(&[], 1, Some(since), SimTime(edge)).place_of(SimTime(at))
        };
        assert_eq!(place(5_000, 9_000), 9_000);
        assert_eq!(place(5_000, 900_000), 21_000);
        assert_eq!(place(900_000, 900_000), 21_000);
        assert_eq!(place(900_000, 1_900_000), 21_000);
    }
}
