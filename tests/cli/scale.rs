//! `quorumscope scale`.

use crate::piped;
use serde_json::{Value, json};

#[test]
fn a_file_with_one_leader_is_measured_beside_a_ring() {
    let file = json!({"version": 1, "cluster": {"preset": "mysql", "capacity": 20}}).to_string();
    let ended = piped(&["scale", "-", "--json"], &file);
    assert_eq!((ended.code, &*ended.complaints), (0, ""));
    let report: Value = serde_json::from_str(&ended.output).expect("JSON");
    assert_eq!([&report["capacity"], &report["saved_percent"]], [20, 99]);
    let lines = report["lines"].as_array().expect("a list");
    let names: Value = lines.iter().map(|it| json!([it["preset"], it["hot_cart"]])).collect();
    assert_eq!(
        names,
        json!([["mysql", false], ["dynamo", false], ["mysql", true], ["dynamo", true]])
    );
    let rate = |line: usize, size: usize| lines[line]["points"][size]["visits_per_second"].as_u64();
    assert!(rate(0, 0) > rate(1, 0) && rate(1, 3) > rate(1, 0).map(|it| 2 * it), "{lines:?}");
}

#[test]
fn a_manual_network_is_refused() {
    let ended = piped(&["scale", "-"], r#"{"version": 1, "network": "manual"}"#);
    assert_eq!((ended.code, &*ended.output), (2, ""));
    assert!(ended.complaints.contains("manual"), "{}", ended.complaints);
}
