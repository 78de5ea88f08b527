use crate::app::state::other_system::OtherSystem;
use crate::app::tests::run_forks;
use crate::app::{BranchMsg, FileMsg, Model, Msg, ReplayMsg, TimeMsg, Tone, WhyMsg, update};
use crate::dynamo::policy::{Knob, KnobValue, PRESETS, QuorumCount};
use crate::dynamo::quorum::level::Level;
use crate::effort;
use crate::scenario::{self, Scenario};
use crate::sim::history::History;
use crate::sim::ledger::Ledger;
use crate::sim::translator::Incompatibility;
use crate::time::SimTime;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};

fn opened(text: &str) -> Model {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText(text.to_owned()));
    model
}

/// Returns a file with six evenly spaced nodes. The cart's replicas are B, C and D.
fn file(cluster: &Value, script: &Value) -> String {
    let mut file = json!({
        "version": 1, "seed": 7, "clients": ["Alice", "Bob"], "script": script,
        "cluster": {"nodes": 6, "ring": {"from": 0, "to": 359}, "positions": {"cart": 25}, "hash": "md5"},
        "network": {"latency": {"uniform": ["5ms", "15ms"]}, "client_latency": {"fixed": "5ms"}},
    });
    for (field, value) in cluster.as_object().expect("an object") {
        file["cluster"][field] = value.clone();
    }
    file.to_string()
}

fn replayed(text: &str, preset: &'static str) -> Model {
    let mut model = opened(text);
    update(&mut model, ReplayMsg::On(preset));
    run_forks(&mut model);
    assert!(model.run().overlays().comparison().is_some(), "{:?}", model.notices());
    model
}

fn replay(model: &Model) -> &OtherSystem {
    model.run.overlays.other_system.as_ref().expect("a replay")
}

fn other(model: &Model) -> &History {
    &replay(model).sides.runs[1].history
}

/// Lists each request's times, outcome and values.
fn results(run: &History) -> Vec<String> {
    let ledger = Ledger::of(run.whole_trace());
    let results = ledger.iter().map(|op| {
        let values: Vec<_> = op.record.iter().flat_map(|record| record.values()).collect();
        format!("{:?}", (op.invoked_at, op.completed_at, op.outcome, values))
    });
    results.collect()
}

fn parsed(text: &str) -> Scenario {
    scenario::parse(text).unwrap_or_else(|problem| panic!("{problem}\n{text}"))
}

fn put(at_ms: u32, client: &str, item: &str, more: &Value) -> Value {
    let mut step = json!({"at": format!("{at_ms}ms"), "put": {"client": client, "key": "cart", "value": [item]}});
    step["put"].as_object_mut().unwrap().extend(more.as_object().cloned().unwrap_or_default());
    step
}

fn get(at_ms: u32, id: &str) -> Value {
    json!({"at": format!("{at_ms}ms"), "get": {"id": id, "client": "Alice", "key": "cart"}})
}

/// Returns the JSON of the cluster that the page creates for `preset`. The values are written out by hand.
fn cluster(preset: &str) -> Value {
    match preset {
        "dynamo" => json!({"gossip": {"every": "1s"}, "anti_entropy": {"every": "15s"}}),
        "mysql" => json!({"preset": preset, "leader": "B", "request_timeout": "30s"}),
        _ => json!({"preset": preset}),
    }
}

#[test]
fn a_replay_equals_the_same_script_written_for_the_other_system() {
    let none = &Value::Null;
    let script = json!([
        {"seed": {"key": "cart", "value": ["tea"]}},
        get(10, "first"),
        put(100, "Alice", "milk", none),
        put(100, "Bob", "jam", none),
        get(300, "both"),
        {"at": "400ms", "set": {"replica_timeout": "30ms"}},
        {"at": "400ms", "crash": ["C", "D"]},
        put(500, "Bob", "figs", none),
        {"at": "900ms", "restore": {"nodes": ["C"], "as_of": "50ms"}},
        {"at": "900ms", "restart": ["C", "D"]},
        {"at": "1000ms", "join": ["G"]},
        get(1500, "final"),
        {"run_until": {"time": "3s"}},
    ]);
    let text = |preset| file(&cluster(preset), &script);
    let expected = PRESETS.map(|it| results(&scenario::play(&parsed(&text(it.name))).history));
    assert_ne!(expected[0], expected[2], "the script tells Dynamo from Cassandra");
    for from in PRESETS.map(|it| it.name) {
        for (to, expected) in PRESETS.iter().zip(&expected).filter(|(to, _)| to.name != from) {
            let model = replayed(&text(from), to.name);
            assert_eq!(results(other(&model)), *expected, "{from} on {}", to.name);
            assert!(replay(&model).skipped.is_empty(), "{from} on {}", to.name);
        }
    }
}

