//! The network panel: presets, latency, loss and invalid input.

use crate::app::{ClientMsg, ClusterMsg, FileMsg, LinkDraft, Model, Msg, TimeMsg, update};
use crate::depiction::{Chance, End, LinkChange, NetworkPanel, Route};
use crate::scenario;
use crate::sim::latency::LatencyKind;
use crate::sim::network_preset::NetworkPreset;
use crate::sim::setup::Probability;
use crate::tests::snapshot;
use crate::text::log;
use crate::time::SimDuration;

fn panel(model: &Model) -> NetworkPanel {
    NetworkPanel::clone(&model.depiction().network)
}

fn type_latency(model: &mut Model, place: usize, text: &str) {
    let text = text.to_owned();
    update(model, ClusterMsg::TypeLatency { route: Route::Nodes, place, text });
}

fn bounds(model: &Model) -> Vec<u64> {
    panel(model).routes[0].bounds.iter().map(|bound| bound.as_us()).collect()
}

fn last_notice(model: &Model) -> String {
    model.notices().last().map(|notice| notice.text.to_string()).unwrap_or_default()
}

/// Asserts that saving the run and opening it again gives the same network settings and the same log.
fn plays_again(model: &Model) {
    let saved = scenario::parse(&model.saved_run()).expect("a saved run is a scenario");
    let again = scenario::play(&saved).history;
    assert_eq!(again.edge_world().network(), Some(&network_of(model)));
    let mut opened = Model::new();
    update(&mut opened, FileMsg::OpenText(format!("run={}", model.saved_run())));
    update(&mut opened, TimeMsg::JumpToEnd);
    let lines = |model: &Model| -> Vec<String> {
        model.depiction().account.iter().map(|line| line.text.to_string()).collect()
    };
    assert_eq!(lines(&opened), lines(model));
}

fn network_of(model: &Model) -> crate::sim::setup::Network {
    let saved = scenario::parse(&model.saved_run()).expect("a saved run is a scenario");
    let history = scenario::play(&saved).history;
    history.edge_world().network().expect("it travels by itself").clone()
}

#[test]
fn a_network_preset_takes_effect_immediately() {
    for weather in NetworkPreset::ALL {
        let mut model = Model::new();
        assert_eq!(panel(&model).weather, Some(NetworkPreset::Calm));
        update(&mut model, ClusterMsg::ChooseWeather(weather));
        assert_eq!(panel(&model).weather, Some(weather));
        update(&mut model, Msg::Client(0, ClientMsg::Put));
        update(&mut model, TimeMsg::JumpToEnd);
        update(&mut model, TimeMsg::JumpToEnd);
        assert_eq!(network_of(&model), weather.network());
        plays_again(&model);
    }
}

#[test]
fn changing_the_distribution_keeps_the_minimum_and_the_mean() {
    let mut model = Model::new();
    for (kind, expected) in [
        (LatencyKind::Exponential, vec![5_000, 10_000]),
        (LatencyKind::Uniform, vec![5_000, 15_000]),
        (LatencyKind::Fixed, vec![10_000]),
    ] {
        update(&mut model, ClusterMsg::ChooseLaw(Route::Nodes, kind));
        assert_eq!(bounds(&model), expected, "{kind:?}");
        assert_eq!(panel(&model).routes[1].law, LatencyKind::Uniform, "clients keep theirs");
    }
    assert_eq!(panel(&model).weather, None);
    plays_again(&model);
}

#[test]
fn typed_input_is_applied_or_rejected_with_a_message() {
    let mut model = Model::new();
    type_latency(&mut model, 1, "0.4 s");
    assert_eq!(bounds(&model), [5_000, 400_000]);
    type_latency(&mut model, 0, "1 s");
    assert_eq!(last_notice(&model), log::bounds_crossed("1 s"));
    for text in ["soon", "-5 ms", "9999999 d", ""] {
        type_latency(&mut model, 0, text);
        assert_eq!(last_notice(&model), log::no_delay(text));
    }
    assert_eq!(bounds(&model), [5_000, 400_000]);
    let share = |of, out_of| Probability { of, out_of };
    for (text, expected) in [
        ("2", share(20, 1_000)),
        ("2.5 %", share(25, 1_000)),
        ("0,25%", share(25, 10_000)),
        ("1/3", share(1, 3)),
        ("100 %", share(1_000, 1_000)),
    ] {
        update(&mut model, ClusterMsg::TypeShare(Chance::Loss, text.to_owned()));
        assert_eq!(panel(&model).chances[0], (Chance::Loss, expected), "{text}");
    }
    for text in ["101 %", "many", "3/2", "", "1.234 %"] {
        update(&mut model, ClusterMsg::TypeShare(Chance::Duplicate, text.to_owned()));
        assert_eq!(last_notice(&model), log::no_share(text));
    }
    assert_eq!(panel(&model).chances[1], (Chance::Duplicate, Probability::NONE));
    plays_again(&model);
}

#[test]
fn a_change_of_the_network_is_taken_back_with_its_step() {
    let mut model = Model::new();
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    update(&mut model, TimeMsg::JumpToEnd);
    update(&mut model, TimeMsg::JumpToEnd);
    update(&mut model, ClusterMsg::ChooseWeather(NetworkPreset::Storm));
    assert_eq!(panel(&model).weather, Some(NetworkPreset::Storm));
    update(&mut model, TimeMsg::StepBack);
    assert_eq!(panel(&model).weather, Some(NetworkPreset::Calm));
}

