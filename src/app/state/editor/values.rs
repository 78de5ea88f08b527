//! What each client's next put offers: the next number, or a cart that differs from the earlier ones.

use super::{Editor, first_cart};
use crate::depiction::{ValueKind, written_in};
use crate::dynamo::value::{Value, seat_number};
use crate::projection::Selection;
use crate::sim::command::Command;
use crate::sim::history::{History, Logged};
use crate::sim::world::World;
use crate::text::values::MORE_ITEMS;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

impl Editor {
    /// Returns the kind of value that clients write to `key`. If no client has selected that key, returns the first
    /// client's kind.
    pub fn values(&self, key: &str) -> ValueKind {
        let own = self.drafts.iter().find(|draft| *draft.key == *key);
        own.or(self.drafts.first()).map(|draft| draft.values).unwrap_or_default()
    }

    /// Makes every client write this kind of value to one key.
    pub fn use_values(&mut self, kind: ValueKind, key: Rc<str>, selection: &mut Selection) {
        for draft in self.drafts.iter_mut().map(Rc::make_mut) {
            (draft.values, draft.key) = (kind, Rc::clone(&key));
        }
        selection.client_keys.fill(Rc::clone(&key));
        selection.key = key;
    }

    /// Resets each client's cart and item field to their starting values. Its key and coordinator stay.
    pub fn reset_values(&mut self, world: &World) {
        for (client, draft) in self.drafts.iter_mut().map(Rc::make_mut).enumerate() {
            (draft.items, draft.item) = (first_cart(client), Rc::default());
            draft.first_cart = None;
            draft.forget_unsent_changes();
        }
        self.fill_in_names(world);
    }

    fn known<'a>(&self, history: &'a History) -> &'a [Logged] {
        if self.sees_later_steps { history.commands() } else { history.done() }
    }

    /// Updates each client's unsent put with two facts about its key: the kind of value it holds, and the highest number
    /// put to it.
    pub fn follow_values(&mut self, history: &History) {
        let commands = self.known(history);
        // Clients mostly share a key, and this runs in every frame.
        for same in self.drafts.chunk_by_mut(|one, next| one.key == next.key) {
            let written = ValueKind::of_key(history, &same[0].key);
            let last_number = match written.or(Some(same[0].values)) {
                Some(ValueKind::Numbers) => highest_number(commands, &same[0].key),
                _ => 0,
            };
            for draft in same {
                let now = (written.unwrap_or(draft.values), last_number);
                if (draft.values, draft.last_number) != now {
                    let draft = Rc::make_mut(draft);
                    (draft.values, draft.last_number) = now;
                }
            }
        }
    }

    /// Returns an item to add so that the client's next put differs from earlier ones. Returns `None` if its cart
    /// already has a new item, or the user has edited the cart.
    pub fn proposal(&self, client: u16, history: &History) -> Option<Rc<str>> {
        let draft = self.draft(client).filter(|it| it.values == ValueKind::Carts)?;
        if draft.has_unsent_changes() || seat_number(&draft.key).is_some() {
            return None;
        }
        let used = self.proposals.used_items(self.known(history), &draft.key);
        if !draft.items.iter().all(|item| used.contains(item)) {
            return None;
        }
        let spares = (1_u32..).flat_map(|round| {
            MORE_ITEMS
                .map(|item| if round == 1 { item.to_owned() } else { format!("{item} {round}") })
        });
        let is_drafted =
            |item: &str| self.drafts.iter().flat_map(|it| &it.items).any(|it| **it == *item);
        let mut spares = spares.filter(|item| !used.contains(&**item) && !is_drafted(item));
        spares.next().map(Rc::from)
    }

    pub fn add_proposal(&mut self, client: u16, history: &History) {
        if let Some(item) = self.proposal(client, history) {
            // A full cart goes out as it is.
            let _ = self.add_item(client, &item);
        }
    }
}

/// Caches the items ever written to the most recently queried key. The page needs them in every frame to suggest an item
/// for the next put.
#[derive(Debug, Default)]
pub(super) struct Proposals(RefCell<Option<UsedItems>>);

#[derive(Debug)]
struct UsedItems {
    key: Rc<str>,
    /// The last command whose items are in `items`. It identifies the run up to that point, so it shows whether the cache
    /// is still valid.
    until: Option<Rc<Command>>,
    items: Rc<BTreeSet<Rc<str>>>,
}

impl Proposals {
    fn used_items(&self, commands: &[Logged], key: &Rc<str>) -> Rc<BTreeSet<Rc<str>>> {
        let last = commands.last().map(|it| &it.command);
        let mut known = self.0.borrow_mut();
        known.take_if(|it| {
            it.key != *key || it.until.as_ref().map(Rc::as_ptr) != last.map(Rc::as_ptr)
        });
        let known = known.get_or_insert_with(|| {
            let mut items = BTreeSet::new();
            items.extend(written_in(commands, key).flat_map(Value::items).cloned());
            UsedItems { key: Rc::clone(key), until: last.cloned(), items: Rc::new(items) }
        });
        Rc::clone(&known.items)
    }
}

fn highest_number(commands: &[Logged], key: &str) -> u32 {
    let numbers = written_in(commands, key).filter_map(|value| match value {
        Value::Text(text) => text.parse().ok(),
        _ => None,
    });
    numbers.max().unwrap_or(0)
}
