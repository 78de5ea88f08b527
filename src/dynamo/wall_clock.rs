//! A node's or a client's wall clock, which may be off (skew) and run at a wrong rate (drift).
//!
//! The offset is computed from the time, so a wait needs no events.

use crate::checked::saturate;
use crate::time::SimTime;

pub(crate) const DAY_US: i64 = 86_400_000_000;
/// One part per million, in microseconds a day.
pub(crate) const PPM: i64 = DAY_US / 1_000_000;
/// The largest drift, in microseconds a day. The limit ensures that even the slowest clock still moves forward.
pub(crate) const RATE_MAX: i64 = DAY_US / 2;

/// Converts a drift rate to parts per million, without its sign. Returns `None` if the result isn't a whole number. Also
/// returns `None` for a whole number of seconds a day.
pub(crate) fn whole_ppm(us_per_day: i64) -> Option<u64> {
    (us_per_day % PPM == 0 && us_per_day % 1_000_000 != 0)
        .then(|| (us_per_day / PPM).unsigned_abs())
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Drift {
    /// When the clock's offset or rate was last set.
    since: SimTime,
    /// The microseconds that the clock gains a day. Negative if it loses time.
    pub us_per_day: i64,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct WallClock {
    /// The clock's offset in microseconds, as of the last time that its offset or rate was set.
    pub skew_us: i64,
    pub drift: Drift,
}

impl WallClock {
    pub const fn drifts(self) -> bool {
        self.drift.us_per_day != 0
    }

    pub const fn is_correct(self) -> bool {
        self.skew_us == 0 && !self.drifts()
    }

    pub fn offset_us(self, now: SimTime) -> i64 {
        if !self.drifts() {
            return self.skew_us;
        }
        let gained =
            i128::from(now.since(self.drift.since).as_us()) * i128::from(self.drift.us_per_day);
        self.skew_us.saturating_add(saturate(gained / i128::from(DAY_US)))
    }

    /// Returns the offset to print. It's rounded to whole milliseconds if the clock drifts, because the last digits
    /// keep changing.
    pub fn rounded_offset_us(self, now: SimTime) -> i64 {
        let unit = if self.drifts() { 1_000 } else { 1 };
        self.offset_us(now).saturating_add(unit / 2).div_euclid(unit) * unit
    }

    /// Returns the time that the clock shows, in microseconds. It can be negative if the clock is behind.
    pub fn read_us(self, now: SimTime) -> i64 {
        saturate::<i64>(now.as_us()).saturating_add(self.offset_us(now))
    }

    /// Returns the first time at which the clock, as it's set now, shows `shown_us` or more.
    pub fn time_of(self, shown_us: i64) -> SimTime {
        let Drift { since, us_per_day } = self.drift;
        let ahead = i128::from(shown_us) - i128::from(self.read_us(since));
        if !self.drifts() || ahead <= 0 {
            return SimTime(saturate(shown_us.saturating_sub(self.skew_us)));
        }
        // The offset is rounded, so the exact quotient may be a few microseconds off.
        let about = ahead * i128::from(DAY_US) / i128::from(DAY_US + us_per_day);
        let near = |by: i128| SimTime(saturate(i128::from(since.as_us()) + (about + by).max(0)));
        (-2..2).map(near).find(|at| self.read_us(*at) >= shown_us).unwrap_or(near(2))
    }

    /// Sets the clock's offset in one jump, as NTP does when a clock is far off. The drift rate stays the same.
    pub const fn with_offset(self, now: SimTime, offset_us: i64) -> Self {
        Self { skew_us: offset_us, drift: Drift { since: now, ..self.drift } }
    }

    /// Changes the rate, and keeps the offset.
    pub fn with_rate(self, now: SimTime, us_per_day: i64) -> Self {
        let drift = Drift { since: now, us_per_day: us_per_day.clamp(-RATE_MAX, RATE_MAX) };
        Self { skew_us: self.offset_us(now), drift }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::random::{Stream, StreamPurpose};

    #[test]
    fn finds_the_first_time_at_which_a_clock_shows_a_reading() {
        let mut stream = Stream::new(1, StreamPurpose::Tokens);
        let mut within = |most: i64| stream.below(2 * most.unsigned_abs() + 1).cast_signed() - most;
        for most in [1, PPM, 4_000_000, RATE_MAX].repeat(2_000) {
            let since = SimTime(within(DAY_US).unsigned_abs());
            let rate = if within(2) == 0 { most * within(1) } else { within(most) };
            let clock =
                WallClock::default().with_offset(since, within(DAY_US)).with_rate(since, rate);
            let shown_us = clock.read_us(since) + 1 + within(30 * DAY_US).abs();
            let at = clock.time_of(shown_us);
            assert!(clock.read_us(at) >= shown_us, "{clock:?} {shown_us}");
            assert!(clock.read_us(SimTime(at.as_us() - 1)) < shown_us, "{clock:?} {shown_us}");
        }
    }
}
