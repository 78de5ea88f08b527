//! What shoppers put in their carts, and how the shop notices that a saved item is gone.
//!
//! The checkers find lost writes and lost updates in a cart's whole history, which the shop doesn't keep. It
//! follows each visit's item instead, until a later shopper removes that item on purpose.

use super::{Phase, Sample, visit_of};
use crate::dynamo::ids::{Key, OpId};
use crate::dynamo::value::Value;
use crate::dynamo::version::{Record, Version};
use crate::time::SimTime;
use std::rc::Rc;

const ITEMS: [&str; 16] = [
    "milk", "eggs", "tea", "rice", "jam", "soap", "figs", "oats", "salt", "corn", "peas", "nuts",
    "oil", "kale", "ham", "plums",
];
/// The maximum number of items in a shopper's cart. The shopper removes the oldest items to stay within it.
const ITEMS_IN_A_CART: usize = 3;

pub(super) fn item_names() -> Rc<[Rc<str>]> {
    ITEMS.into_iter().map(Rc::from).collect()
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Cart {
    pub key: Key,
    /// The number of the last shopper's visit whose put was acknowledged.
    pub last_saved: Option<u32>,
    /// The number of items ever added.
    next_item: u32,
    added: Vec<Added>,
    /// The puts under way, each with the cart that it writes.
    saving: Vec<(OpId, Value)>,
}

/// An item that a shopper added and that should still be in the cart.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Added {
    item: Rc<str>,
    visit: u32,
    /// The example request to report if the item is lost. Its `op` is the last acknowledged put that had the item, because
    /// the checkers report that put as the lost write.
    sample: Sample,
    is_saved: bool,
    /// Whether a node replaced a copy that had the item with a later copy that lacks it.
    is_overwritten: bool,
}

pub(in crate::sim) fn has_item(copy: &Record, item: &Rc<str>) -> bool {
    copy.siblings.iter().any(|version| version.value.items().contains(item))
}

impl Cart {
    pub fn new(key: Key) -> Self {
        Self { key, last_saved: None, next_item: 0, added: Vec::new(), saving: Vec::new() }
    }

    /// Returns the cart that a shopper writes: the union of the siblings that they read, plus one new item. The oldest
    /// items are dropped to stay within `ITEMS_IN_A_CART`.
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
        let item = self.new_item(names);
        for removed in items.drain(..items.len().saturating_sub(ITEMS_IN_A_CART - 1)) {
            self.added.retain(|added| added.item != removed);
        }
        items.push(Rc::clone(&item));
        self.added.push(Added { item, visit, sample, is_saved: false, is_overwritten: false });
        let cart = Value::Cart(items.into());
        self.saving.push((sample.op, cart.clone()));
        cart
    }

    /// Returns an item that this cart never had: "milk" first, and "milk 2" once the names run out.
    /// Names never repeat, because an old copy with the same name would hide the loss of the new item.
    fn new_item(&mut self, names: &[Rc<str>]) -> Rc<str> {
        let count = self.next_item as usize;
        self.next_item += 1;
        match (&names[count % names.len()], count / names.len()) {
            (name, 0) => Rc::clone(name),
            (name, round) => Rc::from(format!("{name} {}", round + 1)),
        }
    }

    /// Returns the puts under way, except the one from `visit` (one shopper's get, put and reload).
    pub fn open_puts(&self, visit: u32) -> Vec<OpId> {
        self.saving.iter().map(|(op, _)| *op).filter(|op| *op != Phase::Save.op(visit)).collect()
    }

    /// Records that a shopper's put has ended. If it failed, stops tracking the item that it added.
    pub fn end_put(&mut self, visit: u32, is_saved: bool) {
        let op = Phase::Save.op(visit);
        for (_, cart) in self.saving.extract_if(.., |it| it.0 == op).filter(|_| is_saved) {
            let carried = self.added.iter_mut().filter(|it| cart.items().contains(&it.item));
            carried.for_each(|added| added.sample.op = op);
        }
        self.last_saved = self.last_saved.max(is_saved.then_some(visit));
        self.added.retain_mut(|added| {
            added.is_saved |= added.visit == visit;
            added.visit != visit || is_saved
        });
    }

    /// Returns true if an item would be wrongly dropped when the copy `after` replaces `before`.
    pub fn misses_item(&self, before: &Record, after: &Record) -> bool {
        self.added.iter().any(|it| !has_item(after, &it.item) && has_item(before, &it.item))
    }

    /// Updates the tracked items after a node replaced its copy `before` with `after`, and marks those that were
    /// overwritten.
    pub fn follow_store(&mut self, before: &Record, after: &Record) {
        self.added.retain_mut(|added| {
            let holds = |version: &&Rc<Version>| version.value.items().contains(&added.item);
            let old = before.siblings.iter().rfind(holds).filter(|_| !has_item(after, &added.item));
            let (Some(old), Some(new)) = (old, newest(after)) else { return true };
            // A named client decides for itself what the cart contains.
            let Some((winner, _)) = visit_of(new.origin) else { return false };
            // A late copy of an older put may win on one node only. It's a loss once no other copy is left.
            added.is_overwritten |= new.written_at >= old.written_at;
            if self.saving.iter().any(|(op, _)| *op == old.origin) {
                added.sample.op = old.origin;
            }
            added.sample.first_visit = added.sample.first_visit.min(winner);
            true
        });
    }

    /// Stops tracking lost items, and returns an example request for each. `lost` has the numbers of the shoppers' visits
    /// that added them.
    pub fn take_lost(&mut self, now: SimTime, lost: &[u32]) -> Vec<Sample> {
        let gone = self.added.extract_if(.., |added| lost.contains(&added.visit));
        gone.map(|added| Sample { ended: now, ..added.sample }).collect()
    }

    /// Returns the numbers of the shoppers' visits that lost their item. The item was saved, but was then overwritten or is
    /// in no copy.
    pub fn lost_visits(&self, is_held: impl Fn(&Rc<str>) -> bool) -> Vec<u32> {
        let is_lost =
            |added: &&Added| added.is_saved && (added.is_overwritten || !is_held(&added.item));
        self.added.iter().filter(is_lost).map(|added| added.visit).collect()
    }
}

fn newest(copy: &Record) -> Option<&Rc<Version>> {
    copy.siblings.iter().max_by_key(|version| version.written_at)
}
