//! Riak's clock pruning by size and age (riak_core `vclock:prune`). The engine prunes by size only, like the
//! Dynamo paper.

use quorumscope::dynamo::clock::VectorClock;
use quorumscope::time::{SimDuration, SimTime};

/// Pruning thresholds (Riak's bucket properties `small_vclock`, `big_vclock`, `young_vclock` and
/// `old_vclock`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PruneRule {
    /// Clocks with at most this many entries are never pruned.
    pub small: u16,
    /// Clocks with more entries than this lose the oldest.
    pub big: u16,
    /// Entries younger than this are kept.
    pub young: SimDuration,
    /// Entries older than this are dropped.
    pub old: SimDuration,
}

impl PruneRule {
    /// Riak's defaults.
    pub const RIAK: Self = Self {
        small: 50,
        big: 50,
        young: SimDuration::from_s(20),
        old: SimDuration::from_s(86_400),
    };
}

/// Drops the oldest entries and returns their count. On a tie, the smaller actor counts as older.
pub fn prune(clock: &mut VectorClock, now: SimTime, rule: PruneRule) -> u32 {
    let mut entries = clock.entries().to_vec();
    let mut dropped = 0;
    while entries.len() > usize::from(rule.small) {
        let ages = entries.iter().enumerate();
        let Some((oldest, entry)) = ages.min_by_key(|(_, entry)| (entry.stamp, entry.actor)) else {
            break;
        };
        let age = now.since(entry.stamp);
        let too_many = entries.len() > usize::from(rule.big);
        if age < rule.young || !(too_many || age > rule.old) {
            break;
        }
        entries.remove(oldest);
        dropped += 1;
    }
    *clock = VectorClock::from_entries(entries);
    dropped
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope::dynamo::clock::{Actor, Entry};
    use quorumscope::dynamo::ids::NodeId;

    #[test]
    fn an_entry_goes_once_it_is_older_than_the_rule_says() {
        let entry = |node, ms| {
            let stamp = SimTime::ZERO + SimDuration::from_ms(ms);
            Entry { actor: Actor::Node(NodeId(node), 0), counter: 1, stamp }
        };
        let clock = VectorClock::from_entries([entry(1, 10), entry(2, 20)]);
        assert!(!clock.is_empty() && VectorClock::new().is_empty());
        let old = SimDuration::from_ms(100);
        let rule = PruneRule { small: 1, big: 2, young: SimDuration::ZERO, old };
        for (ms, kept) in [(110, 2), (111, 1), (999, 1)] {
            let mut pruned = clock.clone();
            prune(&mut pruned, SimTime::ZERO + SimDuration::from_ms(ms), rule);
            assert_eq!(pruned.entries().len(), kept, "after {ms} ms");
        }
    }
}
