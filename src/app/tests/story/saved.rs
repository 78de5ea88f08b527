//! Links, files and the stored run keep the whole story.

use super::{
    ALICE, BOB, click, edit, merged_siblings, request, rows, set_up, skipped, with_nodes, workbench,
};
use crate::app::state::steps::StepRow;
use crate::app::story::RowEdit;
use crate::app::{BranchMsg, ClientMsg, ClusterMsg, FileMsg, Model, Msg, TimeMsg, Tone, update};
use crate::scenario;
use crate::sim::story::{Direction, Timing};
use crate::time::SimDuration;
use serde_json::{Value, json};
use std::rc::Rc;

/// Returns one line for each row of Steps, with everything that the row shows and its timing.
pub(super) fn listed(model: &Model) -> Vec<String> {
    let story = model.document().story();
    let row = |row: &Rc<StepRow>| {
        let timing = story.story.index_of(row.id).and_then(|at| story.story.steps()[at].timing());
        let verdict = row.verdict.as_ref().map(|it| it.kind);
        let shown = (row.number, &row.phrase, &row.cart, &row.result, &row.skipped, row.is_during);
        format!("{shown:?}, {verdict:?}, {timing:?}")
    };
    rows(model).iter().map(row).collect()
}

/// Reopens the run from a link, from a file and from storage. Each copy gets the original's key and kind of values.
pub(super) fn reopened(model: &Model) -> [Model; 3] {
    let file = scenario::written_for_people(&scenario::fields_of(&model.saved_run()).unwrap());
    let messages = [
        FileMsg::OpenText(model.link()),
        FileMsg::OpenFile(file.into()),
        FileMsg::OpenText(model.snapshot().text()),
    ];
    messages.map(|msg| {
        let mut copy = Model::new();
        update(&mut copy, msg);
        assert_eq!(copy.notices(), [], "{}", model.saved_run());
        copy.run.editor.use_values(
            model.values(),
            model.drafts()[0].key.clone(),
            &mut copy.run.selection,
        );
        update(&mut copy, TimeMsg::JumpToEnd);
        copy
    })
}

fn has_story(model: &Model) -> bool {
    scenario::parse(&model.saved_run()).unwrap().has_story()
}

fn struck_merge() -> Model {
    let mut model = merged_siblings();
    set_up(&mut model, FileMsg::ChoosePreset("cassandra"));
    assert_eq!(skipped(&model), [3]);
    model
}

#[test]
fn a_struck_out_row_returns_after_reopening() {
    let (first, model) = (merged_siblings(), struck_merge());
    for mut copy in reopened(&model) {
        assert_eq!(listed(&copy), listed(&model));
        assert_eq!(copy.saved_run(), model.saved_run());
        set_up(&mut copy, FileMsg::ChoosePreset("dynamo"));
        assert_eq!(listed(&copy), listed(&first));
    }
}

#[test]
fn undo_and_later_steps_keep_the_reopened_story() {
    let [mut model, ..] = reopened(&struck_merge());
    let before = listed(&model);
    update(&mut model, BranchMsg::Undo);
    assert_eq!((rows(&model).len(), skipped(&model)), (3, vec![2]));
    update(&mut model, BranchMsg::Redo);
    assert_eq!(listed(&model), before);
    request(&mut model, BOB, ClientMsg::Get);
    update(&mut model, ClusterMsg::hold_all(true));
    assert!(reopened(&model).iter().all(|it| skipped(it) == [3] && rows(it).len() == 6));
}

#[test]
fn a_story_is_saved_only_if_its_script_lacks_something() {
    let mut model = merged_siblings();
    click(&mut model, ClusterMsg::Crash(1));
    click(&mut model, ClusterMsg::Fill(50));
    assert!(!has_story(&model));
    let mut model = merged_siblings();
    edit(&mut model, 0, RowEdit::Move(Direction::Later));
    set_up(&mut model, ClusterMsg::SetQuorum { n: 3, r: 3, w: 1 });
    assert!(!has_story(&model));
    edit(&mut model, 1, RowEdit::Retime(Timing::RightAfter));
    assert!(has_story(&model));
}

