//! The question about two Merkle trees.

use crate::text::log::list;

pub(crate) const ASK: &str = "Which hashes do they compare, starting at the root?";
pub(crate) const BECAUSE: [&str; 3] = [
    "Those differ, but their equal neighbors get compared too.",
    "They go down level by level, not straight to the leaves.",
    "They skip everything below an equal hash.",
];

pub(crate) fn say(leaves: usize, differing: &[usize]) -> String {
    let carts = list(&Vec::from_iter(differing.iter().map(usize::to_string)));
    let differ = match differing {
        [_] => format!("cart {carts} differs"),
        _ => format!("carts {carts} differ"),
    };
    format!(
        "A and B each hash carts 1 to {leaves} into a binary Merkle tree, and only {differ}. \
         A hash is named after its carts: the root is 1–{leaves}."
    )
}

/// Explains how many hashes two nodes compare. `inner` lists the Merkle tree's inner hashes that differ, each as (first
/// leaf, last leaf) below it.
pub(crate) fn after(inner: &[(usize, usize)]) -> String {
    let names = Vec::from_iter(inner.iter().map(|(first, last)| format!("{first}–{last}")));
    format!(
        "Above the leaves, {} differ. A and B compare the root, and both children of each: \
         1 + 2 × {} = {} hashes.",
        list(&names),
        inner.len(),
        1 + 2 * inner.len()
    )
}
