//! Receipts for the built-in lessons and for a custom one still open with every answer and the same grade.

use crate::effort;
use crate::entries;
use crate::held::hold;
use crate::links::{card, open};
use quorumscope::app::Model;
use quorumscope::scene::LessonPart;
use serde_json::{Value, json};

/// Opens a receipt (a student's submitted result) and returns its summary.
fn review(link: &str) -> Value {
    let mut model = Model::new();
    open(&mut model, link);
    let card = card(&model);
    let LessonPart::Reviews(review) = &card.part else { panic!("no summary: {link}") };
    // A lesson may gain questions and renumber its steps.
    let answered = review.rows.iter().filter(|row| row.said.is_some());
    json!({
        "right": answered.map(|row| row.is_right).collect::<Vec<_>>(),
        "solved": review.total.is_solved,
    })
}

#[test]
fn a_receipt_keeps_its_answers_and_its_grade() {
    let releases = ["006572b", "479f356a", "7db9626f", "5fffe91d", "dab2db23", "cc616a0b"];
    for recorded in
        effort::thinned(releases.iter().flat_map(|at| entries(&format!("{at}/receipts.json"))), 8)
    {
        let now = review(recorded["link"].as_str().expect("a link"));
        hold(recorded["lesson"].as_str().expect("a name"), &recorded["shows"], &now);
    }
}
