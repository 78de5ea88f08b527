//! What the cards and messages on the stage show.

use crate::app::{ClientMsg, ClusterMsg, FileMsg, Model, Msg, TimeMsg, ViewMsg, update};
use crate::depiction::{CardTone, Depiction, End, Mark};
use crate::export;
use crate::tests::it::stage_boxes::{STAGES, texts};
use std::collections::BTreeSet;

fn put(model: &mut Model, client: u16) {
    update(model, Msg::Client(client, ClientMsg::Put));
    update(model, TimeMsg::JumpToEnd);
}

fn said(marks: &[Mark], role: &str) -> Vec<String> {
    texts(marks)
        .filter(|label| label.role.starts_with(role))
        .map(|label| label.text.to_string())
        .collect()
}

/// Returns the role and text of each chip. The role identifies the chip's color.
fn chips(marks: &[Mark]) -> Vec<(&'static str, String)> {
    let role = |mark: &Mark| match mark {
        Mark::Box { role, .. } => role.starts_with("chip").then_some(*role),
        _ => None,
    };
    marks.iter().filter_map(role).zip(said(marks, "value")).collect()
}

/// Returns the nodes that the picture names twice: on their own disc, and in a slot of the quorum counter.
fn in_slots(depiction: &Depiction) -> BTreeSet<u16> {
    let picture = export::svg(depiction);
    let is_repeated = |name: &str| picture.matches(&format!(">{name}</text>")).count() > 1;
    depiction
        .stage
        .nodes
        .iter()
        .filter(|node| is_repeated(&node.name))
        .map(|node| node.id)
        .collect()
}

#[test]
fn a_failure_shows_its_whole_reason_on_every_stage() {
    let mut model = Model::new();
    update(&mut model, ClusterMsg::SetQuorum { n: 3, r: 1, w: 3 });
    update(&mut model, ClusterMsg::SetSloppy(false));
    let depiction = model.depiction();
    let replica = |place| {
        depiction.stage.nodes.iter().find(|node| node.replica == Some(place)).expect("a replica").id
    };
    update(&mut model, ClusterMsg::Crash(replica(1)));
    update(&mut model, Msg::Client(0, ClientMsg::ChooseCoordinator(Some(replica(2)))));
    // The first put times out, and the second is refused.
    for tone in [CardTone::Warning, CardTone::Bad] {
        put(&mut model, 0);
        for &(size, is_large, needs) in &*STAGES {
            update(&mut model, ViewMsg::FitStage(size, needs));
            update(&mut model, ViewMsg::Enlarge(is_large));
            let depiction = model.depiction();
            let (stage, alice) = (&depiction.stage, &depiction.stage.clients[0]);
            let mut why = said(&alice.marks, "why").concat();
            // A small card leaves the numbers to the hub, and to the note on the coordinator.
            why.extend(stage.middle.iter().map(|it| &*it.text));
            why.extend(said(&stage.nodes[usize::from(replica(2))].marks, "status"));
            let counted = in_slots(&depiction);
            assert_eq!(alice.tone, tone);
            assert!(why.contains('3') && !why.contains('…'), "{why} on {size:?}");
            assert!(
                why.contains('2') || counted == BTreeSet::from([replica(2), replica(3)]),
                "{why} with {counted:?} on {size:?}"
            );
        }
    }
}

#[test]
fn a_version_has_the_same_color_on_nodes_clients_and_messages() {
    let mut model = Model::new();
    put(&mut model, 0);
    update(&mut model, Msg::Client(1, ClientMsg::Put));
    let mut carried = BTreeSet::new();
    while !model.position().quiet {
        update(&mut model, TimeMsg::StepForward);
        let flights = &model.depiction().stage.flights;
        carried.extend(flights.iter().flat_map(|flight| &flight.versions).map(|one| one.0));
    }
    assert_eq!(carried, BTreeSet::from([0, 1]));
    let stage = &model.depiction().stage;
    for node in stage.nodes.iter().filter(|node| node.replica.is_some()) {
        let of_clients: Vec<_> =
            stage.clients.iter().flat_map(|client| chips(&client.marks)).collect();
        assert_eq!((chips(&node.marks), 2), (of_clients.clone(), of_clients.len()));
        let clocks = node.holds.iter().map(|it| it.clock.as_deref().expect("a clock"));
        assert_eq!(said(&node.marks, "letter").join(" "), Vec::from_iter(clocks).join(" "));
    }
}

#[test]
fn a_client_whose_acknowledged_write_is_lost_is_not_green() {
    let mut model = Model::new();
    update(&mut model, FileMsg::ChoosePreset("cassandra"));
    update(&mut model, ClusterMsg::set_clock(End::Client(0), 5_000_000));
    put(&mut model, 0);
    put(&mut model, 1);
    let tones: Vec<CardTone> =
        model.depiction().stage.clients.iter().map(|client| client.tone).collect();
    assert_eq!(tones, [CardTone::Good, CardTone::Bad]);
}

#[test]
fn a_reason_stays_when_the_coordinator_dies_later() {
    let mut model = Model::new();
    update(&mut model, ClusterMsg::SetQuorum { n: 6, r: 1, w: 6 });
    update(&mut model, ClusterMsg::Crash(1));
    update(&mut model, Msg::Client(0, ClientMsg::ChooseCoordinator(Some(0))));
    put(&mut model, 0);
    let why = said(&model.depiction().stage.clients[0].marks, "why");
    assert!(why.concat().contains('5'), "{why:?}");
    update(&mut model, ClusterMsg::Crash(0));
    assert_eq!(said(&model.depiction().stage.clients[0].marks, "why"), why);
}

#[test]
fn every_replica_of_a_growing_cluster_shows_its_name() {
    let (mut model, mut cards) = (Model::new(), 0);
    while model.depiction().stage.nodes.len() < 64 {
        update(&mut model, ClusterMsg::AddNode);
        update(&mut model, TimeMsg::JumpToEnd);
        for &(size, is_large, needs) in &*STAGES {
            update(&mut model, ViewMsg::FitStage(size, needs));
            update(&mut model, ViewMsg::Enlarge(is_large));
            let depiction = model.depiction();
            // Other nodes may be dots.
            for node in depiction.stage.nodes.iter().filter(|node| node.replica.is_some()) {
                assert_eq!(said(&node.marks, "name"), [&*node.name], "{size:?}");
                cards += 1;
            }
        }
    }
    assert!(cards > 0, "every node was a dot");
}
