//! Tests the page with clients that send requests directly to the replicas.

use super::live::workbench;
use crate::app::{ClusterMsg, Model, Msg, update};
use crate::dynamo::policy::{Knob, KnobValue};

fn coordinators(model: &Model) -> Vec<bool> {
    let ledger = crate::sim::ledger::Ledger::of(model.history.whole_trace());
    ledger.iter().map(|it| it.asked[0].client().is_some()).collect()
}

#[test]
fn setup_replays_the_story_with_clients_that_ask_and_back() {
    let mut model = workbench("story=last write wins; Alice puts 1 via A; Bob gets via C");
    assert_eq!(coordinators(&model), [false; 2]);
    for is_direct in [true, false] {
        let panel = model.setup_panel();
        let (knob, is_on, next) = *panel.switches.iter().find(|it| it.0 == Knob::Topology).unwrap();
        assert_ne!(is_on, is_direct);
        update(&mut model, Msg::from(ClusterMsg::SetKnob(knob, next)).for_setup());
        assert_eq!(coordinators(&model), [is_direct; 2]);
        let mut requests = model.history.commands().iter().filter_map(|it| it.command.request());
        assert!(requests.all(|it| it.via.is_none() == is_direct));
    }
}

#[test]
fn a_link_chooses_it_and_the_page_refuses_what_does_not_fit() {
    let mut model = workbench("coordinator=client&versioning=last-write-wins");
    assert!(model.scene().clients.iter().all(|it| it.asks_directly));
    let hints = ClusterMsg::SetKnob(Knob::HintedHandoff, KnobValue::Flag(true));
    for msg in [ClusterMsg::SetSloppy(true), hints] {
        update(&mut model, msg);
        assert!(model.history.commands().is_empty());
    }
    assert!(!model.open_shop(crate::sim::traffic::Traffic::default()));
}
