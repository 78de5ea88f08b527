//! A step's picture shows what its question is about, with the numbers that its text gives.

use crate::app::{FileMsg, LessonMsg, Model, ViewMsg, update};
use crate::depiction::{CardTone, Label, LessonPart, Mark, Onward, Size};
use crate::text::page::ring::Errand;
use crate::text::page::{merging, pieces, version_view};

/// Opens a lesson at `step`, with the picture sized for a phone.
pub(super) fn at_step(name: &str, step: u32) -> Model {
    let text =
        std::fs::read_to_string(format!("{}/lessons/{name}.json", env!("CARGO_MANIFEST_DIR")));
    let mut model = Model::new();
    model.resize_stage(Size { width: 3_900, height: 3_270 });
    update(
        &mut model,
        FileMsg::OpenText(crate::link::to_own_lesson(&text.expect("a lesson"), step)),
    );
    model
}

pub(super) fn played(mut model: Model) -> Model {
    while model.lesson().expect("a lesson").card.onward != Onward::Next {
        update(&mut model, LessonMsg::Onward);
    }
    model
}

pub(super) fn labels(model: &Model) -> Vec<Label> {
    let text = |mark: &Mark| if let Mark::Text(label) = mark { Some(label.clone()) } else { None };
    model.depiction().stage.drawing.marks().filter_map(text).collect()
}

fn numbers(text: &str) -> Vec<u32> {
    text.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse().ok()).collect()
}

fn drawn_numbers(model: &Model) -> Vec<u32> {
    labels(model).iter().flat_map(|label| numbers(&label.text)).collect()
}

#[test]
fn a_chart_shows_the_answer_only_after_the_question() {
    // The last number is the answer's place among the numbers in the step's text.
    for (name, step, place) in [
        ("stale-rate", 1, 0),
        ("stale-rate", 5, 0),
        ("slow-node", 2, 0),
        ("slow-node", 3, 2),
        ("hot-cart", 2, 0),
        ("more-nodes", 1, 0),
    ] {
        let model = at_step(name, step);
        let (before, model) = (drawn_numbers(&model), played(model));
        let LessonPart::Reveals(told) = model.lesson().expect("a lesson").card.part.clone() else {
            panic!("an answer")
        };
        let answer = numbers(&told.after.expect("a text"))[place];
        assert!(
            !before.contains(&answer) && drawn_numbers(&model).contains(&answer),
            "{name} {step}: {answer}"
        );
        assert!(model.depiction().strip.is_none());
    }
}

#[test]
fn every_request_gets_a_dot() {
    // Each opening's visits a second, times its seconds.
    for (name, visits) in [("slow-node", 25 * 4 + 25 * 5), ("stale-rate", 2 * 50 * 4)] {
        let depiction = played(at_step(name, 2)).depiction();
        let dots = depiction.stage.drawing.marks().map(|mark| match mark {
            Mark::Path { path, role: "solid" } => path.matches('M').count(),
            _ => 0,
        });
        assert_eq!(dots.sum::<usize>(), visits, "{name}");
    }
}

#[test]
fn a_question_hides_the_result_of_the_step_before() {
    let quorum = at_step("quorum", 3);
    assert_eq!(drawn_numbers(&quorum), [3, 1], "the new W and R");
    assert_eq!(quorum.depiction().stage.clients[0].tone, CardTone::Idle);
    let seat = at_step("last-seat", 3);
    assert_eq!(drawn_numbers(&seat), [12]);
    assert!(seat.depiction().stage.nodes.iter().all(|node| node.holds.is_empty()));
    let likes = at_step("counting-likes", 3);
    assert!(
        drawn_numbers(&likes).contains(&11)
            && labels(&likes).iter().all(|it| *it.text != *merging::UNKNOWN)
    );
}

#[test]
fn a_merge_names_the_item_that_it_brought_back() {
    for (step, (title, _)) in
        [(4, version_view::merged("Alice", 2)), (6, version_view::returned("milk", "Bob"))]
    {
        let mut model = played(at_step("siblings", step));
        assert!(labels(&model).iter().all(|it| *it.text != title), "the lesson narrates alone");
        update(&mut model, LessonMsg::GoFreely);
        assert!(labels(&model).iter().any(|it| *it.text == title), "{title}");
    }
}

#[test]
fn the_ring_says_how_a_copy_arrived() {
    for (name, step, errand, nodes) in [
        ("repair", 1, Errand::Handoff, "C"),
        ("repair", 3, Errand::ReadRepair, "C"),
        ("repair", 5, Errand::AntiEntropy, "C"),
        ("deleted-item", 5, Errand::Purge, "AB"),
        ("any-node", 2, Errand::Forward, "E"),
    ] {
        let says_it = |mark: &Mark| matches!(mark, Mark::Text(it) if pieces::errand(errand).contains(&it.text.to_string()));
        let noted = |model: &Model| -> String {
            let depiction = model.depiction();
            depiction
                .stage
                .nodes
                .iter()
                .filter(|it| it.marks.iter().any(says_it))
                .map(|it| &*it.name)
                .collect()
        };
        let model = at_step(name, step);
        assert_eq!([noted(&model), noted(&played(model))], ["", nodes], "{name} {step}");
    }
}
