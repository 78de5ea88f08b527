//! Clients that ask the replicas themselves, judged from the messages alone.

use crate::depiction::StageView;
use crate::dynamo::ids::Endpoint;
use crate::dynamo::message::{MessageKind, Outcome};
use crate::effort;
use crate::lab::swarm;
use crate::projection::{DepictionCache, Selection, View};
use crate::scenario::{self, Played};
use crate::sim::history::Cursor;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::random::{Stream, StreamPurpose};
use crate::sim::trace::TraceKind;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::rc::Rc;

const NODES: [&str; 5] = ["A", "B", "C", "D", "E"];
const CLIENTS: [&str; 2] = ["Alice", "Bob"];
/// The first seed of the randomized runs in which clients ask the replicas directly, without a coordinator.
const FIRST_SEED: u64 = 30_000_000_000;
const VIEWS: [StageView; 9] = {
    use StageView::*;
    [Ring, Sequence, Quorum, Versions, Keys, Repair, Gossip, Load, History]
};
const TIMEOUT_US: u64 = 250_000;

fn file(mut cluster: Value, network: Value, script: &[Value]) -> String {
    cluster["topology"] = "client-coordinated".into();
    cluster["nodes"] = json!(NODES);
    cluster["request_timeout"] = format!("{TIMEOUT_US}us").into();
    json!({"version": 1, "cluster": cluster, "network": network, "clients": CLIENTS, "script": script}).to_string()
}

fn played(text: &str) -> Played {
    let scenario = scenario::parse(text).unwrap_or_else(|it| panic!("{it:?} in {text}"));
    let played = scenario::play(&scenario);
    let again = scenario::parse(&scenario::save(&scenario, &played.history)).unwrap();
    assert_eq!(scenario::play(&again).history.fingerprint(), played.history.fingerprint());
    played
}

fn by_timestamps() -> Value {
    json!({"versioning": "last-write-wins"})
}

fn even_network() -> Value {
    json!({"latency": {"fixed": "1ms"}, "client_latency": {"fixed": "10ms"}})
}

fn put() -> Value {
    json!({"put": {"client": "Alice", "key": "x", "value": "1"}})
}

fn request(run: &Played) -> OpRecord {
    Ledger::of(run.history.trace()).iter().next_back().expect("a request").clone()
}

#[test]
fn a_put_takes_six_messages_and_one_round_trip() {
    let run =
        played(&file(by_timestamps(), even_network(), &[put(), json!({"run_until": "idle"})]));
    let sent = Vec::from_iter(run.history.trace().iter().filter_map(|it| match &it.kind {
        TraceKind::Sent(flight) => Some([flight.envelope.from, flight.envelope.to]),
        _ => None,
    }));
    let from_client =
        sent.iter().filter(|it| matches!(it, [Endpoint::Client(_), Endpoint::Node(_)]));
    let to_client = sent.iter().filter(|it| matches!(it, [Endpoint::Node(_), Endpoint::Client(_)]));
    assert_eq!((sent.len(), from_client.count(), to_client.count()), (6, 3, 3));
    assert_eq!(request(&run).completed_at.map(|it| it.as_us()), Some(20_000));
    assert_eq!(run.history.world().hosts().len(), NODES.len());
}

#[test]
fn under_vector_clocks_a_put_goes_to_a_replica_and_a_get_does_not() {
    let get = json!({"get": {"client": "Bob", "key": "x"}});
    let run = played(&file(json!({}), even_network(), &[put(), json!({"run_until": "idle"}), get]));
    let ledger = Ledger::of(run.history.trace());
    let all = Vec::from_iter(
        ledger.iter().map(|it| (it.coordinator.unwrap().client().is_some(), it.path.len())),
    );
    assert_eq!(all, [(false, 0), (true, 0)]);
}

#[test]
fn holding_all_and_manual_delivery_reach_a_clients_messages() {
    let held = played(&file(
        by_timestamps(),
        even_network(),
        &[json!({"hold": "all"}), put(), json!({"advance": "30ms"})],
    ));
    assert_eq!((held.history.world().held().count(), request(&held).outcome), (3, None));
    let mut named = put();
    named["put"]["id"] = "p".into();
    let replicas = held
        .history
        .world()
        .held()
        .map(|it| held.history.world().names().endpoint(it.envelope.to).to_string());
    let deliver = json!({"deliver": {"op": "p", "to": Vec::from_iter(replicas)}});
    for (step, outcome) in
        [(deliver, Outcome::Ok), (json!({"timeout": {"op": "p"}}), Outcome::Unknown)]
    {
        let run = played(&file(by_timestamps(), "manual".into(), &[named.clone(), step.clone()]));
        assert_eq!(request(&run).outcome, Some(outcome), "{step}");
    }
}

