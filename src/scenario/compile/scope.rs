//! Name resolution for scripts.

use super::cluster::no_node;
use super::expect::{BindingScope, steps_of};
use crate::checked::saturate;
use crate::dynamo::clock::Actor;
use crate::dynamo::data_centers::DataCenters;
use crate::dynamo::ids::{ClientId, Endpoint, NodeId};
use crate::dynamo::policy::Policy;
use crate::dynamo::ring::Ring;
use crate::limits::{KEYS_MAX, NAME_BYTES_MAX};
use crate::scenario::error::{Problems, first_names, unknown};
use crate::scenario::expect::{OpIndex, Watched};
use crate::scenario::format::{Action, Cluster, ScenarioStep, Shop};
use crate::scenario::place::Place;
use crate::scenario::read::Unread;
use crate::sim::fill;
use crate::sim::key_types::KeyTypes;
use crate::sim::names::{Names, composed};
use crate::sim::setup::Network;
use crate::sim::setup::Setup;
use crate::sim::traffic::{self, Traffic};
use crate::sort::Gather;
use crate::time::SimDuration;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The names that steps may use, and the cluster state known at compile time.
pub struct Scope<'a> {
    pub(super) names: Names,
    /// The data centers as of the current step.
    pub(super) data_centers: Option<Rc<DataCenters>>,
    /// The policy as of the current step.
    pub(super) policy: Policy,
    pub(super) problems: &'a mut Problems,
    /// The parts that failed to parse. Errors that depend on them are suppressed.
    pub(super) unread: Unread,
    /// Whether every step parsed. If not, an unreadable step may use any key.
    pub(super) knows_steps: bool,
    /// The key for steps that omit `key`.
    pub(super) default_key: Option<Rc<str>>,
    /// The keys that any step reads, writes or seeds.
    pub(super) used_keys: BTreeSet<String>,
    pub(super) keys: BTreeSet<Rc<str>>,
    /// Whether any step is a `fill`, which stores many carts as initial data.
    pub(super) fills: bool,
    /// Whether the shop is open as of the current step.
    pub(super) is_shop_open: bool,
    /// The keys that each client has requested. The client may have versions of these keys to merge.
    pub(super) asked_for: BTreeSet<(ClientId, Rc<str>)>,
    /// Named operations by id.
    pub(super) ops: BTreeMap<String, OpIndex>,
    /// The names (`id` fields) of the operations that are reads.
    pub(super) reads: BTreeSet<String>,
    /// The names that expectations have bound with `as` and that are in scope, outermost first.
    pub(super) meant: BindingScope,
    /// The expectations that are tracked over the whole run.
    pub(super) watched: Vec<Rc<Watched>>,
    /// Each operation's name. Unnamed operations have an empty string.
    pub(super) op_names: Vec<String>,
    pub(super) is_manual: bool,
    /// The network as of the current step, or `None` if the script delivers each message itself.
    pub(super) network: Option<Network>,
    /// The nodes that have left for good.
    pub(super) left: Vec<NodeId>,
    /// The nodes that are down as of the current step. They're tracked because a node that crashed while leaving may be
    /// told to leave again.
    pub(super) down: BTreeSet<NodeId>,
    /// The latest time that any step so far has given in its `at` field.
    pub(super) latest_at: SimDuration,
    /// Keys that hold rows of cells.
    pub(super) rows: BTreeSet<Rc<str>>,
    pub(super) types: KeyTypes,
    pub(super) setup: &'a Setup,
    /// The initial ring, computed on first use.
    pub(super) ring: Option<(Ring, Names)>,
    /// Whether the setup compiled without problems.
    pub(super) has_sound_setup: bool,
    /// Whether no step so far has changed the membership, so the initial ring still applies.
    pub(super) has_first_ring: bool,
    /// Whether N may exceed the number of nodes.
    pub(super) is_keyspace: bool,
}

