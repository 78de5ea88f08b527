//! The picture stays calm: failed attempts fade, clocks stay, and the scenes' texts have only what matters.

use super::live::{ALICE, BOB, click, replicas, request, workbench};
use crate::app::examples::LECTURE;
use crate::app::story::TextMsg;
use crate::app::{ClientMsg, ClusterMsg, FileMsg, MergeChoice, Model, TimeMsg, update};
use crate::depiction::{End, Mark, Role, StageView, Subject};

/// Returns the marks of the nodes' carts and notes.
pub(super) fn marks(model: &Model) -> Vec<Mark> {
    let depiction = model.depiction();
    depiction.stage.nodes.iter().flat_map(|it| it.marks.clone()).collect()
}

fn count(model: &Model, is_meant: impl Fn(&Mark) -> bool) -> usize {
    marks(model).iter().filter(|it| is_meant(it)).count()
}

#[test]
fn three_dead_replicas_leave_three_crosses_and_the_path_that_answered() {
    let mut model = workbench("workbench");
    request(&mut model, ALICE, ClientMsg::Put);
    (1..=3).for_each(|node| click(&mut model, ClusterMsg::Crash(node)));
    request(&mut model, BOB, ClientMsg::Get);
    let depiction = model.depiction();
    let (mut crossed, mut lines) = (Vec::new(), 0);
    for piece in depiction.stage.pieces.arrows.iter() {
        let Subject::Arrow { to, is_lost, .. } = piece.subject else { continue };
        let is_cross = |it: &Mark| matches!(it, Mark::Box { role, .. } | Mark::Path { role, .. } if *role == Role::LossMark.class());
        assert_eq!(piece.marks.iter().all(is_cross), is_lost);
        if is_lost { crossed.push(to) } else { lines += 1 }
    }
    assert!(
        crossed.len() == 3 && (1..=3).all(|it| crossed.contains(&End::Node(it))),
        "{crossed:?}"
    );
    assert!((2..=4).contains(&lines), "{lines}");
}

#[test]
fn clocks_stay_once_there_were_siblings_and_mark_where_they_disagree() {
    let clocks =
        |model: &Model| count(model, |it| matches!(it, Mark::Text(it) if it.text.contains("B:")));
    let disputed = |model: &Model| {
        count(model, |it| matches!(it, Mark::Path { role, .. } if *role == Role::Disputed.class()))
    };
    let mut model = workbench("workbench");
    request(&mut model, ALICE, ClientMsg::Put);
    request(&mut model, BOB, ClientMsg::Get);
    assert_eq!(clocks(&model), 0);
    request(&mut model, BOB, ClientMsg::Put);
    request(&mut model, ALICE, ClientMsg::Put);
    // Each replica has "B:1 C:1" and "B:2", which agree on no counter.
    assert_eq!(disputed(&model), 9);
    request(&mut model, ALICE, ClientMsg::Get);
    request(&mut model, ALICE, ClientMsg::Merge(MergeChoice::Union));
    request(&mut model, ALICE, ClientMsg::Put);
    assert_eq!((clocks(&model), disputed(&model)), (3, 0));
}

#[test]
fn the_text_keeps_the_view_and_has_only_what_a_scene_uses() {
    for scene in LECTURE {
        let mut model = workbench(&format!("example={}", scene.example.name));
        (0..2 * scene.labels.len()).for_each(|_| drop(update(&mut model, TimeMsg::Cue)));
        let view = model.page_view();
        update(&mut model, TextMsg::Open);
        let text = model.run().outline().text_panel().expect("a text").text;
        assert_eq!(model.page_view(), view);
        assert!(!text.contains("{\"network") && !text.contains("four-way"), "{text}");
    }
}

#[test]
fn start_over_offers_the_opening_cluster_after_a_scene() {
    let mut own = workbench("workbench");
    request(&mut own, ALICE, ClientMsg::Put);
    update(&mut own, FileMsg::StartOver);
    assert_eq!(own.notice_button(), None);
    for scene in ["shop", "join", "failover"] {
        let mut model = workbench(&format!("example={scene}"));
        update(&mut model, FileMsg::StartOver);
        let offer = model.notice_button().expect("an offer");
        offer.messages.into_iter().for_each(|msg| drop(update(&mut model, msg)));
        assert_eq!((replicas(&model), model.page_view()), (vec![1, 2, 3], StageView::Ring));
        assert_eq!(model.drafts(), workbench("workbench").drafts(), "{scene}");
    }
}

#[test]
fn a_jump_to_a_scenes_end_shows_the_key_of_its_last_request() {
    let mut model = workbench("example=one-seat");
    update(&mut model, TimeMsg::JumpToEnd);
    assert_eq!(&*model.run.selection.key, "seat:12");
}
