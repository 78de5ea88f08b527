//! Lessons that are none: each is the example for authors with something changed, and is refused by the
//! name of what is wrong.

use quorumscope::lesson;
use quorumscope::scenario::{Problem, ProblemKind};

// Parts of the example.
const CLUSTER: &str = r#""preference""#;
const NETWORK: &str = r#"{"latency": {"uniform": ["5ms", "15ms"]}}"#;
const CRASH: &str = r#"{"crash": ["C"]},
          {"#;
const MEASURE: &str = r#"{"op": "p2", "of": "outcome"}"#;
const OTHERS: &str = r#"[
          {"if": [{"set": {"quorum": {"n": 3, "r": 1, "w": 3}}}],
           "because": "That would happen if all three had to store it."},
          {"answer": "unavailable", "because": "Nobody refuses it: A cannot know yet that C is down."}
        ]"#;
// What takes their places.
const GET: &str = r#"{"get": {"id": "g", "client": "Alice", "via": "A"}}, {"#;
const CLOCK: &str = r#"{"op": "p2", "of": "clock"}"#;
const SHARE: &str = r#"{"ring": {"node": "A"}}"#;
const PUZZLE: &str = r#"[{"some": {"kind": "put", "outcome": "unavailable"}}]"#;

/// What is changed into what, and what is said of it.
const MISTAKES: &[(&[(&str, &str)], &str)] = &[
    (
        &[(r#""w": 3"#, r#""w": 2"#), (r#""answer": "unavailable""#, r#""answer": "ok""#)],
        "there is no choice: whatever the others say comes out as the right answer, ok",
    ),
    (
        &[(r#""answer": "unavailable""#, r#""answer": "no idea""#)],
        "expected an outcome: ok, unavailable, unknown, pending or not-leader",
    ),
    (
        &[("{p2.acks} have", "{p9.acks} have")],
        "nothing fills {p9.acks}: no operation \"p9\" was begun before this is read",
    ),
    (&[("{W} of {N}", "{Q} of {N}")], "nothing fills {Q}; write {N}, {R}, {W}"),
    (
        &[("Three nodes keep Alice's cart.", "{p1.acks} nodes keep Alice's cart.")],
        "no operation \"p1\" was begun before this is read",
    ),
    (&[(r#""moves": 4"#, r#""moves": 2"#)], "3 moves are more than the 2 that there are"),
    (
        &[(r#""allow": ["crash", "put"]"#, r#""allow": ["crash"]"#)],
        "solution[1].put: allow does not have it: there are crash",
    ),
    (
        &[(PUZZLE, r#"[{"live_versions": {"key": "cart", "is": 0}}]"#)],
        "this holds before the first move",
    ),
    (&[(PUZZLE, r#"[{"some": {"kind": "put"}}]"#)], "near_misses[0]: this solves it"),
    (
        &[(r#""moves": 4"#, r#""not_yet": ["Not so.", "Nor so."], "moves": 4"#)],
        "not_yet: 2 for 1 in expect: write one for each",
    ),
    (&[(OTHERS, "[]")], "others: a question needs a wrong answer, such as {\"answer\": "),
    (
        &[(r#""answer": "unavailable""#, r#""answer": "ok""#)],
        "warning: lesson.steps[1].others[1]: this comes out as the right answer, ok, and nobody",
    ),
    (
        &[(
            OTHERS,
            r#"[{"answer": "unavailable", "because": "1"}, {"answer": "unavailable", "because": "2"}]"#,
        )],
        "warning: lesson.steps[1].others[1]: this comes out as one before it does, unavailable, and only",
    ),
    (
        &[(
            OTHERS,
            r#"[{"answer": "unavailable", "because": "1"}, {"answer": "unknown", "because": "2"},
            {"answer": "pending", "because": "3"}, {"answer": "not-leader", "because": "4"}]"#,
        )],
        "warning: lesson.steps[1].others[3]: four answers are offered at most, and not-leader is one more",
    ),
    (
        &[
            (MEASURE, r#"{"node": "A", "of": "values"}"#),
            (OTHERS, r#"[{"answer": ["milk"], "because": "B"}]"#),
        ],
        "others[0].answer: a cart is a list of its own: write [[\"milk\"]]",
    ),
    (
        &[
            (r#"["milk", "bread"]"#, r#""milk""#),
            (MEASURE, r#"{"node": "A", "of": "values"}"#),
            (OTHERS, r#"[{"answer": [["milk"]], "because": "B"}]"#),
        ],
        "others[0]: this is [[\"milk\"]], and reads like [\"milk\"], which is another answer",
    ),
    (
        &[(MEASURE, r#"{"node": "A", "key": "crat", "of": "values"}"#)],
        "measure.key: no step uses it: unknown key \"crat\"; the keys are cart; did you mean \"cart\"?",
    ),
    (&[(MEASURE, r#"{"verdict": "crat", "of": "regular"}"#)], "measure.verdict: no step uses it: "),
    (&[(MEASURE, r#"{"count": "siblings", "key": "crat"}"#)], "measure.key: no step uses it: "),
    (
        &[(CRASH, GET), (MEASURE, r#"{"op": "g", "of": "holders"}"#)],
        "measure.op: \"g\" is a get, which writes nothing; name a put, a delete or a merge",
    ),
    (
        &[(CRASH, GET), (MEASURE, r#"{"count": "holders", "op": "g"}"#)],
        "measure.op: \"g\" is a get",
    ),
    (
        &[(CRASH, GET), (MEASURE, r#"{"relation": {"a": "p2", "b": "g"}}"#)],
        "relation.b: \"g\" is a get",
    ),
    (&[(CRASH, GET), ("{p2.acks}", "{g.holders}")], "nothing fills {g.holders}: \"g\" is a get"),
    (
        &[(MEASURE, r#"{"relation": {"a": "p2", "b": "p2"}}"#)],
        "relation: a version is always equal to itself; name two operations",
    ),
    (
        &[(MEASURE, r#"{"op": "p2", "key": "cart", "of": "outcome"}"#)],
        "measure.key: this does not belong to \"op\"; beside that stands of",
    ),
    (
        &[(MEASURE, r#"{"count": "messages", "key": "cart"}"#)],
        "measure.key: this does not belong to \"count\": \"messages\"; beside that stands op, kind",
    ),
    (
        &[(MEASURE, r#"{"preference_list": "cart", "of": "values"}"#)],
        "measure.of: this does not belong to \"preference_list\"; beside that stands nothing",
    ),
    (
        &[(MEASURE, r#"{"op": "p2", "node": "A", "of": "values"}"#)],
        "one thing is predicted, of op, node",
    ),
    (
        &[(MEASURE, CLOCK), (OTHERS, r#"[{"answer": {"a": 2}, "because": "B"}]"#)],
        "others[0].answer.a: unknown actor \"a\"; the actors are A, B, C, Alice",
    ),
    (
        &[(MEASURE, CLOCK), (OTHERS, r#"[{"answer": {"A": 2, "B": 0}, "because": "B"}]"#)],
        "there is no choice: whatever the others say comes out as the right answer, A:2",
    ),
    (
        &[(MEASURE, SHARE), (OTHERS, r#"[{"answer": 33, "because": "B"}]"#)],
        "others[0].answer: a share is from 0 to 1; write a third as 0.33",
    ),
    (
        &[(MEASURE, r#"{"ring": {}}"#), (OTHERS, r#"[{"answer": 0.5, "because": "B"}]"#)],
        "others[0].answer: the greatest share is at least the mean: write 1 or more",
    ),
    (
        &[
            (CLUSTER, r#""placement": "equal-partitions", "preference""#),
            (MEASURE, SHARE),
            (OTHERS, r#"[{"answer": 0.334, "because": "B"}]"#),
        ],
        "there is no choice: whatever the others say comes out as the right answer, 0.33",
    ),
    (
        &[
            (r#"{"crash": ["C"]},"#, r#"{"crash": ["A", "B", "C"]},"#),
            (MEASURE, r#"{"op": "p2", "of": "holders"}"#),
            (OTHERS, r#"[{"answer": ["A"], "because": "B"}]"#),
        ],
        "measure: the right answer is no node at all, and a learner picks some",
    ),
    (
        &[
            (CRASH, r#"{"join": ["D"]}, {"after": "9s", "leave": ["C"]}, {"after": "9s", "#),
            (MEASURE, r#"{"op": "p2", "of": "holders"}"#),
            (OTHERS, r#"[{"answer": ["A"], "because": "B"}]"#),
        ],
        "measure: \"D\" is part of the right answer, and no node while this is asked",
    ),
    (&[("She puts milk into it.", "She puts\\nMilk. Into it.")], "3 sentences are more than 2"),
    (
        &[("{W} of {N} had", "{allow_mult, true} had")],
        "or {{allow_mult, true}} for braces of the text itself",
    ),
    (&[("{W} of {N} had", "{{W}} had")], "{{W}} is shown as it is, in braces; write {W}"),
    (&[("{W} of {N} had", "{{W had")], "a { without its }"),
    (
        &[(
            MEASURE,
            r#"{"op": "p2", "of": "outcome"}, "play": {"holds": {"node": "C", "values": [["tea"]]}}"#,
        )],
        "steps[1].play: this has not held, and nothing more happens; take the steps that are missing, or write",
    ),
    (
        &[(NETWORK, r#""manual""#)],
        "steps[0].play: something is still under way, and on a manual network nothing happens by itself",
    ),
    (
        &[(CRASH, r#"{"expect": {"live_versions": {"is": 2}}}, {"#)],
        "steps[1].do[0].expect: this does not hold; found is: 1, expected 2",
    ),
];

#[test]
fn what_makes_no_lesson_is_refused_by_name() {
    let page = include_str!("../../docs/lessons.md");
    let (_, example) = page.split_once("```json\n").expect("an example");
    let (example, _) = example.split_once("```").expect("its end");
    let mut missed = Vec::new();
    for &(edits, told) in MISTAKES {
        let mistaken = edits.iter().fold(example.to_owned(), |text, (right, wrong)| {
            assert!(text.contains(right), "the example has no {right}");
            text.replacen(right, wrong, 1)
        });
        let found = lesson::check(&mistaken, None);
        let found: Vec<String> = found.iter().map(told_as).collect();
        if !found.iter().any(|found| found.contains(told)) {
            missed.push(format!("{edits:?}\n  is not told {told:?}\n  but {found:#?}"));
        }
    }
    assert!(missed.is_empty(), "{}", missed.join("\n"));
}

/// As a person reads it.
fn told_as(problem: &Problem) -> String {
    match problem.kind() {
        ProblemKind::Error => problem.to_string(),
        ProblemKind::Warning => format!("warning: {problem}"),
    }
}
