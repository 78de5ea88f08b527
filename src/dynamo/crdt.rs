//! Data types that merge themselves: an add-wins set and a counter (Shapiro et al., "Conflict-free replicated
//! data types", 2011). Their merge is commutative, associative and idempotent, so copies can meet in any order
//! and any number of times. Hints, read repair and anti-entropy carry them like any other copy.
//!
//! `set` and `counter` know nothing about the cluster. This module puts them into a [`Record`].

pub(crate) mod counter;
pub(crate) mod set;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use super::clock::{Actor, Dot, VectorClock};
use super::ids::OpId;
use super::value::Value;
use super::version::{Record, Version};
use crate::time::SimTime;
use counter::{Counter, CounterRule};
use set::AddWinsSet;
use std::fmt;
use std::rc::Rc;

/// A client's change to a set or a counter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Update {
    Add(Rc<str>),
    /// Removes the adds of this item that the client has seen.
    Remove(Rc<str>),
    /// Adds an amount, which may be negative.
    Increment(i64),
}

impl Update {
    pub(crate) const fn data_type(&self) -> DataType {
        match self {
            Self::Add(_) | Self::Remove(_) => DataType::Set,
            Self::Increment(_) => DataType::Counter,
        }
    }

    pub(crate) const fn item(&self) -> Option<&Rc<str>> {
        match self {
            Self::Add(item) | Self::Remove(item) => Some(item),
            Self::Increment(_) => None,
        }
    }

    pub(crate) const fn amount(&self) -> i64 {
        if let Self::Increment(by) = self { *by } else { 0 }
    }

    /// Returns the text that is shown for the update in place of a put's value, such as "+eggs" or "−2".
    pub(crate) fn label(&self) -> Value {
        Value::Text(Rc::from(match self {
            Self::Add(item) => format!("+{item}"),
            Self::Remove(item) => format!("−{item}"),
            Self::Increment(by @ 0..) => format!("+{by}"),
            Self::Increment(by) => format!("−{}", by.unsigned_abs()),
        }))
    }
}

impl fmt::Display for Update {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Add(item) => write!(formatter, "add {item:?}"),
            Self::Remove(item) => write!(formatter, "remove {item:?}"),
            Self::Increment(by) => write!(formatter, "increment {by}"),
        }
    }
}

/// The type of a key's value. The key's first write fixes it for good.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum DataType {
    /// An ordinary value, which a put writes as a whole. It's neither a set nor a counter.
    #[default]
    Plain,
    Set,
    Counter,
}

/// Who applies an update, and when.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Writer {
    pub actor: Actor,
    /// The request's write ID.
    pub write: OpId,
    /// The node's wall clock, in microseconds.
    pub clock_us: i64,
}

/// One application of an update to a coordinator's copy. A retried update has several.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Applied {
    pub(crate) op: OpId,
    pub(crate) attempt: u8,
    pub(crate) effect: Effect,
    /// The coordinator's whole copy after the update.
    pub(crate) after: Rc<Record>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Effect {
    /// The dot that the update created: an add's tag, or the new version of an incremented column.
    Made(Dot),
    /// The effect of removing an item: drops those tags of the item that this clock covers.
    Removed(Rc<str>, VectorClock),
}

impl Effect {
    pub(crate) const fn dot(&self) -> Option<Dot> {
        if let Self::Made(dot) = self { Some(*dot) } else { None }
    }

    /// Returns true for a remove whose context covers the tag.
    pub(crate) fn covers(&self, tag: Dot) -> bool {
        matches!(self, Self::Removed(_, seen) if seen.contains(tag))
    }
}

/// The state of a set or a counter. The `{:#}` format shows all of it, so only equal states give the same text. The trace
/// uses `{}`, which leaves out the wall-clock times of a counter's per-actor subtotals.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Crdt(State);

#[derive(Clone, Debug, PartialEq, Eq)]
enum State {
    Set(AddWinsSet),
    Counter(Counter),
}

impl Crdt {
    /// Applies an update to the copy `before`, and returns the new state and the update's effect. Returns `None` for a
    /// remove that has no context and finds no item.
    pub(crate) fn updated(
        before: Option<&Self>,
        (update, context): (&Update, &VectorClock),
        writer: Writer,
        rule: CounterRule,
    ) -> Option<(Self, Effect)> {
        let mut set = before.and_then(Self::set).cloned().unwrap_or_default();
        let effect = match update {
            Update::Add(item) => Effect::Made(set.add(item, writer.actor)),
            Update::Remove(item) => {
                let is_possible = !context.is_empty() || !set.tags(item).is_empty();
                let seen = if context.is_empty() { set.clock() } else { context }.clone();
                is_possible.then(|| set.remove(item, &seen))?;
                Effect::Removed(Rc::clone(item), seen)
            }
            Update::Increment(by) => {
                let counter = before.and_then(Self::counter).cloned();
                let mut counter = counter.unwrap_or_else(|| Counter::new(rule));
                let dot = counter.increment(writer, *by);
                return Some((Self(State::Counter(counter)), Effect::Made(dot)));
            }
        };
        Some((Self(State::Set(set)), effect))
    }

