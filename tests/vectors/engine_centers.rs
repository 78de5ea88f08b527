//! Builds clusters with racks and data centers from scenario files, and compares the engine with the oracles.

use crate::dynamo::policy::Quorum;
use crate::scenario::{self, Scenario};
use crate::tests::vectors::oracles::consistency_level::ConsistencyLevel;
use crate::tests::vectors::oracles::network_topology::{Location, TokenRing};
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};
use serde_json::{Value, json};
use std::collections::BTreeMap;

fn parsed(file: &Value) -> Scenario {
    scenario::parse(&file.to_string()).unwrap_or_else(|problem| panic!("{problem} in {file}"))
}

fn push(list: &mut Value, item: Value) {
    match list {
        Value::Array(items) => items.push(item),
        _ => *list = json!([item]),
    }
}

/// Returns the engine's replicas of `key`. `places` has each host with its data center and rack.
pub fn replicas(
    tokens: &[(i64, &str)],
    places: &[(&str, &str, &str)],
    copies: impl Fn(&str) -> u16,
    key: i64,
) -> Vec<String> {
    let mut cluster = json!({"preset": "cassandra", "positions": {"x": key}});
    for (token, host) in tokens {
        push(&mut cluster["tokens"][*host], json!(token));
    }
    for (host, center, rack) in places {
        cluster["data_centers"][*center]["n"] = json!(copies(center));
        push(&mut cluster["data_centers"][*center]["racks"][*rack], json!(host));
    }
    let scenario = parsed(&json!({"version": 1, "cluster": cluster}));
    let (ring, names) = scenario.setup().ring();
    let found = ring.primaries(names.key_or_unused("x"), scenario.setup().policy.quorum.n);
    found.into_iter().map(|node| names.node(node).to_string()).collect()
}

fn node(center: usize, number: u16) -> String {
    format!("n{center}.{number}")
}

/// Returns a cluster with one node per replica. Data center `local` has the only client.
fn cluster(copies: &[u16], local: usize) -> Value {
    let mut file = json!({"version": 1, "cluster": {"preset": "cassandra"}, "clients": ["Alice"]});
    for (center, n) in copies.iter().enumerate() {
        let nodes: Vec<String> = (0..*n).map(|number| node(center, number)).collect();
        let clients = Vec::from_iter((center == local).then_some("Alice"));
        file["cluster"]["data_centers"][format!("dc{center}")] =
            json!({"n": n, "racks": {"r": nodes}, "clients": clients});
    }
    file
}

/// Returns the engine's quorum for these replication factors, as the first data center sees it.
pub fn quorum(copies: &[u16]) -> Quorum {
    parsed(&cluster(copies, 0)).setup().policy.quorum
}

/// Checks that a write and a read both succeed (if `expected`) or are both refused, with only `alive` nodes up in each data
/// center. The client's data center, `local`, must have a node up to coordinate.
pub fn assert_available(level: &str, copies: &[u16], alive: &[u16], local: usize, expected: bool) {
    let dead = copies.iter().zip(alive).enumerate();
    let dead = dead.flat_map(|(center, (n, up))| (*up..*n).map(move |number| node(center, number)));
    let outcome = if expected { "ok" } else { "unavailable" };
    let mut file = cluster(copies, local);
    file["cluster"]["gossip"] = json!({"every": "100ms"});
    file["script"] = json!([
        {"at": "1s", "crash": dead.collect::<Vec<_>>()},
        {"at": "6s", "put": {"id": "put", "value": "v", "w": level}},
        {"at": "7s", "get": {"id": "get", "r": level}},
        {"at": "8s", "expect": {"op": "put", "outcome": outcome}},
        {"expect": {"op": "get", "outcome": outcome}},
    ]);
    assert!(scenario::play(&parsed(&file)).held(), "{file}");
}

#[test]
fn requests_are_refused_exactly_when_the_oracle_refuses_them() {
    use ConsistencyLevel::{EachQuorum, LocalOne, LocalQuorum, Quorum};
    let copies = [3, 2];
    for level in [LocalOne, LocalQuorum, EachQuorum, Quorum] {
        for alive in [[3, 2], [3, 1], [3, 0], [2, 2], [2, 1], [2, 0], [1, 2], [1, 1], [0, 2]] {
            for local in (0..2).filter(|local| alive[usize::from(*local)] > 0) {
                let expected = level.is_available(&copies, &alive, local);
                assert_available(level.name(), &copies, &alive, local.into(), expected);
            }
        }
    }
}

proptest! {
    #![proptest_config(Config { rng_seed: RngSeed::Fixed(1), ..Config::default() })]

    #[test]
    fn the_engine_places_replicas_as_the_oracle_does(
        owners in prop::collection::btree_map(-50i64..50, 0usize..12, 1..40),
        homes in prop::collection::vec((0u16..3, 0u16..4), 12),
        copies in prop::collection::vec(1u16..6, 3),
        key in -51i64..51,
    ) {
        let hosts: Vec<String> = (0..12).map(|host| format!("h{host}")).collect();
        let numbers = ["0", "1", "2", "3"];
        let tokens: Vec<(i64, &str)> =
            owners.iter().map(|(token, host)| (*token, hosts[*host].as_str())).collect();
        let mut locations = BTreeMap::new();
        for host in owners.values() {
            let (data_center, rack) = homes[*host];
            locations.insert(hosts[*host].as_str(), Location { data_center, rack });
        }
        let name = |number: u16| numbers[usize::from(number)];
        let places: Vec<_> =
            locations.iter().map(|(host, it)| (*host, name(it.data_center), name(it.rack))).collect();
        let found = replicas(&tokens, &places, |it| copies[it.parse::<usize>().unwrap()], key);
        let wanted = (0..).zip(copies.iter().copied()).collect();
        prop_assert_eq!(found, TokenRing::new(tokens).network_topology(key, &locations, &wanted));
    }
}
