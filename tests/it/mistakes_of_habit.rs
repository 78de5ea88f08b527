//! Mistakes carried over from other systems and file formats. The results are pinned in `mistakes.txt`.

/// Files in another format, or with leftovers of one.
pub const OF_OTHER_FILES: &[(&str, &str)] = &[
    ("a block of Markdown", "```json\n{\"version\": 1}\n```\n"),
    ("the end of a block of Markdown", "{\"version\": 1}\n```\n"),
    ("YAML", "version: 1\ncluster:\n  nodes: 3\n"),
    ("YAML with dashes", "---\nversion: 1\n"),
    ("a page of the web", "<!DOCTYPE html><html></html>"),
    ("a text with a layout", "{\\rtf1\\ansi {\"version\": 1}}"),
    ("a tab in a text", "{\"version\": 1, \"title\": \"Two\tcarts\"}"),
    ("a no-break space", "{\"version\": 1,\u{a0}\"seed\": 2}"),
    ("a letter that nobody sees", "{\"version\": 1,\u{200b}\"seed\": 2}"),
    ("dots", "{\"version\": 1, \"clients\": [\"Alice\", ...]}"),
    ("one letter for dots", "{\"version\": 1, \"clients\": [\"Alice\", \u{2026}]}"),
    ("a range", "{\"version\": 1, \"cluster\": {\"nodes\": [\"A\"..\"E\"]}}"),
    ("a number to the base of 16", "{\"version\": 1, \"seed\": 0x2A}"),
];

