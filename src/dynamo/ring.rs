//! Consistent hashing (section 4.2). Each node has several tokens on the ring, one per virtual node, and a
//! key belongs to the first node clockwise from its hash. Unlike hashing modulo N, this moves few keys when
//! membership changes.
//!
//! The preference list (section 4.3), called the *walk* here, lists the distinct nodes clockwise from the
//! key. The first N are the key's primaries, and the rest can be stand-ins.
//!
//! The three strategies of section 6.2, Riak and Cassandra are all modeled as token rings. They differ in
//! token [`placement`], the key hash, and the owner of a key that hashes exactly to a token.

mod balanced;
pub mod change;
pub mod claim;
pub(crate) mod given;
pub mod placement;
mod racks;
pub(crate) mod ranges;
pub(crate) mod spread;

use super::data_centers::DataCenters;
use super::hash::md5;
use super::ids::{Key, KeyId, NodeId, Position};
use super::policy::{Boundary, KeyHash, Repeats};
use super::token::{murmur3, riak};
use crate::checked::{ExpectOrDefault, narrow};
use crate::sort::Sorted;
use racks::RackAware;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The bucket name that Riak's hash uses for all keys.
const BUCKET: &[u8] = b"default";

/// Hashes a key to its position on the ring of 2^128.
///
/// The mapping preserves each hash's order. MD5 fills the ring (section 4.2), Riak's 160 bits are cut to the
/// upper 128, and Cassandra's 64 bits become the upper 64.
pub fn position_of(hash: KeyHash, name: &str) -> Position {
    match hash {
        KeyHash::Md5 => Position(u128::from_be_bytes(md5(name.as_bytes()))),
        // This only fails for names of 4 GB or more.
        KeyHash::Riak => {
            let place = riak::position(BUCKET, name.as_bytes()).expect_or_default();
            Position(riak::top_128(place))
        }
        KeyHash::Murmur3 => position_of_token(murmur3::token(name.as_bytes())),
    }
}

/// Converts a Cassandra token to a position. `i64::MIN` maps to zero.
pub fn position_of_token(token: i64) -> Position {
    let from_the_smallest = token.cast_unsigned() ^ (1 << 63);
    Position(u128::from(from_the_smallest) << 64)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Token {
    pub position: Position,
    pub owner: NodeId,
}

/// All tokens in ring order, plus any preference lists that a scenario pinned. Clones share both.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ring {
    tokens: Rc<Vec<Token>>,
    boundary: Boundary,
    fixed: Rc<BTreeMap<KeyId, Vec<NodeId>>>,
    fixed_for_all: Option<Vec<NodeId>>,
    /// Whether every member holds every key, regardless of N.
    is_full: bool,
    rack_aware: Option<Rc<RackAware>>,
}

impl Ring {
    /// Creates a ring. If two tokens have the same position, the lower node id wins.
    pub fn new(mut tokens: Vec<Token>) -> Self {
        tokens.order();
        tokens.dedup_by_key(|token| token.position);
        Self { tokens: Rc::new(tokens), ..Self::default() }
    }

    #[must_use]
    pub fn with_boundary(self, boundary: Boundary) -> Self {
        Self { boundary, ..self }
    }

    /// Makes every member hold every key, as a single leader's followers do (MySQL replication without
    /// filters).
    #[must_use]
    pub fn with_full_replicas(self) -> Self {
        Self { is_full: true, ..self }
    }

    pub fn has_full_replicas(&self) -> bool {
        self.is_full
    }

    /// Places replicas by data center and rack. Call it again after the token owners change.
    pub(crate) fn in_data_centers(self, centers: Option<&Rc<DataCenters>>) -> Self {
        let rack_aware = centers.map(|centers| Rc::new(RackAware::new(centers, &self.tokens)));
        Self { rack_aware, ..self }
    }

    pub(crate) fn data_centers(&self) -> Option<&DataCenters> {
        self.rack_aware.as_ref().map(|rule| &*rule.centers)
    }

    /// Splits the ring into 2^`bits` equal partitions by rounding each token down to a boundary. A partition
    /// belongs to the first token clockwise from its end. Tokens that collide keep their order. Only the
    /// first owns a range, but walks still visit the others.
    #[must_use]
    pub fn in_partitions(mut self, bits: u32) -> Self {
        let inside = u128::MAX.checked_shr(bits).unwrap_or(0);
        for token in Rc::make_mut(&mut self.tokens) {
            token.position.0 &= !inside;
        }
        self
    }

    /// Returns the tokens clockwise from zero. Each marks the end of the range it owns.
    pub fn tokens(&self) -> &[Token] {
        &self.tokens
    }

    /// Pins the preference list for `key`, or the default list if `key` is `None`.
    pub fn fix_walk(&mut self, key: Option<KeyId>, nodes: Vec<NodeId>) {
        match key {
            Some(key) => {
                Rc::make_mut(&mut self.fixed).insert(key, nodes);
            }
            None => self.fixed_for_all = Some(nodes),
        }
    }

    /// Returns true if a scenario pinned the key's preference list.
    pub(crate) fn is_fixed(&self, key: Key) -> bool {
        self.fixed.contains_key(&key.id) || self.fixed_for_all.is_some()
    }

