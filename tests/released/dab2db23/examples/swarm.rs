//! Runs swarm tests over many seeds: `cargo xtask swarm`. Exits with code 1 if a seed fails.
//!
//! - `--seeds N`, `--from S`, `--threads T`: run N seeds starting at S, on T threads.
//! - `--seed N`: run a single seed.
//! - `--keep-going`: don't stop at the first failure.
//! - `--trace`: print the full trace of each failure.
//! - `--further`: add network changes, backups, node replacement and per-request quorum options to half of
//!   the runs, and check the guarantees of each acknowledgement.
//! - `--fingerprints`: print one line per seed, for comparing two versions of the engine.

use quorumscope::lab::swarm;
use std::cell::Cell;
use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant};

/// Default number of seeds.
const SEEDS: u64 = 100_000;
/// Interval between progress reports.
const PROGRESS: Duration = Duration::from_secs(5);

thread_local! {
    /// This thread's current seed, for panic messages.
    static SEED: Cell<u64> = const { Cell::new(0) };
}

#[derive(Clone, Copy, Default)]
struct Options {
    from: u64,
    seeds: u64,
    threads: u64,
    keep_going: bool,
    trace: bool,
    further: bool,
    fingerprints: bool,
}

fn main() -> ExitCode {
    let options = match options() {
        Ok(options) => options,
        Err(fault) => {
            eprintln!("error: {fault}");
            return ExitCode::from(2);
        }
    };
    let usual = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |panic| {
        let (seed, further) = (SEED.get(), if options.further { " --further" } else { "" });
        eprintln!("seed {seed} panicked; reproduce with: cargo xtask swarm --seed {seed}{further}");
        usual(panic);
    }));
    ExitCode::from(u8::from(run(options) > 0))
}

fn options() -> Result<Options, String> {
    let threads = std::thread::available_parallelism().map_or(1, |threads| threads.get() as u64);
    let mut options = Options { seeds: SEEDS, threads, ..Options::default() };
    let mut arguments = std::env::args().skip(1);
    while let Some(argument) = arguments.next() {
        let mut number = || {
            let given = arguments.next().and_then(|given| given.parse().ok());
            given.ok_or_else(|| format!("{argument} needs a number after it"))
        };
        match argument.as_str() {
            "--seeds" => options.seeds = number()?,
            "--from" => options.from = number()?,
            "--threads" => options.threads = number()?.max(1),
            "--seed" => (options.from, options.seeds) = (number()?, 1),
            "--keep-going" => options.keep_going = true,
            "--trace" => options.trace = true,
            "--further" => options.further = true,
            "--fingerprints" => options.fingerprints = true,
            _ => return Err(format!("unknown argument {argument:?}")),
        }
    }
    Ok(options)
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
            SEED.set(seed);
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
