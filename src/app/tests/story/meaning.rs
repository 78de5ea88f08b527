//! Checks that a step records the user's intent, so that it still works after an edit or on another system.

use super::saved::reopened;
use super::{
    ALICE, BOB, carts, click, edit, last_reply, request, requests, rows, set_up, via, workbench,
};
use crate::app::story::{RowEdit, StoryMsg};
use crate::app::{
    BranchMsg, ClientMsg, ClusterMsg, FileMsg, Model, PartitionDraft, TimeMsg, update,
};
use crate::depiction::{Chance, End, LinkChange};
use crate::dynamo::message::Outcome;
use crate::sim::network_preset::NetworkPreset;
use crate::sim::story::{Direction, Timing};
use crate::text::log;
use crate::time::SimDuration;

const STORE: ClusterMsg = ClusterMsg::Fill(300);

fn put_and_get(model: &mut Model) {
    request(model, ALICE, ClientMsg::Put);
    request(model, ALICE, ClientMsg::Get);
}

#[test]
fn a_chosen_timing_survives_reopening() {
    let mut model = workbench("nodes=3&sloppy=off&r=1&w=3");
    let (from, to, text) = (End::Node(1), End::Node(2), "40 ms".to_owned());
    click(&mut model, ClusterMsg::ChangeLink { from, to, change: LinkChange::Delay, text });
    request(&mut model, ALICE, via(1, ClientMsg::Put));
    request(&mut model, BOB, via(2, ClientMsg::Get));
    edit(&mut model, 2, RowEdit::Retime(Timing::RightAfter));
    for mut model in reopened(&model).into_iter().chain([model]) {
        set_up(&mut model, ClusterMsg::SetQuorum { n: 3, r: 1, w: 1 });
        assert_eq!(super::verdicts(&model), ["stale-read"]);
    }
}

#[test]
fn stored_carts_make_no_conflict_on_another_system() {
    let mut model = workbench("preset=cassandra");
    click(&mut model, STORE);
    put_and_get(&mut model);
    set_up(&mut model, FileMsg::ChoosePreset("dynamo"));
    assert_eq!(last_reply(&model), ["milk"]);
}

#[test]
fn the_watched_cart_has_items_until_its_step_is_removed() {
    let mut model = workbench("preset=riak");
    click(&mut model, STORE);
    request(&mut model, BOB, ClientMsg::Get);
    assert_eq!(last_reply(&model), [log::value(&crate::sim::fill::value(42))]);
    assert_eq!(rows(&model).len(), 2);
    edit(&mut model, 0, RowEdit::Remove);
    assert_eq!((last_reply(&model), model.history().commands().len()), (vec![], 1));
}

#[test]
fn stored_carts_move_as_one_step() {
    let mut model = workbench("workbench");
    click(&mut model, ClusterMsg::Crash(5));
    click(&mut model, STORE);
    put_and_get(&mut model);
    let id = rows(&model)[1].id;
    edit(&mut model, 1, RowEdit::Move(Direction::Earlier));
    assert_eq!((rows(&model)[0].id, last_reply(&model)), (id, vec!["milk".to_owned()]));
}

#[test]
fn inserted_carts_are_one_undo() {
    let mut model = workbench("workbench");
    click(&mut model, ClusterMsg::Crash(5));
    request(&mut model, BOB, ClientMsg::Get);
    let before = model.saved_run();
    let first = rows(&model)[0].id;
    update(&mut model, StoryMsg::AddAfter(first));
    click(&mut model, STORE);
    assert_eq!(rows(&model).len(), 3);
    update(&mut model, BranchMsg::Undo);
    assert_eq!(model.saved_run(), before);
}

#[test]
fn a_change_of_the_network_holds_only_its_own_field() {
    let mut model = workbench("workbench");
    request(&mut model, ALICE, ClientMsg::Put);
    click(&mut model, ClusterMsg::TypeShare(Chance::Duplicate, "1".to_owned()));
    request(&mut model, BOB, ClientMsg::Get);
    let network = |model: &Model| model.history().edge_world().network().cloned().unwrap();
    let (duplicate, rain) = (network(&model).duplicate, NetworkPreset::Rain);
    set_up(&mut model, ClusterMsg::ChooseWeather(rain));
    assert_eq!(network(&model), crate::sim::setup::Network { duplicate, ..rain.network() });
}

