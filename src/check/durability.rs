//! Finds lost acknowledged writes, fast enough to run after every step.
//!
//! The definition matches [`super::lost_acknowledged_writes`]. A write is kept while a copy or hint holds it
//! or a write that transitively replaces it. A delete is also kept while nothing it replaced is held. Instead
//! of building the full relation, this module makes two passes over the writes. The backward pass tracks the
//! union of their contexts, and the forward pass each actor's lowest counter.

use super::judge::held;
use crate::dynamo::clock::{Actor, Dot, VectorClock};
use crate::dynamo::ids::{Key, OpId};
use crate::dynamo::message::Outcome;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::traffic::visit_of;
use crate::sim::world::World;
use crate::sort::Sorted;
use crate::time::SimTime;
use std::collections::{BTreeMap, BTreeSet};

/// Returns a key's acknowledged writes that are lost as of `at`, in send order. The ledger may extend past
/// `world`.
pub fn lost_writes(ledger: &Ledger, world: &World, at: SimTime, key: Key) -> Vec<OpId> {
    if ledger.is_merging(key.id) {
        return super::merging::lost(ledger, world, at, key.id);
    }
    let until = world.trace_length();
    let is_asked = |op: &&OpRecord| op.key == key.id && !op.is_partial && op.invoked_event < until;
    let ops: Vec<&OpRecord> = ledger.iter().filter(is_asked).collect();
    let held = held(world, at, key, &ops);
    let writes = ops.into_iter().filter(|op| op.is_write());
    let mut writes: Vec<PossibleWrite<'_>> =
        writes.filter_map(|op| PossibleWrite::of(op, until)).collect();
    writes.order_by_key(|write| write.place);
    let kept = Survivors {
        writes,
        held: held.writes.iter().map(|write| OpId(write.0)).collect(),
        holds_initial: held.holds_seed(),
        seeds: held.seeds,
        by_time: !world.cluster().policy.has_clocks(),
        until,
    };
    let reached = kept.reached();
    // A shopper's put that the ledger doesn't know may have replaced any earlier write.
    let versions = world.surviving_copies(key.id, at).flat_map(|copy| &copy.siblings);
    let unknown =
        versions.filter(|it| visit_of(it.origin).is_some() && ledger.get(it.origin).is_none());
    let judged_after = unknown.map(|version| version.written_at).max();
    let is_lost = |write: &&PossibleWrite<'_>| {
        write.acknowledged.is_some()
            && !reached.contains(&write.op.op)
            && Some(write.op.invoked_at) > judged_after
    };
    let mut lost: Vec<&PossibleWrite<'_>> = kept.writes.iter().filter(is_lost).collect();
    lost.order_by_key(|write| write.began);
    lost.into_iter().map(|write| write.op.op).collect()
}

/// A write that may have taken effect: it was sent or has ended, and wasn't refused.
struct PossibleWrite<'a> {
    op: &'a OpRecord,
    /// The trace event at which the client sent the write.
    began: u32,
    /// The write's position in the order in which the writes were created.
    place: u32,
    /// The trace event at which the write was acknowledged, if it was.
    acknowledged: Option<u32>,
}

impl<'a> PossibleWrite<'a> {
    /// Returns the write `op` as it stood after the first `until` trace events, or `None` if it can't have taken effect by
    /// then.
    fn of(op: &'a OpRecord, until: u32) -> Option<Self> {
        let ended = op.completed_event.filter(|end| *end < until);
        let sent = op.sent.map(|(_, event)| event).filter(|event| *event < until);
        let began = sent.unwrap_or(op.invoked_event);
        let place = op.made_event();
        let place = if place < until { place } else { began };
        match ended.and(op.outcome) {
            Some(Outcome::Unavailable | Outcome::NotLeader) => None,
            None if sent.is_none() => None,
            Some(Outcome::Ok) => Some(Self { op, began, place, acknowledged: ended }),
            Some(Outcome::Unknown | Outcome::Refused) | None => {
                Some(Self { op, began, place, acknowledged: None })
            }
        }
    }
}

struct Survivors<'a> {
    /// The writes in the order in which they were created. A write can therefore only replace writes that come before it in
    /// this list.
    writes: Vec<PossibleWrite<'a>>,
    held: BTreeSet<OpId>,
    holds_initial: bool,
    /// The dots (identifying clock entries) of the initial versions that still survive.
    seeds: Vec<Dot>,
    /// Whether a write also replaces every write that was acknowledged before it began.
    by_time: bool,
    /// The first trace event to ignore. All later events are ignored too.
    until: u32,
}

impl Survivors<'_> {
    /// Returns the writes that aren't lost: those still stored, the deletes that took effect, and every write that
    /// these replace.
    fn reached(&self) -> BTreeSet<OpId> {
        let over_held = self.over_held();
        let mut covered = VectorClock::new();
        let mut followed = BTreeSet::new();
        let mut latest: Option<u32> = None;
        let mut reached = BTreeSet::new();
        for PossibleWrite { op, began, acknowledged, .. } in self.writes.iter().rev() {
            // An expired value acts as a delete of everything it replaced.
            let has_expired = op.expired.is_some_and(|(_, event)| event < self.until);
            let is_effective = (has_expired || op.is_delete()) && !over_held.contains(&op.op);
            let is_older = || {
                let latest = latest.filter(|_| self.by_time);
                acknowledged.zip(latest).is_some_and(|(end, latest)| end < latest)
            };
            let is_covered = match op.dot {
                Some(_) => op.dots().any(|dot| covered.contains(dot)),
                None => followed.contains(&op.op),
            };
            if self.held.contains(&op.op) || is_effective || is_covered || is_older() {
                covered.merge(&op.context);
                followed.extend(op.follows.iter().copied());
                latest = latest.max(Some(*began));
                reached.insert(op.op);
            }
        }
        reached
    }

    /// Returns the writes that supersede some other write which is still stored.
    fn over_held(&self) -> BTreeSet<OpId> {
        let (mut over, mut of_held) = (BTreeSet::new(), BTreeSet::new());
        let mut least: BTreeMap<Actor, u64> = BTreeMap::new();
        let mut first_end = self.holds_initial.then_some(0);
        for dot in &self.seeds {
            let least = least.entry(dot.actor).or_insert(dot.counter);
            *least = dot.counter.min(*least);
        }
        for PossibleWrite { op, began, acknowledged, .. } in &self.writes {
            let covers = least.iter().any(|(actor, least)| op.context.counter(*actor) >= *least)
                || op.follows.iter().any(|other| of_held.contains(other));
            let is_later = self.by_time && first_end.is_some_and(|end| end < (*began).max(1));
            let is_over = covers || is_later;
            if is_over {
                over.insert(op.op);
            }
            if is_over || self.held.contains(&op.op) {
                of_held.insert(op.op);
                for dot in op.dots() {
                    let least = least.entry(dot.actor).or_insert(dot.counter);
                    *least = dot.counter.min(*least);
                }
                let ends = first_end.into_iter().chain(*acknowledged);
                first_end = ends.min();
            }
        }
        over
    }
}