#[test]
fn a_context_comes_from_the_other_systems_own_reply() {
    let script = json!([
        put(0, "Bob", "tea", &json!({"via": "B"})),
        get(100, "old"),
        put(200, "Bob", "jam", &json!({"via": "C"})),
        put(300, "Alice", "milk", &json!({"context": "old"})),
        get(400, "both"),
        {"run_until": {"time": "600ms"}},
    ]);
    // Clocks that count clients share no entry with Riak's.
    let model = replayed(&file(&json!({"actor": "client"}), &script), "riak");
    let expected = scenario::play(&parsed(&file(&cluster("riak"), &script))).history;
    assert_eq!(results(other(&model)), results(&expected));
}

fn incompatibility_cases() -> Vec<(Value, Value, &'static str, Vec<Incompatibility>)> {
    use Incompatibility as M;
    use Level::Count;
    use QuorumCount as Q;
    let (none, dynamo) = (&Value::Null, || json!({}));
    let one = |more: Value| json!([put(0, "Alice", "milk", &more)]);
    let five = || json!({"quorum": {"n": 5, "r": 4, "w": 1}});
    let (r4, w1) = (M::Count(Q::R, Count(4)), M::Count(Q::W, Count(1)));
    let merge = json!([
        put(0, "Alice", "milk", none), put(0, "Bob", "jam", none), get(200, "both"),
        {"at": "300ms", "merge": {"client": "Alice", "key": "cart", "rule": "union"}},
    ]);
    let sloppy = json!([{"set": {"quorum_mode": "strict"}}, {"set": {"quorum_mode": "sloppy"}}]);
    let failover = json!([{"promote": {"node": "C"}}, {"follow": {"node": "B", "leader": "C"}}]);
    let seed =
        |on: &str, clock| json!({"seed": {"key": "cart", "value": on, "on": [on], "clock": clock}});
    let seeds = json!([seed("B", json!({"B": 2})), seed("C", json!({"B": 1}))]);
    let dropped = json!([put(0, "Alice", "milk", &json!({"via": "B"})), {"at": "6ms", "drop": {"message": 2}}]);
    vec![
        (five(), one(json!({})), "cassandra", vec![]),
        (five(), one(json!({})), "dynamodb", vec![M::Replicas(5), w1, r4]),
        (five(), one(json!({})), "mysql", vec![M::Replicas(5), r4]),
        (dynamo(), merge.clone(), "riak", vec![]),
        (dynamo(), merge, "cassandra", vec![M::NoSiblings]),
        (dynamo(), sloppy.clone(), "riak", vec![]),
        (dynamo(), sloppy, "cassandra", vec![M::Rule(Knob::QuorumMode, KnobValue::Word("sloppy"))]),
        (cluster("mysql"), failover, "dynamodb", vec![M::NoSingleLeader; 2]),
        (cluster("cassandra"), one(json!({"ttl": "1s"})), "dynamodb", vec![]),
        (
            cluster("cassandra"),
            one(json!({"ttl": "1s", "timestamp": 5})),
            "riak",
            vec![M::Ttl, M::Timestamp],
        ),
        (
            dynamo(),
            one(json!({"context": "none", "pw": 2})),
            "cassandra",
            vec![M::Count(Q::Pw, Count(2)), M::Context],
        ),
        (dynamo(), one(json!({"via": "C"})), "mysql", vec![M::NotLeader]),
        (dynamo(), seeds, "cassandra", vec![M::SeedClock; 2]),
        (
            dynamo(),
            json!([{"anti_entropy": {"between": ["B", "C"]}}]),
            "mysql",
            vec![M::NoAntiEntropy],
        ),
        (cluster("mysql"), json!([{"leave": ["A", "C", "D", "E"]}]), "riak", vec![M::TooFewNodes]),
        (dynamo(), dropped, "cassandra", vec![]),
    ]
}

