//! Released scenario files still load unchanged and meet their expectations.

use super::fixtures::{files_of, read, scenario_files};
use crate::scenario;

/// Files whose released results were wrong, with the script steps that no longer hold. `tests/scenarios` has
/// the corrected files.
const CORRECTED: &[(&str, &[usize])] = &[
    // A TTL counted from the write's timestamp, but Cassandra counts it from the coordinator's clock.
    // A read also judges it by that clock, not by each replica's.
    ("a-value-expires-by-the-clock-of-each-replica.json", &[4, 16, 17]),
    ("an-expired-value-stays-deleted-whoever-was-away.json", &[16]),
    // Cassandra's old owner keeps a moved key until a cleanup.
    ("a-node-joins-its-rack-or-the-smallest.json", &[5]),
    // Cassandra reports success when a write at ANY times out with hints.
    ("any-is-not-met-by-a-hint-that-comes-with-the-time-out.json", &[3]),
    // Riak reads first whenever a delete has no clock, so the tombstone is no sibling.
    ("a-delete-by-hand-that-is-not-everywhere.json", &[18, 19, 21]),
];

#[test]
fn every_file_has_no_fault_and_holds_what_it_expects() {
    for name in scenario_files() {
        let text = read(&name);
        assert_eq!(scenario::check(&text), [], "{name}");
        let played = scenario::play(&scenario::parse(&text).expect("a scenario"));
        let failed = played.checked.iter().filter(|checked| !checked.finding.held);
        let (steps, found): (Vec<_>, Vec<_>) =
            failed.map(|checked| (checked.step, &checked.finding.found)).unzip();
        let corrected = CORRECTED.iter().find(|(file, _)| name.ends_with(file));
        assert_eq!(steps, corrected.map_or(&[][..], |(_, steps)| steps), "{name}: {found:?}");
    }
}

/// Checks that the released files with a single leader still play. Their results aren't compared with the release's,
/// because its single-leader behavior was partly wrong.
#[test]
fn files_with_a_single_leader_are_played() {
    for name in files_of("single-leader") {
        let scenario =
            scenario::parse(&read(&name)).unwrap_or_else(|error| panic!("{name}: {error}"));
        assert!(!scenario::play(&scenario).history.commands().is_empty(), "{name}");
    }
}
