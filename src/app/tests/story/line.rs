//! What the page says about an edit.

use super::{ALICE, BOB, click, edit, merged_siblings, request, set_up, stale_read, workbench};
use crate::app::change::ChangeLine;
use crate::app::story::{RowEdit, StoryMsg};
use crate::app::{ClientMsg, ClusterMsg, Model, update};
use crate::check::why::{Answer, Change, Question};
use crate::dynamo::ids::OpId;
use crate::dynamo::value::Value;
use crate::sim::command::ClientOp;
use crate::text::page::change::SAME_RESULTS;

fn line(model: &Model) -> String {
    ChangeLine::of(model.run()).expect("a line").text.to_string()
}

#[test]
fn the_line_names_the_first_changed_step_with_both_results() {
    let mut model = stale_read();
    set_up(&mut model, ClusterMsg::SetQuorum { n: 3, r: 1, w: 3 });
    let rows = super::rows(&model);
    let row = rows.iter().find(|it| it.old_result.is_some()).expect("a change");
    let [old, new] = [row.old_result.clone().unwrap(), row.result.clone().unwrap().0];
    for part in [&row.number.unwrap().to_string(), &*old, &*new] {
        assert!(line(&model).contains(part), "{}", line(&model));
    }
}

#[test]
fn the_line_names_a_written_value_if_the_results_read_alike() {
    let mut model = merged_siblings();
    edit(&mut model, 0, RowEdit::TypeValue("oats".to_owned()));
    assert_eq!(line(&model), "Alice's put now writes “oats”. Before: “milk”.");
}

#[test]
fn removing_a_get_says_that_the_next_put_writes_another_cart() {
    let mut model = workbench("workbench");
    request(&mut model, ALICE, ClientMsg::Put);
    request(&mut model, BOB, ClientMsg::Get);
    super::add_and_put(&mut model, BOB, "jam");
    request(&mut model, ALICE, ClientMsg::Get);
    super::add_and_put(&mut model, ALICE, "tea");
    edit(&mut model, 3, RowEdit::Remove);
    assert!(line(&model).starts_with("Alice's put now writes"), "{}", line(&model));
}

#[test]
fn the_line_says_same_if_results_values_and_copies_are() {
    let mut model = workbench("workbench");
    request(&mut model, ALICE, ClientMsg::Put);
    request(&mut model, BOB, ClientMsg::Get);
    request(&mut model, BOB, ClientMsg::Get);
    edit(&mut model, 1, RowEdit::Remove);
    assert_eq!(line(&model), SAME_RESULTS);
}

#[test]
fn the_line_names_a_step_that_overrides_the_setup() {
    let mut model = workbench("sloppy=off");
    request(&mut model, ALICE, ClientMsg::Put);
    click(&mut model, ClusterMsg::SetQuorum { n: 3, r: 2, w: 3 });
    request(&mut model, BOB, ClientMsg::Put);
    set_up(&mut model, ClusterMsg::SetQuorum { n: 3, r: 1, w: 2 });
    assert!(!line(&model).contains("step 2"), "{}", line(&model));
    set_up(&mut model, ClusterMsg::SetQuorum { n: 3, r: 1, w: 1 });
    assert!(line(&model).contains("step 2"), "{}", line(&model));
}

#[test]
fn side_by_side_names_each_runs_rule() {
    let mut model = merged_siblings();
    click(&mut model, ClusterMsg::SetSloppy(false));
    let from_start = ChangeLine::of(model.run()).unwrap().offers.remove(0).1;
    update(&mut model, from_start);
    update(&mut model, StoryMsg::SideBySide);
    let [before, now] =
        model.run().overlays().compared_editions(model.document()).expect("two runs");
    assert!(before.contains("sloppy") && now.contains("strict"), "{before}, {now}");
    let old = &model.run.overlays.editions.as_ref().unwrap().runs[0].history;
    assert!(old.edge_world().cluster().policy.uses_stand_ins());
}

/// Replays the run with R = 2 for Bob's stale get, and returns the value that he then puts.
fn put_after_fresh_get(model: &mut Model) -> Option<Value> {
    update(model, crate::app::WhyMsg::Ask(Question::Reply(OpId(4))));
    let (change, inquiry) =
        (Change::Quorum(OpId(2), 2), &mut model.run.overlays.why.as_mut()?.inquiry);
    inquiry.suggest(change.clone());
    while !inquiry.is_done() {
        inquiry.advance(model.run.document.history(), u32::MAX);
    }
    inquiry.trial(&change)?.commands.iter().rev().find_map(|it| match &it.1.request()?.operation {
        ClientOp::Put { value, .. } => Some(value.clone()),
        _ => None,
    })
}

#[test]
fn why_adapts_a_cart_as_its_step_does() {
    let mut model = stale_read();
    super::add_and_put(&mut model, BOB, "jam");
    request(&mut model, ALICE, ClientMsg::Get);
    assert_eq!(put_after_fresh_get(&mut model), Some(Value::cart(["milk", "eggs", "jam"])));
    edit(&mut model, 5, RowEdit::TypeValue("milk, tea".to_owned()));
    assert_eq!(put_after_fresh_get(&mut model), Some(Value::cart(["milk", "tea"])));
}

#[test]
fn a_put_that_carries_its_context_keeps_its_value() {
    let mut model = workbench("preset=riak");
    request(&mut model, ALICE, ClientMsg::Put);
    update(&mut model, crate::app::Msg::Client(ALICE, ClientMsg::ForgetContext));
    super::add_and_put(&mut model, ALICE, "eggs");
    request(&mut model, ALICE, ClientMsg::Get);
    let inquiry = crate::check::why::Inquiry::explain(
        model.history(),
        model.time(),
        Question::Reply(OpId(2)),
    )
    .unwrap();
    let (_, trial) = inquiry
        .alternatives()
        .find(|it| matches!(it.0, Change::ReadFirst { .. }))
        .expect("a what-if");
    assert_eq!(trial.unwrap().answer, Some(Answer::Values(vec![Value::cart(["milk", "eggs"])])));
}
