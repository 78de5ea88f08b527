//! The verdicts for sets and counters. They aren't registers: no write replaces another, so the other
//! checkers would pass them whatever they did.
//!
//! A set must keep every acknowledged add that no remove had seen, and nothing that an acknowledged remove
//! had seen. A total must include every acknowledged increment once, and each further attempt may add its
//! amount too. A read that falls short of this is stale. An update is lost only if all copies and hints
//! together fall short.

use super::{
    Judgement, Linearizability, OperationId, Regularity, ResurrectedDelete, SessionGuarantees,
    StaleRead, ValueId, Verdict,
};
use crate::checked::saturate;
use crate::dynamo::clock::Dot;
use crate::dynamo::crdt::{Crdt, Update};
use crate::dynamo::ids::{Key, KeyId, OpId};
use crate::dynamo::message::Outcome;
use crate::dynamo::reconcile;
use crate::dynamo::version::Record;
use crate::sim::ledger::{Ledger, OpRecord, Run};
use crate::sim::world::World;
use crate::sort::Sorted;
use crate::time::SimTime;
use std::ops::RangeInclusive;
use std::rc::Rc;

/// What is wrong with an update, judged by the merge of every copy that the cluster still holds.
#[derive(Clone, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Fault {
    MissingAdd,
    /// The update removed an item, but the item is in the set again.
    ItemBack,
    /// The update is an increment that was lost. The counter's total is still within the allowed bounds, but only thanks to
    /// other attempted increments.
    MissingIncrement,
    OutOfBounds {
        total: i64,
        bounds: RangeInclusive<i64>,
    },
    /// The update is an add whose retry brought its item back after a remove. Nothing is lost.
    AddedAgain,
    /// The total includes this increment several times, but is still within its bounds.
    CountedAgain {
        times: usize,
    },
}

impl Fault {
    pub const fn is_loss(&self) -> bool {
        !matches!(self, Self::AddedAgain | Self::CountedAgain { .. })
    }
}

/// The updates that a set or a counter received before the trace event `until`.
#[derive(Clone, Copy)]
pub(crate) struct Updates<'a> {
    pub ledger: &'a Ledger,
    pub key: KeyId,
    pub until: u32,
}

fn is_acknowledged(op: &OpRecord, until: u32) -> bool {
    op.is_acknowledged() && op.completed_event.is_some_and(|event| event < until)
}

fn tags<'a>(state: Option<&'a Crdt>, item: &str) -> &'a [Dot] {
    state.and_then(Crdt::set).map_or(&[], |set| set.tags(item))
}

fn amount(op: &OpRecord) -> i64 {
    op.update().map_or(0, Update::amount)
}

/// Returns true if `remove` had seen `add`: the remove covers the add's tag, and the add came first. The order matters
/// because a later add could reuse the tag.
pub(crate) fn saw(remove: &Run, add: &Run) -> bool {
    let tag = add.applied.effect.dot();
    add.event < remove.event && tag.is_some_and(|tag| remove.applied.effect.covers(tag))
}

impl<'a> Updates<'a> {
    /// Returns the updates as of a read's reply.
    pub fn of_read(ledger: &'a Ledger, read: &OpRecord) -> Self {
        Self { ledger, key: read.key, until: read.completed_event.unwrap_or(u32::MAX) }
    }

