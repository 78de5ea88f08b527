//! The form for a new cluster: what was typed there, before it is a scenario.

use crate::scenario::format::Nodes;
use std::num::ParseIntError;
use std::str::FromStr;

/// What the form holds. An empty field leaves what is.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClusterDraft {
    /// The nodes' names, parted by commas, or how many nodes there are.
    pub nodes: String,
    /// The clients' names.
    pub clients: String,
    /// Tokens a node.
    pub tokens: String,
    /// The seed of all chance.
    pub seed: String,
}

impl ClusterDraft {
    /// The nodes: a number alone says how many.
    ///
    /// # Errors
    /// There is no such number of nodes.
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

/// The number in a field; none where the field is empty.
///
/// # Errors
/// The text is no such number.
pub(in crate::app) fn number_in<T: FromStr>(field: &str) -> Result<Option<T>, T::Err> {
    match field.trim() {
        "" => Ok(None),
        number => number.parse().map(Some),
    }
}

/// Names parted by commas or by space; none where there is no text.
fn names(text: &str) -> Option<Vec<String>> {
    let parts = text.split([',', ';', '\n']).flat_map(str::split_whitespace);
    let names: Vec<String> = parts.map(str::to_owned).collect();
    (!names.is_empty()).then_some(names)
}
