//! Pictures and explanations say what really happened.

use crate::pictures::{Still, run};
use crate::{piped, snapshot};
use quorumscope::projection::{Selection, View, scene};
use quorumscope::scenario;
use quorumscope::scene::{CardTone, Hue, Mark, Scene, StageView};
use serde_json::{Value, json};

fn scene_of(text: &str, view: StageView) -> Scene {
    let history = scenario::play(&scenario::parse(text).expect("a run")).history;
    let selection = Selection { key: "x".into(), view, ..Selection::default() };
    scene(&View { history: &history, time: history.world().now(), selection: &selection })
}

/// Returns a scenario in which Alice and then Bob put with the same timestamp on all replicas, and then Bob reads. `puts`
/// has each put's value and time to live.
fn tie(puts: [(&str, Option<&str>); 2]) -> String {
    let put = |client: &str, (value, ttl): (&str, Option<&str>)| {
        let mut put = json!({"client": client, "key": "x", "value": value, "timestamp": 7_000});
        ttl.into_iter().for_each(|ttl| put["ttl"] = ttl.into());
        json!({"put": put})
    };
    let get = json!({"get": {"client": "Bob", "key": "x"}});
    let cluster = json!({"preset": "cassandra", "nodes": 3, "quorum": {"n": 3, "r": 3, "w": 3}});
    run(&cluster, &[put("Alice", puts[0]), put("Bob", puts[1]), get])
}

#[test]
fn why_names_the_rule_that_broke_a_tie() {
    let mut rules = Vec::new();
    for (name, puts) in [
        ("values", [("ant", None), ("zebra", None)]),
        ("one expiry", [("zebra", None), ("ant", Some("1h"))]),
        ("two expiries", [("zebra", Some("1h")), ("ant", Some("2h"))]),
    ] {
        let output = piped(&["why", "-"], &tie(puts)).output;
        let line = output.lines().find(|it| it.contains(" tie")).expect(&output);
        let rule = line.rsplit_once(", and ").and_then(|it| it.1.split('.').next()).expect(line);
        snapshot::sentence(&format!("ties: {name}"), rule, &[]);
        assert!(!rules.contains(&rule.to_owned()), "{rule}");
        rules.push(rule.to_owned());
    }
}

#[test]
fn a_write_that_every_replica_got_is_said_to_lose_a_tie() {
    let text = tie([("zebra", None), ("ant", None)]);
    for (name, step) in [("the put's caption", 2), ("the get's caption", 3)] {
        let caption = Still::of(&text, &format!("--steps {step}")).caption();
        snapshot::sentence(&format!("ties: {name}"), &caption, &["tie", "ant", "zebra", "0.007"]);
    }
    let log = piped(&["export", "-", "--to", "log.txt"], &text).output;
    assert!(log.lines().last().is_some_and(|it| it.contains(" tie")), "{log}");
}

#[test]
fn a_shortened_row_never_gives_one_cell_anothers_value() {
    let street = "Upper Harbour Road by the Old Lighthouse";
    let put = |end: &str| {
        let value = json!({"city": "Copenhagen", "street": format!("{street} {end}")});
        json!({"put": {"key": "x", "value": value}})
    };
    let get = json!({"get": {"key": "x"}});
    let text = run(&json!({"nodes": 3}), &[put("North"), put("South"), get]);
    for view in ["sequence", "ring", "quorum", "versions", "history"] {
        let still = Still::of(&text, &format!("--view {view} --no-caption"));
        assert!(view != "sequence" || still.shows("North") && still.shows("South"));
        for words in still.words() {
            let city = words.split_once("city=").and_then(|it| it.1.split('=').next());
            assert!(
                !city.is_some_and(|it| it.contains("North") || it.contains("South")),
                "{words}"
            );
        }
    }
}

/// Returns a scenario in which a put reaches only B. Then the client `reader` gets from B, and Bob gets from the node
/// `second`.
fn two_reads(reader: &str, second: &str) -> String {
    let cluster = json!({"nodes": 3, "versioning": "last-write-wins", "read_repair": "none",
        "quorum": {"n": 3, "r": 1, "w": 3}});
    let script = json!([
        {"seed": {"key": "x", "value": "old"}},
        {"put": {"id": "w", "client": "Alice", "key": "x", "via": "B", "value": "new"}},
        {"deliver": {"op": "w", "to": ["B"]}},
        {"get": {"id": "first", "client": reader, "key": "x", "via": "B"}},
        {"deliver": {"op": "first", "to": ["B"]}},
        {"get": {"id": "second", "client": "Bob", "key": "x", "via": second}},
        {"deliver": {"op": "second", "to": [second]}}
    ]);
    json!({"version": 1, "cluster": cluster, "network": "manual",
        "clients": ["Alice", "Bob", "Carol"], "script": script})
    .to_string()
}

