//! Checks what **Why?** leaves out, and what it adds, in runs built by hand.

use crate::check::why::{Fact, Inquiry, Question};
use crate::dynamo::ids::{NodeId, OpId};
use crate::scenario;
use serde_json::{Value, json};

/// Explains the reply to the script's second request.
fn explain(quorum: &Value, script: &[Value]) -> Inquiry {
    let nodes = ["A", "B", "C", "D", "E"];
    let cluster = json!({"nodes": nodes, "preference": {"*": nodes}, "quorum_mode": "strict", "quorum": quorum});
    let network = json!({"latency": {"fixed": "5ms"}});
    let file = json!({
        "version": 1, "cluster": cluster, "network": network, "clients": ["Ola"], "script": script,
    });
    let played = scenario::play(&scenario::parse(&file.to_string()).expect("a run"));
    Inquiry::explain(&played.history, played.ended_at, Question::Reply(OpId(1))).expect("a reply")
}

fn put(item: &str, via: &str) -> Value {
    json!({"put": {"client": "Ola", "key": "k", "value": [item], "via": via}})
}

#[test]
fn settings_before_the_first_request_are_explained_like_a_files_setup() {
    let quorum = |n: u8, w: u8| json!({"n": n, "r": 2, "w": w});
    let story = [
        json!({"kill": ["D", "E"]}),
        put("tea", "A"),
        json!({"advance": "100ms"}),
        json!({"kill": ["A", "B", "C"]}),
        json!({"restart": ["D", "E"]}),
        json!({"get": {"client": "Ola", "key": "k", "via": "D"}}),
        json!({"advance": "1s"}),
    ];
    let clicks = [(4, 2), (5, 2), (5, 3)].map(|(n, w)| json!({"set": {"quorum": quorum(n, w)}}));
    let by_clicks = explain(&quorum(3, 2), &[&clicks[..], &story].concat());
    assert_eq!(by_clicks.to_string(), explain(&quorum(5, 3), &story).to_string());
    let steps = by_clicks.steps().expect("an explanation");
    let is_setting = |fact: &Fact| matches!(fact, Fact::Action(it, _) if it.adjustment().is_some());
    assert!(!steps.iter().any(|it| is_setting(&it.fact)), "{by_clicks}");
}

#[test]
fn a_refusal_says_how_its_coordinator_learned_of_the_crash() {
    let script = [
        json!({"kill": ["C"]}),
        put("tea", "B"),
        json!({"run_until": "idle"}),
        put("jam", "B"),
        json!({"run_until": "idle"}),
    ];
    let inquiry = explain(&json!({"n": 3, "r": 1, "w": 3}), &script);
    let silences = inquiry.steps().into_iter().flatten().flat_map(|it| match &it.fact {
        Fact::Action(action, _) => &action.silences[..],
        _ => &[],
    });
    assert_eq!(Vec::from_iter(silences), [&(NodeId(1), NodeId(2))], "{inquiry}");
}
