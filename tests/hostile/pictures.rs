//! Draws every view and explains a put and a get, with each count at its limit.

use crate::limits::{
    CLIENTS_MAX, GROUPS_MAX, ITEMS_MAX, KEYS_MAX, NAME_BYTES_MAX, NODES_MAX, REPLICAS_MAX,
    VALUE_BYTES_MAX, VIRTUAL_NODES_MAX,
};
use crate::{ALLOCATOR, ALONE, effort};
use quorumscope::Run;
use serde_json::{Value, json};

/// The peak memory allowed for playing, drawing and explaining one run.
const BYTES_MAX: usize = 100 << 20;
const VIEWS: [&str; 9] =
    ["ring", "sequence", "quorum", "versions", "keys", "repair", "gossip", "load", "history"];
const PRESETS: [&str; 5] = ["cassandra", "riak", "dynamo", "dynamodb", "mysql"];

fn names(prefix: &str, count: usize) -> Vec<String> {
    (0..count).map(|at| format!("{prefix}{at}")).collect()
}

/// Returns a scenario whose first client is `c0`.
fn file(cluster: Value, clients: usize, script: Vec<Value>) -> Value {
    json!({"version": 1, "cluster": cluster, "clients": names("c", clients), "script": script})
}

fn put(client: &str, value: Value) -> [Value; 2] {
    [json!({"put": {"client": client, "key": "k", "value": value}}), json!({"advance": "200ms"})]
}

fn many_clients() -> Vec<(String, Value)> {
    let clients = names("c", CLIENTS_MAX.into());
    let puts = Vec::from_iter(clients.iter().flat_map(|client| put(client, json!([client]))));
    let mut cases = Vec::new();
    for preset in PRESETS {
        let cluster = json!({"preset": preset, "nodes": 6});
        cases.push((
            format!("idle clients on {preset}"),
            file(cluster.clone(), clients.len(), vec![]),
        ));
        cases.push((format!("writers on {preset}"), file(cluster, clients.len(), puts.clone())));
    }
    cases
}

fn other_limits() -> Vec<(String, Value)> {
    let (clients, longest) = (usize::from(CLIENTS_MAX), NAME_BYTES_MAX as usize - 1);
    let quorum = json!({"n": REPLICAS_MAX, "r": REPLICAS_MAX, "w": REPLICAS_MAX});
    let nodes = names("n", GROUPS_MAX as usize);
    let groups = Vec::from_iter(nodes.iter().map(|node| [node]));
    let centers = names("d", 8).into_iter().map(|name| {
        let racks = json!({"r": [format!("{name}a"), format!("{name}b")]});
        (name, json!({"n": 2, "racks": racks}))
    });
    let small = || json!({"nodes": 3});
    let cases = [
        ("nodes", file(json!({"nodes": NODES_MAX}), clients, vec![])),
        ("tokens", file(json!({"nodes": 6, "virtual_nodes": VIRTUAL_NODES_MAX}), clients, vec![])),
        ("partitions", file(json!({"preset": "riak", "partitions": 1_024}), clients, vec![])),
        ("replicas", file(json!({"nodes": 20, "quorum": quorum}), clients, vec![])),
        ("groups", file(json!({"nodes": nodes}), clients, vec![json!({"partition": groups})])),
        (
            "data centers",
            file(
                json!({"preset": "cassandra", "data_centers": Value::from_iter(centers)}),
                1,
                vec![],
            ),
        ),
        ("keys", file(small(), 2, vec![json!({"fill": KEYS_MAX - 1})])),
        ("names", file(json!({"nodes": names(&"n".repeat(longest), 6)}), 2, vec![])),
        ("items", file(small(), 2, put("c1", json!(names("i", ITEMS_MAX as usize))).into())),
        (
            "a value",
            file(small(), 2, put("c1", json!("v".repeat(VALUE_BYTES_MAX as usize))).into()),
        ),
    ];
    cases.map(|(what, file)| (what.to_owned(), file)).into()
}

#[test]
fn every_view_draws_and_explains_each_count_at_its_limit() {
    let _alone = ALONE.write();
    for (what, file) in effort::thinned([many_clients(), other_limits()].concat(), 4) {
        ALLOCATOR.reset_peak_usage();
        let before = ALLOCATOR.current_usage();
        let mut run = Run::from_json(&file.to_string()).expect(&what);
        let put = run.put("c0", "k", &["milk"]).expect(&what);
        let get = run.get("c0", "k").expect(&what);
        for reply in [put, get] {
            assert!(!run.why(&reply).expect(&what).is_empty(), "{what}");
        }
        for view in VIEWS {
            assert!(run.svg("k", view).expect(&what).contains("<text"), "{what}, {view}");
        }
        let peak = ALLOCATOR.peak_usage().saturating_sub(before);
        println!("{what}: {} MB", peak >> 20);
        assert!(peak <= BYTES_MAX, "{what}: {peak} bytes");
    }
}
