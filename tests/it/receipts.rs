//! Receipts that were submitted before a lesson changed, or that come from another version.

use crate::app::{LessonMsg, Model, Request, update};
use crate::depiction::{AnswerForm, LessonPart, LessonReview};
use crate::link;
use crate::tests::it::app_lessons::{card, onward, open, reveal};
use serde_json::{Value, json};

/// A lesson with one question of each kind (choice, nodes, number, clock) and a text-only step.
const LESSON: &str = r#"{
    "version": 1, "title": "Changed", "clients": ["Alice"],
    "cluster": {"nodes": ["A", "B", "C"], "preference": {"*": ["A", "B", "C"]}},
    "script": [{"seed": {"key": "cart", "value": ["milk"]}}],
    "lesson": {"question": "What has changed?", "minutes": 1, "steps": [
        {"ask": "What is read?", "do": [{"get": {"id": "g", "client": "Alice", "key": "cart"}}],
         "measure": {"op": "g", "of": "values"}, "others": [{"answer": [["eggs"]], "because": "No."}]},
        {"ask": "Who keeps it?", "measure": {"preference_list": "cart"},
         "others": [{"answer": ["A"], "because": "No."}]},
        {"ask": "How many siblings?", "measure": {"count": "siblings", "key": "cart"},
         "others": [{"answer": 2, "because": "No."}]},
        {"ask": "Which clock?", "do": [{"put": {"id": "p", "client": "Alice", "key": "cart", "via": "A",
         "value": ["tea"], "context": "none"}}], "measure": {"op": "p", "of": "clock"},
         "others": [{"answer": {"B": 1}, "because": "No."}]},
        {"say": "That was all."}
    ]}
}"#;
const STEPS: usize = 5;

/// Opens a learner's submission with these answers, which are keyed by step number. Returns the model and the link.
fn opened(answers: &Value) -> (Model, String) {
    let receipt = json!({"lesson": "", "text": LESSON, "answers": answers, "later": {"x": 1}});
    let link = link::to_receipt(&receipt.to_string());
    let mut model = Model::new();
    open(&mut model, &link);
    assert!(model.notices().is_empty(), "{:?}", model.notices());
    // The summary comes before the lesson.
    assert!(matches!(card(&model).part, LessonPart::Reviews(_)));
    update(&mut model, LessonMsg::Onward);
    (model, link)
}

/// Plays the current step and advances to the next.
fn next(model: &mut Model) {
    let step = card(model).step;
    while card(model).step == step {
        onward(model);
    }
}

#[test]
fn answers_that_fit_are_filled_in_and_judged() {
    let (mut model, _) = opened(&json!({
        "1": {"values": [["milk"]]}, "2": {"nodes": ["A", "C"]}, "3": {"number": 1}, "4": {"clock": {"A": 1}},
    }));
    for is_right in [true, false, true, true] {
        assert_eq!(card(&model).outdated, None);
        assert!(card(&model).is_ready);
        onward(&mut model);
        assert!(reveal(&model).said.is_some());
        assert_eq!(reveal(&model).is_same, is_right, "step {}", card(&model).step);
        onward(&mut model);
    }
}

