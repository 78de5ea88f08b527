//! Compares the shop's stale rate with the WARS model of [`crate::lab::pbs`].
//!
//! The model has one write and one read, and the client's own messages take no time. Here all carts live on
//! A, B and C, and last-write-wins lets any of the four nodes coordinate. A coordinator reaches its own copy
//! at once, so those legs are zero. Nothing repairs or times out, and visits to one cart rarely overlap.

use super::{file, play, shop};
use crate::lab::pbs::{LatencyFit, Legs, Runners};
use crate::sim::random::{Stream, StreamPurpose};

const MEAN_NS: u64 = 10_000_000;
const RACES: u64 = 40_000;

/// Runs the shop for `seconds`, and returns the number of stale reloads and the number of all reloads.
fn measured((r, w, pause_ms): (u16, u16, u64), seconds: u64) -> (u64, u64) {
    let cluster = format!(
        r#""nodes": 4, "quorum": {{"n": 3, "r": {r}, "w": {w}}}, "preference": {{"*": ["A", "B", "C"]}},
        "quorum_mode": "strict", "versioning": "last-write-wins", "read_repair": "none",
        "replica_timeout": "10s", "request_timeout": "10s""#
    );
    let network = r#""latency": {"exponential": {"min": "0ms", "mean": "10ms"}},
        "client_latency": {"fixed": "0ms"}"#;
    let steps = format!(
        r#"{{"traffic": {{"visits_per_second": 100, "keys": 4000, "pause": "{pause_ms}ms"}}}},
        {{"advance": "{seconds}s"}}"#
    );
    let totals = shop(&play(&file(1, &cluster, network, &steps))).totals();
    (totals.stale.into(), totals.reloads.into())
}

/// Returns how many of [`RACES`] reads the latency model predicts to be stale, for this R, W and pause after the write.
fn predicted((r, w, pause_ms): (u16, u16, u64)) -> u64 {
    let (fit, mut stream) =
        (LatencyFit::exponential(MEAN_NS), Stream::new(7, StreamPurpose::Tokens));
    let mut is_stale = || {
        let coordinators = [stream.below(4), stream.below(4)];
        let legs = (0..3).map(|replica| {
            let mut leg = |request: usize| {
                let bits = stream.next_u128();
                if coordinators[request] == replica {
                    0
                } else {
                    fit.draw(bits as u64, (bits >> 64) as u64)
                }
            };
            Legs {
                write_ns: leg(0),
                acknowledgement_ns: leg(0),
                read_ns: leg(1),
                response_ns: leg(1),
            }
        });
        let race = Runners::new(legs.collect()).race(r, w).expect("a possible quorum");
        race.stale_for_ns > pause_ms * 1_000_000
    };
    (0..RACES).filter(|_| is_stale()).count() as u64
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn the_stale_rate_matches_the_wars_model() {
    for setting in [(1, 1, 0), (1, 1, 10), (1, 2, 0), (2, 1, 0), (2, 2, 0)] {
        let ((stale, reloads), races) = (measured(setting, 15), predicted(setting));
        let expected = reloads * races / RACES;
        // Three standard deviations of a binomial count.
        let error = (9 * expected * (RACES - races) / RACES).isqrt();
        println!("{setting:?}: {stale} of {reloads} stale, expected {expected} within {error}");
        assert!(stale.abs_diff(expected) <= error, "{setting:?}: {stale}, not about {expected}");
    }
}
