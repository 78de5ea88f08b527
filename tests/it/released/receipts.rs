//! Receipts for the built-in lessons and for a custom one still open with every answer and the same grade.

use super::fixtures::entries;
use super::held::hold;
use super::links::{card, open};
use crate::app::Model;
use crate::depiction::LessonPart;
use crate::effort;
use serde_json::{Value, json};

/// Opens a receipt and returns its summary.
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
    let releases = ["0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0"];
    for recorded in
        effort::thinned(releases.iter().flat_map(|at| entries(&format!("{at}/receipts.json"))), 8)
    {
        let now = review(recorded["link"].as_str().expect("a link"));
        hold(recorded["lesson"].as_str().expect("a name"), &recorded["shows"], &now);
    }
}
