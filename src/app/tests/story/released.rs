//! Checks that scenario files and links, including those from earlier releases, open as editable stories.

use super::saved::listed;
use super::{edit, rows, set_up};
use crate::app::state::run::played;
use crate::app::story::RowEdit;
use crate::app::{ClusterMsg, FileMsg, Model, TimeMsg, update};
use crate::dynamo::policy::PRESETS;
use crate::effort;
use crate::export::ExportedStep;
use crate::limits::RUN_STEPS_MAX;
use crate::scenario;
use crate::sim::command::Command;
use crate::sim::story::{Author, Direction, PlayedStory};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

fn files_in(folder: &Path) -> Vec<PathBuf> {
    let paths = std::fs::read_dir(folder).into_iter().flatten().flatten().map(|it| it.path());
    paths.filter(|it| it.extension().is_some_and(|it| it == "json")).collect()
}

/// Opens a sample of the released, built-in and test scenarios.
fn opened() -> impl Iterator<Item = (PathBuf, Model)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let releases = std::fs::read_dir(root.join("tests/released")).expect("the folder").flatten();
    let own = ["runs", "tests/scenarios", "tests/released/scenarios"].map(|it| root.join(it));
    let folders = releases.map(|it| it.path().join("scenarios")).chain(own);
    let paths = BTreeSet::from_iter(folders.flat_map(|it| files_in(&it)));
    Vec::from_iter(effort::thinned(paths, 30)).into_iter().filter_map(|path| {
        let text = std::fs::read_to_string(&path).expect("a file");
        let mut model = Model::new();
        model.replace(
            crate::app::state::header::Header::of(scenario::parse(&text).ok()?),
            played(&scenario::parse(&text).ok()?),
        );
        Some((path, model))
    })
}

#[test]
fn a_file_lists_its_steps_as_exports_number_them() {
    for (path, mut model) in opened() {
        let before = model.saved_run();
        model.run.playhead().seek_to_edge();
        let numbers = Vec::from_iter(rows(&model).iter().filter_map(|it| it.number));
        assert_eq!(
            numbers.last().copied().unwrap_or(0),
            ExportedStep::all(model.history(), model.time()).len(),
            "{path:?}"
        );
        assert_eq!(model.saved_run(), before, "{path:?}");
    }
}

#[test]
fn an_unchanged_story_plays_the_same_events() {
    let mut compared = 0;
    for (path, model) in opened().filter(|it| it.1.history().edge_world().shop().is_none()) {
        let run = model.history();
        let mut recorded = PlayedStory::empty(model.header().preset, &model.header().setup);
        recorded.record(run, run.commands().len(), Author::File);
        let steps = recorded.steps.len();
        let recorded = recorded.until_end_of(run, &model.header().setup);
        if recorded.steps.len() > steps {
            continue;
        }
        let mut again = recorded.story.play(RUN_STEPS_MAX).history;
        assert_eq!(again.commands().get(..run.commands().len()), Some(run.commands()), "{path:?}");
        // A file may end while messages are on their way, and a replay shows them arrive.
        again.seek(run.edge());
        assert_eq!(again.aside().fingerprint(), run.fingerprint(), "{path:?}");
        compared += 1;
    }
    assert!(compared > 5, "only {compared} files");
}

#[test]
fn an_edited_file_is_saved_exactly() {
    let (mut edits, mut faults) = (0, Vec::new());
    for (path, mut model) in opened()
        .filter(|it| it.1.run().editing().lock().is_none() && it.1.history().commands().len() > 2)
    {
        let changes: [&dyn Fn(&mut Model); 5] = [
            &|model| edit(model, 1, RowEdit::Move(Direction::Later)),
            &|model| set_up(model, super::with_nodes("4")),
            &|model| edit(model, 0, RowEdit::Remove),
            &|model| {
                set_up(
                    model,
                    FileMsg::ChoosePreset(
                        PRESETS[model.history().commands().len() % PRESETS.len()].name,
                    ),
                )
            },
            &|model| set_up(model, ClusterMsg::SetQuorum { n: 2, r: 1, w: 1 }),
        ];
        for (at, change) in changes.into_iter().enumerate() {
            if model.history().commands().len() < 3 {
                break;
            }
            let branch = model.history().current();
            change(&mut model);
            edits += usize::from(model.history().current() != branch);
            let saved = model.saved_run();
            let reopened = scenario::parse(&saved).map(|it| played(&it).fingerprint());
            if reopened.as_ref().ok() != Some(&model.history().fingerprint_when_over()) {
                faults.push(format!(
                    "{path:?}, edit {at}: {:?}\n{saved}",
                    reopened.map_err(|it| it.to_string())
                ));
                break;
            }
            let mut copy = Model::new();
            update(&mut copy, FileMsg::OpenText(saved.clone()));
            if !copy.notices().is_empty() || listed(&copy) != listed(&model) {
                faults.push(format!("{path:?}, edit {at}: the story differs in {saved}"));
                break;
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    assert!(edits > 10, "only {edits} edits");
}

#[test]
fn the_first_edit_turns_a_long_gap_into_a_wait() {
    let mut model = super::workbench(
        r#"{"version": 1, "cluster": {"nodes": 3}, "clients": ["Ann"], "script": [
        {"put": {"client": "Ann", "key": "x", "value": "1"}}, {"advance": "3600s"}, {"get": {"client": "Ann", "key": "x"}}]}"#,
    );
    update(&mut model, TimeMsg::JumpToEnd);
    assert_eq!(rows(&model).len(), 2);
    edit(&mut model, 0, RowEdit::TypeValue("2".to_owned()));
    assert!(
        matches!(*model.history().commands()[1].command, Command::Wait(it) if it.as_us() == 3_600_000_000)
    );
    assert_eq!((rows(&model).len(), super::last_reply(&model)), (3, vec!["2".to_owned()]));
}

#[test]
fn a_released_link_lists_its_steps() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released");
    let releases = std::fs::read_dir(&root).expect("the folder").flatten().map(|it| it.path());
    let files = releases
        .chain([root.clone()])
        .filter_map(|it| std::fs::read_to_string(it.join("links.json")).ok());
    let mut steps = 0;
    for entry in
        files.flat_map(|it| serde_json::from_str::<Vec<serde_json::Value>>(&it).expect("a list"))
    {
        let Some(link) = entry["link"].as_str() else { continue };
        let mut page = Model::new();
        update(&mut page, FileMsg::OpenText(link.to_owned()));
        let commands =
            page.history().commands().iter().filter(|it| it.command.is_numbered()).count();
        assert_eq!(rows(&page).iter().filter_map(|it| it.number).count(), commands, "{link}");
        steps += commands;
    }
    assert!(steps > 20, "only {steps} steps");
}
