//! Cluster settings on the page: presets, rules, names and starting over.

use crate::app::{
    ClientMsg, ClusterDraft, ClusterMsg, FileMsg, Model, Msg, Request, TimeMsg, Tone, update,
};
use crate::dynamo::policy::{Knob, PRESETS};
use crate::dynamo::quorum::level::Level;
use crate::effort;
use crate::scenario;
use crate::tests::snapshot;
use crate::text::{log, page};

fn played(model: &Model) -> u64 {
    let scenario = scenario::parse(&model.saved_run()).expect("a saved run is a scenario");
    scenario::play(&scenario).history.fingerprint()
}

/// Runs a put until the cluster is idle.
fn put(model: &mut Model) {
    update(model, Msg::Client(0, ClientMsg::Put));
    update(model, TimeMsg::JumpToEnd);
    update(model, TimeMsg::JumpToEnd);
}

fn named(nodes: &str, clients: &str) -> FileMsg {
    let (nodes, clients) = (nodes.to_owned(), clients.to_owned());
    FileMsg::BuildCluster(ClusterDraft { nodes, clients, ..ClusterDraft::default() })
}

fn notices(model: &Model) -> Vec<String> {
    model.notices().iter().map(|notice| notice.text.to_string()).collect()
}

#[test]
fn every_rule_that_is_set_by_hand_is_saved_and_opens_as_the_same_run() {
    for preset in effort::thinned(&PRESETS, 8) {
        for knob in Knob::ALL {
            let mut model = Model::new();
            update(&mut model, FileMsg::ChoosePreset(preset.name));
            assert_eq!(model.system().preset, preset.name);
            assert_eq!(model.system().changes, 0, "{}: {:?}", preset.name, model.system());
            put(&mut model);
            let row = |model: &Model| {
                let system = model.system();
                system.knobs.iter().find(|row| row.knob == *knob).expect("every rule").clone()
            };
            let before = row(&model);
            let known = [before.value, before.usual];
            let Some(other) = before.choices.iter().find(|choice| !known.contains(choice)) else {
                continue;
            };
            let requests = update(&mut model, ClusterMsg::SetKnob(*knob, *other));
            assert!(
                matches!(requests[..], [Request::Remember(_)]),
                "{knob:?}: {:?}",
                notices(&model)
            );
            let after = row(&model);
            assert_eq!(after.value, *other, "{knob:?} of {}", preset.name);
            assert!(after.is_changed && model.system().changes > 0);
            assert_eq!(knob.is_fixed(), model.position().at_start, "{knob:?} begins a new run");
            put(&mut model);
            assert_eq!(
                played(&model),
                fingerprint_of(&model),
                "{knob:?} of {}:\n{}",
                preset.name,
                model.saved_run()
            );
            assert!(
                model.saved_run().contains(&format!("\"{}\"", knob.name())),
                "{knob:?} stands in the file: {}",
                model.saved_run()
            );
        }
    }
}

/// Returns the fingerprint of the current run as saved.
fn fingerprint_of(model: &Model) -> u64 {
    let mut shown = Model::new();
    update(&mut shown, FileMsg::OpenText(format!("run={}", model.saved_run())));
    assert_eq!(notices(&shown), [""; 0]);
    // The reopened run has the same log.
    let lines = |model: &Model| -> Vec<String> {
        model.depiction().account.iter().map(|line| line.text.to_string()).collect()
    };
    let mut copy = Model::new();
    update(&mut copy, FileMsg::OpenText(format!("run={}", model.saved_run())));
    update(&mut copy, TimeMsg::JumpToEnd);
    assert_eq!(lines(&copy), lines(model));
    played(&copy)
}

