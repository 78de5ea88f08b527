//! Runs the checkers on one read and the requests shortly before it.
//!
//! An excerpt keeps every write that its reads could have returned. Otherwise a correct read would look wrong.

use super::{Finding, success};
use crate::check::judge::{key_history, order_under, was_refused};
use crate::check::session::backward_reads;
use crate::check::staleness::missed_by;
use crate::check::{
    KeyHistory, ResurrectedDelete, VersionOrder, linearizable_within, resurrected_deletes,
};
use crate::dynamo::clock::Dot;
use crate::dynamo::ids::OpId;
use crate::dynamo::policy::Policy;
use crate::dynamo::value::Value;
use crate::sim::ledger::{Ledger, OpRecord, Resolution};
use crate::sort::Sorted;
use std::rc::Rc;

/// The initial size of an excerpt: this many recent reads, and as many recent writes.
const RECENT: usize = 12;
/// The most writes in an excerpt. A read that needs more writes than this is only checked for staleness.
const WRITES_MAX: usize = 64;
const SEARCH_STEPS: u32 = 1_000;

/// Checks one read against the requests shortly before it, and returns what is wrong with it, if anything. `key` is the
/// name of the read's key.
pub(crate) fn check_read(
    ledger: &Ledger,
    key: &Rc<str>,
    policy: &Policy,
    read: &OpRecord,
    initial: Option<&Value>,
) -> Option<Finding> {
    let stale =
        || missed_by(ledger, read.op, initial).map(|by| Finding::StaleRead { missed: by.write });
    let ops = (!ledger.is_merging(read.key)).then(|| select(ledger, read));
    let Some(ops) = ops.flatten() else { return stale() };
    let seeds = ledger.seeds(key).collect();
    let excerpt = Excerpt { ledger, read: read.op, ops, seeds, initial };
    excerpt.regression(order_under(policy)).or_else(stale).or_else(|| excerpt.impossible_order())
}

/// Picks `read` and the earlier requests needed to check it, in the order they began. Returns `None` if that takes more
/// than `WRITES_MAX` writes.
fn select<'a>(ledger: &'a Ledger, read: &'a OpRecord) -> Option<Vec<&'a OpRecord>> {
    let end = read.completed_event?;
    let all = || ledger.iter().rev().filter(|op| op.key == read.key && !op.is_partial);
    let earlier = all().filter(|op| !op.is_write() && success(op).is_some_and(|at| at < end));
    let mut ops: Vec<_> = earlier.take(RECENT).chain([read]).collect();
    let is_needed = |(age, write): &(usize, &OpRecord)| {
        *age < RECENT || removes(write) || ops.iter().any(|read| is_source(write, read))
    };
    let sent = all().filter(|op| op.sent.is_some_and(|(_, at)| at < end));
    let writes = sent.filter(|op| op.is_write() && !was_refused(op)).enumerate().filter(is_needed);
    let writes: Vec<_> = writes.map(|(_, write)| write).take(WRITES_MAX + 1).collect();
    ops.extend(&writes);
    ops.order_by_key(|op| op.began().1);
    (writes.len() <= WRITES_MAX).then_some(ops)
}

fn written(write: &OpRecord) -> Option<&Value> {
    write.value.as_ref()?.living()
}

fn removes(write: &OpRecord) -> bool {
    written(write).is_none() || write.expired.is_some()
}

fn returned(read: &OpRecord) -> impl Iterator<Item = &Value> {
    read.record.iter().flat_map(|record| record.values())
}

/// Returns true if `write` could explain what `read` returned.
fn is_source(write: &OpRecord, read: &OpRecord) -> bool {
    returned(read).any(|value| Some(value) == written(write))
        || (removes(write) && returned(read).next().is_none())
}

struct Excerpt<'a> {
    ledger: &'a Ledger,
    read: OpId,
    ops: Vec<&'a OpRecord>,
    seeds: Vec<Dot>,
    initial: Option<&'a Value>,
}

