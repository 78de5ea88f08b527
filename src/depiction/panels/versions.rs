//! Versions and their clocks, formatted for display.

use crate::depiction::{NodeColor, VersionLetter};
use std::rc::Rc;

/// One entry in a vector clock.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClockEntry {
    pub actor: Rc<str>,
    /// Set if the actor is a node.
    pub color: Option<NodeColor>,
    pub counter: u64,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct VersionClock {
    /// The version's dot. `None` if the dot's counter is one above the context's, in which case `entries` includes it.
    pub event: Option<ClockEntry>,
    /// The writer's context. If `event` is `None`, these entries also include the version's own dot.
    pub entries: Vec<ClockEntry>,
    /// The first and last counter between the context and the dot, which the writer never saw. `None` if there's no
    /// gap.
    pub unseen: Option<(u64, u64)>,
}

impl VersionClock {
    /// Returns the version's plain vector clock, which is its context merged with its dot.
    pub(crate) fn counters(&self) -> Vec<ClockEntry> {
        let mut counters = self.entries.clone();
        let Some(dot) = &self.event else { return counters };
        if let Some(own) = counters.iter_mut().find(|it| it.actor == dot.actor) {
            own.counter = own.counter.max(dot.counter);
        } else {
            let is_before =
                |it: &&ClockEntry| (it.actor.len(), &it.actor) < (dot.actor.len(), &dot.actor);
            counters.insert(self.entries.iter().take_while(is_before).count(), dot.clone());
        }
        counters
    }
}

/// The rule for ordering versions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    /// Versions are ordered by dotted version vectors.
    Events,
    /// Plain vector clocks. Siblings share one clock.
    Clocks,
    /// Versions are ordered by their timestamps.
    Time,
    /// The order in which the leader accepted the writes.
    Leader,
    /// The version that arrives last wins.
    Arrival,
    /// Plain vector clocks. Each version has its own.
    VersionClocks,
}

impl Order {
    pub(crate) const fn has_clocks(self) -> bool {
        matches!(self, Self::Events | Self::Clocks | Self::VersionClocks)
    }
}

/// A version as shown in a panel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sibling {
    /// Stable identity within the run.
    pub id: u32,
    /// The cart's items, or a plain value as the only item. Empty for an empty cart or a tombstone, though an expired
    /// value's tombstone has one word that says so.
    pub items: Vec<Rc<str>>,
    pub tombstone: bool,
    /// The version's own clock. Empty if the siblings share a clock.
    pub clock: VersionClock,
    /// The timestamp in microseconds, if versions are ordered by time or arrival.
    pub stamp_us: Option<i64>,
    pub author: Rc<str>,
}

/// The latest versions of a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VersionsPanel {
    pub key: Rc<str>,
    pub versions: Vec<VersionGlyph>,
    /// The number of live versions across all replicas. More than one means a conflict.
    pub live: u32,
    /// The number of older versions not listed.
    pub left_out: u32,
    pub order: Order,
    /// The clock that all the siblings share. Empty if they don't share one.
    pub shared_clock: Vec<ClockEntry>,
    pub lost: Vec<LostWrite>,
}

/// An acknowledged write that no node has kept.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LostWrite {
    pub op: u32,
    pub client: Rc<str>,
    pub value: Rc<str>,
    /// The live version that beat it by timestamp, if any.
    pub by: Option<LostTo>,
}

/// The version that replaced a lost write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LostTo {
    pub author: Rc<str>,
    pub value: Rc<str>,
    pub stamp_us: i64,
    pub lost_stamp_us: i64,
}

/// A version in the list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VersionGlyph {
    pub id: u32,
    /// The request that wrote this version. For a row merged from several writes, it's the newest of them. `None` for
    /// initial data.
    pub op: Option<u32>,
    /// True for a row merged from several writes.
    pub mixed: bool,
    /// What the version added or removed relative to its parents.
    pub text: Rc<str>,
    pub author: Rc<str>,
    /// The version's own clock. Empty if the siblings share a clock.
    pub clock: VersionClock,
    /// The timestamp in microseconds, if versions are ordered by time or arrival.
    pub stamp_us: Option<i64>,
    /// True if a running node holds it and nothing supersedes it.
    pub live: bool,
    /// The version's letter. Set only while there are several live siblings.
    pub letter: Option<VersionLetter>,
    /// True if it was acknowledged but no node has kept it.
    pub lost: bool,
    pub tombstone: bool,
}
