//! What each client's next put offers: the next number, or a cart that differs from the earlier ones.

use super::{Editor, first_cart};
use crate::dynamo::value::{Value, seat_number};
use crate::projection::Selection;
use crate::scene::{ValueKind, written_to};
use crate::sim::history::History;
use crate::sim::world::World;
use crate::text::values::MORE_ITEMS;
use std::rc::Rc;

impl Editor {
    /// Returns what the clients of this key would write, or else what the first client would.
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

    /// Takes back what the clients have typed or read. Their keys and coordinators stay.
    pub fn reset_values(&mut self, world: &World) {
        for (client, draft) in self.drafts.iter_mut().map(Rc::make_mut).enumerate() {
            (draft.items, draft.item) = (first_cart(client), Rc::default());
        }
        self.fill_in_names(world);
    }

    /// Fits each draft to what the run has written to its key.
    pub fn follow_values(&mut self, history: &History) {
        // Clients mostly share a key, and this runs in every frame.
        for same in self.drafts.chunk_by_mut(|one, next| one.key == next.key) {
            let written = ValueKind::of_key(history, &same[0].key);
            let last_number = match written {
                Some(ValueKind::Numbers) => highest_number(history, &same[0].key),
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

    pub fn set_edited(&mut self, client: u16, is_edited: bool) {
        self.edited.retain(|other| *other != client);
        self.edited.extend(is_edited.then_some(client));
    }

    /// Adds an item that no cart has had, unless the cart is new already, or the user has made it so.
    pub fn extend_repeated_cart(&mut self, client: u16, history: &History) {
        let Some(draft) = self.draft(client).cloned() else { return };
        let written = || written_to(history, &draft.key).flat_map(Value::items);
        let is_used = |item: &str| written().any(|other| **other == *item);
        if self.edited.contains(&client)
            || seat_number(&draft.key).is_some()
            || !draft.items.iter().all(|item| is_used(item))
        {
            return;
        }
        let mut spares = (1_u32..).flat_map(|round| {
            MORE_ITEMS
                .map(|item| if round == 1 { item.to_owned() } else { format!("{item} {round}") })
        });
        let is_drafted =
            |item: &str| self.drafts.iter().flat_map(|it| &it.items).any(|it| **it == *item);
        if let Some(spare) = spares.find(|item| !is_used(item) && !is_drafted(item)) {
            // A full cart goes out as it is.
            let _ = self.add_item(client, &spare);
        }
    }
}

fn highest_number(history: &History, key: &str) -> u32 {
    let numbers = written_to(history, key).filter_map(|value| match value {
        Value::Text(text) => text.parse().ok(),
        _ => None,
    });
    numbers.max().unwrap_or(0)
}
