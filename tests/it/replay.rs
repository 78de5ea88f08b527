//! The bundled runs, lesson scripts and test schedules all run and meet their expectations.

use crate::effort;
use crate::scenario;
use crate::tests::scenarios::{FOLDERS, SCHEDULES, files, files_of, read};
use crate::tests::snapshot;
use std::path::Path;

/// Runs a scenario file and returns its failures.
fn check(path: &Path) -> Vec<String> {
    let text = read(path);
    let scenario = match scenario::parse(&text) {
        Ok(scenario) => scenario,
        Err(error) => return vec![format!("{}: {error}", path.display())],
    };
    let played = scenario::play(&scenario);
    let failed = played.checked.iter().filter(|checked| !checked.finding.held);
    failed
        .map(|checked| {
            let step = checked.step;
            format!("{}: script[{step}]: found {}", path.display(), checked.finding.found)
        })
        .collect()
}

fn check_folder(folder: &str) {
    let faults: Vec<String> =
        effort::thinned(files_of(folder), 6).flat_map(|path| check(&path)).collect();
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn every_file_holds_what_it_claims() {
    FOLDERS.into_iter().for_each(check_folder);
}

/// One line per scenario file, with the file's name and the event count and fingerprint that its run must have.
const RUNS: &str = include_str!("runs.txt");

fn line(path: &Path) -> String {
    let text = read(path);
    let played = scenario::play(&scenario::parse(&text).expect("a well-formed file"));
    let events = played.history.edge_world().trace_length();
    let name = path.file_stem().unwrap_or_default().to_string_lossy();
    format!("{name} {events} {:016x}\n", played.history.fingerprint())
}

/// Shared runs must replay identically across builds. New files are skipped until the list is regenerated.
#[test]
fn files_are_the_same_runs_as_before() {
    if effort::is_small() && !snapshot::Kind::Data.is_updating() {
        return compare_a_sample();
    }
    let name = |line: &str| line.split(' ').next().map(str::to_owned);
    let known: Vec<_> = RUNS.lines().map(name).collect();
    let lines = files().map(|path| line(&path));
    let listed =
        lines.filter(|line| snapshot::Kind::Data.is_updating() || known.contains(&name(line)));
    snapshot::file(snapshot::Kind::Data, "it/runs.txt", &listed.collect::<String>());
}

/// Saving a run and replaying it gives the same run. Saved operations have no ids, so manual `timeout` and
/// `finish` steps can't be saved yet.
#[test]
fn every_example_of_the_tests_is_saved_without_loss() {
    let mut faults = Vec::new();
    for path in effort::thinned(files_of(SCHEDULES), 31) {
        let text = read(&path);
        if ["\"timeout\"", "\"finish\""].iter().any(|by_hand| text.contains(by_hand)) {
            continue;
        }
        let scenario = scenario::parse(&text).expect("a well-formed file");
        let played = scenario::play(&scenario);
        let text = scenario::save(&scenario, &played.history);
        let again = match scenario::parse(&text) {
            Ok(saved) => scenario::play(&saved),
            Err(error) => {
                faults.push(format!("{}: {error}", path.display()));
                continue;
            }
        };
        let fingerprint = |run: &scenario::Played| run.history.fingerprint();
        if fingerprint(&played) != fingerprint(&again) {
            faults.push(format!("{}: another run", path.display()));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

fn compare_a_sample() {
    for line in effort::thinned(files(), 20).map(|path| line(&path)) {
        let is_listed = RUNS.lines().any(|it| it.split(' ').next() == line.split(' ').next());
        assert!(!is_listed || RUNS.lines().any(|it| it == line.trim_end()), "{line}");
    }
}
