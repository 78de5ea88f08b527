//! Replacing dead nodes and restoring old disks from the page.

use crate::app::{ClientMsg, ClusterMsg, FileMsg, Model, Msg, TimeMsg, update};
use crate::scenario;
use crate::tests::snapshot;
use crate::text::log;

fn finish(model: &mut Model) {
    update(model, TimeMsg::JumpToEnd);
    update(model, TimeMsg::JumpToEnd);
}

/// Returns a cluster that stores a cart, and the replica that is down.
fn with_dead_replica() -> (Model, u16) {
    let mut model = Model::new();
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    finish(&mut model);
    let replicas = model.depiction().replicas.rows.iter().map(|row| row.node).collect::<Vec<u16>>();
    let node = *replicas.last().expect("a replica");
    update(&mut model, ClusterMsg::Crash(node));
    (model, node)
}

fn log_text(model: &Model) -> String {
    let lines: Vec<String> =
        model.depiction().account.iter().map(|line| line.text.to_string()).collect();
    lines.join("\n")
}

fn last_notice(model: &Model) -> String {
    model.notices().last().map(|notice| notice.text.to_string()).unwrap_or_default()
}

/// Asserts that saving and reopening gives the same run.
fn opens_again(model: &Model) {
    let scenario = scenario::parse(&model.saved_run()).expect("a saved run is a scenario");
    let played = scenario::play(&scenario);
    assert_eq!(played.warnings.len(), 0, "{:?}", played.warnings);
    let mut other = Model::new();
    update(&mut other, FileMsg::OpenText(format!("run={}", model.saved_run())));
    update(&mut other, TimeMsg::JumpToEnd);
    assert_eq!(log_text(&other), log_text(model));
}

#[test]
fn a_disk_that_is_set_back_to_before_the_write_holds_nothing() {
    let (mut model, node) = with_dead_replica();
    update(&mut model, ClusterMsg::Restore { node, text: "0 s".to_owned() });
    update(&mut model, ClusterMsg::restart(node));
    let row = |model: &Model| {
        let replicas = model.depiction().replicas.clone();
        replicas.rows.iter().find(|row| row.node == node).map(|row| row.siblings.len())
    };
    assert_eq!(row(&model), Some(0), "{}", log_text(&model));
    opens_again(&model);
}

#[test]
fn an_invalid_restore_time_is_reported() {
    let (mut model, node) = with_dead_replica();
    for text in ["10 d", "-1 s", "yesterday", "5"] {
        let before = model.saved_run();
        update(&mut model, ClusterMsg::Restore { node, text: text.to_owned() });
        assert_eq!(last_notice(&model), log::no_time_of_run(text, model.position().now));
        assert_eq!(model.saved_run(), before, "{text}");
    }
    update(&mut model, ClusterMsg::restart(node));
    let before = model.saved_run();
    update(&mut model, ClusterMsg::Restore { node, text: "0 s".to_owned() });
    update(&mut model, ClusterMsg::Replace(node));
    assert_eq!(model.saved_run(), before, "a node that is up keeps its disk and its place");
}

#[test]
fn a_node_that_is_gone_for_good_is_replaced_under_its_name() {
    let (mut model, node) = with_dead_replica();
    let nodes = model.depiction().stage.nodes.len();
    let name = model.depiction().stage.nodes[usize::from(node)].name.clone();
    update(&mut model, ClusterMsg::Replace(node));
    finish(&mut model);
    let stage = &model.depiction().stage.nodes;
    let alike = stage.iter().filter(|one| one.name == name).count();
    assert_eq!(
        alike,
        1,
        "one node has the name: {:?}",
        stage.iter().map(|one| &one.name).collect::<Vec<_>>()
    );
    assert!(stage.len() == nodes || stage.len() == nodes + 1);
    opens_again(&model);
}

#[test]
fn a_node_has_no_backup_from_before_it_joined() {
    let mut model = Model::new();
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    finish(&mut model);
    update(&mut model, ClusterMsg::AddNode);
    finish(&mut model);
    let node = u16::try_from(model.depiction().stage.nodes.len() - 1).expect("a node");
    update(&mut model, ClusterMsg::Crash(node));
    let before = model.saved_run();
    update(&mut model, ClusterMsg::Restore { node, text: "0 s".to_owned() });
    snapshot::sentence("notices: a disk from before the node", &last_notice(&model), &["0.000 s"]);
    assert_eq!(model.saved_run(), before);
}

/// A change that is requested twice happens once, and the saved run still opens.
#[test]
fn a_change_of_members_that_waits_is_not_asked_for_twice() {
    let (mut model, node) = with_dead_replica();
    for change in [ClusterMsg::AddNode, ClusterMsg::Replace(node), ClusterMsg::Replace(node)] {
        update(&mut model, change);
    }
    update(&mut model, ClusterMsg::Leave(node));
    finish(&mut model);
    opens_again(&model);
}
