//! A `wait` ends where an `advance` does, in far fewer events.

use crate::check::why::{Inquiry, Question};
use crate::dynamo::ids::OpId;
use crate::effort;
use crate::scenario::{self, Played, Scenario};
use crate::sim::random::{Stream, StreamPurpose};
use crate::sim::trace::TraceKind;
use crate::sim::world::World;
use crate::time::SimDuration;
use serde_json::{Value, json};

const PRESETS: [&str; 5] = ["dynamo", "riak", "cassandra", "dynamodb", "mysql"];
const NODES: [&str; 4] = ["A", "B", "C", "D"];
const ELEVEN_DAYS: &str = include_str!("../scenarios/a-delete-comes-back-after-a-wait.json");

fn played(text: &str) -> (Scenario, Played) {
    let scenario = scenario::parse(text).unwrap_or_else(|errors| panic!("{errors:?} in {text}"));
    let played = scenario::play(&scenario);
    (scenario, played)
}

/// Returns a scenario of random requests and faults, with a long pause after every few. `pass` is the kind of step that
/// makes the pause, such as `wait` or `advance`.
fn random_run(preset: &str, seed: u64, pass: &str) -> String {
    let mut stream = Stream::new(seed, StreamPurpose::Tokens);
    let mut below = |limit: usize| stream.below(limit as u64) as usize;
    let mut cluster = json!({"preset": preset, "nodes": NODES});
    if preset == "cassandra" {
        cluster["tombstone_grace"] = ["200s", "500s", "900s"][below(3)].into();
        cluster["max_hint_window"] = "400s".into();
    }
    if preset == "dynamo" && below(2) == 0 {
        cluster["gossip"] = json!({"every": "1s"});
        cluster["anti_entropy"] = json!({"every": "15s"});
    }
    let (mut script, mut has_joined) = (Vec::new(), false);
    for round in 0..3 {
        for step in 0..4 {
            let (node, key) = (NODES[below(4)], ["x", "y"][below(2)]);
            let others = Vec::from_iter(NODES.into_iter().filter(|it| *it != node));
            let value = format!("v{round}{step}");
            script.push(match below(12) {
                0 | 1 => json!({"kill": [node]}),
                2 => json!({"restart": NODES}),
                3 => json!({"partition": [[node], others]}),
                4 => json!({"heal": true}),
                5 => json!({"pause": [node]}),
                6 => json!({"resume": NODES}),
                7 if preset != "mysql" && !std::mem::replace(&mut has_joined, true) => json!({"join": ["E"]}),
                8 => json!({"delete": {"client": "Alice", "key": key, "via": node}}),
                9 if preset == "cassandra" => {
                    json!({"put": {"client": "Alice", "key": key, "value": value, "via": node, "ttl": "300s"}})
                }
                _ => json!({"put": {"client": "Alice", "key": key, "value": value, "via": node}}),
            });
            // Gossip picks other partners after a wait, so a request must not race with the news of a fault.
            script.push(json!({"advance": "45s"}));
        }
        let length = ["6m", "10m", "15m"][below(3)];
        script.push(json!({ pass: length }));
    }
    let network = json!({"latency": {"fixed": "5ms"}, "client_latency": {"fixed": "5ms"}});
    json!({"version": 1, "seed": seed, "cluster": cluster, "network": network, "clients": ["Alice"], "script": script})
        .to_string()
}

/// Lists each node's values, its hints, the members that it knows, and the peers that it has given up on.
fn state(world: &World) -> Vec<Value> {
    let nodes = || world.hosts().iter().map(|host| &host.node);
    let of_node = |node: &std::rc::Rc<crate::dynamo::node::Node>| {
        let store = node.store();
        let values =
            store.own().map(|(key, copy)| format!("{key:?} {:?}", Vec::from_iter(copy.values())));
        let kept = store.hinted().map(|(primary, key, _)| format!("{primary} {key:?}"));
        let hints = store.hints().iter().map(|hint| format!("{} {:?}", hint.target, hint.key.id));
        let suspects =
            nodes().map(|peer| peer.id()).filter(|peer| node.failure_detector().is_given_up(*peer));
        json!({
            "values": Vec::from_iter(values),
            "hints": Vec::from_iter(kept.chain(hints)),
            "members": format!("{:?}", node.view().members),
            "suspects": format!("{:?}", Vec::from_iter(suspects)),
        })
    };
    nodes().map(of_node).collect()
}

