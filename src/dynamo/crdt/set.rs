//! An add-wins set: the optimized observed-remove set of Bieniusa et al., "An optimized conflict-free
//! replicated set", 2012, as in Riak's `riak_dt_orswot`.
//!
//! Every add gets a unique tag, which is a dot. A remove drops only the tags that its client has seen, so a
//! concurrent add survives. Removed items need no tombstones: a tag that the set's clock covers and no item
//! holds must have been removed.

use crate::dynamo::clock::{Actor, Dot, VectorClock};
use crate::time::SimTime;
use std::collections::BTreeMap;
use std::rc::Rc;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct AddWinsSet {
    /// Every tag that this copy has seen, removed or not.
    clock: VectorClock,
    /// Each item's tags, sorted and never empty.
    items: BTreeMap<Rc<str>, Vec<Dot>>,
    /// For each item, the removed tags that this copy hasn't seen yet (Riak's `deferred`).
    waiting: BTreeMap<Rc<str>, VectorClock>,
}

impl AddWinsSet {
    /// Adds the item with one new tag, which replaces any tags that the item has in this copy. Returns the new tag.
    pub fn add(&mut self, item: &Rc<str>, actor: Actor) -> Dot {
        let tag = self.clock.increment(actor, SimTime::ZERO);
        self.items.insert(Rc::clone(item), vec![tag]);
        self.repeat_removes(self.waiting.clone());
        tag
    }

    /// Drops the item's tags that `seen` covers. If `seen` is ahead of this copy, the remove waits for the
    /// missing adds. It must not advance the clock, or every unseen item would count as removed.
    pub fn remove(&mut self, item: &Rc<str>, seen: &VectorClock) {
        if let Some(tags) = self.items.get_mut(item) {
            tags.retain(|tag| !seen.contains(*tag));
            if tags.is_empty() {
                self.items.remove(item);
            }
        }
        let mut ahead = self.waiting.remove(item).unwrap_or_default();
        ahead.merge(seen);
        let whole = ahead.clone();
        ahead.keep_actors(|actor| whole.counter(actor) > self.clock.counter(actor));
        if !ahead.is_empty() {
            self.waiting.insert(Rc::clone(item), ahead);
        }
    }

    /// Keeps a tag if both copies hold it, or if the copy that lacks it has never seen it.
    #[must_use]
    pub fn merged(&self, other: &Self) -> Self {
        let mut merged = Self::default();
        for (one, other) in [(self, other), (other, self)] {
            merged.clock.merge(&one.clock);
            for (item, tags) in &one.items {
                let stays =
                    |tag: &&Dot| other.tags(item).contains(tag) || !other.clock.contains(**tag);
                for tag in tags.iter().filter(stays) {
                    let kept = merged.items.entry(Rc::clone(item)).or_default();
                    if let Err(place) = kept.binary_search(tag) {
                        kept.insert(place, *tag);
                    }
                }
            }
        }
        merged.repeat_removes(self.waiting.clone());
        merged.repeat_removes(other.waiting.clone());
        merged
    }

    fn repeat_removes(&mut self, removes: BTreeMap<Rc<str>, VectorClock>) {
        removes.into_iter().for_each(|(item, seen)| self.remove(&item, &seen));
    }

    /// Returns true if removing `item` with the context `seen` would change nothing in this copy.
    pub fn has_removed(&self, item: &str, seen: &VectorClock) -> bool {
        let mut known = self.waiting.get(item).cloned().unwrap_or_default();
        known.merge(&self.clock);
        known.descends(seen) && !self.tags(item).iter().any(|tag| seen.contains(*tag))
    }

    pub const fn clock(&self) -> &VectorClock {
        &self.clock
    }

    /// Returns the items, sorted.
    pub fn items(&self) -> impl Iterator<Item = &Rc<str>> {
        self.items.keys()
    }

    /// Returns the item's tags, or none if it isn't in the set.
    pub fn tags(&self, item: &str) -> &[Dot] {
        self.items.get(item).map_or(&[], Vec::as_slice)
    }

    /// Returns the removes that arrived before their adds.
    pub fn waiting(&self) -> impl Iterator<Item = (&Rc<str>, &VectorClock)> {
        self.waiting.iter()
    }
}
