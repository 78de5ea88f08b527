//! Released scenario files still load unchanged and meet their expectations.

use crate::effort;
use crate::program::quorumscope;
use crate::{files_of, read, read_json};
use boon::{Compiler, Schemas};
use quorumscope::scenario;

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

const FOLDERS: [&str; 7] = [
    "scenarios",
    "479f356a/scenarios",
    "7db9626f/scenarios",
    "5fffe91d/scenarios",
    "dab2db23/scenarios",
    "cc616a0b/scenarios",
    "1465efb2/scenarios",
];

#[test]
fn every_file_has_no_fault_and_holds_what_it_expects() {
    for name in FOLDERS.into_iter().flat_map(files_of) {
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

#[test]
fn the_schema_takes_every_file() {
    let (mut compiler, mut schemas) = (Compiler::new(), Schemas::new());
    let schema = quorumscope(&["schema"], "").json();
    compiler.add_resource("scenario.schema.json", schema).expect("a resource");
    let file = compiler.compile("scenario.schema.json", &mut schemas).expect("a schema");
    let others = [
        "single-leader",
        "lessons",
        "479f356a/lessons",
        "7db9626f/lessons",
        "5fffe91d/lessons",
        "dab2db23/lessons",
        "cc616a0b/lessons",
        "1465efb2/lessons",
    ];
    for name in effort::thinned(FOLDERS.into_iter().chain(others).flat_map(files_of), 60) {
        let text = read_json(&name);
        let fault = schemas.validate(&text, file).err().map(|fault| format!("{fault:#}"));
        assert_eq!(fault, None, "{name}");
    }
}
