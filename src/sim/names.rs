//! Maps the engine's numeric IDs to display names.

mod direction;

pub(crate) use direction::{
    balanced, contained, is_direction_control, isolated, without_overrides,
};

use super::fill::Filled;
use super::positions::Positions;
use crate::checked::narrow;
use crate::dynamo::clock::{Actor, VectorClock};
use crate::dynamo::ids::{ClientId, Endpoint, Key, KeyId, NodeId, Position};
use crate::dynamo::policy::KeyHash;
use crate::dynamo::ring::position_of;
use crate::limits::{KEYS_NAMED_MAX, NODES_MAX, SHOPPERS_MAX};
use crate::sim::command::Command;
use crate::sim::{fill, traffic};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Normalizes `name` to Unicode NFC, so that composed and decomposed accents compare equal. macOS uses the
/// decomposed form.
pub(crate) fn composed(name: &str) -> Cow<'_, str> {
    // Text with only code points below U+0300 is already normalized.
    if name.chars().all(|letter| letter < '\u{300}') {
        return Cow::Borrowed(name);
    }
    to_nfc(name)
}

/// Returns `name` without its accents, as in "Jose" for "José".
pub(crate) fn unaccented(name: &str) -> String {
    #[cfg(target_arch = "wasm32")]
    let decomposed = String::from(js_sys::JsString::from(name).normalize("NFD"));
    #[cfg(not(target_arch = "wasm32"))]
    let decomposed = icu_normalizer::DecomposingNormalizerBorrowed::new_nfd().normalize(name);
    // Unicode's block of combining diacritical marks.
    decomposed.replace(|letter| ('\u{300}'..='\u{36f}').contains(&letter), "")
}

/// Normalizes `name` to NFC with the browser's Unicode tables, so the page doesn't have to ship them.
#[cfg(target_arch = "wasm32")]
fn to_nfc(name: &str) -> Cow<'_, str> {
    Cow::Owned(js_sys::JsString::from(name).normalize("NFC").into())
}

#[cfg(not(target_arch = "wasm32"))]
fn to_nfc(name: &str) -> Cow<'_, str> {
    icu_normalizer::ComposingNormalizerBorrowed::new_nfc().normalize(name)
}

/// All names in a run. Keys are added on first use.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Names {
    /// The nodes' names, indexed by node ID.
    pub nodes: Vec<Rc<str>>,
    /// The clients' names, indexed by client ID.
    pub clients: Vec<Rc<str>>,
    /// Vector clock actors that are neither nodes nor clients.
    pub actors: Vec<Rc<str>>,
    /// The hash that places keys on the ring. A run takes it from its policy.
    pub hash: KeyHash,
    /// The exceptions to that hash. A run takes them from its setup.
    pub(super) positions: Positions,
    /// The shoppers' names. Empty until the shop opens.
    shoppers: Rc<[Rc<str>]>,
    /// The placeholder for unknown IDs.
    unknown: Rc<str>,
    keys: Vec<(Rc<str>, Key)>,
    key_by_name: BTreeMap<Rc<str>, Key>,
}

impl Names {
    pub fn new(nodes: Vec<Rc<str>>, clients: Vec<Rc<str>>) -> Self {
        Self { nodes, clients, unknown: Rc::from("?"), ..Self::default() }
    }

    pub fn node(&self, node: NodeId) -> &Rc<str> {
        let other = || node.client().map_or(&self.unknown, |client| self.client(client));
        self.nodes.get(usize::from(node.0)).unwrap_or_else(other)
    }

    /// Adds a node. Returns `None` if the name is taken or the node limit is reached.
    pub(crate) fn add_node(&mut self, name: &Rc<str>) -> Option<NodeId> {
        let is_taken = self.nodes.contains(name) || self.nodes.len() >= usize::from(NODES_MAX);
        let node = NodeId(u16::try_from(self.nodes.len()).ok().filter(|_| !is_taken)?);
        self.nodes.push(Rc::clone(name));
        Some(node)
    }

    /// Returns true if no node, client or actor has this name, in any case.
    pub(crate) fn is_free(&self, name: &str) -> bool {
        ![&self.nodes, &self.clients, &self.actors]
            .into_iter()
            .flatten()
            .any(|it| it.eq_ignore_ascii_case(name))
    }

    /// Adds a replacement for `old`. If it reuses the name, the old node is shown as "old NAME", including in
    /// clocks.
    pub(crate) fn replace_node(&mut self, old: NodeId, name: &Rc<str>) -> Option<NodeId> {
        let place = usize::from(old.0);
        let has_room = self.nodes.len() < usize::from(NODES_MAX);
        if has_room && self.nodes.get(place)? == name {
            self.nodes[place] = self.old_name(name);
        }
        self.add_node(name)
    }

