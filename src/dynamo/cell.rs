//! Last write wins, cell by cell, as in Cassandra (`Cells.resolveRegular`, `Row.merge`).
//!
//! Replicas that receive writes in different orders must converge without coordination or a shared clock.
//! Every cell carries a timestamp from the client or the coordinator, and the larger one wins in stores,
//! reads and repairs. Tie-breaking must not depend on arrival order either, or replicas would disagree
//! forever.
//!
//! This has two surprising consequences. The *latest timestamp* wins, not the latest write, so an
//! acknowledged write from a node with a slow clock can vanish. And each cell is resolved separately, so two
//! writers with equal timestamps can leave a row that neither of them wrote.
//!
//! A text or a cart is a row with one unnamed cell, and a delete is a row deletion. Riak breaks ties the
//! opposite way.

mod lapsed;

use super::ids::OpId;
use super::value::Value;
use crate::time::{SimDuration, SimTime};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::rc::Rc;

/// The content of a cell. The derived order breaks timestamp ties: a tombstone beats an expiring value, which
/// beats a plain one (CASSANDRA-14592). Then the later expiry wins, then the larger value.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Content {
    Live(Value),
    /// A value with a time to live, which turns into a tombstone.
    Expiring {
        /// The time at which the value expires (Cassandra's `localDeletionTime`).
        expires_at: SimTime,
        value: Value,
    },
    Tombstone,
}

/// One cell of a row. The larger cell wins, and the derived order matches Cassandra's: timestamp, then
/// [`Content`], then write time (a tombstone's `localDeletionTime`). The operation id comes last. Real stores
/// don't have it, but it makes replicas agree on the writer when everything else is equal.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Cell {
    /// The timestamp in microseconds. The writer can choose any value.
    pub timestamp_us: i64,
    pub content: Content,
    /// The start of the grace period, if the cell is a tombstone.
    pub written_at: SimTime,
    /// The operation that wrote the cell.
    pub origin: OpId,
}

impl Cell {
    /// Keeps the winner of `self` and `other`. Commutative, associative and idempotent.
    pub fn merge(&mut self, other: Self) {
        if other > *self {
            *self = other;
        }
    }

    /// Compares only what a real replica stores: timestamp and content.
    pub fn same_as(&self, other: &Self) -> bool {
        self.timestamp_us == other.timestamp_us && self.content == other.content
    }

    pub fn stamp(&self) -> Stamp {
        let Self { timestamp_us, written_at, origin, .. } = *self;
        Stamp { timestamp_us, written_at, origin }
    }

    pub fn expires_at(&self) -> Option<SimTime> {
        match &self.content {
            Content::Expiring { expires_at, .. } => Some(*expires_at),
            Content::Live(_) | Content::Tombstone => None,
        }
    }

    /// Returns true if the cell was deleted or expired more than `grace` ago. Once it's purged, a replica
    /// that missed the deletion can resurrect the old value.
    pub fn is_purgeable_at(&self, now: SimTime, grace: SimDuration) -> bool {
        match &self.content {
            Content::Live(_) => false,
            Content::Expiring { expires_at, .. } => *expires_at + grace < now,
            Content::Tombstone => self.written_at + grace < now,
        }
    }
}

/// The metadata of one write. The derived order decides between two row deletions: the larger timestamp wins,
/// then the later deletion.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Stamp {
    /// The writer's time in microseconds (`markedForDeleteAt` of a deletion).
    pub timestamp_us: i64,
    /// The time of the write (`localDeletionTime` of a deletion).
    pub written_at: SimTime,
    pub origin: OpId,
}

/// Named cells and an optional row deletion, which shadows cells with equal or smaller timestamps.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Row {
    deletion: Option<Stamp>,
    cells: BTreeMap<Rc<str>, Cell>,
    /// What the expired cells held. Cassandra keeps an expired value on disk until compaction, so a read whose
    /// coordinator has a slower clock still finds it.
    lapsed: BTreeMap<Rc<str>, Content>,
}

/// The name of a plain value's only cell.
const UNNAMED: &str = "";

