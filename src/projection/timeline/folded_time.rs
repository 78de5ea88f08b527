//! Folded time is the timeline's axis: simulated time with long idle periods compressed to a fixed length.

use super::event_order::EventOrder;
use crate::checked::narrow;
use crate::time::{SimDuration, SimTime};

/// Longer idle periods are compressed to this length.
pub const IDLE_SHOWN_MAX: SimDuration = SimDuration::from_ms(16);

/// A compressed idle period.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fold {
    pub from: SimTime,
    pub to: SimTime,
    /// Start in folded time, in microseconds.
    pub place: u64,
}

impl Fold {
    /// Appends a fold for an idle period, if it's long enough to need one.
    pub fn push(folds: &mut Vec<Self>, from: SimTime, to: SimTime) {
        folds.extend(Self::after(folds, from, to));
    }

    fn after(folds: &[Self], from: SimTime, to: SimTime) -> Option<Self> {
        let place = folds.last().map_or(from.as_us(), |last| last.place_of(from));
        (to.since(from) > IDLE_SHOWN_MAX).then_some(Self { from, to, place })
    }

    pub fn length(&self) -> SimDuration {
        self.to.since(self.from)
    }

    /// Returns the end in folded time.
    pub fn end(&self) -> u64 {
        self.place + IDLE_SHOWN_MAX.as_us()
    }

    /// Converts to folded time. Valid from the start of this fold to the start of the next.
    fn place_of(&self, time: SimTime) -> u64 {
        let (passed, length) = (time.since(self.from).as_us(), self.length().as_us());
        if passed >= length {
            return self.end().saturating_add(passed - length);
        }
        let place = u128::from(passed) * u128::from(IDLE_SHOWN_MAX.as_us()) / u128::from(length);
        self.place + narrow::<u64>(place)
    }

    /// Returns the earliest time that maps to `place`. Valid over the same range as `place_of`.
    fn time_at(&self, place: u64) -> SimTime {
        let (passed, shown) = (place.saturating_sub(self.place), IDLE_SHOWN_MAX.as_us());
        if passed >= shown {
            return self.to + SimDuration::from_us(passed - shown);
        }
        let time = u128::from(passed) * u128::from(self.length().as_us());
        let time = time.div_ceil(u128::from(shown));
        self.from + SimDuration::from_us(narrow(time))
    }
}

/// A two-way mapping between simulated time and folded time.
#[derive(Clone, Copy, Debug)]
pub struct FoldedTime<'a> {
    folds: &'a [Fold],
    /// The open fold at the live edge, if the run is idle.
    last: Option<Fold>,
    /// Where folded time stops advancing while the run is idle.
    stop: Option<u64>,
    /// Replaces the folds when events are spaced evenly.
    pub(super) order: Option<EventOrder<'a>>,
}

impl<'a> FoldedTime<'a> {
    /// Creates the mapping for a run ending at `edge`. If the run is idle, `idle_since` is the time of its
    /// last activity.
    pub fn new(folds: &'a [Fold], idle_since: Option<SimTime>, edge: SimTime) -> Self {
        let time = Self { folds, last: None, stop: None, order: None };
        let Some(since) = idle_since else { return time };
        let stop = time.place_of(since).saturating_add(IDLE_SHOWN_MAX.as_us());
        Self { folds, last: Fold::after(folds, since, edge), stop: Some(stop), order: None }
    }

    /// Creates a mapping that spaces `instants` evenly. They must ascend from zero.
    pub(crate) fn by_event(instants: &'a [SimTime], edge: SimTime) -> Self {
        let order = EventOrder { instants, edge };
        Self { folds: &[], last: None, stop: Some(order.end()), order: Some(order) }
    }

    /// Returns the upper bound of folded time, if the run is idle.
    pub fn stop(&self) -> Option<u64> {
        self.stop
    }

    /// Converts to folded time, in microseconds.
    pub fn place_of(&self, time: SimTime) -> u64 {
        if let Some(order) = &self.order {
            return order.place_of(time);
        }
        let fold = self.last_where(|fold| fold.from < time);
        let place = fold.map_or(time.as_us(), |fold| fold.place_of(time));
        place.min(self.stop.unwrap_or(u64::MAX))
    }

    /// Returns the earliest time that maps to `place`.
    pub fn time_at(&self, place: u64) -> SimTime {
        if let Some(order) = &self.order {
            return order.time_at(place);
        }
        let place = place.min(self.stop.unwrap_or(u64::MAX));
        let fold = self.last_where(|fold| fold.place < place);
        fold.map_or(SimTime(place), |fold| fold.time_at(place))
    }

    /// Returns the folds that overlap a range. The open fold at the live edge is returned separately.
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
        let mut folds = Vec::new();
        times.windows(2).for_each(|pair| Fold::push(&mut folds, pair[0], pair[1]));
        folds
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
                let time = FoldedTime::new(&folds, idle_since, edge);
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
            let time = FoldedTime::new(&folds, None, SimTime::ZERO);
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
            FoldedTime::new(&[], Some(since), SimTime(edge)).place_of(SimTime(at))
        };
        assert_eq!(place(5_000, 9_000), 9_000);
        assert_eq!(place(5_000, 900_000), 21_000);
        assert_eq!(place(900_000, 900_000), 21_000);
        assert_eq!(place(900_000, 1_900_000), 21_000);
    }
}
