//! What the ledger knows about initial data: seeds and fills. The shop also writes outside the trace.

use super::Ledger;
use crate::dynamo::clock::Dot;
use crate::dynamo::ids::OpId;
use crate::dynamo::value::Value;
use crate::sim::command::Command;
use crate::sim::fill::{self, Filled};
use crate::sim::traffic;
use std::rc::Rc;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct InitialData {
    /// The key and dot of each seeded version.
    seeds: Vec<(Rc<str>, Dot)>,
    /// The key and items of each first cart that any put replaces.
    first_carts: Vec<(Rc<str>, Vec<Rc<str>>)>,
    filled: Filled,
    /// The numbers of the carts that the last fill command stored, in order.
    last_filled: Vec<u16>,
    /// The number of the cart that the latest request is for. `None` if a fill command has already stored that cart.
    asked: Option<u16>,
    /// Requests that came before a fill command had stored their cart, as (cart number, request).
    early: Vec<(u16, OpId)>,
    /// The most carts that the shop has had.
    shop_carts: u16,
    /// The number of the shop's cart that the latest request is for, if any.
    asked_of_shop: Option<u16>,
    /// Early requests for shop carts, as (cart number, request). A named client, such as Alice, made each one before the
    /// shop had that cart.
    before_shop: Vec<(u16, OpId)>,
}

impl InitialData {
    /// Records `op` as the request that the last command started. Returns true if the shop's shoppers use the same key.
    pub(super) fn note_request(&mut self, op: OpId) -> bool {
        self.early.extend(self.asked.take().map(|cart| (cart, op)));
        let Some(cart) = self.asked_of_shop.take() else { return false };
        self.before_shop.extend((cart > self.shop_carts).then_some((cart, op)));
        cart <= self.shop_carts
    }
}

impl Ledger {
    /// Returns the dots of a key's seeded versions.
    pub fn seeds<'a>(&'a self, key: &'a str) -> impl Iterator<Item = Dot> + 'a {
        let seeds = self.initial.seeds.iter().filter(move |(name, _)| name.as_ref() == key);
        seeds.map(|(_, dot)| *dot).chain(self.initial.filled.has(key).then_some(fill::DOT))
    }

    /// Returns the items that a key starts with, if a put replaces them as though its client had read them.
    pub(crate) fn first_cart(&self, key: &str) -> Option<&[Rc<str>]> {
        self.initial.first_carts.iter().rfind(|it| *it.0 == *key).map(|it| &it.1[..])
    }

    pub(crate) fn last_filled(&self) -> &[u16] {
        &self.initial.last_filled
    }

    pub(super) fn read_initial(&mut self, command: &Command) {
        let initial = &mut self.initial;
        let carts = initial.filled.follow(command);
        match command {
            Command::Seed(seed) => {
                initial.seeds.extend(seed.dot.map(|dot| (Rc::clone(&seed.key), dot)));
                // Stored carts are a backdrop, so the clients keep their own carts.
                if let (Value::Cart(items), None, None) = (&seed.value, seed.dot, &seed.on)
                    && !fill::is_own_cart(command)
                {
                    initial.first_carts.push((Rc::clone(&seed.key), items.to_vec()));
                }
            }
            Command::Invoke(asked) => {
                initial.asked =
                    fill::number(&asked.key).filter(|_| !initial.filled.has(&asked.key));
                initial.asked_of_shop = traffic::cart_number(&asked.key);
            }
            Command::Traffic(Some(traffic)) => {
                // Shoppers will replace these writes, and that would look like a loss.
                initial.shop_carts = initial.shop_carts.max(traffic.keys);
                for (_, op) in initial.before_shop.extract_if(.., |it| it.0 <= traffic.keys) {
                    self.ops.entry(op).and_modify(|request| request.is_partial = true);
                }
            }
            Command::Fill(_) => {
                // A cart's history starts with the fill. Reads before it were right to find nothing.
                let early = initial.early.iter();
                for (_, op) in early.filter(|(cart, _)| carts.binary_search(cart).is_ok()) {
                    self.ops.entry(*op).and_modify(|read| read.is_partial = true);
                }
                initial.last_filled = carts;
            }
            _ => {}
        }
    }
}
