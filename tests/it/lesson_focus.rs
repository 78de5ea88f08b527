//! Every lesson step has a single visual focus.

use crate::app::{ClientMsg, FileMsg, LessonMsg, Model, Msg, TimeMsg, ViewMsg, update};
use crate::depiction::{LessonPanel, LessonPart, NodeState, NodeStatus, Reveal, StageView};
use crate::effort;
use crate::tests::it::app_lessons::onward;
use crate::tests::it::stage_boxes::{stages, texts};
use crate::tests::scenarios::{files_of, read};

#[test]
fn answers_are_highlighted_and_panels_stay_put_within_a_step() {
    for path in effort::thinned(files_of("lessons"), 15) {
        let mut model = Model::new();
        update(&mut model, FileMsg::OpenText(read(&path)));
        let has_traffic = read(&path).contains("\"traffic\"");
        let mut before = model.lesson().expect("a lesson");
        while !matches!(before.card.part, LessonPart::Ends(_)) {
            update(&mut model, LessonMsg::Onward);
            let now = model.lesson().expect("a lesson");
            let place = format!("{}, step {}", path.display(), now.card.step);
            if now.card.step == before.card.step {
                assert_eq!(
                    (now.panel, now.has_diagram),
                    (before.panel, before.has_diagram),
                    "{place}"
                );
            }
            match &now.card.part {
                // The Keys and History views mark an answer themselves, and the strip shows the visits.
                LessonPart::Reveals(Reveal { was: Some(_), .. })
                    if !matches!(model.page_view(), StageView::Keys | StageView::History)
                        && !has_traffic =>
                {
                    assert!(now.light.nodes.len() + now.light.clients.len() > 0, "{place}")
                }
                LessonPart::Asks(_) => {
                    assert!(now.uses.len() + usize::from(now.has_diagram) <= 1, "{place}");
                    assert!(!matches!(now.panel, Some(LessonPanel::Client(_))), "{place}");
                }
                _ => {}
            }
            before = now;
        }
    }
}

#[test]
fn the_highlight_moves_from_the_question_to_the_nodes_of_the_answer() {
    let lesson = r#"{"version": 1, "title": "Where", "clients": ["Alice"], "script": [],
        "cluster": {"nodes": 5, "preference": {"cart": ["B", "C", "E", "A", "D"]}},
        "lesson": {"question": "Where?", "minutes": 1, "steps": [{"say": "A put.", "look": ["Alice"],
            "do": [{"put": {"id": "p", "client": "Alice", "key": "cart", "value": ["milk"]}}],
            "after": "A copy each is on {p.holders}."}]}}"#;
    let lit = |model: &Model| {
        let light = model.lesson().expect("a lesson").light.clone();
        (light.nodes, light.clients)
    };
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText(lesson.to_owned()));
    update(&mut model, LessonMsg::Onward);
    assert_eq!(lit(&model), (vec![], vec![0]));
    update(&mut model, LessonMsg::Onward);
    assert_eq!(lit(&model), (vec![1, 2, 4], vec![]));
}

fn opened(name: &str, step: u32) -> Model {
    let text = read(format!("{}/lessons/{name}.json", env!("CARGO_MANIFEST_DIR")).as_ref());
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText(format!("step={step}&run={text}")));
    model
}

#[test]
fn a_question_shows_its_setup_once_however_the_learner_gets_there() {
    let linked = opened("quorum", 2);
    assert_eq!(linked.depiction().stage.nodes[2].state, NodeState::Down);
    let mut walked = opened("quorum", 1);
    while walked.lesson().expect("a lesson").card.step == 1 {
        update(&mut walked, LessonMsg::Onward);
    }
    assert_eq!(walked.saved_run(), linked.saved_run());
    update(&mut walked, LessonMsg::Again);
    assert_eq!(walked.saved_run(), linked.saved_run());
}

#[test]
fn jumping_to_the_end_stops_where_the_explanation_is_true() {
    let mut model = opened("stale-read", 2);
    update(&mut model, LessonMsg::Choose(0));
    update(&mut model, LessonMsg::Onward);
    update(&mut model, TimeMsg::JumpToEnd);
    let status = &model.depiction().stage.nodes[2].status;
    assert!(matches!(status, Some(NodeStatus::Lacks { is_coming: true, .. })), "{status:?}");
}

#[test]
fn a_request_plays_after_a_step_that_stopped_with_messages_in_flight() {
    let mut model = opened("stale-read", 2);
    update(&mut model, LessonMsg::Choose(0));
    update(&mut model, LessonMsg::Onward);
    update(&mut model, TimeMsg::JumpToEnd);
    assert!(!model.is_moving() && model.depiction().in_flight > 0);
    update(&mut model, Msg::Client(1, ClientMsg::Get));
    assert!(model.is_moving());
}

#[test]
fn the_request_card_marks_the_answer_that_the_quorum_did_not_wait_for() {
    let depiction = opened("quorum", 2).depiction();
    let replicas = &depiction.request.as_ref().expect("a put").coordinations[0].replicas;
    assert_eq!(replicas.iter().map(|one| one.is_late).collect::<Vec<_>>(), [false, false, true]);
}

#[test]
fn a_sibling_keeps_its_letter_when_the_other_one_is_replaced() {
    let letters = |step| {
        let versions = opened("vector-clocks", step).depiction().versions.versions.clone();
        let mut letters: Vec<_> =
            versions.into_iter().filter_map(|one| Some((one.letter?, one.author))).collect();
        letters.sort();
        letters
    };
    assert_eq!(letters(7).len(), 2);
    assert_eq!(letters(7), letters(8));
}

#[test]
fn a_node_that_was_away_for_days_says_how_many() {
    for (size, is_large, needs) in stages(|row| vec![row.lesson[0]]) {
        let mut model = opened("deleted-item", 5);
        update(&mut model, ViewMsg::FitStage(size, needs));
        update(&mut model, ViewMsg::Enlarge(is_large));
        let has_days = |model: &Model| {
            texts(&model.depiction().stage.nodes[2].marks).any(|it| it.text.contains("11"))
        };
        assert!(!has_days(&model), "{size:?}");
        update(&mut model, LessonMsg::Choose(0));
        onward(&mut model);
        assert!(has_days(&model), "{size:?}");
    }
}
