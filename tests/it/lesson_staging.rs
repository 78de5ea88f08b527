//! Files choose the stage's view, and lessons offer only the moves and terms that they have introduced.

use crate::app::{
    ClientMsg, ClusterMsg, FileMsg, LessonMsg, Model, MoveWord, Msg, Offer, Tab, ViewMsg, update,
};
use crate::depiction::{LessonPart, NodeState, StageView};
use crate::lesson;
use crate::tests::it::app_lessons::{card, onward, open, puzzle, watch};
use crate::tests::scenarios::{files_of, read};
use serde_json::{Value, json};

use StageView::{Quorum, Ring, Versions};

/// Returns a lesson file whose puzzle is solved by one put.
fn file(steps: Value) -> Value {
    let put = json!({"put": {"client": "Alice", "key": "cart", "value": ["milk"]}});
    json!({"version": 1, "clients": ["Alice"], "cluster": {"nodes": 3}, "lesson": {
        "question": "Why?", "minutes": 1, "steps": steps,
        "puzzle": {"goal": "Put.", "moves": 1, "allow": ["put"], "solution": [put],
            "expect": [{"some": {"kind": "put", "outcome": "ok"}}]},
    }})
}

fn opened(file: &Value) -> Model {
    let mut model = Model::new();
    open(&mut model, &file.to_string());
    model
}

/// Returns the view that each part of a lesson shows. Asserts that the view is the same whether the learner steps forward
/// to the part, steps back to it, or follows a link.
fn views(file: &Value) -> Vec<StageView> {
    let mut model = opened(file);
    let mut views = vec![model.depiction().stage.view];
    while !matches!(card(&model).part, LessonPart::Puzzles(_)) {
        onward(&mut model);
        views.push(model.depiction().stage.view);
    }
    for (at, view) in views.iter().enumerate().rev() {
        let mut linked = Model::new();
        open(&mut linked, &format!("step={}&run={file}", at + 1));
        assert_eq!(
            [model.depiction().stage.view, linked.depiction().stage.view],
            [*view; 2],
            "{at}"
        );
        update(&mut model, LessonMsg::Back);
    }
    views
}

#[test]
fn a_view_holds_until_another_step_changes_it() {
    let say = json!({"say": "Look."});
    let mut file = file(json!([say, {"say": "Look.", "view": "quorum"}, say]));
    assert_eq!(views(&file), [Ring, Quorum, Quorum, Quorum]);
    file["view"] = json!("versions");
    file["lesson"]["puzzle"]["view"] = json!("ring");
    assert_eq!(views(&file), [Versions, Quorum, Quorum, Ring]);
}

#[test]
fn looking_at_versions_shows_their_view_instead_of_a_panel() {
    let file = file(json!([{"say": "Look.", "look": ["versions"]}, {"say": "Look."}]));
    assert_eq!(views(&file), [Versions, Ring, Versions]);
    assert_eq!(opened(&file).lesson().expect("a lesson").panel, None);
}

#[test]
fn a_lesson_and_the_workbench_keep_their_own_views() {
    let mut model = opened(&file(json!([{"say": "Look.", "view": "quorum"}])));
    update(&mut model, LessonMsg::ShowTab(Tab::Sandbox));
    assert_eq!(model.page_view(), Ring);
    update(&mut model, LessonMsg::ShowTab(Tab::Lessons));
    update(&mut model, LessonMsg::GoFreely);
    assert_eq!(model.page_view(), Quorum);
    update(&mut model, ViewMsg::ShowView(Versions));
    update(&mut model, LessonMsg::ShowTab(Tab::Lessons));
    assert_eq!(model.page_view(), Quorum);
}

