//! Reconciliation (section 4.4): merges copies of a key and applies client writes. This is the only module
//! that drops versions, and only when another version supersedes them.
//!
//! The clock rules follow `riak_object:update/5` and `riak_object:merge/2`. A put whose context descends from
//! the local record overwrites it, and any other put adds a sibling. With dotted version vectors (Almeida et
//! al. 2014; `dotted_copies`), a put drops exactly the siblings its client saw. With one clock for all
//! siblings, a put with a stale context keeps them all. `version_clocks` has the textbooks' rule.

mod dotted_copies;
mod version_clocks;

use super::cell::{Row, Stamp};
use super::clock::{Actor, Relation, VectorClock};
use super::crdt;
use super::ids::OpId;
use super::policy::Versioning;
use super::value::Value;
use super::version::{Record, Version};
use crate::time::{SimDuration, SimTime};
use std::cmp::Ordering;
use std::rc::Rc;

/// A client's write, before the coordinator gives it a dot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClientWrite<'a> {
    pub origin: OpId,
    pub value: &'a Value,
    /// The clock that the client read. Empty for a blind write.
    pub context: &'a VectorClock,
    /// The writer's wall clock in microseconds.
    pub timestamp_us: i64,
    /// The time to live, counted from the time of the write.
    pub ttl: Option<SimDuration>,
}

/// Merges two copies of a key. A copy from a later term wins outright, because it contains every write
/// acknowledged before that term.
pub fn merge(versioning: Versioning, mine: &Record, theirs: &Record) -> Record {
    match mine.term.cmp(&theirs.term) {
        Ordering::Less => return theirs.clone(),
        Ordering::Greater => return mine.clone(),
        Ordering::Equal => {}
    }
    if let Some(merged) = crdt::merge(mine, theirs) {
        return with_history_of(mine, theirs, merged);
    }
    match versioning {
        Versioning::VectorClock => merge_by_clock(mine, theirs),
        Versioning::DottedVersionVector => {
            with_history_of(mine, theirs, dotted_copies::join(&[mine, theirs]))
        }
        Versioning::ClockPerVersion => {
            with_history_of(mine, theirs, version_clocks::join(mine, theirs))
        }
        Versioning::LastWriteWins => merge_by_timestamp(mine, theirs),
        Versioning::LastArrivalWins => theirs.clone(),
    }
}

/// Merges the answers to a read, independent of their order. Returns `None` if there are none.
///
/// Dominated copies are removed first (`riak_object:reconcile/2`, `remove_dominated`). With truncated clocks
/// or reused dots, merging two of them could look as new as their descendant.
pub fn of_answers<'a>(
    versioning: Versioning,
    copies: impl IntoIterator<Item = &'a Rc<Record>>,
) -> Option<Rc<Record>> {
    let mut copies: Vec<&Rc<Record>> = copies.into_iter().collect();
    // Anything found only in an older term was never acknowledged.
    let last = copies.iter().map(|record| record.term).max();
    copies.retain(|record| Some(record.term) == last);
    if copies.iter().any(|record| record.crdt.is_some()) {
        return copies.into_iter().cloned().reduce(|sum, copy| absorb(versioning, &sum, &copy));
    }
    let has_heir =
        |record: &Record| copies.iter().any(|other| other.clock.dominates(&record.clock));
    let by_clocks = matches!(versioning, Versioning::VectorClock | Versioning::DottedVersionVector);
    let mut newest: Vec<&Rc<Record>> =
        copies.iter().copied().filter(|record| !by_clocks || !has_heir(record)).collect();
    if versioning == Versioning::DottedVersionVector {
        newest.dedup_by(|second, first| first.is_remembered_as(second));
        let all: Vec<&Record> = newest.iter().map(|record| record.as_ref()).collect();
        return match newest.as_slice() {
            [] => None,
            [only] => Some(Rc::clone(only)),
            _ => Some(Rc::new(dotted_copies::join(&all))),
        };
    }
    let mut newest = newest.into_iter();
    let first = Rc::clone(newest.next()?);
    let whole = newest.fold(first, |sum, record| match sum.is_remembered_as(record) {
        true => sum,
        false => of_readers(versioning, &sum, record),
    });
    Some(match versioning {
        // These siblings are left over from an earlier policy.
        Versioning::LastWriteWins if whole.siblings.len() > 1 => {
            Rc::new(merge_by_timestamp(&whole, &whole))
        }
        Versioning::LastArrivalWins if whole.siblings.len() > 1 => Rc::new(one_version(&whole)),
        _ => whole,
    })
}

