//! Lessons about many keys: their texts, answers and expectations agree with arithmetic.

use crate::app::{LessonMsg, Model};
use crate::tests::it::app_lessons::{card, onward, open, reveal};
use crate::{lesson, scenario};
use serde_json::{Value, json};

/// Returns a lesson file with these `steps` and four keys. A is the first replica of three of the keys, and C of the
/// fourth.
fn file(steps: Value) -> Value {
    let seed = |key| json!({"seed": {"key": key, "value": "v"}});
    json!({"version": 1, "script": (["a", "b", "c", "d"].map(seed)),
        "cluster": {"nodes": 6, "ring": {"from": 0, "to": 59},
            "tokens": {"A": 9, "B": 19, "C": 29, "D": 39, "E": 49, "F": 59},
            "positions": {"a": 1, "b": 2, "c": 3, "d": 25}},
        "lesson": {"question": "Why?", "minutes": 1, "steps": steps}})
}

/// Plays a question, and returns its answer and its explanation.
fn asked(step: &Value) -> [String; 2] {
    let mut model = Model::new();
    open(&mut model, &file(json!([step])).to_string());
    crate::app::update(&mut model, LessonMsg::Onward);
    onward(&mut model);
    let told = reveal(&model);
    assert!(!told.has_why);
    [told.was, told.after].map(|text| text.expect("a text").to_string())
}

#[test]
fn answers_and_placeholders_match_a_ring_worked_out_by_hand() {
    let cases = json!([
        ["busiest", {}, {"advance": "1ms"}, "about 5 times the fair share",
            "{keys.busiest} {keys.most} {keys.least} {keys.fair} {keys.count}", "A 3 0 1 4"],
        ["busiest", {"copies": true}, {"advance": "1ms"}, "about 2 times the fair share",
            "{keys.busiest} {keys.most} {keys.fair} {keys.copies}", "C 4 2 12"],
        ["moved", {}, {"leave": ["C"]}, "about 2 in 6",
            "{keys.moved} {keys.takers} {keys.displaced}", "1 D 1"],
        ["takers", {"copies": true}, {"leave": ["C"]}, "D and F", "{keys.moved}", "4"],
        ["without_quorum", {}, {"crash": ["A", "D"]}, "none",
            "{keys.fatal_pairs} of {keys.pairs}", "6 of 15"],
        ["without_quorum", {}, {"crash": ["A", "C"]}, "about 5 in 6", "{keys.without_quorum}", "3"],
    ]);
    for case in cases.as_array().expect("cases") {
        let wrong = match case[0].as_str() {
            Some("busiest") => json!(9),
            Some("takers") => json!(["A"]),
            _ => json!([1, 9]),
        };
        let step = json!({"ask": "Well?", "measure": {"keys": case[0]}, "keys_after": case[1],
            "do": [case[2]], "after": case[4], "others": [{"answer": wrong, "because": "No."}]});
        assert_eq!(json!(asked(&step)), json!([case[3], case[5]]), "{case}");
    }
}

#[test]
fn a_text_reads_the_picture_that_it_appears_with() {
    let mut model = Model::new();
    let steps =
        json!([{"say": "{keys.copies}", "keys": {"copies": true}}, {"say": "{keys.copies}"}]);
    open(&mut model, &file(steps).to_string());
    assert_eq!(card(&model).say.as_deref(), Some("12"));
    onward(&mut model);
    assert_eq!(card(&model).say.as_deref(), Some("4"));
}

#[test]
fn expectations_count_keys_and_crashed_nodes() {
    let mut file = file(json!([]));
    file.as_object_mut().expect("a file").remove("lesson");
    for (expect, holds) in [
        (json!({"keys": {"displaced": 1, "without_quorum": 3}}), true),
        (json!({"keys": {"displaced": 0}}), false),
        (json!({"keys": {"without_quorum": {"at_most": 2}}}), false),
        (json!({"nodes_down": 2}), true),
        (json!({"nodes_down": 3}), false),
    ] {
        let mut file = file.clone();
        file["script"].as_array_mut().expect("a script").extend([
            json!({"leave": ["C"]}),
            json!({"run_until": "idle"}),
            json!({"crash": ["A", "B"]}),
            json!({"expect": expect}),
        ]);
        let played = scenario::play(&scenario::parse(&file.to_string()).expect("a scenario"));
        assert_eq!(played.held(), holds, "{expect}");
    }
}

#[test]
fn a_mistake_is_reported_where_it_is() {
    let ask = |answer: Value| {
        json!({"ask": "Well?", "measure": {"keys": "moved"},
            "others": [{"answer": answer, "because": "No."}]})
    };
    for (step, place) in [
        (json!({"say": "Look.", "keys": {"tokens": 0}}), "keys.tokens"),
        (json!({"say": "Look.", "keys": {"nodes": 5000}}), "keys.nodes"),
        (json!({"say": "Look.", "keys_after": {}}), "keys_after"),
        (json!({"say": "{keys.gone}"}), "say"),
        (json!({"say": "Look.", "do": [{"expect": {"keys": {}}}]}), "do[0].expect.keys"),
        (ask(json!([8, 7])), "others[0].answer"),
        (ask(json!(43)), "others[0].answer"),
    ] {
        let problem = lesson::parse(&file(json!([step])).to_string()).expect_err(place);
        assert_eq!(problem.place(), format!("lesson.steps[0].{place}"));
    }
}
