//! Message latency distributions. All arithmetic uses integers, including the logarithm, because
//! floating-point `ln` gives different bits in browsers and native builds.

use super::random::Stream;
use crate::checked::{narrow, saturate};
use crate::time::SimDuration;
use std::fmt::{self, Display};

/// A distribution of message delays.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Latency {
    Fixed(SimDuration),
    /// Uniform between two inclusive bounds.
    Uniform(SimDuration, SimDuration),
    /// An exponential distribution, shifted by `min`.
    Exponential {
        min: SimDuration,
        /// The mean delay, including `min`.
        mean: SimDuration,
    },
    /// A weighted choice from a table.
    Table(DelayTable),
}

/// The distribution type, without its parameters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LatencyKind {
    Fixed,
    Uniform,
    Exponential,
    Table,
}

impl LatencyKind {
    /// The distributions defined by one or two durations.
    pub const PLAIN: [Self; 3] = [Self::Fixed, Self::Uniform, Self::Exponential];
}

impl Latency {
    /// Returns the type of this distribution.
    pub(crate) fn kind(&self) -> LatencyKind {
        match self {
            Self::Fixed(_) => LatencyKind::Fixed,
            Self::Uniform(..) => LatencyKind::Uniform,
            Self::Exponential { .. } => LatencyKind::Exponential,
            Self::Table(_) => LatencyKind::Table,
        }
    }

    /// Converts to another distribution with the same mean and, if possible, the same minimum. Converting to
    /// `Table` changes nothing.
    #[must_use]
    pub(crate) fn under(&self, kind: LatencyKind) -> Self {
        let (least, mean) = (self.least(), self.mean());
        match kind {
            LatencyKind::Fixed => Self::Fixed(mean),
            LatencyKind::Uniform => Self::Uniform(least, mean + (mean - least)),
            LatencyKind::Exponential => Self::Exponential { min: least, mean },
            LatencyKind::Table => self.clone(),
        }
    }

    /// Returns the distribution's parameters, smallest first. A table has none.
    pub fn bounds(&self) -> Vec<SimDuration> {
        match self {
            Self::Fixed(delay) => vec![*delay],
            Self::Uniform(low, high) => vec![*low, *high],
            Self::Exponential { min, mean } => vec![*min, *mean],
            Self::Table(_) => Vec::new(),
        }
    }

    /// Returns a copy with one parameter replaced, or `None` if it doesn't exist or would be out of order.
    pub fn with_bound(&self, place: usize, bound: SimDuration) -> Option<Self> {
        let mut bounds = self.bounds();
        *bounds.get_mut(place)? = bound;
        match (self, bounds.as_slice()) {
            (Self::Fixed(_), [delay]) => Some(Self::Fixed(*delay)),
            (Self::Uniform(..), [low, high]) if low <= high => Some(Self::Uniform(*low, *high)),
            (Self::Exponential { .. }, [min, mean]) if min <= mean => {
                Some(Self::Exponential { min: *min, mean: *mean })
            }
            _ => None,
        }
    }

    /// Returns the minimum delay.
    pub fn least(&self) -> SimDuration {
        match self {
            Self::Fixed(delay) => *delay,
            Self::Uniform(low, _) => *low,
            Self::Exponential { min, .. } => *min,
            Self::Table(table) => table.rows().map(|(delay, _)| delay).min().unwrap_or_default(),
        }
    }

    /// Returns the mean delay, rounded down to a microsecond.
    pub fn mean(&self) -> SimDuration {
        match self {
            Self::Fixed(delay) => *delay,
            Self::Uniform(low, high) => SimDuration::from_us(low.as_us().midpoint(high.as_us())),
            Self::Exponential { mean, .. } => *mean,
            Self::Table(table) => table.mean(),
        }
    }

    pub(crate) fn draw(&self, stream: &mut Stream) -> SimDuration {
        match self {
            Self::Fixed(delay) => *delay,
            Self::Uniform(low, high) => {
                let span = high.as_us().saturating_sub(low.as_us());
                SimDuration::from_us(low.as_us() + stream.below(span + 1))
            }
            Self::Exponential { min, mean } => {
                let beyond = u128::from(mean.as_us().saturating_sub(min.as_us()));
                let long = (beyond * u128::from(negative_ln(stream.next_u32()))) >> 32;
                *min + SimDuration::from_us(saturate(long))
            }
            Self::Table(table) => table.draw(stream),
        }
    }
}

impl Display for Latency {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Fixed(delay) => write!(formatter, "{delay}"),
            Self::Uniform(low, high) => write!(formatter, "{low}-{high}"),
            Self::Exponential { min, mean } => write!(formatter, "exponential:{min}:{mean}"),
            Self::Table(table) => {
                formatter.write_str("table")?;
                table.rows().try_for_each(|(delay, weight)| write!(formatter, ":{delay}x{weight}"))
            }
        }
    }
}