/// Merges two copies for a read. With last-arrival-wins, the order of replies is meaningless, so the later
/// timestamp wins (Riak uses `X-Riak-Last-Modified`).
pub fn of_readers(versioning: Versioning, mine: &Rc<Record>, theirs: &Rc<Record>) -> Rc<Record> {
    if versioning != Versioning::LastArrivalWins || mine.crdt.is_some() {
        return absorb(versioning, mine, theirs);
    }
    let age = |record: &Record| {
        let times =
            |version: &Rc<Version>| (version.timestamp_us, version.written_at, version.origin);
        record.siblings.iter().map(times).max()
    };
    Rc::clone(if age(theirs) > age(mine) { theirs } else { mine })
}

/// Merges an incoming copy into a stored one. Reuses the winner's allocation when it can, so that replicas
/// share memory.
pub fn absorb(versioning: Versioning, mine: &Rc<Record>, incoming: &Rc<Record>) -> Rc<Record> {
    match mine.term.cmp(&incoming.term) {
        Ordering::Less => return Rc::clone(incoming),
        Ordering::Greater => return Rc::clone(mine),
        Ordering::Equal => {}
    }
    if mine.crdt.is_some() || incoming.crdt.is_some() {
        let merged = merge(versioning, mine, incoming);
        let whole = [mine, incoming].into_iter().find(|one| one.same_as(&merged));
        return whole.map_or_else(|| Rc::new(merged), Rc::clone);
    }
    match versioning {
        Versioning::VectorClock | Versioning::DottedVersionVector
            if incoming.clock.dominates(&mine.clock) =>
        {
            Rc::clone(incoming)
        }
        Versioning::LastArrivalWins => Rc::clone(incoming),
        Versioning::VectorClock | Versioning::DottedVersionVector => {
            Rc::new(merge(versioning, mine, incoming))
        }
        Versioning::LastWriteWins | Versioning::ClockPerVersion => {
            let merged = merge(versioning, mine, incoming);
            let whole = [mine, incoming].into_iter().find(|one| one.as_ref() == &merged);
            whole.map_or_else(|| Rc::new(merged), Rc::clone)
        }
    }
}

/// Keeps only the sibling with the latest timestamp. If two nodes led at the same time, every replica keeps
/// the same write and readers never see siblings.
pub fn one_version(record: &Record) -> Record {
    let order = |version: &&Rc<Version>| (version.timestamp_us, version.origin);
    let last = record.siblings.iter().max_by_key(order);
    let siblings = last.cloned().into_iter().collect();
    Record { siblings, ..record.clone() }
}

/// Applies a client's write to the coordinator's copy and returns the record to store.
pub fn update(
    versioning: Versioning,
    local: Option<&Record>,
    write: &ClientWrite<'_>,
    actor: Actor,
    now: SimTime,
) -> Record {
    update_with_skew(versioning, local, write, actor, now, 0)
}

/// Works like [`update`] on a coordinator whose clock is `skew_us` microseconds ahead. The skew shifts when a value
/// with a time to live expires.
pub(crate) fn update_with_skew(
    versioning: Versioning,
    local: Option<&Record>,
    write: &ClientWrite<'_>,
    actor: Actor,
    now: SimTime,
    skew_us: i64,
) -> Record {
    match versioning {
        Versioning::LastWriteWins => {
            let (timestamp_us, origin) = (write.timestamp_us, write.origin);
            let stamp = Stamp { timestamp_us, written_at: now, origin };
            let row = Row::written(write.value, stamp);
            Record::of_row(match write.ttl {
                Some(ttl) => row.with_skewed_ttl(ttl, skew_us),
                None => row,
            })
        }
        Versioning::LastArrivalWins => Record::single(plain(write, now)),
        Versioning::ClockPerVersion => version_clocks::update(local, write, actor, now),
        Versioning::VectorClock | Versioning::DottedVersionVector => match actor {
            Actor::Client(_) => {
                let incoming = stamped(write, write.context, actor, now);
                match local {
                    None => incoming,
                    // The client reused a counter, so the write looks like a duplicate.
                    Some(local) if local.clock.descends(&incoming.clock) => local.clone(),
                    Some(local) => merge(versioning, local, &incoming),
                }
            }
            Actor::Node(..) | Actor::Named(_) => {
                update_by_clock(versioning, local, write, actor, now)
            }
        },
    }
}

/// Applies a leader's write to its copy. The write replaces the whole row, like DynamoDB's `PutItem`, so its
/// timestamp must be later than any in `local`.
///
/// Followers merge cell by cell and would keep the cells that the write doesn't name. A row deletion one
/// microsecond before the write removes those, as when Cassandra overwrites a collection.
pub(crate) fn replace_row(local: &Record, written: &Record) -> Record {
    let merged = merge(Versioning::LastWriteWins, local, written);
    let (mut row, new) = (merged.to_row(), written.to_row());
    if row.cells().keys().all(|name| new.cells().contains_key(name)) {
        return merged;
    }
    let stamp = new.newest();
    row.delete(Stamp { timestamp_us: stamp.timestamp_us.saturating_sub(1), ..stamp });
    Record { siblings: vec![Rc::new(Version::of_row(row))], ..merged }
}

