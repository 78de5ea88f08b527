//! Every cluster rule can be set in a file. Rules that can change at run time can also be set by a step,
//! which survives saving.

use crate::check::judge::has_converged;
use crate::dynamo::policy::{Knob, Policy};
use crate::scenario::{self, NewCluster, Scenario, SetupEdit};
use crate::tests::{scenarios, snapshot};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::path::Path;

/// Lists the protocol settings. Each tuple holds the name, a value other than Dynamo's, that value's text in a trace, and
/// whether the setting can change at run time.
fn rules() -> Vec<(&'static str, Value, &'static str, bool)> {
    vec![
        ("hash", json!("murmur3"), "hash=murmur3", false),
        ("boundary", json!("own"), "boundary=own", false),
        ("placement", json!("claim"), "placement=claim/64", false),
        ("virtual_nodes", json!(3), "virtual_nodes=3", false),
        ("topology", json!("leader-per-partition"), "topology=leader-per-partition", false),
        ("repeats", json!("kept"), "repeats=kept", true),
        ("quorum", json!({"n": 3, "r": 1, "w": 3}), "quorum=3/1/3", true),
        ("quorum_mode", json!("strict"), "quorum_mode=strict", true),
        ("versioning", json!("vector-clock"), "versioning=vector-clock", true),
        ("actor", json!("client"), "actor=client", true),
        ("read_repair", json!("none"), "read_repair=none", true),
        ("read_contacts", json!("needed"), "read_contacts=needed", true),
        ("digest_reads", json!(true), "digest_reads=true", true),
        ("notfound_ok", json!(false), "notfound_ok=false", true),
        ("basic_quorum", json!(true), "basic_quorum=true", true),
        ("hinted_handoff", json!(false), "hinted_handoff=false", true),
        ("hint_holder", json!("coordinator"), "hint_holder=coordinator", true),
        ("handoff_every", json!("7ms"), "handoff_every=7000us", true),
        ("max_hint_window", json!("1s"), "max_hint_window=1000000us", true),
        ("hints_count", json!(false), "hints_count=false", true),
        ("anti_entropy", json!({"every": "2s"}), "anti_entropy=2000000us", true),
        ("merkle_tree", json!("binary-8"), "merkle_tree=binary-8", true),
        ("gossip", json!({"every": "1s"}), "gossip=1000000us", true),
        ("gossip_only", json!(true), "gossip_only=true", true),
        ("detector", json!("phi"), "detector=phi", true),
        ("suspicion", json!("90ms"), "suspicion=90000us", true),
        ("delete_reads", json!(true), "delete_reads=true", true),
        ("reaps_tombstones", json!(true), "reaps_tombstones=true", true),
        ("tombstones_expire", json!(true), "tombstones_expire=true", true),
        ("tombstone_grace", json!("3s"), "tombstone_grace=3000000us", true),
        ("clock_limit", json!(4), "clock_limit=4", true),
        ("request_timeout", json!("250ms"), "request_timeout=250000us", true),
        ("replica_timeout", json!("40ms"), "replica_timeout=40000us", true),
        ("connect_timeout", json!("20ms"), "connect_timeout=20000us", true),
        ("client_retry", json!("silent"), "client_retry=silent", true),
        ("semi_sync_timeout", json!("3s"), "semi_sync_timeout=3000000us", true),
        ("keeps_moved_keys", json!(true), "", true),
        ("joiner_timeout", json!("30s"), "joiner_timeout=30000000us", true),
        ("streams_leaves", json!(true), "", true),
        ("max_siblings", json!(5), "max_siblings=5", true),
        ("expiry_delay", json!("1s"), "expiry_delay=1000000us", true),
        ("serial_consistency", json!("local_serial"), "serial_consistency=local_serial", true),
    ]
}

/// The cluster's fields that aren't protocol settings: names, sizes, and parameters of other fields.
const NO_RULES: [&str; 10] = [
    "capacity",
    "data_centers",
    "preset",
    "nodes",
    "preference",
    "leader",
    "partitions",
    "ring",
    "tokens",
    "positions",
];

fn read(file: &Value) -> Scenario {
    scenario::parse(&file.to_string()).unwrap_or_else(|error| panic!("{error}: {file}"))
}

fn policy_of(cluster: &Value) -> Policy {
    read(&json!({"version": 1, "cluster": cluster})).setup().policy.clone()
}

#[test]
fn every_rule_of_a_cluster_is_a_field_of_its_file() {
    let schema = scenario::schema();
    let fields = schema["properties"]["cluster"]["properties"].as_object().expect("fields");
    let fields: BTreeSet<&str> = fields.keys().map(String::as_str).collect();
    let told: BTreeSet<&str> = rules().iter().map(|(name, ..)| *name).chain(NO_RULES).collect();
    assert_eq!(fields, told);
    for (name, value, expected, _) in rules() {
        assert_eq!(policy_of(&json!({name: value})).to_string(), expected);
        assert_ne!(policy_of(&json!({name: value})), Policy::default(), "{name}");
    }
}

