//! `quorumscope compare`.

use crate::piped;
use serde_json::{Value, json};

#[test]
fn a_file_without_traffic_gets_the_default_visits() {
    // With one of two replicas down, only R = W = 1 can save a cart.
    let cluster = json!({"nodes": 2, "quorum": {"n": 2, "r": 1, "w": 2}, "quorum_mode": "strict"});
    let file = json!({"version": 1, "cluster": cluster, "script": [{"crash": ["B"]}]}).to_string();
    let ended = piped(&["compare", "-", "--json"], &file);
    assert_eq!((ended.code, &*ended.complaints), (0, ""));
    let report: Value = serde_json::from_str(&ended.output).expect("JSON");
    assert_eq!([&report["visits"], &report["added_visits"]], [1_000, 1_000]);
    let rows = report["settings"].as_array().expect("a list").iter();
    let rows: Value =
        rows.map(|it| json!([it["r"], it["w"], it["is_current"], it["saved"]])).collect();
    assert_eq!(
        rows,
        json!([[1, 1, false, 1_000], [1, 2, true, 0], [2, 1, false, 0], [2, 2, false, 0]])
    );

    let text = piped(&["compare", "-"], &file).output;
    assert_eq!(text.matches("(1,000 in 1,000)").count(), 3, "{text}");
    assert!(text.contains(report["notes"][0].as_str().expect("a note")), "{text}");
}

#[test]
fn manual_delivery_is_refused() {
    let ended = piped(&["compare", "-"], r#"{"version": 1, "network": "manual", "script": []}"#);
    assert_eq!((ended.code, &*ended.output), (2, ""));
    assert!(ended.complaints.contains("Shoppers"), "{}", ended.complaints);
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn two_data_centers_get_one_row_for_each_level() {
    let center = |node| json!({"n": 1, "racks": {"r1": [node]}});
    let centers = json!({"east": center("A"), "west": center("B")});
    let cluster =
        json!({"preset": "cassandra", "data_centers": centers, "quorum": {"r": "one", "w": "all"}});
    let file = json!({"version": 1, "cluster": cluster, "script": []}).to_string();
    let report: Value =
        serde_json::from_str(&piped(&["compare", "-", "--json"], &file).output).expect("JSON");
    let rows = report["settings"].as_array().expect("a list").iter();
    let rows: Value =
        rows.map(|it| json!([it["r"], it["w"], it["is_current"], it["outage"]["saved"]])).collect();
    let expected = json!([
        ["local_one", "local_one", false, 200],
        ["local_quorum", "local_quorum", false, 200],
        ["quorum", "quorum", false, 0],
        ["each_quorum", "each_quorum", false, 0],
        ["local_quorum", "each_quorum", false, 0],
        ["one", "all", true, 0],
    ]);
    assert_eq!((rows, &report["far_data_center"]), (expected, &json!("west")));

    let text = piped(&["compare", "-"], &file).output;
    assert!(text.starts_with(report["finding"].as_str().expect("a finding")), "{text}");
}