#[test]
fn a_manual_network_has_no_settings() {
    let mut model = Model::new();
    let run = r#"run={"version": 1, "network": "manual", "script": []}"#;
    update(&mut model, FileMsg::OpenText(run.to_owned()));
    assert_eq!(panel(&model), NetworkPanel::default());
    let before = model.saved_run();
    update(&mut model, ClusterMsg::ChooseWeather(NetworkPreset::Storm));
    assert_eq!(model.saved_run(), before);
}

#[test]
fn a_latency_table_can_be_replaced_by_a_simple_distribution() {
    let mut model = Model::new();
    let run = r#"run={"version": 1, "network": {"latency": {"table": [["10ms", 3], ["30ms", 1]]}}, "script": []}"#;
    update(&mut model, FileMsg::OpenText(run.to_owned()));
    assert_eq!(panel(&model).routes[0].law, LatencyKind::Table);
    assert_eq!(panel(&model).routes[0].laws.len(), 4);
    update(&mut model, ClusterMsg::ChooseLaw(Route::Nodes, LatencyKind::Fixed));
    assert_eq!(panel(&model).routes[0].bounds, [SimDuration::from_ms(15)]);
    assert_eq!(panel(&model).routes[0].laws.len(), 3);
}

fn change_link(model: &mut Model, change: LinkChange, text: &str) {
    let (from, to, text) = (End::Node(0), End::Node(1), text.to_owned());
    update(model, ClusterMsg::ChangeLink { from, to, change, text });
}

fn links(model: &Model) -> Vec<String> {
    let row = |row: &crate::depiction::LinkRow| {
        format!("{} {}: {}", row.from.name, row.to.name, row.effects.join("; "))
    };
    panel(model).links.iter().map(row).collect()
}

/// Checks that `change` is the only effect on the link from A to B.
fn hold_link(model: &Model, change: LinkChange, amount: &str) {
    let rows = panel(model).links;
    assert!(rows.len() == 1 && rows[0].effects.len() == 1, "{rows:?}");
    let id = format!("network: a link with {change:?} {amount}");
    snapshot::sentence(id.trim_end(), &links(model)[0], &["A B: ", amount]);
}

#[test]
fn one_link_is_made_slow_lossy_or_silent_and_cleared() {
    for (change, text, amount) in [
        (LinkChange::Hold, "", ""),
        (LinkChange::Drop, "", ""),
        (LinkChange::Delay, "40 ms", "40 ms"),
        (LinkChange::Latency, "0.2 s", "200 ms"),
        (LinkChange::Loss, "20 %", "20 %"),
        (LinkChange::Duplicate, "1/3", "1/3"),
    ] {
        let mut model = Model::new();
        change_link(&mut model, change, text);
        hold_link(&model, change, amount);
        let before = model.saved_run();
        change_link(&mut model, change, text);
        assert_eq!(model.saved_run(), before, "nothing to change");
        update(&mut model, Msg::Client(0, ClientMsg::Put));
        update(&mut model, TimeMsg::JumpToEnd);
        plays_again(&model);
        update(&mut model, ClusterMsg::clear_link(End::Node(0), End::Node(1)));
        assert_eq!(links(&model), [""; 0]);
    }
}

/// Checks that a new rule for a link replaces the earlier ones, which could otherwise mask it.
#[test]
fn the_latest_link_rule_wins() {
    let mut model = Model::new();
    for (change, text) in [
        (LinkChange::Latency, "10 ms"),
        (LinkChange::Latency, "20 ms"),
        (LinkChange::Latency, "10 ms"),
        (LinkChange::Delay, "100 ms"),
        (LinkChange::Drop, ""),
        (LinkChange::Hold, ""),
    ] {
        change_link(&mut model, change, text);
        hold_link(&model, change, text);
    }
    plays_again(&model);
}

#[test]
fn invalid_link_rules_are_rejected_with_a_message() {
    let mut model = Model::new();
    change_link(&mut model, LinkChange::Delay, "a while");
    assert_eq!(last_notice(&model), log::no_delay("a while"));
    change_link(&mut model, LinkChange::Loss, "most");
    assert_eq!(last_notice(&model), log::no_share("most"));
    assert_eq!(links(&model), [""; 0]);
    let ends = panel(&model).ends;
    let place = |end: End| ends.iter().position(|one| one.end == end).expect("an end");
    let (alice, bob) = (place(End::Client(0)), place(End::Client(1)));
    let form = LinkDraft::default();
    assert!(form.msg(&ends).is_some(), "from the first node to the second");
    assert_eq!(form.from(alice).to(bob).msg(&ends), None, "clients don't talk to each other");
    assert_eq!(form.to(0).msg(&ends), None, "a link needs two different ends");
    let saved = model.saved_run();
    let (from, to, text) = (End::Client(0), End::Client(1), String::new());
    update(&mut model, ClusterMsg::ChangeLink { from, to, change: LinkChange::Drop, text });
    assert_eq!(model.saved_run(), saved);
}

#[test]
fn the_form_brings_an_example_of_what_is_needed() {
    let form = LinkDraft::default();
    assert_eq!(form.text, "");
    let slow = form.change(LinkChange::Delay);
    assert_eq!(slow.text, "100 ms");
    let typed = slow.text("7 ms".to_owned());
    assert_eq!(typed.change(LinkChange::Latency).text, "7 ms", "still a length of time");
    assert_eq!(typed.change(LinkChange::Loss).text, "20 %");
}
