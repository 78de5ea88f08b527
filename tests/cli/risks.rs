//! `quorumscope risks`.

use crate::{piped, quorumscope};
use serde_json::{Value, json};

#[test]
fn it_answers_for_the_final_settings_with_scenarios_that_run() {
    let script = json!([{"set": {"quorum_mode": "strict", "quorum": {"n": 3, "r": 1, "w": 3}}}]);
    let file =
        json!({"version": 1, "cluster": {"nodes": 6}, "network": "manual", "script": script});
    let ended = piped(&["risks", "-", "--json"], &file.to_string());
    assert_eq!((ended.code, &*ended.complaints), (0, ""));
    let report: Value = serde_json::from_str(&ended.output).expect("JSON");
    let risks = report["risks"].as_array().expect("a list");
    let answers: Value =
        risks.iter().map(|it| json!([it["id"], it["answer"], it["count"]])).collect();
    let expected = json!([
        ["put-fails", "yes", 1],
        ["get-fails", "yes", 3],
        ["stale-read", "no", null],
        ["back-in-time", "yes", null],
        ["lost-update", "no", null],
        ["lost-write", "yes", 3]
    ]);
    assert_eq!(answers, expected);
    let text = piped(&["risks", "-"], &file.to_string()).output;
    for risk in risks {
        assert!(text.contains(risk["reason"].as_str().expect("a reason")), "{text}");
        let played = piped(&["run", "-"], &risk["scenario"].to_string());
        assert_eq!((played.code, &*played.complaints), (0, ""), "{risk}");
    }
}

#[test]
fn an_unknown_answer_has_no_scenario() {
    let cluster = json!({"clock_limit": 2});
    let ended =
        piped(&["risks", "-", "--json"], &json!({"version": 1, "cluster": cluster}).to_string());
    let report: Value = serde_json::from_str(&ended.output).expect("JSON");
    let risk = &report["risks"][4];
    assert_eq!(
        json!([risk["answer"], risk["count"], risk["scenario"]]),
        json!(["unknown", null, null])
    );
}

#[test]
fn it_reads_a_link_and_refuses_a_broken_file() {
    let ended = quorumscope(&["risks", "preset=cassandra&nodes=4", "--json"]);
    let report: Value = serde_json::from_str(&ended.output).expect("JSON");
    assert_eq!(report["risks"][4]["answer"], "yes");
    let ended = piped(&["risks", "-"], r#"{"version": 1, "cluster": {"nodes": 0}}"#);
    assert_eq!((ended.code, &*ended.output), (2, ""));
}
