//! A step that moves takes the rows of its messages along, and passes those of another step at once.

use super::saved::reopened;
use super::{edit, rows, workbench};
use crate::app::change::ChangeMsg;
use crate::app::story::{RowEdit, StoryMsg};
use crate::app::{Model, update};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::MessageKind;
use crate::sim::ledger::Ledger;
use crate::sim::story::Direction::{self, Earlier, Later};
use crate::sim::trace::TraceEvent;

const REQUESTS: &str = "Alice puts 1 via A\nAlice puts 2 via A\nBob gets via C";

fn story(steps: &str) -> Model {
    workbench(&format!("story=3 nodes, W = 2, R = 1, strict, anti-entropy off\n{steps}"))
}

/// Returns the ID of the write to C of the put `op`.
fn write_to_c(model: &Model, op: u32) -> u64 {
    let mut flights = model.history().whole_trace().iter().filter_map(TraceEvent::flight);
    let write = flights.find(|it| {
        (it.name().kind, it.name().to, it.envelope.message.op())
            == (MessageKind::Put, Endpoint::Node(NodeId(2)), Some(OpId(op)))
    });
    write.expect("a write").id.0
}

fn with_drop(steps: &str, op: u32) -> Model {
    let mut model = story(steps);
    let message = write_to_c(&model, op);
    update(&mut model, ChangeMsg::Drop(message));
    model
}

/// Makes each move, and checks the rows after it. A row is written as its first index, and a teacher's line as `-`.
#[track_caller]
fn assert_moves(mut model: Model, moves: &[(usize, Direction, &str)]) {
    let ids = Vec::from_iter(rows(&model).iter().map(|it| it.id));
    for &(row, direction, expected) in moves {
        update(&mut model, StoryMsg::Edit(ids[row], RowEdit::Move(direction)));
        let now = rows(&model);
        let first_index = |id| ids.iter().position(|it| *it == id).expect("a row").to_string();
        let mut order = String::from_iter(now.iter().map(|it| first_index(it.id)));
        model.header().lines().iter().rev().for_each(|it| order.insert(it.after, '-'));
        assert_eq!(order, expected, "row {row} {direction:?}");
        for model in reopened(&model).iter().chain([&model]) {
            let now = rows(model);
            assert!(now.iter().all(|it| it.skipped.is_none()), "{expected}: {now:#?}");
            assert!(now.iter().map(|it| it.after).is_sorted(), "{expected}: {now:#?}");
        }
    }
}

#[test]
fn a_put_and_its_drop_move_as_one() {
    let typed = REQUESTS.replace("\nBob", "\n  Drop the write to C\nBob");
    for moves in [
        &[(1, Earlier, "1203"), (1, Later, "0123"), (1, Later, "0312"), (1, Earlier, "0123")][..],
        &[(0, Later, "1203"), (0, Earlier, "0123"), (3, Earlier, "0312"), (3, Later, "0123")],
    ] {
        assert_moves(with_drop(REQUESTS, 1), moves);
        assert_moves(story(&typed), moves);
    }
}

#[test]
fn a_drop_below_an_overlapping_step_stays_with_its_own_put() {
    let steps = "Alice puts 1 via A\nAlice puts 2 via A\nMeanwhile: Bob gets via C\nBob gets via B";
    assert!(with_drop(steps, 1).document().story().story.steps()[3].target().is_some());
    assert_moves(with_drop(steps, 1), &[(1, Earlier, "13024")]);
    assert_moves(with_drop(steps, 1), &[(1, Later, "02134")]);
    assert_moves(with_drop(steps, 1), &[(2, Later, "01342")]);
    assert_moves(with_drop(steps, 1), &[(4, Earlier, "01342")]);
}

#[test]
fn a_late_delivery_moves_by_itself_but_never_above_its_put() {
    let mut model = story(REQUESTS);
    let get = Ledger::of(model.history().whole_trace()).get(OpId(2)).cloned().expect("a get");
    let (message, after) = (write_to_c(&model, 1), get.completed_event.expect("a reply"));
    update(&mut model, ChangeMsg::Delay { message, after });
    let moves = [
        (1, Earlier, "12034"),
        (1, Later, "01234"),
        (4, Earlier, "01243"),
        (4, Earlier, "01243"),
        (1, Later, "03124"),
        (1, Earlier, "01243"),
    ];
    assert_moves(model, &moves);
}

#[test]
fn a_teachers_line_never_parts_a_put_from_its_drop() {
    let steps =
        "Alice puts 1\nSay: Again\nAlice puts 2 via A\n  Drop the write to C\nSay: Now\nBob gets";
    assert_moves(story(steps), &[(1, Earlier, "012--3"), (1, Earlier, "120--3")]);
    assert_moves(story(steps), &[(1, Later, "0--123"), (1, Later, "0--312")]);
}

#[test]
fn a_last_put_cannot_move_below_its_own_drop() {
    let mut model = story("Alice puts 1\nAlice puts 2 via A\n  Drop the write to C");
    let (put, before) = (rows(&model)[1].id, model.saved_run());
    update(&mut model, StoryMsg::Toggle(put));
    assert_eq!(model.run().outline().step_list().open.expect("a row").can_move, [true, false]);
    edit(&mut model, 1, RowEdit::Move(Later));
    assert_eq!(model.saved_run(), before);
}
