//! Log lines for last-write-wins stores: rows, digests and expired tombstones.

use super::{RequestSubject, Tally, list};

/// Labels a row whose cells come from several writes, or from part of one.
pub fn mixed(value: &str) -> String {
    format!("mixed {value}")
}

/// Returns the author shown for a row whose cells come from several writes, as in "a mix of Alice and Bob".
pub fn nobody<T: AsRef<str>>(clients: &[T]) -> String {
    match clients {
        [only] => only.as_ref().to_owned(),
        _ => format!("a mix of {}", list(clients)),
    }
}

pub fn row_mixed(node: &str, key: &str, value: &str, author: &str) -> String {
    format!("{node} combines the cells of several puts ({author}), so {key} is now {value}.")
}

pub fn digest_came(node: &str, replica: &str, ask: RequestSubject<'_>, tally: Tally) -> String {
    let tally = tally.of(ask.letter(tally));
    format!("{replica} sends {node} a digest of its copy: {tally}.")
}

pub fn digests_differ(node: &str, ask: RequestSubject<'_>) -> String {
    format!("The digests for {} differ, so {node} asks those replicas for full copies.", ask.of())
}

pub fn expired(node: &str, key: &str) -> String {
    format!("{key} has expired by {node}'s clock, so {node} no longer returns it.")
}

pub fn purged(node: &str, key: &str) -> String {
    format!(
        "{node} purges the expired tombstone for {key}. A replica that missed the delete can \
         bring the old value back."
    )
}
