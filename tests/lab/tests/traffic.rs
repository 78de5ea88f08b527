//! Tests the shop's traffic against the ring's geometry, the checkers and the PBS model.

mod capacity;
mod fates;
mod levels;
mod limits;
mod runs;
mod staleness;

use crate::scenario::{self, Played};
use crate::sim::traffic::{Shop, Totals};
use std::ops::Range;

const PRESETS: [&str; 5] = ["dynamo", "riak", "cassandra", "dynamodb", "mysql"];

/// Writes a scenario from the fields of its cluster, the fields of its network, and its steps.
fn file(seed: u64, cluster: &str, network: &str, steps: &str) -> String {
    format!(
        r#"{{"version": 1, "seed": {seed}, "clients": ["Alice", "Bob"], "cluster": {{{cluster}}},
        "network": {{{network}}}, "script": [{steps}]}}"#
    )
}

/// Plays a scenario whose expectations must hold.
fn play(text: &str) -> Played {
    let scenario = scenario::parse(text).unwrap_or_else(|error| panic!("{error} in {text}"));
    let played = scenario::play(&scenario);
    assert!(played.held(), "{:?} in {text}", played.checked);
    played
}

fn shop(played: &Played) -> &Shop {
    played.history.edge_world().shop().expect("the shop was open")
}

fn totals(played: &Played, seconds: Range<u64>) -> Totals {
    Totals::of(shop(played).seconds().iter().filter(|second| seconds.contains(&second.number)))
}

/// With six equal arcs and N = 3, the keys of two arcs have both B and C among their replicas.
#[test]
fn two_dead_neighbors_fail_a_third_of_the_visits_unless_the_quorum_is_sloppy() {
    for (mode, expected_percent) in [("strict", 62..=71), ("sloppy", 100..=100)] {
        let cluster =
            format!(r#""nodes": 6, "quorum_mode": "{mode}", "ring": {{"from": 0, "to": 359}}"#);
        let steps = r#"{"traffic": true}, {"at": "1s", "crash": ["B"]}, {"at": "5s", "crash": ["C"]},
            {"at": "22s", "traffic": false}, {"advance": "2s"}"#;
        let played = play(&file(1, &cluster, "", steps));
        let (one_down, two_down) = (totals(&played, 2..4), totals(&played, 6..22));
        assert_eq!((one_down.visits, one_down.saved, two_down.visits), (100, 100, 800), "{mode}");
        let percent = two_down.saved * 100 / two_down.visits;
        assert!(expected_percent.contains(&percent), "{mode}: {percent}% saved");
        assert_eq!(two_down.saved + two_down.not_saved, two_down.visits, "{mode}");
    }
}
