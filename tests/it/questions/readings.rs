//! When a question is answered: in a lecture's style, in an exam's, and in what earlier editions stored.

use super::stories::{SeededProblem, Style};
use crate::homework::problem::StoryProblem;
use crate::load::{self, TypedWords};
use crate::notation;
use crate::question::{Moment, StoryQuestion};
use crate::scenario::{self, Edition};

fn questions(text: &str) -> Vec<StoryQuestion> {
    let story = load::story(text);
    story.check().expect(text);
    story.review(false).questions
}

/// Returns a question's answer, or its two answers with a slash between them.
fn result(question: &StoryQuestion) -> String {
    match &question.solution {
        Ok(solution) => solution.right.text.clone(),
        Err(_) => Vec::from_iter(question.rewrites.iter().map(|it| &*it.result)).join(" / "),
    }
}

fn results(text: &str) -> Vec<String> {
    questions(text).iter().map(result).collect()
}

fn reworded(text: &str, answer: usize, words: &str) -> String {
    notation::with_words(text, notation::read(text).teacher_lines[answer].0, words)
}

/// Returns `text` with each question that has two readings reworded for its style.
pub(super) fn settled(mut text: String, styles: &[Style]) -> String {
    for (at, style) in styles.iter().enumerate().rev() {
        let question = questions(&text).swap_remove(at);
        let is_meant = |moment| (moment == Moment::Here) == (*style == Style::Exam);
        if let Some(rewrite) = question.rewrites.iter().find(|it| is_meant(it.moment)) {
            text = reworded(&text, question.answer, &rewrite.words);
        }
    }
    text
}

/// In these stories, `?` stands for an `Ask:` line and the start of its `Answer:`, and `;` for a line's end.
const CASES: [(&str, &[&str]); 12] = [
    // Only one reading can be answered.
    ("?what Bob reads;Alice puts 1 via A;Bob gets via B;?the smallest R", &["1", "2"]),
    // No question follows.
    ("Alice puts 1 via A;?what B holds;Alice puts 2 via A", &["2"]),
    // Each question of a lecture has its own request.
    (
        "x starts as 0;Bob gets via B;?what Bob reads;Alice gets via A;Alice puts 1 via A;Bob gets via B;?the smallest R;Kill C",
        &["1", "2"],
    ),
    // Before and after, twice.
    (
        "?the smallest R;From now on: W = 3;?the smallest R;From now on: W = 1;?the smallest R",
        &["2", "1", "3"],
    ),
    // An exam.
    (
        "Alice puts 1 via A;Bob gets via B;?what Bob reads;Alice puts 2 via A;Bob gets via B;?what Bob reads",
        &["1 / 2", "2"],
    ),
    ("?the smallest R;From now on: W = 3;Ask: Why?", &["2 / 1"]),
    // An earlier question of the stack has played the put.
    (
        "?whether Alice's put is saved;?what B holds;?who holds 1;Alice puts 1 via A",
        &["saved", "nothing / 1", "A, B and C"],
    ),
    // The request fits above, and beyond a `Say:`.
    (
        "W = 3;Alice puts 1 via A;Kill C;?whether Alice's put is saved;Say: Again.;Alice puts 2 via A",
        &["saved / not acknowledged"],
    ),
    // The line says when.
    ("Alice puts 1 via A;?what B holds, before the next step.;Alice puts 2 via A", &["1"]),
    ("Ask: ;Alice puts 1 via A;Answer: what B holds;Alice puts 2 via A", &["1"]),
    // A message's line belongs to its request.
    ("Ask: ;Alice puts 1 via A;Answer: who holds 1;Drop the write to C;Kill B", &["A and B"]),
    // The steps below have another key.
    (
        "Alice puts 1 via A;?what B holds;?whether Bob's put is saved;Bob puts y = 2 via A",
        &["1 / 2", "saved"],
    ),
];

fn story_of(case: &str) -> String {
    let lines =
        case.replace("Why?", "Why").replace('?', "Ask: ;Answer: ").replace("Ask: ;", "Ask: Well;");
    format!("3 nodes, strict\n{}", lines.replace(';', "\n"))
}