/// A trace lists the policy fields that differ from the default. Files must be able to set each one that a
/// preset changes.
#[test]
fn files_can_set_every_rule_that_a_preset_changes() {
    let told: BTreeSet<&str> = rules().iter().map(|(name, ..)| *name).collect();
    for preset in ["riak", "cassandra", "dynamodb", "mysql"] {
        let policy = policy_of(&json!({"preset": preset}));
        for field in policy.to_string().split(' ') {
            let name = field.split('=').next().unwrap_or_default().to_owned();
            assert!(told.contains(name.as_str()), "{preset}: {name}");
        }
    }
}

#[test]
fn the_nodes_claim_as_many_partitions_as_a_file_says() {
    let rings = [
        (json!({"placement": "claim", "partitions": 16}), "placement=claim/16"),
        (json!({"preset": "riak", "partitions": 1024}), "placement=claim/1024"),
        (json!({"placement": "claim", "virtual_nodes": 4}), "placement=claim/32"),
    ];
    for (cluster, expected) in rings {
        let told = policy_of(&cluster).to_string();
        assert!(told.split(' ').any(|field| field == expected), "{cluster}: {told}");
    }
}

/// Returns a scenario that changes a rule between two writes, after a crash.
fn changing(name: &str, value: &Value) -> Scenario {
    let put = |value: &str| json!({"put": {"key": "k", "value": [value]}});
    let script = json!([
        put("one"), {"crash": ["C"]}, put("two"), {"after": "5ms", "set": {name: value}},
        put("three"), {"get": {"key": "k"}}, {"after": "300ms", "restart": ["C"]},
        {"get": {"key": "k"}}, {"advance": "800ms"},
    ]);
    read(&json!({"version": 1, "seed": 3, "clients": ["Ann"], "script": script}))
}

#[test]
fn a_saved_run_changes_the_same_rules() {
    for (name, value, expected, can_change) in rules() {
        let file = json!({"version": 1, "script": [{"set": {name: value}}]}).to_string();
        if !can_change {
            let refusal = scenario::parse(&file).expect_err(name);
            assert_eq!(refusal.place(), format!("script[0].set.{name}"));
            snapshot::sentence(&format!("malformed: setting {name}"), refusal.sentence(), &[]);
            continue;
        }
        let scenario = changing(name, &value);
        let history = scenario::play(&scenario).history;
        let last = history.edge_world().cluster().policy.to_string();
        assert_eq!(last, expected, "the rule in force");
        let saved = scenario::save(&scenario, &history);
        let again = scenario::play(&scenario::parse(&saved).expect("a saved run")).history;
        let prints = [&history, &again].map(|run| run.fingerprint());
        assert_eq!(prints[0], prints[1], "{name}");
        assert_eq!(again.edge_world().cluster().policy, policy_of(&json!({name: value})));
    }
}

#[test]
fn cassandra_built_by_hand_is_the_preset() {
    let file = scenarios::read(Path::new("tests/scenarios/cassandra-built-by-hand.json"));
    let built = scenario::parse(&file).expect("a scenario").setup().policy.clone();
    let preset = Policy::named("cassandra").expect("a preset");
    // Only a preset brings Paxos and counters.
    assert_eq!(Policy { offers: preset.offers, ..built }, preset);
}

/// Builds a three-node scenario from a preset, a policy and a script.
fn led(preset: &str, policy: &Policy, script: &Value) -> Scenario {
    let cluster = json!({"preset": preset, "nodes": ["A", "B", "C"]});
    let usual = read(&json!({"version": 1, "clients": ["Ann"], "cluster": cluster}));
    let changes = NewCluster { policy: Some(policy), ..NewCluster::default() };
    let blank = usual.edited(SetupEdit::Cluster(changes)).expect("a scenario");
    let saved = scenario::save(&blank, &scenario::play(&blank).history);
    let mut file: Value = serde_json::from_str(&saved).expect("a saved run");
    file["script"] = script.clone();
    read(&file)
}

/// A follower catches up from its leader's log, regardless of the hint settings.
#[test]
fn a_follower_that_was_away_gets_all_that_its_leader_wrote_under_every_rule() {
    let script = json!([
        {"put": {"key": "k", "value": ["one"]}}, {"after": "1s", "crash": ["C"]},
        {"put": {"key": "k", "value": ["two"]}}, {"after": "15s", "put": {"key": "k", "value": ["three"]}},
        {"after": "1s", "restart": ["C"]}, {"advance": "60s"},
    ]);
    for preset in ["mysql", "dynamodb"] {
        let usual = Policy::named(preset).expect("a preset");
        for knob in Knob::ALL.iter().filter(|knob| !knob.is_fixed()) {
            for choice in knob.choices(&usual) {
                let mut policy = usual.clone();
                knob.set(&mut policy, choice);
                let history = scenario::play(&led(preset, &policy, &script)).history;
                let world = history.edge_world();
                let key = world.names().find_key("k").expect("a key that was written");
                let converged = has_converged(world, key);
                assert!(converged, "{preset}, {} {choice:?}", knob.name());
            }
        }
    }
}
