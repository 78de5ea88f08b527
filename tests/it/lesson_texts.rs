//! Checks that lesson text fits the layout, and detects changes to questions.

use crate::effort;
use crate::lesson::{self, Act, Lesson, Look};
use crate::tests::scenarios::{files_of, read};
use crate::tests::snapshot;

/// Character limit for questions, tasks and goals, which are set in large type.
const HEADLINE_MAX: usize = 110;
/// Character limit for an explanation: `because` and `after` together.
const EXPLANATION_MAX: usize = 220;

fn lessons() -> impl Iterator<Item = (String, Lesson)> {
    files_of("lessons").into_iter().map(|path| {
        let name = path.file_stem().expect("a name").to_string_lossy().into_owned();
        (name, lesson::parse(&read(&path)).expect("a lesson"))
    })
}

#[test]
fn every_step_fits_beside_the_stage() {
    let is_panel = |look: &&Look| {
        matches!(look, Look::Quorum | Look::Request | Look::Replicas | Look::Diagram)
    };
    for (name, lesson) in effort::thinned(lessons(), 15) {
        let fits = |text: String, most| assert!(text.chars().count() <= most, "{name}: {text}");
        for (at, step) in lesson.steps().iter().enumerate() {
            assert!(step.look.iter().filter(is_panel).count() <= 1, "{name}, step {}", at + 1);
            let (before, after) = (lesson.begin(at), lesson.begin(at + 1));
            let (before, after) = (before.moment(&lesson), after.moment(&lesson));
            match &step.act {
                Act::You(task) => fits(task.text.fill(&before), HEADLINE_MAX),
                Act::Ask(question) => {
                    fits(question.text.fill(&before), HEADLINE_MAX);
                    for choice in lesson.predict(question, &before).choices {
                        let texts = choice.because.iter().chain(&step.after);
                        fits(texts.map(|text| text.fill(&after)).collect(), EXPLANATION_MAX);
                    }
                }
                Act::Tell | Act::Do(_) => {}
            }
        }
        if let Some(puzzle) = lesson.puzzle() {
            fits(puzzle.goal.fill(&lesson.board(puzzle).moment(&lesson)), HEADLINE_MAX);
        }
    }
}

/// Learners' saved answers refer to questions by step number. If a line changes here, add a row to
/// `src/homework/revisions.rs` before you accept it.
#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn a_changed_question_needs_a_revision() {
    let mut lines = String::new();
    for (name, lesson) in lessons() {
        for (at, step) in lesson.steps().iter().enumerate() {
            if let Act::Ask(question) = &step.act {
                let prediction = lesson.predict(question, &lesson.begin(at).moment(&lesson));
                let right = serde_json::to_string(prediction.right()).expect("JSON");
                lines += &format!("{name} {} {right}\n", at + 1);
            }
        }
    }
    snapshot::file(snapshot::Kind::Data, "it/lesson_questions.txt", &lines);
}
