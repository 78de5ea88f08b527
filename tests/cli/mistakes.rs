//! Errors in files and links are reported with their location and the right exit code.

use crate::{piped, quorumscope, snapshot, written};
use serde_json::Value;

/// Four errors in different parts of the file: two field names, a number and a client.
const FAULTS: &str = r#"{
  "version": 1,
  "cluster": {"presett": "riak"},
  "network": {"latency": {"fixed": 5}},
  "clients": ["Alice", "Bob"],
  "script": [
    {"put": {"client": "Alcie", "key": "k", "value": "v"}},
    {"get": {"client": "Bob", "key": "k", "vai": "A"}}
  ]
}
"#;
const PLACES: [[&str; 2]; 4] = [["3", "15"], ["4", "36"], ["7", "24"], ["8", "43"]];

pub fn has_place(text: &str, line_and_column: [&str; 2]) -> bool {
    let numbers = text.split(|letter: char| !letter.is_ascii_digit());
    let numbers: Vec<&str> = numbers.filter(|number| !number.is_empty()).collect();
    numbers.windows(2).any(|pair| pair == line_and_column)
}

/// A valid scenario that probably doesn't do what its author meant.
const ODD: &str = r#"{"version": 1, "clients": ["Bob"], "script": [
  {"set": {"versioning": "last-write-wins"}},
  {"put": {"client": "Bob", "value": {"a": "1"}}},
  {"put": {"client": "Bob", "value": "v"}}
]}"#;

#[test]
fn every_error_is_reported_with_its_line_and_column() {
    let file = written("faults.json", FAULTS);
    let name = file.to_str().expect("a name");
    for command in ["check", "run", "link"] {
        for (argument, input) in [(name, ""), ("-", FAULTS)] {
            let ended = piped(&[command, argument], input);
            assert_eq!((ended.code, ended.output.as_str()), (2, ""), "{command}");
            let told: Vec<&str> = ended.complaints.lines().collect();
            assert_eq!(told.len(), PLACES.len(), "{command}: {told:?}");
            for (line, place) in told.iter().zip(PLACES) {
                assert!(has_place(line, place), "{command}: {line}");
                assert!(argument == "-" || line.starts_with(name), "{command}: {line}");
            }
            let source = if argument == "-" { "standard input" } else { "a file" };
            let told = ended.complaints.replace(name, "FILE");
            snapshot::sentence(&format!("program: four faults in {source}"), &told, &["Alice"]);
        }
    }
}

#[test]
fn several_files_are_checked_whatever_is_wrong_with_the_first() {
    let broken = written("broken.json", "{'version' 1}");
    let odd = written("odd.json", ODD);
    let (broken, odd) = (broken.to_str().expect("a name"), odd.to_str().expect("a name"));
    let ended = quorumscope(&[
        "check",
        broken,
        "nowhere.json",
        "src",
        odd,
        "tests/scenarios/two-carts-one-key.json",
    ]);
    assert_eq!(ended.code, 2);
    let output = ended.output.replace("tests/scenarios/two-carts-one-key.json", "FILE");
    snapshot::sentence("program: a file without faults", &output, &["FILE"]);
    let told: Vec<&str> = ended.complaints.lines().collect();
    assert_eq!(told.len(), 4, "{told:?}");
    assert!(has_place(told[0], ["1", "2"]), "{}", told[0]);
    snapshot::sentence("program: a missing file", told[1], &["nowhere.json"]);
    snapshot::sentence("program: a folder", told[2], &["src"]);
    snapshot::sentence(
        "program: a warning",
        &told[3].replace(odd, "FILE"),
        &["script[2].put.value"],
    );

    let ended =
        quorumscope(&["check", "--json", broken, odd, "tests/scenarios/two-carts-one-key.json"]);
    assert_eq!((ended.code, ended.complaints.as_str()), (2, ""));
    let found: Value = serde_json::from_str(&ended.output).expect("JSON");
    assert_eq!(found[0]["file"], broken);
    assert_eq!(found[0]["problems"][0]["is_error"], true);
    assert_eq!(found[0]["problems"][0]["column"], 2);
    let warning = &found[1]["problems"][0];
    assert_eq!((&warning["is_error"], &warning["line"]), (&Value::from(false), &Value::from(4)));
    assert_eq!(warning["place"], "script[2].put.value");
    assert_eq!(found[2]["problems"], Value::Array(Vec::new()));
}

