//! The page describes runs accurately, and starting over leaves no old state behind.

use crate::app::{
    ClientMsg, ClusterMsg, FileMsg, Model, Msg, PartitionDraft, TimeMsg, Tone, update,
};
use crate::check::judge;
use crate::depiction::{Agreement, End, Importance, MemberStatus, NodeState};
use crate::dynamo::policy::{Placement, Policy};
use crate::dynamo::quorum::plan::Replica;
use crate::scenario;
use crate::tests::snapshot;
use crate::time::SimDuration;

/// Opens a file and jumps to its end.
fn opened(text: &str) -> Model {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText(text.to_owned()));
    update(&mut model, TimeMsg::JumpToEnd);
    model
}

fn put(model: &mut Model, client: u16) {
    update(model, Msg::Client(client, ClientMsg::Put));
    update(model, TimeMsg::JumpToEnd);
}

/// Returns the nodes that do and don't show a copy of the key.
fn holders(model: &Model) -> (Vec<u16>, Vec<u16>) {
    let nodes = model.depiction().stage.nodes.clone();
    let (holds, lacks): (Vec<_>, Vec<_>) = nodes.iter().partition(|node| !node.holds.is_empty());
    let ids = |nodes: Vec<&std::rc::Rc<crate::depiction::NodeGlyph>>| {
        nodes.iter().map(|node| node.id).collect()
    };
    (ids(holds), ids(lacks))
}

#[test]
fn single_messages_do_not_push_the_crash_out_of_the_log() {
    let mut model = Model::new();
    put(&mut model, 0);
    let (holders, _) = holders(&model);
    update(&mut model, ClusterMsg::Crash(holders[0]));
    let crash = model.depiction().account.last().expect("a line").event;
    put(&mut model, 0);
    update(&mut model, TimeMsg::LetPass(SimDuration::from_s(600)));
    while model.is_moving() {
        update(&mut model, TimeMsg::Frame(100_000));
    }
    let lines = model.depiction().account.clone();
    assert!(lines.iter().any(|line| line.event == crash));
    assert!(lines.iter().all(|line| line.importance > Importance::Detail));
}

#[test]
fn replicas_are_behind_what_their_stand_ins_hold() {
    let model = opened(
        r#"{"version": 1, "clients": ["Ann"], "network": {"latency": {"fixed": "5ms"}},
            "cluster": {"nodes": 5, "preference": {"*": ["A", "B", "C", "D", "E"]}}, "script": [
            {"put": {"client": "Ann", "key": "cart:42", "value": ["milk"], "via": "A"}},
            {"run_until": "idle"},
            {"partition": [["A", "B"], ["C", "D", "E", "Ann"]]},
            {"put": {"client": "Ann", "key": "cart:42", "value": ["milk", "jam"], "via": "C"}},
            {"advance": "1s"}]}"#,
    );
    let depiction = model.depiction();
    let behind: Vec<&str> = depiction.replicas.behind.iter().map(AsRef::as_ref).collect();
    assert_eq!((depiction.replicas.agreement, behind), (Agreement::Diverged, vec!["A", "B"]));
}

#[test]
fn a_fault_that_changes_nothing_is_said_to_change_nothing() {
    let mut model = Model::new();
    put(&mut model, 0);
    let (holders, others) = holders(&model);
    update(&mut model, ClusterMsg::Crash(holders[0]));
    assert!(model.notices().is_empty());
    update(&mut model, ClusterMsg::Crash(others[0]));
    let name = model.depiction().stage.nodes[usize::from(others[0])].name.clone();
    let notice = model.notices().last().expect("a notice").clone();
    assert_eq!(notice.tone, Tone::Information);
    snapshot::sentence("notices: a kill that changes nothing", &notice.text, &[&name, "cart:42"]);
}

#[test]
fn start_over_is_empty_after_a_reload_and_replay_is_not() {
    let mut model = Model::new();
    put(&mut model, 0);
    let mut reloaded = opened(&model.saved_run());
    assert!(reloaded.run().can_replay());
    update(&mut reloaded, FileMsg::Replay);
    update(&mut reloaded, TimeMsg::JumpToEnd);
    assert!(!reloaded.depiction().account.is_empty());
    update(&mut reloaded, FileMsg::StartOver);
    update(&mut reloaded, TimeMsg::JumpToEnd);
    assert!(reloaded.depiction().account.is_empty() && !reloaded.run().can_replay());
}

