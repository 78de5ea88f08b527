//! Helpers for playing and rewinding runs in the app model.

use crate::app::{FileMsg, Model, TimeMsg, update};
use crate::tests::scenarios;
use std::path::Path;

/// Reads a scenario from `tests/scenarios`.
pub fn named(name: &str) -> String {
    let path = format!("{}/tests/scenarios/{name}.json", env!("CARGO_MANIFEST_DIR"));
    scenarios::read(Path::new(&path))
}

/// Returns a model with this scenario open.
pub fn opened(text: &str) -> Model {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText(text.to_owned()));
    model
}

/// Plays at 60 frames per second until the run is idle.
pub fn play(model: &mut Model) {
    for _ in 0..200_000 {
        if !model.is_moving() {
            return;
        }
        update(model, TimeMsg::Frame(16_667));
    }
    panic!("the run never becomes idle");
}

/// Steps back to the start and forward again. Asserts that each step draws the same picture in both directions.
pub fn walk_both_ways(model: &mut Model) {
    let mut seen = vec![model.depiction()];
    while !model.position().at_start {
        update(model, TimeMsg::StepBack);
        seen.push(model.depiction());
    }
    while let Some(depiction) = seen.pop() {
        assert_eq!(*depiction, *model.depiction());
        update(model, TimeMsg::StepForward);
    }
}
