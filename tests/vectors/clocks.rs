//! Voldemort's vector clocks.

use crate::dynamo::clock::{Actor, Relation, VectorClock};
use crate::dynamo::ids::NodeId;
use crate::time::SimTime;
use serde_json::Value;

use crate::tests::vectors::data::{each, list, small_or_zero};

/// Builds the engine's clock from a list of increments.
fn engine_clock(changes: &Value) -> VectorClock {
    let mut clock = VectorClock::new();
    for node in list(changes) {
        clock.increment(Actor::Node(NodeId(small_or_zero(node)), 0), SimTime::ZERO);
    }
    clock
}

#[test]
fn event_vclock() {
    each("event_vclock", |case| {
        let [mut a, b] = ["a", "b"].map(|field| engine_clock(case.get(field)));
        match case.text("fn") {
            "compare" => {
                let name = match a.relation(&b) {
                    // Voldemort also reports equal clocks as BEFORE.
                    Relation::Before | Relation::Equal => "BEFORE",
                    Relation::After => "AFTER",
                    Relation::Concurrent => "CONCURRENTLY",
                };
                assert_eq!(name, case.text("expect"), "{case:?}");
            }
            "merge" => {
                a.merge(&b);
                assert_eq!(a, engine_clock(case.get("expect")), "{case:?}");
            }
            _ => case.unknown(),
        }
    });
}
