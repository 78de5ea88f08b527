//! Plays every demo with other quorums and with each node dead.

use super::super::lecture::{after_cues, demo_named, open};
use super::Claims;
use crate::app::examples::LECTURE;
use crate::app::lectures::state::{DemoState, Slot};
use crate::app::{ClusterMsg, Model, TimeMsg, update};
use crate::depiction::{NodeStatus, StageView};
use crate::dynamo::policy::QuorumCount;
use crate::dynamo::quorum::level::Level;
use crate::link::{Opens, PageLink};
use crate::scenario;
use crate::sim::ledger::Ledger;
use crate::sim::random::{Stream, StreamPurpose};
use crate::sim::story::Blocker;

/// Plays the first `cues` cues of a lecture scene, applies `changes`, and plays on to the end. A cue is the part that one
/// press plays.
fn varied(
    number: usize,
    cues: usize,
    changes: &[ClusterMsg],
    mut at_stop: impl FnMut(&Model),
) -> Model {
    // The forks need a client to try requests with.
    let (mut model, mut file) =
        (Model::new(), scenario::fields_of(LECTURE[number].example.text).expect("a file"));
    file.clients.get_or_insert_with(|| vec!["Alice".to_owned()]);
    model.open_scenario(
        &scenario::written_for_people(&file),
        &PageLink::to(Opens::Nothing),
        Slot::of_demo(number).map(Into::into),
    );
    (0..2 * cues).for_each(|_| drop(update(&mut model, TimeMsg::Cue)));
    changes.iter().for_each(|change| drop(update(&mut model, change.clone())));
    for _ in 0..=2 * LECTURE[number].labels.len() {
        if model.demo_panel().expect("a demo").state == DemoState::Over {
            return model;
        }
        update(&mut model, TimeMsg::Cue);
        if !model.is_moving() {
            at_stop(&model);
        }
    }
    panic!("demo {number} doesn't end after {changes:?}")
}

fn changes_of(model: &Model) -> Vec<Vec<ClusterMsg>> {
    let world = model.history().world();
    let mut levels = Vec::from_iter((1..=world.cluster().policy.quorum.n).map(Level::Count));
    if world.several_centers().is_some() {
        levels = vec![
            Level::Count(1),
            Level::LocalOne,
            Level::LocalQuorum,
            Level::Quorum,
            Level::EachQuorum,
            Level::All,
        ];
    }
    let set = |r, w| {
        vec![
            ClusterMsg::SetCount(QuorumCount::R, Some(r)),
            ClusterMsg::SetCount(QuorumCount::W, Some(w)),
        ]
    };
    let quorums = levels.iter().flat_map(|r| levels.iter().map(|w| set(*r, *w)));
    quorums
        .chain(world.hosts().iter().map(|host| vec![ClusterMsg::Crash(host.node.id().0)]))
        .collect()
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn every_demo_plays_to_its_end_with_any_quorum_or_dead_node() {
    let (mut claims, mut dice) = (Claims::default(), Stream::new(0, StreamPurpose::Practice));
    for (number, demo) in LECTURE.iter().enumerate() {
        let original = after_cues(number, 0);
        for (turn, changes) in changes_of(&original).iter().enumerate() {
            // Every other change is made at the end, as a class would ask for it.
            let cues = turn % 2 * demo.labels.len();
            claims.place = format!("{} after {cues} cues: {changes:?}", demo.example.name);
            let model = varied(number, cues, changes, |model| {
                assert!(model.way_back().is_none() || model.occasion().after_cue.is_none());
                claims.headline(model);
                match model.page_view() {
                    StageView::Keys => claims.keys(model, &mut dice),
                    StageView::Ring => claims.ring(model),
                    StageView::Quorum => claims.quorum(model),
                    _ => {}
                }
                claims.words(model);
            });
            let (place, played) = (&claims.place, model.run.mode.demo().expect("a demo"));
            // The demo's own quorum makes no what-if.
            let varied = played.varied.as_ref();
            let deviations = varied.map_or(&[][..], |it| &it.deviations);
            let skipped = deviations
                .iter()
                .filter(|it| !matches!(it.blocker, Blocker::Rerouted { .. }))
                .count();
            assert_eq!(
                model.history().done().len() + skipped,
                original.history().commands().len()
                    + varied.map_or(0, |it| it.story.what_ifs().count()),
                "{place}"
            );
            assert_eq!(
                model.demo_panel().expect("a demo").remarks
                    == Vec::from_iter(played.contrast.clone()),
                deviations.is_empty(),
                "{place}"
            );
            // A demo about an unfinished put ends before its reply.
            let (varied, written) = (model.history().world(), original.history().edge_world());
            let mut clients = varied.clients().iter().zip(written.clients());
            assert!(clients.all(|(it, own)| it.pending.len() <= own.pending.len()), "{place}");
            assert!(scenario::parse(&model.saved_run()).is_ok(), "{place}");
        }
    }
    assert!(claims.false_ones.is_empty(), "{}", claims.false_ones.join("\n"));
}

#[test]
fn overlapping_quorums_cure_the_stale_read_and_back_restores_it() {
    let number = demo_named("stale-read");
    for (cues, r, w) in [(0, 3, 1), (1, 3, 1), (0, 1, 3), (1, 2, 2)] {
        let mut model = varied(number, cues, &[ClusterMsg::SetQuorum { n: 3, r, w }], |_| ());
        let read = Ledger::of(model.history().trace())
            .iter()
            .last()
            .and_then(|it| it.record.clone())
            .expect("a reply");
        assert_eq!(
            Vec::from_iter(read.values().map(ToString::to_string)),
            ["[milk, eggs]"],
            "R = {r}"
        );
        let link = model.way_back().expect("a way back").link();
        open(&mut model, link);
        let original = after_cues(number, cues);
        assert_eq!(
            (model.saved_run(), model.demo_panel()),
            (original.saved_run(), original.demo_panel())
        );
    }
}

#[test]
fn a_stepper_pressed_twice_makes_one_change() {
    let presses = [2, 3].map(|r| ClusterMsg::SetQuorum { n: 3, r, w: 1 });
    let played = |changes| varied(demo_named("stale-read"), 0, changes, |_| ()).saved_run();
    assert_eq!(played(&presses), played(&presses[1..]));
}

#[test]
fn a_copy_that_came_after_a_reply_is_not_shown_as_that_reply() {
    let status = |changes: &[ClusterMsg]| {
        varied(demo_named("partition"), 0, changes, |_| ()).depiction().stage.nodes[1]
            .status
            .clone()
    };
    assert_eq!(status(&[]), Some(NodeStatus::Answered("Alice".into())));
    assert_eq!(status(&[ClusterMsg::SetSloppy(false)]), Some(NodeStatus::UpdatedSince));
}

#[test]
fn a_dead_node_is_not_promoted() {
    let model = varied(demo_named("failover"), 0, &[ClusterMsg::Crash(1)], |_| ());
    assert!(
        model
            .run
            .mode
            .demo()
            .and_then(|it| it.varied.as_ref())
            .expect("a what-if")
            .deviations
            .iter()
            .any(|it| matches!(it.blocker, Blocker::NotRunning(node) if node.0 == 1))
    );
}