#[test]
fn back_to_the_preset_is_one_step_and_can_be_taken_back() {
    let mut model = Model::new();
    update(&mut model, FileMsg::ChoosePreset("riak"));
    // Before the first step, a change would edit the setup instead.
    put(&mut model);
    update(&mut model, ClusterMsg::SetQuorum { n: 3, r: 1, w: 1 });
    let read_repair = model.system().knobs.iter().position(|row| row.knob == Knob::ReadRepair);
    let row = model.system().knobs[read_repair.expect("a rule")].clone();
    update(&mut model, ClusterMsg::SetKnob(row.knob, row.choices[2]));
    assert_eq!(model.system().changes, 2);
    update(&mut model, ClusterMsg::ResetKnobs);
    assert_eq!(model.system().changes, 0);
    update(&mut model, TimeMsg::StepBack);
    assert_eq!(model.system().changes, 2);
    let rule = page::knob(Knob::ReadRepair).0;
    let told = model
        .depiction()
        .account
        .iter()
        .any(|line| line.text.contains(rule) && line.text.contains("none"));
    assert!(told, "{:?}", model.depiction().account);
}

#[test]
fn nodes_and_clients_take_the_names_that_are_typed() {
    let mut model = Model::new();
    put(&mut model);
    let names = named("Sx, Sy,Sz", "Ann  Ben Cy");
    update(&mut model, names);
    let system = model.system();
    assert_eq!(system.nodes.join(" "), "Sx Sy Sz");
    assert_eq!(system.clients.join(" "), "Ann Ben Cy");
    assert_eq!(model.drafts().len(), 3);
    assert!(model.position().at_start);
    assert_eq!(notices(&model), [log::begun_anew()]);
    put(&mut model);
    assert!(model.depiction().account.iter().any(|line| line.text.starts_with("Ann")));

    let refused =
        [("0", "Ann"), ("-3", "Ann"), ("70000", "Ann"), ("A, A", "Ann"), ("A, Ann", "Ann")];
    for (nodes, clients) in refused {
        let before = model.saved_run();
        let names = named(nodes, clients);
        assert_eq!(update(&mut model, names), []);
        assert_eq!(model.saved_run(), before, "the run is unchanged: {nodes:?} {clients:?}");
        let id = format!("notices: a cluster of nodes {nodes:?} and clients {clients:?}");
        snapshot::sentence(&id, notices(&model).last().expect("a notice"), &[]);
        assert_eq!(model.notices().last().map(|notice| notice.tone), Some(Tone::Error));
    }
}

#[test]
fn tokens_and_the_seed_are_what_is_typed_and_an_empty_field_changes_nothing() {
    let mut model = Model::new();
    let names = model.system().nodes.clone();
    let numbers = |tokens: &str, seed: &str| {
        let (tokens, seed) = (tokens.to_owned(), seed.to_owned());
        FileMsg::BuildCluster(ClusterDraft { tokens, seed, ..ClusterDraft::default() })
    };
    update(&mut model, numbers("1", "7"));
    let system = model.system();
    assert_eq!((system.virtual_nodes, system.seed), (1, 7));
    assert_eq!(system.nodes, names);
    assert_eq!(tokens_on_ring(&model), names.len(), "one token per node");
    for (tokens, seed) in [("many", "7"), ("1", "-7"), ("0", "7"), ("70000", "7")] {
        assert_eq!(update(&mut model, numbers(tokens, seed)), []);
        let id = format!("notices: a cluster with {tokens} tokens and seed {seed}");
        snapshot::sentence(&id, notices(&model).last().expect("a notice"), &[]);
        assert_eq!(model.notices().last().map(|notice| notice.tone), Some(Tone::Error));
        assert_eq!((model.system().virtual_nodes, model.system().seed), (1, 7));
    }
}

