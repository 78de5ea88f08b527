//! Checks that a node's in-flight messages still arrive after **Kill**, but not after a plain crash.

use super::lecture::{after_cues, demo_named, open};
use super::live::{ALICE, click, replicas, workbench};
use crate::app::{BranchMsg, ClientMsg, ClusterMsg, Model, Msg, TimeMsg, update};
use crate::depiction::{ReplicaAnswer, Subject, Unheard};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::sim::command::Command;

/// Kills the coordinator of Alice's put while its copies are in flight.
fn kill_coordinator(model: &mut Model) {
    update(model, Msg::Client(ALICE, ClientMsg::Put));
    let sender = (0..10).find_map(|_| {
        update(model, TimeMsg::StepForward);
        let mut flights = model.history().world().flights();
        flights.find_map(|it| match (it.envelope.from, it.envelope.to) {
            (Endpoint::Node(from), Endpoint::Node(_)) => it.envelope.message.op().map(|_| from),
            _ => None,
        })
    });
    update(model, ClusterMsg::Crash(sender.expect("copies in flight").0));
}

fn copies(model: &Model) -> usize {
    let world = model.history().world();
    let nodes = replicas(model).into_iter().filter_map(|node| world.node(NodeId(node)));
    nodes.filter(|node| node.store().placed().next().is_some()).count()
}

#[test]
fn a_write_outlives_its_coordinator_also_after_undo_and_in_a_saved_run() {
    let mut model = workbench("preset=dynamo");
    kill_coordinator(&mut model);
    assert_eq!(copies(&model), 1);
    update(&mut model, BranchMsg::Undo);
    assert_eq!(model.history().done().len(), 1);
    update(&mut model, BranchMsg::Redo);
    click(&mut model, TimeMsg::JumpToEnd);
    assert_eq!(copies(&model), 3);

    for (step, count) in [("\"kill\"", 3), ("\"crash\"", 1)] {
        let mut other = Model::new();
        open(&mut other, model.saved_run().replace("\"kill\"", step));
        click(&mut other, TimeMsg::JumpToEnd);
        assert_eq!(copies(&other), count, "{step}");
    }
}

#[test]
fn a_kill_in_a_puzzle_loses_the_copies() {
    let mut model = super::course::open("any-node", 7);
    kill_coordinator(&mut model);
    click(&mut model, TimeMsg::JumpToEnd);
    assert!(matches!(*model.history().done()[1].command, Command::Crash(_)));
    assert!(copies(&model) <= 1);
}

#[test]
fn a_what_if_kills() {
    let mut model = after_cues(demo_named("quorum"), 1);
    update(&mut model, ClusterMsg::Crash(1));
    update(&mut model, TimeMsg::Cue);
    let kill = Command::Kill(vec![NodeId(1)]);
    assert!(model.history().commands().iter().any(|it| *it.command == kill));
}

#[test]
fn copies_that_outlive_their_coordinator_show_among_many_siblings() {
    let mut model = super::conflicts::with_three_siblings();
    let put = model.history().world().next_op().0;
    kill_coordinator(&mut model);
    click(&mut model, TimeMsg::JumpToEnd);
    let depiction = model.depiction();
    for node in replicas(&model).into_iter().map(usize::from) {
        assert_eq!(depiction.stage.nodes[node].holds.len(), 4);
        let mut pieces = depiction.stage.pieces.nodes[node].iter();
        assert!(pieces.any(|it| matches!(it.subject, Subject::Cart { write, .. } if write == put)));
    }
    let asked = &depiction.request.as_ref().expect("a request").coordinations[0].replicas;
    let unheard = asked.iter().filter(|it| it.answer == ReplicaAnswer::Unheard(Unheard::Stored));
    assert_eq!(unheard.count(), 2);
}
