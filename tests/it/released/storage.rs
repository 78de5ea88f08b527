//! Browser storage from the releases still loads. `tests/e2e/released.spec.mjs` checks the same in a browser.

use super::fixtures::{files_of, read_json};
use super::held::hold;
use super::links::{open, shown};
use crate::app::shortcuts::SHORTCUTS;
use crate::app::{BranchMsg, FileMsg, KeyChoice, LessonMsg, Model, Theme, update};
use crate::depiction::{LessonList, LessonProgress};
use serde_json::{Value, json};

/// Undoes every action and returns the count.
fn undone(model: &mut Model) -> usize {
    let mut count = 0;
    while model.branches().undo.is_some() {
        update(model, BranchMsg::Undo);
        count += 1;
    }
    count
}

/// Returns the learner's current step in each lesson that they have begun. A finished lesson has step 0.
fn progress(model: &mut Model) -> Value {
    open(model, "lessons");
    let Some(LessonList::There { rows, .. }) = model.lesson_list() else { panic!("a list") };
    let step = |progress| match progress {
        LessonProgress::New => None,
        LessonProgress::Begun(step) => Some(step),
        LessonProgress::Done => Some(0),
    };
    let known =
        rows.iter().filter_map(|row| Some((row.name.to_string(), step(row.progress)?.into())));
    Value::Object(known.collect())
}

/// Loads stored data as the page does, and returns the resulting state.
fn restored(recorded: &Value) -> Value {
    let stored = |place: &str, key: &str| recorded[place][key].as_str().unwrap_or_default();
    let mut model = Model::new();
    let learnt = stored("local", "quorumscope.lessons");
    update(&mut model, LessonMsg::RecallProgress(learnt.to_owned()));
    open(&mut model, stored("local", "quorumscope.run"));
    let (_, place) = stored("session", "quorumscope.place").rsplit_once('\n').expect("a place");
    update(&mut model, FileMsg::ReturnTo(place.to_owned()));
    let mut now = shown(&model);
    // A step that refers to a missing message produces a warning.
    now["missed"] = now["run"]["warnings"].as_array().map(Vec::len).into();
    now["drafts"] = model.drafts().iter().map(|draft| json!([draft.key, draft.items])).collect();
    let theme = stored("local", "quorumscope.theme");
    now["theme"] = Theme::ALL.into_iter().find(|one| one.name() == theme).map(Theme::name).into();
    let choice = KeyChoice::from_text(stored("local", "quorumscope.keys"));
    let keys = SHORTCUTS.iter().flat_map(|shortcut| shortcut.keys);
    let off = keys.filter(|key| !choice.is_on(key)).map(|key| key.shown);
    now["keys_off"] = off.collect();
    now["dots_step"] = choice.dots_step.into();
    now["undone"] = undone(&mut model).into();
    now["progress"] = progress(&mut model);
    now
}

#[test]
fn what_a_browser_stored_is_all_there() {
    let folders = [
        "storage",
        "0.2.0/storage",
        "0.3.0/storage",
        "0.5.0/storage",
        "0.6.0/storage",
        "0.7.0/storage",
    ];
    for name in folders.into_iter().flat_map(files_of) {
        let recorded = read_json(&name);
        hold(&name, &recorded["shows"], &restored(&recorded));
    }
}