#[test]
fn wait_and_advance_end_in_the_same_state() {
    let seeds = if effort::is_thorough() { 60 } else { effort::small_or(3, 10) };
    for preset in PRESETS {
        let mut saved = 0;
        for seed in 0..seeds {
            let text = random_run(preset, seed, "wait");
            let (scenario, waited) = played(&text);
            let advanced = played(&random_run(preset, seed, "advance")).1;
            assert_eq!(waited.ended_at, advanced.ended_at, "{text}");
            let (short, long) = (waited.history.world(), advanced.history.world());
            assert_eq!(state(short), state(long), "{text}");
            saved += long.trace_length().saturating_sub(short.trace_length());
            let again = played(&scenario::save(&scenario, &waited.history)).1;
            assert_eq!(again.history.fingerprint(), waited.history.fingerprint(), "{text}");
        }
        assert!(saved > 0, "no wait of {preset} skipped a round");
    }
}

#[test]
fn eleven_days_take_few_events_and_can_be_explained() {
    let run = played(ELEVEN_DAYS).1;
    assert!(run.held());
    assert!(run.history.world().trace_length() < 20_000, "{}", run.history.world().trace_length());
    let explanation =
        Inquiry::explain(&run.history, run.ended_at, Question::Reply(OpId(2))).expect("a question");
    assert!(explanation.steps().is_some_and(|steps| steps.iter().any(|it| it.proof.is_some())));
    let mut trials = explanation.alternatives().filter_map(|(_, trial)| trial);
    assert!(trials.all(|trial| trial.answer.is_some()), "a fork gave up");
}

fn cassandra(network: &str, steps: &str) -> String {
    format!(
        r#"{{"version": 1, "cluster": {{"preset": "cassandra", "nodes": 3}}, "network": {network}, "script": [{steps}]}}"#
    )
}

#[test]
fn a_command_cuts_a_wait_short_and_the_saved_run_repeats_that() {
    let text = cassandra("{}", r#"{"wait": "1d"}, {"at": "1h", "kill": ["C"]}, {"advance": "1m"}"#);
    let (scenario, run) = played(&text);
    assert!(run.warnings.is_empty(), "{:?}", run.warnings);
    let hour = TraceKind::Waited(SimDuration::from_s(3_600));
    let end = run.history.trace().iter().find(|event| event.kind == hour).expect("the wait's end");
    let [a, b, c] = run.history.world().hosts() else { panic!("three nodes") };
    let suspects = |peer| a.node.failure_detector().is_given_up(peer);
    assert!(suspects(c.node.id()) && !suspects(b.node.id()));
    assert_eq!(run.history.world_with_events(end.number + 1).hosts()[2].health, b.health);
    let again = played(&scenario::save(&scenario, &run.history)).1;
    assert_eq!(again.history.fingerprint(), run.history.fingerprint());
}

#[test]
fn a_wait_skips_nothing_under_random_loss() {
    let events = |pass: &str| {
        let text = cassandra(r#"{"loss": "10%"}"#, &format!(r#"{{"{pass}": "5m"}}"#));
        played(&text).1.history.world().trace_length()
    };
    assert_eq!(events("wait"), events("advance") + 2, "only its start and its end are new");
}

#[test]
fn nodes_on_slow_links_trust_each_other_after_a_wait() {
    let run = played(&cassandra(
        r#"{"latency": {"fixed": "30s"}}"#,
        r#"{"wait": "1d"}, {"advance": "25s"}"#,
    ))
    .1;
    let world = run.history.world();
    assert!(world.trace_length() < 50_000, "{}", world.trace_length());
    assert!(world.hosts().iter().all(|host| host.node.failure_detector().suspicions() == 0));
}
