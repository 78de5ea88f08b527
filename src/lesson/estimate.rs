//! Rounds counts and latencies to answers that a learner can guess.

use serde::{Deserialize, Serialize};
use std::fmt;

use crate::checked::{narrow, saturate};

/// A rounded count of keys or visits, or a rounded ratio.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Estimate {
    /// A count of exactly zero.
    None,
    /// An approximate fraction: `Share(1, 7)` is about one in seven.
    Share(u16, u16),
    /// About this multiple of a node's fair share.
    Times(u16),
    /// About this multiple of an earlier latency. Zero means less than half.
    AsLong(u16),
}

impl Estimate {
    /// Rounds the fraction `count / all` to a multiple of `1 / nodes`, such as 2 parts in 5.
    pub(super) fn share(count: usize, all: usize, nodes: usize) -> Self {
        match count {
            0 => Self::None,
            _ => Self::Share(parts(count, all, nodes), narrow::<u16>(nodes)),
        }
    }

    /// Returns `now_us` as a rounded multiple of the earlier latency `before_us`.
    pub(super) fn as_long(now_us: u64, before_us: u64) -> Self {
        let times = (2 * now_us + before_us) / (2 * before_us).max(1);
        Self::AsLong(saturate(times))
    }

    /// Returns a node's `load` as a multiple of its fair share, rounded to a whole number. The fair share is `all / nodes`.
    pub(super) fn times(load: usize, all: usize, nodes: usize) -> Self {
        match load {
            0 => Self::None,
            _ => Self::Times(parts(load, all, nodes)),
        }
    }
}

/// Returns `count * nodes / all`, rounded half up.
fn parts(count: usize, all: usize, nodes: usize) -> u16 {
    saturate((2 * count * nodes + all) / (2 * all.max(1)))
}

impl fmt::Display for Estimate {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::None => formatter.write_str("none"),
            Self::Share(0, _) => formatter.write_str("very few"),
            Self::Share(part, whole) if part == whole => formatter.write_str("all, or nearly all"),
            Self::Share(part, whole) => write!(formatter, "about {part} in {whole}"),
            Self::AsLong(0) => formatter.write_str("less than half as long"),
            Self::AsLong(1) => formatter.write_str("about as long"),
            Self::AsLong(2) => formatter.write_str("about twice as long"),
            Self::AsLong(times) => write!(formatter, "about {times} times as long"),
            Self::Times(1) => formatter.write_str("roughly the fair share"),
            Self::Times(times) => write!(formatter, "about {times} times the fair share"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Estimate;

    #[test]
    fn a_count_rounds_to_the_nearest_part_and_only_zero_is_none() {
        let shares = [0, 1, 21, 22, 64, 65, 257, 300].map(|count| Estimate::share(count, 300, 7));
        assert_eq!(shares[0], Estimate::None);
        assert_eq!(shares[1..], [0, 0, 1, 1, 2, 6, 7].map(|part| Estimate::Share(part, 7)));
        let loads = [50, 74, 75, 300].map(|load| Estimate::times(load, 300, 6));
        assert_eq!(loads, [1, 1, 2, 6].map(Estimate::Times));
        assert_eq!(Estimate::times(0, 0, 6), Estimate::None);
    }
}
