//! Example values for error messages that would otherwise only ask for "a list" or "an object".

use crate::scenario::place::Segment;

const EXAMPLES: [(&[&str], &str); 13] = [
    (&["preference"], r#"{"cart": ["A", "B", "C"]}"#),
    (&["positions"], r#"{"cart": 25}"#),
    (&["tokens"], r#"{"A": [10], "B": [60]}"#),
    (&["clock"], r#"{"A": 2, "B": 1}"#),
    (&["racks"], r#"{"r1": ["A"], "r2": ["B"]}"#),
    (&["serves"], r#"[["A", "A"], ["D", "B"]]"#),
    (&["partition"], r#"[["A", "B"], ["C"]]"#),
    (&["uniform"], r#"["5ms", "15ms"]"#),
    (&["clients"], r#"["Alice", "Bob"]"#),
    (&["values"], r#"["milk"]"#),
    (&["script", "setup", "do"], r#"[{"advance": "1s"}]"#),
    (&["crash", "kill", "restart", "pause", "resume", "hints", "repairs"], r#"["A"]"#),
    (&["nodes", "on", "to", "from", "between", "contact", "acks", "members"], r#"["A", "B"]"#),
];

/// Returns advice with example JSON for the field at `path`, or else for its parent field. Returns `None` unless
/// `expected`, which comes from serde's error, only names a shape such as "a list" or "an object".
pub(super) fn example(expected: &str, path: &[Segment]) -> Option<String> {
    if !matches!(&*super::plain(expected), "a list" | "an object" | "a list of two items") {
        return None;
    }
    path.iter().rev().take(2).find_map(|segment| {
        let Segment::Field(field) = segment else { return None };
        let (_, json) = EXAMPLES.iter().find(|(fields, _)| fields.contains(&field.as_str()))?;
        Some(format!("write it like \"{field}\": {json}"))
    })
}
