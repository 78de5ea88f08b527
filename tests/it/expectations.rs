//! The messages that failed expectations report.

use crate::scenario;
use crate::tests::it::wording::hold_values;
use crate::tests::snapshot;

/// Runs a script on a small cluster with 4 ms latency. Returns, for each expectation, whether it held and its message.
fn found(cluster: &str, steps: &str) -> Vec<(bool, String)> {
    let text = format!(
        r#"{{"version": 1, "cluster": {{"nodes": ["A", "B", "C", "D"],
            "preference": {{"*": ["A", "B", "C", "D"]}}{cluster}}},
            "network": {{"latency": {{"fixed": "4ms"}}, "client_latency": {{"fixed": "2ms"}}}},
            "clients": ["Alice", "Bob"], "script": [{steps}]}}"#
    );
    let scenario = scenario::parse(&text).unwrap_or_else(|problem| panic!("{problem}"));
    let played = scenario::play(&scenario);
    let checked = played.checked.into_iter();
    checked.map(|checked| (checked.finding.held, checked.finding.found)).collect()
}

/// Runs a script like `found`, asserts that every expectation fails, and returns the failure messages.
fn failures(cluster: &str, steps: &str) -> Vec<String> {
    let found = found(cluster, steps);
    let held: Vec<&String> = found.iter().filter(|(held, _)| *held).map(|(_, text)| text).collect();
    assert!(held.is_empty(), "these held: {held:?}");
    found.into_iter().map(|(_, text)| text).collect()
}

#[test]
fn a_count_out_of_range_reports_its_bounds() {
    let told = failures(
        "",
        r#"{"seed": {"value": "tea"}}, {"get": {"client": "Bob"}}, {"run_until": "idle"},
           {"expect": {"verdict": {"stale_reads": 1}}},
           {"expect": {"verdict": {"stale_reads": {"at_least": 1}, "linearizable": true}}},
           {"expect": {"verdict": {"lost_acknowledged_writes": {"at_least": 2, "at_most": 3}}}},
           {"expect": {"verdict": {"initial": null, "regular": true}}},
           {"expect": {"verdict": {"initial": "milk", "regular": true}}}"#,
    );
    hold_values(
        "expectations: counts",
        &told,
        &[
            "stale_reads 0 1",
            "linearizable true stale_reads 0 at_least 1",
            "lost_acknowledged_writes 0 at_least 2 at_most 3",
            "regular false true",
            "regular false true",
        ],
    );
}

#[test]
fn nested_expectations_report_which_part_failed() {
    let told = failures(
        "",
        r#"{"put": {"id": "w", "client": "Bob", "value": "tea"}}, {"run_until": "idle"},
           {"expect": {"all": [{"op": "w", "outcome": "ok"}, {"converged": "x"}, {"op": "w", "acks": ["A"]}]}},
           {"expect": {"any": [{"diverged": "x"}, {"op": "w", "outcome": "unknown"}]}},
           {"expect": {"not": {"converged": "x"}}},
           {"expect": {"all": [{"not": {"any": [{"diverged": "x"}, {"node": "D", "absent": true}]}}]}}"#,
    );
    hold_values(
        "expectations: nested forms",
        &told,
        &["2 A B C A", "0 converged true false 1 ok unknown", "converged true", "0 1 true"],
    );
}

