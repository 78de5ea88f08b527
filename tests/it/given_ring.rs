//! Rings with given positions. The expected preference lists are worked out by hand or from the numbers.

use crate::dynamo::token::murmur3;
use crate::scenario::format::Nodes;
use crate::scenario::{self, NewCluster, Scenario, SetupEdit};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// Returns a file with nodes A, B and C, N = 2 and the other fields of `cluster`.
fn file(cluster: &Value, script: &Value) -> String {
    let mut all = json!({"nodes": 3, "quorum": {"n": 2, "r": 1, "w": 1}});
    all.as_object_mut().unwrap().extend(cluster.as_object().unwrap().clone());
    json!({"version": 1, "cluster": all, "clients": ["Alice"], "script": script}).to_string()
}

fn parsed(cluster: &Value, script: &Value) -> Scenario {
    let scenario = scenario::parse(&file(cluster, script)).unwrap();
    assert_eq!(scenario.warnings(), []);
    scenario
}

/// Plays the scenario and returns the key's whole preference list, such as "BCA".
fn walk_of(scenario: &Scenario, key: &str) -> String {
    let played = scenario::play(scenario);
    let world = played.history.edge_world();
    assert!(world.cluster().view.is_settled());
    let walk = world.cluster().view.ring.walk(world.names().key_or_unused(key));
    walk.map(|node| world.names().node(node).to_string()).collect()
}

/// Returns the first node for a key at each position from 0 to `to`, after the membership changes.
fn owners(to: i64, tokens: Option<Value>, changes: &[Value]) -> String {
    let mut cluster = json!({"ring": {"from": 0, "to": to}, "boundary": "own"});
    cluster["positions"] = (0..=to).map(|at| (format!("k{at}"), at)).collect();
    if let Some(tokens) = tokens {
        cluster["tokens"] = tokens;
    }
    let script = changes.iter().flat_map(|step| [step.clone(), json!({"advance": "10s"})]);
    let scenario = parsed(&cluster, &script.collect());
    (0..=to).map(|at| walk_of(&scenario, &format!("k{at}")).remove(0)).collect()
}

#[test]
fn the_boundary_decides_who_owns_a_key_on_a_token() {
    for (from, to) in [(-3, 3), (-8, 7), (i64::MIN, i64::MAX), (i64::MIN + 5, i64::MAX - 9)] {
        for (boundary, expected) in [
            ("own", ["ABC", "BCA", "BCA", "CAB", "CAB"]),
            ("next", ["BCA", "BCA", "CAB", "CAB", "ABC"]),
        ] {
            let cluster = json!({
                "boundary": boundary,
                "ring": {"from": from, "to": to},
                "tokens": {"A": from, "B": [-1], "C": to},
                "positions": {"a": from, "b": -2, "c": -1, "d": 0, "e": to},
            });
            let scenario = parsed(&cluster, &json!([]));
            let walks = ["a", "b", "c", "d", "e"].map(|key| walk_of(&scenario, key));
            assert_eq!(walks, expected, "{from} to {to}, {boundary}");
        }
    }
}

#[test]
fn without_tokens_the_nodes_are_evenly_spaced() {
    assert_eq!(owners(8, None, &[]), "ABBBCCCAA");
}

#[test]
fn a_node_joins_at_its_tokens_or_splits_the_largest_arc() {
    let join = |name| json!({"join": [name]});
    let tokens = json!({"A": 1, "B": 3, "C": 5, "X": [2, 7]});
    assert_eq!(owners(11, Some(tokens.clone()), &[join("X")]), "AAXBCCXXAAAA");
    // The largest arc wraps around from 5 to 1.
    assert_eq!(owners(11, Some(tokens), &[join("D")]), "AABBCCDDDDAA");
    assert_eq!(owners(11, None, &[join("D"), join("E")]), "ADDBBEECCAAA");
    let reserved = json!({"A": 1, "B": 3, "C": 5, "X": 9});
    assert_eq!(owners(11, Some(reserved), &[join("D"), join("X")]), "AABBCCXXXXDA");
}

#[test]
fn a_node_that_joins_a_full_ring_is_still_a_replica() {
    let cluster = json!({"ring": {"from": 0, "to": 2}});
    let script = json!([{"join": ["D", "E"]}, {"advance": "10s"}]);
    assert_eq!(walk_of(&parsed(&cluster, &script), "x").len(), 5);
}

#[test]
fn tokens_leave_with_their_node_and_pass_to_its_replacement() {
    assert_eq!(owners(8, None, &[json!({"leave": ["B"]})]), "ACCCCCCAA");
    assert_eq!(owners(8, None, &[json!({"replace": {"node": "B", "by": "D"}})]), "ADDDCCCAA");
    // Riak would otherwise deal the token to another node.
    let cluster = json!({"preset": "riak", "tokens": {"A": 1, "B": [2, 5], "C": 3}});
    let played = scenario::play(&parsed(&cluster, &json!([{"leave": ["B"]}, {"advance": "10s"}])));
    assert_eq!(played.history.edge_world().cluster().view.ring.tokens().len(), 2);
}

