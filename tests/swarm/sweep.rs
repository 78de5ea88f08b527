//! Runs the seeds that `cargo xtask swarm` asks for, or else two.

use crate::lab::swarm;
use serde::Deserialize;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant};

/// Interval between progress reports.
const PROGRESS: Duration = Duration::from_secs(5);

/// The options in `xtask/src/swarm.rs`, which passes them as JSON in `SWARM_OPTIONS`.
#[derive(Clone, Copy, Default, Deserialize)]
#[serde(deny_unknown_fields)]
struct Options {
    from: u64,
    seeds: u64,
    threads: u64,
    keep_going: bool,
    trace: bool,
    further: bool,
    fingerprints: bool,
}

/// Names its seed if a panic drops it.
struct Blame {
    seed: u64,
    further: bool,
}

impl Drop for Blame {
    fn drop(&mut self) {
        if std::thread::panicking() {
            let (seed, further) = (self.seed, if self.further { " --further" } else { "" });
            eprintln!(
                "seed {seed} panicked; reproduce with: cargo xtask swarm --seed {seed}{further}"
            );
        }
    }
}

#[test]
fn the_chosen_seeds_pass() {
    let options = match std::env::var("SWARM_OPTIONS") {
        Ok(json) => serde_json::from_str(&json).expect("the options of `cargo xtask swarm`"),
        Err(_) => Options { seeds: 2, threads: 1, further: true, ..Options::default() },
    };
    assert_eq!(run(options), 0, "some seeds failed");
}

/// Runs the seeds and returns how many failed.
fn run(options: Options) -> u64 {
    let next = AtomicU64::new(options.from);
    let (done, steps, failed) = (AtomicU64::new(0), AtomicU64::new(0), AtomicU64::new(0));
    let stop = AtomicBool::new(false);
    let begin = Instant::now();
    let work = || {
        while !stop.load(Ordering::Relaxed) {
            let seed = next.fetch_add(1, Ordering::Relaxed);
            if seed - options.from >= options.seeds {
                break;
            }
            let _blame = Blame { seed, further: options.further };
            if options.fingerprints {
                println!("{seed} {:016x}", swarm::fingerprint_of(seed, options.further));
                done.fetch_add(1, Ordering::Relaxed);
                continue;
            }
            let run = if options.further { swarm::run_further } else { swarm::run };
            match run(seed) {
                Ok(taken) => {
                    steps.fetch_add(taken, Ordering::Relaxed);
                }
                Err(failure) => {
                    if options.trace {
                        println!("{failure:#}");
                    } else {
                        println!("{failure}");
                    }
                    failed.fetch_add(1, Ordering::Relaxed);
                    stop.fetch_or(!options.keep_going, Ordering::Relaxed);
                }
            }
            done.fetch_add(1, Ordering::Relaxed);
        }
    };
    let report = || {
        let (done, failed) = (done.load(Ordering::Relaxed), failed.load(Ordering::Relaxed));
        let (steps, spent) = (steps.load(Ordering::Relaxed), begin.elapsed());
        let milliseconds = u64::try_from(spent.as_millis()).unwrap_or(u64::MAX).max(1);
        let rate = done * 1_000 / milliseconds;
        eprintln!(
            "{done} of {} seeds, {steps} steps, {failed} failed, {rate} per second",
            options.seeds
        );
    };
    std::thread::scope(|scope| {
        let workers: Vec<_> = (0..options.threads).map(|_| scope.spawn(work)).collect();
        let mut reported = Instant::now();
        while workers.iter().any(|worker| !worker.is_finished()) {
            std::thread::sleep(Duration::from_millis(20));
            if reported.elapsed() >= PROGRESS {
                reported = Instant::now();
                report();
            }
        }
    });
    report();
    failed.load(Ordering::Relaxed)
}
