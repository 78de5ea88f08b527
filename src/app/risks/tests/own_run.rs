//! An example never mixes with the user's own run.

use super::{page, show};
use crate::app::story::StoryMsg;
use crate::app::{ClientMsg, FileMsg, Model, Msg, TimeMsg, update};
use crate::check::risks::Risk;

fn press(model: &mut Model, msg: ClientMsg) {
    update(model, Msg::Client(0, msg));
    update(model, TimeMsg::JumpToEnd);
}

#[test]
fn a_reload_during_an_example_opens_the_users_run_as_it_was() {
    let mut model = Model::new();
    press(&mut model, ClientMsg::Put);
    let (stored, place) = (model.snapshot().text(), model.place());
    for risk in [Risk::StaleRead, Risk::PutFails] {
        show(&mut model, risk);
        let mut reloaded = page(&stored);
        update(&mut reloaded, FileMsg::ReturnTo(model.place()));
        assert_eq!(reloaded.place(), place);
    }
    press(&mut model, ClientMsg::Get);
    assert_ne!(model.place(), place, "a changed example is stored, with its own place");
}

#[test]
fn back_to_my_run_passes_the_examples_that_the_user_continued() {
    let mut model = Model::new();
    press(&mut model, ClientMsg::Put);
    let own = model.saved_run();
    for risk in [Risk::StaleRead, Risk::LostWrite] {
        show(&mut model, risk);
        press(&mut model, ClientMsg::Get);
    }
    show(&mut model, Risk::PutFails);
    update(&mut model, StoryMsg::BackToOwnRun);
    assert_eq!(model.saved_run(), own);
}
