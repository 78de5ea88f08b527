//! Stories as the input of every command, and `quorumscope story`.

use super::{piped, quorumscope, snapshot};
use serde_json::Value;

const STALE: &str = "W = 2, R = 1, strict\nAlice puts 1 via A\nAlice puts 2 via A\n  Drop the write to C\nBob gets via C\n";

fn report(argument: &str, input: &str) -> Value {
    serde_json::from_str(&piped(&["run", argument, "--json"], input).output).expect("a report")
}

#[test]
fn every_command_takes_a_story() {
    for words in [
        &["run"][..],
        &["check"],
        &["why"],
        &["risks"],
        &["link"],
        &["story"],
        &["export", "--to", "stage.svg"],
    ] {
        let ended = piped(&[words, &["-"]].concat(), STALE);
        assert_eq!((ended.code, ended.complaints.as_str()), (0, ""), "{words:?}");
    }
    let link = piped(&["link", "-"], STALE).output;
    let expected = report("-", STALE);
    assert_eq!(report(link.trim(), ""), expected);
    assert_eq!(report(&format!("story={}", STALE.replace('\n', ";")), ""), expected);
}

#[test]
fn check_names_every_bad_line_and_warns_of_a_skipped_step() {
    let lines = |text: &str| {
        let ended = piped(&["check", "--json", "-"], text);
        let found: Value = serde_json::from_str(&ended.output).expect("a list");
        let problems = found[0]["problems"].as_array().expect("problems").iter();
        (ended.code, problems.map(|it| it["line"].as_u64().expect("a line")).collect::<Vec<_>>())
    };
    assert_eq!(lines("Kill Z\nHeal\nWait 5"), (2, vec![1, 3]));
    assert_eq!(lines("Kill A\nRestart B"), (0, vec![2]));
    assert!(piped(&["run", "-"], "Kill A\nRestart B").complaints.contains("line 2"));
}

#[test]
fn a_printed_file_plays_the_same_and_names_what_it_omits() {
    let file = "runs/partition.json";
    let printed = quorumscope(&["story", file]);
    assert_eq!(report("-", &printed.output)["fingerprint"], report(file, "")["fingerprint"]);
    assert_eq!(piped(&["story", "-"], &printed.output).output, printed.output);
    let expects = r#"{"version": 1, "clients": ["A1"], "script": [{"put": {"id": "p", "value": "1"}},
        {"run_until": "idle"}, {"expect": {"op": "p", "outcome": "ok"}}]}"#;
    assert!(piped(&["story", "-"], expects).complaints.contains("1 expectation"));
}

#[test]
fn only_blocking_repair_keeps_a_direct_get_from_going_back_in_time() {
    for (repair, answer) in [("blocking", "no"), ("async", "yes")] {
        let story = format!("clients ask the replicas, last write wins, {repair} read repair");
        let output = piped(&["risks", "-", "--json"], &story).output;
        let all: Value = serde_json::from_str(&output).expect("the answers");
        let risks = all["risks"].as_array().expect("a list");
        let risk = risks.iter().find(|it| it["id"] == "back-in-time").expect("the question");
        assert_eq!(risk["answer"], answer);
        let example = report("-", &risk["scenario"].to_string());
        let requests = example["ops"].as_array().expect("the requests");
        assert!(requests.len() > 2 && requests.iter().all(|it| it["coordinator"] == it["client"]));
    }
}

#[test]
fn a_refused_line_gets_advice_that_fits_it() {
    for (name, story, data) in [
        ("allow_mult", "Riak, allow_mult = false\nAnn puts 1", "allow_mult"),
        ("allow_mult", "Riak\nallow_mult = false\nAnn puts 1", "allow_mult"),
        ("a ttl of 0", "Cassandra\nAnn puts 1 for 0 s", "ttl"),
        ("an answer on its question's line", "Ask: Why? Answer: what Bo reads\nBo gets", "Answer:"),
        ("a comment on a question's line", "Ask: Why? # easy\nBo gets", "Ask:"),
    ] {
        let ended = piped(&["check", "-"], story);
        assert_eq!((ended.code, ended.complaints.lines().count()), (2, 1), "{ended:?}");
        let sentence = ended.complaints.trim_end().splitn(3, ": ").last().expect("a sentence");
        snapshot::sentence(&format!("program: {name}"), sentence, &[data]);
    }
}
