//! A caption is about its picture's key, and about its slide's step.

use crate::pictures::{Still, run};
use crate::snapshot;
use quorumscope::projection::{Selection, View, scene};
use quorumscope::scenario;
use quorumscope::scene::StageView;
use quorumscope::text::log;
use serde_json::json;

fn two_keys() -> String {
    let steps = [
        json!({"put": {"client": "Alice", "key": "apples", "value": "7"}}),
        json!({"get": {"client": "Bob", "key": "pears"}}),
    ];
    run(&json!({"nodes": 3}), &steps)
}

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
fn on_the_page_a_headline_about_another_key_names_the_pictures_too() {
    let history = scenario::play(&scenario::parse(&two_keys()).expect("a run")).history;
    let headline = |key: &str, view| {
        let selection = Selection { key: key.into(), view, ..Selection::default() };
        let view = View { history: &history, time: history.world().now(), selection: &selection };
        scene(&view).headline.expect("a headline").text
    };
    let own = headline("pears", StageView::Sequence);
    assert!(!own.contains("apples") && headline("apples", StageView::Gossip) == own, "{own}");
    let other = headline("apples", StageView::Sequence);
    snapshot::sentence("headlines: about another key", &other, &[&own, "apples"]);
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
    assert!(caption(2).starts_with(&log::crashed(&["C"])), "{}", caption(2));
    assert!(caption(5).starts_with(&log::restarted(&["C"])), "{}", caption(5));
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
