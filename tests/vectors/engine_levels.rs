//! Runs the published cases for consistency levels and Riak puts against the engine. Skips those that need
//! transactions or a count of distinct machines.

use crate::dynamo::ids::NodeId;
use crate::dynamo::policy::{Policy, Quorum};
use crate::dynamo::quorum::level::{Level, Needed, Required, Shortfall};
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::quorum::put::PutQuorum;
use crate::tests::vectors::data::{cases, small_or_zero, smalls, text};
use crate::tests::vectors::engine_centers;
use crate::time::SimTime;
use serde_json::Value;
use std::cell::Cell;

/// Parses a Cassandra level. Returns `None` for levels that involve transactions.
fn level(name: &str) -> Option<Level> {
    Level::named(&name.to_lowercase())
}

fn policy(n: u8) -> Policy {
    Policy { quorum: Quorum::of(n, 1, 1), ..Policy::default() }
}

#[test]
fn the_engine_has_the_published_consistency_levels() {
    let judged = Cell::new(0);
    cases("cl").iter().for_each(|case| {
        let copies = smalls(case.get("rf"));
        let quorum = engine_centers::quorum(&copies);
        let found = match case.text("fn") {
            "required" => level(case.text("cl")).map(|level| {
                assert_eq!(case.small("dc"), 0, "{case:?}");
                // The published number for EACH_QUORUM is per data center.
                let times = if level == Level::EachQuorum { copies.len() } else { 1 };
                let answers = Required::of_write(Needed::answers(level), quorum).answers;
                assert_eq!(
                    usize::from(answers),
                    usize::from(case.small("expect")) * times,
                    "{case:?}"
                );
            }),
            "strong" => level(case.text("write")).zip(level(case.text("read"))).map(|(w, r)| {
                let quorum = Quorum { r, w, ..quorum };
                assert_eq!(
                    quorum.stored() + quorum.reads() > quorum.n,
                    case.is("expect"),
                    "{case:?}"
                );
                // The published rule only adds up numbers, so it misses that these two share a data center.
                let meet_anyway = (w, r) == (Level::EachQuorum, Level::LocalQuorum);
                assert_eq!(quorum.overlap() > 0, case.is("expect") || meet_anyway, "{case:?}");
            }),
            "available" => level(case.text("cl")).map(|_| {
                let alive = smalls(case.get("alive"));
                engine_centers::assert_available(
                    case.text("cl"),
                    &copies,
                    &alive,
                    0,
                    case.is("expect"),
                );
            }),
            _ => case.unknown(),
        };
        judged.set(judged.get() + u32::from(found.is_some()));
    });
    assert!(judged.get() >= 39, "only {} cases judged the engine", judged.get());
}

/// Builds a put's quorum from a test vector's `state`. The replicas that stored the put come first (primaries before
/// stand-ins), then those that failed, then those yet to answer.
fn put(state: &Value) -> PutQuorum {
    let number = |field: &str| small_or_zero(&state[field]);
    let small = |field: &str| u8::try_from(number(field)).expect("a small number");
    let count = |field: &str| Some(Level::Count(small(field)));
    let n = small("n");
    let needed = Needed { answers: count("w"), primaries: count("pw"), stored: count("dw") };
    let required = Required::of_write(needed, &policy(n));
    // The engine's replicas store before they answer, so receipts count as answers only without DW and PW.
    let only_receipts = number("dw") == 0 && number("pw") == 0;
    let stored = number(if only_receipts { "num_w" } else { "num_dw" });
    // Stand-ins come last among the replicas that stored.
    let is_stand_in = |place: u16| !only_receipts && (number("num_pw")..stored).contains(&place);
    let plan: Vec<Replica> = (0..u16::from(n))
        .map(|place| {
            let holder = if is_stand_in(place) { NodeId(place + 100) } else { NodeId(place) };
            Replica { holder, primary: NodeId(place) }
        })
        .collect();
    let mut put = PutQuorum::new(n, required.answers, true, &plan, SimTime::ZERO)
        .with_primaries(required.primaries);
    for (place, replica) in (0..).zip(&plan) {
        if place < stored + number("num_fail") {
            assert!(put.add_answer(*replica, place < stored, SimTime::ZERO));
        }
    }
    put
}

#[test]
fn the_engine_decides_the_published_puts() {
    let judged = Cell::new(0);
    cases("riak_put_core").iter().for_each(|case| {
        // The engine doesn't count distinct machines.
        if case.text("fn") == "diverse" || small_or_zero(&case.get("state")["node_confirms"]) > 0 {
            return;
        }
        let put = put(case.get("state"));
        match case.text("fn") {
            "enough" => {
                let enough = put.is_met() || put.is_hopeless();
                assert_eq!(enough, case.is("expect"), "{case:?}");
            }
            "response" => {
                let expected = case.get("expect");
                let shortfall = expected.is_object().then(|| match text(&expected["error"]) {
                    "dw_val_unsatisfied" => Shortfall::Answers,
                    "pw_val_unsatisfied" => {
                        let number = |field: &str| {
                            u8::try_from(small_or_zero(&expected[field])).expect("a small number")
                        };
                        Shortfall::Primaries { filled: number("got"), needed: number("required") }
                    }
                    _ => case.unknown(),
                });
                assert_eq!(put.is_hopeless().then(|| put.shortfall()), shortfall, "{case:?}");
                assert_eq!(put.is_met(), shortfall.is_none(), "{case:?}");
            }
            _ => case.unknown(),
        }
        judged.set(judged.get() + 1);
    });
    assert!(judged.get() >= 15, "only {} cases judged the engine", judged.get());
}