    pub fn all(self) -> impl DoubleEndedIterator<Item = &'a OpRecord> + Clone {
        self.ledger.updates(self.key).filter(move |op| op.invoked_event < self.until)
    }

    pub fn removes(self, item: &str) -> impl DoubleEndedIterator<Item = &'a OpRecord> {
        self.all()
            .filter(move |op| matches!(op.update(), Some(Update::Remove(of)) if **of == *item))
    }

    /// Lists the adds of `item`, each as (request, its execution by a coordinator). An add that was applied twice appears
    /// twice.
    pub fn adds(self, item: &str) -> impl DoubleEndedIterator<Item = (&'a OpRecord, &'a Run)> {
        let is_add =
            move |op: &&OpRecord| matches!(op.update(), Some(Update::Add(of)) if **of == *item);
        self.all().filter(is_add).flat_map(move |op| op.runs(self.until).map(move |run| (op, run)))
    }

    /// Returns the add that gave an item this tag.
    pub fn add_of(self, item: &str, tag: Dot) -> Option<(&'a OpRecord, &'a Run)> {
        self.adds(item).rfind(|(_, run)| run.applied.effect.dot() == Some(tag))
    }

    /// Returns the last remove of `item` that had seen `add`, and so may have dropped the tag that `add` gave the item.
    pub fn remove_of(self, item: &str, add: &Run) -> Option<&'a OpRecord> {
        self.removes(item).rfind(|remove| remove.runs(self.until).any(|run| saw(run, add)))
    }

    /// Returns the last remove of `item` that must have undone `add` by dropping its tag. Only removes acknowledged before
    /// trace event `by` count.
    fn promised_remove(self, item: &str, add: &Run, by: u32) -> Option<OpId> {
        let mut removes = self.removes(item).filter(|remove| is_acknowledged(remove, by));
        Some(removes.rfind(|remove| remove.runs(self.until).all(|run| saw(run, add)))?.op)
    }

    /// Lists the updates acknowledged before trace event `by` whose effect is missing from `state`.
    fn missed(self, state: Option<&'a Crdt>, by: u32) -> impl Iterator<Item = (OpId, Fault)> {
        let acknowledged = self.all().filter(move |op| is_acknowledged(op, by));
        acknowledged.filter_map(move |op| {
            let (is_missed, fault) = match op.update()? {
                Update::Add(item) => {
                    let is_removed = |add| self.remove_of(item, add).is_some();
                    let is_gone = tags(state, item).is_empty();
                    (is_gone && !op.runs(self.until).any(is_removed), Fault::MissingAdd)
                }
                Update::Remove(item) => {
                    let undone = tags(state, item)
                        .iter()
                        .map(|tag| self.promised_remove(item, self.add_of(item, *tag)?.1, by));
                    let undone: Vec<OpId> = undone.collect::<Option<_>>()?;
                    (undone.into_iter().max() == Some(op.op), Fault::ItemBack)
                }
                Update::Increment(_) => {
                    let run = state.and_then(|state| op.runs_in(state, self.until).next());
                    (run.is_none(), Fault::MissingIncrement)
                }
            };
            is_missed.then_some((op.op, fault))
        })
    }

    /// Returns the range of totals that the counter may have once all copies have merged. An acknowledged increment counts
    /// at least once, a refused one never, and any other at most once for each attempt.
    pub fn bounds(self) -> RangeInclusive<i64> {
        let (mut least, mut most) = (0_i64, 0_i64);
        for op in self.all() {
            let has_ended = op.completed_event.is_some_and(|event| event < self.until);
            if has_ended && matches!(op.outcome, Some(Outcome::Unavailable | Outcome::NotLeader)) {
                continue;
            }
            let once = if is_acknowledged(op, self.until) { amount(op) } else { 0 };
            let always = amount(op).saturating_mul(saturate(op.attempts(self.until)));
            least = least.saturating_add(once.min(always));
            most = most.saturating_add(once.max(always));
        }
        least..=most
    }

    /// Lists the updates that `state` gets wrong, in their order, each with its fault. `state` is the merge of every copy.
    fn faults(self, state: Option<&'a Crdt>) -> Vec<(OpId, Fault)> {
        let mut faults: Vec<_> = self.missed(state, self.until).collect();
        let (total, bounds) =
            (state.and_then(Crdt::counter).map_or(0, |it| it.total()), self.bounds());
        if !bounds.contains(&total) {
            // If a restored Riak node reuses a version of its column, no increment looks missing.
            let last = self.all().rfind(|op| is_acknowledged(op, self.until)).map(|op| op.op);
            let blamed = faults.pop().map(|(op, _)| op).or(last);
            faults.extend(blamed.map(|op| (op, Fault::OutOfBounds { total, bounds })));
        }
        for op in self.all().filter(|op| op.runs(self.until).nth(1).is_some()) {
            faults.extend(state.and_then(|state| self.repeat(op, state)).map(|it| (op.op, it)));
        }
        faults.order_by_key(|(op, _)| *op);
        faults
    }

    /// Returns the error, if any, that results from applying the update `op` more than once.
    pub fn repeat(self, op: &OpRecord, state: &Crdt) -> Option<Fault> {
        match op.update()? {
            Update::Increment(by) => {
                let times = op.runs_in(state, self.until).count();
                (times > 1 && *by != 0).then_some(Fault::CountedAgain { times })
            }
            Update::Add(item) => {
                let is_live = |run: &Run| {
                    run.applied.effect.dot().is_some_and(|it| tags(Some(state), item) == [it])
                };
                let is_removed = |run: &Run| self.promised_remove(item, run, self.until).is_some();
                let is_back = op.runs(self.until).any(|run| is_live(run) && !is_removed(run));
                (is_back && op.runs(self.until).any(is_removed)).then_some(Fault::AddedAgain)
            }
            Update::Remove(_) => None,
        }
    }

    /// Lists the removes whose item is still in the set, even though `state` includes them. The newest comes first, and
    /// each is paired with a surviving tag of its item.
    pub fn survivors(self, state: &Crdt) -> Vec<(&'a OpRecord, Dot)> {
        let mut found: Vec<(&OpRecord, Dot)> = Vec::new();
        for remove in self.all().rev() {
            let Some(Update::Remove(item)) = remove.update() else { continue };
            let Some(run) = remove.runs_in(state, self.until).next_back() else { continue };
            // An add that came after the remove and knew of it just puts the item back.
            let is_rival = |tag: &&Dot| {
                self.add_of(item, **tag).is_some_and(|(add, made)| {
                    let knew =
                        made.applied.after.crdt.as_ref().zip(run.applied.after.crdt.as_ref());
                    let is_later = made.event > run.event
                        && add.invoked_event > run.event
                        && knew.is_some_and(|(own, removed)| own.includes(removed));
                    !is_later
                })
            };
            let is_new = found.iter().all(|(other, _)| other.update() != remove.update());
            let tags = tags(Some(state), item);
            if is_new && tags.iter().all(|tag| is_rival(&tag)) {
                found.extend(tags.last().map(|tag| (remove, *tag)));
            }
        }
        found
    }

    /// Returns the counter total that the client of `read` expects. An increment counts once if it was acknowledged before
    /// the read began. It also counts if the read saw it, unless it has failed or timed out.
    pub fn expected_total(self, read: &OpRecord) -> i64 {
        let is_expected = |op: &&OpRecord| {
            let has_failed =
                !op.is_acknowledged() && op.completed_event.is_some_and(|it| it < self.until);
            is_acknowledged(op, read.invoked_event)
                || !has_failed && read.record.as_ref().is_some_and(|copy| op.is_in(copy))
        };
        self.all().filter(is_expected).map(amount).fold(0, i64::saturating_add)
    }
}

