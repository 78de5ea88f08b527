//! Serializes the parts of a scenario as JSON. This can only fail because of a bug, such as a map with
//! non-string keys. A failure never yields an empty string, which a caller might save over good data.

use super::error::{Problem, ProblemKind};
use super::place::Place;
use serde::Serialize;
use std::fmt::Display;

/// Serializes `value` as single-line JSON.
pub(crate) fn compact(value: &impl Serialize) -> Result<String, Problem> {
    serde_json::to_string(value).map_err(|error| unwritten(&error))
}

/// Unwraps the result or panics. Used by functions that can't return an error.
pub(crate) fn or_panic<T>(written: Result<T, Problem>) -> T {
    written.unwrap_or_else(|problem| panic!("{problem}"))
}

pub(crate) fn unwritten(error: &dyn Display) -> Problem {
    let sentence = format!("internal error: couldn't write JSON: {error}");
    Problem::new(ProblemKind::Error, Place::Root.path(), sentence)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;

    #[test]
    fn a_value_that_json_cannot_hold_is_a_problem() {
        let map = BTreeMap::from([((1, 2), 3)]);
        let problem = compact(&map).expect_err("keys that aren't text");
        assert!(problem.sentence().ends_with("key must be a string"));
    }
}