    /// Applies the joins and replacements in `command`, for callers that have no `World`. Returns true if a
    /// name changed.
    pub(crate) fn follow(&mut self, command: &Command) -> bool {
        match command {
            Command::Join(names) => names.iter().filter_map(|name| self.add_node(name)).count() > 0,
            Command::Replace(old, name) => self.replace_node(*old, name).is_some(),
            _ => false,
        }
    }

    fn old_name(&self, name: &str) -> Rc<str> {
        let is_free = |name: &Rc<str>| !self.nodes.contains(name) && !self.clients.contains(name);
        let first = std::iter::once(Rc::from(format!("old {name}")));
        let more = (2..=NODES_MAX).map(|number| Rc::from(format!("old {name} {number}")));
        first.chain(more).find(is_free).unwrap_or_else(|| Rc::clone(&self.unknown))
    }

    pub fn client(&self, client: ClientId) -> &Rc<str> {
        let name = match client.0.checked_sub(traffic::FIRST_SHOPPER.0) {
            Some(shopper) => self.shoppers.get(usize::from(shopper)),
            None => self.clients.get(usize::from(client.0)),
        };
        name.unwrap_or(&self.unknown)
    }

    pub(in crate::sim) fn add_shoppers(&mut self) {
        self.shoppers = (1..=SHOPPERS_MAX).map(|it| Rc::from(format!("Shopper {it}"))).collect();
    }

    pub fn endpoint(&self, endpoint: Endpoint) -> &Rc<str> {
        match endpoint {
            Endpoint::Node(node) => self.node(node),
            Endpoint::Client(client) => self.client(client),
        }
    }

    /// Returns an actor's name as shown in clocks. A node's later epochs get a suffix such as `#2`.
    pub fn actor(&self, actor: Actor) -> Rc<str> {
        match actor {
            Actor::Node(node, 0) => Rc::clone(self.node(node)),
            Actor::Node(node, epoch) => Rc::from(format!("{}#{}", self.node(node), epoch + 1)),
            Actor::Client(client) => Rc::clone(self.client(client)),
            fill::ACTOR => Rc::from(fill::ACTOR_NAME),
            Actor::Named(name) => {
                Rc::clone(self.actors.get(usize::from(name)).unwrap_or(&self.unknown))
            }
        }
    }

    /// Returns a clock's entries as (name, counter), in actor order.
    pub fn clock(&self, clock: &VectorClock) -> Vec<(Rc<str>, u64)> {
        clock.entries().iter().map(|entry| (self.actor(entry.actor), entry.counter)).collect()
    }

    /// Returns the key with this name, or `None` if the run doesn't know it.
    pub fn find_key(&self, name: &str) -> Option<Key> {
        self.key_by_name.get(&*composed(name)).copied()
    }

    /// Returns the key with this name. A key that isn't in use has a ring position but no valid id.
    pub(crate) fn key_or_unused(&self, name: &str) -> Key {
        self.find_key(name)
            .unwrap_or_else(|| Key { id: KeyId(u32::MAX), position: self.position_of(name) })
    }

    /// Returns a key's ring position, even if the key isn't in use.
    pub(crate) fn position_of(&self, name: &str) -> Position {
        let name = composed(name);
        self.positions.of_key(&name, position_of(self.hash, &name))
    }

    /// Returns the key to show by default: the first key used, or else the first key that the scenario places on the ring.
    /// The shop's carts and keys from a bulk fill come last.
    pub(in crate::sim) fn first_key(&self, filled: &Filled) -> Option<&Rc<str>> {
        let given = || self.positions.keys().first().map(|(name, _)| name);
        let mut used = self.keys.iter().map(|(name, _)| name);
        let is_of_shop =
            |name: &str| !self.shoppers.is_empty() && traffic::cart_number(name).is_some();
        used.clone()
            .find(|name| !filled.has(name) && !is_of_shop(name))
            .or_else(given)
            .or_else(|| used.next())
    }

    /// Returns the key with this name, adding it if necessary.
    pub(crate) fn add_key(&mut self, name: &str) -> Key {
        self.find_key(name).unwrap_or_else(|| {
            let id = KeyId(narrow(self.keys.len()));
            let key = Key { id, position: self.position_of(name) };
            let name: Rc<str> = Rc::from(composed(name));
            self.keys.push((Rc::clone(&name), key));
            self.key_by_name.insert(name, key);
            key
        })
    }

    pub fn key(&self, key: KeyId) -> &Rc<str> {
        self.keys.get(key.0 as usize).map_or(&self.unknown, |(name, _)| name)
    }

    pub(crate) fn key_count(&self) -> usize {
        self.keys.len()
    }

    /// Returns true if the run has so many keys that the page counts them instead of naming them.
    pub(crate) fn has_many_keys(&self) -> bool {
        self.key_count() > KEYS_NAMED_MAX
    }

    /// Returns all keys in order of first use.
    pub fn keys(&self) -> impl Iterator<Item = (&Rc<str>, Key)> {
        self.keys.iter().map(|(name, key)| (name, *key))
    }
}
