//! A client's cart is what the run gave it, plus its unsent additions and removals.

use super::live::{ALICE, BOB, click, request, workbench};
use crate::app::{BranchMsg, ClientMsg, ClusterMsg, Model, Msg, TimeMsg, update};

fn bobs_cart(model: &Model) -> String {
    model.drafts()[usize::from(BOB)].items.join(", ")
}

/// Returns a run in which Alice has put milk and eggs, and Bob has just sent a get.
fn during_get() -> Model {
    let mut model = workbench("workbench");
    update(&mut model, Msg::Client(ALICE, ClientMsg::AddItem("eggs".to_owned())));
    request(&mut model, ALICE, ClientMsg::Put);
    update(&mut model, Msg::Client(BOB, ClientMsg::Get));
    model
}

#[test]
fn a_get_that_is_pending_on_opening_fills_the_cart() {
    let model = during_get();
    for text in [model.link(), model.snapshot().text()] {
        let mut opened = workbench(&text);
        assert_eq!(bobs_cart(&opened), "bread");
        click(&mut opened, TimeMsg::Play);
        assert_eq!(bobs_cart(&opened), "milk, eggs");
    }
}

#[test]
fn a_late_reply_keeps_unsent_changes() {
    let mut model = during_get();
    update(&mut model, Msg::Client(BOB, ClientMsg::AddItem("tea".to_owned())));
    click(&mut model, TimeMsg::Play);
    assert_eq!(bobs_cart(&model), "milk, eggs, tea");
    update(&mut model, Msg::Client(BOB, ClientMsg::RemoveItem("milk".to_owned())));
    request(&mut model, BOB, ClientMsg::Get);
    assert_eq!(bobs_cart(&model), "eggs, tea");
    request(&mut model, BOB, ClientMsg::Put);
    request(&mut model, ALICE, ClientMsg::Get);
    request(&mut model, ALICE, ClientMsg::Delete);
    update(&mut model, Msg::Client(ALICE, ClientMsg::AddItem("milk".to_owned())));
    request(&mut model, ALICE, ClientMsg::Get);
    request(&mut model, ALICE, ClientMsg::Put);
    request(&mut model, BOB, ClientMsg::Get);
    assert_eq!(bobs_cart(&model), "milk", "a put leaves nothing unsent");
}

#[test]
fn a_get_that_undo_rewinds_fills_the_cart_again() {
    let mut model = during_get();
    click(&mut model, ClusterMsg::Crash(5));
    update(&mut model, BranchMsg::Undo);
    assert_eq!(bobs_cart(&model), "bread");
    click(&mut model, TimeMsg::Play);
    assert_eq!(bobs_cart(&model), "milk, eggs");
}