/// Creates a version without a clock.
fn plain(write: &ClientWrite<'_>, now: SimTime) -> Version {
    Version {
        origin: write.origin,
        value: write.value.clone(),
        dot: None,
        context: VectorClock::new(),
        timestamp_us: write.timestamp_us,
        written_at: now,
        row: None,
    }
}

/// Creates a record with only this write, using the actor's next dot after `known`.
fn stamped(write: &ClientWrite<'_>, known: &VectorClock, actor: Actor, now: SimTime) -> Record {
    let mut clock = known.clone();
    let dot = clock.increment(actor, now);
    let version = Version { dot: Some(dot), context: known.clone(), ..plain(write, now) };
    Record { clock, siblings: vec![Rc::new(version)], ..Record::default() }
}

fn update_by_clock(
    versioning: Versioning,
    local: Option<&Record>,
    write: &ClientWrite<'_>,
    actor: Actor,
    now: SimTime,
) -> Record {
    let Some(local) = local.filter(|local| !write.context.descends(&local.clock)) else {
        return stamped(write, write.context, actor, now);
    };
    let mut clock = local.clock.clone();
    clock.merge(write.context);
    let dot = clock.increment(actor, now);
    let drops_seen = versioning == Versioning::DottedVersionVector;
    let seen = |version: &Version| {
        drops_seen && version.dot.is_some_and(|dot| write.context.contains(dot))
    };
    let mut siblings: Vec<_> =
        local.siblings.iter().filter(|version| !seen(version)).cloned().collect();
    let version = Version { dot: Some(dot), context: write.context.clone(), ..plain(write, now) };
    insert(&mut siblings, Rc::new(version));
    Record { clock, siblings, ..local.clone() }
}

/// Merges by vector clock, treating equal clocks as concurrent (`riak_object:syntactic_merge/2` only drops
/// strict ancestors). Copies merged in different orders can have equal clocks but different siblings, and
/// would otherwise never converge.
fn merge_by_clock(mine: &Record, theirs: &Record) -> Record {
    match mine.clock.relation(&theirs.clock) {
        Relation::After => mine.clone(),
        Relation::Before => theirs.clone(),
        Relation::Equal | Relation::Concurrent => {
            let mut merged = mine.clone();
            merged.clock.merge(&theirs.clock);
            for version in &theirs.siblings {
                insert(&mut merged.siblings, Rc::clone(version));
            }
            merged
        }
    }
}

/// Merges cell by cell, keeping the larger timestamp ([`super::cell`]).
fn merge_by_timestamp(mine: &Record, theirs: &Record) -> Record {
    let mut row = mine.to_row();
    row.merge(&theirs.to_row());
    with_history_of(mine, theirs, Record::of_row(row))
}

/// Returns `merged` with the leader's bookkeeping from `mine` and `theirs`, which have the same term. It keeps that term,
/// the applied writes of both, and the later log position.
fn with_history_of(mine: &Record, theirs: &Record, merged: Record) -> Record {
    let log_position = mine.log_position.max(theirs.log_position);
    Record { term: mine.term, taken: mine.taken_with(theirs), log_position, ..merged }
}

