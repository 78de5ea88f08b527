//! Checks that the Sequence view labels every user action, and that changing a rule leaves earlier labels unchanged.

use super::super::{KEY, play, stage_of};
use super::whole;
use crate::depiction::{Label, Mark};
use crate::projection::DepictionCache;
use serde_json::{Value, json};
use std::collections::BTreeSet;

fn put(client: &str, value: &str) -> Value {
    json!({"put": {"client": client, "key": KEY, "value": value, "via": "A"}})
}

/// Plays the steps 400 ms apart, and lists the diagram's texts.
fn labels(preset: &str, steps: &[Value]) -> Vec<Label> {
    let pause = json!({"advance": "400ms"});
    let script = Vec::from_iter(steps.iter().flat_map(|step| [step, &pause]));
    let cluster = json!({"preset": preset, "nodes": 4});
    let clients = ["Alice", "Bob"];
    let file = json!({"version": 1, "cluster": cluster, "clients": clients, "script": script});
    let stage = stage_of(&mut DepictionCache::default(), &play(&file), &whole(KEY));
    let text = |mark: &Mark| if let Mark::Text(label) = mark { Some(label.clone()) } else { None };
    stage.drawing.marks().filter_map(text).collect()
}

fn words(preset: &str, steps: &[Value]) -> BTreeSet<String> {
    labels(preset, steps).iter().map(|it| it.text.to_string()).collect()
}

#[test]
fn each_intervention_adds_its_own_words() {
    let rows = [
        ("dynamo", json!({"wait": "11d"}), "11"),
        ("dynamo", json!({"advance": "5m"}), "5"),
        ("dynamo", json!({"set": {"quorum": {"n": 3, "r": 1, "w": 2}}}), "R"),
        ("dynamo", json!({"set": {"versioning": "last-write-wins"}}), ""),
        ("dynamo", json!({"join": ["Quito"]}), ""),
        ("dynamo", json!({"leave": ["C"]}), ""),
        ("dynamo", json!({"partition": {"from": ["A"], "to": ["C"]}}), "C"),
        ("dynamo", json!({"pause": ["C"]}), ""),
        ("dynamo", json!({"wipe": {"nodes": ["C"]}}), ""),
        ("dynamo", json!({"get": {"client": "Bob", "key": KEY, "r": 3}}), "R"),
        ("mysql", json!({"promote": {"node": "B"}}), ""),
    ];
    for (preset, step, named) in rows {
        let get = json!({"get": {"client": "Bob", "key": KEY}});
        let plain = words(preset, &[put("Alice", "x"), get.clone()]);
        let changed = words(preset, &[put("Alice", "x"), step.clone(), get]);
        let new = Vec::from_iter(changed.difference(&plain));
        assert!(new.iter().any(|it| it.contains(named)), "{step}: {new:?}");
    }
}

#[test]
fn a_change_of_rule_leaves_earlier_labels_as_they_were() {
    let before = [put("Alice", "x"), put("Bob", "y")];
    let after = [json!({"set": {"versioning": "last-write-wins"}}), put("Alice", "z")];
    let (early, late) = (labels("dynamo", &before), labels("dynamo", &[before, after].concat()));
    let count = |labels: &[Label], text: &str| labels.iter().filter(|it| *it.text == *text).count();
    assert!(early.iter().any(|it| it.text.contains("A:2")), "{early:?}");
    for label in &early {
        assert!(count(&late, &label.text) >= count(&early, &label.text), "{}", label.text);
    }
}
