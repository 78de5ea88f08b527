//! Random kills under the shop's traffic.

use super::live::{headline, workbench};
use super::shop::watch;
use crate::app::{BranchMsg, Model, Msg, ShopMsg, Speed, TimeMsg, WaitMsg, update};
use crate::effort;
use crate::sim::command::Command;
use crate::sim::traffic::{Fate, Traffic};
use crate::sim::world::Health;
use crate::time::SimDuration;

fn with_kills(link: &str) -> Model {
    let mut model = workbench(link);
    update(&mut model, TimeMsg::SetSpeed(Speed::COMMON));
    update(&mut model, ShopMsg::Open(Traffic::default()));
    update(&mut model, ShopMsg::RandomKills(true));
    model
}

fn down(model: &Model) -> usize {
    model.history().world().hosts().iter().filter(|it| it.health == Health::Down).count()
}

fn failed_visits(model: &Model) -> u32 {
    let shop = model.history().world().shop().expect("a shop");
    shop.seconds().iter().map(|it| it.totals.not_saved).sum()
}

#[test]
fn kills_keep_to_n_nodes_and_their_link_replays_them() {
    let (mut model, mut most) = (with_kills("workbench"), 0);
    let seconds = effort::small_or(25, 600);
    for _ in 0..seconds {
        watch(&mut model, 10);
        most = most.max(down(&model));
    }
    assert_eq!(most, 3);
    assert!(model.history().commands().len() > seconds / 6 && model.run.selection.has_random_kills);
    update(&mut model, TimeMsg::Pause);
    let opened = workbench(&model.link());
    assert_eq!(opened.time(), model.time());
    assert_eq!(opened.history().fingerprint(), model.history().fingerprint());
}

#[test]
fn kills_depend_on_the_seed_and_not_on_the_frames() {
    let commands = |link, frame_us| {
        let mut model = with_kills(link);
        while model.time().as_us() < 11_500_000 {
            update(&mut model, TimeMsg::Frame(frame_us));
        }
        model.history().commands().to_vec()
    };
    assert_eq!(commands("seed=1", 100_000), commands("seed=1", 16_667));
    assert_ne!(commands("seed=1", 100_000), commands("seed=2", 100_000));
}

#[test]
fn three_presses_lead_to_visits_that_fail() {
    let mut model = with_kills("workbench");
    watch(&mut model, 150);
    assert!(headline(&model).contains("sloppy"), "{}", headline(&model));
    let before = failed_visits(&model);
    let offer = model.cure_offer().expect("an offer");
    offer.messages.into_iter().for_each(|msg| drop(update(&mut model, msg)));
    watch(&mut model, 150);
    assert!(failed_visits(&model) > 20 + 5 * before, "{before}, {}", failed_visits(&model));
}

#[test]
fn the_hub_and_the_strip_count_the_same_seconds() {
    let mut model = with_kills("sloppy=off");
    watch(&mut model, 20);
    for _ in 0..40 {
        watch(&mut model, 4);
        let depiction = model.depiction();
        let figures = depiction.strip.as_ref().and_then(|it| it.figures.clone()).expect("figures");
        let saved = figures.counts.iter().find(|it| it.fate == Fate::Saved).expect("a figure");
        assert_eq!(depiction.stage.middle[0].text, saved.text);
    }
}

#[test]
fn a_single_leader_is_spared() {
    let mut model = with_kills("preset=mysql&nodes=3");
    watch(&mut model, 200);
    let kills = model.history().commands().iter().filter_map(|it| match &*it.command {
        Command::Kill(nodes) => Some(nodes[0]),
        _ => None,
    });
    let (world, kills) = (model.history().beginning(), Vec::from_iter(kills));
    assert!(kills.len() > 1 && kills.iter().all(|it| !world.node(*it).expect("a node").leads()));
}

#[test]
fn no_kill_comes_in_the_past_in_a_wait_or_after_the_shop_has_closed() {
    let mut model = with_kills("workbench");
    update(&mut model, Msg::Wait(WaitMsg(SimDuration::from_s(10))));
    while model.time().as_us() < 10_000_000 {
        assert_eq!(model.history().commands().len(), 2);
        watch(&mut model, 1);
    }
    let (edge, commands) = (model.history().edge(), model.history().commands().len());
    update(&mut model, TimeMsg::JumpToStart);
    update(&mut model, TimeMsg::Play);
    watch(&mut model, 60);
    assert_eq!((model.history().edge(), model.history().commands().len()), (edge, commands));
    update(&mut model, TimeMsg::JumpToEnd);
    update(&mut model, ShopMsg::Close);
    assert!(!model.run.selection.has_random_kills);
}

#[test]
fn undo_unlocks_the_steps() {
    let mut model = with_kills("workbench");
    watch(&mut model, 5);
    assert!(!model.run.editing().can_edit());
    update(&mut model, BranchMsg::Undo);
    assert!(model.run.editing().can_edit() && !model.run.selection.has_random_kills);
}
