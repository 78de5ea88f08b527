//! Tests events' secondary causes, using runs with known causes and invariants that hold for every seed.

use crate::dynamo::note::Note;
use crate::effort;
use crate::lab::swarm;
use crate::scenario;
use crate::sim::trace::{TraceEvent, TraceKind, find};
use serde_json::{Value, json};

/// Plays a script on three replicas. The trace calls them n0, n1 and n2.
fn play(preset: &str, script: &[Value]) -> Vec<TraceEvent> {
    let cluster = json!({"preset": preset, "nodes": 3, "preference": {"a": ["A", "B", "C"]}});
    let file = json!({"version": 1, "cluster": cluster, "clients": ["Ann"], "script": script,
        "network": {"latency": {"fixed": "5ms"}}});
    let scenario = scenario::parse(&file.to_string()).expect("a scenario");
    scenario::play(&scenario).history.trace().to_vec()
}

fn put(w: u8) -> Value {
    json!({"put": {"client": "Ann", "key": "a", "value": "milk", "via": "A", "w": w}})
}

fn get() -> Value {
    json!({"get": {"client": "Ann", "key": "a", "via": "A", "r": 3}})
}

fn lose(from: &str, to: &str) -> Value {
    json!({"link": {"from": from, "to": to, "drop": true}})
}

fn wait(time: &str) -> Value {
    json!({"advance": time})
}

fn causes<'a>(trace: &'a [TraceEvent], event: &TraceEvent) -> Vec<&'a TraceEvent> {
    let numbers = event.further_causes(trace).into_iter();
    numbers.map(|number| find(trace, number).expect("an event of the trace")).collect()
}

/// Finds the first event whose description contains `text`. Asserts that the descriptions of its secondary causes start
/// with the `expected` prefixes, in order.
#[track_caller]
fn assert_causes(trace: &[TraceEvent], text: &str, expected: &[&str]) {
    let event = trace.iter().find(|event| event.kind.to_string().contains(text)).expect(text);
    let found: Vec<_> = causes(trace, event).iter().map(|cause| cause.kind.to_string()).collect();
    assert_eq!(found.len(), expected.len(), "{found:?}");
    assert!(found.iter().zip(expected).all(|(line, start)| line.starts_with(start)), "{found:?}");
}

#[test]
fn a_quorum_names_only_the_answers_that_made_it() {
    let trace = play("dynamo", &[put(2), put(2), wait("1s")]);
    assert_causes(&trace, "met o0", &["n0 hears n0/n0 of o0", "n0 hears n1/n1 of o0"]);
    assert_causes(&trace, "met o1", &["n0 hears n0/n0 of o1", "n0 hears n1/n1 of o1"]);
}

#[test]
fn a_failure_and_a_suspicion_lead_back_to_the_lost_message() {
    for link in [lose("A", "C"), lose("C", "A")] {
        let trace = play("dynamo", &[link, put(3), wait("10s")]);
        assert_causes(&trace, "failed o0", &["n0 hears n0", "n0 hears n1", "n0 misses n2"]);
        assert_causes(&trace, "n0 suspects n2", &["n0 misses n2"]);
        assert_causes(&trace, "n0 misses n2", &["lose m"]);
    }
}

#[test]
fn a_suspicion_by_heartbeats_names_the_last_gossip() {
    let trace = play("cassandra", &[wait("5s"), json!({"crash": ["C"]}), wait("40s")]);
    assert_causes(&trace, "n0 suspects n2", &["lose m"]);
}

#[test]
fn a_repair_names_the_copies_it_compared() {
    for preset in ["dynamo", "cassandra"] {
        let trace = play(
            preset,
            &[put(3), wait("1s"), json!({"wipe": {"nodes": ["C"]}}), get(), wait("1s")],
        );
        assert_causes(&trace, "repairs after o1", &["n0 hears n0", "n0 hears n1", "n0 hears n2"]);
        assert_causes(&trace, "n1 n0 get", &["n1 stores k0"]);
    }
}

#[test]
fn a_stored_copy_names_the_one_it_replaced() {
    let trace = play("dynamo", &[put(3), wait("1s"), put(3), wait("1s")]);
    assert_causes(&trace, "n1 stores k0 for n1: {n0:1}", &[]);
    assert_causes(&trace, "n1 stores k0 for n1: {n0:2}", &["n1 stores k0 for n1: {n0:1}"]);
}

fn note(event: &TraceEvent) -> Option<&Note> {
    let TraceKind::Noted(_, note) = &event.kind else { return None };
    Some(note)
}

#[test]
fn causes_come_first_and_agree_with_what_the_coordinator_counted() {
    let counts = |note: &&Note| {
        matches!(note, Note::Answered { counts: true, .. } | Note::HeardDigest { counts: true, .. })
    };
    let mut quorums = 0;
    for seed in effort::thinned(0..300, 20) {
        let trace = swarm::trace_of(seed, true);
        for event in trace.events() {
            let causes = causes(trace.events(), event);
            let numbers = causes.iter().chain([&event]).map(|event| event.number);
            assert!(numbers.is_sorted_by(|a, b| a < b), "seed {seed}: {event}");
            let notes = || causes.iter().copied().filter_map(note);
            match note(event) {
                // After a blocking repair, `filled` counts current copies instead of answers.
                Some(Note::QuorumMet { filled, .. })
                    if !notes().any(|note| matches!(note, Note::Mended { .. })) =>
                {
                    let counted = notes().filter(counts).count();
                    assert_eq!(counted, usize::from(*filled), "seed {seed}: {event}");
                    quorums += 1;
                }
                Some(Note::Silent { .. } | Note::Unheard { .. } | Note::Repairs { .. }) => {
                    assert!(!causes.is_empty(), "seed {seed}: {event}");
                }
                _ => {}
            }
        }
    }
    assert!(quorums > effort::small_or(0, 1_000), "only {quorums} quorums");
}
