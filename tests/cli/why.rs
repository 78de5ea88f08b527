//! `quorumscope why`, on the runs in `explanations.json`.

use crate::{piped, quorumscope, snapshot};
use serde::Deserialize;
use serde_json::{Map, Value, json};

#[derive(Deserialize)]
struct Case {
    name: String,
    /// The kind of question that the report must name. `verdicts` has the expected kinds of its verdicts.
    question: String,
    verdicts: Vec<String>,
    /// The steps that the explanation must have. Each is written as the step's kind, followed by the nodes or clients that
    /// it's about.
    steps: Vec<String>,
    /// How many of the report's what-if changes lead to a different answer than the original run.
    differing: usize,
    says: Vec<String>,
    never: Vec<String>,
    run: Map<String, Value>,
}

fn parsed(ended: &crate::Ended) -> Value {
    assert_eq!((ended.code, &*ended.complaints), (0, ""));
    serde_json::from_str(&ended.output).expect("JSON")
}

fn all<'a>(report: &'a Value, field: &str) -> impl Iterator<Item = &'a Value> {
    report[field].as_array().expect("a list").iter()
}

#[test]
fn explanations_name_the_cause_in_the_systems_own_words() {
    let cases: Vec<Case> = serde_json::from_str(include_str!("explanations.json")).unwrap();
    for Case { name, question, verdicts, steps, differing, says, never, mut run } in cases {
        run.insert("version".into(), json!(1));
        let file = Value::from(run).to_string();
        let report = parsed(&piped(&["why", "-", "--json"], &file));
        assert_eq!(report["question_kind"], question, "{name}");
        assert_eq!(
            json!(all(&report, "verdicts").map(|it| &it["kind"]).collect::<Vec<_>>()),
            json!(verdicts),
            "{name}"
        );
        let found = all(&report, "explanation").map(|step| {
            let words = [&step["kind"]].into_iter().chain(all(step, "places"));
            words.filter_map(Value::as_str).collect::<Vec<_>>().join(" ")
        });
        let found: Vec<String> = found.collect();
        assert!(
            steps.iter().all(|step| found.iter().any(|it| it.starts_with(step))),
            "{name}: {found:?}"
        );
        assert_eq!(
            all(&report, "changes").filter(|it| it["differs"] == true).count(),
            differing,
            "{name}"
        );
        let text = piped(&["why", "-"], &file).output;
        snapshot::sentence(
            &format!("why-program: {name}"),
            &text,
            &says.iter().map(String::as_str).collect::<Vec<_>>(),
        );
        let everything =
            (text + &piped(&["run", "-"], &file).output).to_lowercase().replace("cart:", "");
        assert_eq!(never.iter().find(|word| everything.contains(*word)), None, "{name}");
    }
}

#[test]
fn flags_choose_the_moment_or_the_request() {
    let why = |flags: &[&str]| {
        parsed(&quorumscope(&[&["why", "runs/failover.json", "--json"], flags].concat()))
    };
    let (refused, at_refusal) = (why(&["--op", "before"]), why(&["--at", "390ms"]));
    for field in ["headline", "question", "explanation"] {
        assert_eq!(refused[field], at_refusal[field]);
    }
    assert_eq!(refused["explanation"][0]["kind"], "leader-out");
    assert_eq!(all(&refused, "changes").filter(|it| it["differs"] == true).count(), 2);
    assert_ne!(why(&[])["question"], refused["question"]);
    // The crash needs no explanation, so the first put gets one.
    assert_eq!(why(&["--at", "200ms"])["last_request"], why(&["--op", "o0"])["headline"]);
}

#[test]
fn keeping_a_node_up_also_drops_the_suspicion_of_it() {
    let report = parsed(&quorumscope(&["why", "runs/write-all.json", "--json"]));
    assert_eq!(
        report["explanation"][0],
        json!({"kind": "down", "places": ["C"], "is_background": false,
        "text": report["explanation"][0]["text"], "at_us": report["explanation"][0]["at_us"]})
    );
    assert!(all(&report, "changes").all(|it| it["differs"] == true));
}

#[test]
fn a_wrong_request_is_an_error_that_names_the_right_ones() {
    for (id, flags, data) in [
        ("unknown", &["--op", "befor"][..], "before"),
        ("future", &["--op", "after", "--at", "1ms"], "0.500 s"),
    ] {
        let ended = quorumscope(&[&["why", "runs/failover.json"], flags].concat());
        assert_eq!((ended.code, &*ended.output), (2, ""));
        snapshot::sentence(&format!("why-program: {id} request"), &ended.complaints, &[data]);
    }
}

#[test]
fn an_empty_run_has_no_question() {
    let report = parsed(&piped(&["why", "-", "--json"], r#"{"version": 1}"#));
    assert_eq!([&report["headline"], &report["question"]], [&Value::Null; 2]);
}

#[test]
fn a_slow_put_that_loses_an_update_gets_both_questions() {
    let file = json!({"version": 1, "clients": ["Alice", "Bob"],
        "cluster": {"preset": "cassandra", "nodes": 3}, "network": {"latency": {"fixed": "5ms"}},
        "script": [
            {"put": {"client": "Alice", "via": "A", "value": ["milk"]}},
            {"after": "1s", "link": {"from": "A", "to": "B", "delay": "200ms"}},
            {"put": {"client": "Bob", "via": "A", "value": ["eggs"], "w": 3}},
            {"advance": "1s"}]});
    let report = parsed(&piped(&["why", "-", "--json", "--op", "o1"], &file.to_string()));
    assert_eq!(report["question_kind"], "lost-update");
    assert!(report["delay"]["lead"].as_str().unwrap().contains("205 ms"), "{report}");
}

#[test]
fn the_log_does_not_deny_answers_that_did_not_count() {
    let log = quorumscope(&["run", "tests/explained/not-found-does-not-count.json"]).output;
    assert!(!log.contains("0 of 3"), "{log}");
    snapshot::sentence(
        "why-program: the log of a read short of R",
        log.split("\n\n").find(|it| it.contains("R = 3")).unwrap(),
        &["not found"],
    );
}
