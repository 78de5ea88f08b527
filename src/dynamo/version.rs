//! Versions and records. A version is one written value and its causal context. A record is a replica's copy
//! of a key: its siblings under one clock, like a `riak_object`. With a single version, the record's clock is
//! the version clock from the paper.
//!
//! Last-write-wins has no clocks or siblings. A version is then a row whose cells can come from different
//! writes.

use super::cell::{Row, Stamp};
use super::clock::{Actor, Dot, Relation, VectorClock};
use super::crdt::Crdt;
use super::ids::{KeyId, OpId};
use super::policy::Versioning;
use super::term::Term;
use super::value::Value;
use crate::checked::narrow;
use crate::time::{SimDuration, SimTime};
use std::cmp::Ordering;
use std::collections::BTreeSet;
use std::fmt;
use std::rc::Rc;

/// One written value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Version {
    /// The operation that wrote this version, which also serves as its ID. A version that combines the cells of
    /// several writes uses the write with the highest timestamp.
    pub origin: OpId,
    pub value: Value,
    /// The clock entry of the write that created this version. `None` if the policy has no clocks.
    pub dot: Option<Dot>,
    /// The events that the writer had seen, which this version supersedes.
    pub context: VectorClock,
    /// The writer's wall clock, in microseconds.
    pub timestamp_us: i64,
    /// The start of the grace period, if the version is a tombstone.
    pub written_at: SimTime,
    /// The row's cells. Only set with last-write-wins.
    pub row: Option<Rc<Row>>,
}

impl Version {
    pub fn of_row(row: Row) -> Self {
        let Stamp { timestamp_us, written_at, origin } = row.newest();
        Self {
            origin,
            value: row.value(),
            dot: None,
            context: VectorClock::new(),
            timestamp_us,
            written_at,
            row: Some(Rc::new(row)),
        }
    }

    /// Returns the version as a row of cells. A version without cells, written under another policy, becomes a row with one
    /// writer.
    fn to_row(&self) -> Row {
        let Self { timestamp_us, written_at, origin, .. } = *self;
        let plain = || Row::written(&self.value, Stamp { timestamp_us, written_at, origin });
        self.row.as_deref().map_or_else(plain, Row::clone)
    }

    /// Returns the operations that contributed to this version.
    pub fn writers(&self) -> Vec<OpId> {
        self.row.as_ref().map_or_else(|| vec![self.origin], |row| row.writers())
    }

    /// Returns the surviving writes: each operation whose change is still at least partly in effect.
    pub fn standing(&self) -> Vec<OpId> {
        self.row.as_ref().map_or_else(|| vec![self.origin], |row| row.standing())
    }

    /// Returns true if this version is what remains of `written` after its values expire.
    pub fn is_left_of(&self, written: &Self) -> bool {
        let (Some(row), Some(whole)) = (&self.row, &written.row) else { return false };
        let mut whole = Row::clone(whole);
        !whole.expire(SimTime(u64::MAX)).is_empty()
            && (whole.deletion(), whole.cells()) == (row.deletion(), row.cells())
    }

    /// Returns true if any part of `written` is still in effect in this version.
    pub fn holds_of(&self, written: &Self) -> bool {
        match (&self.row, &written.row) {
            (Some(row), Some(other)) => row.holds_of(other),
            _ => self.same_as(written),
        }
    }

    /// Returns true if a real store would treat the versions as equal, regardless of their writers. Versions
    /// with clocks compare by dot and value, because a reused dot can have two values. Rows compare by cells,
    /// and plain values by value and timestamp.
    pub fn same_as(&self, other: &Self) -> bool {
        if self.dot != other.dot {
            return false;
        }
        match (&self.row, &other.row) {
            (Some(mine), Some(theirs)) => mine.same_as(theirs),
            (None, None) if self.dot.is_some() => self.value == other.value,
            (None, None) => self.timestamp_us == other.timestamp_us && self.value == other.value,
            _ => false,
        }
    }

    /// Returns true if this version's writer had seen `other`, but not vice versa. Both directions are checked because, if
    /// a dot was reused, each writer may seem to have seen the other's version. If the policy uses dots, no copy or reply
    /// contains both a version and one that supersedes it.
    pub fn supersedes(&self, other: &Self) -> bool {
        self.has_seen(other) && !other.has_seen(self)
    }

