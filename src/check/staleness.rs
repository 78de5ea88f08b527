//! Detects stale reads. A read that gets R replies succeeds even if all R replicas are out of date.
//!
//! This file has the rule for a register, which holds one value; `siblings` has the rule for vector clocks.
//! Each rule has two callers. The verdict uses the indexed history of a finished run. `missed_by` uses the
//! ledger, because reindexing the history after every read would slow the page down. The register rule
//! compares values as the client sees them, so a retry doesn't count as another write.
//!
//! A read that is stale on completion stays stale. Other reads can be reclassified as stale later, if the
//! pending write that explained their result is refused, or is a delete that finds nothing.

pub(super) mod siblings;

use super::history::{KeyHistory, OperationId};
use super::judge::was_refused;
use super::returned::{returned, writes_of};
use super::rows::{cell_names, row};
use super::table::{NEVER, Read, Table, position};
use crate::dynamo::ids::OpId;
use crate::dynamo::message::Outcome;
use crate::dynamo::value::Value;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::traffic::missed_own_put;
use crate::sort::Gather;
use crate::time::SimDuration;
use std::collections::BTreeMap;
use std::rc::Rc;

/// When a write began and ended. Writes are ordered by start time.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Write<Id> {
    began: u64,
    /// When the write ended. It's [`NEVER`] if the write is unacknowledged, since it may take effect at any later time.
    ended: u64,
    id: Id,
}

/// Returns the write that a read missed, or `None` if the read isn't stale.
///
/// `sources` are the writes that the result could have come from. Among the writes acknowledged before the
/// read began, `newest` is the latest, and `seen_by` finds the latest that had seen a given source. The read
/// is stale if every source either ended before `newest` began or was seen by one of those writes. A result
/// with no source is wrong, but not stale.
fn missed_write<Id: Copy + Ord>(
    newest: Write<Id>,
    sources: impl Iterator<Item = Write<Id>>,
    seen_by: impl Fn(Id) -> Option<Write<Id>>,
) -> Option<Id> {
    let (mut has_source, mut replacement) = (false, None);
    for source in sources {
        has_source = true;
        if source.ended >= newest.began {
            replacement = replacement.max(Some(seen_by(source.id)?));
        }
    }
    has_source.then_some(replacement.unwrap_or(newest).id)
}

/// A read that missed an acknowledged write. In a register, write B replaces write A if B started after A
/// ended, or if B's context includes A. The second condition is stricter than regularity, which allows
/// overlapping writes in either order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StaleRead {
    pub read: OperationId,
    /// The write that the read missed. Usually it's the newest write that completed before the read began. If that write
    /// alone doesn't make the read stale, this is instead the newest write whose context covers the returned value. With
    /// siblings, it's the newest missing write.
    pub missed: OperationId,
}

/// Lists the reads of a register that missed a write acknowledged before they began. For a store with
/// siblings, use [`super::verdict`].
pub(crate) fn stale_reads(history: &KeyHistory) -> Vec<StaleRead> {
    let table = Table::new(history);
    table.reads.iter().filter_map(register(history, &table)).collect()
}

/// Returns the function that judges one read of a register.
fn register<'a>(
    history: &KeyHistory,
    table: &'a Table<'_>,
) -> impl Fn(&Read<'_>) -> Option<StaleRead> + 'a {
    let named_by = named_by(history, table);
    let write = |id: usize| Write {
        began: table.writes[id].invoked,
        ended: table.writes[id].completed,
        id,
    };
    move |read: &Read<'_>| {
        // Checking one overwritten source is enough, so skip the rest.
        let sources = read.shown().into_iter().flat_map(|content| {
            table.current_sources(read, content).chain(table.sources(read, content).next())
        });
        let seen_by = |source: usize| {
            named_by[source].iter().map(|&id| write(id)).rfind(|by| by.ended < read.invoked)
        };
        let newest = write(table.newest_complete_before(read.invoked));
        let missed = missed_write(newest, sources.map(write), seen_by)?;
        Some(StaleRead { read: read.id, missed: table.writes[missed].id })
    }
}

/// Returns, for each write, the indexes of the writes whose context includes it, in invocation order.
fn named_by(history: &KeyHistory, table: &Table<'_>) -> Vec<Vec<usize>> {
    let numbers: BTreeMap<OperationId, usize> =
        table.writes.iter().enumerate().map(|(number, write)| (write.id, number)).gather();
    let mut named_by = vec![Vec::new(); table.writes.len()];
    for operation in history.operations() {
        let Some(write) = numbers.get(&operation.id) else { continue };
        for named in operation.context.iter().filter_map(|id| numbers.get(id)) {
            named_by[*named].push(*write);
        }
    }
    named_by
}