#[test]
fn steps_that_do_not_apply_are_named() {
    for (cluster, script, preset, expected) in incompatibility_cases() {
        let model = replayed(&file(&cluster, &script), preset);
        let found: Vec<_> =
            replay(&model).command_feed.remarks.iter().map(|it| it.incompatibility).collect();
        assert_eq!(found, expected, "{cluster} {script} on {preset}");
        assert_eq!(model.run().overlays().system_replay().unwrap().skipped.len(), expected.len());
    }
}

#[test]
fn a_rule_change_carries_over_only_what_it_changed() {
    let script =
        json!([{"at": "1ms", "set": {"quorum": {"n": 3, "r": 1, "w": 2}, "read_repair": "none"}}]);
    let model = replayed(&file(&json!({"hinted_handoff": false}), &script), "cassandra");
    let written = json!({
        "preset": "cassandra", "boundary": "next", "hinted_handoff": false, "read_repair": "none",
        "quorum": {"n": 3, "r": 1, "w": 2}, "merkle_tree": "binary-8",
    });
    let expected = parsed(&file(&written, &json!([])));
    assert_eq!(other(&model).world().cluster().policy, expected.setup().policy);
}

#[test]
fn keys_keep_their_replicas_on_a_hashed_ring() {
    for (from, to) in [("dynamo", "cassandra"), ("riak", "dynamo"), ("cassandra", "riak")] {
        let text = json!({"version": 1, "cluster": {"preset": from, "nodes": 7}, "script": [{"fill": 20}]});
        let model = replayed(&text.to_string(), to);
        let [run, other] = replay(&model).sides.runs.each_ref().map(|run| {
            let world = run.history.world();
            Vec::from_iter(
                world.names().keys().map(|(_, key)| world.cluster().view.ring.primaries(key, 3)),
            )
        });
        assert_eq!((run.len(), &run), (20, &other), "{from} on {to}");
    }
}

#[test]
fn traffic_is_counted_up_to_the_shared_clock_which_runs_in_real_time() {
    let script = json!([
        {"crash": ["B", "C"]},
        {"traffic": {"visits_per_second": 20, "keys": 30}},
        {"at": "3s", "traffic": false},
        {"run_until": {"time": "5s"}},
    ]);
    let mut model = replayed(&file(&json!({}), &script), "cassandra");
    let expected = file(&json!({"preset": "cassandra", "boundary": "next"}), &script);
    let totals = |run: &History| run.world().shop().unwrap().totals();
    assert_eq!(totals(other(&model)), totals(&scenario::play(&parsed(&expected)).history));
    let (whole, shown) = (
        model.run().overlays().system_replay().unwrap().totals,
        model.run().overlays().comparison().unwrap(),
    );
    assert_ne!(whole[0].answers[0], whole[0].answers[1], "strict quorums save fewer visits");
    assert!(shown.outcomes.is_empty() && shown.difference.is_some());

    let play: [Msg; 3] = [
        WhyMsg::Seek(SimTime(1_000_000)).into(),
        TimeMsg::TogglePlay.into(),
        TimeMsg::Frame(16_000).into(),
    ];
    play.into_iter().for_each(|msg| drop(update(&mut model, msg)));
    assert_eq!(model.run().overlays().comparison().unwrap().now, SimTime(1_016_000));
    assert_ne!(model.run().overlays().system_replay().unwrap().totals, whole);
}

#[test]
fn closing_keeps_the_run_and_continuing_can_be_undone() {
    let mut model =
        replayed(&file(&json!({}), &json!([put(0, "Alice", "milk", &Value::Null)])), "mysql");
    let before = model.saved_run();
    assert!(Ledger::of(other(&model).trace()).iter().all(|op| op.outcome.is_some()));
    update(&mut model, WhyMsg::Close);
    assert!(model.run().overlays().comparison().is_none() && model.saved_run() == before);

    update(&mut model, ReplayMsg::On("mysql"));
    update(&mut model, ReplayMsg::Continue);
    assert_eq!((model.system().preset, model.history().commands().len()), ("mysql", 1));
    assert!(model.run().overlays().comparison().is_none() && model.position().at_edge);
    update(&mut model, BranchMsg::Undo);
    assert_eq!(model.saved_run(), before);
}