#[test]
fn the_bar_can_replace_every_item_and_a_row_can_keep_one() {
    let mut model = workbench("workbench");
    request(&mut model, ALICE, ClientMsg::Put);
    update(&mut model, Msg::Client(ALICE, ClientMsg::RemoveItem("milk".to_owned())));
    super::add_and_put(&mut model, ALICE, "tea");
    let changes = |it: &Model| {
        Vec::from_iter(
            it.document().story().story.steps().iter().map(|it| it.cart_change().is_some()),
        )
    };
    assert!(reopened(&model).iter().all(|it| changes(it) == [true, true]));
    edit(&mut model, 1, RowEdit::TypeValue("milk, tea".to_owned()));
    for mut copy in reopened(&model) {
        assert_eq!(changes(&copy), [true, false]);
        edit(&mut copy, 0, RowEdit::TypeValue("oats".to_owned()));
        assert_eq!(super::last_reply(&copy), ["milk, tea"]);
    }
}

#[test]
fn fewer_nodes_and_back_restores_the_names_and_the_quorum() {
    let resize = |model: &mut Model, is_up: bool| {
        let draft = model.run().outline().setup_panel().nodes[usize::from(is_up)].clone().unwrap();
        set_up(model, FileMsg::BuildCluster(draft));
    };
    for preset in ["dynamo", "cassandra", "mysql"] {
        let mut model = workbench(&format!("preset={preset}&nodes=3"));
        set_up(&mut model, with_nodes("Oslo, Rome, Lima"));
        request(&mut model, ALICE, ClientMsg::Put);
        let setup =
            |it: &Model| (it.header().setup.names.nodes.clone(), it.header().setup.policy.quorum);
        let before = setup(&model);
        (0..2).for_each(|_| resize(&mut model, false));
        assert_eq!(model.header().setup.policy.quorum.n, 1);
        for mut model in reopened(&model).into_iter().chain([model]) {
            (0..2).for_each(|_| resize(&mut model, true));
            assert_eq!(setup(&model), before, "{preset}");
        }
    }
}

#[test]
fn a_file_that_was_edited_by_hand_follows_its_script_and_says_so() {
    let file: Value = serde_json::from_str(&struck_merge().saved_run()).unwrap();
    for (path, value, is_kept) in [
        ("/title", json!("Another title"), true),
        ("/seed", json!(7), false),
        ("/script/0/put/value", json!(["tea"]), false),
        ("/script/4/story/steps/0/played", json!(99), false),
        ("/script/4/story/steps/0/played", json!(1), false),
        ("/script/4/story/steps/0/step/put/client", json!("Nobody"), false),
        ("/script/4/story/origins", json!([]), false),
    ] {
        let mut edited = file.clone();
        edited["title"] = json!("A title");
        *edited.pointer_mut(path).expect(path) = value;
        let mut model = Model::new();
        update(&mut model, FileMsg::OpenFile(edited.to_string().into()));
        let tones = Vec::from_iter(model.notices().iter().map(|it| it.tone));
        assert_eq!(tones, if is_kept { vec![] } else { vec![Tone::Warning] }, "{path}");
        assert_eq!(rows(&model).len(), 3 + usize::from(is_kept), "{path}");
    }
}

#[test]
fn the_library_plays_and_saves_a_story_unchanged() {
    let mut model = struck_merge();
    edit(&mut model, 1, RowEdit::Retime(Timing::During(SimDuration::from_ms(3))));
    let text = model.saved_run();
    assert_eq!(scenario::check(&text), []);
    let read = scenario::parse(&text).unwrap();
    let run = scenario::play(&read).history;
    assert_eq!(run.fingerprint(), model.history().fingerprint_when_over());
    assert_eq!(scenario::save(&read, &run), text);
}

#[test]
fn undo_after_a_reload_stops_at_the_last_edit() {
    let reloaded = |model: &Model| {
        let mut copy = Model::new();
        update(&mut copy, FileMsg::OpenText(model.snapshot().text()));
        update(&mut copy, FileMsg::ReturnTo(model.place()));
        copy
    };
    let mut model = merged_siblings();
    edit(&mut model, 0, RowEdit::TypeValue("figs".to_owned()));
    update(&mut model, TimeMsg::JumpToEnd);
    let edited = listed(&model);
    request(&mut model, BOB, ClientMsg::Get);
    let mut model = reloaded(&reloaded(&model));
    edit(&mut model, 1, RowEdit::TypeValue("plums".to_owned()));
    for _ in 0..4 {
        update(&mut model, BranchMsg::Undo);
    }
    assert_eq!((listed(&model), model.branches().undo), (edited, None));
}
