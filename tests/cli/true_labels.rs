//! Pictures and explanations say what really happened.

use crate::pictures::Still;
use crate::scripts::{run, two_reads};
use crate::{piped, snapshot};
use serde_json::json;

/// Returns a scenario in which Alice and then Bob put with the same timestamp on all replicas, and then Bob reads. `puts`
/// has each put's value and time to live.
fn tie(puts: [(&str, Option<&str>); 2]) -> String {
    let put = |client: &str, (value, ttl): (&str, Option<&str>)| {
        let mut put = json!({"client": client, "key": "x", "value": value, "timestamp": 7_000});
        ttl.into_iter().for_each(|ttl| put["ttl"] = ttl.into());
        json!({"put": put})
    };
    let get = json!({"get": {"client": "Bob", "key": "x"}});
    let cluster = json!({"preset": "cassandra", "nodes": 3, "quorum": {"n": 3, "r": 3, "w": 3}});
    run(&cluster, &[put("Alice", puts[0]), put("Bob", puts[1]), get])
}

#[test]
fn why_names_the_rule_that_broke_a_tie() {
    let mut rules = Vec::new();
    for (name, puts) in [
        ("values", [("ant", None), ("zebra", None)]),
        ("one expiry", [("zebra", None), ("ant", Some("1h"))]),
        ("two expiries", [("zebra", Some("1h")), ("ant", Some("2h"))]),
    ] {
        let output = piped(&["why", "-"], &tie(puts)).output;
        let line = output.lines().find(|it| it.contains(" tie")).expect(&output);
        let rule = line.rsplit_once(", and ").and_then(|it| it.1.split('.').next()).expect(line);
        snapshot::sentence(&format!("ties: {name}"), rule, &[]);
        assert!(!rules.contains(&rule.to_owned()), "{rule}");
        rules.push(rule.to_owned());
    }
}

#[test]
fn a_write_that_every_replica_got_is_said_to_lose_a_tie() {
    let text = tie([("zebra", None), ("ant", None)]);
    for (name, step) in [("the put's caption", 2), ("the get's caption", 3)] {
        let caption = Still::of(&text, &format!("--steps {step}")).caption();
        snapshot::sentence(&format!("ties: {name}"), &caption, &["tie", "ant", "zebra", "0.007"]);
    }
    let log = piped(&["export", "-", "--to", "log.txt"], &text).output;
    assert!(log.lines().last().is_some_and(|it| it.contains(" tie")), "{log}");
}

#[test]
fn a_shortened_row_never_gives_one_cell_anothers_value() {
    let street = "Upper Harbour Road by the Old Lighthouse";
    let put = |end: &str| {
        let value = json!({"city": "Copenhagen", "street": format!("{street} {end}")});
        json!({"put": {"key": "x", "value": value}})
    };
    let get = json!({"get": {"key": "x"}});
    let text = run(&json!({"nodes": 3}), &[put("North"), put("South"), get]);
    for view in ["sequence", "ring", "quorum", "versions", "history"] {
        let still = Still::of(&text, &format!("--view {view} --no-caption"));
        assert!(view != "sequence" || still.shows("North") && still.shows("South"));
        for words in still.words() {
            let city = words.split_once("city=").and_then(|it| it.1.split('=').next());
            assert!(
                !city.is_some_and(|it| it.contains("North") || it.contains("South")),
                "{words}"
            );
        }
    }
}

#[test]
fn a_read_with_a_verdict_is_never_green() {
    let good = Still::of(&two_reads("Bob", "B"), "--view quorum");
    let green = &good.texts.iter().find(|it| it.words == "Found").expect("a result").color;
    for (name, reader) in [("back in time", "Bob"), ("not linearizable", "Carol")] {
        let text = two_reads(reader, "A");
        for view in ["ring", "quorum"] {
            let still = Still::of(&text, &format!("--view {view} --no-caption"));
            let greens = still.texts.iter().filter(|it| it.color == *green).count();
            // Carol's own read was fine.
            assert_eq!(
                greens,
                usize::from(reader == "Carol"),
                "{name} in {view}: {:?}",
                still.texts
            );
        }
    }
}

#[test]
fn a_get_that_brings_a_deleted_value_back_explains_its_arrows() {
    let text = include_str!("../scenarios/a-delete-comes-back-after-a-wait.json");
    let still = Still::of(text, "--view sequence --no-caption");
    for word in ["digest", "repair", "hint expired"] {
        assert!(still.shows(word), "{word}: {:?}", still.words());
    }
    let tombstones = still.words().iter().filter(|it| it.contains("tombstone")).count();
    assert_eq!(tombstones, 2, "one for each node that had the delete: {:?}", still.words());
}

#[test]
fn a_copy_that_a_join_takes_away_ends_with_a_note() {
    let cluster = json!({"nodes": ["A", "B"], "quorum": {"n": 1, "r": 1, "w": 1},
        "ring": {"from": 0, "to": 99}, "tokens": {"A": [40], "B": [80], "C": [20]},
        "positions": {"x": 10}});
    let steps = [json!({"put": {"key": "x", "value": "1"}}), json!({"join": ["C"]})];
    let has_note = |count: usize| {
        Still::of(&run(&cluster, &steps[..count]), "--view sequence --no-caption").shows("replica")
    };
    assert_eq!([1, 2].map(has_note), [false, true]);
}
