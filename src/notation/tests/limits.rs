//! Random and oversized texts.

use super::{Ending, good, print, read};
use crate::limits::SCENARIO_BYTES_MAX;
use crate::notation::known::KEYWORDS;
use crate::notation::{from_link, reads_like_story};
use crate::sim::random::{Stream, StreamPurpose};
use crate::sim::story::PlayedRun;
use crate::sim::story::STEPS_MAX;
use crate::text::page::story_text::HELP;

const ODD: [&str; 24] = [
    "\"",
    "“",
    "'",
    "'s",
    "{",
    "}",
    "[",
    "(",
    ")",
    ",",
    ":",
    "=",
    "|",
    ";",
    ".",
    "#",
    "\u{202e}",
    "é",
    "👩‍💻",
    "-1",
    "0",
    "99999999999999999999",
    "{\"cluster\": {\"nodes\": 0}}",
    "\r",
];

#[test]
fn no_mutation_panics_and_what_is_read_prints() {
    let lines = Vec::from_iter(HELP.iter().flat_map(|it| it.1));
    let words = Vec::from_iter(KEYWORDS.iter().map(String::as_str).chain(ODD).chain(ODD));
    for seed in 0..crate::effort::small_or(150, 1_500) {
        let mut dice = Stream::new(seed, StreamPurpose::Link(0, 0));
        let mut below = |count: usize| dice.below(count as u64) as usize;
        let mut text = String::new();
        for _ in 0..=below(5) {
            let mut own = Vec::from_iter(lines[below(lines.len())].split(' '));
            for _ in 0..below(3) {
                let at = below(own.len());
                match below(3) {
                    0 if own.len() > 1 => _ = own.remove(at),
                    1 => own[at] = words[below(words.len())],
                    _ => own.insert(at, words[below(words.len())]),
                }
            }
            text += &(own.join(if below(8) == 0 { "" } else { " " }) + "\n");
        }
        reads_like_story(&from_link(&text).unwrap_or_default());
        let mut reading = read(&text);
        assert!(reading.remarks.0.iter().all(|it| it.line() >= 1), "{text}");
        let PlayedRun { history: run, played, .. } = reading.play();
        good(&print(&reading.scenario, &run, &played, Ending::AsPlayed).text);
    }
}

#[test]
fn a_text_past_a_limit_is_refused_at_that_line() {
    let clients: String = (0..100).map(|it| format!("Client {it} gets\n")).collect();
    for (text, line) in [
        ("#".repeat(SCENARIO_BYTES_MAX as usize + 1), 1),
        ("Heal\n".repeat(100_000), STEPS_MAX + 1),
        (format!("Heal\nKill {}", "A, ".repeat(100_000)), 2),
        (format!("Alice puts {}", "x".repeat(5_000)), 1),
        (clients, 65),
        ("2000 nodes".to_owned(), 1),
        ("Then: ".repeat(1_000), 1),
        (format!("{} ?", "3 nodes gossip ".repeat(1_000)), 1),
    ] {
        assert_eq!(
            read(&text).remarks.first_error().map(|it| it.line()),
            Some(line),
            "{}",
            &text[..10]
        );
    }
}
