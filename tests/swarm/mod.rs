//! The swarm seeds in the regular test suite. Use `cargo xtask swarm` to run more.

mod causes;
mod contexts;
mod direct;
mod drift;
mod one_leader;
mod planted;
mod stale_reads;
mod sweep;
mod truth;
mod version_clocks;
mod waits;
mod why;

use super::snapshot;
use crate::effort;
use crate::lab::swarm::{self, Failure};
use crate::sim::summary::fingerprint;
use std::ops::Range;
use std::sync::atomic::{AtomicU64, Ordering};

/// The number of seeds in a thorough run. The environment variable `SWARM_SEEDS` overrides it.
const SEEDS: u64 = 2_000;
/// The number of seeds that are run with extra faults. They're numbered after the regular seeds, so a seed that happens to
/// get no extra fault doesn't repeat a regular run.
const FURTHER_SEEDS: u64 = 2_000;

/// The seeds with racks and data centers.
const DATA_CENTER_SEEDS: Range<u64> = 1_000_000_000..1_000_000_300;

/// The seeds for runs in which the nodes have limited capacity.
const CAPACITY_SEEDS: Range<u64> = 2_000_000_000..2_000_000_600;

/// Regression seeds for cases that occur a few times per million seeds.
#[rustfmt::skip]
const ONCE_BROKEN: [u64; 15] = [
    // A retried delete creates two versions, and the later one is never visible.
    343_343, 364_132, 546_456,
    // A delete times out during its read, or its write is refused after the read.
    523_665, 652_686, 673_447, 699_976,
    // A delete finds nothing, but its retry finds a value.
    675_377, 716_802, 692_212, 711_347, 946_650,
    // A delete times out without a version, after reads that missed what it would have replaced.
    134,
    // A node joins and leaves before any other node learns of it.
    747_156, 997_103,
];

#[test]
fn seeds_that_once_broke_a_promise_keep_it() {
    let failures: Vec<String> = ONCE_BROKEN
        .into_iter()
        .filter_map(|seed| swarm::run(seed).err())
        .map(|failure| failure.to_string())
        .collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn seeds_with_further_trouble_that_once_failed_pass() {
    // N changes during a read (two seeds), or while no node serves. A dead sole replica is replaced. One
    // request is coordinated many times. A write expires before a new leader creates it again. PR changes
    // during a read. A copy moves under a larger N than its write and its read had.
    for seed in [32_217, 48_983, 5_028_983, 5_049_691, 5_073_200, 5_073_501, 5_077_316, 7_082_119] {
        hold(seed..seed + 1, swarm::run_further);
    }
}

#[test]
fn seeds_in_which_a_ring_cannot_spread_pass() {
    // The only node with the newest ring has left and is down. A replaced node restarts and knows no peer.
    for seed in [7_054_321, 7_093_472] {
        hold(seed..seed + 1, swarm::run_further);
    }
}

#[test]
fn rare_seeds_with_data_centers_pass() {
    // Two reads restart with a node that has just joined. A retried write meets its own expired value. The
    // replica that should send the full copy is cut off.
    for seed in [1_000_016_318, 1_000_023_823, 1_000_004_909, 1_000_025_849] {
        hold(seed..seed + 1, swarm::run_further);
    }
}

#[test]
fn a_queued_log_entry_does_not_outlive_a_rebuild() {
    for seed in [2_000_001_441, 2_000_009_331, 2_000_019_409] {
        hold(seed..seed + 1, swarm::run_further);
    }
}

#[test]
fn rare_seeds_with_paxos_pass() {
    // A proposal arrives after a higher one from the same coordinator. A commit at ANY meets a new ring. A
    // retried condition fails on a stale value. Dozens of rivals overtake each other.
    for seed in [3_000_000_385, 5_000_000_412, 5_000_001_489, 5_000_004_314] {
        hold(seed..seed + 1, swarm::run_further);
    }
}

#[test]
fn every_seed_keeps_every_promise() {
    hold(0..how_many(SEEDS), swarm::run);
}

#[test]
fn every_seed_with_further_trouble_keeps_every_promise() {
    let seeds = how_many(FURTHER_SEEDS);
    hold(SEEDS..SEEDS + seeds, swarm::run_further);
}

#[test]
fn every_seed_with_capacities_keeps_every_promise() {
    let Range { start, end } = CAPACITY_SEEDS;
    hold(start..start + how_many(end - start), swarm::run_further);
}

#[test]
fn every_seed_with_data_centers_keeps_every_promise() {
    let Range { start, end } = DATA_CENTER_SEEDS;
    hold(start..start + how_many(end - start), swarm::run_further);
}

#[test]
fn every_history_of_conditional_puts_is_linearizable() {
    hold(3_000_000_000..3_000_000_000 + how_many(1_000), swarm::run);
}

#[test]
fn every_seed_with_sets_and_counters_keeps_every_promise() {
    hold(4_000_000_000..4_000_000_000 + how_many(600), swarm::run_further);
}

#[test]
fn every_seed_that_mixes_features_keeps_every_promise() {
    hold(5_000_000_000..5_000_000_000 + how_many(2_000), swarm::run_further);
}

/// Compares the first seeds' traces with stored fingerprints, ten seeds to a line. A seed must give the same run on every
/// machine, so that a failure on one can be replayed on another.
#[test]
fn a_seed_is_the_same_run_everywhere() {
    let line = |number: u64| {
        let seeds = number * 10..(number + 1) * 10;
        let mut events = Vec::new();
        for seed in seeds.clone() {
            events.extend_from_slice(swarm::trace_of(seed, false).events());
        }
        format!("{seeds:?} {} {:016x}\n", events.len(), fingerprint(&events))
    };
    if effort::is_small() && !snapshot::Kind::Data.is_updating() {
        return assert_eq!(include_str!("seeds.txt").lines().next(), line(0).lines().next());
    }
    let computed: String = (0..32).map(line).collect();
    snapshot::file(snapshot::Kind::Data, "swarm/seeds.txt", &computed);
}

/// Returns how many of a test's `all` seeds to run. The environment variable `SWARM_SEEDS` overrides the default.
fn how_many(all: u64) -> u64 {
    let asked = std::env::var("SWARM_SEEDS").ok();
    let usual = all.div_ceil(effort::small_or(300, effort::stride() as u64));
    asked.map_or(usual, |asked| asked.parse().expect("a count of seeds"))
}

/// Calls `run` for each of `seeds`, in parallel on all cores, and asserts that none fails.
fn hold(seeds: Range<u64>, run: fn(u64) -> Result<u64, Box<Failure>>) {
    let next = AtomicU64::new(seeds.start);
    let work = || {
        let mut failures = Vec::new();
        loop {
            let seed = next.fetch_add(1, Ordering::Relaxed);
            if seed >= seeds.end {
                return failures;
            }
            if let Err(failure) = run(seed) {
                failures.push(failure.to_string());
            }
        }
    };
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    let failures: Vec<String> = std::thread::scope(|scope| {
        let workers: Vec<_> = (0..threads).map(|_| scope.spawn(work)).collect();
        workers.into_iter().flat_map(|worker| worker.join().expect("no run panics")).collect()
    });
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
