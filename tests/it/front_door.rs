//! `Run` gives what the same steps give in a file, and a wrong call changes nothing.

use crate::{Run, scenario};
use serde_json::{Value, json};
use std::time::Duration;

fn fingerprint(run: &Run) -> u64 {
    run.history().summary().fingerprint()
}

fn file(preset: &str, script: Value) -> String {
    let cluster = json!({"preset": preset, "nodes": 4});
    json!({"version": 1, "cluster": cluster, "clients": ["Alice", "Bob"], "script": script})
        .to_string()
}

#[test]
fn calls_match_the_same_script_in_a_file() {
    for preset in ["dynamo", "riak", "cassandra", "dynamodb", "mysql"] {
        let mut run = Run::from_json(&file(preset, json!([]))).unwrap();
        let put = run.put("Alice", "cart", &["milk"]).unwrap();
        run.crash("C").unwrap();
        run.partition(&[&["A", "Alice"], &["B", "C", "D", "Bob"]]).unwrap();
        run.connect("Bob", "B").unwrap();
        let get = run.get("Bob", "cart").unwrap();
        run.heal().unwrap();
        run.restart("C").unwrap();
        run.wait(Duration::from_secs(20)).unwrap();

        let script = json!([
            {"put": {"id": "put", "client": "Alice", "key": "cart", "value": ["milk"]}},
            {"run_until": {"op": "put"}},
            {"crash": ["C"]},
            {"partition": [["A", "Alice"], ["B", "C", "D", "Bob"]]},
            {"get": {"id": "get", "client": "Bob", "via": "B"}},
            {"run_until": {"op": "get"}},
            {"heal": true},
            {"restart": ["C"]},
            {"advance": "20s"},
        ]);
        let played = scenario::play(&scenario::parse(&file(preset, script)).unwrap());
        assert_eq!(fingerprint(&run), played.history.summary().fingerprint(), "{preset}");
        assert_eq!(
            fingerprint(&Run::from_json(&run.to_json().unwrap()).unwrap()),
            fingerprint(&run)
        );

        let report = json!(scenario::report(&played));
        for (reply, reported) in [(put, &report["ops"][0]), (get, &report["ops"][1])] {
            let carts: Vec<_> = reply.siblings.iter().map(|sibling| sibling.items()).collect();
            assert_eq!(json!(carts), reported["values"], "{preset}");
            assert_eq!(json!(reply.outcome), reported["outcome"], "{preset}");
            assert_eq!(json!(reply.coordinator), reported["coordinator"], "{preset}");
            assert!(run.why(&reply).unwrap().contains(reported["client"].as_str().unwrap()));
        }
        for node in ["A", "B", "C", "D"] {
            let stored = run.stored(node, "cart").unwrap();
            let reported = &report["nodes"][node]["keys"]["cart"][0];
            assert_eq!(json!(stored.first().map(|it| &it.clock)), reported["clock"], "{preset}");
        }
    }
}

