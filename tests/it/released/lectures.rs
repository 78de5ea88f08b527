//! A released lecture still plays each of its parts. `tests/e2e/released_teaching.spec.mjs` checks the
//! teacher's texts.

use super::fixtures::{read, read_json};
use super::links::{card, open};
use crate::app::examples::LECTURE;
use crate::app::{Model, Tone};
use serde_json::Value;

const FILE: &str = "0.4.0/lecture/lecture.json";

fn opened(text: &str) -> Model {
    let mut model = Model::new();
    open(&mut model, text);
    assert!(model.notices().iter().all(|notice| notice.tone != Tone::Error), "{text}");
    model
}

/// Asserts that the app is playing `part`, the JSON of one part of a lecture file.
fn assert_plays(model: &Model, part: &Value) {
    let plays = &part["plays"];
    assert_eq!(model.is_in_lesson(), plays["scene"].is_null() && plays["run"].is_null(), "{plays}");
    if let Some(name) = plays["scene"].as_str() {
        let scene = model.run().cues().lecture().expect("a scene");
        assert_eq!(LECTURE[scene.number].example.name, name);
        assert_eq!(scene.watch.as_deref(), part["question"].as_str());
    } else if let Some(run) = plays.get("run") {
        let mut saved: Value = serde_json::from_str(&model.saved_run()).expect("a file");
        saved.as_object_mut().expect("an object").remove("lines");
        assert_eq!(
            saved,
            serde_json::from_str::<Value>(&opened(&run.to_string()).saved_run()).expect("a file")
        );
        assert_eq!(model.run().cues().demo_question().as_deref(), part["question"].as_str());
        assert_eq!(
            crate::app::SpeakerNotes::of(model).and_then(|it| it.note).as_deref(),
            part["note"].as_str()
        );
    } else {
        let alone = match plays["lesson"].as_str() {
            Some(name) => format!("lesson={name}"),
            None => plays["own_lesson"].to_string(),
        };
        let (card, alone) = (card(model), card(&opened(&alone)));
        assert_eq!((&card.title, &card.say, card.steps), (&alone.title, &alone.say, alone.steps));
    }
}

#[test]
fn a_lectures_link_opens_each_part() {
    let address = read("0.4.0/lecture/link.txt");
    let (_, link) = address.trim_end().split_once('#').expect("a fragment");
    let file = read_json(FILE);
    let parts = file["lecture"].as_array().expect("parts");
    assert_plays(&opened(link), &parts[0]);
    for (at, part) in parts.iter().enumerate() {
        assert_plays(&opened(&format!("{link}&part={}", at + 1)), part);
    }
}

#[test]
fn a_lectures_file_opens_its_first_part() {
    assert_plays(&opened(&read(FILE)), &read_json(FILE)["lecture"][0]);
}

#[test]
fn an_own_run_opens_where_its_question_is() {
    let address = read("0.5.0/lecture/link.txt");
    let (_, link) = address.trim_end().split_once('#').expect("a fragment");
    for text in [link, &read("0.5.0/lecture/lecture.json")] {
        let depiction = opened(text).depiction();
        assert!(depiction.stage.nodes.iter().any(|node| !node.holds.is_empty()), "Alice has put");
        assert!(depiction.now.as_us() <= 38_150, "Bob's get is still to come");
    }
}

#[test]
fn a_runs_question_and_note_become_its_lines() {
    let file = "0.8.0/teaching/lecture.json";
    assert_plays(&opened(&read(file)), &read_json(file)["lecture"][0]);
}