/// Files that use other systems' terms, or put fields in the wrong section.
pub const OF_OTHER_SYSTEMS: &[(&str, &str)] = &[
    ("names in one text", r#"{"version": 1, "cluster": {"nodes": "A, B, C"}}"#),
    ("clients in one text", r#"{"version": 1, "clients": "Alice, Bob"}"#),
    ("names in one text of a list", r#"{"version": 1, "cluster": {"nodes": ["A, B, C"]}}"#),
    ("vnodes", r#"{"version": 1, "cluster": {"vnodes": 8}}"#),
    ("N of Riak", r#"{"version": 1, "cluster": {"preset": "riak", "n_val": 3}}"#),
    ("N of Voldemort", r#"{"version": 1, "cluster": {"replication-factor": 3}}"#),
    (
        "the grace of Cassandra",
        r#"{"version": 1, "cluster": {"preset": "cassandra", "gc_grace_seconds": 864000}}"#,
    ),
    ("data centers", r#"{"version": 1, "cluster": {"datacenters": {"east": 3, "west": 3}}}"#),
    ("a majority", r#"{"version": 1, "cluster": {"quorum": {"n": 3, "r": "majority", "w": 2}}}"#),
    ("a short name", r#"{"version": 1, "cluster": {"versioning": "LWW"}}"#),
    ("a relative", r#"{"version": 1, "cluster": {"preset": "scylladb"}}"#),
    ("a cluster at the top", r#"{"version": 1, "nodes": 3}"#),
    ("a quorum at the top", r#"{"version": 1, "N": 3}"#),
    ("a latency at the top", r#"{"version": 1, "latency": {"fixed": "5ms"}}"#),
    ("a step at the top", r#"{"version": 1, "crash": ["A"]}"#),
    ("traffic by hand", r#"{"version": 1, "network": "manual", "script": [{"traffic": true}]}"#),
    ("steps by another name", r#"{"version": 1, "steps": []}"#),
    ("a quorum in the cluster", r#"{"version": 1, "cluster": {"n": 3, "r": 2, "w": 2}}"#),
    ("a seed with a capital", r#"{"version": 1, "Seed": 1}"#),
    ("a seed in the cluster", r#"{"version": 1, "cluster": {"seed": 42}}"#),
    ("N in capitals", r#"{"version": 1, "cluster": {"quorum": {"N": 3, "R": 2, "W": 2}}}"#),
    ("one step for a list", r#"{"version": 1, "script": {"crash": ["A"]}}"#),
    (
        "a walk for a key that nobody uses",
        r#"{"version": 1, "cluster": {"preference": {"crat": ["A", "B"], "*": ["B"]}}, "clients": ["Bob"], "script": [{"get": {"key": "cart"}}]}"#,
    ),
];

/// Scripts with mistakes, as (name, steps). They have the same format as the scripts in `mistakes.rs`.
pub const OF_OTHER_SCRIPTS: &[(&str, &str)] = &[
    (
        "traffic in other words",
        r#"{"shop": true}, {"traffic": 50}, {"traffic": {"rate": 50}}, {"traffic": {"carts": 9}}, {"traffic": {"hot_percent": 0.2}}, {"traffic": {"pause": 5}}, {"traffic": true, "visits_per_second": 5}"#,
    ),
    (
        "traffic out of range",
        r#"{"traffic": {"visits_per_second": 0, "hot_percent": "20%"}}, {"traffic": {"hot_percent": 101}}"#,
    ),
    ("traffic and a fill", r#"{"fill": 4000}, {"traffic": true}"#),
    ("idle under traffic", r#"{"traffic": true}, {"run_until": "idle"}"#),
    ("a shop that isn't open", r#"{"traffic": false}"#),
    ("a pause that fills the shop", r#"{"traffic": {"pause": "1m"}}"#),
    (
        "steps of other systems",
        r#"{"write": {}}, {"read": {}}, {"stop": ["A"]}, {"recover": ["A"]}, {"sleep": 1}, {"time": "1s", "heal": true}"#,
    ),
    (
        "levels of Cassandra",
        r#"{"put": {"client": "Bob", "value": "v", "consistency": "QUORUM"}}, {"get": {"client": "Bob", "consistency": "ONE"}}, {"put": {"client": "Bob", "value": "v", "consistency": "LOCAL_QUORUM"}}"#,
    ),
    (
        "levels that aren't simulated",
        r#"{"get": {"client": "Bob", "r": "SERIAL"}}, {"put": {"client": "Bob", "value": "v", "consistency": "LOCAL_SERIAL"}}"#,
    ),
    (
        "counters",
        r#"{"increment": {"client": "Bob"}}, {"put": {"client": "Bob", "counter": 1}}, {"put": {"client": "Bob", "value": {"hits": {"incr": 1}}}}"#,
    ),
    (
        "conditional writes",
        r#"{"cas": {"client": "Bob"}}, {"put": {"client": "Bob", "value": "v", "if_not_exists": true}}, {"delete": {"client": "Bob", "ConditionExpression": "a = 1"}}"#,
    ),
    (
        "writes to single cells",
        r#"{"put": {"client": "Bob", "value": {"a": null}}}, {"put": {"client": "Bob", "value": {"value": null}}}, {"delete": {"client": "Bob", "cells": ["a"]}}, {"update": {"client": "Bob"}}"#,
    ),
    (
        "real dates as timestamps",
        r#"{"put": {"client": "Bob", "value": "v", "timestamp": 1700000000000000}}, {"delete": {"client": "Bob", "timestamp": 1700000000000}}, {"seed": {"value": "v", "timestamp": 1700000000}}"#,
    ),
    (
        "a large timestamp late in a run",
        r#"{"at": "30m", "put": {"client": "Bob", "value": "v", "timestamp": 1700000000}}"#,
    ),
    (
        "outcomes by other words",
        r#"{"get": {"id": "g", "client": "Bob"}}, {"expect": {"op": "g", "outcome": "success"}}, {"expect": {"op": "g", "outcome": "timeout"}}"#,
    ),
    (
        "fields inside and outside of an action",
        r#"{"put": {"client": "Bob", "value": "v", "at": "1s"}}, {"put": {"client": "Bob", "value": "v", "expect": {}}}, {"client": "Bob", "get": {}}"#,
    ),
    (
        "an object for a list of nodes",
        r#"{"crash": {"node": "A"}}, {"crash": {"nodes": ["A"]}}, {"expect": {"all": {"converged": "x"}}}"#,
    ),
    ("a node in small letters", r#"{"crash": ["a"]}"#),
    ("names with letters that nobody sees", "{\"crash\": [\"A \"]}, {\"crash\": [\"A\u{200b}\"]}"),
    ("nobody", r#"{"crash": []}"#),
    (
        "a merge of nothing",
        r#"{"put": {"client": "Alice", "value": "v"}}, {"merge": {"client": "Bob", "rule": "union"}}"#,
    ),
];
