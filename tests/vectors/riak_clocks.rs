//! Riak's vector clocks, and sibling growth with and without dots.

use std::collections::BTreeSet;

use crate::dynamo::clock::{Actor, Entry, VectorClock};
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::policy::Versioning;
use crate::dynamo::reconcile::{self, ClientWrite};
use crate::dynamo::value::Value as Stored;
use crate::dynamo::version::Record;
use crate::time::{SimDuration, SimTime};
use serde_json::{Value, json};

use crate::tests::vectors::data::{Case, each, list, number, text};

/// Maps a name of one or two letters to an actor, preserving order.
fn actor(name: &Value) -> Actor {
    Actor::Named(match text(name).as_bytes() {
        [letter] => u16::from_be_bytes([*letter, 0]),
        [first, second] => u16::from_be_bytes([*first, *second]),
        _ => panic!("invalid actor name: {name}"),
    })
}

fn time(value: &Value) -> SimTime {
    SimTime::ZERO + SimDuration::from_s(number(value))
}

fn clock(entries: &Value) -> VectorClock {
    let entries = list(entries).iter();
    VectorClock::from_entries(entries.map(|entry| Entry {
        actor: actor(&entry[0]),
        counter: number(&entry[1]),
        stamp: time(&entry[2]),
    }))
}

/// Checks that the engine prunes a clock's entries in the same order as Riak. Only the order is compared, because Riak also
/// prunes by age and the engine only by size.
fn prune(case: &Case) {
    let (mut pruned, expected) = (clock(case.get("clock")), clock(case.get("expect")));
    let (before, left) = (pruned.entries().len(), expected.entries().len());
    let dropped = pruned.truncate_sparing(u16::try_from(left).unwrap(), |_| false);
    assert_eq!((pruned, dropped as usize), (expected, before - left), "{case:?}");
}

fn increments(case: &Case) {
    let mut counting = clock(case.get("start"));
    for name in case.list("increments") {
        counting.increment(actor(name), SimTime::ZERO);
    }
    for (name, expected) in case.get("expect_counters").as_object().unwrap() {
        assert_eq!(counting.counter(actor(&json!(name))), number(expected), "{case:?}");
    }
}

#[test]
fn vclock() {
    each("vclock", |case| {
        let pair = || (clock(case.get("a")), clock(case.get("b")));
        let entry = || {
            let actor = actor(case.get("actor"));
            clock(case.get("clock")).entries().iter().find(|entry| entry.actor == actor).copied()
        };
        match case.text("fn") {
            "descends" => {
                let (a, b) = pair();
                assert_eq!(a.descends(&b), case.is("expect"), "{case:?}");
            }
            "dominates" => {
                let (a, b) = pair();
                assert_eq!(a.dominates(&b), case.is("expect"), "{case:?}");
            }
            "equal" => {
                let (a, b) = pair();
                assert_eq!(a == b, case.is("expect"), "{case:?}");
            }
            "merge" => {
                let mut merged = VectorClock::new();
                case.list("clocks").iter().for_each(|other| merged.merge(&clock(other)));
                assert_eq!(merged, clock(case.get("expect")), "{case:?}");
            }
            "prune" => prune(case),
            "counter" => {
                let counter = clock(case.get("clock")).counter(actor(case.get("actor")));
                assert_eq!(counter, case.number("expect"), "{case:?}");
            }
            "timestamp" => {
                let expected = case.get("expect");
                let expected = (!expected.is_null()).then(|| time(expected));
                assert_eq!(entry().map(|entry| entry.stamp), expected, "{case:?}");
            }
            "actors" => {
                let found: Vec<Actor> =
                    clock(case.get("clock")).entries().iter().map(|entry| entry.actor).collect();
                let expected: Vec<Actor> = case.list("expect").iter().map(actor).collect();
                assert_eq!(found, expected, "{case:?}");
            }
            "increments" => increments(case),
            _ => case.unknown(),
        }
    });
}

/// Returns the numbers in all of a record's carts.
fn union(record: &Record) -> BTreeSet<u64> {
    let carts = record.values().map(|value| match value {
        Stored::Cart(items) => items.iter(),
        other => panic!("no cart: {other}"),
    });
    carts.flatten().map(|item| item.parse().unwrap()).collect()
}

/// Two clients take turns writing without reading, each using the context of its last reply. They start with
/// the sets {0} and {1}, and each later write adds its number to the values in that reply (riak_test
/// `sibling_explosion.erl`).
#[test]
fn sibling_explosion() {
    each("sibling_explosion", |case| {
        let dotted = case.is("dvv");
        let versioning =
            if dotted { Versioning::DottedVersionVector } else { Versioning::VectorClock };
        let actor = Actor::Node(NodeId(0), 0);
        let mut stored: Option<Record> = None;
        let mut replies: [Option<Record>; 2] = [None, None];
        for (count, op) in (2..=case.number("n")).rev().zip(0..) {
            let client = usize::from(count % 2 == 1);
            let (set, context) = match &replies[client] {
                None => (BTreeSet::from([client as u64]), VectorClock::new()),
                Some(reply) => {
                    let mut set = union(reply);
                    set.insert(count);
                    (set, reply.clock.clone())
                }
            };
            let items: Vec<String> = set.iter().map(u64::to_string).collect();
            let value = Stored::cart(items.iter().map(String::as_str));
            let write = ClientWrite {
                origin: OpId(op),
                value: &value,
                context: &context,
                timestamp_us: 0,
                ttl: None,
            };
            let now = SimTime(u64::from(op));
            let record = reconcile::update(versioning, stored.as_ref(), &write, actor, now);
            replies[client] = Some(record.clone());
            stored = Some(record);
        }
        let stored = stored.unwrap();
        let siblings = stored.siblings.len() as u64;
        assert_eq!(siblings, case.number("expect_siblings"), "{case:?}");
        if case.get("expect_union").is_array() {
            let ends: Vec<u64> = case.list("expect_union").iter().map(number).collect();
            assert!(union(&stored).into_iter().eq(ends[0]..=ends[1]), "{case:?}");
        }
    });
}
