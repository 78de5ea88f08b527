//! Log lines and message labels for anti-entropy.

use super::list;

pub fn compares(node: &str, peer: &str) -> String {
    format!("{node} takes a snapshot of its Merkle tree and asks for {peer}'s root hash.")
}

pub fn tree_node(level: u8, index: u32) -> String {
    if level == 0 { "the root".to_owned() } else { format!("node {level}.{index}") }
}

pub fn hashes_differ(node: &str, peer: &str, level: u8, index: u32) -> String {
    let place = tree_node(level, index);
    format!("{node} and {peer} have different hashes for {place}, so {node} goes one level down.")
}

pub fn agree(node: &str, peer: &str) -> String {
    format!("{node} and {peer} have matching trees, so their shared keys are in sync.")
}

pub fn keys_differ<T: AsRef<str>>(node: &str, peer: &str, keys: &[T]) -> String {
    format!("{node} and {peer} disagree on {}, so {node} sends its copies.", list(keys))
}

pub(crate) fn streams_leaves(node: &str, peer: &str, keys: u32) -> String {
    let what = if keys == 1 { "one key".to_owned() } else { format!("{keys} keys") };
    format!("{node} sends whole leaves, so {peer} also gets {what} that it already has.")
}

pub fn mended(node: &str, key: &str) -> String {
    format!("Anti-entropy: {node} gets what it had missed of {key}.")
}

pub(crate) fn mended_by(node: &str, source: &str, key: &str) -> String {
    format!("Anti-entropy: {source} repairs {node}'s copy of {key}.")
}

pub fn exchange_done(node: &str, peer: &str, keys: u32) -> String {
    let what = if keys == 1 { "one key is".to_owned() } else { format!("{keys} keys are") };
    format!("{node} and {peer} finish anti-entropy: {what} repaired.")
}

pub fn exchange_given_up(node: &str, peer: &str) -> String {
    format!(
        "{peer} isn't answering, so {node} abandons anti-entropy. The next round will start over."
    )
}

pub fn told_to_compare(node: &str, peer: &str) -> String {
    format!("{node} is told to run anti-entropy with {peer}.")
}

pub fn hash_asked(level: u8, index: u32) -> String {
    if level == 0 { "root hash?".to_owned() } else { format!("hash {level}.{index}?") }
}

/// Returns the first four hex digits of a hash, or "empty" for 0.
pub fn short_hash(hash: u64) -> String {
    if hash == 0 { "empty".to_owned() } else { format!("{:04x}", hash >> 48) }
}

pub fn keys_asked(leaf: u32) -> String {
    format!("keys of leaf {leaf}?")
}

pub fn keys_sent(keys: usize) -> String {
    if keys == 1 { "1 key".to_owned() } else { format!("{keys} keys") }
}

pub const fn copy_sent(has_one: bool) -> &'static str {
    if has_one { "copy" } else { "no copy" }
}

pub const fn copy_merged(is_other: bool) -> &'static str {
    if is_other { "merged copy" } else { "stored" }
}

pub fn why_asked(from: &str, to: &str) -> String {
    format!("{from} is comparing its Merkle tree with {to}'s, one hash per message.")
}

pub fn why_copy_sent(from: &str, to: &str, key: &str) -> String {
    format!("{key} is in a leaf where {from} and {to} differ, so {to} merges their copies.")
}

pub fn why_copy_merged(from: &str, to: &str, key: &str) -> String {
    format!("{from} merged both copies of {key} and is reporting the result to {to}.")
}
