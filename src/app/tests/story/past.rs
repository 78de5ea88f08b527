//! Tests inserting steps in the past, and editing a demo's steps.

use super::super::lecture::{after_cues, demo_named};
use super::{
    ALICE, BOB, add_and_put, carts, click, edit, last_reply, merged_siblings, request, requests,
    rows, set_up, workbench,
};
use crate::app::examples::LECTURE;
use crate::app::story::{RowEdit, StoryMsg};
use crate::app::{BranchMsg, ClientMsg, ClusterMsg, Model, Msg, TimeMsg, WaitMsg, update};
use crate::depiction::Lock;
use crate::sim::command::Command;

fn press(model: &mut Model, row: usize) {
    let id = rows(model)[row].id;
    update(model, StoryMsg::Toggle(id));
}

#[test]
fn an_action_in_the_past_plays_alone_and_keeps_the_later_steps() {
    let actions = [
        ClusterMsg::Crash(5).into(),
        Msg::Client(BOB, ClientMsg::Get),
        Msg::Wait(WaitMsg(super::DAY)),
        ClusterMsg::SetSloppy(false).into(),
    ];
    for action in actions {
        let mut model = merged_siblings();
        let before = model.history().fingerprint();
        press(&mut model, 0);
        assert_eq!(model.run().outline().step_list().begun, 1);
        click(&mut model, action.clone());
        let world = model.history().world();
        assert!(world.is_quiet() && world.wait_end().is_none(), "{action:?}");
        assert_eq!(
            (model.run().outline().step_list().begun, rows(&model).len()),
            (2, 5),
            "{action:?}"
        );
        update(&mut model, StoryMsg::RemoveLater);
        assert_eq!(model.history().commands().len(), 2);
        for _ in 0..2 {
            update(&mut model, BranchMsg::Undo);
        }
        assert_eq!(model.history().fingerprint(), before);
    }
}

#[test]
fn a_put_in_the_past_starts_from_the_cart_of_its_time() {
    let mut model = workbench("workbench");
    request(&mut model, ALICE, ClientMsg::Put);
    add_and_put(&mut model, ALICE, "eggs");
    press(&mut model, 0);
    assert_eq!(carts(&model)[0], "milk");
    click(&mut model, Msg::Client(ALICE, ClientMsg::PutProposed));
    assert_eq!(carts(&model)[0], "milk, jam");
    update(&mut model, TimeMsg::JumpToEnd);
    assert_eq!(
        (&carts(&model)[0][..], &last_reply(&model)[0][..]),
        ("milk, jam, eggs", "milk, jam, eggs")
    );
}

#[test]
fn a_number_in_the_past_differs_from_the_later_ones() {
    let mut model = workbench("preset=dynamo&values=numbers");
    (0..2).for_each(|_| _ = request(&mut model, ALICE, ClientMsg::Put));
    press(&mut model, 0);
    click(&mut model, Msg::Client(ALICE, ClientMsg::Put));
    let values = Vec::from_iter(
        requests(&model).iter().filter_map(|it| it.value.as_ref().map(crate::text::log::value)),
    );
    assert_eq!(values, ["1", "3", "2"]);
}

#[test]
fn settings_in_the_past_make_one_row() {
    let mut model = merged_siblings();
    press(&mut model, 1);
    for (r, count) in [(1, 5), (3, 5), (2, 4), (1, 5)] {
        click(&mut model, ClusterMsg::SetQuorum { n: 3, r, w: 2 });
        assert_eq!(
            (rows(&model).len(), model.run().outline().step_list().begun),
            (count, count - 2),
            "R = {r}"
        );
        assert_eq!(model.history().world().cluster().policy.quorum.reads(), r);
    }
}

#[test]
fn undo_takes_back_the_last_step_wherever_the_playhead_is() {
    let mut model = merged_siblings();
    press(&mut model, 0);
    update(&mut model, BranchMsg::Undo);
    assert_eq!(rows(&model).len(), 3);
    update(&mut model, BranchMsg::Undo);
    assert_eq!(carts(&model), ["milk", "bread"]);
}

#[test]
fn a_scene_shows_no_result_early_and_can_be_edited_at_its_end() {
    for (number, scene) in LECTURE.iter().enumerate() {
        for cues in 0..scene.labels.len() {
            let mut model = after_cues(number, cues);
            let (list, before) = (model.run().outline().step_list(), model.position());
            assert!(
                list.lock.is_some() && list.begun < list.rows.len()
                    || list.lock == Some(Lock::Traffic)
            );
            for (at, row) in list.rows.iter().enumerate().skip(list.begun) {
                assert!(row.result.is_none() && row.verdict.is_none(), "{}", scene.example.name);
                press(&mut model, at);
                edit(&mut model, at, RowEdit::Remove);
            }
            assert_eq!(model.position(), before);
        }
    }
    let number = demo_named("quorum");
    let mut model = after_cues(number, LECTURE[number].labels.len());
    press(&mut model, 0);
    assert_eq!(model.run().outline().step_list().lock, None);
    set_up(&mut model, ClusterMsg::SetQuorum { n: 3, r: 1, w: 3 });
    assert!(model.history().commands().iter().all(|it| !matches!(*it.command, Command::Set(_))));
    assert!(
        model.way_back().is_some()
            && model.history().beginning().cluster().policy.quorum.writes() == 3
    );
}
