//! Where a run's keys are, or where they would be with other tokens, other members or hash mod N. A preview
//! uses the run's own placement code and random streams, so doing it for real gives the same ring.

mod typical;

pub(crate) use typical::TypicalLoads;

use super::command::Command;
use super::history::History;
use super::world::{Health, World};
use crate::checked::{ExpectOrDefault, narrow};
use crate::dynamo::ids::{Key, NodeId, Position};
use crate::dynamo::membership::ChangePhase;
use crate::dynamo::quorum::centers::CenterQuorum;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::ring::spread::{Copies, Moved, Spread};
use crate::dynamo::ring::{Ring, position_of};
use crate::limits::{NODES_MAX, VIRTUAL_NODES_MAX};
use std::rc::Rc;

/// The Keys view's options: which copies it counts, and what it previews in place of the run's own ring.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct KeysChoice {
    pub copies: Copies,
    /// Previews a new ring with this many random tokens per node.
    pub tokens: Option<u16>,
    /// Previews nodes joining, or the newest leaving, until there are this many.
    pub nodes: Option<u16>,
    /// Previews hash mod N instead of a ring.
    pub is_modulo: bool,
}

impl KeysChoice {
    pub(crate) fn is_preview(self) -> bool {
        self != self.without_preview()
    }

    pub(crate) fn without_preview(self) -> Self {
        Self { copies: self.copies, ..Self::default() }
    }

    /// Writes the choice for a link, as in `nodes:7,tokens:64,modulo,all`. The default is empty.
    pub(crate) fn written(self) -> String {
        let words = [
            self.nodes.map(|nodes| format!("nodes:{nodes}")),
            self.tokens.map(|tokens| format!("tokens:{tokens}")),
            self.is_modulo.then(|| "modulo".to_owned()),
            (self.copies == Copies::All).then(|| "all".to_owned()),
        ];
        Vec::from_iter(words.into_iter().flatten()).join(",")
    }

    /// Parses the text that [`Self::written`] produces. Returns `None` for an unknown word or a number outside the limits.
    pub(crate) fn read(text: &str) -> Option<Self> {
        let mut choice = Self::default();
        for word in text.to_ascii_lowercase().split(',') {
            let (name, number) = word.trim().split_once(':').unwrap_or((word.trim(), ""));
            let up_to = |most| number.parse().ok().filter(|number| (1..=most).contains(number));
            match name {
                "nodes" => choice.nodes = Some(up_to(NODES_MAX)?),
                "tokens" => choice.tokens = Some(up_to(VIRTUAL_NODES_MAX)?),
                "modulo" => choice.is_modulo = true,
                "all" => choice.copies = Copies::All,
                _ => return None,
            }
        }
        Some(choice)
    }
}

/// A ring and its members, sorted by ID.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Members {
    pub ring: Rc<Ring>,
    pub nodes: Vec<NodeId>,
}

impl Members {
    /// Returns the ring and its members as they will be once the current membership change is over.
    pub(crate) fn of(world: &World) -> Self {
        let view = &world.cluster().view;
        let (mut ring, mut nodes) = (&view.ring, view.members.to_vec());
        if let Some(change) = &view.change {
            nodes.retain(|node| !change.leaves.contains(node));
            if change.stage == ChangePhase::Transferring {
                ring = &change.other;
            }
        }
        Self { ring: Rc::clone(ring), nodes }
    }
}

/// The stored keys and their replicas.
#[derive(Clone, Debug)]
pub(crate) struct Placed<'a> {
    pub world: &'a World,
    pub choice: KeysChoice,
    /// The stored keys, sorted by ID. A [`Spread`] lists their replicas in the same order.
    pub keys: Vec<Key>,
    /// Node names by ID, including nodes that only the preview has.
    pub names: Vec<Rc<str>>,
    pub members: Members,
    pub spread: Spread,
    /// The membership change to show. It's the previewed one, or else the run's latest. The latest stays on display until
    /// the next command.
    pub change: Option<Change>,
}

/// A change of members.
#[derive(Clone, Debug)]
pub(crate) struct Change {
    pub members_before: Vec<NodeId>,
    pub before: Spread,
    pub joins: Vec<NodeId>,
    pub leaves: Vec<NodeId>,
}