#[test]
fn a_step_knows_what_earlier_steps_added() {
    let first = json!([{"put": {"id": "first", "client": "Alice", "key": "cart", "value": "tea"}}]);
    let mut run = Run::from_json(&file("dynamo", first)).unwrap();
    assert_eq!(run.request("first").unwrap().latency, None);
    run.step(r#"{"run_until": {"op": "first"}}"#).unwrap();
    run.step(r#"{"put": {"id": "next", "client": "Bob", "value": "jam", "context": "first"}}"#)
        .unwrap();
    run.step(r#"{"run_until": "idle"}"#).unwrap();
    run.step(r#"{"expect": {"op": "next", "values": ["jam"]}}"#).unwrap();
    assert!(run.step(r#"{"expect": {"op": "next", "values": ["tea"]}}"#).is_err());

    let saved: Value = serde_json::from_str(&run.to_json().unwrap()).unwrap();
    let [first, next] = [0, 1].map(|step| &saved["script"][step]["put"]);
    assert!(first["id"].is_string() && next["context"] == first["id"], "{saved}");

    assert!(run.crash("E").is_err());
    run.step(r#"{"join": ["E"]}"#).unwrap();
    run.crash("E").unwrap();
}

#[test]
fn a_stand_in_hands_its_hint_back() {
    let nodes = ["A", "B", "C", "D"];
    let mut run = Run::new(&nodes, &["Alice"]).unwrap();
    let replicas = run.replicas("cart");
    let stand_in = nodes.iter().find(|node| !replicas.contains(&node.to_string())).unwrap();
    let dead = replicas[2].as_str();
    run.crash(dead).unwrap();
    run.put("Alice", "cart", &["milk"]).unwrap();
    run.wait(Duration::from_secs(2)).unwrap();
    assert_eq!(run.hints(stand_in).unwrap(), [dead]);
    assert_eq!(run.stored(dead, "cart").unwrap(), []);

    run.restart(dead).unwrap();
    run.wait(Duration::from_secs(60)).unwrap();
    assert!(run.hints(stand_in).unwrap().is_empty());
    assert_eq!(run.stored(dead, "cart").unwrap()[0].items(), ["milk"]);
}

#[test]
fn a_wrong_call_names_the_mistake_and_changes_nothing() {
    let mut run = Run::new(&["A", "B", "C"], &["Alice"]).unwrap();
    run.put("Alice", "cart", &["milk"]).unwrap();
    let before = fingerprint(&run);
    let foreign = Run::new(&["A"], &["Bob"]).unwrap().get("Bob", "cart").unwrap();
    let cases = [
        (run.why(&foreign).err(), "reply"),
        (run.put("Alise", "cart", &[]).err(), "Alice"),
        (run.merge("Alice", "basket").err(), "basket"),
        (run.crash("Z").err(), "Z"),
        (run.connect("Alice", "Z").err(), "Z"),
        (run.partition(&[&["A"], &["Z"]]).err(), "Z"),
        (run.stored("Z", "cart").err(), "Z"),
        (run.verdict("catr").err(), "cart"),
        (run.request("read").err(), "read"),
        (run.svg("cart", "rnig").err(), "ring"),
        (run.wait(Duration::MAX).err(), "advance"),
        (run.step(r#"{"crsah": "A"}"#).err(), "crash"),
        (run.step(r#"{"put": {"value": "tea", "context": {"Sx": 1}}}"#).err(), "Sx"),
        (run.step(r#"{"expect": {"always": {"live_versions": {"is": 1}}}}"#).err(), "script"),
    ];
    for (problem, name) in cases {
        let problem = problem.expect(name).to_string();
        assert!(problem.contains(name), "{problem}");
    }
    assert_eq!(fingerprint(&run), before);
    assert_eq!(run.get("Alice", "cart").unwrap().siblings[0].items(), ["milk"]);
}

#[test]
fn a_merge_needs_a_version_and_never_empties_a_cart() {
    let mut run = Run::from_story("last write wins, R = 3, strict\nClients: Alice, Bob").unwrap();
    run.get("Bob", "cart").unwrap();
    run.put("Alice", "cart", &["milk"]).unwrap();
    assert!(run.merge("Bob", "cart").is_err(), "Bob's get found nothing");
    run.kill("C").unwrap();
    assert!(!run.get("Bob", "cart").unwrap().is_ok());
    assert!(run.merge("Bob", "cart").is_err(), "Bob's get failed");
    run.restart("C").unwrap();
    run.wait(Duration::from_secs(60)).unwrap();
    run.get("Bob", "cart").unwrap();
    assert!(run.merge("Bob", "cart").unwrap().is_ok());
    assert_eq!(run.get("Alice", "cart").unwrap().siblings[0].items(), ["milk"]);
}

#[test]
fn the_report_counts_a_plain_values_lost_update() {
    let counts = |story: &str| {
        let run = Run::from_story(&format!("last write wins\n{story}")).unwrap();
        let played = scenario::play(&scenario::parse(&run.to_json().unwrap()).unwrap());
        let report = serde_json::to_value(scenario::report(&played)).unwrap();
        let verdict = report["verdicts"].as_object().unwrap().values().next().unwrap();
        json!([verdict["lost_updates"], verdict["lost_value_updates"]])
    };
    assert_eq!(counts("x starts as 0\nAnn gets\nBo gets\nAnn puts 1\nBo puts 2"), json!([0, 1]));
    assert_eq!(counts("x starts as 0\nAnn puts 1\nBo gets\nBo puts 2"), json!([0, 0]));
    assert_eq!(counts("Ann adds milk\nBo adds eggs"), json!([1, 0]));
}
