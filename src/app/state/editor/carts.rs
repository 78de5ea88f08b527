//! A client's cart is what the run gave it, plus the additions and removals that it hasn't sent yet.

use super::{Editor, first_cart};
use crate::app::Draft;
use crate::depiction::ValueKind;
use crate::depiction::conditions::seat_number;
use crate::dynamo::ids::ClientId;
use crate::limits::{ITEMS_MAX, VALUE_BYTES_MAX};
use crate::sim::history::{History, TakenBack};
use crate::sim::ledger::Ledger;
use crate::sim::story::cart_of;
use crate::sim::world::World;
use std::rc::Rc;

type Items = Vec<Rc<str>>;

/// The clients' forms at a position that an edit, Undo or Redo has left.
#[derive(Debug)]
pub(super) struct LeftForms {
    position: TakenBack,
    /// Each client's form at `position`, and its form right after leaving there.
    drafts: Vec<(Rc<Draft>, Rc<Draft>)>,
}

fn has_room(cart: &[Rc<str>], item: &str) -> bool {
    let bytes: usize = cart.iter().map(|item| item.len()).sum();
    cart.len() < ITEMS_MAX as usize && bytes + item.len() <= VALUE_BYTES_MAX as usize
}

fn without(items: &[Rc<str>], others: &[Rc<str>]) -> Items {
    items.iter().filter(|it| !others.contains(it)).cloned().collect()
}

impl Draft {
    pub(super) fn has_unsent_changes(&self) -> bool {
        !self.added.is_empty() || !self.removed.is_empty()
    }

    pub(super) fn forget_unsent_changes(&mut self) {
        self.added.clear();
        self.removed.clear();
    }

    /// Returns false if the form holds a number, or a name to book a seat with.
    fn holds_cart(&self) -> bool {
        self.values == ValueKind::Carts && seat_number(&self.key).is_none()
    }

    /// Returns the cart that the client last read or wrote under this draft's key.
    fn given_cart(&self, client: u16, ledger: &Ledger, world: &World) -> Option<Items> {
        cart_of(ledger, world, ClientId(client), &self.key)
    }

    fn cart(&self, client: u16, given: Option<&Items>) -> Items {
        let usual = first_cart(client.into());
        let mut cart = without(given.or(self.first_cart.as_ref()).unwrap_or(&usual), &self.removed);
        for item in &self.added {
            if !cart.contains(item) && has_room(&cart, item) {
                cart.push(Rc::clone(item));
            }
        }
        cart
    }
}

impl Editor {
    /// Adds an item, unless it's blank or in the cart already. Returns false if the cart has no room.
    #[must_use]
    pub fn add_item(&mut self, client: u16, text: &str) -> bool {
        let item: Rc<str> = Rc::from(text.trim());
        let Some(draft) = self.draft_mut(client) else { return true };
        if !has_room(&draft.items, &item) {
            return false;
        }
        if item.is_empty() || draft.items.contains(&item) {
            return true;
        }
        if seat_number(&draft.key).is_some() {
            draft.items.clear();
        } else {
            draft.removed.retain(|other| *other != item);
            draft.added.push(Rc::clone(&item));
        }
        draft.items.push(item);
        true
    }

    pub fn remove_item(&mut self, client: u16, item: &str) {
        if let Some(draft) = self.draft_mut(client) {
            draft.items.retain(|other| **other != *item);
            draft.added.retain(|other| **other != *item);
            draft.removed.push(item.into());
        }
    }

    /// Empties the client's cart. A draft that books a seat is left alone, since it holds the client's name.
    pub fn empty_cart(&mut self, client: u16) {
        if let Some(draft) = self.draft_mut(client)
            && seat_number(&draft.key).is_none()
        {
            draft.items.clear();
        }
    }

    /// Notes that a client has sent a request. `settles_cart` says whether that leaves it without unsent changes.
    pub fn note_request(&mut self, client: u16, settles_cart: bool) {
        let Some(draft) = self.draft_mut(client) else { return };
        if draft.first_cart.is_none() {
            draft.first_cart = Some(draft.items.clone());
        }
        if settles_cart {
            draft.forget_unsent_changes();
        }
    }

    /// Gives each client the cart that it has in `world`, with its unsent changes.
    pub fn follow_run(&mut self, ledger: &Ledger, world: &World) {
        for (client, draft) in (0..).zip(&mut self.drafts).filter(|it| it.1.holds_cart()) {
            let cart = draft.cart(client, draft.given_cart(client, ledger, world).as_ref());
            if draft.items != cart {
                Rc::make_mut(draft).items = cart;
            }
        }
    }

    /// Keeps the cart that the client shows. Whatever differs from the cart that it has in `world` becomes unsent.
    pub fn keep_cart(&mut self, client: u16, ledger: &Ledger, world: &World) {
        let Some(draft) = self.draft_mut(client).filter(|it| it.holds_cart()) else { return };
        let given = draft.given_cart(client, ledger, world);
        if draft.items == draft.cart(client, given.as_ref()) {
            return;
        }
        draft.forget_unsent_changes();
        match given {
            Some(given) => {
                draft.added = without(&draft.items, &given);
                draft.removed = without(&given, &draft.items);
            }
            None => draft.first_cart = Some(draft.items.clone()),
        }
    }

    pub fn keep_carts(&mut self, ledger: &Ledger, world: &World) {
        for client in world.clients() {
            self.keep_cart(client.id.0, ledger, world);
        }
    }

    /// Notes that the run has just left `position`, where the clients' forms were `drafts`.
    pub fn note_left(&mut self, position: TakenBack, drafts: Vec<Rc<Draft>>, run: &History) {
        self.left
            .retain(|it| it.position != position && run.name_of(it.position.branch()).is_some());
        let drafts = drafts.into_iter().zip(self.drafts.iter().cloned()).collect();
        self.left.push(LeftForms { position, drafts });
    }

    /// Gives the clients the carts that they had at `position`. `latest` has their forms just before the run returned there.
    pub fn return_carts(&mut self, position: TakenBack, latest: &[Rc<Draft>]) {
        let Some(left) = self.left.iter().find(|it| it.position == position) else { return };
        for (((there, left), here), client) in left.drafts.clone().iter().zip(latest).zip(0..) {
            // A cart that the user has edited since stays.
            if here.key == left.key && here.items == left.items {
                self.return_cart(client, there);
            }
        }
    }

    /// Gives the client the cart of an earlier draft. A change stays unsent only if it was unsent then too.
    fn return_cart(&mut self, client: u16, earlier: &Draft) {
        if let Some(draft) = self.draft_mut(client) {
            draft.items.clone_from(&earlier.items);
            draft.first_cart.clone_from(&earlier.first_cart);
            draft.added.retain(|it| earlier.added.contains(it));
            draft.removed.retain(|it| earlier.removed.contains(it));
        }
    }
}
