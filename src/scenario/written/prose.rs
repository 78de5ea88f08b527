//! Distinguishes prose fields, such as titles, from fields whose values a run compares.

use super::super::place::{Place, Segment};
use super::super::words::field_name;
use crate::sim::names::without_overrides;

/// The fields that hold script steps.
const SCRIPTS: [&str; 8] =
    ["script", "setup", "do", "show", "board", "solution", "against", "near_misses"];

/// Returns true if `place` holds an author's prose. The path decides, since a key or a cell may be called `title`.
pub(super) fn is_prose(place: &Place<'_>) -> bool {
    let names = Vec::from_iter(place.path().0.iter().filter_map(|segment| match segment {
        Segment::Field(name) => Some(field_name(&without_overrides(name)).into_owned()),
        Segment::Item(_) => None,
    }));
    match Vec::from_iter(names.iter().map(String::as_str))[..] {
        ["title" | "about" | "caption" | "comment"]
        | ["lines", "text"]
        | ["lecture", "title" | "question" | "note"]
        | ["lesson", "question" | "point" | "table"]
        | ["lesson", "recap", "title" | "lines"]
        | ["lesson", "steps", "comment" | "say" | "ask" | "you" | "note" | "hint"]
        | ["lesson", "steps", "stop", "say"]
        | ["lesson", "steps", "others", "because"]
        | ["lesson", "steps" | "puzzle", "after" | "fixed_seed"]
        | ["lesson", "puzzle", "goal" | "tests" | "not_yet" | "hints"]
        | ["lesson", "puzzle", "mistakes", "say"] => true,
        [.., script, "comment"] => SCRIPTS.contains(&script),
        _ => false,
    }
}
