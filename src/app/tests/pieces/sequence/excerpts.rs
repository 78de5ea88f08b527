//! A lesson's Sequence view shows what its step speaks of, even on a small phone.

use super::shape;
use crate::app::tests::focus::{at_step, labels, played};
use crate::app::{ClientMsg, ClusterMsg, Model, Msg, TimeMsg, ViewMsg, update};
use crate::depiction::{End, SequenceArrow, Size};
use crate::text::page::sequence::{self as words, Incident};

const STAGES: [(i32, i32); 3] = [(3_900, 3_040), (3_600, 2_400), (9_300, 5_200)];

/// Lists the texts whose nearest lane in the Sequence view is that of `owner`.
fn written(model: &Model, owner: End) -> Vec<String> {
    let sequence = model.depiction().stage.sequence.clone().unwrap();
    let lane = |y: i32| sequence.lanes.iter().min_by_key(|it| (it.1 - y).abs()).unwrap().0;
    let own = labels(model).into_iter().filter(|it| lane(it.area.middle().y) == owner);
    own.map(|it| it.text.to_string()).collect()
}

#[test]
fn a_step_ends_with_its_requests_in_view_and_no_earlier() {
    let (alice, bob) = (End::Client(0), End::Client(1));
    let (two, three) = ("milk, eggs", "milk, eggs, jam");
    let mut wrong = Vec::new();
    // Each row has what must be in view, and then what only the answer may show.
    for (name, step, given, answer) in [
        ("one-leader", 5, (alice, two), (bob, "milk")),
        ("one-leader", 6, (alice, two), (alice, words::LOST[0])),
        ("any-node", 5, (alice, "put"), (alice, "get")),
        ("stale-read", 2, (alice, two), (bob, words::STALE)),
        ("stale-read", 3, (bob, words::STALE), (bob, two)),
        ("stale-read", 4, (alice, three), (bob, words::STALE)),
        ("stale-read", 5, (End::Node(2), three), (bob, "tea")),
        ("strong-consistency", 2, (bob, two), (bob, words::OLDER)),
        ("strong-consistency", 4, (bob, three), (bob, words::OLDER)),
        ("strong-consistency", 5, (alice, "D"), (bob, words::STALE)),
    ] {
        let has = |model: &Model, (lane, text): (End, &str)| {
            written(model, lane).iter().any(|it| it == text)
        };
        let model = at_step(name, step);
        assert!(!has(&model, answer), "{name} {step}");
        let mut model = played(model);
        for (width, height) in STAGES {
            model.resize_stage(Size { width, height });
            let stage = model.depiction().stage.clone();
            let (faults, hidden) = (shape::faults(&stage), stage.sequence.unwrap().offset_max);
            if !(has(&model, given) && has(&model, answer) && faults.is_empty() && hidden == 0) {
                wrong.push(format!("{name} {step} at {width}: {faults:?}, {hidden} hidden"));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn each_counted_message_is_an_arrow() {
    let arrows = |model: &Model| model.depiction().stage.sequence.as_ref().unwrap().arrows.len();
    let model = at_step("any-node", 3);
    assert_eq!(arrows(&model), 0);
    assert_eq!(arrows(&played(model)), 6);
}

#[test]
fn a_repair_is_named_only_once_it_is_taught() {
    let is_named = |model: &Model| {
        let note = words::incident(Incident::ReadRepair, model.history().world().names());
        let story = model.depiction().stage.sequence.as_ref().unwrap().story.clone();
        [written(model, End::Node(1)).contains(&note), story.iter().any(|it| it.1.contains(&note))]
    };
    let mut model = played(at_step("any-node", 4));
    update(&mut model, ClusterMsg::restart(0));
    update(&mut model, Msg::Client(0, ClientMsg::AskOnce(0, Box::new(ClientMsg::Get))));
    update(&mut model, TimeMsg::JumpToEnd);
    assert!(written(&model, End::Node(1)).iter().any(|it| it.contains("eggs")));
    assert_eq!(is_named(&model), [false; 2]);
    assert_eq!(is_named(&played(at_step("strong-consistency", 6))), [true; 2]);
}

#[test]
fn no_other_arrow_runs_through_a_cross() {
    for (name, step) in [("one-leader", 6), ("any-node", 4), ("strong-consistency", 4)] {
        let arrows =
            played(at_step(name, step)).depiction().stage.sequence.as_ref().unwrap().arrows.clone();
        assert!(arrows.iter().any(|it| it.is_lost), "{name}");
        for lost in arrows.iter().filter(|it| it.is_lost) {
            for SequenceArrow { tail, head, .. } in arrows.iter().filter(|it| *it != lost) {
                let is_clear = |percent: i32| {
                    let x = tail.x + (head.x - tail.x) * percent / 100 - lost.head.x;
                    let y = tail.y + (head.y - tail.y) * percent / 100 - lost.head.y;
                    x * x + y * y > 80 * 80
                };
                assert!((0..=100).all(is_clear), "{name}: {lost:?}");
            }
        }
    }
}
