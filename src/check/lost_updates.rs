//! Finds lost updates: a put dropped items of an acknowledged cart that its client had neither read nor
//! written. A store that keeps one version does that (Dynamo section 4.4; Kingsbury, "Jepsen: Riak", 2013), and so
//! does a clock per version if the put's number skips the cart's.
//!
//! The check walks a key's writes in the store's order and tracks the acknowledged items. A put drops an item
//! once a node that had the item, or had confirmed it, stores that put. Until then both carts still exist.
//! Siblings from before a switch to last write wins count once a get has chosen among them.
//!
//! A plain value is one item. Replacing it is what a put is for, so that loses an update only in a race: the puts
//! overlapped, or the client acted on an older value.

use crate::dynamo::ids::{KeyId, OpId};
use crate::dynamo::value::Value;
use crate::sim::client::OpKind;
use crate::sim::ledger::{Ledger, OpRecord, Resolution, Skip};
use crate::sort::Sorted;
use std::ops::Range;
use std::rc::Rc;

/// How many recent writes the page checks for lost updates. The limit keeps each step fast in a long run.
const RECENT_WRITES: usize = 64;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LostUpdate {
    pub put: OpId,
    /// The first acknowledged write whose items were dropped.
    pub write: OpId,
    /// The items that `write` lost.
    pub items: Vec<Rc<str>>,
    /// The trace event at which the first item was lost.
    pub event: u32,
}

/// An item that a put removed from an acknowledged cart. It counts even if the put's client had seen the item.
#[derive(Clone, Copy)]
struct Dropped<'a> {
    item: &'a Rc<str>,
    write: OpId,
    event: u32,
}

/// How many puts lost an update, by what they dropped.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct LostUpdateCounts {
    pub of_carts: usize,
    pub of_values: usize,
}

/// Counts the puts that lost an update before trace event `until`.
pub(crate) fn count_lost_updates(ledger: &Ledger, key: KeyId, until: u32) -> LostUpdateCounts {
    let mut counts = LostUpdateCounts::default();
    let all = drops(ledger, key, until, usize::MAX).into_iter().filter_map(|it| unseen(ledger, it));
    for write in all.filter_map(|it| ledger.get(it.write)) {
        match write.value {
            Some(Value::Cart(_)) => counts.of_carts += 1,
            _ => counts.of_values += 1,
        }
    }
    counts
}

/// Lists the lost updates before trace event `until` in which `op` either dropped items or lost them, newest first.
pub(crate) fn lost_updates_of(
    ledger: &Ledger,
    op: &OpRecord,
    until: u32,
) -> impl Iterator<Item = LostUpdate> {
    let (id, all) = (op.op, drops(ledger, op.key, until, usize::MAX).into_iter().rev());
    let own = all.filter(move |(put, items)| put.op == id || items.iter().any(|it| it.write == id));
    own.filter_map(|it| unseen(ledger, it)).filter(move |it| it.put == id || it.write == id)
}

/// Lists the lost updates in a range of trace events, the last first. It looks only at recent writes.
pub(crate) fn recent_lost_updates(
    ledger: &Ledger,
    key: KeyId,
    events: Range<u32>,
) -> impl Iterator<Item = LostUpdate> {
    let all = drops(ledger, key, events.end, RECENT_WRITES).into_iter().rev();
    let within = all.filter(move |(_, items)| items.iter().any(|it| it.event >= events.start));
    within.filter_map(|it| unseen(ledger, it))
}

