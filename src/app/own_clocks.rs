//! The card for typing vector clocks. The engine's clocks decide their order, and the run stays as it is.

use super::forms::clocks::{TypedClocks, uncommented};
use crate::checked::narrow;
use crate::dynamo::clock::{Actor, Relation, VectorClock};
use crate::projection::lanes;
use crate::text::page::own_clocks as words;
use std::rc::Rc;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ClocksForm {
    /// The typed clocks. `None` until the user types.
    text: Option<String>,
    /// The text that was last compared, without comments.
    compared: String,
    /// The result of the last comparison, or why it failed.
    pub result: Option<Result<Rc<Comparison>, String>>,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Comparison {
    pub nodes: Vec<String>,
    /// One row for each version, ordered so that each comes after its ancestors.
    pub rows: Vec<Row>,
    pub merged: Vec<u64>,
    /// Two texts: what a read returns, and the merged clock.
    pub summary: [String; 2],
    /// Sentences that say how each version relates to the other versions.
    pub relations: Vec<String>,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Row {
    pub name: String,
    /// The version's clock, with one counter per node.
    pub counters: Vec<u64>,
    pub is_returned: bool,
    pub lane: usize,
    /// The indices of the rows that this version directly descends from.
    pub parents: Vec<usize>,
}

impl ClocksForm {
    pub fn text(&self) -> &str {
        self.text.as_deref().unwrap_or(words::EXAMPLE)
    }

    pub(super) fn type_text(&mut self, text: String) {
        self.text = Some(text);
    }

    /// Fills the form with `text`, the clocks from a link, and compares them. Compares the example's clocks if `text` is
    /// empty.
    pub(super) fn open(&mut self, text: &str) {
        self.text = Some(text.to_owned()).filter(|text| !text.is_empty());
        self.compare();
    }

    pub(super) fn compare(&mut self) {
        // A comment may hold a `&`, which would end the link's part.
        self.compared = Vec::from_iter(self.text().lines().map(uncommented)).join("\n");
        self.result = Some(match TypedClocks::parse(self.text()) {
            Ok(typed) => Ok(Rc::new(Comparison::of(typed))),
            Err((line, mistake)) => Err(words::mistake(line, &mistake)),
        });
    }

    pub(super) fn link(&self) -> String {
        // Chat apps cut a closing bracket off the end of a link, and the workbench part changes nothing.
        format!("clocks={}&{}", self.compared.trim(), crate::link::WORKBENCH)
    }
}

impl Comparison {
    fn of(TypedClocks { nodes, is_positional, versions: mut rest }: TypedClocks) -> Self {
        // Keep the typed order, except that ancestors come first.
        let mut versions: Vec<(String, VectorClock)> = Vec::new();
        while let Some(at) =
            rest.iter().position(|it| !rest.iter().any(|old| it.1.dominates(&old.1)))
        {
            versions.push(rest.remove(at));
        }
        let related = |at: usize, relation: Relation| -> Vec<&str> {
            let others = versions.iter().enumerate().filter(|(other, _)| *other != at);
            let others = others.filter(|(_, other)| versions[at].1.relation(&other.1) == relation);
            others.map(|(_, (name, _))| &name[..]).collect()
        };
        let counters = |clock: &VectorClock| -> Vec<u64> {
            (0..nodes.len()).map(|at| clock.counter(Actor::Named(narrow(at)))).collect()
        };
        let precedes = |old: usize, new: usize| versions[new].1.dominates(&versions[old].1);
        let parents = lanes::direct_parents(versions.len(), &precedes);
        let lanes = lanes::assign(&parents, &Vec::from_iter(0..versions.len()));
        let mut rows = Vec::new();
        let mut returned = Vec::new();
        let mut relations = Vec::new();
        let mut merged = VectorClock::new();
        for (at, ((name, clock), parents)) in versions.iter().zip(parents).enumerate() {
            let is_returned = related(at, Relation::Before).is_empty();
            if is_returned && versions[..at].iter().all(|(_, other)| other != clock) {
                returned.push([vec![&name[..]], related(at, Relation::Equal)].concat().join(" = "));
            }
            let others = [Relation::After, Relation::Equal, Relation::Concurrent];
            relations.extend(words::relations(name, &others.map(|it| related(at, it))));
            merged.merge(clock);
            let name = name.clone();
            let counters = counters(clock);
            rows.push(Row { name, counters, is_returned, lane: lanes[at], parents });
        }
        let merged = counters(&merged);
        let clock = written(&nodes, &merged, is_positional);
        let summary = [words::read(&returned), words::merged(&clock, returned.len() > 1)];
        Self { nodes, rows, merged, summary, relations }
    }
}

/// Writes a clock in the form that was typed.
fn written(nodes: &[String], counters: &[u64], is_positional: bool) -> String {
    let entries = nodes.iter().zip(counters).map(|(node, counter)| match is_positional {
        true => counter.to_string(),
        false => format!("{node}:{counter}"),
    });
    let entries = Vec::from_iter(entries).join(", ");
    if is_positional { format!("({entries})") } else { format!("[{entries}]") }
}
