//! The form for creating a cluster.

use super::list;
use crate::scenario::format::Nodes;
use crate::scenario::{Problem, spelled_number};
use crate::text::log;
use crate::text::page::{labels, setup};
use std::num::ParseIntError;
use std::rc::Rc;
use std::str::FromStr;

const SEPARATORS: [char; 3] = [',', ';', '\n'];

/// The form's raw input. An empty field keeps the current value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClusterDraft {
    /// Comma-separated node names, or a node count.
    pub nodes: String,
    /// The clients' names.
    pub clients: String,
    /// Tokens per node.
    pub tokens: String,
    pub seed: String,
}

impl ClusterDraft {
    /// Parses the nodes field as a count or a list of names. `known` has the current nodes' names.
    ///
    /// # Errors
    /// Fails if the count is out of range.
    pub(in crate::app) fn nodes(&self, known: &[Rc<str>]) -> Result<Option<Nodes>, ParseIntError> {
        let text = self.nodes.trim();
        if !matches!(known, [only] if **only == *text) {
            if text.parse::<i128>().is_ok() {
                return Ok(number_in(text)?.map(Nodes::Count));
            }
            if let Some(count) = spelled_number(text) {
                return Ok(Some(Nodes::Count(count)));
            }
        }
        Ok(names(text, known).map(Nodes::Names))
    }

    pub(in crate::app) fn clients(&self, known: &[Rc<str>]) -> Option<Vec<String>> {
        names(&self.clients, known)
    }
}

/// Returns the error message for an invalid cluster. It names the form field at fault, because a position in a scenario
/// file would mean nothing to the user.
pub(in crate::app) fn refusal(problem: &Problem) -> String {
    let fields = [
        ("cluster.nodes", labels::NODE_NAMES),
        ("clients", labels::CLIENT_NAMES),
        ("cluster.virtual_nodes", labels::TOKENS),
        ("seed", labels::SEED),
    ];
    let place = problem.place();
    let field = fields.into_iter().find(|it| place.starts_with(it.0)).map(|it| it.1);
    log::not_begun(&setup::in_field(field, problem.sentence()))
}

/// Parses a number, returning `None` for an empty field.
///
/// # Errors
/// Fails if the text isn't a valid `T`.
pub(in crate::app) fn number_in<T: FromStr>(field: &str) -> Result<Option<T>, T::Err> {
    match field.trim() {
        "" => Ok(None),
        number => number.parse().map(Some),
    }
}

/// Splits a list of names on commas and semicolons, or on whitespace if it has neither. Returns `None` if there are no
/// names.
fn names(text: &str, known: &[Rc<str>]) -> Option<Vec<String>> {
    let separators: &[char] = if text.contains(SEPARATORS) { &SEPARATORS } else { &[' ', '\t'] };
    let names = Vec::from_iter(list::split(text, separators, known).into_iter().map(str::to_owned));
    (!names.is_empty()).then_some(names)
}
