//! Compares the fault tolerance that the page claims with the engine's behavior.

use crate::app::{ClientMsg, ClusterMsg, FileMsg, Model, Msg, TimeMsg, update};
use crate::check::risks::Margins;
use crate::depiction::{LeaderRisk, QuorumVerdict, RequestOutcome};
use crate::dynamo::policy::QuorumCount;
use crate::dynamo::quorum::level::Level;
use crate::effort;
use crate::time::SimDuration;

/// Returns a model of a six-node cluster that stores one cart, with N = 3 and both R and W set to `count`.
fn cluster(preset: &'static str, count: u8, is_sloppy: bool) -> Model {
    let mut model = Model::new();
    update(&mut model, FileMsg::ChoosePreset(preset));
    update(&mut model, ClusterMsg::SetQuorum { n: 3, r: count, w: count });
    update(&mut model, ClusterMsg::SetSloppy(is_sloppy));
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    update(&mut model, TimeMsg::JumpToEnd);
    model
}

/// Kills `failures` nodes, starting with the leader and the replicas. Returns true if `request` then succeeds within three
/// tries.
fn works(mut model: Model, failures: usize, request: &ClientMsg) -> bool {
    let mut nodes = model.depiction().stage.nodes.to_vec();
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
        model
            .depiction()
            .request
            .as_ref()
            .is_some_and(|request| request.outcome == RequestOutcome::Ok)
    })
}

#[test]
fn requests_survive_as_many_failures_as_the_page_says_and_no_more() {
    let mut wrong = Vec::new();
    for preset in effort::thinned(["dynamo", "riak", "cassandra", "dynamodb", "mysql"], 8) {
        for (count, is_sloppy) in (1..=3).flat_map(|count| [(count, false), (count, true)]) {
            let new = || cluster(preset, count, is_sloppy);
            let said = Margins::of(new().history().world());
            for (most, request) in [(said.puts, ClientMsg::Put), (said.gets, ClientMsg::Get)] {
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

/// Tests the worst case, in which a put's coordinator is cut off from all other nodes, but not from its clients.
#[test]
fn a_saved_cart_is_on_more_disks_than_the_page_says_it_can_lose() {
    for preset in ["dynamo", "riak", "cassandra", "dynamodb", "mysql"] {
        let mut model = cluster(preset, 3, false);
        let depiction = model.depiction();
        let others =
            depiction.stage.nodes.iter().filter(|node| !node.role.leads && node.replica != Some(1));
        update(&mut model, ClusterMsg::CutOff(others.map(|node| node.id).collect()));
        update(&mut model, Msg::Client(0, ClientMsg::AddItem("eggs".into())));
        update(&mut model, Msg::Client(0, ClientMsg::Put));
        update(&mut model, TimeMsg::JumpToEnd);
        let depiction = model.depiction();
        let is_saved =
            depiction.request.as_ref().is_some_and(|put| put.outcome == RequestOutcome::Ok);
        let disks = depiction
            .stage
            .nodes
            .iter()
            .filter(|node| node.holds.iter().any(|cart| cart.items.len() == 2));
        assert_eq!(is_saved, preset == "mysql");
        assert!(
            !is_saved || disks.count() >= Margins::of(model.history().world()).disks,
            "{preset}"
        );
    }
}

#[test]
fn the_guarantee_of_a_cluster_with_leaders_names_its_own_limit() {
    let verdict = |preset, w, r| {
        let mut model = cluster(preset, w, false);
        update(&mut model, ClusterMsg::SetCount(QuorumCount::R, Some(r)));
        model.depiction().quorum.verdict
    };
    let overlap = |risk| QuorumVerdict::LeaderOverlap { by: 1, risk };
    let leader = |risk| QuorumVerdict::LeaderReads { risk };
    assert_eq!(verdict("mysql", 6, Level::Count(1)), overlap(LeaderRisk::SemiSyncTimeout));
    assert_eq!(verdict("mysql", 1, Level::Count(6)), overlap(LeaderRisk::Failover));
    assert_eq!(verdict("mysql", 1, Level::Leader), leader(LeaderRisk::Failover));
    assert_eq!(verdict("dynamodb", 2, Level::Count(1)), QuorumVerdict::FollowerReads);
    assert_eq!(verdict("dynamodb", 2, Level::Count(2)), overlap(LeaderRisk::Outage));
    assert_eq!(verdict("dynamodb", 2, Level::Leader), leader(LeaderRisk::Outage));
}