/// Returns the optional `key` field of a request or seed, or `None` for other actions.
fn key_of(action: &Action) -> Option<Option<&str>> {
    match action {
        Action::Put(put) | Action::Delete(put) => Some(put.key.as_deref()),
        Action::Get(get) => Some(get.key.as_deref()),
        Action::Merge(merge) => Some(merge.key.as_deref()),
        Action::Add(it) | Action::Remove(it) => Some(it.key.as_deref()),
        Action::Increment(it) => Some(it.key.as_deref()),
        Action::Seed(seed) => Some(seed.key.as_deref()),
        _ => None,
    }
}

/// Returns the `key` fields of an action, including those of the steps inside an expectation's `trial`.
fn keys_of(action: &Action) -> Vec<Option<&str>> {
    match action {
        Action::Expect(expect) => {
            steps_of(expect).into_iter().filter_map(|step| key_of(&step.action)).collect()
        }
        _ => key_of(action).into_iter().collect(),
    }
}

/// Returns the largest number of carts that any step asks for, including the steps inside an expectation's `trial`.
fn most_carts(steps: &[&ScenarioStep], carts: fn(&Action) -> Option<u32>) -> u16 {
    let trials = steps.iter().flat_map(|step| match &step.action {
        Action::Expect(expect) => steps_of(expect),
        _ => Vec::new(),
    });
    let counts = steps.iter().copied().chain(trials).filter_map(|step| carts(&step.action));
    counts.max().unwrap_or(0).min(KEYS_MAX) as u16
}

fn filled_carts(action: &Action) -> Option<u32> {
    if let Action::Fill(count) = action { Some(*count) } else { None }
}

fn shop_carts(action: &Action) -> Option<u32> {
    let given = match action {
        Action::Traffic(Shop::Open(given)) => given.keys,
        Action::Traffic(Shop::Switch(true)) => None,
        _ => return None,
    };
    given.or(Some(Traffic::default().keys.into()))
}

impl<'a> Scope<'a> {
    pub(super) fn new(
        steps: &[&ScenarioStep],
        knows_steps: bool,
        unread: Unread,
        setup: &'a Setup,
        has_sound_setup: bool,
        problems: &'a mut Problems,
    ) -> Self {
        let asked = || steps.iter().flat_map(|step| keys_of(&step.action));
        let mut named = asked().flatten();
        let default_key = match named.next() {
            None => Some(Rc::from("x")),
            Some(first) => named.all(|other| other == first).then(|| Rc::from(first)),
        };
        let used = asked().filter_map(|key| key.or(default_key.as_deref()));
        let filled = most_carts(steps, filled_carts);
        let mut carts: BTreeSet<Rc<str>> = (1..=filled).map(fill::name).gather();
        carts.extend((1..=most_carts(steps, shop_carts)).map(traffic::cart_name));
        Self {
            used_keys: used.chain(carts.iter().map(AsRef::as_ref)).map(str::to_owned).collect(),
            fills: filled > 0,
            is_shop_open: false,
            names: setup.names.clone(),
            data_centers: setup.data_centers.clone(),
            policy: setup.policy.clone(),
            unread: Unread { cluster: unread.cluster || setup.names.nodes.is_empty(), ..unread },
            knows_steps,
            problems,
            default_key,
            keys: carts,
            asked_for: BTreeSet::new(),
            ops: BTreeMap::new(),
            reads: BTreeSet::new(),
            meant: BindingScope::default(),
            watched: Vec::new(),
            op_names: Vec::new(),
            is_manual: setup.network.is_none(),
            network: setup.network.clone(),
            left: Vec::new(),
            down: BTreeSet::new(),
            latest_at: SimDuration::ZERO,
            rows: BTreeSet::new(),
            types: KeyTypes::default(),
            setup,
            ring: None,
            has_sound_setup,
            has_first_ring: true,
            is_keyspace: false,
        }
    }

    /// Calls `within` and then restores the scope, for steps that play in a copy of the run.
    pub(super) fn apart<T>(
        &mut self,
        head: &'static str,
        within: impl FnOnce(&mut Self) -> T,
    ) -> T {
        let before = self.so_far();
        let done = self.elsewhere((head, false), within);
        self.go_on_from(before);
        done
    }