/// Weighted delays. Measured distributions have hundreds of rows, so the weights are cumulative and sampling
/// uses binary search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DelayTable {
    rows: Vec<(SimDuration, u64)>,
}

impl FromIterator<(SimDuration, u32)> for DelayTable {
    fn from_iter<T: IntoIterator<Item = (SimDuration, u32)>>(rows: T) -> Self {
        let mut total = 0;
        let rows = rows.into_iter().map(|(delay, weight)| {
            total += u64::from(weight);
            (delay, total)
        });
        Self { rows: rows.collect() }
    }
}

impl DelayTable {
    /// Returns the longest delay, regardless of weight.
    pub fn longest(&self) -> SimDuration {
        self.rows.iter().map(|(delay, _)| *delay).max().unwrap_or_default()
    }

    /// Returns each delay with its weight.
    pub fn rows(&self) -> impl Iterator<Item = (SimDuration, u64)> + '_ {
        let before = std::iter::once(0).chain(self.rows.iter().map(|(_, total)| *total));
        self.rows.iter().zip(before).map(|((delay, total), before)| (*delay, total - before))
    }

    fn mean(&self) -> SimDuration {
        let weighted =
            |(delay, weight): (SimDuration, u64)| u128::from(delay.as_us()) * u128::from(weight);
        let sum: u128 = self.rows().map(weighted).sum();
        let total = self.rows.last().map_or(1, |(_, total)| u128::from(*total).max(1));
        SimDuration::from_us(narrow(sum / total))
    }

    fn draw(&self, stream: &mut Stream) -> SimDuration {
        let total = self.rows.last().map_or(0, |(_, total)| *total);
        let drawn = stream.below(total);
        let row = self.rows.partition_point(|(_, upto)| *upto <= drawn);
        self.rows.get(row).map_or(SimDuration::ZERO, |(delay, _)| *delay)
    }
}

/// The natural logarithm of 2 in units of 2^-32.
const LN_2: u64 = 2_977_044_472;

/// Computes -ln((draw + 1/2) / 2^32) in units of 2^-32, using the squaring method for binary logarithms
/// (Knuth, volume 1, section 1.2.2, exercise 25). 24 fractional bits are enough for microseconds.
fn negative_ln(draw: u32) -> u64 {
    let value = (u64::from(draw) << 1) | 1;
    let whole = 63 - u64::from(value.leading_zeros());
    let mut fraction = 0_u64;
    let mut mantissa = u128::from(value) << (63 - whole);
    for bit in (8..32).rev() {
        mantissa = (mantissa * mantissa) >> 63;
        if mantissa >= 1 << 64 {
            mantissa >>= 1;
            fraction |= 1 << bit;
        }
    }
    let log2 = (whole << 32) | fraction;
    let below = (33_u64 << 32) - log2;
    narrow((u128::from(below) * u128::from(LN_2)) >> 32)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::random::StreamPurpose;

    #[test]
    fn the_integer_logarithm_agrees_with_the_real_one() {
        for draw in [0, 1, 2, 1_000, 1 << 20, 1 << 31, 3_000_000_000, u32::MAX] {
            let exact = -((f64::from(draw) + 0.5) / 4_294_967_296.0).ln();
            let ours = negative_ln(draw) as f64 / 4_294_967_296.0;
            assert!((exact - ours).abs() < 1e-6, "{draw}: {exact} {ours}");
        }
    }

    #[test]
    fn samples_match_bounds_and_means() {
        let ms = SimDuration::from_ms;
        let cases = [
            (Latency::Fixed(ms(7)), 7_000, 7_000, 7_000),
            (Latency::Uniform(ms(5), ms(15)), 5_000, 15_000, 10_000),
            (Latency::Exponential { min: ms(2), mean: ms(10) }, 2_000, u64::MAX, 10_000),
            (Latency::Table([(ms(1), 3), (ms(9), 1)].into_iter().collect()), 1_000, 9_000, 3_000),
        ];
        for (latency, least, most, mean) in cases {
            let mut stream = Stream::new(7, StreamPurpose::Link(1, 2));
            let draws: Vec<u64> = (0..20_000).map(|_| latency.draw(&mut stream).as_us()).collect();
            assert!(draws.iter().all(|draw| (least..=most).contains(draw)), "{latency:?}");
            let found = draws.iter().sum::<u64>() / 20_000;
            assert!(found.abs_diff(mean) * 50 <= mean, "{latency:?}: {found}");
        }
    }
}
