//! Letting idle time pass on the page.

use crate::app::{ClientMsg, ClusterMsg, FileMsg, Model, Msg, Playback, TimeMsg, update};
use crate::tests::it::wording::count_lines;
use crate::text::log;
use crate::time::{SimDuration, SimTime};

const MINUTE: SimDuration = SimDuration::from_s(60);
const HOUR: SimDuration = SimDuration::from_s(3_600);

/// Starts a wait and plays frames until it ends.
fn wait(model: &mut Model, length: SimDuration) {
    update(model, TimeMsg::LetPass(length));
    while model.is_moving() {
        update(model, TimeMsg::Frame(16_667));
    }
}

#[test]
fn an_action_after_an_idle_hour_happens_at_the_new_time() {
    let mut model = Model::new();
    wait(&mut model, HOUR);
    assert_eq!(model.position().now, SimTime::ZERO + HOUR);
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    assert!(model.saved_run().contains(r#""at":"1h""#), "{}", model.saved_run());
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn the_hint_window_can_be_waited_for() {
    let mut model = Model::new();
    update(&mut model, FileMsg::ChoosePreset("cassandra"));
    let replica = model.depiction().stage.nodes.iter().position(|node| node.replica == Some(1));
    let replica = u16::try_from(replica.expect("the key has replicas")).expect("few nodes");
    wait(&mut model, MINUTE);
    update(&mut model, ClusterMsg::Crash(replica));
    wait(&mut model, MINUTE);
    let (kept, refused) = (log::hint_kept("*", "*", "*"), log::hint_refused("*", "*", "*"));
    let tells = |model: &Model, what: &str| count_lines(&model.depiction().account, what) > 0;
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    wait(&mut model, HOUR);
    assert!(tells(&model, &kept) && !tells(&model, &refused));
    for _ in 0..3 {
        wait(&mut model, HOUR);
    }
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    wait(&mut model, MINUTE);
    assert!(tells(&model, &refused), "three hours are over");
}

#[test]
fn a_wait_can_be_interrupted() {
    let mut model = Model::new();
    update(&mut model, FileMsg::ChoosePreset("cassandra"));
    update(&mut model, TimeMsg::LetPass(HOUR));
    update(&mut model, TimeMsg::Frame(16_667));
    assert_ne!(model.position().playback, Playback::Paused);
    update(&mut model, TimeMsg::TogglePlay);
    let now = model.position().now;
    update(&mut model, TimeMsg::Frame(16_667));
    assert_eq!(model.position().now, now);
    assert!(now < SimTime::ZERO + HOUR);
}
