//! Stale reads: a read with R answers looks as good as any, even if all R replicas were behind.
//!
//! `missed_write` is the rule. Two callers look up the writes for it: [`stale_reads`] in the indexed
//! history of a finished run, and [`missed_by`] in the ledger, because indexing the history again
//! after every read would slow the page down. Both compare values as the client sees them, so a
//! retry doesn't count as another write.
//!
//! A read that is stale when it ends stays stale. More reads can turn out stale later: a pending
//! write that explained one may be refused, or be a delete that finds nothing.

use super::history::{KeyHistory, OperationId};
use super::judge::was_refused;
use super::table::{NEVER, Read, Table, position};
use crate::dynamo::ids::OpId;
use crate::dynamo::message::Outcome;
use crate::dynamo::value::Value;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::time::SimDuration;
use std::collections::BTreeMap;

/// A write's interval in the run. The write that began later is the greater one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Write<Id> {
    began: u64,
    /// [`NEVER`] unless acknowledged: such a write may take effect at any later time.
    ended: u64,
    id: Id,
}

/// Returns the write that a read missed, or `None` if the read isn't stale.
///
/// `sources` are the writes that the answer can have come from. Of the writes acknowledged before
/// the read began, `newest` is the latest, and `seen_by` finds the latest that had seen a source.
/// The read is stale if every source was replaced: it ended before `newest` began, or it was seen.
/// An answer without a source is wrong, but not stale.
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

/// A read that returned only values already replaced by acknowledged writes when it began. A write replaces
/// another if it started after the other ended, or has it in its context. The second case is stricter than a
/// register, which may order overlapping writes either way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StaleRead {
    pub read: OperationId,
    /// The newest write completed before the read began. If that alone doesn't make the read stale, the
    /// newest write whose context covers the returned value.
    pub missed: OperationId,
}

/// Lists the reads that missed a write acknowledged before they began. A read with siblings is stale only if
/// all of them are.
#[must_use]
pub fn stale_reads(history: &KeyHistory) -> Vec<StaleRead> {
    let table = Table::new(history);
    let named_by = named_by(history, &table);
    let write = |id: usize| Write {
        began: table.writes[id].invoked,
        ended: table.writes[id].completed,
        id,
    };
    let judge = |read: &Read<'_>| {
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
    };
    table.reads.iter().filter_map(judge).collect()
}

/// Lists for each write the writes that name it in their context, in invocation order.
fn named_by(history: &KeyHistory, table: &Table<'_>) -> Vec<Vec<usize>> {
    let numbers: BTreeMap<OperationId, usize> =
        table.writes.iter().enumerate().map(|(number, write)| (write.id, number)).collect();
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
pub struct Missed {
    pub write: OpId,
    /// The time from the write's acknowledgment to the start of the read.
    pub before: SimDuration,
}

/// Returns the acknowledged write that a read missed, if any. `initial` is the key's value before the first
/// operation.
#[must_use]
pub fn missed_by(ledger: &Ledger, read: OpId, initial: Option<&Value>) -> Option<Missed> {
    let read = ledger.get(read)?;
    let answered = read.completed_event.filter(|_| read.outcome == Some(Outcome::Ok))?;
    if read.is_write() || read.is_partial {
        return None;
    }
    let writes = || ledger.iter().rev().filter(|op| op.key == read.key && op.is_write());
    let known = || writes().filter(|op| interval(op).ended < position(read.invoked_event.into()));
    let newest = known().map(interval).max()?;
    let shown = shown(read);
    let shows = |value: Option<&Value>| shown.contains(&value.and_then(Value::living));
    let in_time = |moment: Option<(_, u32)>| moment.is_some_and(|(_, event)| event <= answered);
    let written =
        writes().filter(|op| in_time(op.sent) && !was_refused(op) && shows(op.value.as_ref()));
    // Each replica expires a value by its own clock, so an expiry is a delete that never ends.
    let has_expired = shows(None) && writes().any(|op| in_time(op.expired));
    let expiry = has_expired.then_some(Write { began: 0, ended: NEVER, id: None });
    let initial = shows(initial).then_some(Write { began: 0, ended: 0, id: None });
    let seen_by = |source: Option<OpId>| {
        let source = ledger.get(source?)?;
        known().filter(|write| write.covers(source)).map(interval).max()
    };
    let sources = expiry.into_iter().chain(initial).chain(written.map(interval));
    let write = missed_write(newest, sources, seen_by).flatten()?;
    Some(Missed { write, before: read.invoked_at.since(ledger.get(write)?.completed_at?) })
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

/// Returns the interval of a client's write. Only the initial value and an expiry have no id.
fn interval(write: &OpRecord) -> Write<Option<OpId>> {
    let acknowledged = write.completed_event.filter(|_| write.outcome == Some(Outcome::Ok));
    let ended = acknowledged.map_or(NEVER, |event| position(event.into()));
    Write { began: position(write.began().1.into()), ended, id: Some(write.op) }
}