    pub fn error(&mut self, place: &Place<'_>, sentence: impl Into<String>) {
        self.problems.error(place, sentence);
    }

    /// Reports an error that depends on the cluster's settings. Stays silent if those settings failed to parse.
    pub(super) fn cluster_error(&mut self, place: &Place<'_>, sentence: impl Into<String>) {
        if !self.unread.cluster {
            self.problems.error(place, sentence);
        }
    }

    /// Resolves a key, defaulting to the script's only key.
    pub fn key(&mut self, key: Option<&str>, place: &Place<'_>) -> Rc<str> {
        let place = &place.field("key");
        match (key, &self.default_key) {
            (Some(key), _) => self.named_key(key, place),
            (None, Some(key)) => {
                let key = Rc::clone(key);
                self.keys.insert(Rc::clone(&key));
                key
            }
            (None, None) => {
                self.error(
                    place,
                    "\"key\" is missing; it's required when the script uses several keys",
                );
                Rc::from("x")
            }
        }
    }

    pub(super) fn named_key(&mut self, key: &str, place: &Place<'_>) -> Rc<str> {
        let name = self.name(key, place);
        self.keys.insert(Rc::clone(&name));
        name
    }

    /// Resolves a key and reports an error if no step uses it.
    pub fn used_key(&mut self, given: Option<&str>, place: &Place<'_>) -> Rc<str> {
        let key = self.key(given, place);
        self.is_used(&key, &place.field("key"));
        key
    }

    /// Works like [`Self::used_key`], but `place` points at the key itself, not at an object with a `key` field.
    pub fn used_named_key(&mut self, key: &str, place: &Place<'_>) -> Rc<str> {
        self.is_used(key, place);
        self.named_key(key, place)
    }

    /// Reports an error if no step uses the key.
    pub(super) fn is_used(&mut self, key: &str, place: &Place<'_>) {
        if self.knows_steps && !self.used_keys.contains(key) {
            self.problems.error(place, self.unused(key));
        }
    }

    fn unused(&self, key: &str) -> String {
        let known: Vec<&str> = self.used_keys.iter().map(String::as_str).collect();
        format!("no step uses this key: {}", unknown("key", key, &known))
    }

    /// Warns about preference lists for unused keys. Skips scripts that use no keys, since those only set up
    /// a cluster.
    pub(super) fn check_preference_keys(&mut self, cluster: Option<&Cluster>) {
        let walks = cluster.and_then(|cluster| cluster.preference.as_ref());
        let place = &Place::Root.field("cluster");
        let place = &place.field("preference");
        for key in walks.into_iter().flat_map(BTreeMap::keys).filter(|key| *key != "*") {
            let is_used = self.used_keys.contains(key) || self.keys.contains(key.as_str());
            if self.knows_steps && !self.used_keys.is_empty() && !is_used {
                self.problems.warn(&place.field(key), self.unused(key));
            }
        }
    }

    /// Resolves a node, or reports an error and returns a placeholder.
    pub fn node(&mut self, name: &str, place: &Place<'_>) -> NodeId {
        if let Some(at) = at_of(&self.names.nodes, name) {
            return NodeId(at);
        }
        if !self.unread.cluster || at_of(&self.names.clients, name).is_some() {
            self.problems.error(place, no_node(&self.names, name));
        }
        NodeId::default()
    }

    pub(super) fn nodes(&mut self, names: &[String], place: &Place<'_>) -> Vec<NodeId> {
        let names = names.iter().enumerate();
        names.map(|(at, name)| self.node(name, &place.item(at))).collect()
    }