    /// Returns the keys that have their own pinned preference list.
    pub fn fixed_keys(&self) -> impl Iterator<Item = Key> + '_ {
        self.fixed.keys().map(|id| Key { id: *id, position: Position::default() })
    }

    pub fn fixed_walk(&self, key: KeyId) -> Option<&[NodeId]> {
        self.fixed.get(&key).or(self.fixed_for_all.as_ref()).map(Vec::as_slice)
    }

    /// Returns the index of the first token clockwise from a position. [`Boundary`] decides exact matches.
    pub fn first_token(&self, position: Position) -> u32 {
        let at = match self.boundary {
            Boundary::Next => self.tokens.partition_point(|token| token.position <= position),
            Boundary::Own => self.tokens.partition_point(|token| token.position < position),
        };
        let wrapped = if at == self.tokens.len() { 0 } else { at };
        narrow(wrapped)
    }

    /// Returns the owner of every token, clockwise from a position.
    fn owners_from(&self, position: Position) -> impl Iterator<Item = NodeId> + '_ {
        let first = self.first_token(position) as usize;
        let (before, after) = self.tokens.split_at(first.min(self.tokens.len()));
        after.iter().chain(before).map(|token| token.owner)
    }

    /// Returns the preference list: the distinct nodes clockwise from the key. With data centers, the
    /// replicas come first.
    pub fn walk(&self, key: Key) -> impl Iterator<Item = NodeId> + '_ {
        let fixed = self.fixed_walk(key.id).unwrap_or(&[]);
        let mut met: Vec<NodeId> = Vec::with_capacity(8);
        let placed = self.rack_aware.as_ref().map_or(Vec::new(), |_| self.primaries(key, u8::MAX));
        fixed.iter().copied().chain(placed).chain(self.owners_from(key.position)).filter(
            move |node| {
                let is_new = !met.contains(node);
                if is_new {
                    met.push(*node);
                }
                is_new
            },
        )
    }

    /// Returns the candidate stand-ins in order: normally the nodes that follow the first `n` in the preference list. With
    /// [`Repeats::Kept`], it returns the owner of each remaining *token*, so a node can stand in twice or also be a primary
    /// (`riak_core_apl:get_apl_ann`).
    pub fn stand_ins(
        &self,
        key: Key,
        n: u8,
        repeats: Repeats,
    ) -> impl Iterator<Item = NodeId> + '_ {
        let keeps = repeats == Repeats::Kept;
        let is_fixed = self.fixed_walk(key.id).is_some();
        let rest = (!keeps).then(|| self.walk(key).skip(usize::from(n)));
        let tokens = (keeps && !is_fixed).then(|| self.past_primaries(key, n));
        let turns = (keeps && is_fixed).then(|| self.turns_past_primaries(key, n));
        let (rest, tokens) = (rest.into_iter().flatten(), tokens.into_iter().flatten());
        rest.chain(tokens).chain(turns.into_iter().flatten())
    }

    /// Returns the token owners that follow the last primary on the ring.
    fn past_primaries(&self, key: Key, n: u8) -> impl Iterator<Item = NodeId> + '_ {
        let mut met: Vec<NodeId> = Vec::with_capacity(usize::from(n));
        self.owners_from(key.position).skip_while(move |node| {
            let is_looking = met.len() < usize::from(n);
            if is_looking && !met.contains(node) {
                met.push(*node);
            }
            is_looking
        })
    }

    /// Cycles through a pinned preference list `n` times, starting after the primaries.
    fn turns_past_primaries(&self, key: Key, n: u8) -> impl Iterator<Item = NodeId> + use<> {
        let walk: Vec<NodeId> = self.walk(key).collect();
        let n = usize::from(n);
        let length = walk.len() * n;
        (n..n + length).map(move |place| walk[place % walk.len()])
    }

    /// Returns the first `n` nodes of the key's preference list, or all nodes with full replication.
    pub fn primaries(&self, key: Key, n: u8) -> Vec<NodeId> {
        if let Some(rule) = &self.rack_aware {
            return rule.replicas(&mut self.owners_from(key.position), n);
        }
        let count = if self.is_full { usize::MAX } else { usize::from(n) };
        // This is a hot path. Unlike `walk`, it needs no second list of visited nodes.
        let mut primaries = Vec::with_capacity(usize::from(n));
        let fixed = self.fixed_walk(key.id).unwrap_or(&[]);
        fixed.iter().copied().chain(self.owners_from(key.position)).all(|node| {
            if primaries.len() < count && primaries.iter().all(|known| *known != node) {
                primaries.push(node);
            }
            primaries.len() < count
        });
        primaries
    }

    /// Returns the nodes that share at least one range with `node`, sorted by id.
    pub fn replica_peers(&self, node: NodeId, n: u8) -> Vec<NodeId> {
        // A placeholder key with an unused id represents each range.
        let range = |token: &Token| Key { id: KeyId(u32::MAX), position: token.position };
        let fixed = self.fixed.keys().map(|id| Key { id: *id, position: Position::default() });
        let mut peers = BTreeSet::new();
        for key in self.tokens.iter().map(range).chain(fixed) {
            let primaries = self.primaries(key, n);
            if primaries.contains(&node) {
                peers.extend(primaries.into_iter().filter(|other| *other != node));
            }
        }
        peers.into_iter().collect()
    }

    /// Returns each node's share of the ring in thousandths, indexed by node id.
    pub fn shares_thousandths(&self, nodes: u16) -> Vec<u32> {
        let mut owned = vec![0_u128; usize::from(nodes)];
        let last = self.tokens.last().map_or(Position::default(), |token| token.position);
        let mut before = last;
        for (at, token) in self.tokens.iter().enumerate() {
            let length = token.position.0.wrapping_sub(before.0);
            before = token.position;
            if let Some(sum) = owned.get_mut(usize::from(token.owner.0)) {
                // If all tokens share one position, the first owns the whole ring and its length wraps to
                // zero.
                let whole = at == 0 && token.position == last;
                let length = if whole { u128::MAX } else { length };
                *sum = sum.saturating_add(length >> 32);
            }
        }
        let whole = u128::MAX >> 32;
        owned.iter().map(|sum| narrow::<u32>(sum * 1_000 / whole)).collect()
    }
}
