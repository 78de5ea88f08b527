//! Merges dotted version vectors (`riak_object:merge/2` with `dvv_enabled`). A copy's clock lists the events
//! it has seen, and its siblings are those not yet superseded. If any copy has seen an event but no longer
//! holds its version, that version is obsolete.
//!
//! This assumes that dots are unique. A node restored from a backup can reuse one (riak_kv pull request 814),
//! so two values share a dot. Merging keeps both, because clocks can't order them. However, a dominated copy
//! is discarded before its versions are examined (`syntactic_merge/2`), so the result can depend on merge
//! order. Replicas still converge, because clocks only grow and copies with equal clocks only gain versions.

use crate::dynamo::clock::{Relation, VectorClock};
use crate::dynamo::version::{Record, Version};
use std::rc::Rc;

/// Merges the copies. Their order doesn't matter.
pub(super) fn join(copies: &[&Record]) -> Record {
    let has_heir = |one: &Record| copies.iter().any(|other| other.clock.dominates(&one.clock));
    let newest: Vec<&Record> = copies.iter().copied().filter(|copy| !has_heir(copy)).collect();
    let mut clock = VectorClock::new();
    newest.iter().for_each(|copy| clock.merge(&copy.clock));
    let mut siblings = siblings(&newest, is_open);
    if siblings.is_empty() {
        // Each copy claims to supersede the other's versions, so dots were reused.
        siblings = self::siblings(&newest, |_, _| true);
    }
    Record { clock, siblings: unsuperseded(siblings), ..Record::default() }
}

/// Returns the distinct versions that pass `is_kept` against every copy.
fn siblings(
    copies: &[&Record],
    is_kept: impl Fn((&Record, &Version), &Record) -> bool,
) -> Vec<Rc<Version>> {
    let mut kept: Vec<Rc<Version>> = Vec::new();
    for copy in copies {
        for version in &copy.siblings {
            if copies.iter().all(|other| is_kept((copy, version), other)) {
                insert(&mut kept, version);
            }
        }
    }
    kept
}

/// Returns true if `version`, a sibling in `copy`, survives a merge with `other`. It's dropped if `other` has seen it and
/// replaced it: `other`'s clock includes its dot, but no sibling in `other` has that dot. The exception is two copies with
/// equal clocks, which indicates a reused dot.
fn is_open((copy, version): (&Record, &Version), other: &Record) -> bool {
    let Some(dot) = version.dot else { return true };
    !other.clock.contains(dot)
        || other.siblings.iter().any(|sibling| sibling.dot == version.dot)
        || copy.clock.relation(&other.clock) == Relation::Equal
}

/// Removes versions that a sibling supersedes, which only happens with reused dots or truncated clocks.
/// Removes the oldest first, so that one survives even if they form a cycle.
fn unsuperseded(mut siblings: Vec<Rc<Version>>) -> Vec<Rc<Version>> {
    let mut at = 0;
    while at < siblings.len() {
        if siblings.iter().any(|other| other.supersedes(&siblings[at])) {
            siblings.remove(at);
        } else {
            at += 1;
        }
    }
    siblings
}

