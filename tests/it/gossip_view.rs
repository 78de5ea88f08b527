//! The Gossip view in the page: its counts, its pace and its switches. `projection/news/tests.rs` checks what
//! it reads from the run.

use crate::app::{ClusterMsg, LessonMsg, Model, TimeMsg, ViewMsg, update};
use crate::depiction::{FlightShape, Hue, Point, Size, StageAction, StageNeeds, StageView};
use crate::dynamo::policy::PRESETS;
use crate::projection::{self, Selection, View};
use crate::scenario;
use crate::tests::it::app_lessons::{onward, open};
use crate::tests::it::stage_boxes::{STAGES, faults, stages, texts};
use crate::tests::it::stage_data::is_inside;
use crate::time::SimTime;

const FRAME_US: u64 = 50_000;

fn opened(link: &str) -> Model {
    let mut model = Model::new();
    open(&mut model, link);
    update(&mut model, ViewMsg::ShowView(StageView::Gossip));
    model
}

/// Finds the label on the stage that begins like "3 of 8", and returns its two numbers.
fn count(model: &Model) -> Option<(usize, usize)> {
    let drawing = model.depiction().stage.drawing.clone();
    drawing.below.iter().flat_map(|shape| texts(&shape.marks)).find_map(|label| {
        let (part, rest) = label.text.split_once(" of ")?;
        Some((part.parse().ok()?, rest.split(' ').next()?.parse().ok()?))
    })
}

/// Plays until the page stops by itself, and returns the real time in seconds.
fn watch(model: &mut Model, mut look: impl FnMut(&Model)) -> u64 {
    let mut us = 0;
    while model.is_moving() {
        update(model, TimeMsg::Frame(FRAME_US));
        look(model);
        us += FRAME_US;
        assert!(us < 60_000_000, "it plays on and on");
    }
    us / 1_000_000
}

#[test]
fn the_switch_makes_a_join_spread_in_rounds_that_can_be_followed() {
    let mut model = opened("nodes=8&gossip=1s");
    let buttons = model.depiction().stage.drawing.buttons.clone();
    for button in &buttons {
        if let StageAction::SetKnob(knob, value) = button.action {
            update(&mut model, ClusterMsg::SetKnob(knob, value));
        }
    }
    let pressed = model.depiction().stage.drawing.buttons.clone();
    assert_eq!(Vec::from_iter(pressed.iter().filter_map(|it| it.is_pressed)), [true; 2]);
    update(&mut model, ClusterMsg::AddNode);
    assert_eq!(count(&model), Some((1, 9)));
    let mut spreading_us = 0;
    watch(&mut model, |model| spreading_us += FRAME_US * u64::from(count(model) != Some((9, 9))));
    assert_eq!(count(&model), Some((9, 9)));
    assert!((2_000_000..15_000_000).contains(&spreading_us), "{spreading_us}");
}

#[test]
fn a_crash_plays_until_every_detector_has_decided() {
    for preset in ["cassandra", "riak"] {
        let mut model = opened(&format!("preset={preset}&nodes=5"));
        update(&mut model, ClusterMsg::Crash(1));
        let seconds = watch(&mut model, |model| {
            let suspecting = model.depiction().stage.nodes[1].suspected_by.len();
            assert_eq!(count(model), Some((suspecting, 4)), "{preset}");
        });
        assert_eq!(count(&model), Some((4, 4)), "{preset}");
        assert!((5..30).contains(&seconds), "{preset}: {seconds} s");
    }
}

#[test]
fn every_preset_shows_its_count_on_every_stage() {
    for (preset, &(size, is_large, needs)) in
        PRESETS.iter().flat_map(|preset| STAGES.iter().map(|stage| (preset.name, stage)))
    {
        let mut model = opened(&format!("preset={preset}&nodes=6"));
        update(&mut model, ViewMsg::FitStage(size, needs));
        update(&mut model, ViewMsg::Enlarge(is_large));
        assert_eq!(count(&model), None);
        update(&mut model, ClusterMsg::AddNode);
        update(&mut model, TimeMsg::JumpToEnd);
        assert_eq!(count(&model), Some((7, 7)), "{preset} on {size:?}");
        update(&mut model, ClusterMsg::Crash(1));
        assert_eq!(count(&model), Some((0, 6)), "{preset} on {size:?}");
    }
}

#[test]
fn an_open_question_hides_how_nodes_decide() {
    let mut model = Model::new();
    open(&mut model, "lesson=gossip&step=2");
    let asked = model.depiction().stage.drawing.description.clone();
    update(&mut model, LessonMsg::Choose(0));
    onward(&mut model);
    assert!(model.depiction().stage.drawing.description.len() > asked.len() + 40, "{asked}");
}

#[test]
fn routine_gossip_has_no_labels() {
    let file = r#"{"version": 1, "cluster": {"nodes": 4, "gossip": {"every": "100ms"}},
        "network": {"latency": {"fixed": "10ms"}}, "script": [{"advance": "200ms"}]}"#;
    let mut history = scenario::play(&scenario::parse(file).expect("a well-formed file")).history;
    let selection = Selection { show_background: true, ..Selection::default() };
    let mut shapes = Vec::new();
    for time in (0..200).map(|ms| SimTime(ms * 1_000)) {
        history.seek_time(time);
        let depiction =
            projection::depiction(&View { history: &history, time, selection: &selection });
        shapes.extend(depiction.stage.flights.iter().map(|flight| flight.shape));
    }
    assert!(!shapes.is_empty() && !shapes.contains(&FlightShape::Pill));
}

/// Returns the gossip lesson at the end of `step`, once for each stage size that lessons are tested at, and once for the
/// stage of a 360 x 560 phone.
fn lesson_after(step: u32) -> impl Iterator<Item = (Model, Size)> {
    let small = (Size { width: 3_600, height: 2_350 }, false, StageNeeds::default());
    stages(|row| vec![row.lesson[0]]).into_iter().chain([small]).map(
        move |(size, is_large, needs)| {
            let mut model = Model::new();
            update(&mut model, ViewMsg::FitStage(size, needs));
            update(&mut model, ViewMsg::Enlarge(is_large));
            open(&mut model, &format!("lesson=gossip&step={step}"));
            update(&mut model, LessonMsg::Choose(0));
            onward(&mut model);
            (model, size)
        },
    )
}

#[test]
fn the_lesson_fits_its_stage_and_labels_the_node_that_suspects() {
    for (model, size) in lesson_after(3) {
        let stage = &model.depiction().stage;
        assert_eq!((stage.size, faults(stage)), (size, Vec::new()));
        let disc = stage.nodes[0].area;
        let warnings = stage.drawing.below.iter().filter(|it| it.hue == Hue::Warning);
        let mut labels = warnings.flat_map(|shape| texts(&shape.marks));
        assert!(labels.any(|it| it.area.meets(disc.grown(disc.width / 2))), "{size:?}");
    }
}

#[test]
fn the_sides_of_a_partition_fill_the_circle() {
    for (model, size) in lesson_after(5) {
        let stage = &model.depiction().stage;
        assert_eq!((stage.cuts.len(), faults(stage)), (1, Vec::new()), "{size:?}");
        let center = stage.partition_tag.as_ref().expect("a tag").area.middle();
        for node in stage.nodes.iter() {
            let own = node.area.middle();
            let halfway = Point { x: own.x.midpoint(center.x), y: own.y.midpoint(center.y) };
            let ground = stage.groups.iter().find(|it| is_inside(&it.path, halfway));
            assert_eq!(ground.map(|it| it.number), node.group, "{} on {size:?}", node.name);
        }
    }
}
