//! Drives the workbench as a lecturer does: one action, then playback until it rests.

use super::lecture::open;
use crate::app::{ClientMsg, Model, Msg, Speed, TimeMsg, update};
use crate::dynamo::message::Outcome;
use proptest::prelude::Rng;
use proptest::test_runner::{RngAlgorithm, TestRng};
use std::rc::Rc;

pub(super) const ALICE: u16 = 0;
pub(super) const BOB: u16 = 1;

pub(super) fn workbench(link: &str) -> Model {
    let mut model = Model::new();
    open(&mut model, link.to_owned());
    assert_eq!(model.notices(), [], "{link}");
    update(&mut model, TimeMsg::SetSpeed(Speed(u8::MAX)));
    model
}

/// Sends a message, and plays until playback stops by itself.
pub(super) fn click(model: &mut Model, msg: impl Into<Msg>) {
    update(model, msg);
    for _ in 0..10_000 {
        if !model.is_moving() {
            return;
        }
        update(model, TimeMsg::Frame(100_000));
    }
    panic!("playback never rests: {}", model.saved_run());
}

pub(super) fn request(model: &mut Model, client: u16, msg: ClientMsg) -> Outcome {
    click(model, Msg::Client(client, msg));
    let client = &model.history().world().clients()[usize::from(client)];
    assert!(client.pending.is_empty(), "playback rests during a request");
    client.ended.expect("a request").outcome
}

/// Returns the replicas of Alice's key.
pub(super) fn replicas(model: &Model) -> Vec<u16> {
    let world = model.history().world();
    let key = world.names().key_or_unused(&model.drafts()[0].key);
    let cluster = world.cluster();
    cluster.view.ring.primaries(key, cluster.policy.quorum.n).iter().map(|node| node.0).collect()
}

pub(super) fn last_notice(model: &Model) -> Option<&str> {
    model.notices().last().map(|notice| &*notice.text)
}

/// Returns a source of random choices that is the same for each `seed`.
pub(super) fn dice(seed: u8) -> TestRng {
    TestRng::from_seed(RngAlgorithm::ChaCha, &[seed; 32])
}

pub(super) fn pick<T: Clone>(dice: &mut TestRng, all: &[T]) -> T {
    all[dice.next_u32() as usize % all.len()].clone()
}

pub(super) fn headline(model: &Model) -> Rc<str> {
    Rc::clone(&model.depiction().headline.as_ref().expect("a headline").text)
}