#[test]
fn the_even_ring_is_shown_as_a_placement_until_another_is_chosen() {
    let row = |model: &Model| {
        let panel = model.system();
        panel.knobs.iter().find(|row| row.knob == Knob::Placement).expect("a row").clone()
    };
    let has_even_ring = |model: &Model| model.saved_run().contains(r#""ring""#);
    let mut model = Model::new();
    let even = row(&model);
    assert!(even.value != even.usual && even.choices.contains(&even.value));
    for msg in [
        FileMsg::ChoosePreset("dynamo").into(),
        FileMsg::StartOver.into(),
        Msg::from(named("8", "")),
    ] {
        update(&mut model, msg);
        assert!(has_even_ring(&model) && row(&model) == even);
    }
    update(&mut model, ClusterMsg::SetKnob(Knob::Placement, even.usual));
    assert!(!has_even_ring(&model) && row(&model).value == even.usual);
}

#[test]
fn a_ring_keeps_the_partitions_that_its_file_counted() {
    let mut model = Model::new();
    let file = r#"{"version": 1, "title": "A small ring", "seed": 1,
        "cluster": {"preset": "riak", "nodes": 5, "partitions": 16}, "script": []}"#;
    update(&mut model, FileMsg::OpenText(file.to_owned()));
    assert!(notices(&model).is_empty());
    let arcs = tokens_on_ring(&model);
    let tokens = model.system().virtual_nodes.to_string();
    let as_it_stands = ClusterDraft { tokens, seed: "9".to_owned(), ..ClusterDraft::default() };
    update(&mut model, FileMsg::BuildCluster(as_it_stands));
    assert_eq!((model.system().seed, tokens_on_ring(&model)), (9, arcs));
    assert!(model.saved_run().contains(r#""partitions":16"#), "{}", model.saved_run());
}

#[test]
fn fewer_nodes_than_copies_keep_quorums_that_overlap() {
    for nodes in ["1", "2", "A, B"] {
        let mut model = Model::new();
        update(&mut model, named(nodes, ""));
        let (n, r, w) = model.system().quorum;
        assert_eq!(usize::from(n), model.system().nodes.len());
        let (Level::Count(r), Level::Count(w)) = (r, w) else { panic!("{r:?} {w:?}") };
        assert!(r + w > n, "{r} and {w} of {n}");
    }
}

#[test]
fn starting_over_keeps_the_rules_and_resets_the_carts() {
    let mut model = Model::new();
    update(&mut model, ClusterMsg::SetQuorum { n: 3, r: 1, w: 1 });
    update(&mut model, Msg::Client(0, ClientMsg::AddItem("eggs".into())));
    put(&mut model);
    update(&mut model, FileMsg::StartOver);
    assert!(model.position().at_start);
    let one = Level::Count(1);
    assert_eq!(model.system().quorum, (3, one, one));
    assert_eq!(model.drafts()[0].items, Model::new().drafts()[0].items);
    assert!(model.depiction().account.is_empty());
}

#[test]
fn an_example_is_replayed_as_it_was_opened() {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText("example=two-carts".to_owned()));
    let opened = model.saved_run();
    update(&mut model, TimeMsg::JumpToEnd);
    update(&mut model, ClusterMsg::Crash(0));
    assert_ne!(model.saved_run(), opened);
    update(&mut model, FileMsg::Replay);
    assert_eq!(model.saved_run(), opened);
    assert!(model.position().at_start);
}

#[test]
fn acting_at_the_start_inserts_a_step_and_plays_the_later_one_once() {
    let mut model = Model::new();
    put(&mut model);
    update(&mut model, TimeMsg::JumpToStart);
    update(&mut model, Msg::Client(1, ClientMsg::Put));
    update(&mut model, TimeMsg::JumpToEnd);
    let lines: Vec<String> =
        model.depiction().account.iter().map(|line| line.text.to_string()).collect();
    let requests = lines.iter().filter_map(|line| line.split_once(" asks ")).map(|it| it.0);
    let clients = requests.filter(|who| ["Alice", "Bob"].contains(who));
    assert_eq!(Vec::from_iter(clients), ["Bob", "Alice"], "{lines:?}");
}

fn tokens_on_ring(model: &Model) -> usize {
    model.history().world().cluster().view.ring.tokens().len()
}
