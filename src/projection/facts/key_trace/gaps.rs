//! Puts a break in the diagram's time axis for each wait, and for any other long gap.

use super::{Entry, Reader};
use crate::text::page::sequence::remarks as words;
use crate::time::{SimDuration, SimTime};

/// The shortest gap that gets a break in the time axis. It's longer than any time-out, and than a cluster usually takes
/// to recover.
const LONG: SimDuration = SimDuration::from_s(60);

#[derive(Debug, Default)]
pub(super) struct Gaps {
    /// How far the diagram's columns and time-axis breaks have been drawn, in simulated time.
    drawn_until: SimTime,
    wait: Option<Wait>,
}

#[derive(Clone, Copy, Debug)]
struct Wait {
    length: SimDuration,
    is_drawn: bool,
}

impl Gaps {
    pub(super) const fn is_waiting(&self) -> bool {
        self.wait.is_some()
    }
}

/// Rounds to whole days, hours or minutes, since the events around a gap blur its length.
fn rounded(passed: SimDuration) -> SimDuration {
    let seconds = passed.as_us() / 1_000_000;
    let is_near = |unit: &u64| {
        let count = (seconds + unit / 2) / unit;
        20 * seconds.abs_diff(count * unit) <= seconds
    };
    let unit = [86_400, 3_600, 60].into_iter().find(is_near).unwrap_or(1);
    SimDuration::from_s((seconds + unit / 2) / unit * unit)
}

impl Reader {
    /// Puts a break in the time axis before the current column, if a long time has passed.
    pub(super) fn mark_gap(&mut self) {
        let passed = self.column.at.since(self.gaps.drawn_until);
        self.gaps.drawn_until = self.column.at;
        let length = match &mut self.gaps.wait {
            _ if passed < LONG => return,
            Some(Wait { is_drawn: true, .. }) => return,
            Some(Wait { length, is_drawn }) => {
                *is_drawn = true;
                *length
            }
            None if self.key_trace.columns.len() == 1 => return,
            None => rounded(passed),
        };
        self.column.entries.insert(0, Entry::Gap(length));
    }

    pub(super) fn begin_wait(&mut self, length: SimDuration) {
        self.mark_gap();
        self.gaps.wait = Some(Wait { length, is_drawn: false });
    }

    pub(super) fn end_wait(&mut self, passed: SimDuration) {
        self.gaps.drawn_until = self.column.at;
        match self.gaps.wait.take() {
            Some(Wait { is_drawn: false, .. }) => self.column.entries.insert(0, Entry::Gap(passed)),
            Some(Wait { length, .. }) if passed < length => {
                self.remark(words::wait_cut_short(passed));
            }
            _ => {}
        }
    }
}