    /// Returns true if this version's context contains `other`'s dot.
    pub fn has_seen(&self, other: &Self) -> bool {
        other.dot.is_some_and(|dot| self.context.contains(dot))
    }

    /// Returns true if this version's clock dominates `other`'s although its writer never saw `other`. That happens
    /// when one actor wrote both, and its counter skipped past `other`'s number.
    pub(crate) fn skips(&self, other: &Self) -> bool {
        let actor = |version: &Self| version.dot.map(|dot| dot.actor);
        actor(self) == actor(other)
            && !self.has_seen(other)
            && self.clock().dominates(&other.clock())
    }

    /// Returns the causal order of two versions, or `None` without clocks. The stage, the log and
    /// expectations all use this. Without dots it compares clocks as the paper does, which can overstate what
    /// a writer saw.
    pub fn relation(&self, other: &Self, versioning: Versioning) -> Option<Relation> {
        let (Some(mine), Some(theirs)) = (self.dot, other.dot) else { return None };
        Some(match versioning {
            Versioning::LastWriteWins | Versioning::LastArrivalWins => return None,
            Versioning::VectorClock | Versioning::ClockPerVersion => {
                self.clock().relation(&other.clock())
            }
            Versioning::DottedVersionVector if mine == theirs && self.same_as(other) => {
                Relation::Equal
            }
            Versioning::DottedVersionVector if self.supersedes(other) => Relation::After,
            Versioning::DottedVersionVector if other.supersedes(self) => Relation::Before,
            Versioning::DottedVersionVector => Relation::Concurrent,
        })
    }

    /// Returns the writer's context.
    pub fn past(&self) -> &VectorClock {
        &self.context
    }

    /// Returns true if the dot directly follows the context, so that a plain vector clock describes the
    /// version exactly. Otherwise the dot must be shown separately, or the clock would include events that
    /// the writer never saw.
    pub fn is_contiguous(&self) -> bool {
        self.dot.is_none_or(|dot| dot.counter == self.context.counter(dot.actor) + 1)
    }

    /// Compares siblings by write order.
    pub fn cmp_place(&self, other: &Self) -> Ordering {
        let place = |version: &Self| (version.origin, version.dot);
        place(self).cmp(&place(other)).then_with(|| self.value.cmp(&other.value))
    }

    /// Returns the context plus the version's own dot.
    pub fn clock(&self) -> VectorClock {
        let mut clock = self.context.clone();
        if let Some(dot) = self.dot {
            clock.learn(dot, self.written_at);
        }
        clock
    }
}

/// Returns the smallest clock that covers all of these versions.
pub(crate) fn joined_clock<'a>(versions: impl IntoIterator<Item = &'a Rc<Version>>) -> VectorClock {
    let mut clock = VectorClock::new();
    versions.into_iter().for_each(|version| clock.merge(&version.clock()));
    clock
}

/// The number of recent writes that a leader tracks per key for deduplication. An older request is treated as
/// new, like a DynamoDB idempotency token after ten minutes.
pub(crate) const TAKEN_MAX: usize = 64;

/// A replica's copy of one key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Record {
    /// All events that the record has seen. Readers get this as their context.
    pub clock: VectorClock,
    /// The concurrent versions, in write order.
    pub siblings: Vec<Rc<Version>>,
    /// The term of the leader that wrote the record, if any.
    pub term: Term,
    /// The last `TAKEN_MAX` writes that leaders applied. Used to ignore duplicate requests, even across
    /// leaders (Ongaro 2014, section 6.3).
    pub taken: Option<Rc<Vec<OpId>>>,
    /// The position of the copy's newest write in a single leader's log, counted from 1. It's 0 without a single
    /// leader.
    pub log_position: u64,
    /// The CRDT state, if the key is a set or a counter. The record then has one sibling, which shows the CRDT's value.
    pub crdt: Option<Rc<Crdt>>,
}

impl Record {
    pub fn single(version: Version) -> Self {
        Self { clock: version.clock(), siblings: vec![Rc::new(version)], ..Self::default() }
    }

    /// Returns true if `op` is among the recently applied writes.
    pub fn has_taken(&self, op: OpId) -> bool {
        self.taken.as_ref().is_some_and(|taken| taken.contains(&op))
    }

