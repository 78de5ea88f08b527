//! An axis with one column per instant at which something happens.

use super::window::scaled;
use crate::checked::saturate;
use crate::time::{SimDuration, SimTime};

/// The distance between columns, in microseconds of folded time. Folded time is the timeline's axis, on which long idle
/// periods are shortened.
pub const COLUMN: u64 = 12_000;

#[derive(Clone, Copy, Debug)]
pub struct EventOrder<'a> {
    /// The times that get a column, strictly ascending and starting at zero.
    pub instants: &'a [SimTime],
    pub edge: SimTime,
}

impl EventOrder<'_> {
    /// Returns the end of the last column, in microseconds of folded time (the timeline's axis). That column holds the idle
    /// time up to the run's latest moment.
    pub fn end(&self) -> u64 {
        self.instants.len() as u64 * COLUMN
    }

    /// Returns a column's start and its duration in microseconds.
    fn column(&self, index: usize) -> (SimTime, u64) {
        let from = self.instants[index];
        let last = self.edge.max(from + SimDuration::from_us(COLUMN));
        (from, self.instants.get(index + 1).unwrap_or(&last).since(from).as_us())
    }

    pub fn place_of(&self, time: SimTime) -> u64 {
        let index = self.instants.partition_point(|at| *at <= time) - 1;
        let (from, length) = self.column(index);
        index as u64 * COLUMN + scaled(COLUMN, time.since(from).as_us(), length).min(COLUMN)
    }

    pub fn time_at(&self, place: u64) -> SimTime {
        let index = saturate::<usize>(place / COLUMN).min(self.instants.len() - 1);
        let (from, length) = self.column(index);
        let rest = COLUMN.saturating_sub(place - index as u64 * COLUMN);
        from + SimDuration::from_us(length - scaled(length, rest, COLUMN))
    }
}
