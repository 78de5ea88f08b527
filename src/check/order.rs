//! Decides which writes may replace which. The checks for lost and resurrected data depend on this: a missing
//! value is an error only if no write was allowed to replace it.
//!
//! In a store with siblings, a write replaces exactly what its context covers, and concurrent writes must
//! both survive. With last write wins, a write also replaces everything acknowledged before it was invoked.
//! Such a store orders overlapping writes by clocks that clients can't see, so here neither replaces the
//! other. The exception is when one leader accepted both: its order then serves as their context.
//!
//! Without this distinction, a normal overwrite in Cassandra would look like data loss, or real loss in Riak
//! like a normal overwrite.

use super::history::{KeyHistory, Operation, OperationId, OperationKind, OperationOutcome};
use super::table::{Table, TableWrite};
use crate::sort::{Gather, Sorted};
use std::collections::BTreeMap;

/// The rule for when one write may replace another. Under either rule, replacing is transitive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum VersionOrder {
    /// A write replaces the writes its context covers, directly or indirectly.
    Causal,
    /// Besides the writes that its context covers, a write replaces all writes acknowledged before it was invoked. Applies
    /// to last write wins, blind overwrites and a single leader.
    LastWriteWins,
}

/// The "replaces" relation over a history's writes, as a bit matrix.
#[derive(Debug)]
pub(super) struct Supersession {
    words: usize,
    rows: Vec<u64>,
}

impl Supersession {
    pub(super) fn new(history: &KeyHistory, table: &Table<'_>, order: VersionOrder) -> Self {
        let writes = &table.writes;
        let words = writes.len().div_ceil(64);
        let mut relation = Self { words, rows: vec![0; writes.len() * words] };
        let numbers: BTreeMap<OperationId, usize> =
            writes.iter().enumerate().map(|(number, write)| (write.id, number)).gather();
        let mut of_time = ByTime::new(writes, words);
        let contexts = history.operations().iter().filter_map(|operation| {
            let is_write = matches!(operation.kind, OperationKind::Write { .. });
            let number = numbers.get(&operation.id).filter(|_| is_write)?;
            Some((*number, operation))
        });
        let mut contexts: Vec<(usize, &Operation)> = contexts.collect();
        // Go in creation order, so that the rows of replaced writes are already complete. A write is always
        // created before it is acknowledged.
        contexts.order_by_key(|(number, _)| writes[*number].made);
        for (number, operation) in contexts {
            let mut row = vec![0; words];
            for covered in operation.context.iter().filter_map(|id| numbers.get(id)) {
                relation.add_with_replaced(&mut row, *covered);
            }
            // An expired value keeps its original timestamp, so expiry replaces no other writes.
            let is_asked = operation.outcome != OperationOutcome::ByItself;
            if order == VersionOrder::LastWriteWins && is_asked {
                union(&mut row, of_time.before(writes[number].invoked, &relation));
            }
            relation.rows[number * words..][..words].copy_from_slice(&row);
        }
        relation
    }

    pub(super) fn replaces(&self, write: usize, other: usize) -> bool {
        self.row(write)[other / 64] >> (other % 64) & 1 == 1
    }

    pub(super) fn is_or_replaces(&self, write: usize, other: usize) -> bool {
        write == other || self.replaces(write, other)
    }

    /// Returns a predicate that matches these writes and everything they replace.
    pub(super) fn reach_of(&self, writes: impl Iterator<Item = usize>) -> impl Fn(usize) -> bool {
        let mut reach = vec![0; self.words];
        for write in writes {
            if reach[write / 64] >> (write % 64) & 1 == 0 {
                self.add_with_replaced(&mut reach, write);
            }
        }
        move |write| reach[write / 64] >> (write % 64) & 1 == 1
    }

    fn row(&self, write: usize) -> &[u64] {
        &self.rows[write * self.words..][..self.words]
    }

    fn add_with_replaced(&self, set: &mut [u64], write: usize) {
        union(set, self.row(write));
        set[write / 64] |= 1 << (write % 64);
    }
}

/// The acknowledged writes in completion order. `reaches[n]` is a bit set. It holds the first `n` of these writes, and
/// every write that they replace.
struct ByTime {
    acknowledged: Vec<(u64, usize)>,
    reaches: Vec<Vec<u64>>,
}

impl ByTime {
    fn new(writes: &[TableWrite], words: usize) -> Self {
        Self { acknowledged: by_completion(writes), reaches: vec![vec![0; words]] }
    }

    /// Returns a bit set of the writes acknowledged before `position`, and of every write that they replace.
    fn before(&mut self, position: u64, relation: &Supersession) -> &[u64] {
        let count = self.acknowledged.partition_point(|&(completed, _)| completed < position);
        while self.reaches.len() <= count {
            let last = self.reaches.len() - 1;
            let mut reach = self.reaches[last].clone();
            relation.add_with_replaced(&mut reach, self.acknowledged[last].1);
            self.reaches.push(reach);
        }
        &self.reaches[count]
    }
}

fn union(set: &mut [u64], other: &[u64]) {
    for (word, more) in set.iter_mut().zip(other) {
        *word |= more;
    }
}

/// Returns the acknowledged writes in completion order, each as (position of its completion, index in `writes`).
fn by_completion(writes: &[TableWrite]) -> Vec<(u64, usize)> {
    let mut acknowledged: Vec<(u64, usize)> = writes
        .iter()
        .enumerate()
        .filter(|(_, write)| write.is_acknowledged())
        .map(|(number, write)| (write.completed, number))
        .collect();
    acknowledged.order();
    acknowledged
}
