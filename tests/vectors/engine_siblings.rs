//! Runs the dotted version vector set cases against engine records, which have a dot per sibling and one
//! overall clock.
//!
//! `vectors.json` leaves out the cases that the engine can't match. It has no values without a dot, and, like
//! Riak, it discards a copy whose clock is dominated.

use crate::dynamo::clock::{Actor, Dot, Entry, VectorClock};
use crate::dynamo::ids::OpId;
use crate::dynamo::policy::Versioning;
use crate::dynamo::reconcile::{self, ClientWrite};
use crate::dynamo::value::Value as Stored;
use crate::dynamo::version::{Record, Version};
use crate::time::SimTime;
use serde_json::Value;
use std::collections::BTreeSet;
use std::rc::Rc;

use crate::tests::vectors::data::{Case, each, list, number, text};

const DOTS: Versioning = Versioning::DottedVersionVector;

fn actor(name: &Value) -> Actor {
    Actor::Named(
        text(name).bytes().fold(0, |sum: u16, byte| sum.wrapping_mul(131) + u16::from(byte)),
    )
}

fn vector(entries: &Value) -> VectorClock {
    let entry = |entry: &Value| {
        let (actor, counter) = (actor(&entry[0]), number(&entry[1]));
        Entry { actor, counter, stamp: SimTime::ZERO }
    };
    VectorClock::from_entries(list(entries).iter().map(entry))
}

/// Converts a test vector's version set, given as JSON, to a record.
fn record(set: &Value) -> Record {
    assert!(list(&set["anon"]).is_empty(), "values without a dot: {set}");
    let mut record = Record { clock: vector(&set["entries"]), ..Record::default() };
    for entry in list(&set["entries"]) {
        // The newest value comes first.
        for (age, value) in (0..).zip(list(&entry[2])) {
            let dot = Dot { actor: actor(&entry[0]), counter: number(&entry[1]) - age };
            record.siblings.push(Rc::new(version(dot, text(value))));
        }
    }
    record
}

fn version(dot: Dot, value: &str) -> Version {
    Version {
        origin: OpId(0),
        value: Stored::Text(Rc::from(value)),
        dot: Some(dot),
        context: VectorClock::new(),
        timestamp_us: 0,
        written_at: SimTime::ZERO,
        row: None,
    }
}

/// A record's counters, and its values with their dots.
type Known = (Vec<(Actor, u64)>, BTreeSet<(Option<Dot>, String)>);

fn known(record: &Record) -> Known {
    let counters = record.clock.entries().iter().map(|entry| (entry.actor, entry.counter));
    let versions = record.siblings.iter();
    (counters.collect(), versions.map(|one| (one.dot, one.value.to_string())).collect())
}

fn updated(case: &Case) -> Record {
    let server = record(case.get("server"));
    let context = vector(case.get("client_vv"));
    let value = Stored::Text(Rc::from(case.text("value")));
    let write = ClientWrite {
        origin: OpId(1),
        value: &value,
        context: &context,
        timestamp_us: 0,
        ttl: None,
    };
    let actor = actor(case.get("id"));
    reconcile::update(DOTS, Some(&server), &write, actor, SimTime::ZERO)
}

fn synced(case: &Case) -> Record {
    let records = case.list("clocks").iter().map(record);
    records.reduce(|one, other| reconcile::merge(DOTS, &one, &other)).unwrap()
}

#[test]
fn the_engine_updates_and_joins_siblings_as_the_published_sets_do() {
    each("dvvset", |case| {
        let found = match case.text("fn") {
            "update" => updated(case),
            "sync" => synced(case),
            _ => case.unknown(),
        };
        assert_eq!(known(&found), known(&record(case.get("expect"))), "{case:?}");
    });
}
