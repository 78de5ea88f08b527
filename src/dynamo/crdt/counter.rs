//! A counter with one column for each actor: the PN-Counter of Shapiro et al., "A comprehensive study of
//! convergent and commutative replicated data types", 2011.
//!
//! Only its own actor changes a column, so of two copies of a column, one includes the other. A merge keeps
//! that one, and the total is the sum of the columns. Merging twice therefore never counts twice. Incrementing
//! twice does, because the counter can't tell a retry from a new increment.

use super::Writer;
use crate::checked::saturate;
use crate::dynamo::clock::{Actor, Dot, Entry, VectorClock};
use crate::dynamo::ids::OpId;
use crate::dynamo::version::TAKEN_MAX;
use crate::time::SimTime;
use std::collections::BTreeMap;
use std::rc::Rc;

/// How a database stores and merges a counter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum CounterRule {
    /// A column counts increments and decrements separately. A merge takes the maximum of each (`riak_dt_pncounter`).
    Maximum,
    /// A column is a subtotal with a version, and the higher version wins (Cassandra's `CounterContext`).
    HigherVersion,
    /// A leader adds to one number, and its copy replaces all older ones (DynamoDB). The per-actor subtotals only record
    /// which leader added what.
    Leader,
}

/// One actor's share of a counter. The derived `Ord` ranks the newer of two copies of a column higher.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Column {
    /// The column's version in Cassandra: the node's clock at its last increment, or the previous version plus one if
    /// that's higher (`CounterMutation.updateWithCurrentValue`). Zero in other systems.
    pub clock_us: i64,
    /// The number of increments in this column, which the page shows. It orders the column's copies as `clock_us` does,
    /// unless a node was restored from a backup.
    pub version: u64,
    pub up: u64,
    pub down: u64,
}

impl Column {
    pub fn subtotal(self) -> i64 {
        saturate(i128::from(self.up) - i128::from(self.down))
    }
}

/// One of the most recent increments in a column.
#[derive(Clone, Copy, Debug)]
struct Increment {
    write: OpId,
    /// How many increments the whole counter had before this one. With a leader, that's this increment's position in the
    /// log.
    position: u64,
    before: Column,
}

#[derive(Clone, Debug)]
pub(crate) struct Counter {
    rule: CounterRule,
    columns: BTreeMap<Actor, Column>,
    /// The latest increments of each column, oldest first. They serve as a leader's log, and let the checkers tell apart
    /// two increments with the same version. Empty under Riak's rule, because its merge can mix two histories of a column.
    recent: BTreeMap<Actor, Rc<[Increment]>>,
}

/// Compares only what a real replica stores.
impl PartialEq for Counter {
    fn eq(&self, other: &Self) -> bool {
        self.rule == other.rule && self.columns == other.columns
    }
}

impl Eq for Counter {}

impl Counter {
    pub const fn new(rule: CounterRule) -> Self {
        Self { rule, columns: BTreeMap::new(), recent: BTreeMap::new() }
    }

    /// Adds `by` to the writer's own column, and returns that column's new version.
    pub fn increment(&mut self, Writer { actor, write, clock_us }: Writer, by: i64) -> Dot {
        if self.rule != CounterRule::Maximum {
            let position = self.columns.values().map(|column| column.version).sum();
            let new = Increment { write, position, before: self.column(actor) };
            let old = self.recent(actor);
            let kept = &old[old.len().saturating_sub(TAKEN_MAX - 1)..];
            let recent = kept.iter().copied().chain([new]).collect();
            self.recent.insert(actor, recent);
        }
        let column = self.columns.entry(actor).or_default();
        let total = if by < 0 { &mut column.down } else { &mut column.up };
        *total = total.saturating_add(by.unsigned_abs());
        column.version += 1;
        if self.rule == CounterRule::HigherVersion {
            column.clock_us = clock_us.max(column.clock_us.saturating_add(1));
        }
        Dot { actor, counter: column.version }
    }

    fn recent(&self, actor: Actor) -> &[Increment] {
        self.recent.get(&actor).map_or(&[], |recent| recent)
    }

    /// Returns true if the total includes the increment made by the request `write`. `dot` is the version that it created.
    pub fn includes(&self, dot: Dot, write: OpId) -> bool {
        let Some(later) = self.column(dot.actor).version.checked_sub(dot.counter) else {
            return false;
        };
        self.recent(dot.actor).iter().nth_back(saturate(later)).is_none_or(|it| it.write == write)
    }

    /// Returns the counter as it was just after `write`, without the leader's later increments. Returns `None` if this copy
    /// records no such increments.
    pub fn rewound_to(&self, write: OpId) -> Option<Self> {
        let own = self.recent.values().flat_map(|all| all.iter()).find(|it| it.write == write)?;
        let mut earlier = self.clone();
        for (actor, recent) in &self.recent {
            if let Some(first) = recent.iter().position(|it| it.position > own.position) {
                earlier.columns.insert(*actor, recent[first].before);
                earlier.recent.insert(*actor, recent[..first].into());
            }
        }
        earlier.columns.retain(|_, column| column.version > 0);
        (earlier != *self).then_some(earlier)
    }

    /// Estimates the counter's memory use, in entries. It counts one per column, plus the longest list of recent
    /// increments. The other lists don't count, because a copy shares them with its original.
    pub fn size(&self) -> usize {
        self.columns.len() + self.recent.values().map(|it| it.len()).max().unwrap_or(0)
    }

    /// Merges two copies of a counter, keeping the newer version of each column. Every `CounterRule` gives the same result,
    /// unless an actor has forgotten its column, as after a restore from a backup.
    #[must_use]
    pub fn merged(&self, other: &Self) -> Self {
        let mut merged = Self { rule: self.rule.max(other.rule), ..self.clone() };
        for (actor, theirs) in other.columns() {
            let mine = merged.columns.entry(actor).or_default();
            if theirs > *mine {
                merged.recent.extend(other.recent.get(&actor).map(|it| (actor, Rc::clone(it))));
            }
            *mine = match merged.rule {
                CounterRule::Maximum => Column {
                    clock_us: 0,
                    version: mine.version.max(theirs.version),
                    up: mine.up.max(theirs.up),
                    down: mine.down.max(theirs.down),
                },
                CounterRule::HigherVersion | CounterRule::Leader => theirs.max(*mine),
            };
        }
        merged
    }

    pub fn total(&self) -> i64 {
        self.columns.values().map(|column| column.subtotal()).fold(0, i64::saturating_add)
    }

    pub const fn rule(&self) -> CounterRule {
        self.rule
    }

    /// Returns the actor's column. The column is all zeros if this copy has nothing from the actor.
    pub fn column(&self, actor: Actor) -> Column {
        self.columns.get(&actor).copied().unwrap_or_default()
    }

    pub fn columns(&self) -> impl Iterator<Item = (Actor, Column)> {
        self.columns.iter().map(|(actor, column)| (*actor, *column))
    }

    #[must_use]
    pub fn only(&self, actor: Actor) -> Self {
        let mut only = self.clone();
        only.columns.retain(|other, _| *other == actor);
        only.recent.retain(|other, _| *other == actor);
        only
    }

    pub fn versions(&self) -> VectorClock {
        let entry = |(actor, column): (Actor, Column)| Entry {
            actor,
            counter: column.version,
            stamp: SimTime::ZERO,
        };
        VectorClock::from_entries(self.columns().map(entry))
    }
}
