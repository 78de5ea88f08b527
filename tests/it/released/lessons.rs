//! Lessons written for the releases are still valid and have the same right answers.

use super::fixtures::{files_of, read, read_json};
use super::held::hold;
use crate::effort;
use crate::lesson::{self, Act, Lesson};
use crate::scenario::ProblemKind;
use serde_json::{Value, json};

/// Returns each question's step number and correct answer.
fn answers(lesson: &Lesson) -> Value {
    let steps = lesson.steps().iter().enumerate();
    let answer = |(at, step): (usize, &lesson::NarratedStep)| {
        let Act::Ask(question) = &step.act else { return None };
        let stand = lesson.begin(at);
        let prediction = lesson.predict(question, &stand.moment(lesson));
        Some(
            json!({"step": at + 1, "right": prediction.right(), "options": prediction.choices.len()}),
        )
    };
    steps.filter_map(answer).collect()
}

#[test]
fn a_lesson_has_no_fault_and_asks_for_the_same_answers() {
    check_lessons("");
    check_lessons("0.2.0/");
    check_lessons("0.3.0/");
    check_lessons("0.4.0/");
    check_lessons("0.5.0/");
    check_lessons("0.6.0/");
    check_lessons("0.7.0/");
}

fn check_lessons(release: &str) {
    let recorded = read_json(&format!("{release}results/answers.json"));
    for name in effort::thinned(files_of(&format!("{release}lessons")), 15) {
        let text = read(&name);
        let problems = lesson::check(&text, None);
        assert!(
            problems.iter().all(|one| one.kind() != ProblemKind::Error),
            "{name}: {problems:?}"
        );
        let lesson = lesson::parse(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
        hold(&name, &recorded[&name], &answers(&lesson));
    }
}
