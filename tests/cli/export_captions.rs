//! A caption is about its picture's key, and about its slide's step.

use crate::pictures::Still;
use crate::scripts::{run, two_keys};
use crate::{piped, snapshot};
use serde_json::json;

#[test]
fn picture_and_caption_have_one_key_and_the_picture_names_it() {
    for view in ["ring", "sequence", "quorum", "versions"] {
        for (options, key, other) in [
            ("", "pears", "apples"),
            ("--steps 1", "apples", "pears"),
            ("--key apples", "apples", "pears"),
        ] {
            let still = Still::of(&two_keys(), &format!("--view {view} {options}"));
            let caption = still.caption();
            assert!(caption.contains(key) && !caption.contains(other), "{view}: {caption}");
            assert!(still.is_marked(key), "{view} {options}: {:?}", still.words());
        }
    }
    assert!(
        Still::of(&two_keys(), "--view sequence --key apples --no-caption").is_marked("apples")
    );
}

#[test]
fn a_run_with_one_key_needs_no_mark() {
    let text = run(&json!({"nodes": 3}), &[json!({"put": {"key": "apples", "value": "7"}})]);
    assert!(!Still::of(&text, "--view sequence").is_marked("apples"));
}

#[test]
fn the_program_says_that_a_diagram_lacks_the_other_keys() {
    let warning = Still::of(&two_keys(), "--view sequence").warnings;
    snapshot::sentence("program: export of one key of two", &warning, &["apples", "pears"]);
}

#[test]
fn each_steps_caption_names_that_step() {
    let steps = [
        json!({"put": {"client": "Alice", "key": "x", "value": "1", "via": "A"}}),
        json!({"kill": ["C"]}),
        json!({"put": {"client": "Alice", "key": "x", "value": "2", "via": "A"}}),
        json!({"wait": "1d"}),
        json!({"restart": ["C"]}),
        json!({"advance": "30s"}),
        json!({"get": {"client": "Bob", "key": "x", "via": "A"}}),
    ];
    let text = run(&json!({"preset": "cassandra", "nodes": 3}), &steps);
    let caption = |step: usize| Still::of(&text, &format!("--steps {step}")).caption();
    let log = piped(&["export", "-", "--to", "log.txt"], &text).output;
    for (step, word) in [(2, "down"), (5, " up")] {
        let mut sentences = log.lines().filter_map(|line| Some(line.split_once("  ")?.1.trim()));
        let logged = sentences.find(|it| it.starts_with("C ") && it.contains(word)).expect(&log);
        assert!(caption(step).starts_with(logged), "{}", caption(step));
    }
    assert_eq!(caption(6), Still::of(&text, "").caption());
    let after_wait = run(&json!({"preset": "cassandra", "nodes": 3}), &steps[..4]);
    assert_eq!(caption(4), Still::of(&after_wait, "").caption());
}

#[test]
fn of_two_requests_at_once_each_step_has_its_own() {
    let text = json!({"version": 1, "clients": ["Alice", "Bob"], "script": [
        {"link": {"from": "Alice", "to": "A", "delay": "50ms"}},
        {"get": {"client": "Alice", "key": "x", "via": "A"}},
        {"get": {"client": "Bob", "key": "x", "via": "B"}},
        {"run_until": "idle"}
    ]});
    for (step, own, other) in [(2, "Alice", "Bob"), (3, "Bob", "Alice")] {
        let caption = Still::of(&text.to_string(), &format!("--steps {step}")).caption();
        assert!(caption.contains(own) && !caption.contains(other), "{step}: {caption}");
    }
}