#[test]
fn unnamed_operations_are_identified_by_client_and_time() {
    let told = failures(
        "",
        r#"{"put": {"client": "Alice", "value": "tea", "via": "A"}}, {"run_until": "idle"},
           {"at": "100ms", "put": {"client": "Alice", "value": "milk", "via": "A"}}, {"run_until": "idle"},
           {"at": "200ms", "put": {"client": "Bob", "value": "jam", "via": "B"}}, {"run_until": "idle"},
           {"expect": {"some": {"kind": "get"}}},
           {"expect": {"some": {"kind": "put", "client": "Alice", "outcome": "ok", "count": {"at_most": 1}}}},
           {"expect": {"all": [
               {"some": {"kind": "put", "client": "Alice", "as": "hers"}}, {"some": {"kind": "put", "client": "Bob", "as": "his"}},
               {"order": {"first": "his", "second": "hers"}}]}},
           {"expect": {"all": [
               {"some": {"kind": "put", "as": "one"}}, {"some": {"kind": "put", "as": "two"}},
               {"some": {"kind": "put", "as": "three"}}, {"some": {"kind": "put", "as": "four"}},
               {"order": {"first": "one", "second": "two"}}, {"order": {"first": "two", "second": "three"}},
               {"order": {"first": "three", "second": "four"}}]}}"#,
    );
    hold_values(
        "expectations: unnamed operations",
        &told,
        &[
            "0 at_least 1",
            "2 at_most 1",
            "2 212ms 0ms Alice 0ms Bob 200ms",
            "Alice 0ms Alice 100ms Bob 200ms",
        ],
    );
}

#[test]
fn a_write_is_reported_with_its_own_version() {
    let told = failures(
        "",
        r#"{"put": {"id": "tea", "client": "Alice", "value": "tea", "via": "A"}}, {"run_until": "idle"},
           {"put": {"id": "milk", "client": "Bob", "value": "milk", "via": "A"}}, {"run_until": "idle"},
           {"get": {"id": "read", "client": "Bob"}},
           {"expect": {"stored": {"op": "tea", "nodes": ["A", "D"]}}},
           {"expect": {"written": {"op": "milk", "clock": {"A": 1}}}},
           {"expect": {"written": {"op": "read", "clock": {"A": 1}}}},
           {"expect": {"order": {"first": "read", "second": "tea"}}},
           {"expect": {"live_versions": {"is": 1}}},
           {"expect": {"live_versions": {"is": {"at_least": 3}}}}"#,
    );
    hold_values(
        "expectations: writes",
        &told,
        &["A B C A D", "A 2 A 1", "", "0ms", "2 1", "2 at_least 3"],
    );
}

/// Checks that an expectation gives up and fails if its `as` names could be bound to too many combinations of operations.
#[test]
fn a_choice_among_very_many_operations_is_given_up() {
    let put = r#"{"put": {"client": "Bob", "value": "v", "context": "none"}},"#.repeat(60);
    let steps = format!(
        r#"{put} {{"expect": {{"all": [
            {{"some": {{"kind": "put", "as": "a"}}}}, {{"some": {{"kind": "put", "as": "b"}}}}, {{"some": {{"kind": "put", "as": "c"}}}},
            {{"any": [{{"op": "a", "outcome": "ok"}}, {{"op": "b", "outcome": "ok"}}, {{"op": "c", "outcome": "ok"}}]}}]}}}}"#
    );
    hold_values("expectations: too many choices", &failures("", &steps), &["100000"]);
}

#[test]
fn failed_cluster_expectations_are_reported() {
    let told = failures(
        r#", "quorum": {"n": 3, "r": "one", "w": "quorum"}, "suspicion": "10s""#,
        r#"{"crash": ["B"]}, {"put": {"client": "Alice", "value": "tea", "via": "A"}}, {"run_until": "idle"},
           {"expect": {"messages": {"kind": "request", "count": 2}}},
           {"expect": {"members": ["A", "B", "C"]}},
           {"expect": {"quorum": {"n": 3, "r": 2, "w": {"at_most": 1}, "overlap": true}}},
           {"expect": {"knows": {"node": "A", "peer": "B", "is": "up"}}},
           {"expect": {"knows": {"node": "C", "peer": "B", "is": "no-member"}}},
           {"leave": ["D"]}, {"run_until": "idle"},
           {"expect": {"knows": {"node": "A", "peer": "D", "is": "down"}}}"#,
    );
    hold_values(
        "expectations: the cluster",
        &told,
        &[
            "1 2",
            "A B C D A B C",
            "3 1 2 2 at_most 1 false true",
            "down up",
            "up no-member",
            "no-member down",
        ],
    );
}

