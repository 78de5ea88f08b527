//! Tests each CLI option on small files.

use crate::mistakes::has_place;
use crate::{piped, quorumscope, snapshot};
use boon::{Compiler, Schemas};
use serde_json::Value;

const CLAIMS: &str = r#"{
  "version": 1,
  "title": "Claims",
  "network": {"latency": {"fixed": "10ms"}, "client_latency": {"fixed": "10ms"}},
  "clients": ["Alice"],
  "script": [
    {"put": {"id": "p1", "client": "Alice", "key": "cart", "value": ["milk"]}},
    {"run_until": "idle"},
    {"expect": {"op": "p1", "outcome": "ok"}},
    {"expect": {"op": "p1", "outcome": "unavailable"}},
    {"at": "1s", "get": {"client": "Alice", "key": "cart"}},
    {"run_until": "idle"}
  ]
}
"#;

#[test]
fn a_failed_expectation_reports_expected_and_actual_values() {
    let ended = piped(&["run", "-"], CLAIMS);
    assert_eq!((ended.code, ended.complaints.as_str()), (1, ""));
    let report: Value =
        serde_json::from_str(&piped(&["run", "-", "--json"], CLAIMS).output).expect("JSON");
    let fingerprint = report["fingerprint"].as_str().expect("a fingerprint");
    let told = ended.output.replace(fingerprint, "FINGERPRINT");
    let data = ["Claims\n", "0.000 s", "Alice", r#"{"op":"p1","outcome":"unavailable"}"#, "\"ok\""];
    snapshot::sentence("program: a run with a failed expectation", &told, &data);
    let failure = told.lines().find(|line| line.contains("script[3]")).expect("the failed step");
    assert!(has_place(failure, ["10", "5"]), "{failure}");
    // `check` doesn't evaluate expectations.
    assert_eq!(piped(&["check", "-"], CLAIMS).code, 0);
}

#[test]
fn a_run_of_a_lesson_says_that_it_is_one() {
    let lesson = r#"{"version": 1, "title": "Mine",
        "lesson": {"question": "What?", "minutes": 1, "steps": [{"say": "So it is."}]}}"#;
    let plain = piped(&["run", "-"], r#"{"version": 1, "title": "Mine"}"#).output;
    let told = piped(&["run", "-"], lesson).output;
    let added: Vec<&str> = told.lines().filter(|line| !plain.contains(line)).collect();
    snapshot::sentence("program: a run of a lesson", &added.join("\n"), &[]);
}

fn report(until: &str) -> (i32, Value) {
    let ended = piped(&["run", "-", "--json", "--until", until], CLAIMS);
    assert_eq!(ended.complaints, "", "{until}");
    (ended.code, serde_json::from_str(&ended.output).expect("JSON"))
}

#[test]
fn a_run_goes_to_its_end_or_to_the_time_that_was_asked_for() {
    let counts = |until: &str| {
        let (code, report) = report(until);
        let length = |part: &str| report[part].as_array().expect("a list").len();
        (code, length("ops"), length("expectations"))
    };
    // The put is still pending, so no expectation has been evaluated.
    assert_eq!(counts("15ms"), (0, 1, 0));
    assert_eq!(report("15ms").1["ops"][0]["outcome"], "pending");
    assert_eq!(counts("999ms"), (1, 1, 2));
    assert_eq!(counts("1s"), (1, 2, 2));
    assert_eq!(report("1s").1["ops"][1]["outcome"], "pending");
    let (whole, longer) = (piped(&["run", "-", "--json"], CLAIMS), report("1h").1);
    let whole: Value = serde_json::from_str(&whole.output).expect("JSON");
    assert_eq!(whole["fingerprint"], longer["fingerprint"]);
}

#[test]
fn a_time_without_a_unit_is_refused_with_what_to_write() {
    for arguments in [["run", "-", "--until", "250"], ["link", "-", "--at", "0.25s"]] {
        let ended = piped(&arguments, CLAIMS);
        assert_eq!(ended.code, 2, "{arguments:?}");
        let told = ended.complaints.lines().next().expect("a complaint");
        snapshot::sentence(&format!("program: the time {}", arguments[3]), told, &["250ms"]);
    }
}

#[test]
fn a_link_is_appended_to_the_page_url() {
    let fragment = piped(&["link", "-", "--at", "30ms"], CLAIMS).output;
    assert!(fragment.starts_with("at=30000&fp="), "{fragment}");
    let address = "https://example.org/page/?a=1#old";
    let whole = piped(&["link", "-", "--at", "30ms", "--base", address], CLAIMS).output;
    assert_eq!(whole, format!("https://example.org/page/?a=1#{fragment}"));
}

#[test]
fn the_schema_is_the_one_of_the_files() {
    let ended = quorumscope(&["schema"]);
    assert_eq!((ended.code, ended.complaints.as_str()), (0, ""));
    let printed: Value = serde_json::from_str(&ended.output).expect("JSON");
    let (mut compiler, mut schemas) = (Compiler::new(), Schemas::new());
    compiler.add_resource("scenario.schema.json", printed).expect("a resource");
    let schema = compiler.compile("scenario.schema.json", &mut schemas).expect("a schema");
    let mut file: Value =
        serde_json::from_str(include_str!("../../runs/quorum.json")).expect("JSON");
    assert!(schemas.validate(&file, schema).is_ok());
    file["script"] = 7.into();
    assert!(schemas.validate(&file, schema).is_err());
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn the_posters_are_printed_for_the_build() {
    let posters: Vec<Value> =
        serde_json::from_str(&quorumscope(&["posters"]).output).expect("JSON");
    assert!(!posters.is_empty() && posters.iter().all(|it| it["pictures"][0].is_object()));
}

#[test]
fn an_unknown_command_is_rejected_with_help() {
    for arguments in [&[][..], &["play", "x"], &["run"], &["check"], &["run", "-", "--jsn"]] {
        let ended = quorumscope(arguments);
        assert_eq!(ended.code, 2, "{arguments:?}");
        assert!(ended.complaints.contains("Usage: quorumscope"), "{}", ended.complaints);
    }
    let help = quorumscope(&["--help"]);
    assert_eq!(help.code, 0);
    snapshot::sentence("program: help", &help.output, &["run", "check", "link", "schema"]);
}
