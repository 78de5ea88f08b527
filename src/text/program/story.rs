//! The help and the warnings of `quorumscope story`.

pub(crate) const ABOUT: &str = "Print a scenario as a story: one short line for each step";
pub(crate) const DESCRIPTION: &str = "the description";
pub(crate) const LESSON: &str = "the lesson";
pub(crate) const MANUAL_DELIVERY: &str = "manual delivery";
pub(crate) const PLAYS_DIFFERENTLY: &str =
    "the story plays differently from the file; its comments give its own results";

pub(crate) fn omits(what: &str) -> String {
    format!("the story omits {what}")
}

pub(crate) fn expectations(count: usize) -> String {
    format!("{count} expectation{}", if count == 1 { "" } else { "s" })
}

pub(crate) fn steps(rows: &[String]) -> String {
    match rows {
        [only] => format!("the step “{only}”"),
        _ => format!("{} steps, such as “{}”", rows.len(), rows.first().map_or("", String::as_str)),
    }
}
