//! Dragging the key around the ring.

use super::live::{ALICE, BOB, click, replicas, request, workbench};
use crate::app::story::TextMsg;
use crate::app::{BranchMsg, ClientMsg, ClusterMsg, KeyMove, Model, update};
use crate::depiction::StageAction;
use crate::effort;

/// Returns the number that the key's handle shows.
fn number(model: &Model) -> Option<i64> {
    model.depiction().stage.drawing.buttons.iter().find_map(|it| match it.action {
        StageAction::MoveKey(dial) => Some(dial.number),
        _ => None,
    })
}

/// Returns the nodes that the picture draws as replicas, by their numbers.
fn drawn_replicas(model: &Model) -> Vec<u16> {
    let depiction = model.depiction();
    depiction.stage.nodes.iter().filter(|it| it.replica.is_some()).map(|it| it.id).collect()
}

#[test]
fn the_replicas_follow_the_key_and_stay_where_it_is_let_go() {
    for to in effort::thinned([0, 1, 59, 60, 61, 90, 299, 300, 301, 359], 3) {
        let mut model = workbench("workbench");
        update(&mut model, KeyMove::To(to));
        // The six tokens are 60 apart, and each owns the positions before its own.
        let first = u16::try_from(to / 60 + 1).expect("a small number");
        let expected = [first, first + 1, first + 2].map(|it| it % 6);
        let held = drawn_replicas(&model);
        assert!(held.len() == 3 && expected.iter().all(|it| held.contains(it)), "{to}: {held:?}");
        update(&mut model, KeyMove::Release);
        for placed in [&model, &workbench(&model.link())] {
            assert_eq!((number(placed), replicas(placed)), (Some(to), expected.to_vec()));
            assert_eq!(placed.drafts()[0].coordinator, Some(expected[0]));
        }
        update(&mut model, TextMsg::Open);
        let text = model.run().outline().text_panel().expect("a text").text;
        assert!(text.contains(&format!("at {to}")), "{text}");
        update(&mut model, BranchMsg::Undo);
        assert_eq!((number(&model), replicas(&model)), (Some(25), vec![1, 2, 3]));
    }
}

#[test]
fn arrow_keys_go_around_the_ring_and_escape_cancels() {
    let mut model = workbench("workbench");
    (0..6).for_each(|_| drop(update(&mut model, KeyMove::Nudge(false))));
    assert_eq!(number(&model), Some(355));
    update(&mut model, KeyMove::Cancel);
    update(&mut model, KeyMove::Release);
    assert_eq!(number(&model), Some(25));
    for _ in 0..100 {
        update(&mut model, KeyMove::Nudge(true));
        update(&mut model, KeyMove::Place);
    }
    assert_eq!((number(&model), replicas(&model)), (Some(165), vec![3, 4, 5]));
}

#[test]
fn after_the_first_step_the_key_springs_back() {
    let mut model = workbench("workbench");
    request(&mut model, ALICE, ClientMsg::Put);
    click(&mut model, ClusterMsg::Crash(2));
    request(&mut model, BOB, ClientMsg::Get);
    let (run, stage) = (model.saved_run(), model.depiction().stage.clone());
    update(&mut model, KeyMove::To(200));
    update(&mut model, KeyMove::Place);
    assert_eq!((number(&model), drawn_replicas(&model)), (Some(200), vec![0, 4, 5]));
    update(&mut model, KeyMove::Release);
    assert_eq!((model.saved_run(), &model.depiction().stage), (run, &stage));
    assert_eq!(super::live::last_notice(&model), Some(crate::text::page::ring::KEY_STAYS));
}

#[test]
fn a_ring_without_numbers_has_no_handle() {
    for link in ["preset=cassandra", "preset=mysql"] {
        assert_eq!(number(&workbench(link)), None, "{link}");
    }
}
