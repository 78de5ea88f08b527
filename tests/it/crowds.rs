//! When there are too many messages to read, the stage draws them as dots without routes or labels.

use crate::depiction::{FlightShape, FlightStatus, Stage};
use crate::projection::{DepictionCache, Selection, View};
use crate::scenario;
use crate::sim::history::Cursor;

/// Puts that each fan out to eleven nodes, on a lossy network.
const BUSY: &str = r#"{
  "version": 1,
  "cluster": {"preset": "dynamo", "nodes": 12, "quorum": {"n": 12, "r": 6, "w": 6}},
  "network": {"latency": {"uniform": ["20ms", "60ms"]}, "loss": "5/100"},
  "clients": ["Alice", "Bob"],
  "script": [
    {"at": "0ms", "put": {"client": "Alice", "key": "a", "value": ["milk"]}},
    {"at": "1ms", "put": {"client": "Bob", "key": "b", "value": ["milk"]}},
    {"at": "2ms", "put": {"client": "Alice", "key": "c", "value": ["milk"]}},
    {"at": "3ms", "put": {"client": "Bob", "key": "d", "value": ["milk"]}},
    {"at": "4ms", "put": {"client": "Alice", "key": "e", "value": ["milk"]}},
    {"at": "5ms", "put": {"client": "Bob", "key": "f", "value": ["milk"]}},
    {"at": "6ms", "put": {"client": "Alice", "key": "g", "value": ["milk"]}},
    {"at": "7ms", "put": {"client": "Bob", "key": "h", "value": ["milk"]}},
    {"at": "8ms", "put": {"client": "Alice", "key": "i", "value": ["milk"]}},
    {"at": "9ms", "put": {"client": "Bob", "key": "j", "value": ["milk"]}},
    {"run_until": "idle"}
  ]
}"#;

/// The maximum number of messages drawn with labels.
const WITH_WORDS: usize = 80;

fn is_right(stage: &Stage, selected: Option<u64>) {
    let here = || stage.flights.iter().filter(|flight| flight.status != FlightStatus::Lost);
    let is_crowd = here().count() > WITH_WORDS;
    assert_eq!(stage.is_crowded, is_crowd, "{} messages", here().count());
    for flight in here() {
        let is_meant = Some(flight.id) == selected;
        assert!(!is_meant || flight.shape == FlightShape::Pill, "the selected one is read");
        let is_dot = flight.shape == FlightShape::Dot;
        assert_eq!(is_dot, is_crowd && !is_meant && flight.status == FlightStatus::Flying);
    }
}

#[test]
fn messages_are_dots_exactly_while_there_are_too_many_to_read() {
    let scenario = scenario::parse(BUSY).expect("a well-formed file");
    let mut history = scenario::play(&scenario).history;
    let (mut cache, mut seen) = (DepictionCache::default(), [0_u32; 2]);
    for cursor in 0..=history.edge().0 {
        history.seek(Cursor(cursor));
        let last = history.world().flights().last().map(|flight| flight.id.0);
        for message in [None, last] {
            let selection = Selection { message, ..Selection::default() };
            let time = history.world().now();
            let depiction =
                cache.depiction(&View { history: &history, time, selection: &selection });
            is_right(&depiction.stage, message);
            seen[usize::from(depiction.stage.is_crowded)] += 1;
        }
    }
    assert!(seen.iter().all(|count| *count > 0), "both were seen: {seen:?}");
}