#[test]
fn what_does_not_go_with_it_is_refused() {
    let count = json!({"increment": {"client": "Alice", "key": "n", "by": 1}});
    let add = json!({"add": {"client": "Alice", "key": "s", "item": "milk"}});
    let only_if =
        json!({"put": {"client": "Alice", "key": "x", "value": "1", "if": {"absent": true}}});
    for (cluster, step, place) in [
        (json!({"quorum_mode": "sloppy"}), put(), "quorum_mode"),
        (json!({"hinted_handoff": true}), put(), "hinted_handoff"),
        (json!({"detector": "phi"}), put(), "detector"),
        (json!({"client_retry": "silent"}), put(), "client_retry"),
        (json!({"preset": "cassandra"}), put(), "topology"),
        (json!({"leader": "A"}), put(), "leader"),
        (json!({"data_centers": {"east": {"n": 3, "racks": {"one": NODES}}}}), put(), "data"),
        (json!({}), json!({"set": {"quorum_mode": "sloppy"}}), "quorum_mode"),
        (json!({}), json!({"traffic": true}), "traffic"),
        (json!({}), count, "increment"),
        (json!({}), add, "add"),
        (json!({}), only_if, "if"),
    ] {
        let text = file(cluster, even_network(), &[step]);
        let error = scenario::parse(&text).err().map(|it| it.to_string());
        assert!(error.as_ref().is_some_and(|it| it.contains(place)), "{error:?} for {text}");
    }
}

/// Returns a random scenario file, and the `[R, W]` that it uses.
fn random_run(seed: u64) -> (String, [usize; 2]) {
    let mut stream = Stream::new(seed, StreamPurpose::Tokens);
    let mut below = |limit: usize| stream.below(limit as u64) as usize;
    let n = 1 + below(5);
    let (r, w) = (1 + below(n), 1 + below(n));
    let mut cluster = if below(3) == 0 { json!({}) } else { by_timestamps() };
    cluster["quorum"] = json!({"n": n, "r": r, "w": w});
    let mut script = Vec::new();
    for step in 0..40 {
        let (node, client) = (NODES[below(5)], CLIENTS[below(2)]);
        let [from, to] = [[node, client], [client, node]][below(2)];
        script.push(match below(14) {
            0 => json!({"kill": [node]}),
            1 | 2 => json!({"restart": NODES}),
            3 => {
                let all = NODES.into_iter().chain(CLIENTS);
                let (near, far): (Vec<_>, Vec<_>) = all.partition(|it| [node, client].contains(it));
                json!({"partition": [near, far]})
            }
            4 | 5 => json!({"heal": true}),
            6 => json!({"link": {"from": from, "to": to, "drop": true}}),
            7 => json!({"link": {"from": from, "to": to, "delay": format!("{}ms", 40 * (1 + below(8)))}}),
            8..=10 => json!({"get": {"client": client, "key": "x"}}),
            _ => json!({"put": {"client": client, "key": "x", "value": step.to_string()}}),
        });
        let gap = ["3ms", "20ms", "2s"][below(3)];
        script.push(json!({"advance": gap}));
    }
    script.push(json!({"run_until": "idle"}));
    let network = json!({"client_latency": {"uniform": ["5ms", "40ms"]}, "loss": "1/20", "duplicate": "1/20"});
    (file(cluster, network, &script), [r, w])
}

#[test]
fn a_request_succeeds_exactly_if_enough_answers_reach_its_client_in_time() {
    let seeds = if effort::is_thorough() { 3_000 } else { effort::small_or(30, 300) };
    let mut results = [0; 2];
    for seed in 0..seeds {
        let (text, needed) = random_run(seed);
        let history = played(&text).history;
        for request in
            Ledger::of(history.trace()).iter().filter(|it| it.asked[0].client().is_some())
        {
            let answers = history.trace().iter().filter_map(|event| {
                let TraceKind::Delivered(flight) = &event.kind else { return None };
                let message = &flight.envelope.message;
                let is_answer =
                    matches!(message.kind(), MessageKind::PutAck | MessageKind::GetReply)
                        && message.op() == Some(request.op)
                        && flight.envelope.to == Endpoint::Client(request.client);
                let is_in_time = event.at.since(request.invoked_at).as_us() < TIMEOUT_US;
                (is_answer && is_in_time).then_some(flight.envelope.from)
            });
            let has_enough =
                BTreeSet::from_iter(answers).len() >= needed[usize::from(request.value.is_some())];
            assert!(request.outcome.is_some(), "{} never ends in {text}", request.op);
            assert_eq!(
                request.outcome == Some(Outcome::Ok),
                has_enough,
                "{} in {text}",
                request.op
            );
            results[usize::from(has_enough)] += 1;
        }
    }
    assert!(results.iter().all(|count| *count > seeds), "{results:?}");
}

#[test]
fn every_view_draws_random_runs_and_no_client_becomes_a_node() {
    for seed in 0..effort::small_or(4, 20) {
        let mut history = swarm::history_of(FIRST_SEED + seed);
        let key = Rc::clone(history.world().names().keys().next().expect("a key").0);
        let mut cache = DepictionCache::default();
        let end = history.edge().0;
        for cursor in (0..=end).step_by(1 + end as usize / 40) {
            history.seek(Cursor(cursor));
            for view in VIEWS {
                let selection = Selection { key: Rc::clone(&key), view, ..Selection::default() };
                let time = history.world().now();
                let depiction =
                    cache.depiction(&View { history: &history, time, selection: &selection });
                assert!(
                    depiction.stage.nodes.len() <= history.world().hosts().len(),
                    "{seed} {view:?}"
                );
            }
        }
    }
}
