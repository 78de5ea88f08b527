//! Judges a key whose puts change single cells, as in Cassandra. A read can then return a row that no one put
//! wrote, so the row isn't a register. Each of its cells is one, and a delete writes to all of them.

use super::history::{KeyHistory, Operation, OperationKind, OperationOutcome, ValueId};
use super::linearizable::Linearizability;
use super::{Verdict, VersionOrder, compare_and_set, regular, session_guarantees, stale_reads};
use crate::checked::narrow;
use crate::dynamo::value::Value;
use crate::sim::ledger::{OpRecord, Resolution};
use crate::sort::Gather;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Maps each cell name in a row to the cell's text.
pub(super) type Row = Rc<BTreeMap<Rc<str>, Rc<str>>>;

pub(super) const fn row(value: &Value) -> Option<&Row> {
    if let Value::Row(row) = value { Some(row) } else { None }
}

/// Returns the names of a key's cells, or `None` unless it holds rows that merge cell by cell.
pub(super) fn cell_names<'a>(
    writes: &mut dyn Iterator<Item = &'a OpRecord>,
    initial: Option<&'a Value>,
) -> Option<BTreeSet<Rc<str>>> {
    let mut names = BTreeSet::new();
    for (value, rule) in
        writes.map(|it| (it.value.as_ref(), it.resolution)).chain([(initial, None)])
    {
        if rule.is_some_and(|rule| rule != Resolution::Timestamp) {
            return None;
        }
        if let Some(value) = value.and_then(Value::living) {
            names.extend(row(value)?.keys().cloned());
        }
    }
    (!names.is_empty()).then_some(names)
}

/// The cell names of a key that holds rows, and the row that each value in its history stands for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Rows {
    pub names: BTreeSet<Rc<str>>,
    /// The row that each value stands for, indexed by [`ValueId`].
    pub values: Vec<Row>,
}

impl Rows {
    /// Returns true if some row lacks one of the key's cells. If every row has all cells, each put should replace the whole
    /// row, so a row that mixes cells of two puts is an anomaly.
    pub fn are_partial(&self) -> bool {
        self.values.iter().any(|row| row.len() < self.names.len())
    }

    /// Returns the history of the cell `name`, as if the cell were a key. Each text in the cell needs a value ID. It takes
    /// the ID of the first row with that text in this cell.
    fn of_cell(&self, history: &KeyHistory, name: &str) -> Option<KeyHistory> {
        let cell = |value: &ValueId| {
            let text = self.values.get(value.0 as usize)?.get(name)?;
            let first = self.values.iter().position(|row| row.get(name) == Some(text))?;
            Some(ValueId(narrow(first)))
        };
        let projected = history.operations().iter().filter_map(|operation| {
            let kind = match &operation.kind {
                OperationKind::Write { value: None } => OperationKind::Write { value: None },
                OperationKind::Write { value: Some(row) } => {
                    OperationKind::Write { value: Some(cell(row)?) }
                }
                OperationKind::Read { values } => {
                    OperationKind::Read { values: values.iter().filter_map(cell).collect() }
                }
            };
            Some(Operation { kind, ..operation.clone() })
        });
        let mut operations: Vec<Operation> = projected.collect();
        let kept: BTreeSet<_> = operations.iter().map(|operation| operation.id).gather();
        operations.retain_mut(|operation| {
            operation.context.retain(|write| kept.contains(write));
            // An expiry deletes only the cells of its own put.
            operation.outcome != OperationOutcome::ByItself || !operation.context.is_empty()
        });
        KeyHistory::new(history.initial().as_ref().and_then(cell), operations).ok()
    }