#[test]
fn a_read_with_a_verdict_is_never_green() {
    let good = Still::of(&two_reads("Bob", "B"), "--view quorum");
    let green = &good.texts.iter().find(|it| it.words == "Found").expect("a result").color;
    for (name, reader) in [("back in time", "Bob"), ("not linearizable", "Carol")] {
        let text = two_reads(reader, "A");
        for view in [StageView::Ring, StageView::Quorum, StageView::Versions] {
            let scene = scene_of(&text, view);
            let headline = scene.headline.expect("a headline");
            assert_eq!(headline.tone, CardTone::Warning, "{name}");
            assert_eq!(scene.stage.clients[1].tone, CardTone::Warning, "{name}");
            snapshot::sentence(&format!("headlines: {name}"), &headline.text, &["Bob", "old"]);
        }
        for view in ["ring", "quorum"] {
            let still = Still::of(&text, &format!("--view {view} --no-caption"));
            let greens = still.texts.iter().filter(|it| it.color == *green).count();
            // Carol's own read was fine.
            assert_eq!(
                greens,
                usize::from(reader == "Carol"),
                "{name} in {view}: {:?}",
                still.texts
            );
        }
    }
    let headline = scene_of(&two_reads("Bob", "B"), StageView::Ring).headline;
    assert_eq!(headline.map(|it| it.tone), Some(CardTone::Idle));
}

#[test]
fn where_every_node_is_a_replica_the_quorum_view_keeps_the_clusters_order() {
    for nodes in 3..=6 {
        let cluster = json!({"nodes": nodes, "quorum": {"n": nodes, "r": 2, "w": 2}});
        let text = run(&cluster, &[json!({"put": {"key": "x", "value": "1"}})]);
        let stage = scene_of(&text, StageView::Quorum).stage;
        assert!(stage.nodes.is_sorted_by_key(|it| it.area.left), "{nodes} nodes");
    }
}

#[test]
fn a_red_arrow_leaves_a_seed_that_a_truncated_clock_no_longer_covers() {
    let has_red_arrow = |limit: Value| {
        let cluster = json!({"nodes": 3, "versioning": "vector-clock", "clock_limit": limit});
        let steps = [
            json!({"seed": {"key": "x", "value": "old", "clock": {"B": 1, "C": 4}}}),
            json!({"get": {"key": "x", "via": "A"}}),
            json!({"put": {"key": "x", "via": "A", "value": "new"}}),
        ];
        let drawing = scene_of(&run(&cluster, &steps), StageView::Versions).stage.drawing;
        let red = drawing.below.iter().chain(&drawing.above).filter(|it| it.hue == Hue::Bad);
        red.flat_map(|it| &it.marks).any(|it| matches!(it, Mark::Path { .. }))
    };
    assert_eq!([json!(2), json!(3)].map(has_red_arrow), [true, false]);
}

#[test]
fn a_get_that_brings_a_deleted_value_back_explains_its_arrows() {
    let text = include_str!("../scenarios/a-delete-comes-back-after-a-wait.json");
    let still = Still::of(text, "--view sequence --no-caption");
    for word in ["digest", "repair", "hint expired"] {
        assert!(still.shows(word), "{word}: {:?}", still.words());
    }
    let tombstones = still.words().iter().filter(|it| it.contains("tombstone")).count();
    assert_eq!(tombstones, 2, "one for each node that had the delete: {:?}", still.words());
}

#[test]
fn a_copy_that_a_join_takes_away_ends_with_a_note() {
    let cluster = json!({"nodes": ["A", "B"], "quorum": {"n": 1, "r": 1, "w": 1},
        "ring": {"from": 0, "to": 99}, "tokens": {"A": [40], "B": [80], "C": [20]},
        "positions": {"x": 10}});
    let steps = [json!({"put": {"key": "x", "value": "1"}}), json!({"join": ["C"]})];
    let has_note = |count: usize| {
        Still::of(&run(&cluster, &steps[..count]), "--view sequence --no-caption").shows("replica")
    };
    assert_eq!([1, 2].map(has_note), [false, true]);
}
