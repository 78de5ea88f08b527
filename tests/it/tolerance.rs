//! Compares the fault tolerance that the page claims with the engine's behavior.

use quorumscope::app::{ClientMsg, ClusterMsg, FileMsg, Model, Msg, TimeMsg, update};
use quorumscope::scene::RequestOutcome;
use quorumscope::time::SimDuration;

/// Returns a cluster of six that stores a cart.
fn cluster(preset: &'static str, count: u8, is_sloppy: bool) -> Model {
    let mut model = Model::new();
    update(&mut model, FileMsg::ChoosePreset(preset));
    update(&mut model, ClusterMsg::SetQuorum { n: 3, r: count, w: count });
    update(&mut model, ClusterMsg::SetSloppy(is_sloppy));
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    update(&mut model, TimeMsg::JumpToEnd);
    model
}

/// Kills `failures` nodes, starting with the leader and the replicas. Returns true if a retry succeeds.
fn works(mut model: Model, failures: usize, request: &ClientMsg) -> bool {
    let mut nodes = model.scene().stage.nodes.to_vec();
    nodes.sort_by_key(|node| (!node.role.leads, node.replica.unwrap_or(u8::MAX)));
    for node in &nodes[..failures] {
        update(&mut model, ClusterMsg::Crash(node.id));
    }
    let survivor = nodes.get(failures).map(|node| node.id);
    update(&mut model, Msg::Client(0, ClientMsg::ChooseCoordinator(survivor)));
    // Give gossip time to detect the failures.
    update(&mut model, TimeMsg::LetPass(SimDuration::from_ms(60_000)));
    while model.is_moving() {
        update(&mut model, TimeMsg::Tick);
    }
    (0..3).any(|_| {
        update(&mut model, Msg::Client(0, request.clone()));
        update(&mut model, TimeMsg::JumpToEnd);
        model.scene().request.as_ref().is_some_and(|request| request.outcome == RequestOutcome::Ok)
    })
}

#[test]
fn requests_survive_as_many_failures_as_the_page_says_and_no_more() {
    let mut wrong = Vec::new();
    for preset in ["dynamo", "riak", "cassandra", "dynamodb", "mysql"] {
        for (count, is_sloppy) in (1..=3).flat_map(|count| [(count, false), (count, true)]) {
            let new = || cluster(preset, count, is_sloppy);
            let said = new().scene().quorum.tolerance;
            for (most, request) in [(said.writes, ClientMsg::Put), (said.reads, ClientMsg::Get)] {
                let found = [most, most + 1].map(|failures| works(new(), failures, &request));
                if found != [true, false] {
                    wrong.push(format!(
                        "{preset} {count} sloppy={is_sloppy} {request:?} {most}: {found:?}"
                    ));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
