//! Every entry in the editor's menus produces a valid lesson.

use crate::app::{
    ClientMsg, FileMsg, LessonMsg, Model, Msg, RecordMsg, Request, StepEdit, Tab, update,
};
use crate::lesson::{self, Act};
use crate::scene::{LessonList, RecordingPanel};
use crate::tests::it::app_lessons::{edit_step, record, watch};
use std::rc::Rc;

fn panel(model: &Model) -> Rc<RecordingPanel> {
    let Some(LessonList::Recording(panel)) = model.lesson_list() else { panic!("the editor") };
    panel
}

/// Saves the lesson, and returns how many questions it has.
fn saved_questions(model: &mut Model) -> usize {
    let requests = record(model, RecordMsg::Save);
    let [Request::SaveFile { text, .. }] = &*requests else { panic!("{:?}", panel(model)) };
    let lesson = lesson::parse(text).expect("a lesson");
    lesson.steps().iter().filter(|step| matches!(step.act, Act::Ask(_))).count()
}

#[test]
fn every_offered_answer_is_wrong_and_can_be_saved() {
    use ClientMsg::{Delete, Get, Put};
    let busy = [(0, Put), (1, Put), (0, Get), (0, Delete), (1, Get)];
    let runs: [(&str, &[(u16, ClientMsg)]); 4] =
        [("dynamo", &[(0, Get)]), ("dynamo", &busy), ("cassandra", &busy), ("mysql", &busy)];
    for (preset, requests) in runs {
        let mut model = Model::new();
        update(&mut model, FileMsg::ChoosePreset(preset));
        update(&mut model, Msg::Client(0, ClientMsg::AddItem("eggs".to_owned())));
        for (client, request) in requests {
            update(&mut model, Msg::Client(*client, request.clone()));
            watch(&mut model);
        }
        update(&mut model, LessonMsg::ShowTab(Tab::Lessons));
        record(&mut model, RecordMsg::Begin);
        for (at, step) in panel(&model).steps.iter().enumerate() {
            assert!(!step.wrong_answers.is_empty(), "{preset}: {step:?}");
            record(&mut model, RecordMsg::SetAsking(at, true));
            assert_eq!(record(&mut model, RecordMsg::Save), [], "the explanation is missing");
            edit_step(&mut model, at, StepEdit::Because(0, "No.".to_owned()));
            for answer in &step.wrong_answers {
                assert_ne!(answer.text, step.right);
                edit_step(&mut model, at, StepEdit::Wrong(0, answer.value.to_string()));
                assert_eq!(saved_questions(&mut model), 1);
            }
            record(&mut model, RecordMsg::SetAsking(at, false));
            assert_eq!(saved_questions(&mut model), 0);
        }
    }
}
