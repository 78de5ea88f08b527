//! The responding side of an exchange: answers from a tree snapshot and merges differing copies.

use super::{Effects, Env, Node};
use crate::dynamo::ids::{Endpoint, Key, NodeId};
use crate::dynamo::merkle::{MerkleTree, TreeQuestion, object_hash};
use crate::dynamo::message::{ExchangeStep, Message};
use crate::dynamo::node::Cluster;
use crate::dynamo::policy::Policy;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::reconcile;
use crate::dynamo::version::Record;
use crate::time::SimTime;
use std::rc::Rc;

/// Returns the copy without its purgeable tombstones.
fn lasting(policy: &Policy, record: &Rc<Record>, now: SimTime) -> Option<Rc<Record>> {
    match policy.tombstone_grace.filter(|_| !policy.reaps_tombstones) {
        Some(grace) => record.purged(now, grace),
        None => Some(Rc::clone(record)),
    }
}

impl Node {
    /// Builds the tree over the keys for which both this node and the peer are primaries.
    pub fn tree_with(&self, now: SimTime, cluster: &Cluster, peer: NodeId) -> MerkleTree {
        let (policy, ring) = (&cluster.policy, &self.view.ring);
        let is_shared = |key: Key| {
            let primaries = ring.primaries(key, policy.quorum.n);
            self.id != peer && primaries.contains(&self.id) && primaries.contains(&peer)
        };
        let shared = self.store.placed().filter(|(key, _)| is_shared(*key));
        let hashes = shared.filter_map(|(key, record)| {
            lasting(policy, record, now).map(|record| (key, object_hash(&record)))
        });
        MerkleTree::of(policy.merkle_tree.into(), hashes)
    }

    /// Answers from the snapshot taken when the exchange started. Ignores older exchanges, which the
    /// initiator has already abandoned.
    pub(super) fn serve_ask(
        &mut self,
        env: Env<'_>,
        peer: NodeId,
        exchange: u32,
        ask: TreeQuestion,
        effects: &mut Effects,
    ) {
        let known =
            self.anti_entropy.answering.get(&peer).filter(|(number, _)| *number >= exchange);
        let tree = match known {
            Some((number, _)) if *number > exchange => return,
            Some((_, tree)) => Rc::clone(tree),
            None => {
                let tree = Rc::new(self.tree_with(env.now, env.cluster, peer));
                let state = Rc::make_mut(&mut self.anti_entropy);
                state.answering.insert(peer, (exchange, Rc::clone(&tree)));
                tree
            }
        };
        let step = ExchangeStep::Answer(ask, tree.answer(ask));
        effects.send(self.id, Endpoint::Node(peer), Message::Compare { exchange, step });
    }

    /// Merges the peer's copy of `key`, if it sent one, into this node's. Replies with the merged copy, or with no copy if
    /// the peer's is already the same.
    pub(super) fn serve_copy(
        &mut self,
        env: Env<'_>,
        peer: NodeId,
        exchange: u32,
        key: Key,
        sent: Option<&Rc<Record>>,
        effects: &mut Effects,
    ) {
        let own = Replica::own(self.id);
        if let Some(record) = sent {
            self.merge_peer_copy(env, key, record, effects);
        }
        let here = self.store.get(key.id, own);
        let here = here.filter(|here| !sent.is_some_and(|sent| here.same_as(sent)));
        let step = ExchangeStep::CopyDone(key, here.cloned());
        effects.send(self.id, Endpoint::Node(peer), Message::Compare { exchange, step });
    }

    /// Merges a peer's copy into this node's, using the merge rules for reads. The rules for writes won't do: under
    /// last-arrival-wins, the two nodes would just swap copies.
    pub(super) fn merge_peer_copy(
        &mut self,
        env: Env<'_>,
        key: Key,
        record: &Rc<Record>,
        effects: &mut Effects,
    ) {
        let (versioning, own) = (env.cluster.policy.versioning, Replica::own(self.id));
        let merged = match self.store.get(key.id, own) {
            Some(here) => reconcile::of_readers(versioning, here, record),
            None => Rc::clone(record),
        };
        self.keep(env, None, key, own, &merged, effects);
    }
}
