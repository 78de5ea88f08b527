//! The carts that [`Command::Fill`] stores. Which carts those are follows from the earlier commands alone, so
//! the world, the ledger and the checkers agree without asking each other.

use super::command::{Command, Seed};
use crate::dynamo::clock::{Actor, Dot, VectorClock};
use crate::dynamo::value::Value;
use crate::limits::KEYS_MAX;
use crate::time::SimTime;
use std::collections::BTreeSet;
use std::rc::Rc;

const PREFIX: &str = "cart:";
const ITEMS: [&str; 7] = ["tea", "rice", "jam", "soap", "figs", "oats", "salt"];

/// The vector clock actor for the carts that a `Fill` command bulk-loads. No scenario has enough named actors to reach its
/// number.
pub(crate) const ACTOR: Actor = Actor::Named(u16::MAX);
pub(crate) const ACTOR_NAME: &str = "fill";
pub(crate) const DOT: Dot = Dot { actor: ACTOR, counter: 1 };

pub(crate) fn name(cart: u16) -> Rc<str> {
    Rc::from(format!("{PREFIX}{cart}"))
}

/// Returns the cart number in `key`, or `None` if a `Fill` command (a bulk load of keys) could never store that key.
pub(crate) fn number(key: &str) -> Option<u16> {
    let digits = key.strip_prefix(PREFIX).filter(|digits| !digits.starts_with(['0', '+']))?;
    digits.parse().ok().filter(|cart| u32::from(*cart) <= KEYS_MAX)
}

/// Returns a cart's contents: one or two items.
pub(crate) fn value(cart: u16) -> Value {
    let (cart, kinds) = (usize::from(cart), ITEMS.len());
    Value::cart([ITEMS[cart % kinds], ITEMS[cart / kinds % kinds]])
}

/// Returns the initial data that a fill stores for one cart.
pub(crate) fn seed(cart: u16, has_clocks: bool) -> Seed {
    let dot = has_clocks.then_some(DOT);
    let mut clock = VectorClock::new();
    dot.into_iter().for_each(|dot| clock.learn(dot, SimTime::ZERO));
    Seed {
        key: name(cart),
        value: value(cart),
        on: None,
        clock,
        dot,
        timestamp_us: Seed::OLDEST_US,
    }
}

/// Returns an empty cart with an empty clock, which any put replaces.
pub(crate) fn blank(key: Rc<str>) -> Seed {
    let (value, clock) = (Value::cart([""; 0]), VectorClock::new());
    Seed { key, value, on: None, clock, dot: None, timestamp_us: Seed::OLDEST_US }
}

/// Returns the initial data for a client's own cart. It has the same items as a bulk-loaded cart, but an empty clock, so
/// the client's first put creates no sibling.
pub(crate) fn own_cart(cart: u16) -> Seed {
    seed(cart, false)
}

/// Returns true if the command stores a client's initial cart: an [`own_cart`], or the [`blank`] that a saved run may have
/// in its place.
pub(crate) fn is_own_cart(command: &Command) -> bool {
    let Command::Seed(seed) = command else { return false };
    number(&seed.key).is_some_and(|it| *seed == own_cart(it) || *seed == blank(name(it)))
}

/// The carts that a run's `Fill` commands (bulk loads of keys) have stored so far.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Filled {
    /// The most carts that any `Fill` command (a bulk load of keys) has asked for.
    pub count: u16,
    /// The carts that already had a write or a seed when a `Fill` (a bulk load of keys) reached them.
    taken: Rc<BTreeSet<u16>>,
    /// The carts in `taken` that began as a client's own cart, with data from [`own_cart`].
    own: Rc<BTreeSet<u16>>,
}

impl Filled {
    /// Records the run's next command, as `note` does. Returns the numbers of the carts that the command stores, in order,
    /// if it's a fill, and otherwise an empty list.
    pub(crate) fn follow(&mut self, command: &Command) -> Vec<u16> {
        let count = if let Command::Fill(count) = command { *count } else { 0 };
        let carts = self.missing(count).collect();
        self.note(command);
        carts
    }

    /// Takes note of the run's next command. For a `Fill` (a bulk load of keys), it records the number of carts. For a
    /// write, it records the cart if no fill has reached it yet.
    pub(crate) fn note(&mut self, command: &Command) {
        let written = match command {
            Command::Fill(count) => return self.count = self.count.max(*count),
            Command::Seed(seed) => number(&seed.key),
            Command::Invoke(asked) if !asked.operation.is_read() => number(&asked.key),
            _ => None,
        };
        if let Some(cart) = written.filter(|cart| *cart > self.count && !self.taken.contains(cart))
        {
            Rc::make_mut(&mut self.taken).insert(cart);
            if is_own_cart(command) {
                Rc::make_mut(&mut self.own).insert(cart);
            }
        }
    }

    /// Returns the numbers of the carts that a bulk load of `count` carts would still have to store.
    pub(crate) fn missing(&self, count: u16) -> impl Iterator<Item = u16> {
        let carts = (self.count..count).map(|before| before + 1);
        carts.filter(|cart| u32::from(*cart) <= KEYS_MAX && !self.taken.contains(cart))
    }

    /// Returns true if the run has had a `Fill` command (a bulk load of keys).
    pub(crate) fn is_used(&self) -> bool {
        self.count > 0
    }

    /// Returns true if a `Fill` command (a bulk load of keys) stored this key, or skipped it because it's a client's own
    /// cart.
    pub(crate) fn covers(&self, key: &str) -> bool {
        self.has(key)
            || number(key).is_some_and(|cart| cart <= self.count && self.own.contains(&cart))
    }

    /// Returns true if a `Fill` command (a bulk load of keys) stored this key.
    pub(crate) fn has(&self, key: &str) -> bool {
        number(key).is_some_and(|cart| cart <= self.count && !self.taken.contains(&cart))
    }
}
