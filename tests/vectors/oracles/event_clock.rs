//! Voldemort's vector clock (`voldemort.versioning.VectorClock`; Dynamo section 4.4).
//!
//! Each version has a counter per coordinator. It descends from another version if all its counters are at
//! least as large. If neither descends from the other, they are concurrent and both must be kept.
//!
//! Unlike Riak, Voldemort deliberately compares *equal* clocks as `Before`. A put with the stored clock is
//! then rejected as obsolete, so a retry isn't applied twice. (Its C++ client returns `EQUAL`.)

use std::collections::BTreeMap;

/// The result of comparing two clocks in Voldemort's Java server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Occurred {
    /// The second clock dominates or equals the first.
    Before,
    /// The first clock strictly dominates the second.
    After,
    /// Neither clock dominates.
    Concurrently,
}

/// A counter per node. Missing entries count as zero.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EventClock {
    counters: BTreeMap<u16, u64>,
}

impl EventClock {
    pub fn new() -> Self {
        Self::default()
    }

    pub fn increment(&mut self, node: u16) {
        *self.counters.entry(node).or_insert(0) += 1;
    }

    pub fn counter(&self, node: u16) -> u64 {
        self.counters.get(&node).copied().unwrap_or(0)
    }

    pub fn compare(&self, other: &Self) -> Occurred {
        match (other.descends(self), self.descends(other)) {
            (true, _) => Occurred::Before,
            (false, true) => Occurred::After,
            (false, false) => Occurred::Concurrently,
        }
    }

    /// Returns the pointwise maximum of the two clocks.
    #[must_use]
    pub fn merge(&self, other: &Self) -> Self {
        let mut merged = self.clone();
        for (node, counter) in &other.counters {
            let kept = merged.counters.entry(*node).or_insert(0);
            *kept = (*kept).max(*counter);
        }
        merged
    }

    /// Serializes in Voldemort's big-endian format: entry count (2 bytes), counter width (1 byte), the
    /// entries sorted by node (2 bytes, then the counter), and the timestamp in milliseconds (8 bytes). The
    /// width is the smallest from 1 to 8 that fits the largest counter.
    pub fn to_bytes(&self, timestamp_ms: u64) -> Vec<u8> {
        let largest = self.counters.values().copied().max().unwrap_or(0);
        // Round up to whole bytes. Zero still takes one.
        let width = (64 - (largest | 1).leading_zeros()).div_ceil(8) as u8;
        // Node ids have 16 bits, which bounds the entry count.
        let entries = self.counters.len() as u16;
        let mut bytes = entries.to_be_bytes().to_vec();
        bytes.push(width);
        for (node, counter) in &self.counters {
            bytes.extend_from_slice(&node.to_be_bytes());
            let unused = 8 - usize::from(width);
            bytes.extend_from_slice(&counter.to_be_bytes()[unused..]);
        }
        bytes.extend_from_slice(&timestamp_ms.to_be_bytes());
        bytes
    }

    fn descends(&self, other: &Self) -> bool {
        let mut entries = other.counters.iter();
        entries.all(|(node, counter)| self.counter(*node) >= *counter)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn clocks() -> impl Strategy<Value = EventClock> {
        prop::collection::vec(0u16..4, 0..8).prop_map(|changes| {
            let mut clock = EventClock::new();
            changes.into_iter().for_each(|node| clock.increment(node));
            clock
        })
    }

    proptest! {
        #[test]
        fn merging_is_commutative_associative_and_idempotent(
            a in clocks(), b in clocks(), c in clocks(),
        ) {
            prop_assert_eq!(a.merge(&b), b.merge(&a));
            prop_assert_eq!(a.merge(&b).merge(&c), a.merge(&b.merge(&c)));
            prop_assert_eq!(a.merge(&a), a.clone());
            prop_assert_eq!(a.compare(&a.merge(&b)), Occurred::Before);
        }

        #[test]
        fn before_and_after_are_mirror_images_except_for_equal_clocks(
            a in clocks(), b in clocks(),
        ) {
            match a.compare(&b) {
                Occurred::Before if a == b => prop_assert_eq!(b.compare(&a), Occurred::Before),
                Occurred::Before => prop_assert_eq!(b.compare(&a), Occurred::After),
                Occurred::After => prop_assert_eq!(b.compare(&a), Occurred::Before),
                Occurred::Concurrently => {
                    prop_assert_eq!(b.compare(&a), Occurred::Concurrently);
                }
            }
        }
    }

    #[test]
    fn the_smallest_counter_takes_one_byte() {
        let mut clock = EventClock::new();
        clock.increment(7);
        assert_eq!(clock.to_bytes(0)[..6], [0, 1, 1, 0, 7, 1]);
    }

    #[test]
    fn counters_above_255_take_two_bytes_each() {
        let mut clock = EventClock::new();
        (0..256).for_each(|_| clock.increment(7));
        let bytes = clock.to_bytes(1);
        assert_eq!(bytes[..7], [0, 1, 2, 0, 7, 1, 0]);
        assert_eq!(bytes[7..], [0, 0, 0, 0, 0, 0, 0, 1]);
    }
}
