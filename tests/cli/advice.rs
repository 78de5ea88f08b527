//! Follows the program's advice, and checks that it holds.

use crate::piped;
use serde_json::{Value, json};

fn said(command: &str, file: &Value) -> (i32, String) {
    let ended = piped(&[command, "-"], &file.to_string());
    (ended.code, ended.output + &ended.complaints)
}

#[test]
fn a_switch_accepts_off_and_a_limit_names_null() {
    let with = |field: &str, value: Value| json!({"version": 1, "cluster": {"preset": "riak", field: value}, "script": [{"advance": "30s"}]});
    for off in [json!(false), json!("off"), json!("none")] {
        for field in ["gossip", "anti_entropy"] {
            assert_eq!(
                said("run", &with(field, off.clone())),
                said("run", &with(field, Value::Null))
            );
        }
        for field in ["tombstone_grace", "capacity"] {
            assert!(said("check", &with(field, off.clone())).1.contains("write null"), "{field}");
            assert_eq!(said("check", &with(field, Value::Null)).0, 0);
        }
    }
}

#[test]
fn the_example_for_a_shape_or_a_misplaced_field_is_valid() {
    for wrong in [
        json!({"nodes": 4}),
        json!({"crash": ["A"]}),
        json!({"loss": "1/9"}),
        json!({"clients": true}),
    ] {
        let mut file = wrong.clone();
        file["version"] = json!(1);
        let (_, text) = said("check", &file);
        let advice = text.lines().find_map(|line| line.split_once("; write ")).expect(&text).1;
        let advice = advice.split(" (line").next().unwrap();
        let fixed = format!("{{\"version\": 1, {}}}", advice.trim_start_matches("it like "));
        assert_eq!(piped(&["check", "-"], &fixed).code, 0, "{fixed}");
    }
}

#[test]
fn a_read_that_waits_for_its_repair_says_so() {
    let mut file = json!({"version": 1, "network": "manual", "clients": ["Bob"],
    "cluster": {"preset": "cassandra", "nodes": 3}, "script": [
        {"seed": {"on": ["B"], "value": "rice"}},
        {"get": {"id": "g", "client": "Bob", "via": "B", "contact": ["B", "C"]}},
        {"deliver": {"op": "g", "to": ["B", "C"]}},
        {"deliver": {"op": "g", "to": ["C"]}},
        {"expect": {"op": "g", "values": ["rice"]}}
    ]});
    let (code, text) = said("run", &file);
    assert!(
        code == 1 && text.contains(r#""kind": "repair""#) && text.contains("pending"),
        "{text}"
    );
    file["script"][3]["deliver"]["kind"] = json!("repair");
    assert_eq!(said("run", &file).0, 0);
}

#[test]
fn a_larger_quorum_delivers_no_copy_that_the_script_withholds() {
    for fate in [json!({"drop": {"op": "p", "to": ["A"]}}), json!({"advance": "1ms"})] {
        let file = |w: u8| {
            json!({"version": 1, "network": "manual", "clients": ["Bob"],
            "cluster": {"nodes": 2, "quorum": {"n": 2, "r": 1, "w": w}}, "script": [
                {"seed": {"on": ["A", "B"], "value": "oats"}},
                {"put": {"id": "p", "client": "Bob", "via": "B", "value": "rice"}},
                fate,
                {"expect": {"node": "A", "values": ["oats"]}},
                {"anti_entropy": {"between": ["A", "B"]}}
            ]})
        };
        assert_eq!(said("run", &file(2)).0, 0, "the copy is late with W = 2 too");
        let (_, text) = said("why", &file(1));
        assert!(text.contains("late") && !text.contains("W was 1"), "{text}");
    }
}
