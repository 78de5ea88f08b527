//! Released links still open the same content in the page.

use super::fixtures::{entries_of, path};
use super::held::hold;
use crate::app::{FileMsg, LessonFile, LessonMsg, Model, Request, TimeMsg, Tone, update};
use crate::depiction::{AnswerForm, LessonCard, LessonPart};
use crate::link::{self, Opens, PageLink};
use crate::scenario;
use percent_encoding::percent_decode_str;
use serde_json::{Value, json};
use std::rc::Rc;

/// Opens a link or a stored run. If the page requests lesson files, it gets the current ones.
pub fn open(model: &mut Model, text: &str) -> Vec<Request> {
    let mut requests = update(model, FileMsg::OpenText(text.to_owned()));
    // A lesson's number needs two rounds: the list first, and then the lesson.
    let mut served = 0;
    while let Some(request) = requests.get(served).cloned() {
        served += 1;
        if let Request::Fetch(file) = request {
            let name = match &file {
                LessonFile::List => "../../www/lessons.json".to_owned(),
                LessonFile::Lesson(name) => format!("../../lessons/{name}.json"),
            };
            let text = std::fs::read_to_string(path(&name)).ok();
            requests.extend(update(model, LessonMsg::Fetched(file, text)));
        }
    }
    requests
}

/// Returns what is on the stage.
pub fn shown(model: &Model) -> Value {
    let file = model.saved_run();
    let run = scenario::parse(&file).expect("what the page saves is a scenario");
    let played = scenario::play(&run);
    json!({
        "at_us": model.position().now.as_us(),
        "clients": model.drafts().len(),
        "is_list": model.shows_list(),
        "step": model.lesson().map(|lesson| lesson.card.step),
        "errors": model.notices().iter().filter(|notice| notice.tone == Tone::Error).count(),
        "notices": model.notices().len(),
        "view": model.page_view(),
        "scene": model.run().cues().lecture().map(|card| card.number + 1),
        "file": serde_json::from_str::<Value>(&file).expect("JSON"),
        "run": scenario::report(&played),
    })
}

pub fn card(model: &Model) -> Rc<LessonCard> {
    Rc::clone(&model.lesson().expect("a lesson").card)
}

/// Replays a lesson from its receipt and returns the results of the questions and the puzzle.
fn gone_through(model: &mut Model) -> Value {
    let mut told = Vec::new();
    // An unanswered question takes an extra press, because it prompts first.
    for _ in 0..100 {
        let here = card(model);
        match &here.part {
            LessonPart::Reveals(reveal) if reveal.was.is_some() => {
                let has_said = reveal.said.is_some();
                told.push(json!({"step": here.step, "said": has_said, "same": reveal.is_same}));
            }
            LessonPart::Puzzles(_) => {
                // The learner's moves are ahead of the cursor.
                update(model, TimeMsg::JumpToEnd);
                let LessonPart::Puzzles(puzzle) = &card(model).part else { panic!("a puzzle") };
                told.push(json!({"moves": puzzle.moves, "solved": puzzle.is_solved}));
            }
            LessonPart::Ends(_) => return Value::Array(told),
            _ => {}
        }
        update(model, LessonMsg::Onward);
        while model.is_moving() {
            update(model, TimeMsg::Frame(100_000));
        }
    }
    panic!("the lesson does not end: {told:?}")
}

/// Returns the link that the page would share. The link names the open lesson and the Keys view's settings.
fn shared(model: &mut Model) -> PageLink {
    let requests = update(model, FileMsg::Share);
    let [Request::CopyLink(shared)] = &requests[..] else { panic!("no link in {requests:?}") };
    link::read(shared).expect("a link")
}

/// Answers a practice question with nodes, a number or an option's position. Returns true if that's right.
fn is_right(model: &mut Model, answer: &Value) -> bool {
    let messages = match &card(model).part {
        LessonPart::Asks(AnswerForm::Nodes(nodes)) => {
            let names = answer.as_array().expect("a list of nodes");
            let named = nodes.iter().filter(|it| names.contains(&json!(*it.node.name)));
            named.map(|it| LessonMsg::ToggleNode(it.node.id)).collect()
        }
        LessonPart::Asks(AnswerForm::Choice(_)) => {
            vec![LessonMsg::Choose(serde_json::from_value(answer.clone()).expect("a position"))]
        }
        _ => vec![LessonMsg::TypeNumber(answer.to_string())],
    };
    for message in messages.into_iter().chain([LessonMsg::Onward]) {
        update(model, message);
    }
    matches!(&card(model).part, LessonPart::Reveals(reveal) if reveal.is_same)
}

#[test]
fn a_link_opens_what_it_opened() {
    for recorded in entries_of("links.json") {
        let link = recorded["link"].as_str().expect("a link");
        // The page receives the link percent-decoded.
        let plain = percent_decode_str(link).decode_utf8().expect("a text");
        let mut model = Model::new();
        let requests = open(&mut model, &plain);
        let mut now = shown(&model);
        now["presents"] = requests.contains(&Request::Present).into();
        let theme = requests.iter().find_map(|request| match request {
            Request::ShowTheme(theme) => Some(theme.name()),
            _ => None,
        });
        now["theme"] = theme.into();
        now["embeds"] = link::read(&plain).is_ok_and(|link| link.embeds).into();
        let practice = model.lesson().and_then(|lesson| lesson.card.practice);
        now["practice"] = practice.map(|it| format!("{:?}", it.kind).to_lowercase()).into();
        now["seed"] = practice.map(|it| it.seed).into();
        if let Ok(PageLink { opens: Opens::History(text), .. }) = link::read(&plain) {
            now["history"] = text.into();
        }
        if let Some(answer) = recorded.get("answer") {
            now["is_right"] = is_right(&mut model, answer).into();
        }
        if recorded["shows"].get("preview").is_some() {
            now["preview"] = shared(&mut model).preview.into();
        }
        if recorded["shows"].get("lesson").is_some()
            && let Opens::Lesson { name, .. } = shared(&mut model).opens
        {
            now["lesson"] = name.into();
        }
        if recorded["shows"].get("answers").is_some() {
            now["answers"] = gone_through(&mut model);
        }
        hold(link, &recorded["shows"], &now);
    }
}
