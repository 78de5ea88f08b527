//! Mistakes in expectations. The results are pinned in `mistakes.txt`.

/// Scripts with mistakes in their expectations, each as (description of the mistake, steps), as in `mistakes.rs`.
pub const OF_EXPECTATIONS: &[(&str, &str)] = &[
    (
        "a count of nothing",
        r#"{"get": {"client": "Bob"}}, {"expect": {"verdict": {"stale_reads": {}}}}"#,
    ),
    (
        "a count that always holds",
        r#"{"get": {"client": "Bob"}}, {"expect": {"verdict": {"stale_reads": {"at_least": 0}}}}"#,
    ),
    (
        "a count that nothing is",
        r#"{"get": {"client": "Bob"}}, {"expect": {"verdict": {"lost_acknowledged_writes": {"at_least": 3, "at_most": 2}}}}"#,
    ),
    (
        "a count that is a word",
        r#"{"get": {"client": "Bob"}}, {"expect": {"verdict": {"stale_reads": "none"}}}"#,
    ),
    (
        "a bound misspelt",
        r#"{"get": {"client": "Bob"}}, {"expect": {"verdict": {"stale_reads": {"atleast": 1}}}}"#,
    ),
    ("an empty list of forms", r#"{"expect": {"all": []}}, {"expect": {"any": []}}"#),
    ("a form that is no object", r#"{"expect": {"all": ["converged"]}}"#),
    (
        "forms within forms at fault",
        r#"{"get": {"id": "g", "client": "Bob"}},
           {"expect": {"all": [{"op": "g1", "outcome": "ok"}, {"any": [{"node": "A"}, {"not": {"converged": "y"}}]}]}}"#,
    ),
    ("no form within a form", r#"{"expect": {"not": {}}}"#),
    ("a word misspelt within forms", r#"{"expect": {"not": {"all": [{"convergd": "x"}]}}}"#),
    (
        "a name that nothing around can use",
        r#"{"get": {"client": "Bob"}}, {"expect": {"some": {"kind": "get", "as": "r"}}},
           {"expect": {"all": [{"not": {"some": {"kind": "get", "as": "r"}}}]}}"#,
    ),
    (
        "names that nothing gives, or that are given twice",
        r#"{"get": {"id": "g", "client": "Bob"}},
           {"expect": {"all": [{"some": {"kind": "get", "as": "g"}}, {"op": "g", "outcome": "ok"}]}},
           {"expect": {"all": [{"some": {"kind": "get", "as": "r"}}, {"some": {"kind": "put", "as": "r"}}, {"order": {"first": "r", "second": "w"}}]}},
           {"expect": {"order": {"first": "r", "second": "g"}}}"#,
    ),
    (
        "a name that is used by nothing",
        r#"{"get": {"client": "Bob"}}, {"expect": {"all": [{"some": {"kind": "get", "as": "r"}}, {"converged": "x"}]}}"#,
    ),
    (
        "some of a kind, a client and a key that there are not",
        r#"{"get": {"client": "Bob", "key": "cart"}}, {"expect": {"some": {"kind": "merge"}}},
           {"expect": {"some": {"kind": "get", "client": "Bobb", "key": "crat"}}}"#,
    ),
    (
        "one by a name, and how many",
        r#"{"get": {"client": "Bob"}}, {"expect": {"all": [{"some": {"kind": "get", "as": "r", "count": 2}}, {"op": "r", "outcome": "ok"}]}}"#,
    ),
    (
        "some without a kind",
        r#"{"get": {"client": "Bob"}}, {"expect": {"some": {"client": "Bob"}}}"#,
    ),
    (
        "stored by nobody",
        r#"{"put": {"id": "w", "client": "Bob", "value": "v"}}, {"expect": {"stored": {"op": "w", "nodes": []}}},
           {"expect": {"stored": {"op": "v", "nodes": ["Z"]}}}"#,
    ),
    (
        "an order of one",
        r#"{"get": {"id": "g", "client": "Bob"}}, {"expect": {"order": {"first": "g", "second": "g"}}}"#,
    ),
    (
        "versions of no key",
        r#"{"get": {"client": "Bob"}}, {"expect": {"live_versions": {"key": "y", "is": 1}}},
           {"expect": {"live_versions": {"is": {"at_least": 0}}}}, {"expect": {"live_versions": {}}}"#,
    ),
    (
        "some of a key that nobody uses",
        r#"{"get": {"client": "Bob", "key": "cart"}}, {"expect": {"some": {"kind": "get", "key": "crat"}}},
           {"expect": {"live_versions": {"key": "crat", "is": 0}}}, {"expect": {"session": {"key": "crat", "monotonic_reads": true}}}, {"expect": {"resurrected": {"key": "crat"}}}"#,
    ),
    (
        "messages of a kind that there is not",
        r#"{"expect": {"messages": {"kind": "putt", "count": 1}}}, {"expect": {"messages": {"count": {"at_least": 0}}}}"#,
    ),
    ("messages without a count", r#"{"expect": {"messages": {"kind": "put"}}}"#),
    (
        "members that are none",
        r#"{"expect": {"members": []}}, {"expect": {"members": ["A", "Z"]}}"#,
    ),
    (
        "a quorum that always holds",
        r#"{"expect": {"quorum": {}}}, {"expect": {"quorum": {"n": {"at_least": 3, "at_most": 2}}}}"#,
    ),
    ("a quorum by a word", r#"{"expect": {"quorum": {"r": "one"}}}"#),
    (
        "a belief of oneself, and of nobody",
        r#"{"expect": {"knows": {"node": "A", "peer": "A", "is": "up"}}}, {"expect": {"knows": {"node": "Alice", "peer": "Z", "is": "up"}}}"#,
    ),
    ("a belief misspelt", r#"{"expect": {"knows": {"node": "A", "peer": "B", "is": "dead"}}}"#),
    (
        "a session that always holds",
        r#"{"get": {"client": "Bob"}}, {"expect": {"session": {"client": "Bob"}}},
           {"expect": {"session": {"client": "Bobb", "monotonic_reads": true}}}"#,
    ),
    ("a guarantee misspelt", r#"{"expect": {"session": {"monotonic_read": true}}}"#),
    ("a number of broken guarantees", r#"{"expect": {"session": {"monotonic_reads": 0}}}"#),
    ("deletes that always come back", r#"{"expect": {"resurrected": {"count": {"at_least": 0}}}}"#),
    (
        "moments within moments",
        r#"{"get": {"client": "Bob"}}, {"expect": {"once": {"always": {"converged": "x"}}}},
           {"expect": {"always": {"not": {"most_siblings": {"at_most": 1}}}}}, {"expect": {"once": {"messages": {"count": 3}}}}"#,
    ),
    (
        "a name that is chosen outside of the moments",
        r#"{"put": {"client": "Bob", "value": "v"}}, {"expect": {"all": [{"some": {"kind": "put", "as": "w"}}, {"once": {"stored": {"op": "w", "nodes": ["A"]}}}]}}"#,
    ),
    (
        "moments of nothing",
        r#"{"expect": {"once": {}}}, {"expect": {"always": {"op": "g", "outcome": "ok"}}}"#,
    ),
    (
        "most siblings of a key that nobody uses",
        r#"{"get": {"client": "Bob", "key": "cart"}}, {"expect": {"most_siblings": {"key": "crat", "at_most": 2}}}"#,
    ),
    ("most siblings without a bound", r#"{"expect": {"most_siblings": {"key": "cart"}}}"#),
    (
        "a trial of nothing",
        r#"{"expect": {"trial": {"do": [], "expect": [{"members": ["A"]}]}}}, {"expect": {"trial": {"do": [{"heal": true}], "expect": []}}}"#,
    ),
    ("a trial without an end", r#"{"expect": {"trial": {"do": [{"heal": true}]}}}"#),
    (
        "a trial within a trial, and after every event",
        r#"{"expect": {"trial": {"do": [{"heal": true}], "expect": [{"trial": {"do": [{"heal": true}], "expect": [{"members": ["A"]}]}}]}}},
           {"expect": {"once": {"trial": {"do": [{"heal": true}], "expect": [{"members": ["A"]}]}}}}"#,
    ),
    (
        "steps at fault in a trial",
        r#"{"expect": {"trial": {"do": [{"crash": ["Z"]}, {"expect": {"converged": "x"}}, {"advnce": "1s"}], "expect": [{"converged": "x"}]}}},
           {"expect": {"trial": {"do": [{"crash": ["Z"]}, {"expect": {"members": ["A"]}}], "expect": [{"op": "g", "outcome": "ok"}]}}}"#,
    ),
    (
        "what was named in a trial, used after it",
        r#"{"expect": {"trial": {"do": [{"join": ["F"]}, {"put": {"id": "w", "client": "Bob", "value": "v"}}], "expect": [{"op": "w", "outcome": "pending"}]}}},
           {"expect": {"op": "w", "outcome": "ok"}}, {"crash": ["F"]}"#,
    ),
    (
        "a ring of nothing, and of both",
        r#"{"expect": {"ring": {}}}, {"expect": {"ring": {"node": "A"}}}, {"expect": {"ring": {"share": 0.2}}},
           {"expect": {"ring": {"node": "A", "share": 0.2, "greatest_over_mean": 1.5}}}, {"expect": {"ring": {"node": "A", "greatest_over_mean": 1.5}}}"#,
    ),
    (
        "measures that always hold, and that never do",
        r#"{"expect": {"ring": {"node": "A", "share": {"at_least": 0}}}}, {"expect": {"ring": {"node": "A", "share": {"at_most": 1}}}},
           {"expect": {"ring": {"node": "Z", "share": {"at_least": 0.3, "at_most": 0.2}}}}, {"expect": {"ring": {"node": "A", "share": 20}}},
           {"expect": {"ring": {"greatest_over_mean": 0.5}}}, {"expect": {"ring": {"greatest_over_mean": {"at_least": 1}}}},
           {"expect": {"moved": {"since": "0s", "share": {}}}}, {"expect": {"moved": {"since": "0s", "share": {"at_most": 1.5}}}}"#,
    ),
    ("a share of a ring in percent", r#"{"expect": {"ring": {"node": "A", "share": "25%"}}}"#),
    (
        "a share with too many digits",
        r#"{"expect": {"ring": {"node": "A", "share": 0.1666666667}}}"#,
    ),
    ("what has moved since a number", r#"{"expect": {"moved": {"since": 5, "share": 0.2}}}"#),
    (
        "what has moved at every moment",
        r#"{"expect": {"always": {"moved": {"since": "0s", "share": 0}}}}"#,
    ),
];

/// Nests `all` so deeply that only the parsed form exceeds the depth limit, and not the text. Parsing adds depth because it
/// wraps the operand of each `all` in a list.
#[test]
fn short_forms_that_nest_too_deep_get_the_same_error_as_deep_text() {
    let refusal = |depth: usize| {
        let form = r#"{"all":"#.repeat(depth) + r#"{"converged":"k"}"# + &"}".repeat(depth);
        let text = format!(r#"{{"version":1,"script":[{{"expect":{form}}}]}}"#);
        crate::scenario::parse(&text).expect_err("too deep").sentence().to_owned()
    };
    assert_eq!(refusal(70), refusal(200));
}

#[test]
fn the_deepest_expectations_play_without_optimization() {
    for (open, close, depth) in [(r#"{"all":["#, "]}", 60), (r#"{"not":"#, "}", 120)] {
        let form = open.repeat(depth) + r#"{"nodes_down":0}"# + &close.repeat(depth);
        let text = format!(r#"{{"version":1,"script":[{{"expect":{form}}}]}}"#);
        let scenario = crate::scenario::parse(&text).expect("a scenario");
        assert!(crate::scenario::play(&scenario).held());
    }
}
