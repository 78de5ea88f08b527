//! The words that students see never take in an answer, a note or a comment by accident.

use super::{Edition, Ending, good, migrated, print, read};
use crate::sim::story::PlayedRun;

fn story(line: &str) -> String {
    format!("Alice puts 1 via A\n{line}\nBob gets via B")
}

fn words(story: &str) -> String {
    good(story).scenario.lines()[0].text.clone()
}

#[test]
fn a_private_part_is_a_mistake_unless_the_words_are_in_quotes() {
    for line in [
        "Ask: What will Bob read? Answer: what Bob reads",
        "Ask: What will Bob read; ANSWER : what Bob reads",
        "ask: what will bob read answer:what bob reads",
        "Ask: Answer: what Bob reads",
        "Ask: 何？Answer：what Bob reads",
        "Ask: \"x\" is what? Answer: what Bob reads of \"x\"",
        "Ask: “x” is what? Answer: what Bob reads of “x”",
        "Ask: Why? Note: It's on the exam.",
        "Ask: Why? # it's 1",
        "Ask: Why? #1",
        "Ask: Why?# it's 1",
        "Ask: \"Why?\" // it's 1",
        "Say: C is down. note: they forget this",
        "Say: C is down #secret",
        "Say: C is down. Ask: What will Bob read? Answer: what Bob reads",
    ] {
        let error = read(&story(line)).remarks.first_error().map(|it| it.line());
        assert_eq!(error, Some(2), "{line}");
        let (label, text) = line.split_once(": ").unwrap();
        let quoted = story(&format!("{label}: \"{}\"", text.replace('"', "\"\"")));
        assert_eq!(words(&quoted), text);
        assert_eq!(words(&migrated(&story(line), Edition::First)), text);
        let mut reading = good(&quoted);
        let PlayedRun { history: run, played, .. } = reading.play();
        assert_eq!(words(&print(&reading.scenario, &run, &played, Ending::ForEditing).text), text);
    }
    assert_eq!(words(&story("Ask: “Your answer: \"1\"?”")), "Your answer: \"1\"?");
}

#[test]
fn other_words_stay_as_typed() {
    for line in [
        "Ask: \"Is it saved?\"",
        "Ask: Is put #2 saved; or C#, or https://example.org/#a?",
        "Ask: # of replicas?",
        "Ask: Which answers: A or B? See the footnote: it helps.",
        "Say: The answer: 1. Take note: C is down.",
        "Say: Note: C is down.",
    ] {
        assert_eq!(words(&story(line)), line.split_once(": ").unwrap().1);
    }
    let noted = good(&story("Say: Look.\nNote: Ask: Why? Answer: C # is down"));
    assert_eq!(noted.scenario.lines()[1].text, "Ask: Why? Answer: C # is down");
}
