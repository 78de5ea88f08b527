//! Runs every command on every scenario file in the repository.

use crate::effort;
use crate::scenarios::{files, read};
use crate::{Ended, quorumscope, snapshot};
use quorumscope::scenario;
use serde_json::Value;

fn fingerprint(report: &str) -> String {
    let report: Value = serde_json::from_str(report).expect("a JSON object");
    report["fingerprint"].as_str().expect("a fingerprint").to_owned()
}

fn link_of(file: &str) -> String {
    let Ended { code, output, complaints } = quorumscope(&["link", file]);
    assert_eq!((code, complaints.as_str()), (0, ""), "{file}");
    assert_eq!(output.lines().count(), 1, "{file}");
    output.trim_end().to_owned()
}

/// Returns true if the file is one that is meant to trigger a warning.
fn is_warned(path: &std::path::Path) -> bool {
    ["any-follower-has-the-whole-data-set.json", "three-replicas-on-one-node-have-no-quorum.json"]
        .iter()
        .any(|name| path.ends_with(name))
}

#[test]
fn no_file_has_a_fault() {
    let files: Vec<String> = effort::thinned(files(), 20)
        .filter(|path| !is_warned(path))
        .map(|path| path.display().to_string())
        .collect();
    let arguments: Vec<&str> =
        ["check", "--strict"].into_iter().chain(files.iter().map(String::as_str)).collect();
    let Ended { code, output, complaints } = quorumscope(&arguments);
    assert_eq!((code, complaints.as_str()), (0, ""));
    assert_eq!(output.lines().count(), files.len());
    for (line, file) in output.lines().zip(&files) {
        snapshot::sentence(
            "program: a file without faults",
            &line.replace(file, "FILE"),
            &["FILE"],
        );
    }
}

#[test]
fn every_file_runs_as_it_expects_and_its_link_is_the_same_run() {
    for path in effort::thinned(effort::sample(files(), 5, 0), 31) {
        let file = path.to_str().expect("a name in ASCII");
        let played = scenario::play(&scenario::parse(&read(&path)).expect("a scenario"));
        let expected = i32::from(!played.held());
        let run = quorumscope(&["run", file, "--json"]);
        assert_eq!((run.code, run.complaints.as_str()), (expected, ""), "{file}");
        let report = serde_json::to_string_pretty(&scenario::report(&played)).expect("JSON");
        assert_eq!(run.output, report + "\n", "{file}");

        let told = quorumscope(&["run", file]);
        assert_eq!((told.code, told.complaints.as_str()), (expected, ""), "{file}");
        assert!(told.output.contains(&fingerprint(&run.output)), "{file}: {}", told.output);

        let link = link_of(file);
        assert!(link.bytes().all(|byte| byte.is_ascii_graphic()), "{file}: {link}");
        let is_packed = link.contains("&z=");
        assert_eq!(is_packed, !link.contains("&run="), "{file}: {link}");
        assert!(is_packed || link.len() < 2_000, "{file}: {link}");
        let checked = quorumscope(&["check", "--strict", &link]);
        let warnings = usize::from(is_warned(&path));
        let found = (checked.code, checked.complaints.lines().count());
        assert_eq!(found, (i32::from(warnings > 0), warnings), "{file}: {link}");
        let behind = quorumscope(&["run", &format!("https://example.org/#{link}"), "--json"]);
        assert_eq!((behind.code, behind.complaints.as_str()), (expected, ""), "{file}");
        assert_eq!(fingerprint(&behind.output), fingerprint(&run.output), "{file}");
    }
}

/// Pins the link that the end-to-end tests open. It changes if the run or the link encoding changes.
#[test]
fn the_printed_link_matches_the_pinned_link() {
    let link =
        quorumscope(&["link", "tests/scenarios/two-carts-one-key.json", "--at", "230ms"]).output;
    assert!(link.starts_with("at=230000&fp=") && link.contains("&z="), "{link}");
    snapshot::file(snapshot::Kind::Data, "shared/link.txt", &link);
}
