//! The copies of a key that the cluster could still recover.

use super::{Health, Host, World};
use crate::dynamo::ids::KeyId;
use crate::dynamo::node::Node;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::reconcile;
use crate::dynamo::store::Hint;
use crate::dynamo::version::Record;
use crate::time::SimTime;
use std::rc::Rc;

/// Returns true if the same writes are in effect in both copies. Plain equality won't do, because a row keeps the time
/// of a delete that removed nothing from it.
fn has_same_writes(one: &Record, other: &Record) -> bool {
    let standing = |it: &Record| Vec::from_iter(it.siblings.iter().flat_map(|it| it.standing()));
    one.values().eq(other.values()) && standing(one) == standing(other)
}

impl World {
    /// Returns the key's copies and hints on nodes that are up or may restart, the nodes' own copies first.
    /// A hint counts until it expires, since it can still be delivered.
    pub(crate) fn surviving_copies(
        &self,
        key: KeyId,
        at: SimTime,
    ) -> impl Iterator<Item = &Rc<Record>> {
        self.copies_and_hints(key, at, |_| true)
    }

    /// Works like `surviving_copies`, but leaves out the hints that would lose against their target's copy.
    pub(crate) fn lasting_copies(
        &self,
        key: KeyId,
        at: SimTime,
    ) -> impl Iterator<Item = &Rc<Record>> {
        let versioning = self.cluster.policy.versioning_of_copies();
        self.copies_and_hints(key, at, move |hint| {
            let target =
                self.hosts.iter().find(|it| it.node.id() == hint.target && !self.is_gone(it));
            target.and_then(|it| self.copy_in_use(&it.node, key)).is_none_or(|own| {
                reconcile::of_answers(versioning, [own, &hint.record])
                    .is_none_or(|it| !it.same_as(own) && !has_same_writes(&it, own))
            })
        })
    }

    fn copies_and_hints(
        &self,
        key: KeyId,
        at: SimTime,
        counts: impl Fn(&Hint) -> bool,
    ) -> impl Iterator<Item = &Rc<Record>> {
        let nodes = || self.hosts.iter().filter(|host| !self.is_gone(host)).map(|host| &host.node);
        let own = nodes().filter_map(move |node| self.copy_in_use(node, key));
        let hinted = nodes().flat_map(|node| node.store().hinted());
        let hinted = hinted.filter(move |(_, of, _)| *of == key).map(|(.., copy)| copy);
        let hints = nodes().flat_map(move |node| self.valid_hints(node, at));
        own.chain(hinted)
            .chain(hints.filter(move |it| it.key.id == key && counts(it)).map(|it| &it.record))
    }

    /// Returns the key's Paxos proposals that were accepted but not seen committed, on nodes that are up or may
    /// restart.
    pub(crate) fn surviving_proposals(&self, key: KeyId) -> impl Iterator<Item = &Rc<Record>> {
        let hosts = self.hosts.iter().filter(|host| !self.is_gone(host));
        hosts.filter_map(move |host| host.node.store().acceptor(key)?.unfinished())
    }

    /// Returns the node's own copy of the key, unless it's left over from a range that the node no longer serves.
    pub(crate) fn copy_in_use<'a>(&self, node: &'a Node, key: KeyId) -> Option<&'a Rc<Record>> {
        let copy = node.store().get(key, Replica::own(node.id()))?;
        (!node.is_leftover(key, self.cluster.policy.quorum.n)).then_some(copy)
    }

    /// Returns true if the node is down and has left or is leaving, so its data is unrecoverable. A running
    /// node can still hand data over, and a crashed member may restart.
    fn is_gone(&self, host: &Host) -> bool {
        let (view, node) = (&self.cluster.view, host.node.id());
        let is_leaving = || view.change.as_ref().is_some_and(|it| it.leaves.contains(&node));
        host.health == Health::Down && (view.members.binary_search(&node).is_err() || is_leaving())
    }
}
