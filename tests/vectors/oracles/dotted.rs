//! Dotted version vectors, which prevent sibling explosion (Preguiça, Baquero, Almeida, Fonte and Gonçalves,
//! arXiv:1011.5808; ricardobcl/Dotted-Version-Vectors `dvv.erl` and `dvvset.erl`).
//!
//! Dynamo's vector clocks (section 4.4) count per coordinator, so concurrent writes through one node look
//! sequential. The store must either lose a value, or merge the clocks and keep every sibling. Riak did the
//! latter: 99 writes by two racing clients can leave 99 siblings. A *dot* identifies the write that created a
//! value, separately from its causal past. A value is obsolete exactly when its dot is in another value's
//! past, so there are never more siblings than concurrent writes.
//!
//! [`DottedClock`] belongs to one value. [`DottedSet`] stores all siblings of a key under one compact clock
//! with implicit dots.

mod set;

pub use set::DottedSet;

use std::collections::BTreeMap;

/// A node's write counter and the time of its last write. Ordered by counter, then time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Stamp {
    /// The write's sequence number on its node, starting at 1.
    pub counter: u64,
    /// The node's time at the write, in seconds. Only breaks ties between clocks with the same dot and past.
    pub timestamp_s: u64,
}

/// A causal past: the latest write seen from each node.
pub type Past<A> = BTreeMap<A, Stamp>;

/// The clock of one value: its dot and its causal past.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DottedClock<A> {
    past: Past<A>,
    actor: A,
    stamp: Stamp,
}

impl<A: Ord + Clone> DottedClock<A> {
    /// Creates a clock with the dot `(actor, stamp)`.
    pub fn new(past: Past<A>, actor: A, stamp: Stamp) -> Self {
        Self { past, actor, stamp }
    }

    pub fn past(&self) -> &Past<A> {
        &self.past
    }

    /// Returns the write's coordinator and stamp.
    pub fn dot(&self) -> (&A, Stamp) {
        (&self.actor, self.stamp)
    }

    /// Returns true if `other`'s dot is in this clock's past. If the clocks differ only in the dot's time,
    /// the later one wins.
    pub fn strictly_descends(&self, other: &Self) -> bool {
        if self == other {
            return false;
        }
        let same_write = self.past == other.past
            && self.actor == other.actor
            && self.stamp.counter == other.stamp.counter;
        if same_write {
            return self.stamp.timestamp_s > other.stamp.timestamp_s;
        }
        let seen = self.past.get(&other.actor);
        seen.is_some_and(|seen| seen.counter >= other.stamp.counter)
    }

    /// Returns true if `self` equals or supersedes `other`.
    pub fn descends(&self, other: &Self) -> bool {
        self == other || self.strictly_descends(other)
    }
}

/// Merges the clocks' pasts and dots into the context that a read returns.
pub fn context<A: Ord + Clone>(clocks: &[DottedClock<A>]) -> Past<A> {
    let mut seen = Past::new();
    for clock in clocks {
        let own_write = (&clock.actor, &clock.stamp);
        for (actor, stamp) in clock.past.iter().chain([own_write]) {
            let kept = seen.entry(actor.clone()).or_insert(*stamp);
            *kept = (*kept).max(*stamp);
        }
    }
    seen
}

/// Returns the clock of a new write that `actor` coordinates. `client` has the clocks that the client read,
/// and `server` those that the coordinator stores.
///
/// As upstream, the new dot depends only on the coordinator's clocks. A coordinator that has lost its data
/// therefore reuses a counter (basho/riak_kv issue 679). Actor epochs prevent that.
pub fn update<A: Ord + Clone>(
    client: &[DottedClock<A>],
    server: &[DottedClock<A>],
    actor: A,
    timestamp_s: u64,
) -> DottedClock<A> {
    let last = context(server).get(&actor).map_or(0, |seen| seen.counter);
    let stamp = Stamp { counter: last + 1, timestamp_s };
    DottedClock::new(context(client), actor, stamp)
}

/// Merges two replicas' siblings, dropping obsolete and duplicate clocks. The order is unspecified.
pub fn sync<A: Ord + Clone>(
    here: &[DottedClock<A>],
    there: &[DottedClock<A>],
) -> Vec<DottedClock<A>> {
    let news = there.iter().filter(|clock| !here.iter().any(|kept| kept.descends(clock)));
    let news: Vec<&DottedClock<A>> = news.collect();
    let still_valid =
        here.iter().filter(|clock| !news.iter().any(|new| new.strictly_descends(clock)));
    still_valid.chain(news.iter().copied()).cloned().collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    type Siblings = Vec<DottedClock<u8>>;

    /// Generates replicas by simulating writes and syncs. Arbitrary clocks could refer to writes that never
    /// happened.
    fn replicas() -> impl Strategy<Value = [Siblings; 3]> {
        let act = (0u8..3, 0u8..3, 0u8..3);
        prop::collection::vec(act, 0..24).prop_map(|acts| {
            let mut replicas: [Siblings; 3] = Default::default();
            let mut read: Siblings = Vec::new();
            for (act, one, other) in acts {
                let (here, there) = (usize::from(one), usize::from(other));
                match act {
                    0 => read = replicas[here].clone(),
                    1 => replicas[here] = sync(&replicas[here], &replicas[there]),
                    _ => {
                        let written = update(&read, &replicas[here], one, 0);
                        replicas[here] = sync(&replicas[here], &[written]);
                    }
                }
            }
            replicas
        })
    }

    fn sorted(mut siblings: Siblings) -> Siblings {
        siblings.sort_by_key(|clock| (clock.actor, clock.stamp));
        siblings
    }

    #[test]
    fn concurrent_writes_do_not_supersede_each_other() {
        let first = DottedClock::new(Past::new(), 'a', Stamp { counter: 1, timestamp_s: 1 });
        let second = DottedClock::new(Past::new(), 'b', Stamp { counter: 1, timestamp_s: 2 });
        assert!(!second.strictly_descends(&first) && !first.strictly_descends(&second));
    }

    proptest! {
        #[test]
        fn replicas_agree_whatever_the_order_they_meet_in([a, b, c] in replicas()) {
            prop_assert_eq!(sorted(sync(&a, &b)), sorted(sync(&b, &a)));
            let left = sync(&sync(&a, &b), &c);
            let right = sync(&a, &sync(&b, &c));
            prop_assert_eq!(sorted(left), sorted(right));
            prop_assert_eq!(sync(&a, &a), a);
        }

        #[test]
        fn no_sibling_makes_another_obsolete([a, b, _c] in replicas()) {
            let met = sync(&a, &b);
            for one in &met {
                prop_assert!(!met.iter().any(|other| other.strictly_descends(one)));
            }
        }
    }
}