    pub(crate) const fn set(&self) -> Option<&AddWinsSet> {
        if let State::Set(set) = &self.0 { Some(set) } else { None }
    }

    pub(crate) const fn counter(&self) -> Option<&Counter> {
        if let State::Counter(counter) = &self.0 { Some(counter) } else { None }
    }

    /// Returns a copy of this counter that has only `actor`'s own subtotal (its column). Returns `None` for a set.
    pub(crate) fn column_of(&self, actor: Actor) -> Option<Self> {
        Some(Self(State::Counter(self.counter()?.only(actor))))
    }

    /// Returns a leader's counter as it was right after `write`. Returns `None` if no increments came later.
    pub(crate) fn rewound_to(&self, write: OpId) -> Option<Self> {
        Some(Self(State::Counter(self.counter()?.rewound_to(write)?)))
    }

    /// Merges two copies. Files and the page never mix types; if a library user does, the set wins.
    #[must_use]
    pub(crate) fn merged(&self, other: &Self) -> Self {
        Self(match (&self.0, &other.0) {
            (State::Set(mine), State::Set(theirs)) => State::Set(mine.merged(theirs)),
            (State::Counter(mine), State::Counter(theirs)) => State::Counter(mine.merged(theirs)),
            (set @ State::Set(_), _) | (_, set) => set.clone(),
        })
    }

    /// Returns true if merging `other` into this copy would change nothing.
    pub(crate) fn includes(&self, other: &Self) -> bool {
        self == other || self.merged(other) == *self
    }

    /// Returns true if this copy includes the update `run`, even if a later update has undone it.
    pub(crate) fn has_run(&self, run: &Applied) -> bool {
        match (&self.0, &run.effect) {
            (State::Set(set), Effect::Made(tag)) => set.clock().contains(*tag),
            (State::Set(set), Effect::Removed(item, seen)) => set.has_removed(item, seen),
            (State::Counter(counter), Effect::Made(dot)) => {
                counter.includes(*dot, run.op.with_attempt(run.attempt))
            }
            (State::Counter(_), Effect::Removed(..)) => false,
        }
    }

    /// Returns what a reader sees: the items in order, or the total.
    pub(crate) fn value(&self) -> Value {
        match &self.0 {
            State::Set(set) => Value::Cart(set.items().cloned().collect()),
            State::Counter(counter) => Value::Text(Rc::from(counter.total().to_string())),
        }
    }

    /// Counts the entries, as a measure of memory use.
    pub(crate) fn size(&self) -> usize {
        match &self.0 {
            State::Set(set) => set.items().count() + set.waiting().count(),
            State::Counter(counter) => counter.size(),
        }
    }

    /// Wraps the state in a record with one version, whose value is what readers see.
    pub(crate) fn into_record(self, origin: OpId, written_at: SimTime) -> Record {
        let clock = match &self.0 {
            State::Set(set) => set.clock().clone(),
            State::Counter(counter) => counter.versions(),
        };
        let (value, context) = (self.value(), VectorClock::new());
        let version =
            Version { origin, value, dot: None, context, timestamp_us: 0, written_at, row: None };
        let (siblings, crdt) = (vec![Rc::new(version)], Some(Rc::new(self)));
        Record { clock, siblings, crdt, ..Record::default() }
    }
}

impl fmt::Display for Crdt {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.0 {
            State::Set(set) => {
                write!(formatter, "set {}", set.clock())?;
                for item in set.items() {
                    write!(formatter, " {item:?}")?;
                    let mut tags = set.tags(item).iter();
                    tags.try_for_each(|tag| write!(formatter, "@{}:{}", tag.actor, tag.counter))?;
                }
                set.waiting().try_for_each(|(item, seen)| write!(formatter, " -{item:?}{seen}"))
            }
            State::Counter(counter) => {
                formatter.write_str("counter")?;
                counter.columns().try_for_each(|(actor, it)| {
                    write!(formatter, " {actor}:{}=+{}-{}", it.version, it.up, it.down)?;
                    if formatter.alternate() && counter.rule() == CounterRule::HigherVersion {
                        write!(formatter, "@{}", it.clock_us)?;
                    }
                    Ok(())
                })
            }
        }
    }
}

/// Merges two copies if either holds a set or a counter, and otherwise returns `None`. A copy can't be discarded for having
/// an older clock: a remove doesn't advance the clock, and Cassandra sends one column at a time.
pub(super) fn merge(mine: &Record, theirs: &Record) -> Option<Record> {
    let state = match (&mine.crdt, &theirs.crdt) {
        (None, None) => return None,
        (Some(mine), Some(theirs)) => mine.merged(theirs),
        (Some(only), None) | (None, Some(only)) => Crdt::clone(only),
    };
    let versions = mine.siblings.iter().chain(&theirs.siblings);
    let (written_at, origin) = versions.map(|it| (it.written_at, it.origin)).max()?;
    Some(state.into_record(origin, written_at))
}
