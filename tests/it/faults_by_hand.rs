//! Injecting disk, clock and partition faults from the page, and partly healing partitions.

use crate::app::{ClientMsg, ClusterMsg, Model, Msg, PartitionDraft, Tone, update};
use crate::depiction::{Depiction, End, NodeGlyph, PartitionPanel, PartitionProblem};
use crate::tests::it::playing::{opened, play, walk_both_ways};
use crate::tests::snapshot;
use crate::text::{log, page};
use std::rc::Rc;

fn partition(groups: &[&[u16]], clients: &[u16], one_way: bool) -> Msg {
    let mut groups: Vec<Vec<End>> =
        groups.iter().map(|group| group.iter().map(|node| End::Node(*node)).collect()).collect();
    groups[0].extend(clients.iter().map(|client| End::Client(*client)));
    Msg::Cluster(ClusterMsg::Partition { groups, one_way })
}

/// Lists each group with its members and the directions that are cut.
fn standing(panel: &PartitionPanel) -> Vec<String> {
    let group = |group: &crate::depiction::StandingGroup| {
        let names: Vec<&str> = group.members.iter().map(|member| &*member.name).collect();
        let cut = match group.cannot_reach.is_empty() {
            true => format!("from {:?}", group.cannot_hear),
            false => format!("to {:?}", group.cannot_reach),
        };
        format!("{} {}: {cut}", group.number, names.join(" "))
    };
    panel.groups.iter().map(group).collect()
}

fn node(depiction: &Depiction, id: u16) -> Rc<NodeGlyph> {
    Rc::clone(&depiction.stage.nodes[usize::from(id)])
}

#[test]
fn a_wiped_node_holds_nothing_and_runs_on() {
    let mut model = Model::new();
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    play(&mut model);
    let holder = model.depiction().replicas.rows[0].node;
    assert!(!node(&model.depiction(), holder).holds.is_empty());
    assert_eq!(update(&mut model, ClusterMsg::wipe(holder)).len(), 1, "the run is remembered");
    let depiction = model.depiction();
    assert!(node(&depiction, holder).holds.is_empty());
    let said = depiction.account.last().expect("a line").text.to_string();
    assert_eq!(said, log::wiped(&[&node(&depiction, holder).name], None));
    assert!(update(&mut model, ClusterMsg::wipe(99)).is_empty(), "there is no such node");
    walk_both_ways(&mut model);
}

#[test]
fn a_clock_is_set_by_buttons_and_by_text() {
    let mut model = Model::new();
    let of = End::Node(2);
    for offset_us in [1_000_000, 2_000_000] {
        update(&mut model, ClusterMsg::set_clock(of, offset_us));
        assert_eq!(node(&model.depiction(), 2).offset_us, offset_us);
    }
    assert!(
        update(&mut model, ClusterMsg::set_clock(of, 2_000_000)).is_empty(),
        "nothing has changed"
    );
    let typed = |of: End, text: &str| ClusterMsg::TypeClock { of, text: text.to_owned() };
    update(&mut model, typed(of, " -200 ms "));
    assert_eq!(node(&model.depiction(), 2).offset_us, -200_000);
    let alice = End::Client(0);
    update(&mut model, typed(alice, "-4000"));
    assert_eq!(model.depiction().clients[0].offset_us, -4_000_000_000);
    update(&mut model, typed(alice, "+5 s"));
    assert_eq!(model.depiction().clients[0].offset_us, 5_000_000);
    assert_eq!(model.depiction().stage.clients[0].offset_us, 5_000_000);
    for text in ["soon", "", "-", "1h 5"] {
        update(&mut model, typed(alice, text));
        assert_eq!(model.depiction().clients[0].offset_us, 5_000_000, "{text}");
        let notice = model.notices().last().expect("a notice");
        assert_eq!(notice.tone, Tone::Warning);
        assert_eq!(*notice.text, log::no_offset(text));
    }
    update(&mut model, typed(End::Client(77), "5 s"));
    update(&mut model, typed(of, "99999999999999d"));
    assert_eq!(node(&model.depiction(), 2).offset_us, -200_000);
    walk_both_ways(&mut model);
}

