//! The live versions of a key. Each sibling gets a letter that identifies it throughout the page.

use super::trace_index::TraceIndex;
use crate::check::judge::whole;
use crate::dynamo::ids::{Key, OpId};
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::value::Value;
use crate::dynamo::version::{Record, Version};
use crate::scene::{HeldValue, VersionLetter};
use crate::sim::world::World;
use crate::text::log;
use std::rc::Rc;

#[derive(Debug, Default)]
pub struct LiveVersions {
    whole: Option<Rc<Record>>,
    /// Siblings in order of first appearance. Empty unless there are at least two.
    lettered: Vec<Rc<Version>>,
    /// Items common to all stored copies. Cards omit these first when space is tight.
    common: Vec<Rc<str>>,
}

impl LiveVersions {
    #[must_use]
    pub fn of(index: &TraceIndex, world: &World, key: Key) -> Self {
        let whole = whole(world, key);
        let siblings = whole.as_ref().map_or(&[][..], |whole| &whole.siblings);
        let mut lettered = if siblings.len() > 1 { siblings.to_vec() } else { Vec::new() };
        let known = index.versions.get(&key.id).map_or(&[][..], Vec::as_slice);
        let place =
            |version: &Rc<Version>| known.iter().position(|one| one.version.same_as(version));
        lettered.sort_by_cached_key(|version| (place(version), version.origin));
        let copies = world.hosts().iter().filter(|_| lettered.is_empty());
        let copies =
            copies.filter_map(|host| host.node.store().get(key.id, Replica::own(host.node.id())));
        let compared = copies.flat_map(|copy| &copy.siblings).chain(&lettered);
        let carts: Vec<Vec<Rc<str>>> = compared.map(|version| items(&version.value)).collect();
        let mut common = carts.first().cloned().unwrap_or_default();
        common.retain(|item| carts.iter().all(|cart| cart.contains(item)));
        Self { whole, lettered, common }
    }

    /// Returns all live versions as one record.
    #[must_use]
    pub fn whole(&self) -> Option<&Rc<Record>> {
        self.whole.as_ref()
    }

    /// Returns true if a copy is out of date.
    #[must_use]
    pub fn is_behind(&self, copy: Option<&Record>) -> bool {
        let is_level = |whole: &Rc<Record>| copy.is_some_and(|copy| copy.same_as(whole));
        self.whole.as_ref().is_some_and(|whole| !is_level(whole))
    }

    /// Returns a version's letter, if it's one of several live siblings.
    #[must_use]
    pub fn letter(&self, version: &Version) -> Option<VersionLetter> {
        let at = self.lettered.iter().position(|live| live.same_as(version))?;
        Some(VersionLetter(u8::try_from(at).unwrap_or(u8::MAX)))
    }

    /// Returns the letter of the version that a request wrote.
    #[must_use]
    pub fn letter_of_write(&self, op: OpId) -> Option<VersionLetter> {
        self.letter(self.lettered.iter().find(|live| live.origin == op)?)
    }

    /// Formats versions for a card, sorted by letter.
    #[must_use]
    pub fn values(&self, versions: &[Rc<Version>]) -> Vec<HeldValue> {
        let mut values: Vec<HeldValue> = versions.iter().map(|one| self.value(one)).collect();
        values.sort_by_key(|value| value.letter);
        values
    }

    /// Formats a version, listing its distinguishing items first.
    fn value(&self, version: &Version) -> HeldValue {
        let mut items = items(&version.value);
        let letter = self.letter(version);
        items.sort_by_key(|item| self.common.contains(item));
        HeldValue {
            text: Rc::from(log::value(&version.value)),
            items,
            tombstone: version.value.is_tombstone(),
            letter,
        }
    }

    /// Returns the items missing from a copy (possibly none), or `None` if the copy is up to date.
    #[must_use]
    pub fn missing(&self, copy: Option<&Record>) -> Option<Vec<Rc<str>>> {
        let whole = self.whole.as_ref().filter(|_| self.is_behind(copy))?;
        let all = |record: &Record| -> Vec<Rc<str>> {
            record.siblings.iter().flat_map(|version| items(&version.value)).collect()
        };
        let held = copy.map(all).unwrap_or_default();
        let mut missing = all(whole);
        missing.retain(|item| !held.contains(item));
        missing.sort_unstable();
        missing.dedup();
        Some(missing)
    }
}

/// Splits a value into items for display.
pub fn items(value: &Value) -> Vec<Rc<str>> {
    match value {
        Value::Tombstone => Vec::new(),
        Value::Text(text) => vec![Rc::clone(text)],
        Value::Cart(items) => items.to_vec(),
        Value::Row(cells) => {
            cells.iter().map(|(name, text)| Rc::from(log::cell(name, text))).collect()
        }
    }
}
