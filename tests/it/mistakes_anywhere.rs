//! Tries every kind of mistake at every position in a file. Accepted files must match the schema once
//! normalized, and errors must give a line and use the file's terms.

use crate::effort;
use crate::lesson;
use crate::scenario::{self, ProblemKind};
use crate::tests::it::mistakes::unplain;
use crate::tests::it::schema::{Checked, files};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// Returns wrong values to substitute.
fn wrong() -> Vec<Value> {
    vec![
        Value::Null,
        json!(true),
        json!(0),
        json!(-1),
        json!(1.5),
        json!(1e300),
        json!(u64::MAX),
        json!(""),
        json!("tea"),
        json!("5 ms"),
        json!([]),
        json!([3, 2, 2]),
        json!(["A", ["B"]]),
        json!({}),
        json!({"tea": null}),
        json!({"vector-clock": null}),
    ]
}

/// Returns variants of `value` with an extra or a missing entry.
fn misshapen(value: &Value) -> Vec<Value> {
    let mut found = Vec::new();
    match value {
        Value::Array(items) => {
            let more: Vec<&Value> = items.iter().chain(items.first()).collect();
            found.push(json!(more));
            found.push(json!(items.iter().skip(1).collect::<Vec<_>>()));
        }
        Value::Object(fields) => {
            for name in fields.keys() {
                let mut less = fields.clone();
                less.remove(name);
                found.push(Value::Object(less.clone()));
                less.insert(format!("{name}s"), fields[name].clone());
                found.push(Value::Object(less));
            }
            let mut more = fields.clone();
            more.insert("tea".to_owned(), json!("milk"));
            found.push(Value::Object(more));
        }
        _ => {}
    }
    found
}

/// Collects the JSON pointers of `value` and its descendants.
fn places(value: &Value, place: &str, all: &mut Vec<String>) {
    all.push(place.to_owned());
    match value {
        Value::Array(items) => {
            for (at, item) in items.iter().enumerate() {
                places(item, &format!("{place}/{at}"), all);
            }
        }
        Value::Object(fields) => {
            for (name, field) in fields {
                places(field, &format!("{place}/{name}"), all);
            }
        }
        _ => {}
    }
}

/// Replaces the array indexes in a pointer with `*`.
fn shape(place: &str) -> String {
    let parts = place.split('/');
    let parts = parts.map(|part| if part.parse::<usize>().is_ok() { "*" } else { part });
    parts.collect::<Vec<_>>().join("/")
}

/// Tries each wrong value at `place`. Returns the cases that the program handled badly.
fn faults(file: &Value, place: &str, schema: &Checked) -> Vec<String> {
    let mut faults = Vec::new();
    let here = file.pointer(place).into_iter().flat_map(misshapen);
    // The sample starts at a different value from place to place.
    let stride = effort::stride();
    for wrong in wrong().into_iter().chain(here).skip(place.len() % stride).step_by(stride) {
        let mut mistaken = file.clone();
        let Some(value) = mistaken.pointer_mut(place) else { continue };
        *value = wrong.clone();
        let text = serde_json::to_string_pretty(&mistaken).expect("a value");
        let mut problems = scenario::check(&text);
        if mistaken.get("lesson").is_some_and(Value::is_object) {
            problems.extend(lesson::parse(&text).err());
        }
        let told = problems.iter().filter_map(unplain);
        faults.extend(told.map(|fault| format!("{place}: {fault}")));
        let is_refused = problems.iter().any(|problem| problem.kind() == ProblemKind::Error);
        // Any accepted file must normalize to JSON that matches the schema.
        if !is_refused
            && let Some(fault) = scenario::as_json(&text).ok().and_then(|json| schema.fault(&json))
        {
            faults.push(format!("{place}: {wrong} is read, and not by the schema: {fault}"));
        }
    }
    faults
}

#[test]
fn every_wrong_value_gets_a_plain_error() {
    let schema = Checked::new();
    let (mut seen, mut faults) = (BTreeSet::new(), Vec::new());
    for (_, text) in files().into_iter().take(effort::small_or(1, usize::MAX)) {
        let file: Value = serde_json::from_str(&text).expect("JSON");
        let mut all = Vec::new();
        places(&file, "", &mut all);
        for place in all {
            if seen.insert(shape(&place)) {
                faults.extend(self::faults(&file, &place, &schema));
            }
        }
    }
    assert_eq!(faults, Vec::<String>::new());
    assert!(seen.len() > effort::small_or(0, 200), "only {} places", seen.len());
}

const SAMPLE: &str = r#"{
  "version": 1, "title": "Two carts", "seed": 42,
  "cluster": {"nodes": ["A", "B"], "gossip": null, "quorum": {"n": 2, "r": 1, "w": 1}},
  "network": {"latency": {"table": [["5ms", 1]]}, "loss": "1/10"},
  "clients": ["Alice"],
  "script": [{"at": "0ms", "put": {"id": "p", "value": ["milk"], "timestamp": -5}}, {"heal": true}]
}"#;

#[test]
fn every_extra_or_missing_character_gets_a_plain_error() {
    let mut broken = 0;
    for at in effort::thinned(0..SAMPLE.len(), 20) {
        let (before, rest) = SAMPLE.split_at(at);
        let less = format!("{before}{}", &rest[1..]);
        let more = ",:{}[]\"'/#x0-+.\\\n\t\u{201c}é".chars();
        for text in more.map(|letter| format!("{before}{letter}{rest}")).chain([less]) {
            for problem in scenario::check(&text) {
                broken += 1;
                assert_eq!(unplain(&problem), None, "{text}");
            }
        }
    }
    assert!(broken > effort::small_or(0, 5000), "only {broken} faults");
}