#[test]
fn another_system_starts_with_new_carts_and_its_own_ring() {
    for preset in ["riak", "cassandra", "dynamo", "dynamodb", "mysql"] {
        let mut model = Model::new();
        if preset == "dynamo" {
            // Choosing the current system again would keep the default cluster's ring.
            update(&mut model, FileMsg::ChoosePreset("riak"));
        }
        let carts = |model: &Model| {
            Vec::from_iter(model.drafts().iter().map(|it| (it.key.clone(), it.items.clone())))
        };
        let before = carts(&model);
        update(&mut model, Msg::Client(0, ClientMsg::AddItem("eggs".into())));
        put(&mut model, 0);
        update(&mut model, FileMsg::ChoosePreset(preset));
        assert_eq!(carts(&model), before, "{preset}");
        assert!(!model.notices().is_empty(), "{preset}: it is reported");
        // Any override of the preset would appear in the saved file.
        let file = scenario::parse(&model.saved_run()).expect("a saved run");
        let (policy, named) = (&file.setup().policy, Policy::named(preset).expect("a preset"));
        let placement =
            if preset == "cassandra" { Placement::BalancedTokens } else { named.placement };
        assert_eq!(policy.placement, placement, "{preset}");
        assert_eq!(policy.virtual_nodes, named.virtual_nodes, "{preset}");
        let talks = policy.gossip.is_some() && policy.anti_entropy.is_some();
        assert_eq!(talks, preset == "dynamo", "{preset}");
    }
}

#[test]
fn the_partition_form_shows_the_current_groups() {
    let mut model = Model::new();
    let draft = PartitionDraft::default().with(End::Node(4), 2).with(End::Client(1), 2);
    let msg = draft.sides(&model.depiction().partition);
    update(&mut model, msg);
    let standing = PartitionDraft::standing(&model.depiction().partition);
    let apart = |end: End| standing.group_of(end) != standing.group_of(End::Node(0));
    assert!(apart(End::Node(4)) && apart(End::Client(1)) && !apart(End::Client(0)));
    update(&mut model, FileMsg::StartOver);
    let standing = PartitionDraft::standing(&model.depiction().partition);
    assert_eq!(standing, PartitionDraft::default());
}

/// Checks that acknowledged carts survive a failover with the MySQL preset. Writes two carts, adds servers, crashes the
/// leader and promotes any follower.
#[test]
fn acknowledged_carts_survive_any_promotion() {
    let prepared = || {
        let mut model = Model::new();
        update(&mut model, FileMsg::ChoosePreset("mysql"));
        put(&mut model, 0);
        update(&mut model, Msg::Client(1, ClientMsg::TypeKey("cart:7".into())));
        put(&mut model, 1);
        update(&mut model, ClusterMsg::AddNode);
        update(&mut model, ClusterMsg::AddNode);
        update(&mut model, TimeMsg::JumpToEnd);
        model
    };
    let nodes = prepared().depiction().stage.nodes.len();
    assert_eq!(usize::from(prepared().depiction().quorum.n), nodes);
    let leader = prepared().depiction().stage.nodes.iter().position(|node| node.role.leads);
    let leader = u16::try_from(leader.expect("a leader")).expect("few nodes");
    for heir in (0..u16::try_from(nodes).expect("few nodes")).filter(|node| *node != leader) {
        let mut model = prepared();
        update(&mut model, ClusterMsg::Crash(leader));
        update(&mut model, ClusterMsg::promote(heir, true));
        update(&mut model, TimeMsg::JumpToEnd);
        let played = scenario::play(&scenario::parse(&model.saved_run()).expect("a saved run"));
        let world = played.history.world();
        for (_, key) in world.names().keys() {
            let lacks = world.hosts().iter().filter(|host| {
                host.node.store().get(key.id, Replica::own(host.node.id())).is_none()
            });
            assert_eq!(lacks.count(), 0, "{heir} leads");
            assert!(judge::has_converged(world, key), "{heir} leads");
        }
        let glyphs = model.depiction().stage.nodes.clone();
        let up = glyphs.iter().filter(|node| node.state == NodeState::Up);
        assert!(up.clone().all(|node| node.member_status == MemberStatus::Member));
        assert!(up.into_iter().all(|node| !node.holds.is_empty()), "{heir} leads");
    }
}