/// Merges the copies and hints that the cluster could still recover.
pub(crate) fn surviving(world: &World, at: SimTime, key: KeyId) -> Option<Rc<Record>> {
    let versioning = world.cluster().policy.versioning_of_copies();
    reconcile::of_answers(versioning, world.surviving_copies(key, at))
}

/// Lists what is wrong with a set or a counter at time `at`. Ignores anything in `ledger` that happened after the state
/// `world`.
pub(crate) fn faults(
    ledger: &Ledger,
    world: &World,
    at: SimTime,
    key: KeyId,
) -> Vec<(OpId, Fault)> {
    let whole = surviving(world, at, key);
    let state = whole.as_ref().and_then(|whole| whole.crdt.as_deref());
    Updates { ledger, key, until: world.trace_length() }.faults(state)
}

pub(super) fn lost(ledger: &Ledger, world: &World, at: SimTime, key: KeyId) -> Vec<OpId> {
    let faults = faults(ledger, world, at, key).into_iter();
    faults.filter(|(_, fault)| fault.is_loss()).map(|(op, _)| op).collect()
}

/// Returns the newest update that was acknowledged before a read began, and that the read missed.
pub(super) fn missed_by(ledger: &Ledger, read: &OpRecord) -> Option<OpId> {
    // A refused remove returns no copy.
    if read.update().is_some() {
        return None;
    }
    let state = read.record.as_ref().and_then(|copy| copy.crdt.as_deref());
    Some(Updates::of_read(ledger, read).missed(state, read.invoked_event).last()?.0)
}

/// Returns the verdict for a key that holds a set or a counter. The verdict's fields that apply only to registers, such as
/// linearizability, are left undecided or empty.
pub(super) fn verdict(ledger: &Ledger, world: &World, at: SimTime, key: Key) -> Verdict {
    let id = |op: OpId| OperationId(op.0);
    let reads =
        ledger.iter().filter(|op| op.key == key.id && !op.is_write() && op.is_acknowledged());
    let stale: Vec<_> =
        reads.filter_map(|read| Some((read.op, missed_by(ledger, read)?))).collect();
    let is_remove =
        |op| matches!(ledger.get(op).and_then(OpRecord::update), Some(Update::Remove(_)));
    let back = stale.iter().filter(|(_, missed)| is_remove(*missed)).map(|(read, remove)| {
        ResurrectedDelete {
            delete: id(*remove),
            read: id(*read),
            value: ValueId(0),
            seen_gone_by: None,
        }
    });
    Verdict {
        linearizability: Linearizability {
            judgement: Judgement::Undecided,
            order: Vec::new(),
            cannot_fit: None,
        },
        regularity: Regularity { irregular_reads: Vec::new() },
        resurrected_deletes: back.collect(),
        stale_reads: stale
            .iter()
            .map(|it| StaleRead { read: id(it.0), missed: id(it.1) })
            .collect(),
        sessions: SessionGuarantees::default(),
        lost_acknowledged_writes: lost(ledger, world, at, key.id).into_iter().map(id).collect(),
        converged: super::judge::has_converged(world, key),
    }
}