#[test]
fn cassandra_hashes_a_key_to_its_real_token() {
    let token = murmur3::token(b"cart");
    let tokens = json!({"A": token - 1, "B": token.to_string(), "C": [token + 1]});
    let scenario = parsed(&json!({"preset": "cassandra", "tokens": tokens}), &json!([]));
    assert_eq!(walk_of(&scenario, "cart"), "BCA");
}

#[test]
fn hashed_keys_cover_a_small_ring_and_stay_distinct() {
    let (ring, names) = parsed(&json!({"ring": {"from": 1, "to": 3}}), &json!([])).setup().ring();
    let keys: Vec<_> = (0..60).map(|key| names.key_or_unused(&format!("k{key}"))).collect();
    let owners: BTreeSet<_> = keys.iter().map(|key| ring.primaries(*key, 1)).collect();
    let positions: BTreeSet<_> = keys.iter().map(|key| key.position).collect();
    assert_eq!((owners.len(), positions.len()), (3, 60));
}

#[test]
fn a_saved_run_keeps_its_ring() {
    let cluster = json!({
        "tokens": {"A": i64::MIN, "B": [0], "C": i64::MAX, "D": -7},
        "positions": {"x": -9},
    });
    let script = json!([{"put": {"value": "a"}}, {"join": ["D"]}, {"advance": "10s"}]);
    let first = parsed(&cluster, &script);
    let saved = scenario::save(&first, &scenario::play(&first).history);
    let second = scenario::parse(&saved).unwrap();
    assert_eq!(second.setup(), first.setup());
    assert_eq!(walk_of(&second, "x"), "DBCA");
}

#[test]
fn mistakes_are_reported_where_they_are() {
    let ring = json!({"from": 0, "to": 9});
    let tokens = |c: Value| json!({"ring": ring, "tokens": {"A": 1, "B": [2], "C": c}});
    let cases = [
        (tokens(json!([3, 2])), "cluster.tokens.C[1]"),
        (tokens(json!([3, 3])), "cluster.tokens.C[1]"),
        (tokens(json!(10)), "cluster.tokens.C"),
        (tokens(json!([-1])), "cluster.tokens.C[0]"),
        (tokens(json!([])), "cluster.tokens.C"),
        (tokens(json!(u64::MAX)), "cluster.tokens.C"),
        (json!({"tokens": {"A": 1, "B": 2}}), "cluster.tokens"),
        (json!({"tokens": {"A": 1, "B": 2, "C": 3, "Alice": 4}}), "cluster.tokens.Alice"),
        (json!({"tokens": 8}), "cluster.tokens"),
        (json!({"ring": ring, "positions": {"x": 10}}), "cluster.positions.x"),
        (json!({"ring": {"from": 9, "to": 0}}), "cluster.ring"),
        (json!({"ring": {"from": 0, "to": 1}}), "cluster.ring"),
    ];
    for (cluster, place) in cases {
        let problem = scenario::parse(&file(&cluster, &json!([]))).unwrap_err();
        assert_eq!(problem.place(), place, "{cluster}: {problem}");
    }
    let set = file(&json!({}), &json!([{"set": {"positions": {"x": 1}}}]));
    assert_eq!(scenario::parse(&set).unwrap_err().place(), "script[0].set.positions");
    let unused = file(&json!({"ring": ring, "virtual_nodes": 4}), &json!([]));
    assert_eq!(scenario::parse(&unused).unwrap().warnings()[0].place(), "cluster.virtual_nodes");
}

#[test]
fn a_new_cluster_keeps_as_much_of_the_ring_as_fits() {
    let even = json!({"ring": {"from": 0, "to": 11}, "positions": {"x": 4}});
    let mut listed = even.clone();
    listed["tokens"] = json!({"A": 5, "B": [0, 9], "C": 7});
    let changed = |cluster: &Value, changes: NewCluster<'_>| {
        let old = parsed(cluster, &json!([]));
        let policy = changes.preset.is_none().then_some(&old.setup().policy);
        let new = old.edited(SetupEdit::Cluster(NewCluster { policy, ..changes })).unwrap();
        assert_eq!(new.warnings(), []);
        (new.setup().ring().0.tokens().len(), walk_of(&new, "x"))
    };
    let nodes = |count| NewCluster { nodes: Some(Nodes::Count(count)), ..NewCluster::default() };
    let riak = || NewCluster { preset: Some("riak"), ..NewCluster::default() };
    assert_eq!(changed(&listed, nodes(3)), (4, "ACB".to_owned()));
    assert_eq!(changed(&listed, nodes(4)), (4, "CDAB".to_owned()));
    assert_eq!(changed(&listed, nodes(13)).0, 13);
    assert_eq!(changed(&listed, riak()), (4, "ACB".to_owned()));
    assert_eq!(changed(&even, riak()).0, 64);
    assert_eq!(
        changed(&even, NewCluster { virtual_nodes: Some(5), ..NewCluster::default() }).0,
        15
    );
}
