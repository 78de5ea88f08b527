//! Checks the trials of consistency levels against Cassandra's rules and the network's fixed delays.

use crate::check::sweep::Sweep;
use crate::dynamo::quorum::level::Level;
use crate::scenario;
use serde_json::{Value, json};

/// Runs the trials of the consistency levels at indexes `rows`, on `centers` data centers of three nodes. Latency is 1
/// ms inside a data center and 45 ms between them.
fn compared(centers: usize, script: Value, rows: &[usize]) -> Sweep {
    let mut file = json!({
        "version": 1,
        "cluster": {"preset": "cassandra"},
        "network": {
            "latency": {"fixed": "1ms"}, "client_latency": {"fixed": "1ms"}, "remote_latency": {"fixed": "45ms"},
        },
        "script": script,
    });
    for (name, nodes) in ["a", "b", "c"]
        .into_iter()
        .zip([["A", "B", "C"], ["D", "E", "F"], ["G", "H", "I"]])
        .take(centers)
    {
        file["cluster"]["data_centers"][name] = json!({"n": 3, "racks": {"r1": nodes}});
    }
    let played = scenario::play(&scenario::parse(&file.to_string()).unwrap());
    let mut sweep = Sweep::new(&played.history).unwrap();
    sweep.plan.settings = rows.iter().map(|row| sweep.plan.settings[*row]).collect();
    sweep.advance(u32::MAX);
    sweep
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn each_level_costs_and_survives_what_cassandras_rules_say() {
    // The run's own outage must not matter.
    let sweep =
        compared(2, json!([{"crash": ["D", "E", "F"]}, {"advance": "1s"}]), &[0, 1, 2, 3, 4]);
    // A put takes 2 ms to the coordinator and back, 2 more for a neighbor, and 90 to cross and return.
    // The second remote replica is 1 ms behind the relay.
    let expected = [
        // Level, put in ms, then without the last data center: whether puts and gets work. Stale reads there.
        ("LOCAL_ONE", 2, true, true, true),
        ("LOCAL_QUORUM", 4, true, true, true),
        ("QUORUM", 92, false, false, false),
        ("EACH_QUORUM", 93, false, false, false),
        ("EACH_QUORUM and LOCAL_QUORUM", 93, false, true, false),
    ];
    for (at, (name, put_ms, puts_work, gets_work, is_stale)) in expected.into_iter().enumerate() {
        let (tally, outage) = (sweep.tallies[at], sweep.outages[at]);
        assert_eq!(tally.put.unwrap().typical.as_us(), put_ms * 1_000, "{name}");
        assert_eq!((tally.failed.count, tally.stale.of), (0, 1_000), "{name}");
        assert_eq!(outage.failed.count, if puts_work { 0 } else { outage.failed.of }, "{name}");
        assert_eq!(outage.get.is_some(), gets_work, "{name}");
        // A reload arrives 40 ms before the write. It's excused only if it sees a put that overlapped its own.
        let stale = if is_stale { 950..=1_000 } else { 0..=0 };
        assert!(stale.contains(&tally.stale.count), "{name}: {:?}", tally.stale);
    }
}

#[test]
fn a_reload_that_waits_for_the_crossing_is_fresh() {
    let sweep = compared(2, json!([{"traffic": {"pause": "50ms"}}]), &[1]);
    assert_eq!((sweep.tallies[0].stale.count, sweep.tallies[0].stale.of), (0, 1_000));
}

#[test]
fn quorum_survives_the_loss_of_one_data_center_in_three() {
    assert_eq!(compared(3, json!([]), &[2]).outages[0].failed.count, 0);
}

#[test]
fn one_data_center_keeps_the_grid() {
    let sweep = compared(1, json!([]), &[8]);
    let all = Level::Count(3);
    assert_eq!((sweep.plan.settings[0].r, sweep.plan.settings[0].w), (all, all));
    assert!(sweep.outages.is_empty());
}
