//! Each client of the workbench keeps asking one node.

use super::live::{ALICE, BOB, click, replicas, request, workbench};
use crate::app::{ClientMsg, ClusterMsg, FileMsg, MergeChoice, Model, Msg, TimeMsg, update};
use crate::dynamo::message::Outcome;
use crate::sim::ledger::Ledger;

fn shown(model: &Model, client: u16) -> Option<u16> {
    model.drafts()[usize::from(client)].coordinator
}

/// Returns the nodes that the last request's client tried.
fn asked(model: &Model) -> Vec<u16> {
    let ledger = Ledger::of(model.history().trace());
    ledger.iter().next_back().expect("a request").asked.iter().map(|node| node.0).collect()
}

#[test]
fn alice_and_bob_start_at_different_replicas_and_stay_there() {
    for link in ["workbench", "preset=dynamo&nodes=16", "preset=riak", "preset=cassandra&nodes=9"] {
        let mut model = workbench(link);
        let replicas = replicas(&model);
        for msg in [ClientMsg::Put, ClientMsg::Get, ClientMsg::Merge(MergeChoice::Union)] {
            for client in [ALICE, BOB] {
                let own = replicas[usize::from(client)];
                request(&mut model, client, msg.clone());
                assert_eq!(
                    (shown(&model, client), asked(&model)),
                    (Some(own), vec![own]),
                    "{link}"
                );
            }
        }
    }
}

#[test]
fn a_client_that_cannot_connect_tries_the_next_node_and_stays() {
    let mut model = workbench("workbench");
    let [first, second, third] = replicas(&model)[..] else { panic!("three replicas") };
    click(&mut model, ClusterMsg::Crash(first));
    click(&mut model, ClusterMsg::CutOff(vec![second]));
    assert_eq!(shown(&model, ALICE), Some(first), "the page doesn't peek");
    assert_eq!(request(&mut model, ALICE, ClientMsg::Put), Outcome::Ok);
    assert_eq!(asked(&model), [first, second, third]);
    click(&mut model, ClusterMsg::restart(first));
    request(&mut model, ALICE, ClientMsg::Get);
    assert_eq!((shown(&model, ALICE), asked(&model)), (Some(third), vec![third]));

    let mut opened = workbench(&model.link());
    assert_eq!(shown(&opened, ALICE), Some(third));
    update(&mut opened, FileMsg::StartOver);
    assert_eq!(shown(&opened, ALICE), Some(first));
}

#[test]
fn a_client_that_reaches_nobody_keeps_its_node() {
    let mut model = workbench("nodes=3");
    let before = shown(&model, BOB);
    (0..3).for_each(|node| click(&mut model, ClusterMsg::Crash(node)));
    assert_eq!(request(&mut model, BOB, ClientMsg::Get), Outcome::Unavailable);
    assert_eq!((shown(&model, BOB), asked(&model).len()), (before, 3));
}

#[test]
fn a_request_dropped_on_a_dead_node_asks_no_other() {
    let mut model = workbench("workbench");
    click(&mut model, ClusterMsg::Crash(5));
    let once = ClientMsg::AskOnce(5, Box::new(ClientMsg::Put));
    assert_eq!(request(&mut model, ALICE, once), Outcome::Unavailable);
    assert_eq!(shown(&model, ALICE), Some(replicas(&model)[0]));
}

#[test]
fn any_node_remains_a_choice_and_is_a_single_leaders_default() {
    let mut model = workbench("workbench");
    update(&mut model, Msg::Client(ALICE, ClientMsg::ChooseCoordinator(None)));
    let mut nodes = std::collections::BTreeSet::new();
    for _ in 0..12 {
        request(&mut model, ALICE, ClientMsg::Get);
        nodes.extend(asked(&model));
    }
    update(&mut model, TimeMsg::JumpToEnd);
    assert!(nodes.len() > 1 && shown(&model, ALICE).is_none());
    assert_eq!(request(&mut workbench("preset=mysql"), BOB, ClientMsg::Put), Outcome::Ok);
}

#[test]
fn a_demo_shows_the_nodes_that_its_requests_ask() {
    let mut model = workbench("example=figure-3");
    assert_eq!([ALICE, BOB].map(|client| shown(&model, client)), [Some(1), Some(2)]);
    click(&mut model, TimeMsg::Cue);
    assert_eq!([ALICE, BOB].map(|client| shown(&model, client)), [Some(0), Some(2)]);
}

#[test]
fn a_client_that_failed_over_stays_there_after_a_step_is_inserted() {
    for inserter in [ALICE, BOB] {
        let mut model = workbench("workbench");
        request(&mut model, ALICE, ClientMsg::Put);
        let after_put = model.time();
        click(&mut model, ClusterMsg::Crash(2));
        request(&mut model, BOB, ClientMsg::Get);
        update(&mut model, TimeMsg::SeekTo(crate::time::SimTime(after_put.as_us() - 1)));
        click(&mut model, Msg::Client(inserter, ClientMsg::Get));
        update(&mut model, TimeMsg::JumpToEnd);
        assert_eq!([&model, &workbench(&model.link())].map(|it| shown(it, BOB)), [Some(3); 2]);
    }
}
