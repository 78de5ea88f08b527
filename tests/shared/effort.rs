//! How many cases a sweep tries. Plain `cargo test` is unoptimized, and takes a small sample. `.ci/run` takes a large
//! one, and `cargo xtask test --thorough` takes all cases.

#![allow(dead_code, reason = "each test program uses a part")]

fn is_set(variable: &str) -> bool {
    std::env::var_os(variable).is_some()
}

pub fn is_thorough() -> bool {
    is_set("QUORUMSCOPE_THOROUGH")
}

/// Returns true if sweeps take only a small sample. Each sampled case is still checked in full, but the sample may miss
/// some kinds of case.
pub fn is_small() -> bool {
    !is_set("QUORUMSCOPE_LARGE_SAMPLES") && !is_thorough()
}

/// Returns `small` if the tests take a small sample, and otherwise `large`. Use it for a number of cases, or for the
/// minimum number of findings among them.
pub fn small_or<T>(small: T, large: T) -> T {
    if is_small() { small } else { large }
}

/// Returns every `one_in`th case if the tests take a small sample, and otherwise all cases.
pub fn thinned<T>(cases: impl IntoIterator<Item = T>, one_in: usize) -> impl Iterator<Item = T> {
    cases.into_iter().step_by(small_or(one_in, 1))
}

/// Returns the step between the cases of a long test sweep: 1 (every case) in a thorough run, and otherwise 10.
pub fn stride() -> usize {
    if is_thorough() { 1 } else { 10 }
}

/// Returns one case in every `one_in`, or all cases in a thorough run. `turn` chooses the first case. When sampling a
/// matrix row by row, give each row its own `turn`, so that the rows test different columns.
pub fn sample<T>(
    cases: impl IntoIterator<Item = T>,
    one_in: usize,
    turn: usize,
) -> impl Iterator<Item = T> {
    let one_in = if is_thorough() { 1 } else { one_in };
    cases.into_iter().skip(turn % one_in).step_by(one_in)
}
