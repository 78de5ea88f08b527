//! Each of the lecture scenes demonstrates its point and pauses while the result is visible.

use crate::app::examples::LECTURE;
use crate::app::{BranchMsg, ClientMsg, ClusterMsg, FileMsg, Model, Msg, TimeMsg, update};
use crate::depiction::CardTone::{self, Bad, Idle, Warning};
use crate::effort;
use crate::scenario;
use crate::tests::it::stage_boxes::faults;

/// The expected tone of the headline after each cue, for each scene of the lecture.
const TONES: [&[CardTone]; LECTURE.len()] = [
    &[Idle],
    &[Warning],
    &[Bad],
    &[Warning, Idle],
    &[Bad],
    &[Bad, Idle],
    &[Idle],
    &[Idle, Warning],
    &[Idle, Warning],
    &[Idle, Idle],
    &[Idle, Idle],
    &[Idle, Idle],
    &[Bad, Warning],
    &[Idle, Idle],
    &[Warning, Idle],
    &[Warning],
    &[Warning, Idle],
    &[Idle, Bad],
    &[Idle, Idle],
];
const FRAME: TimeMsg = TimeMsg::Frame(100_000);

fn open(model: &mut Model, number: usize) {
    update(model, FileMsg::OpenText(format!("example={}", LECTURE[number].example.name)));
}

#[test]
fn every_file_meets_its_expectations() {
    for scene in LECTURE {
        let file = scenario::parse(scene.example.text).expect("a scenario");
        assert_eq!(file.title(), scene.example.title);
        let played = scenario::play(&file);
        assert!(played.held(), "{}", scene.example.name);
    }
}

#[test]
fn each_cue_ends_on_its_point_whether_it_is_played_stepped_or_skipped() {
    for (number, tones) in effort::thinned(TONES.into_iter().enumerate(), 40) {
        let ends = [FRAME, TimeMsg::Tick, TimeMsg::Cue].map(|onward| {
            let mut model = Model::new();
            open(&mut model, number);
            assert!(
                model.run().cues().lecture().expect("a scene").watch.is_some()
                    && !model.is_moving()
            );
            for tone in tones {
                update(&mut model, TimeMsg::Cue);
                // At most 30 seconds of frames, as for a lesson's step.
                for _ in 0..300 {
                    if model.is_moving() {
                        update(&mut model, onward);
                    }
                }
                assert!(!model.is_moving(), "scene {number}");
                let depiction = model.depiction();
                assert_eq!(
                    depiction.headline.as_ref().map(|one| one.tone),
                    Some(*tone),
                    "scene {number}: {:?}",
                    depiction.headline
                );
                assert_eq!(faults(&depiction.stage), [""; 0]);
            }
            assert!(model.run().cues().lecture().expect("a scene").is_over);
            (model.position().now, model.saved_run(), model.drafts().to_vec())
        });
        assert!(ends.iter().all(|end| *end == ends[0]), "scene {number}: {ends:?}");
    }
}

#[test]
fn a_changed_scene_offers_no_cue() {
    let mut model = Model::new();
    open(&mut model, 0);
    update(&mut model, ClusterMsg::Crash(0));
    let card = model.run().cues().lecture().expect("a scene");
    assert_eq!((card.cue, card.watch, card.is_over), (None, None, false));
}

#[test]
fn undo_brings_back_the_users_run_after_any_number_of_scenes() {
    let mut model = Model::new();
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    let own = model.saved_run();
    (0..LECTURE.len()).for_each(|number| open(&mut model, number));
    update(&mut model, BranchMsg::Undo);
    assert_eq!((model.saved_run(), model.run().cues().lecture()), (own, None));
}

#[test]
fn a_problem_stays_in_the_headline_until_somebody_acts() {
    let mut model = Model::new();
    open(&mut model, 1);
    update(&mut model, TimeMsg::JumpToEnd);
    let stale = model.depiction().headline.clone().expect("a headline");
    update(&mut model, TimeMsg::JumpToEnd);
    assert_ne!(model.depiction().account.last().expect("a line").text, stale.text);
    assert_eq!(model.depiction().headline, Some(stale));
    update(&mut model, Msg::Client(1, ClientMsg::Get));
    assert_eq!(model.depiction().headline.as_ref().map(|one| one.tone), Some(Idle));
}

#[test]
fn acting_where_a_scene_stopped_starts_playback() {
    let put = || Msg::Client(0, ClientMsg::Put);
    let acts = [
        vec![put()],
        vec![Msg::Client(1, ClientMsg::Get)],
        vec![ClusterMsg::Crash(1).into(), put()],
    ];
    let kill_a_live_node = vec![ClusterMsg::Crash(0).into()];
    for (number, tones) in effort::thinned(TONES.into_iter().enumerate(), 40) {
        for (cues, act) in
            (0..=tones.len()).flat_map(|cues| acts.iter().map(move |act| (cues, act)))
        {
            let mut model = Model::new();
            open(&mut model, number);
            // A scene without clients has only its nodes to act on.
            let act = if model.drafts().is_empty() { &kill_a_live_node } else { act };
            for _ in 0..2 * cues {
                update(&mut model, TimeMsg::Cue);
            }
            act.iter().for_each(|msg| drop(update(&mut model, msg.clone())));
            assert!(model.is_moving(), "scene {number} after {cues} cues: {act:?}");
        }
    }
}

#[test]
fn a_scene_that_the_user_paused_stays_paused() {
    let mut model = Model::new();
    open(&mut model, 0);
    for msg in [TimeMsg::Cue, TimeMsg::Tick, TimeMsg::Tick, TimeMsg::Pause] {
        update(&mut model, msg);
    }
    update(&mut model, Msg::Client(1, ClientMsg::Get));
    assert!(!model.is_moving());
}