    /// Returns the last write in this copy's list of applied writes. Only leaders add to that list.
    pub(crate) fn last_taken(&self) -> Option<OpId> {
        self.taken.as_ref()?.last().copied()
    }

    /// Returns the log position, key and ID of this copy's last write, if that write comes before `position` in the
    /// leader's log.
    pub(crate) fn logged_before(&self, key: KeyId, position: u64) -> Option<(u64, (KeyId, OpId))> {
        let write = self.last_taken().filter(|_| self.log_position < position)?;
        Some((self.log_position, (key, write)))
    }

    /// Counts the applied writes that are missing from `other`. Writes that have aged out of `other`'s list
    /// are assumed to be present. A version written without a leader counts as one write if `other` hasn't
    /// seen it.
    pub fn writes_beyond(&self, other: Option<&Self>) -> u32 {
        // A tombstone that the other side has purged isn't a missing write.
        if other.map_or(self.is_deleted(), |other| other.same_as(self)) {
            return 0;
        }
        let taken = |record: &Self| record.taken.clone().unwrap_or_default();
        let (mine, theirs) = (taken(self), other.map(taken).unwrap_or_default());
        let forgotten = match theirs.first().filter(|_| theirs.len() == TAKEN_MAX) {
            Some(oldest) if mine.iter().all(|op| op < oldest) => mine.len(),
            Some(oldest) => mine.iter().position(|op| op == oldest).unwrap_or(0),
            None => 0,
        };
        let beyond = mine[forgotten..].iter().filter(|op| !theirs.contains(op)).count();
        let knows = |other: &Self| other.taken.is_some() || other.clock.descends(&self.clock);
        let is_alone = mine.is_empty() && !other.is_some_and(knows);
        narrow(beyond.max(usize::from(is_alone)))
    }

    pub fn taken_count(&self) -> usize {
        self.taken.as_ref().map_or(0, |taken| taken.len())
    }

    /// Sets the list of writes that this record has applied. The list has the writes in `before`, then the record's own,
    /// then `ops`. Keeps only the last `TAKEN_MAX`.
    pub fn take_besides(&mut self, before: Option<&Self>, ops: impl IntoIterator<Item = OpId>) {
        let mut taken: Vec<OpId> = Vec::new();
        let known = before.into_iter().chain([&*self]);
        let known = known.flat_map(|record| record.taken.iter().flat_map(|taken| taken.iter()));
        for op in known.copied().chain(ops) {
            if !taken.contains(&op) {
                taken.push(op);
            }
        }
        taken.drain(..taken.len().saturating_sub(TAKEN_MAX));
        self.taken = (!taken.is_empty()).then(|| Rc::new(taken));
    }

    /// Drops the oldest clock entries beyond `limit` (section 4.4), from both the record and the new version's context.
    /// With dotted version vectors, it keeps the entries of the siblings' own writers. Otherwise no context could ever
    /// supersede those siblings.
    pub fn truncate_clock(&mut self, limit: u16, versioning: Versioning, written_by: OpId) {
        if versioning == Versioning::ClockPerVersion {
            return self.truncate_version(limit, written_by);
        }
        let spares = |actor: Actor| {
            let mut dots = self.siblings.iter().filter_map(|version| version.dot);
            versioning == Versioning::DottedVersionVector && dots.any(|dot| dot.actor == actor)
        };
        if self.clock.truncate_sparing(limit, spares) == 0 {
            return;
        }
        let written = self.siblings.iter_mut().find(|version| version.origin == written_by);
        if let Some(written) = written {
            let mut version = Version::clone(written);
            version.context.keep_actors(|actor| self.clock.counter(actor) > 0);
            *written = Rc::new(version);
        }
    }

    /// Drops the oldest entries from one version's own clock, and leaves its siblings' alone.
    fn truncate_version(&mut self, limit: u16, written_by: OpId) {
        for version in self.siblings.iter_mut().filter(|it| it.origin == written_by) {
            let mut clock = version.clock();
            clock.truncate_sparing(limit, |actor| version.dot.is_some_and(|it| it.actor == actor));
            Rc::make_mut(version).context.keep_actors(|actor| clock.counter(actor) > 0);
        }
        self.clock = joined_clock(&self.siblings);
    }