impl Row {
    /// Creates a row from a single write.
    pub(crate) fn written(value: &Value, stamp: Stamp) -> Self {
        let mut row = Self::default();
        let cell = |value: Value| Cell {
            timestamp_us: stamp.timestamp_us,
            content: Content::Live(value),
            written_at: stamp.written_at,
            origin: stamp.origin,
        };
        match value {
            Value::Tombstone => row.deletion = Some(stamp),
            Value::Text(_) | Value::Cart(_) => {
                row.cells.insert(Rc::from(UNNAMED), cell(value.clone()));
            }
            Value::Row(texts) => {
                for (name, text) in texts.iter() {
                    row.cells.insert(Rc::clone(name), cell(Value::Text(Rc::clone(text))));
                }
            }
        }
        row
    }

    /// Makes each value expire `ttl` after the time it was written. A value's timestamp plays no part in this: it only
    /// orders writes.
    /// The coordinator's clock is `skew_us` microseconds ahead. An expiry
    /// time before zero becomes zero.
    #[must_use]
    pub(crate) fn with_skewed_ttl(mut self, ttl: SimDuration, skew_us: i64) -> Self {
        for cell in self.cells.values_mut() {
            let expires_at =
                SimTime((cell.written_at + ttl).as_us().saturating_add_signed(skew_us));
            if let Content::Live(value) = &cell.content {
                cell.content = Content::Expiring { expires_at, value: value.clone() };
            }
        }
        self
    }

    /// Returns the time when the next value expires.
    pub fn expires_at(&self) -> Option<SimTime> {
        self.cells.values().filter_map(Cell::expires_at).min()
    }

    /// Turns expired values into tombstones and returns the affected writes. A tombstone keeps its value's
    /// timestamp and write time, so all replicas create the same one no matter when they do it
    /// (`localDeletionTime - ttl` in Cassandra's `AbstractCell.purge`).
    pub fn expire(&mut self, wall_clock: SimTime) -> BTreeSet<OpId> {
        let mut writes = BTreeSet::new();
        for (name, cell) in &mut self.cells {
            if cell.expires_at().is_some_and(|at| at <= wall_clock) {
                let content = std::mem::replace(&mut cell.content, Content::Tombstone);
                self.lapsed.insert(Rc::clone(name), content);
                writes.insert(cell.origin);
            }
        }
        writes
    }

    #[cfg(test)]
    pub(crate) fn write(&mut self, name: &Rc<str>, cell: Cell) {
        self.write_lapsed(name, cell, None);
    }

    /// Writes one cell, unless it loses to an existing cell or the row deletion. `lapsed` is the content that the cell held before it
    /// expired.
    fn write_lapsed(&mut self, name: &Rc<str>, cell: Cell, lapsed: Option<&Content>) {
        if self.deletion.is_some_and(|deletion| cell.timestamp_us <= deletion.timestamp_us) {
            return;
        }
        if lapsed.is_some() || self.lapsed.contains_key(name) {
            return self.write_as_on_disk(name, cell, lapsed);
        }
        match self.cells.get_mut(name) {
            Some(kept) => kept.merge(cell),
            None => {
                self.cells.insert(Rc::clone(name), cell);
            }
        }
    }

    /// Deletes the row as of a timestamp. Cells with larger timestamps survive.
    pub(crate) fn delete(&mut self, deletion: Stamp) {
        let kept = self.deletion.map_or(deletion, |kept| kept.max(deletion));
        self.deletion = Some(kept);
        self.cells.retain(|_, cell| cell.timestamp_us > kept.timestamp_us);
        self.drop_unused_lapsed();
    }

    /// Merges `other` into this row. Commutative, associative and idempotent.
    pub fn merge(&mut self, other: &Self) {
        if let Some(deletion) = other.deletion {
            self.delete(deletion);
        }
        for (name, cell) in other.cells.iter() {
            self.write_lapsed(name, cell.clone(), other.lapsed.get(name));
        }
    }

    /// Compares what a digest covers: each cell's name, value and timestamp, and the deletion's timestamp
    /// (`AbstractCell.digest`, `DeletionTime.digest`). Writer and write time are ignored, so a retry with the
    /// original timestamp writes the same cell through any coordinator.
    pub fn same_as(&self, other: &Self) -> bool {
        let is_same = |((name, cell), (other_name, other)): ((_, &Cell), (_, &Cell))| {
            name == other_name && cell.same_as(other)
        };
        self.deleted_us() == other.deleted_us()
            && self.cells.len() == other.cells.len()
            && self.cells.iter().zip(other.cells.iter()).all(is_same)
    }

