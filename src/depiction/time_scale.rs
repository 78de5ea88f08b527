//! Converts between times and x coordinates on the timeline.

use crate::checked::narrow;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// A time and its x coordinate, in tenths of a pixel from the left edge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Knot {
    pub at: SimTime,
    pub x: i32,
}

/// A monotonic, piecewise linear scale. Idle periods are compressed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimeScale {
    /// The (time, x) points that define the scale. Two of them have the same time if that instant's events are drawn side
    /// by side.
    knots: Rc<[Knot]>,
    /// The playhead's position, if it's within an instant whose events are drawn side by side.
    playhead: Option<Knot>,
}

impl TimeScale {
    pub(crate) fn with_steps(
        knots: impl IntoIterator<Item = Knot>,
        playhead: Option<Knot>,
    ) -> Self {
        Self { knots: rising(knots, SimTime::le), playhead }
    }

    /// Returns true if the events of this instant are drawn side by side.
    pub(crate) fn has_steps(&self, time: SimTime) -> bool {
        let first = self.knots.partition_point(|knot| knot.at < time);
        self.knots.get(first + 1).is_some_and(|second| second.at == time)
    }

    /// Returns a time's x coordinate, clamped to the visible range.
    pub fn x_of(&self, time: SimTime) -> i32 {
        let end = self.end_of(time);
        self.playhead.filter(|knot| knot.at == time).map_or(end, |knot| knot.x.max(0).min(end))
    }

    /// Returns the x coordinate of `time`. If that instant's events are drawn side by side, returns the right end of them.
    pub(crate) fn end_of(&self, time: SimTime) -> i32 {
        match self.around(|knot| knot.at <= time) {
            (Some(left), Some(right)) => {
                let length = right.at.since(left.at).as_us();
                let passed = time.since(left.at).as_us();
                let offset = u128::from(left.x.abs_diff(right.x)) * u128::from(passed);
                left.x + narrow::<i32>(offset / u128::from(length))
            }
            (knot, other) => knot.or(other).map_or(0, |knot| knot.x),
        }
    }

    /// Returns the earliest time at `x`. This is the inverse of `x_of`.
    pub fn time_at(&self, x: i32) -> SimTime {
        match self.around(|knot| knot.x <= x) {
            (Some(left), Some(right)) => {
                let length = right.at.since(left.at).as_us();
                let offset = u128::from(left.x.abs_diff(x)) * u128::from(length);
                let passed = offset.div_ceil(u128::from(left.x.abs_diff(right.x)));
                left.at + SimDuration::from_us(narrow(passed))
            }
            (knot, other) => knot.or(other).map_or(SimTime::ZERO, |knot| knot.at),
        }
    }

    /// Returns true if `time` is in the visible range.
    pub fn shows(&self, time: SimTime) -> bool {
        let edges = self.knots.first().zip(self.knots.last());
        edges.is_some_and(|(first, last)| first.at <= time && time <= last.at)
    }

    /// Returns the last knot (a time with its x coordinate) that satisfies `is_before`, and the knot after it.
    fn around(&self, is_before: impl Fn(&Knot) -> bool) -> (Option<Knot>, Option<Knot>) {
        let next = self.knots.partition_point(is_before);
        let last = next.checked_sub(1).and_then(|last| self.knots.get(last));
        (last.copied(), self.knots.get(next).copied())
    }
}

fn rising(
    knots: impl IntoIterator<Item = Knot>,
    precedes: fn(&SimTime, &SimTime) -> bool,
) -> Rc<[Knot]> {
    let mut rising: Vec<Knot> = Vec::new();
    for knot in knots {
        if rising.last().is_none_or(|last| precedes(&last.at, &knot.at) && last.x < knot.x) {
            rising.push(knot);
        }
    }
    rising.into()
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use proptest::prelude::*;

    /// Generates scales where every x maps to a distinct time.
    fn scales() -> impl Strategy<Value = TimeScale> {
        prop::collection::vec((1_i32..900, 0_u64..4_000_000), 1..12).prop_map(|steps| {
            let mut knot = Knot { at: SimTime(40), x: 0 };
            let mut knots = vec![knot];
            for (wide, more) in steps {
                let long = u64::from(wide.unsigned_abs()) + more;
                knot = Knot { at: knot.at + SimDuration::from_us(long), x: knot.x + wide };
                knots.push(knot);
            }
            TimeScale::with_steps(knots, None)
        })
    }

    proptest! {
        #[test]
        fn the_scale_is_monotonic(scale in scales(), times in prop::array::uniform2(0_u64..50_000_000)) {
            let [first, second] = times.map(SimTime);
            prop_assert_eq!(first <= second || scale.x_of(first) >= scale.x_of(second), true);
            prop_assert_eq!(second <= first || scale.x_of(first) <= scale.x_of(second), true);
        }

        #[test]
        fn x_round_trips_through_time(scale in scales(), x in 0_i32..9_000) {
            let last = scale.x_of(SimTime(u64::MAX));
            prop_assert_eq!(scale.x_of(scale.time_at(x)), x.min(last));
        }
    }

    #[test]
    fn out_of_range_values_are_clamped() {
        let knots = [(10, 0), (9, 5), (20, 100), (15, 200)];
        let scale = TimeScale::with_steps(knots.map(|(at, x)| Knot { at: SimTime(at), x }), None);
        assert_eq!([0, 10, 15, 20, 99].map(|us| scale.x_of(SimTime(us))), [0, 0, 50, 100, 100]);
        assert_eq!([-9, 0, 51, 100, 101].map(|x| scale.time_at(x).as_us()), [10, 10, 16, 20, 20]);
        assert!(scale.shows(SimTime(20)) && !scale.shows(SimTime(21)) && !scale.shows(SimTime(9)));
        assert_eq!(TimeScale::with_steps([], None).x_of(SimTime(7)), 0);
    }
}