/// Lists a key's last `count` writes in the store's order, each with the items that it dropped.
fn drops(
    ledger: &Ledger,
    key: KeyId,
    until: u32,
    count: usize,
) -> Vec<(&OpRecord, Vec<Dropped<'_>>)> {
    let is_made = |op: &&OpRecord| op.key == key && op.made.is_some_and(|(_, event)| event < until);
    let mut writes: Vec<&OpRecord> = ledger.iter().rev().filter(is_made).take(count).collect();
    let first = writes.last().map(|it| it.op);
    let since = ledger.iter().rev().take_while(|op| first.is_some_and(|first| op.op >= first));
    let by_time = Vec::from_iter(since.filter(|op| op.key == key && went_by_time(op, until)));
    let skips = Vec::from_iter(writes.iter().rev().filter_map(|it| skipped(ledger, it, until)));
    writes.retain(|write| {
        !write.is_partial
            && (!has_clock(write) || by_time.first().is_some_and(|last| write.op < last.op))
    });
    writes.order_by_key(|write| rank(write));
    let mut acknowledged: Vec<(&Rc<str>, &OpRecord)> = Vec::new();
    let mut found = skips;
    for put in writes {
        let kept = put.value.as_ref().map_or(&[][..], |value| items(put, value));
        let mut dropped = Vec::new();
        acknowledged.retain(|&(item, write)| {
            if has_clock(put) && put.covers(write) {
                return false;
            }
            let replaced = replaced_at(put, write, &by_time).filter(|event| *event < until);
            let Some(event) = replaced.filter(|_| !kept.contains(item)) else { return true };
            if !put.is_delete() && !has_expired(write, event) {
                dropped.push(Dropped { item, write: write.op, event });
            }
            false
        });
        found.extend((!dropped.is_empty()).then_some((put, dropped)));
        if acknowledged_at(put).is_some_and(|event| event < until) {
            acknowledged.retain(|(item, _)| !kept.contains(item));
            acknowledged.extend(kept.iter().map(|item| (item, put)));
        }
    }
    found
}

/// Finds the put that replaced the acknowledged `write` without having seen it. Returns that put and the items it dropped.
/// Only trace events before `until` count.
fn skipped<'a>(
    ledger: &'a Ledger,
    write: &'a OpRecord,
    until: u32,
) -> Option<(&'a OpRecord, Vec<Dropped<'a>>)> {
    let Skip { by, event } = write.loss_by_skip().filter(|it| it.event < until)?;
    let put = ledger.get(by).filter(|it| !it.is_delete() && !it.is_partial)?;
    let kept = items(put, put.value.as_ref()?);
    let gone = items(put, write.value.as_ref()?).iter().filter(|item| !kept.contains(item));
    Some((put, gone.map(|item| Dropped { item, write: write.op, event }).collect()))
}

fn has_clock(write: &OpRecord) -> bool {
    write.resolution == Some(Resolution::Siblings)
}

/// Returns true if last-write-wins picked the version that `op` wrote or read. Only trace events before `until` count.
fn went_by_time(op: &OpRecord, until: u32) -> bool {
    let mut read = op.record.iter().flat_map(|it| &it.siblings);
    match op.made {
        Some((_, event)) => event < until && op.resolution == Some(Resolution::Timestamp),
        None => op.completed_event < Some(until) && read.any(|it| it.row.is_some()),
    }
}

/// Returns the items of `value` that `put` could keep or drop. A plain text counts as one item, unless `put` updates a
/// set or a counter.
fn items<'a>(put: &OpRecord, value: &'a Value) -> &'a [Rc<str>] {
    match value {
        Value::Text(text) if put.update().is_none() => std::slice::from_ref(text),
        _ => value.items(),
    }
}

