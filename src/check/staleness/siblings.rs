//! Stale reads in a store with siblings. Such a store promises every acknowledged write, not only the newest,
//! so a read must return each of them or a version that replaces it. "Not found" satisfies a delete.

use super::{StaleRead, register};
use crate::check::history::KeyHistory;
use crate::check::judge::was_refused;
use crate::check::lost::replaces_every_source;
use crate::check::order::{Supersession, VersionOrder};
use crate::check::returned::Returned;
use crate::check::table::{Read, Table};
use crate::dynamo::clock::VectorClock;
use crate::dynamo::ids::OpId;
use crate::sim::ledger::{Ledger, OpRecord, Resolution};
use crate::sort::Sorted;

/// Lists the stale reads. A read is judged by the rule for siblings if the store kept siblings when it answered, and
/// otherwise by the rule for a register.
pub(in crate::check) fn stale_reads(history: &KeyHistory, order: VersionOrder) -> Vec<StaleRead> {
    let table = Table::new(history);
    let relation = Supersession::new(history, &table, VersionOrder::Causal);
    let by_register = register(history, &table);
    let judge = |read: &Read<'_>| {
        let guessed = (order == VersionOrder::Causal && !history.knows_versions())
            .then(|| by_value(&table, &relation, read));
        let Some(returned) = read.returned.as_ref().or(guessed.as_ref()) else {
            return by_register(read);
        };
        let is_shown = relation.reach_of(returned.all());
        let missed = (1..table.writes.len())
            .rfind(|&write| table.writes[write].completed < read.invoked && !is_shown(write))?;
        Some(StaleRead { read: read.id, missed: table.writes[missed].id })
    };
    table.reads.iter().filter_map(judge).collect()
}

/// Guesses which writes a read returned, from the values in its reply. Includes every write that is consistent with those
/// values.
fn by_value(table: &Table<'_>, relation: &Supersession, read: &Read<'_>) -> Returned<usize> {
    let is_undone = |delete: usize| {
        let mut values = read.values.iter();
        values.any(|value| replaces_every_source(table, relation, delete, read, Some(*value)))
    };
    let sources = read.values.iter().flat_map(|value| table.sources(read, Some(*value)).rev());
    Returned {
        versions: sources.collect(),
        implied: table.sources(read, None).rev().filter(|delete| !is_undone(*delete)).collect(),
    }
}

/// Returns true if a quick check proves that the read isn't stale, so that [`missed_write`] would find nothing. The key
/// must keep siblings, and the read must have returned or replaced every acknowledged write in `Ledger::frontier`. Those
/// writes replace all of the key's other writes.
pub(super) fn shows_frontier(ledger: &Ledger, read: &OpRecord) -> bool {
    let versions = read.record.as_ref().map_or(&[][..], |copy| &copy.siblings);
    let is_returned = |write: &OpRecord| versions.iter().any(|it| it.origin == write.op);
    let is_replaced = |write: &OpRecord| {
        let mut writers = versions.iter().filter_map(|version| ledger.get(version.origin));
        write.dot.is_some()
            && writers.any(|by| by.is_write() && !was_refused(by) && by.covers(write))
    };
    let is_accounted_for = |write: &OpRecord| {
        let is_register = write.made.is_some() && write.resolution != Some(Resolution::Siblings);
        !is_register && (!write.is_acknowledged() || is_returned(write) || is_replaced(write))
    };
    versions.iter().all(|version| version.dot.is_some())
        && ledger.frontier(read.key).filter(|op| op.is_write()).all(is_accounted_for)
}

/// Returns the newest write that was acknowledged before `read` began, and that the reply neither shows nor replaces.
/// Like `durability`, it walks backward and collects the contexts of the writes that are shown.
pub(super) fn missed_write(
    ledger: &Ledger,
    read: &OpRecord,
    returned: &Returned<OpId>,
) -> Option<OpId> {
    let writes = ledger.iter().filter(|op| op.key == read.key && op.is_write() && !was_refused(op));
    let mut writes: Vec<&OpRecord> = writes.collect();
    writes.order_by_key(|write| write.made_event());
    let mut covered = VectorClock::new();
    let mut missed = None;
    for write in writes.into_iter().rev() {
        if write.dots().any(|dot| covered.contains(dot))
            || returned.versions.contains(&write.op)
            || returned.implied.binary_search(&write.op).is_ok()
        {
            covered.merge(&write.context);
        } else if write.is_acknowledged() && write.completed_event < Some(read.invoked_event) {
            missed = missed.max(Some((write.began().1, write.op)));
        }
    }
    missed.map(|(_, write)| write)
}
