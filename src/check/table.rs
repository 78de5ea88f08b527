//! An index over a history. It separates writes from reads, gives each an interval, and answers the two
//! queries every checker needs: which writes could a read have returned, and what was the newest completed
//! write when it began?
//!
//! The initial value is write 0 and completes before everything else, so it needs no special case. Writes
//! with an unknown outcome never complete, because they may take effect at any later time. Refused operations
//! and unanswered reads are omitted.

use crate::sort::{Gather, Sorted};
use std::collections::{BTreeMap, BTreeSet};

use super::history::{
    KeyHistory, Operation, OperationId, OperationKind, OperationOutcome, ValueId,
};
use super::returned::Returned;

/// Stands in for a write's place in the history's order of events if the write never completes.
pub(super) const NEVER: u64 = u64::MAX;

/// The initial value's index in the list of writes.
pub(super) const INITIAL: usize = 0;

/// What a register holds: one value or nothing.
pub(super) type RegisterContent = Option<ValueId>;

#[derive(Clone, Debug)]
pub(super) struct TableWrite {
    pub id: OperationId,
    /// `None` for the initial value.
    pub client: Option<u32>,
    pub content: RegisterContent,
    pub invoked: u64,
    /// When the version was created. A write can only replace writes created earlier.
    pub made: u64,
    /// Where the write's acknowledgement comes in the history's order of events, or [`NEVER`] if it wasn't acknowledged.
    pub completed: u64,
}

impl TableWrite {
    pub(super) const fn is_acknowledged(&self) -> bool {
        self.completed != NEVER
    }
}

#[derive(Clone, Debug)]
pub(super) struct Read<'history> {
    pub id: OperationId,
    pub client: u32,
    pub values: &'history BTreeSet<ValueId>,
    /// The returned writes, if the store keeps siblings and the history records them.
    pub returned: Option<Returned<usize>>,
    pub invoked: u64,
    pub completed: u64,
}

impl Read<'_> {
    /// Returns the register content that this reply implies, or `None` if it has siblings.
    pub(super) fn content(&self) -> Option<RegisterContent> {
        match self.values.len() {
            0 => Some(None),
            1 => Some(self.values.first().copied()),
            _ => None,
        }
    }

    /// Returns the reply's values, or a single `None` if it found nothing.
    pub(super) fn shown(&self) -> Vec<RegisterContent> {
        if self.values.is_empty() {
            vec![None]
        } else {
            self.values.iter().copied().map(Some).collect()
        }
    }
}

/// An entry in a list of writes with the same content. `write` is one write's index. `latest_completion` is the last point
/// in the history at which this write or an earlier entry completed.
#[derive(Clone, Copy, Debug)]
struct ReadSource {
    write: usize,
    latest_completion: u64,
}

#[derive(Debug)]
pub(super) struct Table<'history> {
    /// The writes in invocation order, with the initial value first.
    pub writes: Vec<TableWrite>,
    /// The reads in invocation order.
    pub reads: Vec<Read<'history>>,
    by_content: BTreeMap<RegisterContent, Vec<ReadSource>>,
    /// One pair for each acknowledged write, in the order of completion. The first member says where the write completed in
    /// the history. The second is the index of the write that started last, among those completed by then.
    newest_by_completion: Vec<(u64, usize)>,
}

impl<'history> Table<'history> {
    pub(super) fn new(history: &'history KeyHistory) -> Self {
        let mut writes = vec![TableWrite {
            id: OperationId::INITIAL,
            client: None,
            content: history.initial(),
            invoked: 0,
            made: 0,
            completed: 0,
        }];
        let mut reads = Vec::new();
        for operation in history.operations() {
            match &operation.kind {
                OperationKind::Write { value } => writes.extend(row_of_write(operation, *value)),
                OperationKind::Read { values } => reads.extend(row_of_read(operation, values)),
            }
        }
        let numbers: BTreeMap<_, _> = writes.iter().map(|write| write.id).zip(0..).gather();
        for read in &mut reads {
            let returned = history.returned(read.id);
            read.returned = returned.map(|it| it.filter_map(|id| numbers.get(&id).copied()));
        }
        let by_content = sources_by_content(&writes);
        let newest_by_completion = newest_by_completion(&writes);
        Self { writes, reads, by_content, newest_by_completion }
    }