impl<'a> Placed<'a> {
    pub(crate) fn of(history: &'a History, choice: KeysChoice) -> Self {
        let world: &World = history.world();
        let (mut keys, mut names) = (world.stored_keys(), world.names().nodes.clone());
        let now = Members::of(world);
        let (before, members) = match choice.nodes.map(usize::from) {
            Some(count) if count != now.nodes.len() => {
                let after = resized(world, &now, count, &mut names);
                (Some(now), after)
            }
            _ => (before_latest_change(history, &keys).filter(|it| it.nodes != now.nodes), now),
        };
        let with_tokens = |members: Members| match choice.tokens {
            Some(tokens) => {
                let ring = world.with_racks(world.random_ring(&members.nodes, tokens), &names);
                Members { ring: ring.into(), ..members }
            }
            None => members,
        };
        // New rings only differ by a join or a leave if it's about their last nodes.
        let is_nested = |before: &Members| {
            before.nodes.starts_with(&members.nodes) || members.nodes.starts_with(&before.nodes)
        };
        let before = before.filter(|it| choice.tokens.is_none() || is_nested(it)).map(with_tokens);
        let members = with_tokens(members);
        let hashes = (choice.is_modulo || choice.tokens.is_some()).then(|| hashes(world, &keys));
        for (key, hash) in keys.iter_mut().zip(hashes.iter().flatten()) {
            if !world.positions().has_key(world.names().key(key.id)) {
                key.position = *hash;
            }
        }
        let n = world.cluster().policy.quorum.n;
        let place = |members: &Members| match hashes.as_ref().filter(|_| choice.is_modulo) {
            Some(hashes) => Spread::by_modulo(&members.nodes, hashes, n),
            None => Spread::on_ring(&members.ring, &keys, n),
        };
        let only_in = |one: &Members, other: &Members| {
            one.nodes.iter().copied().filter(|node| !other.nodes.contains(node)).collect()
        };
        let change = before.map(|before| Change {
            before: place(&before),
            joins: only_in(&members, &before),
            leaves: only_in(&before, &members),
            members_before: before.nodes,
        });
        Self { world, choice, spread: place(&members), keys, names, members, change }
    }

    /// Returns how much data the membership change moves.
    pub(crate) fn moved(&self) -> Option<Moved> {
        Some(self.spread.moved_since(&self.change.as_ref()?.before, self.choice.copies))
    }

    /// Returns the nodes that the membership change makes new replicas of the key at index `at`.
    pub(crate) fn gainers(&self, at: usize) -> impl Iterator<Item = NodeId> {
        let (spread, copies) = (&self.spread, self.choice.copies);
        self.change.iter().flat_map(move |change| spread.gained(&change.before, at, copies))
    }

    /// Returns how much data the membership change would move if keys were placed by hash mod N.
    pub(crate) fn moved_by_modulo(&self) -> Option<Moved> {
        let before = &self.change.as_ref()?.members_before;
        let (hashes, n) = (hashes(self.world, &self.keys), self.world.cluster().policy.quorum.n);
        let place = |members| Spread::by_modulo(members, &hashes, n);
        Some(place(&self.members.nodes).moved_since(&place(before), self.choice.copies))
    }

    /// Returns true if `node` stores its own copy of `keys[at]`. In a preview, every replica does.
    fn is_stored(&self, at: usize, node: NodeId) -> bool {
        let store = self.world.node(node).map(|node| node.store());
        self.choice.is_preview()
            || store.is_some_and(|store| store.get(self.keys[at].id, Replica::own(node)).is_some())
    }

    /// Counts the copies on each node, by node ID. With `Copies::First`, only each key's first replica counts, and a copy
    /// in transfer still counts for its old node.
    pub(crate) fn loads(&self) -> Vec<usize> {
        if self.choice.is_preview() {
            return self.spread.loads(self.choice.copies, self.names.len());
        }
        let mut loads = vec![0; self.names.len()];
        match self.choice.copies {
            Copies::All => {
                for node in self.world.cluster().view.members.iter() {
                    let stored = self.world.node(*node).map(|node| node.store().own_count());
                    loads[usize::from(node.0)] = stored.expect_or_default() - self.leftovers(*node);
                }
            }
            Copies::First => {
                for at in 0..self.keys.len() {
                    let spreads = [&self.spread].into_iter().chain(self.transferring_from());
                    let mut firsts = spreads.map(|spread| spread.replicas(at, Copies::First)[0]);
                    if let Some(node) = firsts.find(|node| self.is_stored(at, *node)) {
                        loads[usize::from(node.0)] += 1;
                    }
                }
            }
        }
        loads
    }

    /// Counts the copies that the node no longer owns but keeps until a cleanup. A preview has none.
    pub(crate) fn leftovers(&self, node: NodeId) -> usize {
        let node = self.world.node(node).filter(|_| !self.choice.is_preview());
        node.map_or(0, |node| node.leftovers(self.world.cluster().policy.quorum.n).count())
    }

    /// Returns true if a replica of the key at index `at` has no copy of it. If the Keys view counts only first replicas,
    /// the others are ignored.
    pub(crate) fn lacks_copy(&self, at: usize) -> bool {
        self.spread.replicas(at, self.choice.copies).iter().any(|node| !self.is_stored(at, *node))
    }