    /// Checks each cell separately, and replaces the verdict's stale reads and session guarantees with the results. If some
    /// rows lack cells, it also replaces the reads that break regular-register semantics.
    pub fn judge_cells(&self, history: &KeyHistory, verdict: &mut Verdict) {
        let (mut irregular, sessions) = (Vec::new(), &mut verdict.sessions);
        *sessions = super::SessionGuarantees::default();
        verdict.stale_reads.clear();
        for cell in self.names.iter().filter_map(|name| self.of_cell(history, name)) {
            let found = session_guarantees(&cell, VersionOrder::LastWriteWins);
            add(&mut sessions.read_your_writes, found.read_your_writes, |it| it.read);
            add(&mut sessions.monotonic_reads, found.monotonic_reads, |it| it.later);
            add(&mut sessions.monotonic_writes, found.monotonic_writes, |it| it.write);
            add(&mut sessions.writes_follow_reads, found.writes_follow_reads, |it| it.write);
            add(&mut verdict.stale_reads, stale_reads(&cell), |it| it.read);
            add(&mut irregular, regular(&cell).irregular_reads, |it| it.read);
        }
        if self.are_partial() {
            verdict.regularity.irregular_reads = irregular;
        }
    }

    /// Checks linearizability by searching for one order of all requests on whole rows. A separate order for each cell
    /// wouldn't show that puts are atomic.
    pub fn linearizable(&self, history: &KeyHistory, step_limit: u32) -> Linearizability {
        let mut rows = self.values.clone();
        let mut ids: BTreeMap<Row, ValueId> = rows.iter().cloned().zip((0..).map(ValueId)).gather();
        let (marked, expiring) = self.with_marked_expiries(history);
        let mut overlay = |old: Option<ValueId>, write: ValueId| {
            let mut row = old.map(|old| BTreeMap::clone(&rows[old.0 as usize])).unwrap_or_default();
            let at = (write.0 & !EXPIRY_BIT) as usize;
            match write.0 & EXPIRY_BIT {
                0 => row.extend(BTreeMap::clone(&rows[at])),
                _ => row.retain(|name, text| expiring[at].get(name) != Some(&*text)),
            }
            let row = Some(Rc::new(row)).filter(|row| !row.is_empty())?;
            Some(*ids.entry(Rc::clone(&row)).or_insert_with(|| {
                rows.push(row);
                ValueId(narrow(rows.len() - 1))
            }))
        };
        compare_and_set::search_among(history, &marked, step_limit, Some(&mut overlay))
    }

    /// Rewrites each expiry as writes that remove the expired put's cells. Returns the history's operations after that
    /// rewrite, and the cells that each removal deletes. If another put set a cell to the same text, that cell gets a
    /// separate removal, because it may hold the other put's write by then.
    fn with_marked_expiries(&self, history: &KeyHistory) -> (Vec<Operation>, Vec<Row>) {
        let puts = history.operations().iter().filter_map(|put| match put.kind {
            OperationKind::Write { value } => Some((put.id, &self.values[value?.0 as usize])),
            OperationKind::Read { .. } => None,
        });
        let (mut operations, mut expiring) = (Vec::new(), Vec::new());
        for operation in history.operations() {
            let is_expiry = operation.outcome == OperationOutcome::ByItself;
            let own =
                is_expiry.then(|| puts.clone().find(|(put, _)| operation.context.contains(put)));
            let Some((own, row)) = own.flatten() else {
                operations.push(operation.clone());
                continue;
            };
            let (shared, alone): (BTreeMap<_, _>, _) =
                BTreeMap::clone(row).into_iter().partition(|(name, text)| {
                    puts.clone().any(|(put, other)| put != own && other.get(name) == Some(text))
                });
            for cells in shared.into_iter().map(|cell| BTreeMap::from([cell])).chain([alone]) {
                let cells = Rc::new(cells);
                let at = expiring.iter().position(|it| *it == cells).unwrap_or_else(|| {
                    expiring.push(cells);
                    expiring.len() - 1
                });
                let at: u32 = narrow(at);
                let kind = OperationKind::Write { value: Some(ValueId(at | EXPIRY_BIT)) };
                operations.push(Operation { kind, ..operation.clone() });
            }
        }
        (operations, expiring)
    }
}

/// A bit that marks a value ID as an expiry. The ID's other bits are an index into the list of expired cell sets.
const EXPIRY_BIT: u32 = 1 << 31;

/// Adds `found` to `all`, which is sorted by operation ID. Skips a finding if `all` has one about the same operation.
fn add<T>(all: &mut Vec<T>, found: Vec<T>, about: fn(&T) -> super::OperationId) {
    for finding in found {
        if let Err(at) = all.binary_search_by_key(&about(&finding), about) {
            all.insert(at, finding);
        }
    }
}
