//! Vector clocks (section 4.4) record which events a version has seen, so that two versions can be ordered or
//! recognized as concurrent. Without them a store has to rely on wall clocks, and clock skew can lose an
//! acknowledged write.
//!
//! As in `riak_core`'s `vclock.erl`, each entry also records when it was last incremented. That time doesn't
//! affect ordering. It only decides which entries truncation drops.

use super::ids::{ClientId, NodeId};
use crate::time::SimTime;
use std::fmt;
use std::sync::Arc;

/// The owner of a clock entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Actor {
    /// A coordinating node and its epoch. A node that has lost its history of a key starts a new epoch, so that it doesn't
    /// reuse counters.
    Node(NodeId, u16),
    /// A client that numbers its own writes.
    Client(ClientId),
    /// A name defined by a scenario, such as `seed`.
    Named(u16),
}

/// The id of one event: an actor and a sequence number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Dot {
    pub actor: Actor,
    /// The event's sequence number at its actor, starting at 1.
    pub counter: u64,
}

/// One actor's entry in a vector clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Entry {
    pub actor: Actor,
    /// The number of events seen from this actor, at least 1.
    pub counter: u64,
    /// The time of the last increment. Doesn't affect causal order.
    pub stamp: SimTime,
}

/// The causal order of two clocks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    /// The first is an ancestor of the second.
    Before,
    /// The first descends from the second.
    After,
    Equal,
    /// Each has an event that the other lacks.
    Concurrent,
}

/// A vector clock with one entry per actor, sorted by actor.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct VectorClock {
    /// The entries, or `None` for the empty clock. Clones share them, because a put clones its context clock four times but
    /// changes it only once. `Arc` lets callers send clocks to other threads.
    entries: Option<Arc<[Entry]>>,
}

impl VectorClock {
    pub const fn new() -> Self {
        Self { entries: None }
    }

    /// Builds a clock from entries. If an actor appears twice, the larger counter wins.
    pub fn from_entries(entries: impl IntoIterator<Item = Entry>) -> Self {
        let mut clock = Self::new();
        for entry in entries {
            clock.raise(entry);
        }
        clock
    }

    /// Returns the entries, sorted by actor.
    pub fn entries(&self) -> &[Entry] {
        self.entries.as_deref().unwrap_or_default()
    }

    pub fn is_empty(&self) -> bool {
        self.entries.is_none()
    }

    /// Returns the actor's counter, or 0 if it has no entry.
    pub fn counter(&self, actor: Actor) -> u64 {
        self.entries().iter().find(|entry| entry.actor == actor).map_or(0, |entry| entry.counter)
    }

    /// Increments the actor's counter and returns the new dot.
    pub fn increment(&mut self, actor: Actor, now: SimTime) -> Dot {
        let counter = self.counter(actor) + 1;
        self.raise(Entry { actor, counter, stamp: now });
        Dot { actor, counter }
    }

    /// Adds an event and all earlier events from the same actor.
    pub fn learn(&mut self, dot: Dot, stamp: SimTime) {
        self.raise(Entry { actor: dot.actor, counter: dot.counter, stamp });
    }

    /// Returns true if this clock contains every event in `other`. A clock descends from itself.
    pub fn descends(&self, other: &Self) -> bool {
        // Both lists are sorted by actor, so a single pass is enough.
        let mut mine = self.entries().iter();
        other.entries().iter().all(|entry| {
            let same = mine.find(|mine| mine.actor == entry.actor);
            same.is_some_and(|mine| mine.counter >= entry.counter)
        })
    }

    /// Returns true if this clock is strictly newer than `other`.
    pub fn dominates(&self, other: &Self) -> bool {
        self.descends(other) && !other.descends(self)
    }

    pub fn contains(&self, dot: Dot) -> bool {
        self.counter(dot.actor) >= dot.counter
    }

    pub fn relation(&self, other: &Self) -> Relation {
        match (self.descends(other), other.descends(self)) {
            (true, true) => Relation::Equal,
            (true, false) => Relation::After,
            (false, true) => Relation::Before,
            (false, false) => Relation::Concurrent,
        }
    }

    /// Adds all events from `other`.
    pub fn merge(&mut self, other: &Self) {
        for entry in other.entries() {
            self.raise(*entry);
        }
    }

    /// Drops the oldest entries until `limit` are left, skipping actors for which `spares` returns true.
    /// Returns the number of entries dropped.
    pub fn truncate_sparing(&mut self, limit: u16, spares: impl Fn(Actor) -> bool) -> u32 {
        let mut dropped = 0;
        while self.entries().len() > usize::from(limit) {
            let open = self.entries().iter().filter(|entry| !spares(entry.actor));
            let Some(oldest) = open.min_by_key(|entry| (entry.stamp, entry.actor)).copied() else {
                break;
            };
            self.keep_actors(|actor| actor != oldest.actor);
            dropped += 1;
        }
        dropped
    }

    pub fn keep_actors(&mut self, keeps: impl Fn(Actor) -> bool) {
        let kept = self.entries().iter().copied().filter(|entry| keeps(entry.actor));
        self.entries = Some(kept.collect::<Arc<[Entry]>>()).filter(|kept| !kept.is_empty());
    }

    /// Raises an actor's counter to at least `entry.counter`.
    fn raise(&mut self, entry: Entry) {
        let known = self.entries();
        match known.binary_search_by_key(&entry.actor, |mine| mine.actor) {
            Ok(at) => {
                let is_newer = (entry.counter, entry.stamp) > (known[at].counter, known[at].stamp);
                if is_newer && let Some(entries) = &mut self.entries {
                    Arc::make_mut(entries)[at] = entry;
                }
            }
            Err(at) => {
                let all = known[..at].iter().chain([&entry]).chain(&known[at..]);
                self.entries = Some(all.copied().collect());
            }
        }
    }
}

impl fmt::Display for Actor {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Node(node, 0) => write!(formatter, "{node}"),
            Self::Node(node, epoch) => write!(formatter, "{node}.{epoch}"),
            Self::Client(client) => write!(formatter, "{client}"),
            Self::Named(name) => write!(formatter, "s{name}"),
        }
    }
}

impl fmt::Display for VectorClock {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("{")?;
        for (at, entry) in self.entries().iter().enumerate() {
            let separator = if at == 0 { "" } else { " " };
            write!(formatter, "{separator}{}:{}", entry.actor, entry.counter)?;
        }
        formatter.write_str("}")
    }
}