/// An acknowledged write that a read missed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Missed {
    pub write: OpId,
    /// The time from the write's acknowledgment to the start of the read.
    pub before: SimDuration,
}

/// Returns the acknowledged write that a read missed, if any. `initial` is the key's value before the first
/// operation.
pub(crate) fn missed_by(ledger: &Ledger, read: OpId, initial: Option<&Value>) -> Option<Missed> {
    let read = ledger.get(read)?;
    let answered = read.completed_event.filter(|_| read.outcome.is_some_and(Outcome::is_answer))?;
    // A failed condition has read, even if its earlier attempt may have written.
    if read.is_write() && !read.has_failed_condition() || read.is_partial {
        return None;
    }
    let write = missed_own_put(ledger, read)
        .or_else(|| missed_in_history(ledger, read, answered, initial))?;
    Some(Missed { write, before: read.invoked_at.since(ledger.get(write)?.completed_at?) })
}

/// Returns the write that `read` missed, if any. `answered` is the trace event at which the read succeeded. This check uses
/// only the ledger, and not the separate rule for the shop's reads.
pub(crate) fn missed_in_history(
    ledger: &Ledger,
    read: &OpRecord,
    answered: u32,
    initial: Option<&Value>,
) -> Option<OpId> {
    if ledger.is_merging(read.key) {
        return super::merging::missed_by(ledger, read);
    }
    if siblings::shows_frontier(ledger, read) {
        return None;
    }
    if let Some(returned) = returned(ledger, &writes_of(ledger, read.key), read) {
        return siblings::missed_write(ledger, read, &returned);
    }
    let missed = |cell: Option<&str>| missed_in_register(ledger, read, cell, answered, initial);
    let mut writes = ledger.iter().rev().filter(|op| op.key == read.key && op.is_write());
    match cell_names(&mut writes, initial) {
        Some(names) => names.iter().find_map(|name| missed(Some(name))),
        None => missed(None),
    }
}

fn text_of<'a>(value: Option<&'a Value>, cell: &str) -> Option<&'a Rc<str>> {
    row(value?)?.get(cell)
}

/// Returns the acknowledged write that a read missed, if any. If `cell` is given, only that cell is checked.
fn missed_in_register(
    ledger: &Ledger,
    read: &OpRecord,
    cell: Option<&str>,
    answered: u32,
    initial: Option<&Value>,
) -> Option<OpId> {
    let touches = |op: &OpRecord| {
        cell.is_none_or(|cell| op.is_delete() || text_of(op.value.as_ref(), cell).is_some())
    };
    let writes =
        || ledger.iter().rev().filter(|op| op.key == read.key && op.is_write() && touches(op));
    let known = || writes().filter(|op| interval(op).ended < position(read.invoked_event.into()));
    let newest = known().map(interval).max()?;
    let shown = shown(read);
    let shows = |value: Option<&Value>| match cell {
        Some(cell) => shown.iter().any(|row| text_of(*row, cell) == text_of(value, cell)),
        None => shown.contains(&value.and_then(Value::living)),
    };
    let in_time = |moment: Option<(_, u32)>| moment.is_some_and(|(_, event)| event <= answered);
    let written =
        writes().filter(|op| in_time(op.sent) && !was_refused(op) && shows(op.value.as_ref()));
    // Each replica expires values using its own clock, so model expiry as a delete that never completes.
    let has_expired = shows(None) && writes().any(|op| in_time(op.expired));
    let expiry = has_expired.then_some(Write { began: 0, ended: NEVER, id: None });
    let initial = shows(initial).then_some(Write { began: 0, ended: 0, id: None });
    let seen_by = |source: Option<OpId>| {
        let source = ledger.get(source?)?;
        known().filter(|write| write.covers(source)).map(interval).max()
    };
    let sources = expiry.into_iter().chain(initial).chain(written.map(interval));
    missed_write(newest, sources, seen_by).flatten()
}

/// Returns the read's values, or a single `None` if it found nothing.
fn shown(read: &OpRecord) -> Vec<Option<&Value>> {
    let values = read.record.iter().flat_map(|record| record.values());
    let mut shown: Vec<_> = values.map(Some).collect();
    if shown.is_empty() {
        shown.push(None);
    }
    shown
}

/// Returns the interval of a client's write, with its ID. The ID is an `Option` only because the initial value and an
/// expiry have none.
fn interval(write: &OpRecord) -> Write<Option<OpId>> {
    let acknowledged = write.completed_event.filter(|_| write.outcome == Some(Outcome::Ok));
    let ended = acknowledged.map_or(NEVER, |event| position(event.into()));
    Write { began: position(write.began().1.into()), ended, id: Some(write.op) }
}
