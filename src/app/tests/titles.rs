//! Checks that a run's title never changes how the page treats it.

use crate::app::examples::QUORUM_LIMITS;
use crate::app::{BranchMsg, ClientMsg, FileMsg, Model, Msg, update};
use crate::depiction::Places;
use crate::dynamo::policy::PRESETS;

fn opened(text: &str) -> Model {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText(text.to_owned()));
    assert_eq!(model.notices(), []);
    model
}

/// Returns the text of a scenario file with this title and one command.
fn titled(title: &str) -> String {
    format!(
        r#"{{"version": 1, "title": "{title}", "cluster": {{"nodes": 3}}, "script": [{{"crash": "A"}}]}}"#
    )
}

#[test]
fn a_run_keeps_a_title_that_reads_like_a_placeholder() {
    let untitled = opened(r#"{"version": 1}"#);
    assert!(!untitled.document().has_own_title());
    for title in [Model::new().document().title(), untitled.document().title()] {
        let model = opened(&titled(title));
        assert!(model.document().has_own_title(), "{title}");
        assert!(opened(&model.saved_run()).document().has_own_title(), "{title}, saved");
    }
}

#[test]
fn the_default_cluster_gains_no_title_by_being_changed_or_saved() {
    let mut model = Model::new();
    assert!(!model.document().has_own_title());
    for preset in &PRESETS {
        update(&mut model, FileMsg::ChoosePreset(preset.name));
        update(&mut model, Msg::Client(0, ClientMsg::Put));
        assert!(!model.document().has_own_title(), "{}", preset.name);
        assert!(!opened(&model.saved_run()).document().has_own_title(), "{}, saved", preset.name);
    }
}

#[test]
fn a_title_goes_with_the_racks() {
    for change in [FileMsg::ChoosePreset("riak"), FileMsg::ChoosePlaces(Places::OneDataCenter)] {
        let mut model = Model::new();
        update(&mut model, FileMsg::ChoosePlaces(Places::ThreeRacks));
        update(&mut model, FileMsg::StartOver);
        assert!(model.document().has_own_title());
        update(&mut model, change);
        assert!(!model.document().has_own_title());
    }
}

#[test]
fn undo_skips_an_untouched_example_but_not_a_run_with_its_title() {
    let example = &QUORUM_LIMITS[1];
    let namesake = titled(example.title);
    for (second, restored) in
        [(format!("example={}", example.name), "First"), (namesake, example.title)]
    {
        let mut model = opened(&titled("First"));
        for text in [second, titled("Third")] {
            update(&mut model, FileMsg::OpenText(text));
        }
        update(&mut model, BranchMsg::Undo);
        assert_eq!(model.document().title(), restored);
    }
}
