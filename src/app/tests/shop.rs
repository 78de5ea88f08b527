//! Playing the shop's traffic.

use crate::app::{
    BranchMsg, ClientMsg, ClusterMsg, FileMsg, Model, Msg, Playback, ShopMsg, TimeMsg, update,
};
use crate::scenario::{self, report};
use crate::sim::traffic::Traffic;
use crate::time::{SimDuration, SimTime};

fn open_shop() -> Model {
    let mut model = Model::new();
    update(&mut model, ShopMsg::Open(Traffic::default()));
    model
}

pub(super) fn watch(model: &mut Model, tenths: u32) {
    for _ in 0..tenths {
        update(model, TimeMsg::Frame(100_000));
    }
}

#[test]
fn traffic_plays_in_real_time_with_frames_and_with_beats() {
    let (mut smooth, mut calm) = (open_shop(), open_shop());
    watch(&mut smooth, 20);
    update(&mut calm, TimeMsg::Tick);
    update(&mut calm, TimeMsg::Tick);
    for model in [smooth, calm] {
        assert_eq!(model.time(), SimTime(2_000_000));
        assert!(model.depiction().stage.flights.is_empty());
    }
}

#[test]
fn a_named_clients_request_plays_in_slow_motion() {
    let mut model = open_shop();
    watch(&mut model, 5);
    let before = model.time();
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    watch(&mut model, 10);
    assert!(model.time().since(before).as_us() <= 10_000);
    assert!(
        model.depiction().stage.key_dot().is_some() && !model.depiction().stage.flights.is_empty()
    );
    watch(&mut model, 130);
    assert!(model.history().world().clients()[0].ended.is_some());
    assert!(
        model.depiction().stage.key_dot().is_none() && !model.depiction().stage.trips.is_empty()
    );
}

#[test]
fn playback_stops_soon_after_closing_and_undo_opens_the_shop_again() {
    let mut model = open_shop();
    watch(&mut model, 10);
    update(&mut model, ShopMsg::Close);
    watch(&mut model, 10);
    assert_eq!(model.run.playback.mode, Playback::Paused);
    update(&mut model, BranchMsg::Undo);
    assert!(model.history().world().shop().is_some_and(|shop| shop.is_open()));
}

#[test]
fn a_link_gives_the_same_numbers_in_the_page_and_in_the_report() {
    let mut model = open_shop();
    update(&mut model, ClusterMsg::SetSloppy(false));
    watch(&mut model, 7);
    update(&mut model, ClusterMsg::Crash(1));
    update(&mut model, ClusterMsg::Crash(2));
    watch(&mut model, 23);
    let mut other = Model::new();
    update(&mut other, FileMsg::OpenText(model.link()));
    assert_eq!((other.notices(), other.history().cursor()), (&[][..], model.history().cursor()));
    assert_eq!(other.depiction().strip, model.depiction().strip);

    let played = scenario::play(&scenario::parse(&model.saved_run()).expect("a saved run"));
    let printed = &serde_json::to_value(report(&played)).expect("JSON")["traffic"];
    let totals = model.history().world().shop().expect("a shop").totals();
    assert!(totals.not_saved > 10);
    let shown = [totals.visits, totals.saved, totals.not_saved].map(|it| Some(u64::from(it)));
    assert_eq!(["visits", "saved", "not_saved"].map(|name| printed[name].as_u64()), shown);
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn the_shop_closes_before_the_run_is_full() {
    let mut model = Model::new();
    model.load(model.history().restarted().within(3_000_000));
    // The traffic leaves no events, but exchanges that find differences do.
    model.commander().set_policy(|policy| policy.anti_entropy = Some(SimDuration::from_ms(200)));
    update(&mut model, ShopMsg::Open(Traffic::default()));
    let mut tenths = 0;
    while model.history().world().shop().is_some_and(|shop| shop.is_open()) && tenths < 900 {
        watch(&mut model, 1);
        tenths += 1;
    }
    assert!(tenths < 900 && !model.notices().is_empty());
}

#[test]
fn nodes_that_leave_together_are_reported_together() {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText("preset=riak&nodes=9".to_owned()));
    update(&mut model, ShopMsg::Open(Traffic::default()));
    watch(&mut model, 10);
    update(&mut model, TimeMsg::Pause);
    for node in 6..9 {
        update(&mut model, ClusterMsg::Leave(node));
    }
    update(&mut model, TimeMsg::Play);
    watch(&mut model, 50);
    assert_eq!(model.history().world().cluster().view.members.len(), 6);
    let depiction = model.depiction();
    let headline = &depiction.headline.as_ref().expect("a headline").text;
    assert!(headline.starts_with(&crate::text::log::list(&["G", "H", "I"])), "{headline}");
    let marks = &depiction.strip.as_ref().expect("a strip").marks;
    assert!(matches!(&marks[..], [only] if only.lines.concat().contains('3')), "{marks:?}");
}

#[test]
fn the_rows_before_the_shop_opened_read_the_same_after_a_reload() {
    let mut model = Model::new();
    super::live::request(&mut model, 0, crate::app::ClientMsg::Put);
    update(&mut model, ShopMsg::Open(Traffic::default()));
    let reloaded = super::live::workbench(&model.snapshot().text());
    let [before, after] = [model, reloaded].map(|it| {
        let row = &it.run().outline().step_list().rows[0];
        format!("{:?}", (&row.phrase, &row.cart))
    });
    assert!(before.contains("adds"), "{before}");
    assert_eq!(after, before);
}
