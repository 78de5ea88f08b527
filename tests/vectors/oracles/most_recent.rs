//! Riak's choice between concurrent contents when siblings are disabled (`allow_mult=false,
//! last_write_wins=false`; riak_kv `riak_object:most_recent_content`).
//!
//! Vector clocks decide first. If the contents are concurrent, every node must pick the same one. Riak breaks
//! timestamp ties the opposite way from Cassandra: a live value beats a tombstone, and then the *smaller*
//! value wins.

use std::cmp::Reverse;

/// One of several concurrent contents of an object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConcurrentContent<V> {
    /// The coordinator's time at the write in microseconds (`X-Riak-Last-Modified`).
    pub last_modified_us: i64,
    /// Whether it is a tombstone.
    pub deleted: bool,
    /// In Riak, tombstones have a value too.
    pub value: V,
}

/// Returns the latest content, if any. Ties go to a live value, then to the smaller value.
pub fn most_recent<V: Ord>(contents: &[ConcurrentContent<V>]) -> Option<&ConcurrentContent<V>> {
    contents
        .iter()
        .max_by_key(|content| (content.last_modified_us, !content.deleted, Reverse(&content.value)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn every_replica_chooses_the_same(
            contents in prop::collection::vec((0i64..3, any::<bool>(), 0u8..3), 0..5)
        ) {
            let mut contents: Vec<_> = contents
                .into_iter()
                .map(|(last_modified_us, deleted, value)| ConcurrentContent {
                    last_modified_us,
                    deleted,
                    value,
                })
                .collect();
            let chosen = most_recent(&contents).cloned();
            contents.reverse();
            prop_assert_eq!(most_recent(&contents).cloned(), chosen);
        }
    }
}
