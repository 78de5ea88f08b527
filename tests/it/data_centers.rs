//! Racks and data centers: the file format, the messages between data centers, and the page's actions.

use crate::app::{ClusterMsg, FileMsg, Model, TimeMsg, ViewMsg, update};
use crate::check::risks::Margins;
use crate::depiction::{QuorumVerdict, StageView};
use crate::dynamo::ids::Endpoint;
use crate::dynamo::message::MessageKind;
use crate::dynamo::policy::{Knob, KnobValue};
use crate::scenario::{self, ProblemKind};
use crate::sim::history::History;
use crate::sim::network_preset::NetworkPreset;
use crate::sim::trace::TraceKind;
use crate::tests::it::playing::{named, opened};
use serde_json::{Value, json};

/// Two data centers of three nodes, with local quorums. Bob uses west.
fn file() -> Value {
    json!({
        "version": 1,
        "cluster": {
            "preset": "cassandra",
            "nodes": 6,
            "quorum": {"r": "local_quorum", "w": "local_quorum"},
            "data_centers": {
                "east": {"n": 3, "racks": {"r1": ["A"], "r2": ["B", "C"]}},
                "west": {"n": 3, "racks": {"r1": ["D", "E", "F"]}, "clients": ["Bob"]},
            },
        },
        "clients": ["Alice", "Bob"],
        "script": [{"put": {"client": "Bob", "value": "v"}}, {"advance": "1s"}],
    })
}

/// Returns [`file`] with one field replaced. Its path has dots between the names.
fn with(path: &str, value: Value) -> String {
    let mut file = file();
    *path.split('.').fold(&mut file, |part, name| &mut part[name]) = value;
    file.to_string()
}

#[test]
fn each_mistake_is_reported_once_and_where_it_is() {
    use ProblemKind::{Error, Warning};
    const WEST: &str = "cluster.data_centers.west";
    let (n, racks) = (&format!("{WEST}.n"), &format!("{WEST}.racks"));
    let cases = [
        ("cluster.preset", json!("riak"), Error, "cluster.data_centers"),
        ("cluster.data_centers", json!({}), Error, "cluster.data_centers"),
        (WEST, json!(3), Error, WEST),
        (n, json!(0), Error, n),
        (n, json!(255), Error, "cluster.data_centers"),
        (n, json!(4), Warning, n),
        (racks, json!({"r1": ["D", "E", "F"], "r2": []}), Error, "west.racks.r2"),
        (racks, json!({"r1": ["D", "E", "F", "A"]}), Error, "west.racks.r1[3]"),
        (racks, json!({"r1": ["D", "E", "F", "G"]}), Warning, "west.racks.r1"),
        ("cluster.nodes", json!(7), Error, "cluster.data_centers"),
        ("cluster.data_centers.east.clients", json!(["Bob"]), Error, "west.clients[0]"),
        ("cluster.data_centers.east.clients", json!(["Al"]), Error, "east.clients[0]"),
        ("cluster.quorum.n", json!(3), Error, "cluster.quorum.n"),
        ("cluster.versioning", json!("vector-clock"), Error, "cluster"),
        ("cluster.preference", json!({"*": ["A"]}), Error, "cluster.preference"),
        ("cluster", json!({"quorum": {"r": 1, "w": 1}}), Error, "cluster.quorum"),
        ("script", json!([{"leave": ["D"]}]), Error, "script[0].leave"),
        ("script", json!([{"get": {"client": "Bob", "pr": 1}}]), Error, "script[0].get.pr"),
    ];
    assert!(scenario::check(&file().to_string()).is_empty());
    for (path, value, kind, place) in cases {
        let text = with(path, value);
        let found = scenario::check(&text);
        let is_it =
            matches!(&found[..], [one] if one.kind() == kind && one.place().ends_with(place));
        assert!(is_it, "{path} should give {kind:?} at {place}: {found:?}");
    }
}

#[test]
fn levels_may_be_written_in_any_letter_case() {
    let policy = |r: &str, w: &str| {
        let file = scenario::parse(&with("cluster.quorum", json!({"r": r, "w": w})));
        file.expect("a valid file").setup().policy.clone()
    };
    assert_eq!(policy("LOCAL_ONE", "Each_Quorum"), policy("local_one", "each_quorum"));
}

#[test]
fn only_cassandra_accepts_more_replicas_than_nodes() {
    let kinds = |preset: &str| {
        let cluster = json!({"preset": preset, "nodes": 1, "quorum": {"n": 3, "r": 1, "w": 1}});
        let found = scenario::check(&json!({"version": 1, "cluster": cluster}).to_string());
        found.iter().map(scenario::Problem::kind).collect::<Vec<_>>()
    };
    assert_eq!(kinds("cassandra"), [ProblemKind::Warning]);
    assert_eq!(kinds("riak"), [ProblemKind::Error]);
}

