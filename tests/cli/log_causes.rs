//! The log and the Sequence view name the cause that decided a result.

use crate::pictures::Still;
use crate::{piped, snapshot};

/// Returns the story's last log line that contains `word`, from `start` on.
#[track_caller]
fn line(story: &str, word: &str, start: &str) -> String {
    let output = piped(&["run", "-"], story).output;
    let line = output.lines().rfind(|line| line.contains(word)).expect(&output);
    line[line.find(start).expect(line)..].to_owned()
}

#[test]
fn a_stale_read_names_the_timestamps_that_discarded_a_write() {
    for (name, steps) in [
        ("a fast clock", "Set Ann's clock to +9 s; Ann puts tea; Bob puts jam"),
        ("a slow clock", "Wait 20 s; Ann puts tea; Set Bob's clock to -9 s; Bob puts jam"),
        ("a late delete", "Set Ann's clock to +9 s; Ann puts tea; Bob deletes"),
        ("an early delete", "Set Ann's clock to +9 s; Ann deletes; Bob puts jam"),
    ] {
        let line = line(&format!("Cassandra; {steps}; Bob gets"), "Stale read", "Stale read");
        snapshot::sentence(&format!("causes: {name}"), &line, &["Bob's", "timestamp"]);
    }
}

#[test]
fn a_read_back_says_why_the_tombstone_stays() {
    let mut lines = Vec::new();
    for (name, steps) in [
        ("a live sibling", "Ann puts tea; Bob gets; Ann puts jam; Bob deletes via A"),
        ("a dead replica", "Ann puts tea; Bob gets; Kill C; Bob deletes via A"),
    ] {
        let line = line(&format!("Riak, 3 nodes; {steps}"), "tombstone stays", "A ");
        snapshot::sentence(&format!("causes: {name}"), &line, &["Bob's delete"]);
        lines.push(line);
    }
    assert_ne!(lines[0], lines[1]);
}

#[test]
fn a_repair_tells_an_expired_tombstone_from_a_missing_copy() {
    let repair = |compaction: &str| {
        let story = format!(
            "Cassandra, 3 nodes, gc_grace = 10 s, hinted handoff off; Ann puts tea; Kill C; \
             Ann deletes via A; Wait 1 min; {compaction} Restart C; Bob gets via A with R = all"
        );
        line(&story, "Bob's get of x found", "Bob's")
    };
    snapshot::sentence("causes: expired tombstones", &repair(""), &["expired", "A", "B"]);
    let purged = repair("Compact A and B;");
    assert!(!purged.contains("tombstone"), "{purged}");
}

#[test]
fn a_follower_catches_up_from_the_log_and_not_by_handoff() {
    for preset in ["MySQL", "DynamoDB"] {
        let story = format!("{preset}, 3 nodes; Kill C; Ann puts tea; Restart C; Bob gets via C");
        let still = Still::of(&story, "--view sequence");
        let has = |word| still.texts.iter().any(|text| text.words.contains(word));
        assert!(has("'s log") && !has("handoff"), "{preset}: {:?}", still.texts);
        let svg = piped(&["export", "-", "--to", "stage.svg", "--view", "sequence"], &story).output;
        assert!(svg.contains("log entry") && !svg.contains("hinted"), "{preset}: {svg}");
    }
}

#[test]
fn why_blames_the_fast_clock_that_a_driver_still_counts_up_from() {
    let story = "Cassandra; Set Ann's clock to +1 min; Ann puts tea; Set Ann's clock to 0 s; \
                 Ann puts jam; Bob puts ham; Bob gets";
    let output = piped(&["why", "-"], story).output;
    assert!(output.lines().any(|it| it.contains("Ann's clock") && it.contains("fast")), "{output}");
}

#[test]
fn a_follower_gets_the_writes_that_it_missed_in_order_and_before_it_serves_them() {
    let puts = "Ann puts p = 1; Right after: Ann puts q = 2; Right after: Ann puts r = 3";
    let dropped = puts.replacen(';', "; Drop the write to C;", 1);
    for seed in 1..=6 {
        for steps in [format!("Kill C; {puts}; Restart C"), dropped.clone()] {
            let story = format!("MySQL, seed = {seed}; {steps}; Wait 5 s; Bo gets r via C");
            let log = piped(&["export", "-", "--to", "log.csv"], &story).output;
            let outcomes =
                log.lines().filter_map(|it| it.split_once(",outcome,\"C ")).map(|it| it.1);
            let keys =
                outcomes.flat_map(|it| it.split(' ')).filter(|it| ["p", "q", "r"].contains(it));
            assert_eq!(Vec::from_iter(keys), ["p", "q", "r"], "{story}\n{log}");
        }
    }
    let story = format!("MySQL; {dropped}; Meanwhile, 738 ms later: Bo gets r via C");
    let log = piped(&["run", "-"], &story).output;
    let before = &log[..log.find("C coordinates").expect(&log)];
    let applied = before.lines().rfind(|it| it.contains("to r ")).expect(&log);
    assert!(log.contains("reads r: 3") && applied.contains("A's log"), "{log}");
    snapshot::sentence(
        "causes: a missed write",
        applied.split_once(" s  ").expect(&log).1,
        &["C", "A"],
    );
}