#[test]
fn a_question_has_one_reading_or_offers_both() {
    for (case, expected) in CASES {
        assert_eq!(results(&story_of(case)), expected, "{case}");
    }
}

#[test]
fn no_style_gets_another_key_than_was_meant() {
    let (mut answered, mut refused) = (0, 0);
    for seed in 0..60 {
        let problem = SeededProblem::of(seed);
        // Each part by itself, as the last of an exam, has one reading.
        let alone =
            |count| questions(&problem.written(&vec![Style::Exam; count])).remove(count - 1);
        let meant = Vec::from_iter((1..=problem.parts.len()).map(alone));
        for styles in problem.styles(seed) {
            let text = problem.written(&styles);
            for (at, (own, meant)) in questions(&text).iter().zip(&meant).enumerate() {
                if meant.solution.is_err() {
                    continue;
                }
                if own.rewrites.is_empty() {
                    assert_eq!(result(own), result(meant), "question {at} of\n{text}");
                    answered += 1;
                    continue;
                }
                assert!(own.rewrites.iter().any(|it| it.result == result(meant)), "{at}: {text}");
                for rewrite in &own.rewrites {
                    let text = reworded(&text, own.answer, &rewrite.words);
                    assert_eq!(results(&text)[at], rewrite.result, "{text}");
                }
                refused += 1;
            }
        }
    }
    println!("{answered} questions were answered as meant, and {refused} had two readings");
    assert!(answered > 300 && refused > 30, "{answered} and {refused}");
}

#[test]
fn a_rewrite_keeps_the_rest_of_its_line() {
    for line in ["Answer: old", "  - answer:old  # why: old", "Step 3: Answer: old"] {
        let reworded = notation::with_words(&format!("Ask: old\n{line}\n"), 2, "new");
        assert_eq!(reworded, format!("Ask: old\n{}\n", line.replacen("old", "new", 1)));
    }
}

/// What 0.9.0 answered for [`CASES`].
const FIRST_EDITION: [&[&str]; 12] = [
    &["1", "2"],
    &["2"],
    &["1", "2"],
    &["1", "3", "3"],
    &["2", "2"],
    &["1"],
    &["saved", "nothing", "A, B and C"],
    &["saved"],
    // It didn't know this line's ending.
    &[],
    &["2"],
    &["A and B"],
    &["nothing", "saved"],
];

fn stored_cases() -> impl Iterator<Item = (String, &'static [&'static str])> {
    let both = CASES.iter().zip(FIRST_EDITION).filter(|it| !it.1.is_empty());
    both.map(|(case, answers)| (story_of(case.0), answers))
}

#[test]
fn a_stored_text_keeps_its_answers_and_changes_only_where_it_must() {
    for (text, old) in stored_cases() {
        let migrated = notation::migrated(&text, Edition::First);
        assert_eq!(results(&migrated), old, "{migrated}");
        let has_late_answer = text.contains("Well\nAlice");
        assert!(migrated == text || results(&text) != old || has_late_answer, "{migrated}");
    }
}

#[test]
fn a_stored_file_without_its_text_keeps_its_answers() {
    for (text, old) in stored_cases() {
        let file = load::story(&text).json(TypedWords::Dropped);
        let opened = |file: &str| load::story_in(&scenario::parse(file).expect(file)).expect(file);
        assert_eq!(results(&opened(&file)), results(&text), "{file}");
        assert_eq!(results(&opened(&file.replace(",\"edition\":2", ""))), old, "{file}");
    }
}

#[test]
fn marking_names_each_stored_question_that_reads_differently_today() {
    for (text, old) in stored_cases() {
        let problem = StoryProblem::read(&notation::migrated(&text, Edition::First)).expect(&text);
        let changed =
            Vec::from_iter(results(&text).into_iter().zip(old).filter(|it| it.0 != *it.1));
        let doubts = problem.doubts(&text);
        assert_eq!(doubts.len(), changed.len(), "{text}: {doubts:?}");
        for (doubt, (today, old)) in doubts.iter().zip(changed) {
            assert!(today.split(" / ").chain([*old]).all(|it| doubt.contains(it)), "{doubt}");
        }
    }
}