#[test]
fn session_violations_are_reported_with_client_and_time() {
    let told = failures(
        r#", "quorum": {"n": 3, "r": 1, "w": 1}, "read_repair": "none""#,
        r#"{"put": {"client": "Alice", "value": "old", "via": "A"}}, {"run_until": "idle"},
           {"link": {"from": "A", "to": "C", "delay": "1s"}},
           {"at": "100ms", "put": {"client": "Alice", "value": "new", "via": "A"}},
           {"at": "120ms", "get": {"client": "Bob", "via": "A"}}, {"at": "140ms", "get": {"client": "Bob", "via": "C"}},
           {"at": "160ms", "get": {"client": "Alice", "via": "C"}}, {"run_until": "idle"},
           {"expect": {"session": {"client": "Bob", "monotonic_reads": true, "read_your_writes": true}}},
           {"expect": {"session": {"key": "x", "read_your_writes": true, "monotonic_writes": true}}},
           {"expect": {"session": {"client": "Alice", "monotonic_reads": false}}},
           {"expect": {"resurrected": {}}}"#,
    );
    hold_values(
        "expectations: sessions",
        &told,
        &[
            "read_your_writes true monotonic_reads false true Bob 140ms",
            "read_your_writes false true Alice 160ms monotonic_writes true",
            "monotonic_reads true false",
            "0 at_least 1",
        ],
    );
}

#[test]
fn failed_temporal_expectations_report_the_time() {
    let told = failures(
        r#", "suspicion": "100ms""#,
        r#"{"put": {"id": "w", "client": "Alice", "value": "tea", "via": "A"}}, {"run_until": "idle"},
           {"at": "100ms", "put": {"client": "Bob", "value": "milk", "via": "A", "context": "none"}}, {"run_until": "idle"},
           {"at": "200ms", "crash": ["B"]}, {"at": "210ms", "put": {"client": "Alice", "value": "jam", "via": "A"}}, {"run_until": "idle"},
           {"advance": "10s"},
           {"expect": {"always": {"live_versions": {"is": {"at_most": 1}}}}},
           {"expect": {"once": {"live_versions": {"is": 3}}}},
           {"expect": {"most_siblings": {"at_most": 1}}},
           {"expect": {"not": {"once": {"knows": {"node": "A", "peer": "B", "is": "down"}}}}},
           {"expect": {"always": {"op": "w", "outcome": "ok"}}}"#,
    );
    hold_values(
        "expectations: always and once",
        &told,
        &["102ms 2 at_most 1", "2 3", "2 at_most 1 102ms", "272ms down", "0ms pending ok"],
    );
}

/// Checks that an expectation fails if the run has too many operations to check it after every event. The checkers are
/// slow, so they stop at a limit, and an unchecked expectation must not pass.
#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn a_verdict_after_every_event_of_very_many_operations_is_given_up() {
    let get = r#"{"get": {"client": "Bob"}}, {"run_until": "idle"},"#.repeat(260);
    let steps = format!(
        r#"{get} {{"expect": {{"always": {{"verdict": {{"linearizable": true}}}}}}}},
           {{"expect": {{"once": {{"session": {{"monotonic_reads": false}}}}}}}},
           {{"expect": {{"once": {{"all": [{{"some": {{"kind": "get", "as": "it"}}}}, {{"op": "it", "outcome": "unknown"}}]}}}}}}"#
    );
    let told = failures("", &steps);
    assert_eq!(told.len(), 3);
    for text in told {
        snapshot::sentence("expectations: too many operations", &text, &[]);
    }
}