#[test]
fn answers_that_no_longer_fit_are_shown_and_not_judged() {
    let options_gone = [
        (json!({"values": [["bread"]]}), "bread"),
        (json!({"nodes": ["A", "Zoe"]}), "Zoe"),
        (json!({"is": true}), "yes"),
        (json!({"clock": {"Zoe": 1}}), "Zoe"),
        (json!({"number": 77}), "77"),
    ];
    let other_kinds = [
        (json!({"number": 77}), "77"),
        (json!({"values": [["bread"]]}), "bread"),
        (json!({"nodes": ["B"]}), "B"),
        (json!({"outcome": "unknown"}), "unknown"),
        (json!({"clock": {"A": 78}}), "78"),
    ];
    for answers in [options_gone, other_kinds] {
        let mut written = json!({"6": {"nodes": ["Yan"]}, "900": {"number": 12}});
        for (at, (answer, _)) in answers.iter().enumerate() {
            written[(at + 1).to_string()] = answer.clone();
        }
        let (mut model, link) = opened(&written);
        for (_, shown) in answers {
            let here = card(&model);
            let outdated = here.outdated.as_deref().expect("the answer is shown");
            assert!(outdated.contains(shown) && here.heard.contains(shown), "{outdated}");
            if matches!(here.part, LessonPart::Asks(_)) {
                assert!(!here.is_ready, "step {} is not answered", here.step);
                onward(&mut model);
                onward(&mut model);
                let told = reveal(&model);
                assert_eq!((told.said, told.because, told.is_same), (None, None, false));
                assert!(card(&model).outdated.is_some());
            }
            next(&mut model);
        }
        // Steps that the lesson no longer has are shown at its end.
        let outdated = card(&model).outdated.clone().expect("two more answers");
        assert!(outdated.contains("Yan") && outdated.contains("12"), "{outdated}");
        let LessonPart::Ends(end) = &card(&model).part else { panic!("the end") };
        assert_eq!((card(&model).step as usize, end.predictions), (STEPS + 1, 0));
        // The URL still contains the whole receipt.
        assert!(update(&mut model, LessonMsg::Back).contains(&Request::ShowAddress(link)));
    }
}

#[test]
fn an_unreadable_answer_does_not_affect_the_others() {
    let (mut model, _) = opened(&json!({
        "1": {"shape": "round"}, "2": {"nodes": ["A", "B", "C"]}, "3": 5, "x": {"number": 1},
    }));
    assert_eq!(card(&model).outdated, None);
    next(&mut model);
    let LessonPart::Asks(AnswerForm::Nodes(nodes)) = &card(&model).part else { panic!("nodes") };
    assert!(nodes.iter().all(|node| node.is_chosen));
}

fn review(link: &str) -> (LessonReview, Model) {
    let mut model = Model::new();
    open(&mut model, link);
    let LessonPart::Reviews(review) = card(&model).part.clone() else { panic!("a summary") };
    (review, model)
}

fn judged(review: &LessonReview) -> Vec<(u32, bool)> {
    review.rows.iter().filter_map(|row| Some((row.step, row.is_right?))).collect()
}

#[test]
fn an_old_answer_follows_its_question_to_another_step() {
    let receipt = json!({"lesson": "hinted-handoff", "answers": {
        "4": {"values": [["eggs", "milk"]]}, "5": {"values": [["eggs", "jam", "milk"]]},
    }});
    let (review, model) = review(&link::to_receipt(&receipt.to_string()));
    assert_eq!(judged(&review), [(5, true), (6, true)]);
    assert_eq!(card(&model).outdated, None);
}

#[test]
fn an_answer_to_another_edition_is_not_judged_even_if_it_fits() {
    for (edition, is_judged) in [(json!(null), false), (json!(1), true), (json!(999), false)] {
        let answers = json!({"5": {"values": [["eggs", "jam", "milk"]]}});
        let receipt = json!({"lesson": "siblings", "edition": edition, "answers": answers});
        let (review, model) = review(&link::to_receipt(&receipt.to_string()));
        assert_eq!(judged(&review).len(), usize::from(is_judged), "{edition}");
        assert_eq!(card(&model).outdated.is_none(), is_judged, "{edition}");
    }
}

#[test]
fn a_new_receipt_keeps_its_steps() {
    let mut model = Model::new();
    open(&mut model, "lesson=hinted-handoff&step=5");
    update(&mut model, LessonMsg::Choose(0));
    onward(&mut model);
    let requests = update(&mut model, LessonMsg::CopyReceipt);
    let [Request::CopyLink(link)] = &*requests else { panic!("a link, not {requests:?}") };
    assert!(matches!(judged(&review(link).0)[..], [(5, _)]));
}

#[test]
fn a_solution_to_an_earlier_puzzle_is_listed_but_not_judged() {
    let receipt = json!({"lesson": "vector-clocks", "solution": Model::new().saved_run()});
    let (review, _) = review(&link::to_receipt(&receipt.to_string()));
    let last = review.rows.last().expect("a row");
    assert_eq!((review.total.is_solved, last.said.is_some(), last.is_right), (None, true, None));
}