    /// Looks at the writes acknowledged before `position` in the history, and returns the index of the one that started
    /// last. Returns `INITIAL` if there are none.
    pub(super) fn newest_complete_before(&self, position: u64) -> usize {
        let complete =
            self.newest_by_completion.partition_point(|&(completed, _)| completed < position);
        self.newest_by_completion[..complete].last().map_or(INITIAL, |&(_, newest)| newest)
    }

    /// Returns the writes that `read` could have got `content` from, in invocation order. These wrote `content` and began
    /// before the read's reply arrived.
    pub(super) fn sources(
        &self,
        read: &Read<'_>,
        content: RegisterContent,
    ) -> impl DoubleEndedIterator<Item = usize> + '_ {
        self.sources_until(read.completed, content).iter().map(|source| source.write)
    }

    /// Returns the indexes of the writes that `read` could have got `content` from, newest first. Leaves out any that an
    /// acknowledged write had overwritten before the read began.
    pub(super) fn current_sources(
        &self,
        read: &Read<'_>,
        content: RegisterContent,
    ) -> impl Iterator<Item = usize> + '_ {
        let overwritten_before = self.writes[self.newest_complete_before(read.invoked)].invoked;
        self.sources_until(read.completed, content)
            .iter()
            .rev()
            .take_while(move |source| source.latest_completion >= overwritten_before)
            .map(|source| source.write)
            .filter(move |&write| self.writes[write].completed >= overwritten_before)
    }

    fn sources_until(&self, position: u64, content: RegisterContent) -> &[ReadSource] {
        let sources = self.by_content.get(&content).map_or(&[][..], Vec::as_slice);
        let invoked =
            sources.partition_point(|source| self.writes[source.write].invoked <= position);
        &sources[..invoked]
    }
}

/// Converts an event's sequence number to its position in the table's order, by adding 1. Position 0 is reserved for the
/// initial value.
pub(super) const fn position(sequence: u64) -> u64 {
    sequence + 1
}

fn row_of_write(operation: &Operation, content: RegisterContent) -> Option<TableWrite> {
    let completed = match (operation.outcome, operation.completed) {
        (OperationOutcome::Unavailable, _) => return None,
        (OperationOutcome::Ok, Some(completed)) => position(completed.sequence),
        _ => NEVER,
    };
    Some(TableWrite {
        id: operation.id,
        client: Some(operation.client),
        content,
        invoked: position(operation.invoked.sequence),
        made: position(operation.made.sequence),
        completed,
    })
}

fn row_of_read<'history>(
    operation: &Operation,
    values: &'history BTreeSet<ValueId>,
) -> Option<Read<'history>> {
    let (OperationOutcome::Ok, Some(completed)) = (operation.outcome, operation.completed) else {
        return None;
    };
    Some(Read {
        id: operation.id,
        client: operation.client,
        values,
        returned: None,
        invoked: position(operation.invoked.sequence),
        completed: position(completed.sequence),
    })
}

fn sources_by_content(writes: &[TableWrite]) -> BTreeMap<RegisterContent, Vec<ReadSource>> {
    let mut by_content: BTreeMap<RegisterContent, Vec<ReadSource>> = BTreeMap::new();
    for (index, write) in writes.iter().enumerate() {
        let sources = by_content.entry(write.content).or_default();
        let before = sources.last().map_or(0, |source| source.latest_completion);
        sources.push(ReadSource { write: index, latest_completion: before.max(write.completed) });
    }
    by_content
}

fn newest_by_completion(writes: &[TableWrite]) -> Vec<(u64, usize)> {
    let mut newest: Vec<(u64, usize)> = writes
        .iter()
        .enumerate()
        .filter(|(_, write)| write.is_acknowledged())
        .map(|(index, write)| (write.completed, index))
        .collect();
    newest.order();
    let mut latest = INITIAL;
    for entry in &mut newest {
        // Writes are numbered by invocation, so the larger number was invoked later.
        latest = latest.max(entry.1);
        entry.1 = latest;
    }
    newest
}