/// Inserts a version in write order, without duplicates. If two nodes coordinated the same request, the
/// smaller dot wins on every replica. Otherwise their Merkle trees would never match.
fn insert(siblings: &mut Vec<Rc<Version>>, version: Rc<Version>) {
    // Versions with the same dot and value are equal, regardless of the recorded writer.
    if let Some(at) = siblings.iter().position(|sibling| sibling.same_as(&version)) {
        if siblings[at].origin <= version.origin {
            return;
        }
        siblings.remove(at);
    }
    match siblings.binary_search_by_key(&version.origin, |sibling| sibling.origin) {
        Err(at) => siblings.insert(at, version),
        Ok(at) if version.dot < siblings[at].dot => siblings[at] = version,
        Ok(_) => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dynamo::ids::NodeId;
    use crate::dynamo::term::Term;
    use proptest::prelude::*;

    fn written(by: u16, operation: u32) -> Record {
        let write = ClientWrite {
            origin: OpId(operation),
            value: &Value::cart(["milk"]),
            context: &VectorClock::new(),
            timestamp_us: 0,
            ttl: None,
        };
        stamped(&write, write.context, Actor::Node(NodeId(by), 0), SimTime::ZERO)
    }

    #[test]
    fn replicas_converge_on_a_request_coordinated_twice() {
        let (one, other) = (written(0, 1), written(1, 1));
        let clocks = |mine: &Record, theirs: &Record| merge(Versioning::VectorClock, mine, theirs);
        let (here, there) = (clocks(&one, &other), clocks(&other, &one));
        assert_eq!(here.siblings, one.siblings);
        assert!(here.same_as(&there));
        assert!(!one.same_as(&other));
    }

    /// Generates writes of all value types, with frequent timestamp ties.
    fn last_writes() -> impl Strategy<Value = Rc<Record>> {
        let text = |of: u8| Rc::<str>::from(of.to_string());
        let value = prop_oneof![
            Just(Value::Tombstone),
            (0u8..3).prop_map(move |of| Value::Text(text(of))),
            (0u8..3).prop_map(move |of| Value::cart([text(of).as_ref()])),
            prop::collection::vec((0u8..3, 0u8..3), 1..3).prop_map(move |cells| {
                let cells = cells.into_iter().map(|(name, of)| (text(name), text(of)));
                Value::Row(Rc::new(cells.collect()))
            }),
        ];
        (value, 0u32..4, 0i64..3, 0u64..3).prop_map(|(value, op, timestamp_us, at)| {
            let (origin, context) = (OpId(op), &VectorClock::new());
            let write = ClientWrite { origin, value: &value, context, timestamp_us, ttl: None };
            let (versioning, actor) = (Versioning::LastWriteWins, Actor::Named(0));
            Rc::new(update(versioning, None, &write, actor, SimTime(at)))
        })
    }

    fn records() -> impl Strategy<Value = Rc<Record>> {
        (prop::collection::vec(last_writes(), 1..5), 0u32..3).prop_map(|(writes, number)| {
            let mut writes = writes.into_iter();
            let first = writes.next().unwrap_or_default();
            let whole =
                writes.fold(first, |sum, write| absorb(Versioning::LastWriteWins, &sum, &write));
            let term = Term { number, leader: NodeId(0) };
            Rc::new(Record { term, ..whole.as_ref().clone() })
        })
    }

    proptest! {
        /// Checks that merging is commutative, associative and idempotent, and that the latest term wins.
        #[test]
        fn last_write_wins_converges_in_any_order(a in records(), b in records(), c in records()) {
            let join = |mine: &Rc<Record>, theirs: &Rc<Record>| {
                absorb(Versioning::LastWriteWins, mine, theirs)
            };
            prop_assert_eq!(join(&a, &b), join(&b, &a));
            prop_assert_eq!(join(&a, &b).term, a.term.max(b.term));
            prop_assert!(a.term <= b.term || Rc::ptr_eq(&join(&a, &b), &a));
            prop_assert_eq!(join(&join(&a, &b), &c), join(&a, &join(&b, &c)));
            prop_assert!(Rc::ptr_eq(&join(&a, &a), &a));
            prop_assert!(join(&a, &b).same_as(&join(&b, &a)));
            prop_assert_eq!(merge(Versioning::LastWriteWins, &a, &b), (*join(&a, &b)).clone());
        }
    }

    #[test]
    fn last_arrival_wins_uses_timestamps_for_reads() {
        let at = |origin, timestamp_us| {
            let (value, context) = (Value::cart(["milk"]), VectorClock::new());
            let write = ClientWrite {
                origin: OpId(origin),
                value: &value,
                context: &context,
                timestamp_us,
                ttl: None,
            };
            let (versioning, actor) = (Versioning::LastArrivalWins, Actor::Named(0));
            Rc::new(update(versioning, None, &write, actor, SimTime::ZERO))
        };
        let read = |mine, theirs| of_readers(Versioning::LastArrivalWins, mine, theirs);
        let (early, late) = (at(1, 1), at(2, 2));
        assert!(Rc::ptr_eq(&read(&early, &late), &late) && Rc::ptr_eq(&read(&late, &early), &late));
        assert!(Rc::ptr_eq(&absorb(Versioning::LastArrivalWins, &late, &early), &early));
        let same = at(1, 1);
        assert!(
            Rc::ptr_eq(&read(&early, &same), &early),
            "one of two equal copies is kept as it is"
        );
        let both = Record {
            siblings: [&early.siblings[..], &late.siblings].concat(),
            ..Record::default()
        };
        assert_eq!(one_version(&both).siblings, late.siblings);
    }

    /// Regression test for a duplicate-message bug that the swarm tests found.
    #[test]
    fn a_request_coordinated_twice_does_not_supersede_itself() {
        let dots =
            |mine: &Record, theirs: &Record| merge(Versioning::DottedVersionVector, mine, theirs);
        let (one, other, third) = (written(0, 1), written(1, 1), written(2, 2));
        let here = dots(&dots(&one, &other), &third);
        let there = dots(&other, &one);
        for merged in [dots(&here, &there), dots(&there, &here)] {
            let origins: Vec<OpId> = merged.siblings.iter().map(|sibling| sibling.origin).collect();
            assert_eq!(origins, [OpId(1), OpId(1), OpId(2)]);
        }
    }
}