#[test]
fn a_failed_trial_reports_its_step_or_expectation() {
    let told = failures(
        "",
        r#"{"put": {"id": "w", "client": "Alice", "value": "tea", "via": "A"}}, {"run_until": "idle"},
           {"expect": {"trial": {"do": [{"crash": ["A", "B", "C"]}, {"put": {"id": "v", "client": "Bob", "value": "milk", "via": "D"}}, {"run_until": "idle"}],
                                 "expect": [{"live_versions": {"is": 0}}, {"op": "v", "outcome": "ok"}]}}},
           {"expect": {"trial": {"do": [{"advance": "1s"}, {"run_until": {"converged": "x", "within": "1s"}}, {"wipe": {"nodes": ["A"]}}, {"run_until": {"converged": "x", "within": "1s"}}],
                                 "expect": [{"converged": "x"}]}}},
           {"expect": {"trial": {"do": [{"wipe": {"nodes": ["A", "B", "C"]}}], "expect": [{"verdict": {"lost_acknowledged_writes": 0}}]}}},
           {"expect": {"trial": {"do": [{"set": {"gossip": {"every": "1ms"}}}, {"advance": "10m"}], "expect": [{"converged": "x"}]}}}"#,
    );
    hold_values(
        "expectations: trials",
        &told,
        &["0 1 0 1 unknown ok", "3 1012ms", "0 lost_acknowledged_writes 1 0", "1 50000"],
    );
}

#[test]
fn shares_are_reported_as_numbers() {
    let text = r#"{"version": 1, "seed": 42, "cluster": {"nodes": 4, "virtual_nodes": 4, "placement": "equal-partitions"}, "script": [
        {"expect": {"ring": {"node": "A", "share": 0.3}}},
        {"expect": {"ring": {"node": "A", "share": {"at_least": 0.250001}}}},
        {"expect": {"ring": {"node": "A", "copies": true, "share": 1}}},
        {"expect": {"ring": {"greatest_over_mean": {"at_least": 1.000001, "at_most": 1.5}}}},
        {"expect": {"moved": {"since": "0s", "share": {"at_least": 0.000001}}}},
        {"expect": {"moved": {"since": "1h", "share": 0}}}]}"#;
    let played = scenario::play(&scenario::parse(text).expect("a scenario"));
    assert!(played.checked.iter().all(|checked| !checked.finding.held));
    let told: Vec<&str> =
        played.checked.iter().map(|checked| checked.finding.found.as_str()).collect();
    hold_values(
        "expectations: shares",
        &told,
        &[
            "0.25 0.3",
            "0.25 at_least 0.250001",
            "0.3125 1",
            "greatest_over_mean 1 at_least 1.000001 at_most 1.5",
            "0 at_least 0.000001",
            "1h",
        ],
    );
}

/// With an explicit preference list, its first node is the first replica of every key.
#[test]
fn an_explicit_preference_list_gives_all_keys_to_its_first_node() {
    let told = failures("", r#"{"expect": {"ring": {"node": "A", "share": 0.25}}}"#);
    hold_values("expectations: a walk by hand", &told, &["1 0.25"]);
    let all = found("", r#"{"expect": {"ring": {"greatest_over_mean": 4}}}"#);
    assert!(matches!(all[..], [(true, _)]), "{all:?}");
    hold_values("expectations: a share that holds", &[&all[0].1], &["greatest_over_mean 4"]);
}

/// Checks that `not` fails around an expectation that is undecided because it has too many `as` bindings to try. If
/// undecided counted as false, the negation would pass.
#[test]
fn too_many_choices_decide_nothing_within_not() {
    let put = r#"{"put": {"client": "Bob", "value": "v", "context": "none"}},"#.repeat(60);
    let steps = format!(
        r#"{put} {{"expect": {{"not": {{"all": [
            {{"some": {{"kind": "put", "as": "a"}}}}, {{"some": {{"kind": "put", "as": "b"}}}},
            {{"all": [{{"some": {{"kind": "put", "as": "c"}}}}, {{"any": [{{"order": {{"first": "a", "second": "c"}}}}, {{"order": {{"first": "b", "second": "c"}}}}]}}]}}]}}}}}}"#
    );
    hold_values("expectations: too many choices", &failures("", &steps), &["100000"]);
}

