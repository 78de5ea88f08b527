//! Tests how **Store 300 carts** affects the clients, Undo and a wiped node.

use crate::app::{BranchMsg, ClientMsg, ClusterMsg, FileMsg, Model, Msg, TimeMsg, ViewMsg, update};
use crate::depiction::StageView;
use crate::dynamo::policy::PRESETS;
use crate::export::svg;

fn act(model: &mut Model, msg: impl Into<Msg>) {
    update(model, msg);
    update(model, TimeMsg::JumpToEnd);
}

#[test]
fn stored_carts_change_nothing_about_the_clients_first_requests() {
    for preset in &PRESETS {
        let results = [0, 50].map(|carts| {
            let mut model = Model::new();
            update(&mut model, FileMsg::ChoosePreset(preset.name));
            act(&mut model, ClusterMsg::Fill(carts));
            let results = [(0, ClientMsg::Put), (1, ClientMsg::Get)].map(|(client, msg)| {
                act(&mut model, Msg::Client(client, msg));
                model.depiction().headline.clone().expect("a headline").tone
            });
            let mut opened = Model::new();
            update(&mut opened, FileMsg::OpenText(model.link()));
            assert_eq!(
                opened.history().fingerprint(),
                model.history().fingerprint(),
                "{}",
                preset.name
            );
            let held = model.history().world().clients()[1].held.values();
            (results, Vec::from_iter(held.flat_map(|record| record.values().cloned())))
        });
        assert_eq!(results[0], results[1], "{}", preset.name);
    }
}

#[test]
fn storing_carts_is_one_step_for_undo_and_redo() {
    let mut model = Model::new();
    let stored = |model: &Model| model.history().world().stored_keys().len();
    act(&mut model, ClusterMsg::Fill(50));
    assert!(model.depiction().headline.as_ref().is_some_and(|it| it.text.contains("50")));
    for _ in 0..2 {
        assert_eq!(stored(&model), 50);
        update(&mut model, BranchMsg::Undo);
        assert_eq!((stored(&model), model.history().branches().count()), (0, 2));
        update(&mut model, BranchMsg::Redo);
    }
}

#[test]
fn a_wiped_node_says_how_many_of_its_carts_are_back() {
    let mut model = Model::new();
    let stored = |model: &Model| model.history().world().hosts()[2].node.store().own_count();
    act(&mut model, ClusterMsg::Fill(120));
    let had = stored(&model);
    act(&mut model, ClusterMsg::wipe(2));
    act(&mut model, ClusterMsg::Compare { node: 1, peer: 2 });
    assert!((1..had).contains(&stored(&model)));
    let part = format!("{} of {had}", stored(&model));
    for view in [StageView::Ring, StageView::Repair] {
        update(&mut model, ViewMsg::ShowView(view));
        assert!(svg(&model.depiction()).contains(&part), "{view:?}");
    }
    act(&mut model, ClusterMsg::Compare { node: 3, peer: 2 });
    act(&mut model, ClusterMsg::Compare { node: 0, peer: 2 });
    assert_eq!(stored(&model), had);
    assert!(!svg(&model.depiction()).contains(&format!(" of {had}")));
}