#[test]
fn a_run_opens_in_its_view_and_is_saved_with_it() {
    let model = opened(&json!({"version": 1, "view": "versions"}));
    let mut other = Model::new();
    open(&mut other, &model.saved_run());
    assert_eq!([model.page_view(), other.page_view()], [Versions; 2]);
    update(&mut other, ViewMsg::ShowView(Quorum));
    update(&mut other, FileMsg::ChoosePreset("riak"));
    assert_eq!(other.page_view(), Quorum, "only opening a run changes the view");
    open(&mut other, r#"{"version": 1}"#);
    assert_eq!(other.page_view(), Ring);
}

#[test]
fn a_task_offers_and_accepts_only_its_moves() {
    let mut task = json!({"you": "Restart B.", "allow": ["restart"], "setup": [{"crash": ["B"]}],
        "until": [{"trial": {"do": [{"get": {"client": "Alice", "key": "cart", "via": "B"}},
            {"run_until": "idle"}], "expect": [{"some": {"kind": "get", "outcome": "ok"}}]}}],
        "show": [{"restart": ["B"]}]});
    let mut model = opened(&file(json!([task])));
    let offered = |model: &Model| {
        [MoveWord::Restart, MoveWord::Crash, MoveWord::Put]
            .map(|word| model.run().offer().has(word))
    };
    assert_eq!(offered(&model), [true, false, false]);
    update(&mut model, ClusterMsg::Crash(0));
    update(&mut model, ClusterMsg::restart(1));
    assert!(model.depiction().stage.nodes.iter().all(|node| node.state == NodeState::Up));
    assert_eq!(model.notices().len(), 1);
    watch(&mut model);
    onward(&mut model);
    assert_eq!(offered(&model), [false, false, true], "the puzzle has its own moves");
    update(&mut model, LessonMsg::ShowTab(Tab::Sandbox));
    assert_eq!(model.run().offer(), Offer::default());

    task["allow"] = json!(["crash"]);
    let problem = lesson::parse(&file(json!([task])).to_string()).expect_err("show isn't allowed");
    assert_eq!(problem.place(), "lesson.steps[0].show[0].restart");
}

#[test]
fn a_puzzle_and_a_lesson_end_with_their_own_words() {
    let mut file = file(json!([{"say": "Look."}]));
    file["lesson"]["point"] = json!("Keep {N} copies.");
    file["lesson"]["puzzle"]["after"] = json!("It took {W}.");
    let mut model = opened(&file);
    onward(&mut model);
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    watch(&mut model);
    assert!(puzzle(&model).is_solved && card(&model).heard.ends_with("It took 2."));
    onward(&mut model);
    assert_eq!(card(&model).asks.as_deref(), Some("Keep 3 copies."));
}

#[test]
fn every_built_in_lesson_names_its_view_and_ends_with_its_point() {
    for path in files_of("lessons") {
        let file: Value = serde_json::from_str(&read(&path)).expect("JSON");
        let (lesson, name) = (&file["lesson"], path.display());
        assert!(lesson["steps"][0]["view"].is_string() && lesson["point"].is_string(), "{name}");
        assert!(lesson["puzzle"].is_null() || lesson["puzzle"]["after"].is_string(), "{name}");
        for step in lesson["steps"].as_array().expect("steps") {
            assert_eq!(step["you"].is_string(), step["allow"].is_array(), "{name}: {step}");
        }
    }
}

#[test]
fn a_built_in_lesson_shows_a_term_only_after_using_it() {
    let offer = |link: &str| {
        let mut model = Model::new();
        open(&mut model, link);
        model.run().offer()
    };
    assert_eq!(offer("lesson=tour").counts, [true, false, false]);
    assert_eq!(offer("lesson=tour&step=3").counts, [true; 3]);
    let contexts =
        [2, 3].map(|step| offer(&format!("lesson=vector-clocks&step={step}")).has_context);
    assert_eq!(contexts, [false, true]);
    assert!(!offer("lesson=quorum&step=8").has_sloppy_switch);
    assert_eq!(opened(&file(json!([{"say": "Look."}]))).run().offer(), Offer::default());
}

#[test]
fn the_stage_does_not_answer_a_question_about_two_clocks() {
    let mut model = Model::new();
    open(&mut model, "lesson=vector-clocks&step=6");
    let asked = model.depiction().stage.drawing.clone();
    update(&mut model, LessonMsg::Choose(0));
    onward(&mut model);
    let answered = model.depiction().stage.drawing.clone();
    update(&mut model, LessonMsg::GoFreely);
    assert_ne!(asked, answered);
    assert_eq!(
        answered.description,
        model.depiction().stage.drawing.description,
        "the workbench hides nothing"
    );
}
