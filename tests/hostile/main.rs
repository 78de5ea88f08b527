//! Fuzzes scenarios by mutating the text and fields of every test and lesson file. Each result must either be
//! rejected with an error message or run to completion. None may panic, hang, or use more memory than a phone
//! can spare. The bounds in `limits.rs` end every run, which makes 100,000 cases practical.

mod change;
#[path = "../shared/effort.rs"]
mod effort;
mod hand_ins;
#[allow(dead_code, reason = "these tests need only some of the limits")]
#[path = "../../src/limits.rs"]
mod limits;
#[path = "../shared/many_keys.rs"]
mod many_keys;
#[path = "../shared/packed.rs"]
mod packed;
mod pictures;
#[path = "../shared/scenarios.rs"]
mod scenarios;
mod seeds;

use change::Change;
use peak_alloc::PeakAlloc;
use proptest::collection::vec;
use proptest::test_runner::{Config, RngSeed, TestCaseError, TestError, TestRunner};
use quorumscope::scenario;
use serde_json::Value;
use std::sync::RwLock;

#[global_allocator]
static ALLOCATOR: PeakAlloc = PeakAlloc;

/// Peak memory allowed per file, from parsing to report.
const BYTES_MAX: usize = 64 << 20;
/// Step limit per file. An idle run could otherwise continue for days without testing anything new.
const STEPS_MAX: u64 = 100_000;
/// Memory is counted across all threads. Parallel runs take the read lock, and a run that needs an exact
/// measurement takes the write lock.
static ALONE: RwLock<()> = RwLock::new(());
const CHANGES_MAX: usize = 6;

fn cases() -> u32 {
    effort::small_or(5_000, 100_000) / effort::stride() as u32
}

/// Parses and runs `text` as `replay` does, with a report if `reports` is set. Returns whether it was valid.
fn try_out(text: &str, reports: bool) -> Result<bool, String> {
    let among_others = ALONE.read();
    let (accepted, peak) = run(text, reports)?;
    drop(among_others);
    if peak <= BYTES_MAX {
        return Ok(accepted);
    }
    // The peak included other threads, so measure again in isolation.
    let _alone = ALONE.write();
    // The tests' own inputs, which grow with every new file, aren't the run's memory.
    let inputs = ALLOCATOR.current_usage();
    let peak = run(text, reports)?.1.saturating_sub(inputs);
    match peak {
        0..=BYTES_MAX => Ok(accepted),
        _ => Err(format!("{peak} bytes at once are more than {BYTES_MAX}")),
    }
}

/// Parses and plays the scenario `text`, with a report if `reports` is set. Returns whether the text was valid, and the
/// peak memory in bytes.
fn run(text: &str, reports: bool) -> Result<(bool, usize), String> {
    ALLOCATOR.reset_peak_usage();
    let accepted = match scenario::parse(text) {
        Err(error) if error.sentence().is_empty() => {
            return Err("an error without words".to_owned());
        }
        Err(_) => false,
        Ok(scenario) => {
            let played = scenario::play_at_most(&scenario, STEPS_MAX);
            if reports {
                let report = serde_json::to_string(&scenario::report(&played));
                report.map_err(|error| error.to_string())?;
            }
            true
        }
    };
    Ok((accepted, ALLOCATOR.peak_usage()))
}

/// Runs one shard of the cases and returns how many were accepted.
fn run_share(share: u32, shares: u32, files: &[Value]) -> Result<u32, String> {
    let config = Config {
        cases: cases().div_ceil(shares),
        // A fixed seed makes failures reproducible.
        rng_seed: RngSeed::Fixed(u64::from(share)),
        failure_persistence: None,
        max_shrink_iters: 4_096,
        ..Config::default()
    };
    let drawn = (0..files.len(), vec(change::any(), 1..=CHANGES_MAX));
    let accepted = std::cell::Cell::new(0);
    let outcome = TestRunner::new(config).run(&drawn, |(file, changes)| {
        let text = Change::all(&changes, &files[file], files);
        // Reports are slow, and one in sixteen is enough.
        match try_out(&text, changes[0].asks_for_report()) {
            Ok(was_accepted) => {
                accepted.set(accepted.get() + u32::from(was_accepted));
                Ok(())
            }
            Err(fault) => Err(TestCaseError::fail(fault)),
        }
    });
    match outcome {
        Ok(()) => Ok(accepted.get()),
        Err(TestError::Abort(reason)) => Err(reason.to_string()),
        Err(TestError::Fail(reason, (file, changes))) => {
            Err(format!("{reason}: {}", Change::all(&changes, &files[file], files)))
        }
    }
}

#[test]
fn changed_files_are_refused_or_run() {
    let files = seeds::files();
    let shares = std::thread::available_parallelism().map_or(1, |threads| threads.get() as u32);
    let outcomes: Vec<_> = std::thread::scope(|scope| {
        let files = &files;
        let run = move |share| scope.spawn(move || run_share(share, shares, files));
        let workers: Vec<_> = (0..shares).map(run).collect();
        workers.into_iter().map(|worker| worker.join().expect("no run panics")).collect()
    });
    let accepted: Result<Vec<u32>, String> = outcomes.into_iter().collect();
    let accepted: u32 = accepted.unwrap_or_else(|fault| panic!("{fault}")).iter().sum();
    // Enough mutated files must stay valid to exercise the simulator.
    let cases = cases();
    assert!(accepted > cases / 20, "only {accepted} of {cases} were scenarios");
    assert!(accepted < cases / 2, "{accepted} of {cases} were scenarios");
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn the_largest_of_everything_is_refused_or_ends() {
    for (what, text) in seeds::extremes() {
        if let Err(fault) = try_out(&text, true) {
            panic!("{what}: {fault}");
        }
    }
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn ten_times_the_keys_take_at_most_fifteen_times_the_memory() {
    let _alone = ALONE.write();
    for (name, steps) in many_keys::WORKLOADS {
        // The median, because other tests can allocate until they wait for the lock.
        let [few, many] = [many_keys::FEW, many_keys::MANY].map(|carts| {
            let mut peaks = [0; 3].map(|_| {
                ALLOCATOR.reset_peak_usage();
                let before = ALLOCATOR.current_usage();
                many_keys::run(carts, steps);
                ALLOCATOR.peak_usage().saturating_sub(before)
            });
            peaks.sort_unstable();
            peaks[1]
        });
        println!("{name}: {few} bytes, then {many}");
        assert!(many <= few * many_keys::RATIO_MAX as usize, "{name}: {few} bytes, then {many}");
    }
}