#[test]
fn prerequisites_may_be_built_in_or_neighboring_lessons() {
    let lesson = r#"{"version": 1, "title": "Mine", "lesson": {"question": "What?", "minutes": 1,
        "needs": ["needs-others", "quorum", "quorums", "needs-none"], "steps": [{"say": "So it is."}]}}"#;
    written("needs-none.json", "{}");
    let file = written("needs-others.json", lesson);
    let name = file.to_str().expect("a name");
    let ended = quorumscope(&["check", name]);
    assert_eq!(ended.code, 2);
    let told: Vec<String> =
        ended.complaints.lines().map(|line| line.replace(name, "FILE")).collect();
    assert_eq!(told.len(), 2, "{told:?}");
    snapshot::sentence("program: a lesson needs itself", &told[0], &["lesson.needs[0]"]);
    snapshot::sentence(
        "program: a lesson needs an unknown one",
        &told[1],
        &["lesson.needs[2]", "\"quorum\""],
    );
    let found: Value =
        serde_json::from_str(&quorumscope(&["check", "--json", name]).output).expect("JSON");
    assert_eq!(found[0]["problems"][0]["is_error"], true);
    assert_eq!(found[0]["problems"][1]["is_error"], false);
}

#[test]
fn a_warning_counts_where_the_check_is_strict() {
    assert_eq!(piped(&["check", "-"], ODD).code, 0);
    assert_eq!(piped(&["check", "-", "--strict"], ODD).code, 1);
    assert_eq!(piped(&["check", "-", "--strict", "nowhere.json"], ODD).code, 2);
    let run = piped(&["run", "-"], ODD);
    assert_eq!((run.code, run.complaints.as_str()), (0, ""));
    let warning = run.output.lines().find(|line| line.contains("script[2].put.value"));
    snapshot::sentence("program: a warning in a run", warning.expect("a warning"), &[]);
}

#[test]
fn meaningless_link_parameters_are_warnings() {
    let link = "#at=soon&theme=pink&speed=9&example=two-carts";
    let ended = quorumscope(&["check", link]);
    assert_eq!((ended.code, ended.complaints.lines().count()), (0, 3), "{}", ended.complaints);
    assert_eq!(quorumscope(&["check", "--strict", link]).code, 1);
    let run = quorumscope(&["run", link]);
    assert_eq!(run.code, 0);
    assert!(run.complaints.contains("at=soon, theme=pink, speed=9"), "{}", run.complaints);
}

#[test]
fn a_damaged_link_gets_a_sentence() {
    let link = quorumscope(&["link", "tests/scenarios/two-carts-one-key.json"]).output;
    let cut = &link[..link.len() - 20];
    for (link, what, data) in [
        (cut, "cut off", &[][..]),
        ("z=%25%25", "with wrong letters", &[]),
        ("#at=5", "without a run", &[]),
        ("example=nix", "to an unknown example", &["nix"]),
        ("run={%22version%22:%202}", "in an unknown format", &["version"]),
    ] {
        for command in ["check", "run", "link"] {
            let ended = quorumscope(&[command, link]);
            assert_eq!((ended.code, ended.output.as_str()), (2, ""), "{command} {link}");
            snapshot::sentence(
                &format!("program: {command}, a link {what}"),
                &ended.complaints,
                data,
            );
        }
    }
}

#[test]
fn a_link_from_another_version_is_reported() {
    let link = quorumscope(&["link", "tests/scenarios/two-carts-one-key.json"]).output;
    let (_, run) = link.split_once('&').expect("two parts");
    let ended = quorumscope(&["run", &format!("fp=1&{run}")]);
    assert_eq!(ended.code, 0);
    snapshot::sentence("program: a link from another version", &ended.complaints, &[]);
}