    /// Returns true if this row keeps part of `other`: one of its cells, or its row deletion if that is still in effect.
    pub fn holds_of(&self, other: &Self) -> bool {
        let is_here = |(name, cell): (&Rc<str>, &Cell)| {
            self.cells.get(name).is_some_and(|kept| kept.same_as(cell))
        };
        let is_deleted = self
            .deletion_in_force()
            .is_some_and(|deletion| other.deleted_us() == Some(deletion.timestamp_us));
        is_deleted || other.cells.iter().any(is_here)
    }

    /// Returns the row deletion, unless the row has newer cells. Such a row doesn't count as deleted,
    /// although the deletion still shadows older cells.
    fn deletion_in_force(&self) -> Option<Stamp> {
        self.deletion.filter(|_| self.cells.is_empty())
    }

    fn deleted_us(&self) -> Option<i64> {
        self.deletion.map(|deletion| deletion.timestamp_us)
    }

    pub(crate) fn deletion(&self) -> Option<Stamp> {
        self.deletion
    }

    /// Returns all cells, including tombstones.
    pub(crate) fn cells(&self) -> &BTreeMap<Rc<str>, Cell> {
        &self.cells
    }

    /// Returns true if the row holds nothing, not even a tombstone.
    pub fn is_empty(&self) -> bool {
        self.deletion.is_none() && self.cells.is_empty()
    }

    /// Keeps only the named cells and the row deletion.
    pub fn keep_only(&mut self, names: &[Rc<str>]) {
        self.cells.retain(|name, _| names.contains(name));
        self.drop_unused_lapsed();
    }

    /// Drops tombstones whose grace period has passed.
    pub fn purge(&mut self, now: SimTime, grace: SimDuration) {
        self.deletion = self.deletion.filter(|deletion| deletion.written_at + grace >= now);
        self.cells.retain(|_, cell| !cell.is_purgeable_at(now, grace));
        self.drop_unused_lapsed();
    }

    /// Returns what a reader sees: a plain value if only the unnamed cell is live, a tombstone if everything
    /// is deleted, and otherwise the live cells as text.
    pub fn value(&self) -> Value {
        let mut texts = BTreeMap::new();
        let mut plain = None;
        for (name, cell) in self.cells.iter() {
            let (Content::Live(value) | Content::Expiring { value, .. }) = &cell.content else {
                continue;
            };
            if name.is_empty() {
                plain = Some(value);
            }
            let text = match value {
                Value::Text(text) => Rc::clone(text),
                other => Rc::from(other.to_string()),
            };
            texts.insert(Rc::clone(name), text);
        }
        match (plain, texts.len()) {
            (_, 0) if !self.is_empty() => Value::Tombstone,
            (Some(value), 1) => value.clone(),
            _ => Value::Row(Rc::new(texts)),
        }
    }

    /// Returns the stamp of the newest surviving write, which identifies the row.
    pub(crate) fn newest(&self) -> Stamp {
        self.stamps().max().unwrap_or_default()
    }

    /// Returns one stamp per cell, plus the deletion's.
    pub(crate) fn stamps(&self) -> impl Iterator<Item = Stamp> + '_ {
        self.cells.values().map(Cell::stamp).chain(self.deletion)
    }

    /// Returns the surviving writes: each operation whose change is still at least partly in effect.
    pub fn standing(&self) -> Vec<OpId> {
        let cells = self.cells.values().map(Cell::stamp);
        let stamps = cells.chain(self.deletion_in_force());
        let writers: BTreeSet<OpId> = stamps.map(|stamp| stamp.origin).collect();
        writers.into_iter().collect()
    }

    /// Returns the distinct operations that wrote the cells and the deletion.
    pub fn writers(&self) -> Vec<OpId> {
        let writers: BTreeSet<OpId> = self.stamps().map(|stamp| stamp.origin).collect();
        writers.into_iter().collect()
    }
}

impl fmt::Display for Row {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(Stamp { timestamp_us, written_at, origin }) = self.deletion {
            write!(formatter, " {origin}:deleted@{timestamp_us}/{}", written_at.as_us())?;
        }
        for (name, cell) in self.cells.iter() {
            let Cell { timestamp_us, content, written_at, origin } = cell;
            write!(formatter, " {origin}:{name}=")?;
            match content {
                Content::Live(value) => value.fmt(formatter)?,
                Content::Expiring { expires_at, value } => {
                    write!(formatter, "{value} until {}", expires_at.as_us())?;
                }
                Content::Tombstone => formatter.write_str("deleted")?,
            }
            write!(formatter, "@{timestamp_us}/{}", written_at.as_us())?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests;