#[test]
fn a_client_card_shows_its_clock_if_timestamps_decide() {
    for (preset, decides) in [("cassandra", true), ("riak", false), ("dynamo", false)] {
        let text =
            format!(r#"{{"version": 1, "clients": ["Ann"], "cluster": {{"preset": "{preset}"}}}}"#);
        assert_eq!(opened(&text).depiction().clients[0].clock_decides, decides, "{preset}");
    }
}

#[test]
fn a_partition_in_three_stands_until_it_is_healed_in_part_and_whole() {
    let mut model = Model::new();
    assert!(model.depiction().partition.groups.is_empty());
    assert!(model.depiction().stage.partition_tag.is_none());
    update(&mut model, partition(&[&[0, 1], &[2, 3], &[4, 5]], &[0, 1], false));
    let depiction = model.depiction();
    assert_eq!(
        standing(&depiction.partition),
        ["1 A B Alice Bob: to [2, 3]", "2 C D: to [1, 3]", "3 E F: to [1, 2]",]
    );
    let reach = page::reach(&depiction.partition.groups[0]);
    snapshot::sentence("network: a group cut off from two others", &reach, &["2", "3"]);
    assert!(depiction.stage.partition_tag.is_some());
    let areas: Vec<u16> = depiction.stage.groups.iter().map(|area| area.number).collect();
    assert_eq!(areas, [2, 3, 1], "one sector for each side, from the first cut");
    assert!(depiction.stage.cuts.iter().all(|cut| cut.arrows.is_empty()));
    let members = |number: usize| {
        let members = &depiction.partition.groups[number - 1].members;
        members.iter().map(|member| member.end).collect::<Vec<End>>()
    };
    assert_eq!(update(&mut model, ClusterMsg::heal_ends(members(2))).len(), 1);
    assert_eq!(
        standing(&model.depiction().partition),
        ["1 A B Alice Bob: to [2]", "2 E F: to [1]"]
    );
    assert!(update(&mut model, ClusterMsg::heal_ends(members(2))).is_empty(), "they are free");
    update(&mut model, ClusterMsg::heal());
    assert!(model.depiction().partition.groups.is_empty());
    assert!(model.depiction().stage.groups.is_empty());
    walk_both_ways(&mut model);
}

#[test]
fn a_one_way_partition_has_a_description_and_arrows() {
    let mut model = Model::new();
    update(&mut model, partition(&[&[0, 1, 2], &[3, 4, 5]], &[0, 1], true));
    let depiction = model.depiction();
    assert_eq!(standing(&depiction.partition), ["1 A B C Alice Bob: to [2]", "2 D E F: from [1]",]);
    let reach = page::reach(&depiction.partition.groups[1]);
    snapshot::sentence("network: a group that hears nothing", &reach, &["1"]);
    let arrows: Vec<usize> =
        depiction.stage.cuts.iter().map(|cut| cut.arrows.matches('M').count()).collect();
    assert_eq!(arrows, [2, 2], "an arrow of two lines across each of the two cuts");
}

#[test]
fn groups_that_were_cut_twice_are_told_apart_by_what_they_reach() {
    let mut model = Model::new();
    update(&mut model, partition(&[&[0, 1, 2], &[3, 4, 5]], &[0, 1], false));
    update(&mut model, partition(&[&[0, 1, 2], &[3, 4, 5]], &[0, 1], false));
    assert_eq!(model.depiction().partition.groups.len(), 2);
    update(&mut model, ClusterMsg::CutOff(vec![4]));
    let groups = standing(&model.depiction().partition);
    assert_eq!(groups.len(), 3, "{groups:?}");
    assert!(groups[2].starts_with("3 E:"), "{groups:?}");
}

#[test]
fn no_partition_is_made_of_fewer_than_two_groups_that_exist() {
    for (groups, one_way) in [
        (vec![vec![End::Node(0)], vec![]], false),
        (vec![vec![End::Node(0)], vec![End::Node(99), End::Client(9)]], false),
        (vec![vec![End::Node(0)], vec![End::Node(0)]], false),
        (vec![vec![End::Node(0)], vec![End::Node(1)], vec![End::Node(2)]], true),
        ((0..17).map(|_| Vec::new()).collect(), false),
    ] {
        let mut model = Model::new();
        assert!(update(&mut model, ClusterMsg::Partition { groups, one_way }).is_empty());
    }
}

#[test]
fn the_form_says_why_it_cannot_be_applied() {
    let mut model = Model::new();
    let mut draft = PartitionDraft::default();
    let problem =
        |model: &Model, draft: &PartitionDraft| draft.problem(&model.depiction().partition);
    assert_eq!(problem(&model, &draft), Some(PartitionProblem::OneGroup));
    draft = draft.with(End::Node(5), 2).with(End::Node(4), 3);
    assert_eq!(problem(&model, &draft), None);
    let msg = draft.sides(&model.depiction().partition);
    assert_eq!(update(&mut model, msg).len(), 1);
    assert_eq!(model.depiction().partition.groups.len(), 3);
    assert_eq!(problem(&model, &draft), Some(PartitionProblem::ApartAlready));
}

#[test]
fn a_saved_run_of_faults_by_hand_opens_as_the_same_run() {
    let mut model = Model::new();
    for msg in [
        partition(&[&[0, 1], &[2, 3], &[4, 5]], &[0], false),
        ClusterMsg::heal_ends(vec![End::Node(2), End::Client(0)]).into(),
        ClusterMsg::set_clock(End::Client(1), -1_500_001).into(),
        ClusterMsg::wipe(3).into(),
        partition(&[&[0], &[3]], &[], true),
        Msg::Client(0, ClientMsg::Put),
    ] {
        assert_eq!(update(&mut model, msg).len(), 1);
    }
    play(&mut model);
    let other = opened(&model.saved_run());
    assert!(other.notices().is_empty(), "{:?}", other.notices());
    let mut other = other;
    update(&mut other, crate::app::TimeMsg::JumpToEnd);
    assert_eq!(other.depiction().partition, model.depiction().partition);
    assert_eq!(other.depiction().account, model.depiction().account);
}
