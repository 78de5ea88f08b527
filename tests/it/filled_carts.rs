//! Filled carts are real keys: they are placed, read, moved, lost and repaired like any other.

use crate::dynamo::policy::PRESETS;
use crate::scenario::{self, Played};
use crate::sim::history::Cursor;
use crate::sim::world::World;
use md5::{Digest, Md5};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// The nodes that have each key.
type Holders = BTreeMap<String, BTreeSet<u16>>;

fn file(cluster: &Value, script: &Value) -> String {
    json!({"version": 1, "clients": ["Ann"], "cluster": cluster, "script": script}).to_string()
}

fn play_on(cluster: &Value, script: &Value) -> Played {
    let played = scenario::play(&scenario::parse(&file(cluster, script)).expect("a scenario"));
    let failed = played.checked.iter().find(|checked| !checked.finding.held);
    assert_eq!(failed.map(|it| (it.step, &it.finding.found)), None, "{cluster}");
    assert!(!played.history.is_full());
    played
}

fn play(script: &Value) -> Played {
    play_on(&json!({"nodes": 6, "virtual_nodes": 16}), script)
}

fn stored(world: &World) -> Holders {
    let mut holders = Holders::new();
    for host in world.hosts() {
        for (key, _) in host.node.store().own() {
            holders.entry(world.names().key(key).to_string()).or_default().insert(host.node.id().0);
        }
    }
    holders
}

/// Places the carts without the engine's code: MD5, then the first three distinct owners clockwise.
fn placed(world: &World, carts: u16) -> Holders {
    let tokens = world.cluster().view.ring.tokens();
    let replicas = |name: &str| {
        let hash = u128::from_be_bytes(Md5::digest(name).into());
        let mut clockwise = tokens.to_vec();
        clockwise.sort_by_key(|token| { token.position }.0.wrapping_sub(hash));
        let mut owners = BTreeSet::new();
        for token in clockwise {
            if owners.len() < 3 {
                owners.insert(token.owner.0);
            }
        }
        owners
    };
    (1..=carts)
        .map(|cart| format!("cart:{cart}"))
        .map(|name| (name.clone(), replicas(&name)))
        .collect()
}

#[test]
fn carts_end_up_on_exactly_their_replicas() {
    let (fill, idle) = (json!({"fill": 300}), json!({"run_until": "idle"}));
    let (join, leave) = (json!({"join": ["G"]}), json!({"leave": ["B"]}));
    let mut scripts = vec![
        json!([fill]),
        json!([{"fill": 100}, fill, {"fill": 200}]),
        json!([{"crash": ["A", "B"]}, {"partition": [["C"], ["D", "E"]]}, fill]),
        json!([fill, join, idle]),
        json!([fill, leave, idle]),
        json!([fill, {"crash": ["B"]}, leave, idle]),
        json!([fill, {"crash": ["B"]}, {"replace": {"node": "B"}}, idle]),
    ];
    for during in ["0ms", "15ms", "40ms", "90ms"] {
        for change in [&join, &leave] {
            scripts.push(json!([{"fill": 40}, change, {"advance": during}, fill, idle]));
        }
    }
    for script in scripts {
        let played = play(&script);
        let world = played.history.world();
        let mut stored = stored(world);
        // A node that was removed while down keeps its disk.
        let members = &world.cluster().view.members;
        let is_gone = |node: u16| {
            let host = &world.hosts()[usize::from(node)];
            host.health == crate::sim::world::Health::Down && !members.contains(&host.node.id())
        };
        stored.values_mut().for_each(|nodes| nodes.retain(|node| !is_gone(*node)));
        assert_eq!(stored, placed(world, 300), "{script}");
    }
}

#[test]
fn the_most_carts_move_within_the_memory_of_a_played_file() {
    let played = play(&json!([{"fill": 4096}, {"join": ["G"]}, {"run_until": "idle"}]));
    assert_eq!(stored(played.history.world()), placed(played.history.world(), 4_096));
}

#[test]
fn wiped_carts_come_back_by_a_read_and_by_anti_entropy() {
    let mut script = vec![json!({"fill": 300}), json!({"wipe": {"nodes": ["A"]}})];
    let of_a = |holders: Holders| -> Vec<String> {
        holders.into_iter().filter(|(_, nodes)| nodes.contains(&0)).map(|(key, _)| key).collect()
    };
    let wiped = play(&json!(script)).history;
    let all = of_a(placed(wiped.world(), 300));
    assert_eq!(of_a(stored(wiped.world())), [""; 0]);
    script.extend([json!({"get": {"key": all[0], "r": 3}}), json!({"run_until": "idle"})]);
    assert_eq!(of_a(stored(play(&json!(script)).history.world())), all[..1]);
    for peer in ["B", "C", "D", "E", "F"] {
        script.push(json!({"anti_entropy": {"between": ["A", peer]}}));
        script.push(json!({"run_until": "idle"}));
    }
    assert_eq!(stored(play(&json!(script)).history.world()), placed(wiped.world(), 300));
}

