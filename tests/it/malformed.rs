//! Malformed scenarios are rejected with the location of the error.

use crate::scenario;
use crate::tests::it::wording::place;
use crate::tests::snapshot;

/// Malformed scenario files, each as a description and the file's text. `malformed.txt` records where their errors must be
/// reported.
const CASES: &[(&str, &str)] = &[
    ("not JSON", "{"),
    ("more than one object", r#"{"version": 1} {}"#),
    ("no version", "{}"),
    ("another version", r#"{"version": 2}"#),
    ("an unknown field", r#"{"version": 1, "sede": 1}"#),
    ("a wrong type", r#"{"version": 1, "seed": "x"}"#),
    ("a negative seed", r#"{"version": 1, "seed": -1}"#),
    (
        "an unknown client",
        r#"{"version": 1, "clients": ["Alice", "Bob"], "script": [{"put": {"client": "Alcie", "value": "v"}}]}"#,
    ),
    (
        "a misspelt field of a step",
        r#"{"version": 1, "clients": ["a"], "script": [{"put": {"cliennt": "a"}}]}"#,
    ),
    (
        "nobody to deliver to",
        r#"{"version": 1, "network": "manual", "clients": ["a"], "script": [{"get": {"id": "g"}}, {"deliver": {"op": "g"}}]}"#,
    ),
    ("nothing to wipe", r#"{"version": 1, "script": [{"wipe": {"key": "x"}}]}"#),
    (
        "followers that compare",
        r#"{"version": 1, "cluster": {"preset": "mysql", "anti_entropy": {"every": "1s"}}}"#,
    ),
    (
        "a comparison of followers",
        r#"{"version": 1, "cluster": {"preset": "mysql"}, "script": [{"anti_entropy": {"between": ["A", "B"]}}]}"#,
    ),
    ("no action", r#"{"version": 1, "script": [{"at": "1ms"}]}"#),
    ("two actions", r#"{"version": 1, "script": [{"crash": ["A"], "heal": true}]}"#),
    ("at and after", r#"{"version": 1, "script": [{"at": "1ms", "after": "1ms", "heal": true}]}"#),
    ("a bad duration", r#"{"version": 1, "script": [{"at": "5 parsecs", "heal": true}]}"#),
    (
        "an unknown node",
        r#"{"version": 1, "cluster": {"nodes": ["A", "B"], "quorum": {"n": 2, "r": 1, "w": 1}}, "script": [{"crash": ["A", "X"]}]}"#,
    ),
    ("no node", r#"{"version": 1, "cluster": {"nodes": 0}}"#),
    ("too many nodes", r#"{"version": 1, "cluster": {"nodes": 2000}}"#),
    ("a name twice", r#"{"version": 1, "cluster": {"nodes": ["A", "B"]}, "clients": ["A"]}"#),
    (
        "N above the nodes",
        r#"{"version": 1, "cluster": {"nodes": 2, "quorum": {"n": 3, "r": 1, "w": 1}}}"#,
    ),
    ("W above N", r#"{"version": 1, "cluster": {"quorum": {"n": 3, "r": 1, "w": 4}}}"#),
    ("R of nothing", r#"{"version": 1, "cluster": {"quorum": {"n": 3, "r": 0, "w": 1}}}"#),
    ("an unknown preset", r#"{"version": 1, "cluster": {"preset": "mongo"}}"#),
    ("an unknown word", r#"{"version": 1, "cluster": {"versioning": "crdt"}}"#),
    (
        "an unknown operation",
        r#"{"version": 1, "network": "manual", "script": [{"timeout": {"op": "w1"}}]}"#,
    ),
    (
        "an id twice",
        r#"{"version": 1, "clients": ["a"], "script": [{"get": {"id": "g"}}, {"get": {"id": "g"}}]}"#,
    ),
    (
        "delivery by hand on a network that delivers",
        r#"{"version": 1, "clients": ["a"], "script": [{"get": {"id": "g"}}, {"deliver": {"op": "g", "to": ["A"]}}]}"#,
    ),
    (
        "an ambiguous key",
        r#"{"version": 1, "clients": ["a"], "script": [{"get": {"key": "k"}}, {"get": {"key": "l"}}, {"get": {}}]}"#,
    ),
    ("a share above one", r#"{"version": 1, "network": {"loss": "3/2"}}"#),
    (
        "an expectation of two forms",
        r#"{"version": 1, "script": [{"expect": {"converged": "x", "diverged": "x"}}]}"#,
    ),
    (
        "cells of a value that is one",
        r#"{"version": 1, "clients": ["a"], "script": [{"get": {"cells": ["c"]}}]}"#,
    ),
    (
        "no cells",
        r#"{"version": 1, "clients": ["a"], "cluster": {"preset": "cassandra"}, "script": [{"get": {"cells": []}}]}"#,
    ),
    ("an unknown node that compacts", r#"{"version": 1, "script": [{"compact": ["X"]}]}"#),
    ("a policy that cannot change", r#"{"version": 1, "script": [{"set": {"nodes": 3}}]}"#),
];

#[test]
fn each_fault_is_named_with_its_place() {
    let mut places = String::new();
    for (what, text) in CASES {
        let error = scenario::parse(text).expect_err(what);
        places += &format!("{what}: {}\n", place(&error));
        snapshot::sentence(&format!("malformed: {what}"), error.sentence(), &[]);
    }
    snapshot::file(snapshot::Kind::Data, "it/malformed.txt", &places);
}

#[test]
fn limits_are_checked_before_anything_runs() {
    let long = format!(r#"{{"version": 1, "title": "{}"}}"#, "x".repeat(2_000_000));
    let error = scenario::parse(&long).expect_err("a text of two megabytes");
    snapshot::sentence("malformed: too many bytes", error.sentence(), &["1048576"]);
    let steps = vec![r#"{"heal": true}"#; 4_097].join(",");
    let error = scenario::parse(&format!(r#"{{"version": 1, "script": [{steps}]}}"#));
    let error = error.expect_err("a step too many");
    assert_eq!(error.place(), "script");
    snapshot::sentence("malformed: too many steps", error.sentence(), &["4097", "4096"]);
}