#[test]
fn one_write_crosses_and_three_answers_return_in_time() {
    for remote in ["45ms", "2s"] {
        let mut file = file();
        file["network"] = json!({"remote_latency": {"fixed": remote}});
        file["script"][1] = json!({"advance": "10s"});
        let played = scenario::play(&scenario::parse(&file.to_string()).expect("a valid file"));
        let is_west = |end| !matches!(end, Endpoint::Node(node) if node.0 < 3);
        let mut crossed = Vec::new();
        for event in played.history.trace() {
            if let TraceKind::Sent(flight) = &event.kind
                && flight.envelope.message.key().is_some()
                && is_west(flight.envelope.from) != is_west(flight.envelope.to)
            {
                crossed.push(flight.envelope.message.kind());
            }
        }
        // A time-out would add a hint's handoff.
        let (put, ack) = (MessageKind::Put, MessageKind::PutAck);
        assert_eq!(crossed, [put, ack, ack, ack], "{remote}");
    }
}

#[test]
fn the_quorum_card_counts_by_data_center() {
    let card = |r: &str, w: &str| {
        let model = opened(&with("cluster.quorum", json!({"r": r, "w": w})));
        let (panel, margins) = (&model.depiction().quorum, Margins::of(model.history().world()));
        (panel.r, panel.w, panel.verdict, (margins.puts, margins.gets, margins.disks - 1))
    };
    let verdict = |locally, everywhere| QuorumVerdict::ByDataCenter { locally, everywhere };
    let spare = |writes, reads, data| (writes, reads, data);
    assert_eq!(card("local_quorum", "local_quorum"), (2, 2, verdict(true, false), spare(1, 1, 1)));
    assert_eq!(card("local_quorum", "each_quorum"), (2, 4, verdict(true, true), spare(1, 1, 3)));
    assert_eq!(card("local_quorum", "quorum"), (2, 4, verdict(false, false), spare(2, 1, 3)));
}

/// Returns the page's run, saved and opened again.
fn saved(model: &Model) -> History {
    scenario::play(&scenario::parse(&model.saved_run()).expect("a saved run is valid")).history
}

#[test]
fn the_page_keeps_a_run_with_data_centers_valid() {
    let mut model = opened(&file().to_string());
    update(&mut model, TimeMsg::JumpToEnd);
    let before = saved(&model).commands().len();
    let refused = [
        ClusterMsg::SetQuorum { n: 5, r: 2, w: 2 },
        ClusterMsg::SetKnob(Knob::Versioning, KnobValue::Word("vector-clock")),
        ClusterMsg::Leave(0),
    ];
    for message in refused {
        update(&mut model, message);
    }
    assert_eq!(saved(&model).commands().len(), before);
    let accepted = [
        ClusterMsg::SetQuorum { n: 6, r: 3, w: 2 },
        ClusterMsg::ChooseWeather(NetworkPreset::Breeze),
        ClusterMsg::AddNode,
        ClusterMsg::Leave(1),
    ];
    for message in accepted {
        update(&mut model, message);
        update(&mut model, TimeMsg::JumpToEnd);
    }
    assert_eq!(saved(&model).commands().len(), before + 4);
    let policy = saved(&model).world().cluster().policy.clone();
    update(&mut model, FileMsg::StartOver);
    assert_eq!(saved(&model).world().cluster().policy, policy);
    update(&mut model, FileMsg::ChoosePreset("riak"));
    assert_eq!((model.depiction().quorum.n, saved(&model).world().hosts().len()), (3, 6));
}

#[test]
fn every_view_draws_data_centers_and_missing_replicas() {
    use StageView::{Gossip, Keys, Quorum, Repair, Ring, Versions};
    for name in [
        "a-node-joins-its-rack-or-the-smallest",
        "three-replicas-on-one-node-have-no-quorum",
        "local-reads-repair-only-their-data-center",
    ] {
        let mut model = opened(&named(name));
        for time in [TimeMsg::JumpToEnd, TimeMsg::JumpToStart] {
            update(&mut model, time);
            for view in [Ring, Quorum, Versions, Keys, Repair, Gossip] {
                update(&mut model, ViewMsg::ShowView(view));
                assert!(!model.depiction().stage.nodes.is_empty(), "{name}: {view:?}");
            }
        }
    }
}