fn unseen(
    ledger: &Ledger,
    (put, mut dropped): (&OpRecord, Vec<Dropped<'_>>),
) -> Option<LostUpdate> {
    let is_overwritten = |write| ledger.get(write).is_some_and(|it| overwrites(ledger, put, it));
    dropped.retain(|it| !is_overwritten(it.write) && !had_seen(ledger, put, it.item));
    let Dropped { write, event, .. } = *dropped.iter().rev().min_by_key(|it| it.event)?;
    let items =
        dropped.iter().filter(|it| it.write == write).map(|it| Rc::clone(it.item)).collect();
    Some(LostUpdate { put: put.op, write, items, event })
}

/// Returns true if `put` is an ordinary overwrite of `write`, not a race. `write` must have stored a plain value, and been
/// acknowledged before `put` began. If the client read the key before `put`, its last get must have returned `write` or
/// something newer.
fn overwrites(ledger: &Ledger, put: &OpRecord, write: &OpRecord) -> bool {
    let is_last_get = |op: &&OpRecord| {
        (op.client, op.key, op.kind) == (put.client, put.key, OpKind::Get)
            && acknowledged_at(op).is_some_and(|end| end < put.invoked_event)
    };
    let is_current = |get: &OpRecord| {
        let read = get.record.iter().flat_map(|it| &it.siblings);
        read.filter_map(|it| ledger.get(it.origin)).any(|it| rank(it) >= rank(write))
    };
    matches!(write.value, Some(Value::Text(_)))
        && acknowledged_at(write).is_some_and(|end| end < put.invoked_event)
        && ledger.before(put.op).rfind(is_last_get).is_none_or(is_current)
}

/// Returns a sort key that orders writes as the store does. If timestamps are equal, a tombstone wins, and otherwise the
/// larger value.
fn rank(write: &OpRecord) -> (i64, bool, Option<&Value>, u32) {
    match (write.resolution, &write.written) {
        (Some(Resolution::Timestamp | Resolution::Siblings), Some(version)) => {
            (version.timestamp_us, write.is_delete(), write.value.as_ref(), write.made_event())
        }
        _ => (i64::MAX, false, None, write.made_event()),
    }
}

fn acknowledged_at(write: &OpRecord) -> Option<u32> {
    write.completed_event.filter(|_| write.is_acknowledged())
}

/// Returns the trace event at which `put` counts as having replaced the acknowledged `write` on some node, if it did.
/// `by_time` lists the requests whose version was chosen by timestamp.
fn replaced_at(put: &OpRecord, write: &OpRecord, by_time: &[&OpRecord]) -> Option<u32> {
    // A put that had finished before the write began wins only by a wrong timestamp. That's a lost write.
    let is_earlier = acknowledged_at(put).is_some_and(|end| end < write.invoked_event);
    let is_other_history = put.resolution == Some(Resolution::Leader) && !put.covers(write);
    let is_row = matches!(put.value, Some(Value::Row(_)));
    if is_earlier || is_other_history || is_row {
        return None;
    }
    let had = |node| {
        write.told_by.iter().any(|replica| replica.holder == node)
            || write.stores.iter().any(|store| store.node == node)
    };
    if has_clock(put) {
        let has_chosen = |get: &&&OpRecord| {
            let end = get.completed_event.unwrap_or(0);
            get.record.iter().flat_map(|it| &it.siblings).all(|it| it.origin == put.op)
                && get.told_by.iter().any(|it| write.was_stored_on(it.holder, end))
        };
        let gets = by_time.iter().filter(|it| it.made.is_none()).filter(has_chosen);
        return Some(gets.filter_map(|it| it.completed_event).min()?.max(acknowledged_at(write)?));
    }
    let store = put.stores.iter().find(|store| had(store.node))?;
    Some(store.event.max(acknowledged_at(write)?))
}

fn has_expired(write: &OpRecord, event: u32) -> bool {
    write.expired.is_some_and(|(_, expiry)| expiry < event)
}

/// Returns true if the client of `put` had read or written the item before, or named it in its condition.
fn had_seen(ledger: &Ledger, put: &OpRecord, item: &Rc<str>) -> bool {
    let earlier = ledger.before(put.op).rev();
    let expected = put.condition().and_then(|condition| condition.expected());
    let mut own = earlier.filter(|op| (op.client, op.key) == (put.client, put.key));
    expected.is_some_and(|value| items(put, value).contains(item))
        || own.any(|op| match op.value.as_ref().filter(|_| !op.has_failed_condition()) {
            Some(written) => items(put, written).contains(item),
            None => {
                let mut values = op.record.iter().flat_map(|copy| copy.values());
                op.completed_event < Some(put.invoked_event)
                    && values.any(|value| items(put, value).contains(item))
            }
        })
}