    /// Resolves a client, defaulting to the only client.
    pub(super) fn client(&mut self, name: Option<&str>, place: &Place<'_>) -> ClientId {
        let place = &place.field("client");
        let clients = &self.names.clients;
        let Some(name) = name else {
            if clients.len() != 1 && !self.unread.clients {
                let sentence = match clients.as_slice() {
                    [] => "the file has no clients; add \"clients\": [\"Alice\"]".to_owned(),
                    _ => format!("\"client\" is missing; the clients are {}", first_names(clients)),
                };
                self.error(place, sentence);
            }
            return ClientId(0);
        };
        if let Some(at) = at_of(clients, name) {
            return ClientId(at);
        }
        let sentence = if at_of(&self.names.nodes, name).is_some() {
            format!("\"{name}\" is a node; the clients are {}", first_names(clients))
        } else {
            let known: Vec<&str> = clients.iter().map(AsRef::as_ref).collect();
            unknown("client", name, &known)
        };
        if !self.unread.clients {
            self.error(place, sentence);
        }
        ClientId(0)
    }

    pub(crate) fn endpoint(&mut self, name: &str, place: &Place<'_>) -> Endpoint {
        let endpoint = self.find_endpoint(name);
        endpoint.unwrap_or_else(|| {
            if !self.unread.cluster && !self.unread.clients {
                let Names { nodes, clients, .. } = &self.names;
                let known: Vec<&str> = nodes.iter().chain(clients).map(AsRef::as_ref).collect();
                self.problems.error(place, unknown("node or client", name, &known));
            }
            Endpoint::Node(NodeId::default())
        })
    }

    pub fn find_endpoint(&self, name: &str) -> Option<Endpoint> {
        let node = at_of(&self.names.nodes, name).map(|at| Endpoint::Node(NodeId(at)));
        let client = || at_of(&self.names.clients, name).map(|at| Endpoint::Client(ClientId(at)));
        node.or_else(client)
    }

    pub(super) fn endpoints(&mut self, names: &[String], place: &Place<'_>) -> Vec<Endpoint> {
        let names = names.iter().enumerate();
        names.map(|(at, name)| self.endpoint(name, &place.item(at))).collect()
    }

    pub(super) fn name(&mut self, name: &str, place: &Place<'_>) -> Rc<str> {
        checked_name(name, place, self.problems)
    }

    /// Validates names without resolving them.
    pub(super) fn new_names(&mut self, names: &[String], place: &Place<'_>) -> Vec<Rc<str>> {
        let names = names.iter().enumerate();
        names.map(|(at, name)| self.name(name, &place.item(at))).collect()
    }

    /// Resolves a vector clock actor: a node with an optional `#epoch`, a client, or any other name.
    pub(super) fn actor(&mut self, name: &str) -> Actor {
        let (base, epoch) = match name.split_once('#') {
            Some((base, epoch)) => (base, epoch.parse::<u16>().unwrap_or(1).saturating_sub(1)),
            None => (name, 0),
        };
        match self.find_endpoint(base) {
            Some(Endpoint::Node(node)) => Actor::Node(node, epoch),
            Some(Endpoint::Client(client)) => Actor::Client(client),
            None if self.fills && name == fill::ACTOR_NAME => fill::ACTOR,
            None => {
                let known = self.names.actors.iter().position(|actor| actor.as_ref() == name);
                let at = known.unwrap_or_else(|| {
                    self.names.actors.push(Rc::from(name));
                    self.names.actors.len() - 1
                });
                Actor::Named(saturate(at))
            }
        }
    }
}

/// Reports an error if the name is empty or too long.
pub(super) fn checked_name(name: &str, place: &Place<'_>, problems: &mut Problems) -> Rc<str> {
    if name.is_empty() {
        problems.error(place, "a name cannot be empty");
    }
    if name.len() > NAME_BYTES_MAX as usize {
        let sentence = format!("the name has {} bytes; the limit is {NAME_BYTES_MAX}", name.len());
        problems.error(place, sentence);
    }
    Rc::from(name)
}

fn at_of(names: &[Rc<str>], name: &str) -> Option<u16> {
    // Names in lesson answers haven't been Unicode-normalized yet.
    let name = composed(name);
    let found = names.iter().position(|known| **known == *name);
    found.and_then(|at| u16::try_from(at).ok())
}
