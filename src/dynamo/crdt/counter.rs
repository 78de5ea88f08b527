//! A counter with one column for each actor: the PN-Counter of Shapiro et al., "A comprehensive study of
//! convergent and commutative replicated data types", 2011.
//!
//! Only its own actor changes a column, so of two copies of a column, one includes the other. A merge keeps
//! that one, and the total is the sum of the columns. Merging twice therefore never counts twice. Incrementing
//! twice does, because the counter can't tell a retry from a new increment.

use crate::checked::saturate;
use crate::dynamo::clock::{Actor, Dot, Entry, VectorClock};
use crate::time::SimTime;
use std::collections::BTreeMap;

/// How a system keeps a counter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum CounterRule {
    /// A column has a total up and a total down, each merged by maximum (`riak_dt_pncounter`).
    Maximum,
    /// A column is a subtotal with a version, and the higher version wins (Cassandra's `CounterContext`).
    HigherVersion,
    /// A leader adds to one number, and its copy replaces all older ones (DynamoDB). The columns only
    /// record which leader added what.
    Leader,
}

/// What one actor has counted. The derived order compares versions first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Column {
    /// The number of increments.
    pub version: u64,
    pub up: u64,
    pub down: u64,
}

impl Column {
    pub fn subtotal(self) -> i64 {
        saturate(i128::from(self.up) - i128::from(self.down))
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Counter {
    rule: CounterRule,
    columns: BTreeMap<Actor, Column>,
}

impl Counter {
    pub const fn new(rule: CounterRule) -> Self {
        Self { rule, columns: BTreeMap::new() }
    }

    /// Adds to the actor's own column, and returns that column's new version.
    pub fn increment(&mut self, actor: Actor, by: i64) -> Dot {
        let column = self.columns.entry(actor).or_default();
        let total = if by < 0 { &mut column.down } else { &mut column.up };
        *total = total.saturating_add(by.unsigned_abs());
        column.version += 1;
        Dot { actor, counter: column.version }
    }

    /// Keeps the newer copy of each column. The rules differ only if an actor has forgotten its column,
    /// as after a restore from a backup.
    #[must_use]
    pub fn merged(&self, other: &Self) -> Self {
        let mut merged = Self { rule: self.rule.max(other.rule), columns: self.columns.clone() };
        for (actor, theirs) in other.columns() {
            let mine = merged.columns.entry(actor).or_default();
            *mine = match merged.rule {
                CounterRule::Maximum => Column {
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

    /// Returns zeros if this copy has nothing from the actor.
    pub fn column(&self, actor: Actor) -> Column {
        self.columns.get(&actor).copied().unwrap_or_default()
    }

    pub fn columns(&self) -> impl Iterator<Item = (Actor, Column)> {
        self.columns.iter().map(|(actor, column)| (*actor, *column))
    }

    #[must_use]
    pub fn only(&self, actor: Actor) -> Self {
        Self { rule: self.rule, columns: BTreeMap::from([(actor, self.column(actor))]) }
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
