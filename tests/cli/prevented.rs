//! Explanations, headlines and pictures name the rule that kept something from happening.

use crate::pictures::Still;
use crate::{piped, snapshot};
use serde_json::{Value, json};

fn file(cluster: &Value, script: &Value) -> String {
    let clients =
        if cluster["data_centers"].is_null() { json!(["Alice"]) } else { json!(["Alice", "Bob"]) };
    json!({"version": 1, "cluster": cluster, "clients": clients, "script": script}).to_string()
}

fn why(file: &str) -> Value {
    let ended = piped(&["why", "-", "--json"], file);
    assert_eq!(ended.complaints, "");
    serde_json::from_str(&ended.output).expect("JSON")
}

fn text<'a>(report: &'a Value, field: &str) -> &'a str {
    report[field].as_str().expect("a text")
}

/// Returns the explanation's only step of this kind. Asserts that it's a cause, not just background.
fn cause<'a>(report: &'a Value, kind: &str) -> &'a Value {
    let steps = report["explanation"].as_array().expect("a list");
    let own = Vec::from_iter(steps.iter().filter(|it| it["kind"] == kind));
    assert!(own.len() == 1 && own[0]["is_background"] == false, "{kind}: {report:#}");
    own[0]
}

fn cassandra() -> Value {
    json!({"preset": "cassandra", "nodes": 3})
}

fn two_sites() -> Value {
    let site = |nodes: [&str; 2], client: &str| json!({"n": 2, "racks": {"r": nodes}, "clients": [client]});
    let sites = json!({"oslo": site(["A", "B"], "Alice"), "lima": site(["C", "D"], "Bob")});
    json!({"preset": "cassandra", "data_centers": sites, "quorum": {"r": "quorum", "w": "quorum"}})
}

#[test]
fn a_put_at_any_fails_because_of_the_hint_window() {
    let cluster = json!({"preset": "cassandra", "nodes": 3, "preference": {"k": ["A", "B", "C"]},
        "max_hint_window": "20m", "quorum": {"n": 2, "r": 1, "w": "any"}});
    let script = json!([{"kill": ["A", "B"]}, {"wait": "1h"},
        {"put": {"key": "k", "value": "7", "via": "C"}}, {"advance": "15s"}]);
    let report = why(&file(&cluster, &script));
    let step = text(cause(&report, "hint-dropped"), "text");
    snapshot::sentence("why-program: no hints at ANY", step, &["A and B", "20 min"]);
    assert_eq!(report["changes"][0]["differs"], true);
}

#[test]
fn the_sibling_limit_is_cured_by_a_context_first() {
    let put = |item: &str| json!({"put": {"value": [item], "context": {}, "via": "A"}});
    let pause = json!({"advance": "1s"});
    let script = json!([put("tea"), pause, put("jam"), pause, put("oil"), pause]);
    let report = why(&file(&json!({"preset": "riak", "nodes": 3, "max_siblings": 2}), &script));
    cause(&report, "unmerged");
    let first = &report["changes"][0];
    assert_eq!(first["differs"], true);
    snapshot::sentence("why-program: get and merge", text(first, "change"), &["tea", "jam", "oil"]);
}

#[test]
fn an_old_value_outlives_a_ttl_because_the_grace_period_ends() {
    for purge in [json!({"compact": ["A", "B"]}), json!({"wait": "1s"})] {
        let script = json!([{"put": {"value": "1", "via": "A"}}, {"wait": "1s"}, {"kill": ["C"]},
            {"wait": "5h"}, {"put": {"value": "2", "via": "A", "ttl": "12d"}}, {"wait": "1m"},
            {"restart": ["C"]}, {"wait": "25d"}, purge, {"get": {"via": "A", "r": "ALL"}}, {"wait": "1s"}]);
        cause(&why(&file(&cassandra(), &script)), "grace-over");
    }
}

#[test]
fn distance_explains_the_delay_but_not_the_result() {
    let put = json!({"put": {"client": "Alice", "value": "7", "via": "A"}});
    let get = json!({"get": {"client": "Bob", "via": "C"}});
    let pause = json!({"advance": "1s"});
    for script in [json!([put, pause]), json!([put, pause, get, pause])] {
        let report = why(&file(&two_sites(), &script));
        let steps = report["explanation"].as_array().expect("a list");
        assert!(steps.iter().all(|it| it["kind"] != "distant" || it["is_background"] == true));
        assert_ne!(text(&report, "lead"), text(&report["delay"], "lead"));
    }
}

#[test]
fn a_result_comes_before_the_wait_that_followed_it() {
    let put = json!({"put": {"value": "7"}});
    let result = why(&file(&cassandra(), &json!([put, {"advance": "1s"}])));
    let waited = why(&file(&cassandra(), &json!([put, {"wait": "3d"}])));
    assert!(text(&waited, "headline").starts_with(text(&result, "headline")), "{waited:#}");
}

#[test]
fn the_headline_names_a_write_whose_last_copy_was_wiped() {
    for preset in ["mysql", "cassandra"] {
        let cluster = json!({"preset": preset, "nodes": 3});
        let script = json!([{"put": {"value": "7"}}, {"advance": "1s"},
            {"wipe": {"nodes": ["A", "B", "C"]}}, {"wait": "1h"}]);
        let report = why(&file(&cluster, &script));
        assert_eq!(report["question_kind"], "lost-write");
        assert!(text(&report, "headline").contains("“7”"), "{report:#}");
    }
}

#[test]
fn a_revived_value_is_headed_by_its_verdict() {
    let cluster = json!({"preset": "riak", "nodes": 4, "preference": {"k": ["A", "B", "C", "D"]}});
    let ask = json!({"key": "k", "via": "A"});
    let script = json!([{"kill": ["B"]}, {"wait": "3m"}, {"put": {"key": "k", "value": "7", "via": "A"}},
        {"wait": "1s"}, {"kill": ["D"]}, {"restart": ["B"]}, {"wait": "10m"}, {"delete": ask},
        {"wait": "1m"}, {"get": ask}, {"wait": "10m"}, {"restart": ["D"]}, {"wait": "10m"},
        {"get": ask}, {"wait": "1s"}]);
    let report = why(&file(&cluster, &script));
    let verdict = &report["verdicts"][0];
    assert_eq!(verdict["kind"], "returned-key");
    assert!(text(&report, "headline").starts_with(text(verdict, "title")), "{report:#}");
}

#[test]
fn the_diagram_names_data_centers_and_the_hint_window() {
    let script = json!([{"kill": ["D"]}, {"wait": "5h"},
        {"put": {"client": "Alice", "value": "7", "via": "A"}}, {"wait": "1m"}]);
    let still = Still::of(&file(&two_sites(), &script), "--view sequence --no-caption");
    let words = still.words();
    let count = |part: &str| words.iter().filter(|it| it.contains(part)).count();
    assert_eq!([count("oslo"), count("lima"), count("3 h")], [2, 2, 1], "{words:?}");
}