    /// Counts the carts that a fill command (a bulk insert) created, but that no member stores anymore.
    pub(crate) fn gone(&self) -> usize {
        let (filled, names) = (self.world.filled(), self.world.names());
        let is_stored = |key: &Key| self.keys.binary_search_by_key(&key.id, |it| it.id).is_ok();
        names.keys().filter(|(name, key)| !is_stored(key) && filled.covers(name)).count()
    }

    /// Returns how many copies the view counts in total, once every replica has its copy.
    pub(crate) fn copies(&self) -> usize {
        (0..self.keys.len()).map(|at| self.spread.replicas(at, self.choice.copies).len()).sum()
    }

    /// Returns how many copies each member would hold in an even split, rounded.
    pub(crate) fn fair_share(&self) -> usize {
        let members = self.members.nodes.len();
        (self.copies() + members / 2) / members
    }

    /// Returns the key placement from before a membership change. Returns `None` unless keys are still being transferred,
    /// with the old replicas serving the reads.
    fn transferring_from(&self) -> Option<&Spread> {
        let stage = self.world.cluster().view.change.as_ref()?.stage;
        let is_transferring = stage == ChangePhase::Transferring && !self.choice.is_preview();
        self.change.as_ref().filter(|_| is_transferring).map(|change| &change.before)
    }

    /// Returns how many of a key's replicas must be up for both reads and writes to succeed.
    pub(crate) fn needed(&self) -> u8 {
        let policy = &self.world.cluster().policy;
        // A partition's replicas need a majority to elect its leader.
        let voters = if policy.has_leaders() { policy.quorum.n / 2 + 1 } else { 0 };
        policy.quorum.reads().max(policy.quorum.writes()).max(voters)
    }

    /// Returns true if the node is crashed or paused.
    pub(crate) fn is_down(&self, node: NodeId) -> bool {
        self.world.hosts().get(usize::from(node.0)).is_some_and(|host| host.health != Health::Up)
    }

    /// Returns true if the key at index `at` has too few replicas up for a read or a write. With data centers, returns true
    /// if the clients of any one of them lack a quorum. Stand-ins don't count.
    pub(crate) fn lacks_quorum(&self, at: usize) -> bool {
        let replicas = self.transferring_from().unwrap_or(&self.spread).replicas(at, Copies::All);
        let up = || replicas.iter().copied().filter(|node| !self.is_down(*node));
        let (cluster, quorum) = (self.world.cluster(), self.world.cluster().policy.quorum);
        let is_short = |local, level| {
            let centers = cluster.data_centers.as_ref();
            let each = centers.and_then(|it| CenterQuorum::of(it, quorum.at(local), level));
            each.is_some_and(|each| each.shortfall(&mut up()).is_some())
        };
        up().count() < usize::from(self.needed())
            || quorum.centers.ids().any(|it| is_short(it, quorum.r) || is_short(it, quorum.w))
    }

    pub(crate) fn without_quorum(&self) -> usize {
        (0..self.keys.len()).filter(|at| self.lacks_quorum(*at)).count()
    }
}

/// Returns each key's true hash. A key's ring position can differ from its hash, because a scenario's custom ring rounds or
/// replaces it.
fn hashes(world: &World, keys: &[Key]) -> Vec<Position> {
    let (names, positions) = (world.names(), world.positions());
    let hash = |key: &Key| {
        let name = names.key(key.id);
        let is_given = positions.given_ring().is_some() || positions.has_key(name);
        if is_given { position_of(names.hash, name) } else { key.position }
    };
    keys.iter().map(hash).collect()
}

/// Adds nodes, or removes the newest, until there are `count`. Appends the new nodes' names.
fn resized(world: &World, now: &Members, count: usize, names: &mut Vec<Rc<str>>) -> Members {
    let Members { mut ring, mut nodes } = now.clone();
    for name in world.free_node_names().take(count.saturating_sub(nodes.len())) {
        let node = NodeId(narrow(names.len()));
        names.push(name);
        ring = world.ring_with(&ring, &nodes, node, names).into();
        nodes.push(node);
    }
    while let Some(&node) = nodes.last().filter(|_| nodes.len() > count.max(1)) {
        ring = world.ring_without(&ring, &nodes, node).into();
        nodes.pop();
    }
    Members { ring, nodes }
}

/// Returns the members from before the latest membership change. That change must still be running, or be the last command.
/// Returns `None` if N has changed since, or if keys were added, because the new keys never moved.
fn before_latest_change(history: &History, keys: &[Key]) -> Option<Members> {
    let world = history.world();
    let before = world.before_change().filter(|it| it.n == world.cluster().policy.quorum.n)?;
    let is_latest = history.last_command().is_some_and(Command::changes_members);
    let is_old = |key: &Key| before.keys.binary_search_by_key(&key.id, |old| old.id).is_ok();
    ((is_latest || !world.cluster().view.is_settled()) && keys.iter().all(is_old))
        .then(|| Members { ring: Rc::clone(&before.ring), nodes: before.members.to_vec() })
}