/// Inserts a version in write order, without duplicates. If two writes have the same dot and value, every
/// replica keeps the earlier one.
fn insert(siblings: &mut Vec<Rc<Version>>, version: &Rc<Version>) {
    let order = |version: &Version| (version.origin, version.timestamp_us);
    let mut kept = Rc::clone(version);
    if let Some(at) = siblings.iter().position(|sibling| sibling.same_as(version)) {
        let known = siblings.remove(at);
        if order(&known) <= order(&kept) {
            kept = known;
        }
    }
    let at = siblings.partition_point(|sibling| sibling.cmp_place(&kept).is_lt());
    siblings.insert(at, kept);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dynamo::clock::Actor;
    use crate::dynamo::ids::{NodeId, OpId};
    use crate::dynamo::merkle::object_hash;
    use crate::dynamo::policy::Versioning;
    use crate::dynamo::reconcile::{ClientWrite, absorb, of_answers, update};
    use crate::dynamo::value::Value;
    use crate::effort;
    use crate::time::SimTime;
    use proptest::prelude::*;

    const NODES: u16 = 3;
    const DOTS: Versioning = Versioning::DottedVersionVector;

    /// One step in a generated history of a key.
    #[derive(Clone, Debug)]
    enum CopyAct {
        /// A client reads the nodes in the `read` bitmask and writes through `via`. Values can repeat.
        Write { via: u16, read: u8, value: u8 },
        /// One node merges another's copy.
        Send { from: u16, to: u16 },
        /// A node is restored to its state before step `act`.
        Restore { node: u16, act: usize },
    }

    fn writes_and_sends() -> impl Strategy<Value = CopyAct> {
        prop_oneof![
            (0..NODES, 0u8..8, 0u8..3).prop_map(|(via, read, value)| CopyAct::Write {
                via,
                read,
                value
            }),
            (0..NODES, 0..NODES).prop_map(|(from, to)| CopyAct::Send { from, to }),
        ]
    }

    fn with_restored() -> impl Strategy<Value = CopyAct> {
        prop_oneof![
            5 => writes_and_sends(),
            1 => (0..NODES, 0usize..12).prop_map(|(node, act)| CopyAct::Restore { node, act }),
        ]
    }

    type Copies = Vec<Rc<Record>>;

    /// Runs the steps, and returns every node's copy at the start and after each step.
    fn lived(acts: &[CopyAct], clock_limit: Option<u16>) -> Vec<Copies> {
        let mut states = vec![vec![Rc::new(Record::default()); usize::from(NODES)]];
        for (number, act) in (0u32..).zip(acts) {
            let mut copies = states.last().cloned().unwrap_or_default();
            match act {
                CopyAct::Write { via, read, value } => {
                    let asked = (0..).zip(&copies).filter(|(node, _)| read & (1 << node) != 0);
                    let answer = of_answers(DOTS, asked.map(|(_, copy)| copy));
                    let context = answer.map(|answer| answer.clock.clone()).unwrap_or_default();
                    let value = &Value::Text(Rc::from(value.to_string()));
                    let (origin, timestamp_us) = (OpId(number), i64::from(number));
                    let write =
                        ClientWrite { origin, value, context: &context, timestamp_us, ttl: None };
                    let actor = Actor::Node(NodeId(*via), 0);
                    let now = SimTime(u64::from(number));
                    let local = &mut copies[usize::from(*via)];
                    let mut record = update(DOTS, Some(local), &write, actor, now);
                    if let Some(limit) = clock_limit {
                        record.truncate_clock(limit, DOTS, origin);
                    }
                    *local = Rc::new(record);
                }
                CopyAct::Send { from, to } => {
                    let sent = Rc::clone(&copies[usize::from(*from)]);
                    let kept = &mut copies[usize::from(*to)];
                    *kept = absorb(DOTS, kept, &sent);
                }
                CopyAct::Restore { node, act } => {
                    let (then, node) = (*act.min(&(states.len() - 1)), usize::from(*node));
                    copies[node] = Rc::clone(&states[then][node]);
                }
            }
            states.push(copies);
        }
        states
    }

    fn two(a: &Rc<Record>, b: &Rc<Record>) -> Rc<Record> {
        Rc::new(join(&[a, b]))
    }

    /// Returns true if the record has no duplicate or superseded siblings.
    fn is_sound(record: &Record) -> bool {
        let mut pairs =
            record.siblings.iter().enumerate().flat_map(|(at, one)| {
                record.siblings[at + 1..].iter().map(move |other| (one, other))
            });
        pairs.all(|(one, other)| {
            !one.supersedes(other) && !other.supersedes(one) && !one.same_as(other)
        })
    }

    fn agree(copies: &[Rc<Record>]) -> bool {
        copies
            .windows(2)
            .all(|pair| pair[0].same_as(&pair[1]) && object_hash(&pair[0]) == object_hash(&pair[1]))
    }

    /// Exchanges copies between all pairs of nodes, for enough rounds to converge.
    fn exchange(mut copies: Copies) -> Copies {
        for _ in 0..=copies.len() {
            for one in 0..copies.len() {
                for other in 0..copies.len() {
                    copies[other] = absorb(DOTS, &copies[other], &copies[one]);
                    copies[one] = absorb(DOTS, &copies[one], &copies[other]);
                }
            }
        }
        copies
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(effort::small_or(100, 1_500)))]

        /// Checks that merging is commutative, associative and idempotent when dots are unique.
        #[test]
        fn copies_converge_in_any_order(
            acts in prop::collection::vec(writes_and_sends(), 1..14),
        ) {
            for copies in lived(&acts, None) {
                let [a, b, c] = [&copies[0], &copies[1], &copies[2]];
                prop_assert_eq!(two(a, b), two(b, a));
                prop_assert_eq!(&two(a, a), a);
                prop_assert!(two(&two(a, b), c).same_as(&two(a, &two(b, c))));
                prop_assert!(join(&[a, b, c]).same_as(&two(&two(a, b), c)));
                prop_assert!(copies.iter().all(|copy| is_sound(copy)));
            }
        }

        /// Checks that, despite reused dots and truncated clocks, a read doesn't depend on the order of its answers, no
        /// sibling is superseded, at least one version survives, and replicas converge.
        #[test]
        fn copies_converge_despite_reused_dots(
            acts in prop::collection::vec(with_restored(), 1..16),
            clock_limit in prop::option::weighted(0.3, 1u16..3),
        ) {
            for copies in lived(&acts, clock_limit) {
                prop_assert!(copies.iter().all(|copy| is_sound(copy)));
                let [a, b, c] = [&copies[0], &copies[1], &copies[2]];
                let answer = of_answers(DOTS, [a, b, c]);
                let answer = answer.expect("three answered");
                for order in [[a, c, b], [b, a, c], [b, c, a], [c, a, b], [c, b, a]] {
                    let other = of_answers(DOTS, order).expect("three answered");
                    prop_assert!(answer.same_as(&other));
                    prop_assert_eq!(&answer.siblings, &other.siblings, "writers match too");
                }
                prop_assert!(is_sound(&answer));
                prop_assert_eq!(two(a, b), two(b, a));
                prop_assert!(two(a, b).same_as(&two(&two(a, b), b)) || clock_limit.is_some());
                let held = copies.iter().any(|copy| !copy.siblings.is_empty());
                prop_assert_eq!(held, !answer.siblings.is_empty());
                let after = exchange(copies.clone());
                prop_assert!(agree(&after), "{:?}", after);
                prop_assert!(after.iter().all(|copy| is_sound(copy)));
                prop_assert_eq!(held, !after[0].siblings.is_empty());
            }
        }
    }
}
