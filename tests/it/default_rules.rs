//! Which rules a run starts with, by where it comes from.

use crate::link::Opens;
use crate::load;
use crate::run::Run;
use crate::scenario;

/// Returns whether the file's cluster runs anti-entropy, and whether it gossips.
fn rounds(file: &str) -> (bool, bool) {
    let scenario = scenario::parse(file).unwrap();
    let policy = &scenario.setup().policy;
    (policy.anti_entropy.is_some(), policy.gossip.is_some())
}

fn file_of(link: &str) -> String {
    let read = load::link(link).unwrap();
    assert!(read.advice.is_empty(), "{link}: {}", read.advice);
    assert!(read.story.is_none_or(|it| it.check().is_ok()), "{link}");
    let Opens::Run(file) = read.link.opens else { panic!("{link} opens no run") };
    file
}

#[test]
fn dynamo_runs_anti_entropy_unless_it_comes_from_a_file() {
    for link in ["preset=dynamo", "nodes=5", "story=Ann puts 1", "story=Dynamo;Ann puts 1"] {
        assert_eq!(rounds(&file_of(link)), (true, false), "{link}");
    }
    assert_eq!(rounds(scenario::WORKBENCH), (true, false));
    assert_eq!(rounds(r#"{"version": 1, "cluster": {"preset": "dynamo"}}"#), (false, false));
    let run = Run::new(&["A", "B", "C"], &["Ann"]).unwrap();
    assert_eq!(rounds(&run.to_json().unwrap()), (false, false));
}

#[test]
fn a_link_can_do_without_anti_entropy() {
    for link in ["anti_entropy=off", "topology=single-leader", "story=topology = single-leader"] {
        assert_eq!(rounds(&file_of(link)), (false, false), "{link}");
    }
}

#[test]
fn a_saved_lag_plays_again() {
    let run = Run::from_story("MySQL\nB lags by 90 s\nAnn puts 1\nB catches up").unwrap();
    let again = Run::from_json(&run.to_json().unwrap()).unwrap();
    assert_eq!(again.history().fingerprint(), run.history().fingerprint());
    assert_eq!(again.stored("B", "x").unwrap().len(), 1);
}
