//! Lessons written for the releases are still valid and have the same right answers.

use crate::effort;
use crate::held::hold;
use crate::{files_of, read, read_json};
use quorumscope::lesson::{self, Act, Lesson};
use quorumscope::scenario::ProblemKind;
use serde_json::{Value, json};

/// Returns each question's step number and correct answer.
fn answers(lesson: &Lesson) -> Value {
    let steps = lesson.steps().iter().enumerate();
    let answer = |(at, step): (usize, &lesson::Step)| {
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
    check_lessons("479f356a/");
    check_lessons("7db9626f/");
    check_lessons("5fffe91d/");
    check_lessons("dab2db23/");
    check_lessons("cc616a0b/");
    check_lessons("1465efb2/");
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
