//! How membership changes appear in the ring and in each node's status.

use crate::app::{BranchMsg, ClientMsg, ClusterMsg, Model, Msg, TimeMsg, ViewMsg, update};
use crate::depiction::{Depiction, FlightShape, MemberStatus};
use crate::tests::it::clusters;
use crate::tests::it::playing::{opened, play, walk_both_ways};

fn standings(depiction: &Depiction) -> Vec<MemberStatus> {
    depiction.stage.nodes.iter().map(|node| node.member_status).collect()
}

#[test]
fn joining_nodes_gain_arcs_and_leaving_nodes_lose_them() {
    let mut model = Model::new();
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    play(&mut model);
    let before = model.depiction();
    update(&mut model, ClusterMsg::AddNode);
    assert!(matches!(standings(&model.depiction())[6], MemberStatus::Joining { .. }));
    play(&mut model);
    let joined = model.depiction();
    assert_eq!(standings(&joined), [MemberStatus::Member; 7]);
    assert_eq!(joined.stage.token_owners().len(), 7);
    assert_ne!(before.stage.drawing, joined.stage.drawing);
    assert_eq!(&*joined.stage.nodes[6].name, "G");

    update(&mut model, ClusterMsg::Leave(2));
    assert!(matches!(standings(&model.depiction())[2], MemberStatus::Leaving { .. }));
    play(&mut model);
    let left = model.depiction();
    assert_eq!(standings(&left)[2], MemberStatus::Left);
    assert!(!left.stage.token_owners().contains(&2));
    walk_both_ways(&mut model);
}

#[test]
fn branches_on_which_different_nodes_leave_have_each_their_own_band() {
    let mut model = Model::new();
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    play(&mut model);
    update(&mut model, ClusterMsg::Leave(1));
    play(&mut model);
    let first = model.depiction().stage.drawing.clone();
    update(&mut model, TimeMsg::JumpToStart);
    update(&mut model, ClusterMsg::Leave(2));
    play(&mut model);
    assert_ne!(first, model.depiction().stage.drawing);
    update(&mut model, BranchMsg::Switch(0));
    assert_eq!(first, model.depiction().stage.drawing);
}

#[test]
fn impossible_changes_are_refused_with_a_notice() {
    let mut model = Model::new();
    update(&mut model, clusters::of_nodes(3));
    assert_eq!(update(&mut model, ClusterMsg::Leave(0)), []);
    assert_eq!(model.notices().len(), 1);
    update(&mut model, clusters::of_nodes(crate::limits::NODES_MAX));
    assert_eq!(model.notices(), [], "the refusal was about the other cluster");
    assert_eq!(update(&mut model, ClusterMsg::AddNode), []);
    assert_eq!(model.notices().len(), 1);
}

#[test]
fn gossip_is_shown_only_with_all_messages() {
    let text = r#"{"version": 1, "title": "", "cluster": {"preset": "cassandra"},
        "network": {"latency": {"fixed": "10ms"}}, "clients": ["Alice"],
        "script": [{"advance": "20s"}, {"join": ["X"]}, {"advance": "3s"}]}"#;
    let mut model = opened(text);
    assert!(model.notices().is_empty(), "{:?}", model.notices());
    update(&mut model, TimeMsg::JumpToEnd);
    update(&mut model, ViewMsg::SelectNode(Some(0)));
    let quiet = model.depiction();
    update(&mut model, ViewMsg::ShowBackground(true));
    let all = model.depiction();
    let node = quiet.node.as_ref().expect("a node is selected");
    let bars = |depiction: &Depiction| depiction.timeline.overview.bars.len();
    assert!(bars(&all) > bars(&quiet));
    assert!(!node.phis.is_empty());
    assert!(node.ring > 0);
    update(&mut model, ViewMsg::ShowBackground(false));
    update(&mut model, TimeMsg::Play);
    play(&mut model);
    let settled = model.depiction();
    assert_eq!(standings(&settled), vec![MemberStatus::Member; settled.stage.nodes.len()]);
    assert!(settled.stage.flights.is_empty());
    walk_both_ways(&mut model);
}

/// A scenario in which F joins a cluster of five nodes, and sends the new ring to all of them at once.
const JOIN: &str = r#"{
  "version": 1,
  "cluster": {"preset": "cassandra", "nodes": 5},
  "clients": ["Alice"],
  "script": [{"at": "10ms", "join": ["F"]}]
}"#;

#[test]
fn messages_that_begin_in_one_place_unfold_as_their_ways_part() {
    let mut model = opened(JOIN);
    update(&mut model, TimeMsg::JumpToStart);
    while model.depiction().stage.flights.len() < 5 {
        update(&mut model, TimeMsg::StepForward);
    }
    let mut folded = Vec::new();
    while model.depiction().stage.flights.len() == 5 {
        let depiction = model.depiction();
        folded.push(
            depiction
                .stage
                .flights
                .iter()
                .filter(|flight| flight.shape != FlightShape::Pill)
                .count(),
        );
        update(&mut model, TimeMsg::Play);
        update(&mut model, TimeMsg::Frame(16_667));
    }
    assert!(folded[0] > 0, "labels would cover each other: {folded:?}");
    assert!(folded.iter().min() < folded.first(), "{folded:?}");
}
