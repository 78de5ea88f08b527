//! How many cases a sweep tries. Plain `cargo test` is unoptimized, and takes a small sample. `.ci/run` takes a large
//! one, and `cargo xtask test --thorough` takes all cases.

#![allow(dead_code, reason = "each test program uses a part")]

fn is_set(variable: &str) -> bool {
    std::env::var_os(variable).is_some()
}

pub fn is_thorough() -> bool {
    is_set("QUORUMSCOPE_THOROUGH")
}

/// A small sample checks each of its cases in full, but needn't meet every kind of case.
pub fn is_small() -> bool {
    !is_set("QUORUMSCOPE_LARGE_SAMPLES") && !is_thorough()
}

/// Returns a number of cases, or the least that they must find.
pub fn small_or<T>(small: T, large: T) -> T {
    if is_small() { small } else { large }
}

/// Returns one case in `one_in` for a small sample, and otherwise all of them.
pub fn thinned<T>(cases: impl IntoIterator<Item = T>, one_in: usize) -> impl Iterator<Item = T> {
    cases.into_iter().step_by(small_or(one_in, 1))
}

/// A long sweep runs one case in this many.
pub fn stride() -> usize {
    if is_thorough() { 1 } else { 10 }
}

/// Returns one case in `one_in`, or all of them in a thorough run. In a matrix, give each row its own `turn`, so that
/// the rows take different columns.
pub fn sample<T>(
    cases: impl IntoIterator<Item = T>,
    one_in: usize,
    turn: usize,
) -> impl Iterator<Item = T> {
    let one_in = if is_thorough() { 1 } else { one_in };
    cases.into_iter().skip(turn % one_in).step_by(one_in)
}