#[test]
fn during_the_previous_follows_whichever_step_that_is() {
    let mut model = workbench("workbench");
    request(&mut model, ALICE, ClientMsg::Put);
    request(&mut model, BOB, ClientMsg::Put);
    request(&mut model, ALICE, ClientMsg::Get);
    let delay = SimDuration::from_ms(5);
    edit(&mut model, 1, RowEdit::Retime(Timing::During(delay)));
    edit(&mut model, 2, RowEdit::Move(Direction::Earlier));
    let all = requests(&model);
    assert!(all[1].value.is_none() && rows(&model)[2].is_during);
    assert_eq!(all[2].invoked_at, all[1].invoked_at + delay);
}

#[test]
fn editing_one_value_leaves_the_other_typed_ones() {
    let mut model = workbench("example=figure-3");
    update(&mut model, TimeMsg::JumpToEnd);
    let subjects = |it: &Model| Vec::from_iter(rows(it).iter().map(|it| it.phrase.subject.clone()));
    let mut expected = subjects(&model);
    let at = expected.iter().position(|it| it == "D3").unwrap();
    edit(&mut model, at, RowEdit::TypeValue("V3".to_owned()));
    expected[at] = "V3".to_owned();
    assert_eq!(subjects(&model), expected);
    let last = requests(&model).into_iter().rev().find_map(|it| it.value);
    assert_eq!(last.as_ref().map(log::value).as_deref(), Some("D5"));
}

#[test]
fn a_delete_empties_its_clients_cart() {
    let mut model = workbench("preset=riak");
    request(&mut model, ALICE, ClientMsg::Put);
    request(&mut model, ALICE, ClientMsg::Delete);
    assert_eq!(carts(&model)[0], "");
    assert!(reopened(&model)[..1].iter().all(|it| carts(it)[0].is_empty()));
    request(&mut model, ALICE, ClientMsg::PutProposed);
    edit(&mut model, 0, RowEdit::TypeValue("milk, figs".to_owned()));
    assert!(
        matches!(&last_reply(&model)[..], [cart] if !cart.contains("milk") && !cart.contains("figs"))
    );
}

/// Returns how many nodes Alice reaches.
fn reached(model: &Model) -> usize {
    let world = model.history().edge_world();
    let alice = crate::dynamo::ids::Endpoint::Client(world.clients()[0].id);
    world
        .cluster()
        .view
        .members
        .iter()
        .filter(|it| !world.faults().blocks(alice, (**it).into()))
        .count()
}

/// Uses the partition form to move a node from Bob's side to Alice's.
fn apply_form(model: &mut Model) {
    let panel = model.depiction().partition.clone();
    let draft = PartitionDraft::standing(&panel);
    let own = draft.group_of(End::Client(ALICE));
    let far = (0..5).map(End::Node).find(|it| draft.group_of(*it) != own).unwrap();
    let draft = draft.with(far, own);
    assert_eq!(draft.problem_of_sides(&panel), None);
    click(model, draft.sides(&panel));
}

#[test]
fn a_split_changes_sides_in_its_row_and_in_the_form() {
    let split = || {
        let mut model = workbench("nodes=5&sloppy=off");
        request(&mut model, ALICE, ClientMsg::Put);
        click(&mut model, ClusterMsg::Split);
        assert_eq!(reached(&model), 3);
        model
    };
    let mut model = split();
    edit(&mut model, 1, RowEdit::MoveAcross("Alice".into()));
    assert_eq!((reached(&model), rows(&model).len()), (2, 2));

    let mut model = split();
    apply_form(&mut model);
    assert_eq!((reached(&model), rows(&model).len()), (4, 2));
    assert_eq!(request(&mut model, ALICE, ClientMsg::Put), Outcome::Ok);

    let mut model = split();
    request(&mut model, BOB, ClientMsg::Get);
    let before = model.saved_run();
    apply_form(&mut model);
    assert_eq!((reached(&model), model.depiction().partition.groups.len()), (4, 2));
    update(&mut model, BranchMsg::Undo);
    assert_eq!(model.saved_run(), before);
}