#[test]
fn every_preset_reads_and_overwrites_carts_without_a_finding() {
    let idle = json!({"run_until": "idle"});
    let clean = |key| {
        json!({"expect": {"verdict": {"key": key, "linearizable": true, "regular": true,
            "stale_reads": 0, "lost_acknowledged_writes": 0, "lost_updates": 0}}})
    };
    let script = json!([
        {"put": {"key": "cart:2", "value": ["mine"]}}, idle,
        {"get": {"key": "cart:1"}}, idle,
        {"fill": 30}, {"join": ["G"]}, {"advance": "20s"}, idle,
        {"get": {"id": "early", "key": "cart:1"}}, idle,
        {"get": {"id": "written", "key": "cart:2"}}, idle,
        {"get": {"id": "filled", "key": "cart:30"}}, idle,
        {"put": {"key": "cart:30", "value": ["new"]}}, idle,
        {"fill": 40},
        {"get": {"id": "overwritten", "key": "cart:30"}}, idle,
        {"expect": {"op": "early", "values": [["rice", "tea"]]}},
        {"expect": {"op": "written", "values": [["mine"]]}},
        {"expect": {"op": "filled", "values": [["jam", "figs"]]}},
        {"expect": {"op": "overwritten", "values": [["new"]]}},
        clean("cart:1"), clean("cart:2"), clean("cart:30"), clean("cart:40"),
        {"expect": {"converged": "cart:7"}},
    ]);
    for preset in PRESETS {
        let played = play_on(&json!({"preset": preset.name, "nodes": 5}), &script);
        assert_eq!(stored(played.history.world()).len(), 40, "{}", preset.name);
        let report = serde_json::to_value(scenario::report(&played)).expect("a report");
        let judged: Vec<&String> =
            report["verdicts"].as_object().expect("verdicts").keys().collect();
        assert_eq!(judged, ["cart:1", "cart:2", "cart:30"]);
    }
}

#[test]
fn a_cart_that_was_wiped_everywhere_is_a_finding() {
    play(&json!([
        {"fill": 20}, {"wipe": {"nodes": ["A", "B", "C", "D", "E", "F"]}},
        {"get": {"key": "cart:7"}}, {"run_until": "idle"},
        {"expect": {"verdict": {"linearizable": false}}},
    ]));
}

#[test]
fn a_filled_run_saves_and_rewinds() {
    let script = json!([
        {"fill": 600}, {"join": ["G"]}, {"advance": "50ms"},
        {"put": {"id": "put", "key": "cart:5", "value": ["new"], "context": {"fill": 1}}},
        {"run_until": "idle"}, {"get": {"id": "get", "key": "cart:5"}}, {"run_until": "idle"},
        {"expect": {"op": "get", "values": [["new"]]}},
    ]);
    let cluster = json!({"nodes": 6, "virtual_nodes": 16});
    let mut history = play_on(&cluster, &script).history;
    let scenario = scenario::parse(&file(&cluster, &script)).expect("a scenario");
    let saved = scenario::save(&scenario, &history);
    assert!(saved.len() < 1_000, "{saved}");
    let again = scenario::play(&scenario::parse(&saved).expect("a saved run")).history;
    assert_eq!(again.fingerprint(), history.fingerprint());
    let (end, edge) = (history.world().clone(), history.edge());
    history.seek(Cursor(0));
    assert_eq!(stored(history.world()).len(), 0);
    history.seek(Cursor(edge.0 - 1));
    history.step();
    assert_eq!(*history.world(), end);
}

#[test]
fn too_many_carts_are_refused_with_the_limit() {
    let scripts = [
        json!([{"fill": 0}]),
        json!([{"fill": 4097}]),
        json!([{"fill": 70_000}]),
        json!([{"fill": 4096}, {"get": {"key": "x"}}]),
    ];
    for script in scripts {
        let error = scenario::parse(&file(&json!({}), &script)).expect_err("too many");
        assert!(error.sentence().contains("4096") && error.place().contains("script"), "{error}");
    }
}
