//! Run-time diagnostics: the actual values behind failed expectations, and warnings about steps that couldn't
//! run as written.

use crate::scenario::{self, Problem};
use crate::tests::it::mistakes::script;
use crate::tests::it::wording::hold_values;

/// Plays a script with these steps. Returns the messages of the failed expectations, and the run's warnings.
fn told(steps: &str) -> (Vec<String>, Vec<Problem>) {
    let scenario = scenario::parse(&script(steps)).expect("a well-formed file");
    let played = scenario::play(&scenario);
    let failed = played.checked.iter().filter(|checked| !checked.finding.held);
    (failed.map(|checked| checked.finding.found.clone()).collect(), played.warnings)
}

/// Checks each warning's path and the values it names, and compares the sentences with the snapshot.
#[track_caller]
fn hold_warnings(id: &str, warnings: &[Problem], expected: &[(&str, &str)]) {
    let (places, values): (Vec<&str>, Vec<&str>) = expected.iter().copied().unzip();
    assert_eq!(warnings.iter().map(Problem::place).collect::<Vec<_>>(), places);
    hold_values(id, &warnings.iter().map(Problem::sentence).collect::<Vec<_>>(), &values);
}

#[test]
fn actual_values_use_file_syntax_and_show_the_difference() {
    let (found, _) = told(
        r#"{"put": {"id": "w", "client": "Bob", "value": ["milk", "eggs"]}}, {"run_until": "idle"},
           {"expect": {"op": "w", "outcome": "unknown", "values": [["eggs", "milk"]]}},
           {"expect": {"node": "A", "values": ["tea"], "absent": false}}"#,
    );
    hold_values(
        "runs: values that differ",
        &found,
        &["ok unknown eggs milk", "eggs milk tea false"],
    );
}

#[test]
fn ineffective_and_late_steps_get_warnings() {
    let (_, warnings) = told(
        r#"{"handoff": {"from": "D", "to": "A"}}, {"advance": "1s"}, {"at": "500ms", "heal": true}"#,
    );
    hold_warnings(
        "runs: idle and late steps",
        &warnings,
        &[("script[0].handoff", "D A"), ("script[2].at", "500ms 1s")],
    );
}

#[test]
fn useless_and_missing_waits_get_warnings() {
    let (_, warnings) = told(
        r#"{"get": {"id": "g", "client": "Bob"}}, {"put": {"client": "Bob", "value": "v", "context": "g"}},
           {"run_until": {"op": "g"}}, {"delete": {"client": "Bob", "context": "g"}},
           {"at": "5s", "heal": true}, {"run_until": {"time": "1s"}}"#,
    );
    hold_warnings(
        "runs: missing and needless waits",
        &warnings,
        &[("script[1].put", "run_until"), ("script[5].run_until", "1s 5s")],
    );
}

/// A put that takes its context from an earlier write gets a warning only if that write's coordinator hasn't stored it yet.
/// Last write wins needs no context, so it gets no warning.
#[test]
fn a_missing_context_gets_a_warning_only_if_it_matters() {
    for (preset, after, is_replaced) in [
        ("riak", "8ms", true),
        ("riak", "1ms", false),
        ("cassandra", "1ms", true),
        ("mysql", "1ms", true),
    ] {
        let file = format!(
            r#"{{"version": 1, "cluster": {{"preset": "{preset}", "nodes": ["A", "B", "C"]}},
                "network": {{"latency": {{"fixed": "5ms"}}}}, "clients": ["Bob"], "script": [
                {{"put": {{"id": "w", "client": "Bob", "value": "v1", "via": "A"}}}},
                {{"after": "{after}", "put": {{"client": "Bob", "value": "v2", "via": "A", "context": "w"}}}},
                {{"run_until": "idle"}}, {{"expect": {{"node": "A", "values": ["v2"]}}}}]}}"#
        );
        let played = scenario::play(&scenario::parse(&file).expect("a well-formed file"));
        assert_eq!(played.held(), is_replaced, "{preset} after {after}");
        assert_eq!(played.warnings.is_empty(), is_replaced, "{preset} after {after}");
    }
}

#[test]
fn a_handoff_to_new_owners_does_not_count_as_empty() {
    // C isn't a replica under the new N, so D's hint for it goes to A and B.
    let file = r#"{"version": 1, "network": "manual", "clients": ["Ann"],
        "cluster": {"preset": "dynamo", "nodes": ["A", "B", "C", "D"], "preference": {"*": ["A", "B", "C", "D"]}},
        "script": [{"suspect": {"node": "A", "peer": "C"}},
            {"put": {"id": "w", "client": "Ann", "value": "v", "via": "A"}}, {"deliver": {"op": "w", "to": ["D"]}},
            {"set": {"quorum": {"n": 2, "r": 1, "w": 1}}}, {"handoff": {"from": "D", "to": "B"}},
            {"expect": {"node": "B", "values": ["v"]}}, {"handoff": {"from": "D", "to": "B"}}]}"#;
    let played = scenario::play(&scenario::parse(file).expect("a well-formed file"));
    assert!(played.held());
    let warnings = played.warnings;
    hold_warnings("runs: a second handoff", &warnings, &[("script[6].handoff", "D B")]);
}

#[test]
fn a_message_that_is_not_in_flight_gets_a_warning() {
    let (found, warnings) = told(
        r#"{"hold": {"message": 0}}, {"put": {"client": "Bob", "value": "v", "via": "A"}},
           {"drop": {"message": 7}}, {"pause": ["A"]}, {"advance": "20ms"}, {"delay": {"message": 0, "until": "1s"}},
           {"resume": ["A"]}, {"advance": "1ms"}, {"duplicate": {"message": 0}}, {"release": {"message": 1}},
           {"hold": {"message": 1}}, {"hold": {"message": 1}}, {"drop": {"message": 2}}, {"deliver": {"message": 2}},
           {"advance": "1ms"}, {"delay": {"message": 1, "until": "21ms"}}"#,
    );
    hold_values("runs: an arrival in the past", &found, &["1 21ms 22ms"]);
    hold_warnings(
        "runs: messages that are not in flight",
        &warnings,
        &[
            ("script[0].hold", "0"),
            ("script[2].drop", "7 0"),
            ("script[5].delay", "0 A"),
            ("script[8].duplicate", "0 A 20ms"),
            ("script[9].release", "1"),
            ("script[11].hold", "1"),
            ("script[13].deliver", "2 21ms"),
        ],
    );
}

#[test]
fn an_impossible_disk_restore_gets_a_warning() {
    let (found, warnings) = told(
        r#"{"advance": "1s"}, {"join": ["F"]}, {"advance": "1s"}, {"pause": ["B"]}, {"crash": ["C", "F"]},
           {"restore": {"nodes": ["A", "B", "C", "F"], "as_of": "500ms"}},
           {"restore": {"nodes": ["C"], "as_of": "2001ms"}},
           {"replace": {"node": "A"}}"#,
    );
    hold_values("runs: a backup from the future", &found, &["2001ms 2s"]);
    hold_warnings(
        "runs: disks that cannot be restored",
        &warnings,
        &[
            ("script[5].restore", "A"),
            ("script[5].restore", "B"),
            ("script[5].restore", "F 500ms"),
            ("script[7].replace", "A"),
        ],
    );
}