    /// Merges the lists of recently applied writes (`taken`) of two copies from the same term. The later copy's list
    /// already includes the earlier one's, apart from entries that aged out.
    pub fn taken_with(&self, other: &Self) -> Option<Rc<Vec<OpId>>> {
        let (Some(mine), Some(theirs)) = (&self.taken, &other.taken) else {
            return self.taken.clone().or_else(|| other.taken.clone());
        };
        let is_in = |last: Option<&OpId>, all: &[OpId]| last.is_some_and(|op| all.contains(op));
        if is_in(mine.last(), theirs) {
            return Some(Rc::clone(theirs));
        }
        if is_in(theirs.last(), mine) {
            return Some(Rc::clone(mine));
        }
        let mut both = self.clone();
        both.take_besides(Some(other), []);
        both.taken
    }

    pub fn of_row(row: Row) -> Self {
        Self::single(Version::of_row(row))
    }

    /// Merges all siblings into one row.
    pub fn to_row(&self) -> Row {
        let mut versions = self.siblings.iter().map(|version| version.to_row());
        let mut row = versions.next().unwrap_or_default();
        versions.for_each(|other| row.merge(&other));
        row
    }

    /// Returns a record with only the named cells and the row deletion, or `None` if it would be empty.
    pub fn of_cells(&self, names: &[Rc<str>]) -> Option<Rc<Self>> {
        let mut row = self.to_row();
        row.keep_only(names);
        (!row.is_empty()).then(|| Rc::new(Self { term: self.term, ..Self::of_row(row) }))
    }

    /// Returns the record without tombstones older than `grace`. Returns the same `Rc` if nothing changes,
    /// and `None` if nothing is left.
    pub fn purged(self: &Rc<Self>, now: SimTime, grace: SimDuration) -> Option<Rc<Self>> {
        let [version] = self.siblings.as_slice() else {
            let is_old = |version: &Rc<Version>| version.written_at + grace < now;
            let is_over = self.is_deleted() && self.siblings.iter().all(is_old);
            return (!is_over).then(|| Rc::clone(self));
        };
        let whole = version.to_row();
        let mut row = whole.clone();
        row.purge(now, grace);
        match (row == whole, row.is_empty()) {
            (true, _) => Some(Rc::clone(self)),
            (false, true) => None,
            (false, false) => Some(Rc::new(Self { term: self.term, ..Self::of_row(row) })),
        }
    }

    /// Returns the time when the next value expires.
    pub fn expires_at(&self) -> Option<SimTime> {
        let rows = self.siblings.iter().filter_map(|version| version.row.as_ref());
        rows.filter_map(|row| row.expires_at()).min()
    }

    /// Returns the record with expired values turned into tombstones, and the affected writes. Returns `None`
    /// if nothing has expired.
    pub fn expired(&self, wall_clock: SimTime) -> Option<(Self, BTreeSet<OpId>)> {
        self.expires_at().filter(|at| *at <= wall_clock)?;
        let mut row = self.to_row();
        let writes = row.expire(wall_clock);
        let (term, taken, log_position) = (self.term, self.taken.clone(), self.log_position);
        Some((Self { term, taken, log_position, ..Self::of_row(row) }, writes))
    }

    /// Returns the siblings' values, excluding tombstones.
    pub fn values(&self) -> impl Iterator<Item = &Value> {
        self.siblings.iter().filter_map(|version| version.value.living())
    }

    /// Returns true if all siblings are tombstones.
    pub fn is_deleted(&self) -> bool {
        self.siblings.iter().all(|version| version.value.is_tombstone())
    }

    pub fn has_tombstone(&self) -> bool {
        self.siblings.iter().any(|version| version.value.is_tombstone())
    }

    /// Returns true if both records have the same clock and versions. A request that was coordinated twice
    /// counts as two versions with different dots.
    pub fn same_as(&self, other: &Self) -> bool {
        let holds = |record: &Self, version: &Version| {
            record.siblings.iter().any(|sibling| sibling.same_as(version))
        };
        // Replicas usually share one copy.
        if std::ptr::eq(self, other) {
            return true;
        }
        // Clocks go first: they usually differ, and comparing them reads less memory.
        self.siblings.len() == other.siblings.len()
            && self.clock.descends(&other.clock)
            && other.clock.descends(&self.clock)
            && self.crdt == other.crdt
            && self.siblings.iter().all(|version| holds(other, version))
            && other.siblings.iter().all(|version| holds(self, version))
    }

