//! Probabilistically bounded staleness: how stale a partial-quorum read can be (Bailis, Venkataraman,
//! Franklin, Hellerstein and Stoica, VLDB 2012).
//!
//! With R + W <= N, a read may miss the last write, and an operator needs to know how often. This file has
//! the closed form, which assumes that quorums are uniformly random and a write reaches only W replicas. That
//! gives a bound, because real writes go on to all N. How fast they do depends on latency: [`Race`] models
//! one write and one read (the paper's WARS model), and [`LatencyFit`] provides the paper's measured
//! distributions.
//!
//! All arithmetic uses integers. Probabilities are scaled by [`ONE`], and latencies are in nanoseconds.

use crate::checked::narrow;

mod latency;
mod wars;

pub use latency::LatencyFit;
pub use wars::{Legs, Runners};

/// Probability 1 in fixed point.
pub const ONE: u64 = 1_000_000_000_000_000_000;

/// Returns the probability that reading `r` of `n` replicas finds one of the last `k` versions, each written
/// to `w` replicas: `1 - (C(n - w, r) / C(n, r))^k`, scaled by [`ONE`].
///
/// The rounding error is below `n + k` units. Returns `None` if `r` or `w` exceeds `n`.
pub fn within_versions(n: u16, r: u16, w: u16, k: u16) -> Option<u64> {
    if r > n || w > n {
        return None;
    }
    let missed = missed_one(n, r, w);
    let power = (0..k).fold(ONE, |power, _| product(power, missed));
    Some(ONE - power)
}

/// Returns `C(n - w, r) / C(n, r)`, the probability that the read and write quorums don't overlap, in fixed point with
/// `ONE` as 1. Multiplies ratios, because the binomials would overflow.
fn missed_one(n: u16, r: u16, w: u16) -> u64 {
    if r > n - w {
        return 0;
    }
    (0..r).fold(ONE, |missed, place| {
        let scaled = u128::from(missed) * u128::from(n - w - place);
        // The ratio is at most one, so the result fits in a `u64`.
        narrow(scaled / u128::from(n - place))
    })
}

fn product(a: u64, b: u64) -> u64 {
    // Both factors are at most one, so the product fits.
    narrow(u128::from(a) * u128::from(b) / u128::from(ONE))
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn a_quorum_larger_than_the_cluster_is_refused() {
        assert_eq!(within_versions(3, 4, 1, 1), None);
        assert_eq!(within_versions(3, 1, 4, 1), None);
        assert_eq!(within_versions(0, 0, 0, 1), Some(0));
    }

    proptest! {
        #[test]
        fn overlapping_quorums_never_miss(n in 1u16..60, r in 1u16..60, w in 1u16..60) {
            prop_assume!(r <= n && w <= n);
            let probability = within_versions(n, r, w, 1).unwrap();
            prop_assert_eq!(probability == ONE, r + w > n);
            prop_assert!(within_versions(n, r, w, 2).unwrap() >= probability);
        }
    }
}
