//! Checks `all` expectations, using backtracking to find an operation for each `as` name.

use super::nested::combine_all;
use super::operations::described;
use super::{Expected, Finding, Observed, OperationFilter};
use crate::dynamo::ids::OpId;
use std::rc::Rc;

/// Expectations that must all hold.
#[derive(Clone, Debug)]
pub(in crate::scenario) struct AllOf {
    /// The name of the file's field that lists these expectations, for error messages.
    pub list: &'static str,
    pub forms: Vec<Expected>,
    /// The `as` names with their filters, in the order in which they're bound to operations.
    pub meant: Vec<Binding>,
    /// For each expectation, how many of the `as` names must be bound to operations before the expectation can be checked.
    pub due: Vec<usize>,
}

/// An `as` name and the filter that its operation must match.
#[derive(Clone, Debug)]
pub(in crate::scenario) struct Binding {
    pub name: Rc<str>,
    pub filter: OperationFilter,
}

impl AllOf {
    pub(in crate::scenario) fn verify(&self, run: Observed<'_>) -> Finding {
        if self.meant.is_empty() {
            let findings = self.forms.iter().map(|form| form.verify(run));
            return combine_all(self.list, findings.collect());
        }
        let mut search = Search { all: self, run, furthest: (0, None) };
        let mut chosen = run.chosen.to_vec();
        match search.choose(&mut chosen) {
            Some(found) => Finding::of(true, found),
            None => Finding::failed(search.furthest.1.unwrap_or_default()),
        }
    }
}

struct Search<'a> {
    all: &'a AllOf,
    run: Observed<'a>,
    /// The search's best attempt so far: how many `as` names it bound to operations, and its failure message.
    furthest: (usize, Option<String>),
}

impl Search<'_> {
    /// Binds the remaining names. On success, returns a description of the bindings.
    fn choose(&mut self, chosen: &mut Vec<OpId>) -> Option<String> {
        let depth = chosen.len() - self.run.chosen.len();
        let failed: Vec<String> = self.failed(depth, chosen);
        if !failed.is_empty() {
            self.record_failure(depth, chosen, failed.join("; "));
            return None;
        }
        let Some(next) = self.all.meant.get(depth) else { return Some(self.in_words(chosen)) };
        let filter: Vec<OpId> = next.filter.of(self.run).map(|op| op.op).collect();
        let filter = filter.into_iter().filter(|op| !chosen.contains(op)).collect::<Vec<OpId>>();
        if filter.is_empty() {
            let found = format!("{}: no operation matches", next.name);
            self.record_failure(depth, chosen, found);
        }
        for op in filter {
            if !self.run.may_try() {
                return None;
            }
            chosen.push(op);
            let held = self.choose(chosen);
            chosen.pop();
            if held.is_some() {
                return held;
            }
        }
        None
    }

    /// Returns a message for each expectation that fails. Checks only those that become checkable once `depth` of the `as`
    /// names are bound to operations.
    fn failed(&self, depth: usize, chosen: &[OpId]) -> Vec<String> {
        let run = Observed { chosen, ..self.run };
        let due = self.all.forms.iter().zip(&self.all.due).enumerate();
        let due = due.filter(|(_, (_, due))| **due == depth);
        let findings = due.map(|(at, (form, _))| (at, form.verify(run)));
        let failed = findings.filter(|(_, finding)| !finding.held);
        let list = self.all.list;
        failed.map(|(at, finding)| format!("{list}[{at}]: {}", finding.found)).collect()
    }

    fn record_failure(&mut self, depth: usize, chosen: &[OpId], found: String) {
        if self.furthest.1.is_some() && self.furthest.0 >= depth {
            return;
        }
        let words = self.in_words(chosen);
        let found = if words.is_empty() { found } else { format!("{found} ({words})") };
        self.furthest = (depth, Some(found));
    }

    fn in_words(&self, chosen: &[OpId]) -> String {
        let chosen = chosen[self.run.chosen.len()..].iter();
        let words = chosen.zip(&self.all.meant).filter_map(|(op, meant)| {
            let op = self.run.ledger.get(*op)?;
            Some(format!("{} is {}", meant.name, described(self.run, op)))
        });
        words.collect::<Vec<String>>().join("; ")
    }
}
