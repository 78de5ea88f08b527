//! Takes away the cause that each scene names, and sees its harm go.

use super::lecture::open;
use super::live::{click, workbench};
use crate::app::examples::LECTURE;
use crate::app::{ClusterMsg, FileMsg, Model, TimeMsg, update};
use crate::dynamo::message::Outcome;
use crate::scenario;
use crate::sim::command::Command;
use crate::sim::ledger::Ledger;
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// How a cause is taken out of a scene's file.
#[derive(Clone, Copy, Debug)]
enum Remedy {
    /// Leaves out the steps with any of these fields, and the puts with any of these IDs.
    Without(&'static [&'static str]),
    /// Replaces a piece of the text.
    Instead(&'static str, &'static str),
}

use Remedy::{Instead, Without};

/// Each scene that shows a harm, once for each cause that its question or its note names.
const CAUSES: [(&str, Remedy); 17] = [
    ("stale-read", Without(&["link"])),
    ("stale-read", Instead(r#""r": 1"#, r#""r": 3"#)),
    ("write-all", Without(&["crash", "suspect"])),
    ("write-all", Instead(r#""w": 3"#, r#""w": 2"#)),
    (
        "vector-clocks",
        Instead(
            r#"{"at": "200ms", "put": {"id": "jam""#,
            r#"{"at": "212ms", "get": {"client": "Bob", "key": "cart:12", "via": "Sx"}},
            {"at": "259ms", "put": {"id": "jam""#,
        ),
    ),
    ("fast-clock", Without(&["skew"])),
    ("drift", Without(&["drift"])),
    ("failover", Without(&["crash", "promote", "after"])),
    ("partition", Instead(r#""nodes": 6"#, r#""nodes": 6, "quorum_mode": "strict""#)),
    ("shop", Instead(r#"["C"]"#, r#"["E"]"#)),
    ("shop", Instead(r#""strict""#, r#""sloppy""#)),
    (
        "one-seat",
        Instead(
            r#""value": ["Bob"], "via": "C"}"#,
            r#""value": ["Bob"], "via": "C", "if": {"absent": true}}"#,
        ),
    ),
    ("grow", Instead(r#""visits_per_second": 50"#, r#""visits_per_second": 25"#)),
    ("grow", Instead(r#""capacity": 100"#, r#""capacity": 1000"#)),
    ("new-then-old", Without(&["link"])),
    ("new-then-old", Instead(r#""strict""#, r#""strict", "read_repair": "blocking""#)),
    (
        "figure-3",
        Instead(
            r#"{"at": "200ms", "put": {"id": "D4""#,
            r#"{"at": "212ms", "get": {"client": "Bob", "key": "object", "via": "Sy"}},
            {"at": "259ms", "put": {"id": "D4""#,
        ),
    ),
];

/// Plays the scene `text` without the steps that have any of `fields`, and lists what goes wrong in it.
fn harms(text: &str, fields: &[&str]) -> BTreeSet<&'static str> {
    let mut file: Value = serde_json::from_str(text).expect("JSON");
    let script = file["script"].as_array_mut().expect("a script");
    script.retain(|step| {
        fields
            .iter()
            .chain(&["expect"])
            .all(|it| step.get(it).is_none() && step["put"]["id"] != *it)
    });
    script.push(json!({"advance": "3s"}));
    let history = scenario::play(&scenario::parse(&file.to_string()).expect("a scenario")).history;
    let mut model = Model::new();
    open(&mut model, file.to_string());
    update(&mut model, TimeMsg::JumpToEnd);
    let rows = model.run().outline().step_list().rows;
    let mut harms =
        BTreeSet::from_iter(rows.iter().filter_map(|it| Some(it.verdict.as_ref()?.kind)));
    for request in Ledger::of(history.whole_trace()).iter() {
        let has_failed = !matches!(request.outcome, Some(Outcome::Ok | Outcome::Refused));
        let siblings = request.record.iter().flat_map(|it| &it.siblings).count();
        harms.extend(has_failed.then_some("failed request"));
        harms.extend((siblings > 1).then_some("siblings"));
    }
    if let Some(shop) = history.edge_world().shop() {
        let [failed, all] = [
            |it: &crate::sim::traffic::Totals| it.not_saved,
            |it: &crate::sim::traffic::Totals| it.visits,
        ]
        .map(|count| shop.seconds().iter().map(|it| count(&it.totals)).sum::<u32>());
        // A visit that is under way when its node dies fails in any cluster.
        harms.extend((50 * failed > all).then_some("failed visits"));
    }
    harms
}

#[test]
fn without_its_cause_a_scenes_harm_goes() {
    let mut faults = Vec::new();
    for scene in LECTURE.iter().map(|it| it.example) {
        let before = harms(scene.text, &[]);
        let remedies = Vec::from_iter(CAUSES.iter().filter(|it| it.0 == scene.name).map(|it| it.1));
        if before.is_empty() != remedies.is_empty() {
            faults.push(format!("{} has {before:?}, and {remedies:?}", scene.name));
        }
        for remedy in remedies {
            let after = match remedy {
                Without(fields) => harms(scene.text, fields),
                Instead(old, new) => harms(&scene.text.replacen(old, new, 1), &[]),
            };
            if !after.is_disjoint(&before) {
                faults
                    .push(format!("{} has {before:?}, and {after:?} after {remedy:?}", scene.name));
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn a_what_if_that_was_stored_before_bob_read_first_reopens() {
    let link = "lecture&part=7";
    let mut model = workbench(link);
    click(&mut model, ClusterMsg::Crash(2));
    // The file of 0.9.0 has no get, so it has one command fewer.
    let mut place: Value = serde_json::from_str(&model.place()).expect("JSON");
    let change = &mut place["what_if"]["pending"];
    let mut file: Value =
        serde_json::from_str(change["file"].as_str().expect("a file")).expect("JSON");
    let script = file["script"].as_array_mut().expect("a script");
    let length = script.len();
    script.retain(|step| step.get("get").is_none());
    assert_eq!(script.len() + 1, length);
    change["file"] = file.to_string().into();
    change["scripted"] = (change["scripted"].as_u64().expect("a count") - 1).into();
    let mut reopened = workbench(link);
    update(&mut reopened, FileMsg::ReturnTo(place.to_string()));
    let last = reopened.history().commands().last().expect("a command");
    assert!(matches!(*last.command, Command::Kill(_)));
    assert_eq!(reopened.history().commands(), model.history().commands());
}
