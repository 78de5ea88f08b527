//! What shoppers put in their carts, and how the shop notices that a saved item is gone.
//!
//! The checkers find lost writes and lost updates in a cart's whole history, which the shop doesn't keep. It
//! follows each visit's item instead, until a later shopper removes that item on purpose.

use super::{Phase, Sample, visit_of};
use crate::dynamo::ids::{Key, OpId};
use crate::dynamo::value::Value;
use crate::dynamo::version::{Record, Version};
use crate::sim::ledger::{Ledger, OpRecord};
use crate::time::SimTime;
use std::rc::Rc;

const ITEMS: [&str; 16] = [
    "milk", "eggs", "tea", "rice", "jam", "soap", "figs", "oats", "salt", "corn", "peas", "nuts",
    "oil", "kale", "ham", "plums",
];
/// A shopper removes the oldest items to stay within this many.
const ITEMS_IN_A_CART: usize = 3;

pub(super) fn item_names() -> Rc<[Rc<str>]> {
    ITEMS.into_iter().map(Rc::from).collect()
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Cart {
    pub key: Key,
    /// The last visit whose put was acknowledged.
    pub last_saved: Option<u32>,
    /// The place in [`ITEMS`] at which the search for an unused name starts.
    next_item: u8,
    added: Vec<Added>,
}

/// An item that a visit added and that should still be in the cart.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Added {
    item: Rc<str>,
    visit: u32,
    /// Its `op` is the last put known to contain the item.
    sample: Sample,
    is_saved: bool,
    /// Whether a node replaced its copy with a later one that lacks the item.
    is_overwritten: bool,
}

pub(in crate::sim) fn has_item(copy: &Record, item: &Rc<str>) -> bool {
    copy.siblings.iter().any(|version| version.value.items().contains(item))
}

impl Cart {
    pub fn new(key: Key) -> Self {
        Self { key, last_saved: None, next_item: 0, added: Vec::new() }
    }

    /// Returns what a visit saves: the siblings it read, merged by union, with one new item.
    pub fn change(
        &mut self,
        visit: u32,
        read: Option<&Record>,
        names: &[Rc<str>],
        sample: Sample,
    ) -> Value {
        let mut items: Vec<Rc<str>> = Vec::with_capacity(ITEMS_IN_A_CART + 1);
        for item in read.into_iter().flat_map(Record::values).flat_map(Value::items) {
            if !items.contains(item) {
                items.push(Rc::clone(item));
            }
        }
        let item = self.unused_item(visit, names, &items);
        for removed in items.drain(..items.len().saturating_sub(ITEMS_IN_A_CART - 1)) {
            self.added.retain(|added| added.item != removed);
        }
        items.push(Rc::clone(&item));
        self.added.push(Added { item, visit, sample, is_saved: false, is_overwritten: false });
        Value::Cart(items.into())
    }

    fn unused_item(&mut self, visit: u32, names: &[Rc<str>], read: &[Rc<str>]) -> Rc<str> {
        for _ in names {
            let name = &names[usize::from(self.next_item)];
            self.next_item = (self.next_item + 1) % names.len() as u8;
            if !read.contains(name) && self.added.iter().all(|added| added.item != *name) {
                return Rc::clone(name);
            }
        }
        Rc::from(format!("gift {visit}"))
    }

    /// Takes note of the end of a visit's put.
    pub fn end_put(&mut self, visit: u32, is_saved: bool) {
        self.last_saved = self.last_saved.max(is_saved.then_some(visit));
        self.added.retain_mut(|added| {
            added.is_saved |= added.visit == visit;
            added.visit != visit || is_saved
        });
    }

    /// Takes note that a node replaced its copy. Returns true if an item went missing there.
    pub fn follow_store(&mut self, before: &Record, after: &Record) -> bool {
        let mut has_dropped = false;
        self.added.retain_mut(|added| {
            let holds = |version: &&Rc<Version>| version.value.items().contains(&added.item);
            let old = before.siblings.iter().rfind(holds).filter(|_| !has_item(after, &added.item));
            let (Some(old), Some(new)) = (old, newest(after)) else { return true };
            // A named client decides for itself what the cart contains.
            let Some((winner, _)) = visit_of(new.origin) else { return false };
            has_dropped = true;
            // A late copy of an older put may win on one node only. It's a loss once no other copy is left.
            added.is_overwritten |= new.written_at >= old.written_at;
            added.sample.op = old.origin;
            added.sample.first_visit = added.sample.first_visit.min(winner);
            true
        });
        has_dropped
    }

    /// Stops following the items of these visits, and returns a sample for each.
    pub fn take_lost(&mut self, now: SimTime, lost: &[u32]) -> Vec<Sample> {
        let gone = self.added.extract_if(.., |added| lost.contains(&added.visit));
        gone.map(|added| Sample { ended: now, ..added.sample }).collect()
    }

    /// Returns the visits whose saved item was overwritten, or is in no copy.
    pub fn lost_visits(&self, is_held: impl Fn(&Rc<str>) -> bool) -> Vec<u32> {
        let is_lost =
            |added: &&Added| added.is_saved && (added.is_overwritten || !is_held(&added.item));
        self.added.iter().filter(is_lost).map(|added| added.visit).collect()
    }
}

fn newest(copy: &Record) -> Option<&Rc<Version>> {
    copy.siblings.iter().max_by_key(|version| version.written_at)
}

/// Returns a shopper's put, if `read` is its reload and the shop counts that as stale.
pub(crate) fn missed_own_put(ledger: &Ledger, read: &OpRecord) -> Option<OpId> {
    let (visit, _) = visit_of(read.op).filter(|(_, phase)| *phase == Phase::Reload)?;
    let put = ledger.get(Phase::Save.op(visit))?;
    let saved = SavedPut::new(visit, put.invoked_at, put.record.as_deref());
    saved.is_missed_by(read.record.as_deref()).then_some(put.op)
}

/// An acknowledged put, as its shopper remembers it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct SavedPut {
    op: OpId,
    sent_at: SimTime,
    /// `None` if the put had already lost to another one at its coordinator.
    version: Option<Rc<Version>>,
}

impl SavedPut {
    pub fn new(visit: u32, sent_at: SimTime, reply: Option<&Record>) -> Self {
        let op = Phase::Save.op(visit);
        let mut versions = reply.into_iter().flat_map(|copy| &copy.siblings);
        Self { op, sent_at, version: versions.rfind(|version| version.origin == op).cloned() }
    }

    /// Returns true unless the reload returned this put, or a version that may replace it.
    pub fn is_missed_by(&self, reload: Option<&Record>) -> bool {
        let mut versions = reload.into_iter().flat_map(|copy| &copy.siblings);
        !versions.any(|other| other.origin == self.op || self.may_be_replaced_by(other))
    }

    fn may_be_replaced_by(&self, other: &Version) -> bool {
        let is_later = other.written_at >= self.sent_at;
        match self.version.as_deref() {
            // A truncated clock forgets what its writer saw, but the cart shows it.
            Some(own) if own.dot.is_some() && other.dot.is_some() => {
                let item = own.value.items().last();
                is_later
                    && (other.has_seen(own)
                        || item.is_some_and(|item| other.value.items().contains(item)))
            }
            Some(own) => is_later && other.timestamp_us >= own.timestamp_us,
            None => is_later,
        }
    }
}
