//! A put never drops a sibling without asking, and a merge task isn't done while an item is missing.

use crate::app::{ClientMsg, FileMsg, MergeChoice, Model, Msg, PutAnswer, TimeMsg, update};
use crate::depiction::LessonPart;
use crate::tests::it::app_lessons::{card, open, watch};
use crate::tests::scenarios::{files_of, read};
use crate::tests::snapshot;
use std::rc::Rc;

const ALICE: u16 = 0;
const BOB: u16 = 1;

fn act(model: &mut Model, client: u16, msg: ClientMsg) {
    update(model, Msg::Client(client, msg));
    update(model, TimeMsg::JumpToEnd);
}

/// Returns a model in which Bob has read two siblings. Alice puts milk and Bob puts bread. Bob then reads both carts, and
/// adds tea to his own.
fn bob_holds_siblings(preset: &'static str) -> Model {
    let mut model = Model::new();
    update(&mut model, FileMsg::ChoosePreset(preset));
    for client in [ALICE, BOB] {
        act(&mut model, client, ClientMsg::PutOrAsk);
    }
    act(&mut model, BOB, ClientMsg::Get);
    act(&mut model, BOB, ClientMsg::AddItem("tea".into()));
    model
}

fn joined(items: &[Rc<str>]) -> String {
    items.join(" ")
}

/// Returns the carts on the key's first replica.
fn stored(model: &Model) -> Vec<String> {
    model.depiction().replicas.rows[0].siblings.iter().map(|one| joined(&one.items)).collect()
}

#[test]
fn each_answer_writes_the_cart_that_it_announced() {
    for preset in ["dynamo", "riak"] {
        for (answer, cart, dropped) in
            [(PutAnswer::Merge, "bread tea milk", ""), (PutAnswer::KeepMine, "bread tea", "milk")]
        {
            let mut model = bob_holds_siblings(preset);
            let before = model.saved_run();
            update(&mut model, Msg::Client(BOB, ClientMsg::PutOrAsk));
            assert_eq!(model.saved_run(), before, "nothing is sent yet");
            let choice = model.run().forms().put_choice().expect("a choice");
            let option = choice.options.iter().find(|one| one.answer == answer).expect("an option");
            assert_eq!([joined(&option.items), joined(&option.dropped)], [cart, dropped]);
            update(&mut model, Msg::Client(BOB, ClientMsg::AnswerPut(answer)));
            assert!(model.is_moving() && model.run().forms().put_choice().is_none());
            update(&mut model, TimeMsg::JumpToEnd);
            assert_eq!(stored(&model), [cart], "{preset}");
            assert_eq!(joined(&model.drafts()[1].items), cart);
        }
    }
}

#[test]
fn a_put_asks_only_if_it_would_drop_something() {
    let asks = |preset, edit: &[ClientMsg]| {
        let mut model = bob_holds_siblings(preset);
        edit.iter().for_each(|msg| act(&mut model, BOB, msg.clone()));
        let before = model.saved_run();
        update(&mut model, Msg::Client(BOB, ClientMsg::PutOrAsk));
        assert_eq!(model.run().forms().put_choice().is_some(), model.saved_run() == before);
        model.run().forms().put_choice().is_some()
    };
    assert!(asks("dynamo", &[ClientMsg::Get]));
    assert!(!asks("dynamo", &[ClientMsg::ForgetContext]));
    assert!(!asks(
        "dynamo",
        &[ClientMsg::AddItem("milk".into()), ClientMsg::RemoveItem("bread".into())]
    ));
    assert!(!["cassandra", "dynamodb", "mysql"].into_iter().any(|preset| asks(preset, &[])));
}

#[test]
fn a_put_keeps_a_sibling_that_came_only_with_a_puts_reply() {
    for preset in ["dynamo", "riak"] {
        let mut model = Model::new();
        update(&mut model, FileMsg::ChoosePreset(preset));
        for client in [ALICE, BOB, BOB, BOB] {
            act(&mut model, client, ClientMsg::PutOrAsk);
            assert!(model.run().forms().put_choice().is_none(), "{preset}");
        }
        assert!(stored(&model).contains(&"milk".to_owned()), "{preset}");
    }
}

#[test]
fn undoing_a_delete_needs_an_answer_too() {
    let mut model = Model::new();
    act(&mut model, ALICE, ClientMsg::Delete);
    act(&mut model, BOB, ClientMsg::PutOrAsk);
    act(&mut model, BOB, ClientMsg::Get);
    update(&mut model, Msg::Client(BOB, ClientMsg::PutOrAsk));
    let choice = model.run().forms().put_choice().expect("a choice");
    snapshot::sentence("clients: a put undoes a delete", &choice.options[1].drops, &["Alice"]);
}

#[test]
fn the_answer_goes_through_the_node_that_the_put_was_dropped_on() {
    for node in 0..6 {
        let mut model = bob_holds_siblings("dynamo");
        update(
            &mut model,
            Msg::Client(BOB, ClientMsg::AskOnce(node, Box::new(ClientMsg::PutOrAsk))),
        );
        act(&mut model, BOB, ClientMsg::AnswerPut(PutAnswer::Merge));
        assert_eq!(model.depiction().request.as_ref().expect("a put").path[0].hops[0].node, node);
    }
}

#[test]
fn asking_holds_playback_and_any_other_action_withdraws_the_question() {
    let mut model = bob_holds_siblings("dynamo");
    update(&mut model, Msg::Client(ALICE, ClientMsg::Get));
    let before = model.saved_run();
    update(&mut model, Msg::Client(BOB, ClientMsg::PutOrAsk));
    assert!(!model.is_moving());
    update(&mut model, Msg::Client(BOB, ClientMsg::AnswerPut(PutAnswer::Cancel)));
    assert!(model.is_moving() && model.run().forms().put_choice().is_none());
    assert_eq!(model.saved_run(), before);
    update(&mut model, Msg::Client(BOB, ClientMsg::PutOrAsk));
    update(&mut model, TimeMsg::JumpToEnd);
    act(&mut model, BOB, ClientMsg::AnswerPut(PutAnswer::KeepMine));
    assert_eq!(stored(&model).len(), 2);
}

#[test]
fn no_task_is_done_by_dropping_an_item() {
    let mut tried = 0;
    for path in files_of("lessons") {
        let name = path.file_stem().expect("a name").to_string_lossy().into_owned();
        let file: serde_json::Value = serde_json::from_str(&read(&path)).expect("JSON");
        let steps = file["lesson"]["steps"].as_array().expect("steps").iter().zip(1..);
        for (_, step) in steps.filter(|(step, _)| step["show"][0]["merge"].is_object()) {
            for kept in 0..2 {
                let mut model = Model::new();
                open(&mut model, &format!("lesson={name}&step={step}"));
                let siblings = model.depiction().clients[0].siblings.clone();
                let (kept, other) = (&siblings[kept], &siblings[1 - kept]);
                let loses = other.items.iter().any(|item| !kept.items.contains(item));
                update(
                    &mut model,
                    Msg::Client(ALICE, ClientMsg::Merge(MergeChoice::Keep(kept.id))),
                );
                watch(&mut model);
                let LessonPart::Acts(task) = card(&model).part.clone() else { panic!("a task") };
                assert_eq!((task.is_done, task.is_missed), (!loses, loses), "{name}: {kept:?}");
                assert_eq!(model.notices().len(), usize::from(loses), "{name}: the loss is named");
                tried += usize::from(loses);
            }
        }
    }
    assert!(tried > 1);
}
