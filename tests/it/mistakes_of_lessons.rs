//! Invalid lessons, made by editing the example for authors. Each error must name the mistake.

use crate::lesson;
use crate::tests::it::wording::hold_problems;
use crate::tests::snapshot;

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
// Their replacements.
const GET: &str = r#"{"get": {"id": "g", "client": "Alice", "via": "A"}}, {"#;
const CLOCK: &str = r#"{"op": "p2", "of": "clock"}"#;
const SHARE: &str = r#"{"ring": {"node": "A"}}"#;
const PUZZLE: &str = r#"[{"some": {"kind": "put", "outcome": "unavailable"}}]"#;

/// Mistakes to plant in a lesson, each as (text replacements that cause it, name). `mistakes_of_lessons.txt` records where
/// each mistake must be reported.
const MISTAKES: &[(&[(&str, &str)], &str)] = &[
    (
        &[(r#""w": 3"#, r#""w": 2"#), (r#""answer": "unavailable""#, r#""answer": "ok""#)],
        "no wrong answer is left",
    ),
    (&[(r#""answer": "unavailable""#, r#""answer": "no idea""#)], "an unknown outcome"),
    (&[("{p2.acks} have", "{p9.acks} have")], "an unknown operation in a text"),
    (&[("{W} of {N}", "{Q} of {N}")], "an unknown placeholder"),
    (
        &[("Three nodes keep Alice's cart.", "{p1.acks} nodes keep Alice's cart.")],
        "an operation named too early",
    ),
    (&[(r#""moves": 4"#, r#""moves": 2"#)], "a solution with too many moves"),
    (
        &[(r#""allow": ["crash", "put"]"#, r#""allow": ["crash"]"#)],
        "a solution with a forbidden move",
    ),
    (
        &[(PUZZLE, r#"[{"live_versions": {"key": "cart", "is": 0}}]"#)],
        "a puzzle solved from the start",
    ),
    (&[(PUZZLE, r#"[{"some": {"kind": "put"}}]"#)], "a near miss that solves it"),
    (&[(r#""moves": 4"#, r#""not_yet": ["Not so.", "Nor so."], "moves": 4"#)], "too many hints"),
    (&[(OTHERS, "[]")], "no other answers"),
    (&[(r#""answer": "unavailable""#, r#""answer": "ok""#)], "a wrong answer that is right"),
    (
        &[(
            OTHERS,
            r#"[{"answer": "unavailable", "because": "1"}, {"answer": "unavailable", "because": "2"}]"#,
        )],
        "the same answer twice",
    ),
    (
        &[(
            OTHERS,
            r#"[{"answer": "unavailable", "because": "1"}, {"answer": "unknown", "because": "2"},
            {"answer": "pending", "because": "3"}, {"answer": "not-leader", "because": "4"},
            {"answer": "refused", "because": "5"}]"#,
        )],
        "six answers",
    ),
    (
        &[
            (MEASURE, r#"{"node": "A", "of": "values"}"#),
            (OTHERS, r#"[{"answer": ["milk"], "because": "B"}]"#),
        ],
        "a cart without its list",
    ),
    (
        &[
            (r#"["milk", "bread"]"#, r#""milk""#),
            (MEASURE, r#"{"node": "A", "of": "values"}"#),
            (OTHERS, r#"[{"answer": [["milk"]], "because": "B"}]"#),
        ],
        "two answers that read alike",
    ),
    (&[(MEASURE, r#"{"node": "A", "key": "crat", "of": "values"}"#)], "an unknown key of a node"),
    (&[(MEASURE, r#"{"verdict": "crat", "of": "regular"}"#)], "an unknown key of a verdict"),
    (&[(MEASURE, r#"{"count": "siblings", "key": "crat"}"#)], "an unknown key of a count"),
    (&[(CRASH, GET), (MEASURE, r#"{"op": "g", "of": "holders"}"#)], "the holders of a get"),
    (
        &[(CRASH, GET), (MEASURE, r#"{"count": "holders", "op": "g"}"#)],
        "counting the holders of a get",
    ),
    (&[(CRASH, GET), (MEASURE, r#"{"relation": {"a": "p2", "b": "g"}}"#)], "a relation to a get"),
    (&[(CRASH, GET), ("{p2.acks}", "{g.holders}")], "the holders of a get in a text"),
    (&[(MEASURE, r#"{"relation": {"a": "p2", "b": "p2"}}"#)], "a relation to itself"),
    (&[(MEASURE, r#"{"op": "p2", "key": "cart", "of": "outcome"}"#)], "a key beside an operation"),
    (&[(MEASURE, r#"{"count": "messages", "key": "cart"}"#)], "a key beside a count of messages"),
    (
        &[(MEASURE, r#"{"preference_list": "cart", "of": "values"}"#)],
        "a field beside a preference list",
    ),
    (&[(MEASURE, r#"{"op": "p2", "node": "A", "of": "values"}"#)], "two measures"),
    (
        &[(MEASURE, CLOCK), (OTHERS, r#"[{"answer": {"a": 2}, "because": "B"}]"#)],
        "an unknown actor",
    ),
    (
        &[(MEASURE, CLOCK), (OTHERS, r#"[{"answer": {"A": 2, "B": 0}, "because": "B"}]"#)],
        "the same clock with a zero",
    ),
    (&[(MEASURE, SHARE), (OTHERS, r#"[{"answer": 33, "because": "B"}]"#)], "a share in percent"),
    (
        &[(MEASURE, r#"{"ring": {}}"#), (OTHERS, r#"[{"answer": 0.5, "because": "B"}]"#)],
        "a greatest share below the mean",
    ),
    (
        &[
            (CLUSTER, r#""placement": "equal-partitions", "preference""#),
            (MEASURE, SHARE),
            (OTHERS, r#"[{"answer": 0.334, "because": "B"}]"#),
        ],
        "a share that rounds to the right one",
    ),
    (
        &[
            (r#"{"crash": ["C"]},"#, r#"{"crash": ["A", "B", "C"]},"#),
            (MEASURE, r#"{"op": "p2", "of": "holders"}"#),
            (OTHERS, r#"[{"answer": ["A"], "because": "B"}]"#),
        ],
        "an answer without nodes",
    ),
    (
        &[
            (CRASH, r#"{"join": ["D"]}, {"after": "9s", "leave": ["C"]}, {"after": "9s", "#),
            (MEASURE, r#"{"op": "p2", "of": "holders"}"#),
            (OTHERS, r#"[{"answer": ["A"], "because": "B"}]"#),
        ],
        "an answer with a future node",
    ),
    (&[("She puts milk into it.", "She puts\\nMilk. Into it.")], "three sentences"),
    (&[("{W} of {N} had", "{allow_mult, true} had")], "plain braces"),
    (&[("{W} of {N} had", "{{W}} had")], "a placeholder in double braces"),
    (&[("{W} of {N} had", "{{W had")], "an open brace"),
    (
        &[(
            MEASURE,
            r#"{"op": "p2", "of": "outcome"}, "play": {"holds": {"node": "C", "values": [["tea"]]}}"#,
        )],
        "a moment that never comes",
    ),
    (&[(NETWORK, r#""manual""#)], "playing on a manual network"),
    (&[(CRASH, r#"{"expect": {"live_versions": {"is": 2}}}, {"#)], "a failed expectation"),
    (
        &[(
            r#""point":"#,
            r#""recap": {"title": "Quorums", "view": "ring", "setup": [], "lines": ["W stored it."]}, "point":"#,
        )],
        "a recap without steps",
    ),
];

#[test]
fn invalid_lessons_are_rejected_with_a_specific_error() {
    let page = include_str!("../../docs/reference/lessons.md");
    let (_, example) = page.split_once("```json\n").expect("an example");
    let (example, _) = example.split_once("```").expect("its end");
    let mut places = String::new();
    for &(edits, what) in MISTAKES {
        let mistaken = edits.iter().fold(example.to_owned(), |text, (right, wrong)| {
            assert!(text.contains(right), "the example has no {right}");
            text.replacen(right, wrong, 1)
        });
        let found = lesson::check(&mistaken, None);
        hold_problems(&format!("lesson-errors: {what}"), &found);
        // Omit line and column numbers, which change whenever the example is edited.
        for problem in found {
            places += &format!("{what}: {:?} {}\n", problem.kind(), problem.place());
        }
    }
    snapshot::file(snapshot::Kind::Data, "it/mistakes_of_lessons.txt", &places);
}
