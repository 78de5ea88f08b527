//! Sets and counters in the page.

use crate::app::{ClientMsg, FileMsg, Model, Msg, TimeMsg, UpdateMsg, update};
use crate::dynamo::crdt::DataType;
use crate::scenario;

fn send(model: &mut Model, client: u16, msg: impl Into<ClientMsg>) {
    update(model, Msg::Client(client, msg.into()));
    for _ in 0..300 {
        update(model, TimeMsg::Frame(100_000));
    }
}

#[test]
fn a_key_keeps_its_type_and_the_saved_run_repeats_it() {
    let mut model = Model::new();
    assert_eq!(model.depiction().clients[0].form.offered, [DataType::Plain]);
    update(&mut model, FileMsg::ChoosePreset("riak"));
    send(&mut model, 0, UpdateMsg::ChooseType(DataType::Set));
    assert_eq!(*model.run().forms().data_types(), [DataType::Set; 2]);
    send(&mut model, 0, ClientMsg::PutOrAsk);
    send(&mut model, 1, ClientMsg::PutOrAsk);
    send(&mut model, 0, UpdateMsg::Remove("eggs".into()));
    send(&mut model, 0, ClientMsg::Get);
    assert_eq!(model.depiction().clients[0].form.items, ["jam".into()]);

    let before = model.history().done().len();
    send(&mut model, 0, ClientMsg::Delete);
    assert_eq!(model.history().done().len(), before, "a set can't be deleted");

    send(&mut model, 0, UpdateMsg::ChooseType(DataType::Counter));
    assert_eq!(&*model.drafts()[1].key, "likes");
    send(&mut model, 1, UpdateMsg::Decrement);
    send(&mut model, 0, ClientMsg::Get);
    assert_eq!(model.depiction().clients[0].form.total, Some(-1));

    let saved = scenario::parse(&model.saved_run()).expect("a file");
    let again = scenario::play(&saved).history;
    let commands = |run: &crate::sim::history::History| {
        run.commands().iter().map(|it| it.command.to_string()).collect::<Vec<_>>()
    };
    assert_eq!(commands(&again), commands(model.history()));
}

#[test]
fn a_file_that_mixes_types_gets_an_error() {
    let file = r#"{"version": 1, "title": "Mixed", "cluster": {"preset": "riak"}, "clients": ["Alice"],
        "script": [{"add": {"key": "k", "item": "tea"}}, {"increment": {"key": "k"}}]}"#;
    let error = scenario::parse(file).expect_err("two types").to_string();
    assert!(error.contains("is a set, and a key has one type"), "{error}");
}