/// A key has no lost writes before its first use.
#[test]
fn a_key_that_is_used_late_has_lost_nothing_before() {
    let steps = r#"{"get": {"client": "Bob", "key": "early"}}, {"run_until": "idle"},
        {"put": {"client": "Bob", "key": "late", "value": "v"}}, {"run_until": "idle"},
        {"expect": {"always": {"verdict": {"key": "late", "lost_acknowledged_writes": 0, "linearizable": true}}}}"#;
    let all = found("", steps);
    assert!(matches!(all[..], [(true, _)]), "{all:?}");
    let values = ["linearizable true lost_acknowledged_writes 0"];
    hold_values("expectations: always so far", &[&all[0].1], &values);
}

/// Neither an undecided expectation nor its negation passes.
#[test]
fn negating_an_undecided_expectation_fails() {
    let told = failures(
        r#", "gossip": {"every": "10ms"}"#,
        r#"{"put": {"id": "w", "client": "Bob", "value": "tea"}}, {"advance": "1s"},
           {"expect": {"trial": {"do": [{"advance": "2h"}], "expect": [{"op": "w", "outcome": "ok"}]}}},
           {"expect": {"not": {"trial": {"do": [{"advance": "2h"}], "expect": [{"op": "w", "outcome": "ok"}]}}}},
           {"expect": {"not": {"all": [{"op": "w", "outcome": "ok"},
              {"trial": {"do": [{"advance": "2h"}], "expect": [{"op": "w", "outcome": "ok"}]}}]}}}"#,
    );
    hold_values("expectations: a trial that is too long", &told, &["50000"; 3]);
}

/// An undecided operand doesn't matter if another one decides the result.
#[test]
fn any_passes_despite_an_undecided_operand() {
    let told = found(
        r#", "gossip": {"every": "10ms"}"#,
        r#"{"put": {"id": "w", "client": "Bob", "value": "tea"}}, {"advance": "1s"},
           {"expect": {"any": [{"op": "w", "outcome": "ok"},
              {"trial": {"do": [{"advance": "2h"}], "expect": [{"op": "w", "outcome": "ok"}]}}]}},
           {"expect": {"not": {"all": [{"op": "w", "outcome": "unknown"},
              {"trial": {"do": [{"advance": "2h"}], "expect": [{"op": "w", "outcome": "ok"}]}}]}}}"#,
    );
    assert!(told.iter().all(|(held, _)| *held), "{told:?}");
}

/// Expectations see a suspicion expire, even though no event marks it.
#[test]
fn once_and_always_see_changes_without_events() {
    let told = found(
        "",
        r#"{"suspect": {"node": "A", "peer": "B"}}, {"advance": "10s"},
           {"expect": {"once": {"knows": {"node": "A", "peer": "B", "is": "up"}}}},
           {"expect": {"not": {"always": {"knows": {"node": "A", "peer": "B", "is": "down"}}}}},
           {"expect": {"once": {"members": ["A", "B", "C", "D"]}}}"#,
    );
    assert!(told.iter().all(|(held, _)| *held), "{told:?}");
}

#[test]
fn a_node_that_is_down_believes_nothing() {
    let told = failures(
        "",
        r#"{"crash": ["A", "B"]}, {"expect": {"knows": {"node": "A", "peer": "B", "is": "up"}}}"#,
    );
    hold_values("expectations: a dead node", &told, &[""]);
}

#[test]
fn a_whole_number_may_be_written_with_a_point() {
    let told = found(
        "",
        r#"{"expect": {"ring": {"greatest_over_mean": {"at_most": 9.0}}}},
           {"expect": {"ring": {"node": "A", "share": 1.0}}}"#,
    );
    assert!(told.iter().all(|(held, _)| *held), "{told:?}");
}
