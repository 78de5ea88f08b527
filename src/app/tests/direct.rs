//! Tests the page with clients that send requests directly to the replicas.

use super::live::workbench;
use crate::app::{ClusterMsg, FileMsg, Model, Msg, update};
use crate::dynamo::policy::{Knob, KnobValue};

fn coordinators(model: &Model) -> Vec<bool> {
    let ledger = crate::sim::ledger::Ledger::of(model.history().whole_trace());
    ledger.iter().map(|it| it.asked[0].client().is_some()).collect()
}

#[test]
fn setup_replays_the_story_with_clients_that_ask_and_back() {
    let mut model = workbench("story=last write wins; Alice puts 1 via A; Bob gets via C");
    assert_eq!(coordinators(&model), [false; 2]);
    for is_direct in [true, false] {
        let panel = model.run().outline().setup_panel();
        let (knob, is_on, next) = *panel.switches.iter().find(|it| it.0 == Knob::Topology).unwrap();
        assert_ne!(is_on, is_direct);
        update(&mut model, Msg::from(ClusterMsg::SetKnob(knob, next)).for_setup());
        assert_eq!(coordinators(&model), [is_direct; 2]);
        let mut requests = model.history().commands().iter().filter_map(|it| it.command.request());
        assert!(requests.all(|it| it.via.is_none() == is_direct));
    }
}

fn press_switch(model: &mut Model) {
    let panel = model.run().outline().setup_panel();
    let (knob, _, next) = *panel.switches.iter().find(|it| it.0 == Knob::Topology).unwrap();
    update(model, Msg::from(ClusterMsg::SetKnob(knob, next)).for_setup());
}

#[test]
fn switching_on_and_off_gives_the_run_from_before() {
    for rules in ["5 nodes", "5 nodes, strict", "5 nodes, hinted handoff off"] {
        for reopens in [false, true] {
            let mut model = workbench(&format!("story={rules}; Kill B and C; Alice puts 1 via A"));
            let run = |it: &Model| {
                (
                    it.history().beginning().cluster().policy.clone(),
                    it.history().whole_trace().to_vec(),
                )
            };
            let before = run(&model);
            assert_eq!(coordinators(&model), [false]);
            press_switch(&mut model);
            if reopens {
                let file = model.saved_run();
                model = Model::new();
                update(&mut model, FileMsg::OpenFile(file.as_str().into()));
            }
            assert!(run(&model).0.clients_ask_replicas());
            press_switch(&mut model);
            assert_eq!(run(&model), before, "{rules}, reopened: {reopens}");
        }
    }
}

#[test]
fn a_link_chooses_it_and_the_page_refuses_what_does_not_fit() {
    let mut model = workbench("coordinator=client&versioning=last-write-wins");
    assert!(model.depiction().clients.iter().all(|it| it.asks_directly));
    let hints = ClusterMsg::SetKnob(Knob::HintedHandoff, KnobValue::Flag(true));
    for msg in [ClusterMsg::SetSloppy(true), hints] {
        update(&mut model, msg);
        assert!(model.history().commands().is_empty());
    }
    assert!(!model.commander().open_shop(crate::sim::traffic::Traffic::default()));
}
