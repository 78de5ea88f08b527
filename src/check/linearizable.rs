//! Checks linearizability of one register: is there a total order of operations that respects real time, in
//! which every read returns the latest write (Herlihy & Wing, 1990)?
//!
//! The problem is NP-complete in general, but near-linear if each read's write is known (Gibbons & Korach,
//! "Testing shared memories", 1997). If regularity leaves each read only one possible write, as with distinct
//! values, the `zones` module decides. Otherwise the `search` module tries orders, following Wing & Gong
//! (1993) and Lowe ("Testing for linearizability", 2017). A step limit keeps it from hanging the page.
//!
//! Linearizability is prefix-closed, so there is always a first reply that breaks it. Both algorithms report
//! that reply and a valid order up to it. This shows learners that R + W > N doesn't imply strong
//! consistency.

use super::history::{KeyHistory, OperationId};
use super::search::{Search, Searched};
use super::table::{Read, Table};
use super::zones;
use crate::sort::Sorted;

/// How many times the search may place an operation in an order before it gives up. This also bounds its memory, because
/// each placement stores one linked-list entry.
pub const STEP_LIMIT: u32 = 500_000;

/// The outcome of the linearizability check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Judgement {
    Holds,
    Violated,
    /// The search gave up because too many indistinguishable operations overlap.
    Undecided,
}

/// Whether a history is linearizable, with an order of its operations as evidence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Linearizability {
    pub judgement: Judgement,
    /// An order for the longest linearizable prefix. It contains every operation completed in that prefix and
    /// some still running, including any write that a read returned.
    pub order: Vec<OperationId>,
    /// The first operation that can't be linearized, if any.
    pub cannot_fit: Option<OperationId>,
}

impl Linearizability {
    pub fn holds(&self) -> bool {
        self.judgement == Judgement::Holds
    }
}

/// Checks a history, giving up after [`STEP_LIMIT`] steps.
pub fn linearizable(history: &KeyHistory) -> Linearizability {
    linearizable_within(history, STEP_LIMIT)
}

/// Checks a history, giving up after `step_limit` steps.
pub fn linearizable_within(history: &KeyHistory, step_limit: u32) -> Linearizability {
    if let Some(rows) = history.rows().filter(|rows| rows.are_partial()) {
        return rows.linearizable(history, step_limit);
    }
    if !history.conditions().is_empty() {
        return super::compare_and_set::search(history, step_limit);
    }
    let table = Table::new(history);
    let replies = Replies::new(&table);
    let (judgement, order, answered) = if replies.are_attributed() {
        let (order, answered) = zones::longest_order(&table, &replies);
        let complete = answered == replies.in_order.len();
        (if complete { Judgement::Holds } else { Judgement::Violated }, order, answered)
    } else {
        match Search::new(&table, &replies, step_limit).run() {
            Searched::Ordered(order) => (Judgement::Holds, order, replies.in_order.len()),
            Searched::Stuck { order, answered } => (Judgement::Violated, order, answered),
            Searched::GaveUp { order } => (Judgement::Undecided, order, replies.in_order.len()),
        }
    };
    let name = |event: Access| match event {
        Access::Write(write) => table.writes[write].id,
        Access::Read(read) => table.reads[read].id,
    };
    Linearizability {
        judgement,
        order: order.into_iter().map(name).collect(),
        cannot_fit: replies.in_order.get(answered).copied().map(name),
    }
}

/// An index into the table's writes or reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Access {
    Write(usize),
    Read(usize),
}

/// The write that a read got its value from, if the rules of a regular register determine one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Attribution {
    /// No write could have produced the value, so the read can't be linearized.
    Impossible,
    To(usize),
    Ambiguous,
}

/// The replies in arrival order, and the source of each read's value.
#[derive(Debug)]
pub(super) struct Replies {
    pub in_order: Vec<Access>,
    pub attribution: Vec<Attribution>,
    /// The index in `in_order` of the first impossible read: one whose value no write produced. Without such a read, it's
    /// the length of `in_order`.
    pub possible: usize,
}

impl Replies {
    fn new(table: &Table<'_>) -> Self {
        let attribution: Vec<Attribution> =
            table.reads.iter().map(|read| attribution(table, read)).collect();
        let acknowledged = table.writes.iter().enumerate().skip(1);
        let mut in_order: Vec<(u64, Access)> = acknowledged
            .filter(|(_, write)| write.is_acknowledged())
            .map(|(index, write)| (write.completed, Access::Write(index)))
            .chain(
                table
                    .reads
                    .iter()
                    .enumerate()
                    .map(|(index, read)| (read.completed, Access::Read(index))),
            )
            .collect();
        in_order.order();
        let in_order: Vec<Access> = in_order.into_iter().map(|(_, event)| event).collect();
        let is_impossible = |event: &Access| match *event {
            Access::Read(read) => attribution[read] == Attribution::Impossible,
            Access::Write(_) => false,
        };
        let possible = in_order.iter().position(is_impossible).unwrap_or(in_order.len());
        Self { in_order, attribution, possible }
    }

    /// Returns true if each read's value matches at most one write. The check stops at the first read whose value no write
    /// could have produced.
    fn are_attributed(&self) -> bool {
        self.in_order[..self.possible].iter().all(|event| match *event {
            Access::Read(read) => self.attribution[read] != Attribution::Ambiguous,
            Access::Write(_) => true,
        })
    }
}

fn attribution(table: &Table<'_>, read: &Read<'_>) -> Attribution {
    let Some(content) = read.content() else {
        return Attribution::Impossible;
    };
    let mut sources = table.current_sources(read, content);
    match (sources.next(), sources.next()) {
        (None, _) => Attribution::Impossible,
        (Some(write), None) => Attribution::To(write),
        (Some(_), Some(_)) => Attribution::Ambiguous,
    }
}
