//! What only a Cassandra cluster does in the page.

use crate::app::{ClusterMsg, FileMsg, Model, TimeMsg, ViewMsg, update};
use crate::depiction::{KeysChoice, StageView};
use crate::dynamo::ids::NodeId;
use crate::dynamo::policy::Placement;
use crate::scenario;
use crate::sim::preview::Placed;
use crate::time::SimDuration;

fn cassandra(view: StageView) -> Model {
    let mut model = Model::new();
    update(&mut model, FileMsg::ChoosePreset("cassandra"));
    update(&mut model, ViewMsg::ShowView(view));
    model
}

#[test]
fn a_node_that_crashes_before_its_first_heartbeat_is_suspected() {
    for (ms, node) in [0, 1, 50, 199, 500].into_iter().flat_map(|ms| [(ms, 0), (ms, 3)]) {
        let mut model = cassandra(StageView::Gossip);
        model.player().let_pass(SimDuration::from_ms(ms));
        update(&mut model, TimeMsg::Frame(16_000));
        update(&mut model, ClusterMsg::Crash(node));
        for _ in 0..1_000 {
            update(&mut model, TimeMsg::Frame(100_000));
        }
        let others = model.history().world().hosts().iter().filter(|it| it.node.id().0 != node);
        for host in others {
            assert!(host.node.failure_detector().is_given_up(NodeId(node)), "{node} at {ms} ms");
        }
    }
}

#[test]
fn leftovers_stay_until_a_cleanup_and_the_saved_run_repeats_it() {
    let mut model = cassandra(StageView::Keys);
    assert_eq!(model.header().setup.policy.placement, Placement::BalancedTokens);
    update(&mut model, ClusterMsg::Fill(60));
    update(&mut model, ClusterMsg::AddNode);
    update(&mut model, TimeMsg::JumpToEnd);
    let leftovers = |model: &Model| -> usize {
        let placed = Placed::of(model.history(), KeysChoice::default());
        placed.members.nodes.iter().map(|node| placed.leftovers(*node)).sum()
    };
    let hosts = model.history().world().hosts();
    let (nodes, moved) = (hosts.len(), hosts[hosts.len() - 1].node.store().own_count());
    assert!(moved > 0);
    assert_eq!(leftovers(&model), moved);
    assert!(format!("{:?}", model.depiction()).contains(&format!("{moved} leftover copies")));

    for node in (0..).take(nodes) {
        update(&mut model, ClusterMsg::clean_up(node));
    }
    assert_eq!(leftovers(&model), 0);
    let saved = scenario::parse(&model.saved_run()).expect("a saved run");
    assert_eq!(scenario::play(&saved).history.fingerprint(), model.history().fingerprint());
}

#[test]
fn the_log_never_says_that_a_dropped_node_joined() {
    for carts in [3, 30] {
        let file = serde_json::json!({
            "version": 1, "cluster": {"preset": "cassandra", "nodes": 3, "joiner_timeout": "3s"},
            "script": [
                {"fill": carts}, {"join": ["D"]}, {"after": "16ms", "crash": ["D"]}, {"advance": "6s"},
            ],
        });
        let mut model = Model::new();
        update(&mut model, FileMsg::OpenText(file.to_string()));
        update(&mut model, TimeMsg::JumpToEnd);
        let depiction = format!("{:?}", model.depiction());
        assert!(
            depiction.contains("continues without D") && !depiction.contains("D joined"),
            "{carts}"
        );
    }
}
