//! The longest sweeps run a fixed sample of their cases, unless `cargo xtask test --thorough` asks for all.

#![allow(dead_code, reason = "each test program uses a part")]

fn is_thorough() -> bool {
    std::env::var_os("QUORUMSCOPE_THOROUGH").is_some()
}

/// A sweep runs one case in this many.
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
