//! What a file leaves out or spells out: parts of a quorum, and counts as words.

use crate::scenario::{self, ProblemKind};
use serde_json::{Value, json};

/// Returns the quorum after these `set` steps, as a saved run has it.
fn quorum_after(preset: &str, first: &Value, changes: &[Value]) -> Value {
    let script = Vec::from_iter(changes.iter().map(|it| json!({"set": {"quorum": it}})));
    let cluster = json!({"preset": preset, "nodes": 5, "quorum": first});
    let text = json!({"version": 1, "cluster": cluster, "script": script}).to_string();
    assert_eq!(scenario::check(&text), []);
    let run = scenario::parse(&text).expect("a scenario");
    let quorum = scenario::play(&run).history.world().cluster().policy.quorum;
    json!(scenario::format::Quorum::of(quorum))
}

#[test]
fn a_set_keeps_what_it_does_not_name() {
    let (first, second) = (json!({"n": 5, "r": "quorum", "w": 2}), json!({"n": 4, "r": 1, "w": 3}));
    for preset in ["dynamo", "riak", "cassandra"] {
        for named in ["", "n", "r", "w", "nr", "nw", "rw", "nrw"] {
            let (mut change, mut expected) = (json!({}), first.clone());
            for name in named.chars().map(String::from) {
                change[&name] = second[&name].clone();
                expected[&name] = second[&name].clone();
            }
            assert_eq!(quorum_after(preset, &first, &[change]), expected, "{preset} {named}");
        }
    }
    let changes = [json!({"w": 3}), json!({"r": 2})];
    assert_eq!(quorum_after("mysql", &first, &changes), json!({"n": 5, "r": 2, "w": 3}));
}

#[test]
fn only_a_whole_quorum_clears_the_primaries() {
    let (first, whole) =
        (json!({"n": 3, "r": 2, "w": 2, "pw": 2}), json!({"n": 3, "r": 1, "w": 2}));
    assert_eq!(quorum_after("riak", &first, &[json!({"r": 1})])["pw"], 2);
    assert_eq!(quorum_after("riak", &first, std::slice::from_ref(&whole)), whole);
}

#[test]
fn a_kept_count_must_fit_the_new_n() {
    let problem = scenario::parse(r#"{"version": 1, "script": [{"set": {"quorum": {"n": 1}}}]}"#);
    assert_eq!(problem.expect_err("R is 2").place(), "script[0].set.quorum.r");
}

#[test]
fn a_count_as_a_word_gets_a_warning() {
    for (fields, place, advice) in [
        (r#""cluster": {"nodes": "four"}"#, "cluster.nodes", "4"),
        (r#""cluster": {"nodes": "Twenty-one"}"#, "cluster.nodes", "21"),
        (r#""clients": "two""#, "clients", "["),
    ] {
        let problems = scenario::check(&format!(r#"{{"version": 1, {fields}}}"#));
        let [problem] = &problems[..] else { panic!("{problems:?}") };
        assert_eq!((problem.kind(), &*problem.place()), (ProblemKind::Warning, place));
        assert!(problem.sentence().contains(advice), "{problem}");
    }
    for nodes in [r#"["four"]"#, r#""Fortyish""#] {
        let text = format!(r#"{{"version": 1, "cluster": {{"nodes": {nodes}}}}}"#);
        assert_eq!(scenario::check(&text), []);
    }
}
