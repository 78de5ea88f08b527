//! The form for creating a cluster.

use crate::scenario::format::Nodes;
use std::num::ParseIntError;
use std::str::FromStr;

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
    /// Parses the nodes field as a count or a list of names.
    ///
    /// # Errors
    /// Fails if the count is out of range.
    pub(in crate::app) fn nodes(&self) -> Result<Option<Nodes>, ParseIntError> {
        if self.nodes.trim().parse::<i128>().is_ok() {
            return Ok(number_in(&self.nodes)?.map(Nodes::Count));
        }
        Ok(names(&self.nodes).map(Nodes::Names))
    }

    pub(in crate::app) fn clients(&self) -> Option<Vec<String>> {
        names(&self.clients)
    }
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

/// Splits on commas, semicolons and whitespace. Returns `None` if there are no names.
fn names(text: &str) -> Option<Vec<String>> {
    let parts = text.split([',', ';', '\n']).flat_map(str::split_whitespace);
    let names: Vec<String> = parts.map(str::to_owned).collect();
    (!names.is_empty()).then_some(names)
}