impl Excerpt<'_> {
    fn history(&self) -> Option<KeyHistory> {
        key_history(self.ledger, &self.ops, &self.seeds, self.initial).ok()
    }

    /// Returns a finding if the read brings back a deleted value, or is older than an earlier read by its client.
    fn regression(&self, order: VersionOrder) -> Option<Finding> {
        let history = self.history()?;
        let client = u32::from(self.ledger.get(self.read)?.client.0);
        let deletes = resurrected_deletes(&history, order);
        if let Some(found) =
            deletes.iter().find(|found| found.read.0 == self.read.0 && self.is_back(found))
        {
            return Some(Finding::ReturnedKey { delete: OpId(found.delete.0) });
        }
        let reads = backward_reads(&history, order, client);
        let found = reads.iter().find(|found| found.later.0 == self.read.0)?;
        Some(Finding::BackwardRead { earlier: OpId(found.earlier.0) })
    }

    /// Returns true if a deleted value was gone and then really came back. False means that the read merely reached a
    /// replica that hadn't seen the delete yet.
    fn is_back(&self, found: &ResurrectedDelete) -> bool {
        let (read, delete) = (self.ledger.get(self.read), self.ledger.get(OpId(found.delete.0)));
        read.zip(delete).is_some_and(|(read, delete)| {
            let had_tombstone =
                read.told_by.iter().any(|it| delete.was_stored_on(it.holder, read.invoked_event));
            delete.resolution != Some(Resolution::Leader)
                && (found.seen_gone_by.is_some()
                    || had_tombstone
                    || self.ledger.is_forgotten(delete, read.invoked_event))
        })
    }

    fn violation(&self) -> Option<OpId> {
        Some(OpId(linearizable_within(&self.history()?, SEARCH_STEPS).cannot_fit?.0))
    }

    fn impossible_order(mut self) -> Option<Finding> {
        // Siblings are never linearizable, but the store returns them on purpose.
        let has_siblings =
            |op: &OpRecord| op.record.as_ref().is_some_and(|it| it.siblings.len() > 1);
        if has_siblings(self.ledger.get(self.read)?) {
            return None;
        }
        self.ops.retain(|op| op.is_write() || !has_siblings(op));
        // The checker stops at the first violation, so remove the earlier ones.
        loop {
            let violation = self.violation()?;
            if violation == self.read {
                break;
            }
            self.ops.remove(self.ops.iter().position(|op| op.op == violation && !op.is_write())?);
        }
        self.shrink(|op| !op.is_write());
        let reads: Vec<_> = self.ops.iter().copied().filter(|op| !op.is_write()).collect();
        self.shrink(|op| op.is_write() && !reads.iter().any(|read| is_source(op, read)));
        self.drop_overwritten(reads.first()?.invoked_event);
        // A lone read returned a seeded copy or a mixed row, which isn't a matter of order.
        let ops: Vec<_> = self.ops.iter().map(|op| op.op).collect();
        (ops.len() > 1).then_some(Finding::ImpossibleOrder(ops))
    }

    /// Removes optional requests one by one, as long as the checked read still violates linearizability. `is_optional` says
    /// which requests may go.
    fn shrink(&mut self, is_optional: impl Fn(&OpRecord) -> bool) {
        for index in (0..self.ops.len()).rev() {
            let op = self.ops.remove(index);
            if !is_optional(op) || self.violation() != Some(self.read) {
                self.ops.insert(index, op);
            }
        }
    }

    /// Removes the writes that a later write had replaced before `event`.
    fn drop_overwritten(&mut self, event: u32) {
        let ends_before = |op: &OpRecord, event| success(op).is_some_and(|end| end < event);
        if let Some(last) = self.ops.iter().copied().rfind(|op| ends_before(op, event)) {
            self.ops.retain(|op| !ends_before(op, last.began().1));
        }
    }
}