    /// Returns true if the records are equal by `same_as`, and the same requests wrote their versions.
    pub fn is_remembered_as(&self, other: &Self) -> bool {
        let writers = |record: &Self| {
            let all = record.siblings.iter().flat_map(|version| version.writers());
            all.collect::<Vec<OpId>>()
        };
        std::ptr::eq(self, other) || self.same_as(other) && writers(self) == writers(other)
    }
}

impl fmt::Display for Record {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(state) = &self.crdt {
            return state.fmt(formatter);
        }
        write!(formatter, "{}", self.clock)?;
        self.siblings.iter().try_for_each(|version| match &version.row {
            Some(row) => row.fmt(formatter),
            None => {
                let Version { origin, value, timestamp_us, .. } = version.as_ref();
                write!(formatter, " {origin}={value}@{timestamp_us}")
            }
        })
    }
}

/// Creates a test version without a clock, written at time zero.
#[cfg(test)]
pub(super) fn plain(origin: u32, value: Value) -> Version {
    let (context, written_at) = (VectorClock::new(), SimTime::ZERO);
    let origin = OpId(origin);
    Version { origin, value, dot: None, context, timestamp_us: 0, written_at, row: None }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dynamo::clock::Entry;
    use crate::dynamo::ids::NodeId;

    #[test]
    fn recent_writes_are_remembered_in_order() {
        let of = |ops: std::ops::Range<u32>| {
            let mut record = Record::default();
            ops.for_each(|op| {
                let before = record.clone();
                record = Record::default();
                record.take_besides(Some(&before), [OpId(op)]);
            });
            record
        };
        let (early, late) = (of(0..64), of(0..70));
        assert_eq!((early.taken_count(), late.taken_count()), (TAKEN_MAX, TAKEN_MAX));
        assert!(early.has_taken(OpId(0)) && !late.has_taken(OpId(5)) && late.has_taken(OpId(6)));
        assert_eq!(early.taken_with(&late), late.taken);
        assert_eq!(late.taken_with(&early), late.taken);
        assert_eq!(Record::default().taken_with(&late), late.taken);
        let other = of(100..102).taken_with(&of(0..1));
        let other: Vec<u32> =
            other.into_iter().flat_map(|taken| taken.to_vec()).map(|op| op.0).collect();
        assert_eq!(other, [0, 100, 101]);
    }

    #[test]
    fn a_versions_clock_includes_its_dot_and_context() {
        let actor = |node| Actor::Node(NodeId(node), 0);
        let entry = |node, counter| Entry { actor: actor(node), counter, stamp: SimTime::ZERO };
        let version = Version {
            dot: Some(Dot { actor: actor(2), counter: 3 }),
            context: VectorClock::from_entries(vec![entry(1, 7)]),
            ..plain(1, Value::Tombstone)
        };
        let expected = VectorClock::from_entries(vec![entry(1, 7), entry(2, 3)]);
        assert_eq!(version.clock(), expected);
        assert_eq!(Record::single(version).clock, expected);
    }

    #[test]
    fn siblings_are_purged_once_all_are_old_tombstones() {
        let at = |ms| SimTime::ZERO + SimDuration::from_ms(ms);
        let version = |origin, value, ms| Version { written_at: at(ms), ..plain(origin, value) };
        let both = |second: Version| {
            let first = version(1, Value::Tombstone, 1);
            let siblings = vec![Rc::new(first), Rc::new(second)];
            Rc::new(Record { siblings, ..Record::default() })
        };
        let grace = SimDuration::from_ms(10);
        let dead = both(version(2, Value::Tombstone, 5));
        for (ms, is_left) in [(11, true), (14, true), (15, true), (16, false)] {
            assert_eq!(dead.purged(at(ms), grace).is_some(), is_left, "after {ms} ms");
        }
        let living = both(version(2, Value::cart(["milk"]), 5));
        assert_eq!(living.purged(at(99), grace), Some(living.clone()));
    }
}