fn files(folder: &str) -> Vec<PathBuf> {
    let entries = Path::new(env!("CARGO_MANIFEST_DIR")).join(folder).read_dir().expect("a folder");
    let mut paths: Vec<_> = entries.map(|entry| entry.expect("a file").path()).collect();
    paths.retain(|path| path.extension().is_some_and(|ending| ending == "json"));
    paths.sort();
    assert!(!paths.is_empty(), "{folder} has no files");
    paths
}

/// Replays on every other system. Each replay must be a valid file that plays the same way again.
fn replays_everywhere(model: &Model, name: &Path) {
    for preset in PRESETS.map(|it| it.name).into_iter().filter(|it| *it != model.header().preset) {
        let (run, selection) = (model.history(), model.run.selection.clone());
        let about = format!("{} on {preset}", name.display());
        // Only Cassandra has data centers.
        if model.header().setup.data_centers.is_some() {
            let replay = OtherSystem::new(model.header(), run, model.time(), preset, selection);
            assert!(replay.is_err(), "{about}");
            continue;
        }
        let mut it =
            OtherSystem::new(model.header(), run, model.time(), preset, selection).expect(&about);
        while it.sides.depiction.is_none() {
            it.build(run);
        }
        let other = &it.sides.runs[1].history;
        let saved = scenario::parse(&scenario::save(&it.scenario, other));
        let again = scenario::play(&saved.unwrap_or_else(|problem| panic!("{about}: {problem}")));
        assert_eq!(results(&again.history), results(other), "{about}");
    }
}

/// The time limit for the runs that these tests replay. A system that gossips takes minutes to replay a run that lasts
/// days.
const LONGEST: SimTime = SimTime(30_000_000);

#[test]
fn runs_and_a_sample_of_scenarios_replay_on_every_system() {
    for path in effort::thinned(
        files("runs").into_iter().chain(files("tests/scenarios").into_iter().step_by(10)),
        31,
    ) {
        let model = opened(&std::fs::read_to_string(&path).expect("a file"));
        assert!(model.notices().iter().all(|it| it.tone != Tone::Error), "{}", path.display());
        let world = model.history().edge_world();
        if world.now() <= LONGEST && world.steps() < 20_000 {
            replays_everywhere(&model, &path);
        }
    }
}

#[test]
fn lessons_replay_on_every_system() {
    let mut replayed = 0;
    for path in effort::thinned(files("lessons"), 15) {
        let text = std::fs::read_to_string(&path).expect("a file");
        let lesson: Value = serde_json::from_str(&text).expect("JSON");
        let steps = lesson["lesson"]["steps"].as_array().expect("steps").len();
        let open_at = |step: usize| {
            let mut model = Model::new();
            model.open_own_lesson(&text, step.try_into().expect("a few steps"), None);
            assert!(model.is_in_lesson(), "{}", path.display());
            model
        };
        // A lesson that skips hours or days is replayed up to the step before.
        let is_short = |model: &Model| model.history().edge_world().now().0 <= 10 * LONGEST.0;
        let model = (1..=steps).rev().map(open_at).find(is_short).expect("a short first step");
        if model.history().edge().0 < 20_000 {
            replays_everywhere(&model, &path);
            replayed += 1;
        }
    }
    assert!(replayed > 0, "every lesson is too long");
}

#[test]
fn an_n_above_the_number_of_nodes_is_left_out() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("tests/scenarios/three-replicas-on-one-node-have-no-quorum.json");
    let text = std::fs::read_to_string(&path).expect("a file");
    replays_everywhere(&opened(&text), &path);
    let model = replayed(&text, "dynamo");
    let incompatibility = replay(&model).command_feed.remarks[0].incompatibility;
    assert_eq!(incompatibility, crate::sim::translator::Incompatibility::MoreReplicasThanNodes(3));
}

#[test]
fn the_first_difference_is_one_in_the_results() {
    for (example, preset) in
        [("quorum", "riak"), ("failover", "cassandra"), ("fast-clock", "dynamo")]
    {
        let model = replayed(&format!("example={example}"), preset);
        let shown = model.run().overlays().comparison().expect("a comparison");
        let differs = shown.outcomes.iter().any(|row| row.answers[0] != row.answers[1]);
        let at = shown.difference.as_ref().map(|it| it.at);
        assert_eq!(
            (at.is_some(), differs),
            (example != "quorum", example != "quorum"),
            "{example}"
        );
        assert_ne!(at, Some(SimTime::ZERO), "{example}");
    }
}
