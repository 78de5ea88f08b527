//! Expectations, answers and placeholders about traffic, on networks whose results are known in advance.

use crate::app::{LessonMsg, Model, update};
use crate::tests::it::app_lessons::{onward, open, reveal};
use crate::{lesson, scenario};
use serde_json::{Value, json};

/// Returns a file with three nodes, 10 ms apart and 1 ms from the shoppers. A request takes 2 ms if one
/// answer is enough, and 22 ms otherwise.
fn file(script: Value) -> Value {
    json!({"version": 1, "script": script,
        "cluster": {"nodes": 3, "quorum": {"n": 3, "r": 1, "w": 1}, "quorum_mode": "strict"},
        "network": {"latency": {"fixed": "10ms"}, "client_latency": {"fixed": "1ms"}}})
}

/// Returns steps that take two seconds: `first`, and then traffic from ten shoppers. Each shopper pauses after its put, so
/// that the put reaches the replicas before the shopper reads again.
fn ten_visits(first: Value) -> Vec<Value> {
    let open = json!({"traffic": {"visits_per_second": 10, "pause": "20ms"}});
    vec![first, open, json!({"after": "1s", "traffic": false}), json!({"advance": "1s"})]
}

fn write_all() -> Value {
    json!({"set": {"quorum": {"n": 3, "r": 1, "w": 3}}})
}

fn lesson_of(step: &Value) -> String {
    let mut file = file(json!(ten_visits(json!({"advance": "1s"}))));
    file["lesson"] = json!({"question": "Why?", "minutes": 1, "steps": [step]});
    file.to_string()
}

#[test]
fn expectations_count_the_visits_of_their_period() {
    for (expect, holds) in [
        (json!({"visits": 20, "saved": 10, "not_saved": 10, "stale": 0, "lost": 0}), true),
        (json!({"saved_share": 0.5, "stale_share": 0, "lost_share": {"at_most": 0.1}}), true),
        (json!({"put_ms": 22, "put_p99_ms": 22, "get_ms": 2}), true),
        (json!({"get_ms": {"at_least": 3}}), false),
        (json!({"since": "2s", "visits": 10, "saved": 0}), true),
        (json!({"latest": true, "saved_share": 0}), true),
        (json!({"latest": true, "stale_share": 0}), false),
        (json!({"latest": true, "put_ms": {"at_most": 99}}), false),
        (json!({"since": "3s", "stale": 0}), false),
        (json!({"since": "3s", "visits": 0}), true),
    ] {
        let check = vec![json!({"expect": {"traffic": expect}})];
        let script = [ten_visits(write_all()), ten_visits(json!({"crash": ["C"]})), check].concat();
        let file = scenario::parse(&file(json!(script)).to_string()).expect("a scenario");
        let played = scenario::play(&file);
        assert_eq!(played.held(), holds, "{expect}: {:?}", played.checked);
    }
}

#[test]
fn answers_and_placeholders_describe_the_latest_opening() {
    let cases = json!([
        [
            "put_slowdown",
            5,
            "about 11 times as long",
            "{traffic.put} {traffic.before.put}",
            "22 ms 2 ms"
        ],
        ["get_slowdown", 5, "about as long", "{traffic.get} {traffic.visits}", "2 ms 10"],
        ["stale", [5, 10], "none", "{traffic.stale} of {traffic.reloads}", "0 of 10"],
        [
            "not_saved",
            [5, 10],
            "none",
            "{traffic.saved} {traffic.not_saved} {traffic.lost}",
            "10 0 0"
        ],
    ]);
    for case in cases.as_array().expect("cases") {
        let step = json!({"ask": "Well?", "measure": {"traffic": case[0]}, "after": case[3],
            "do": ten_visits(write_all()), "others": [{"answer": case[1], "because": "No."}]});
        let mut model = Model::new();
        open(&mut model, &lesson_of(&step));
        update(&mut model, LessonMsg::Onward);
        onward(&mut model);
        let told = reveal(&model);
        let texts = [told.was, told.after].map(|text| text.expect("a text").to_string());
        assert_eq!(json!(texts), json!([case[2], case[4]]), "{case}");
    }
}

#[test]
fn a_mistake_is_reported_where_it_is() {
    let ask = |word: &str, answer: Value| {
        json!({"ask": "Well?", "measure": {"traffic": word},
            "others": [{"answer": answer, "because": "No."}]})
    };
    let expect = |counts: Value| json!({"say": "Look.", "do": [{"expect": {"traffic": counts}}]});
    for (step, place) in [
        (json!({"say": "{traffic.gone}"}), "say"),
        (expect(json!({"since": "1s"})), "do[0].expect.traffic"),
        (expect(json!({"since": "1500ms", "stale": 0})), "do[0].expect.traffic.since"),
        (expect(json!({"since": "1s", "latest": true, "stale": 0})), "do[0].expect.traffic.latest"),
        (expect(json!({"stale_share": 30})), "do[0].expect.traffic.stale_share"),
        (ask("stale", json!([1, 3])), "others[0].answer"),
        (ask("put_slowdown", json!(2)), "measure"),
    ] {
        let problems = lesson::check(&lesson_of(&step), None);
        let places: Vec<_> = problems.iter().map(|problem| problem.place().to_string()).collect();
        assert_eq!(places, [format!("lesson.steps[0].{place}")]);
    }
}
