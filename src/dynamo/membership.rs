//! One node's view of the cluster membership (section 4.8.1). An operator adds or removes nodes. Views are
//! versioned and spread through gossip or refusals, and the newer one wins. While views differ, reads must
//! still find every acknowledged write.
//!
//! A ring change therefore has two stages, each with its own version, so that the quorums of coordinators one
//! version apart always overlap (Cassandra's pending ranges, `blockFor + pending`; joint configurations in
//! Ongaro 2014, section 4.3):
//!
//! - *Transferring*: reads use the old ring, and old owners stream their ranges to new owners. A write goes
//!   to both and needs one extra acknowledgement per new owner.
//! - *Handing over*: reads use the new ring. Writes still go to both, until every old owner knows that it no
//!   longer serves reads.
//!
//! After that, only the new ring is used and old owners drop their ranges. A replica refuses a coordinator
//! whose view is so old that it would count the wrong replicas.
//!
//! A change waits for nodes that are down, because they may hold the only copy of a write. Only an operator
//! can declare a node gone, by removing or replacing it. The change then restarts without that node.
//! Otherwise two dead nodes could never be replaced.

mod handovers;

use super::ids::{Key, KeyId, NodeId, by_number};
use super::ring::Ring;
use std::rc::Rc;

/// A counter that increases with each stage of a membership change.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct RingVersion(pub u16);

impl RingVersion {
    fn next(self) -> Self {
        Self(self.0.saturating_add(1))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChangePhase {
    /// Ranges are being streamed. Reads use the old ring.
    Transferring,
    /// Reads use the new ring. The old owners are being notified.
    HandingOver,
}

/// A membership change in progress.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Change {
    pub stage: ChangePhase,
    /// The ring that reads don't use: the new ring while transferring, and the old ring while handing over.
    pub other: Rc<Ring>,
    pub joins: Rc<[NodeId]>,
    pub leaves: Rc<[NodeId]>,
    /// Leaving nodes that were already dead. Other replicas stream their ranges.
    pub dead: Rc<[NodeId]>,
    /// The nodes that must finish before the next stage, sorted by id.
    pub awaited: Vec<NodeId>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MembershipView {
    pub version: RingVersion,
    /// The ring that reads use.
    pub ring: Rc<Ring>,
    /// All members, including joining and leaving ones, sorted by id.
    pub members: Rc<[NodeId]>,
    pub change: Option<Change>,
}

/// A requested membership change.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ChangeRequest {
    pub joins: Vec<NodeId>,
    pub leaves: Vec<NodeId>,
    /// The leaving nodes that are dead.
    pub dead: Vec<NodeId>,
    /// Pairs of a leaving node and the joining node that takes over its tokens.
    pub replaces: Vec<(NodeId, NodeId)>,
}

impl ChangeRequest {
    /// Combines two requests for a membership change. A node that is removed while joining never joins. Its replacement
    /// inherits the tokens that it was going to take over. If both requests replace the same node, the later one wins.
    #[must_use]
    pub fn and(self, later: Self) -> Self {
        let gone = |node: &NodeId| later.leaves.contains(node);
        let heir = |node: NodeId| {
            later.replaces.iter().find(|(old, _)| *old == node).map_or(node, |(_, new)| *new)
        };
        let is_replaced_anew = |old: &NodeId| later.replaces.iter().any(|(other, _)| other == old);
        let earlier = self.replaces.iter().filter(|(old, _)| !is_replaced_anew(old));
        let earlier = earlier.map(|(old, new)| (*old, heir(*new)));
        let replaces = earlier.filter(|(_, new)| !gone(new)).chain(later.replaces.iter().copied());
        let (joins, leaves) = (self.joins.iter().filter(|node| !gone(node)), &self.leaves);
        Self {
            joins: joins.chain(&later.joins).copied().collect(),
            leaves: leaves.iter().chain(&later.leaves).copied().collect(),
            dead: [self.dead.as_slice(), &later.dead].concat(),
            replaces: replaces.collect(),
        }
    }
}

/// A function that picks nodes during a membership change. It gets a key's primaries on the ring that reads use, then those
/// on the other ring.
type Found<'a> = dyn Fn(&[NodeId], &[NodeId]) -> Vec<NodeId> + 'a;

impl MembershipView {
    /// Creates the initial view, which all nodes share.
    pub(crate) fn first(ring: Rc<Ring>, nodes: u16) -> Self {
        let members = (0..nodes).map(NodeId).collect();
        Self { ring, members, ..Self::default() }
    }

    /// Returns the view that starts a change. No other change may be in progress.
    #[must_use]
    pub(crate) fn begin(&self, ring: Ring, wanted: &ChangeRequest, n: u8) -> Self {
        let members = by_number([&self.members, wanted.joins.as_slice()].concat());
        let mut view = Self {
            version: self.version.next(),
            ring: Rc::clone(&self.ring),
            members: members.into(),
            change: Some(Change {
                stage: ChangePhase::Transferring,
                other: Rc::new(ring),
                joins: wanted.joins.as_slice().into(),
                leaves: wanted.leaves.as_slice().into(),
                dead: wanted.dead.as_slice().into(),
                awaited: Vec::new(),
            }),
        };
        let awaited = view.senders(n);
        if let Some(change) = &mut view.change {
            change.awaited = awaited;
        }
        view.advanced(n)
    }

    /// Returns the view after a change that takes effect at once. It's for clusters in which every member holds every
    /// key: no ranges move, and new nodes fetch their data from the leader.
    #[must_use]
    pub(crate) fn changed(&self, ring: Ring, wanted: &ChangeRequest) -> Self {
        let members = [&self.members, wanted.joins.as_slice()].concat();
        let stays = |node: &NodeId| !wanted.leaves.contains(node);
        Self {
            version: self.version.next(),
            ring: Rc::new(ring),
            members: by_number(members.into_iter().filter(stays).collect()).into(),
            change: None,
        }
    }

    /// Aborts a change that is still transferring, and returns the old ring without the joining nodes.
    /// Returns `None` if there is no such change.
    pub(crate) fn before_change(&self) -> Option<Self> {
        let change = self.change.as_ref()?;
        let stays = |node: &NodeId| !change.joins.contains(node);
        let members = self.members.iter().copied().filter(stays).collect();
        // Nodes that miss the abort may still finish the change, which uses two versions.
        let version = RingVersion(self.version.0.saturating_add(3));
        let view = Self { version, members, change: None, ..self.clone() };
        (change.stage == ChangePhase::Transferring).then_some(view)
    }

    /// Returns the view after `node` has finished its work in the current stage of a membership change, or `None` if the
    /// change isn't waiting for that node.
    pub(crate) fn without(&self, node: NodeId, n: u8) -> Option<Self> {
        let change = self.change.as_ref()?;
        let place = change.awaited.binary_search(&node).ok()?;
        let mut view = self.clone();
        view.change.as_mut()?.awaited.remove(place);
        Some(view.advanced(n))
    }

    /// Merges two views. Returns `None` if `other` adds nothing.
    pub(crate) fn merged(&self, other: &Self, n: u8) -> Option<Self> {
        if other.version > self.version {
            return Some(other.clone());
        }
        let (Some(mine), Some(theirs)) = (&self.change, &other.change) else { return None };
        let is_both = |node: &NodeId| theirs.awaited.contains(node);
        if other.version < self.version || mine.awaited.iter().all(is_both) {
            return None;
        }
        let mut view = self.clone();
        view.change.as_mut()?.awaited.retain(is_both);
        Some(view.advanced(n))
    }

    /// Returns true if this view has a higher version than `other`. On a tie, the newer view is the one whose membership
    /// change waits for fewer nodes.
    pub(crate) fn is_newer_than(&self, other: &Self) -> bool {
        let awaited = |view: &Self| view.change.as_ref().map_or(0, |change| change.awaited.len());
        (self.version, awaited(other)) > (other.version, awaited(self))
    }

    /// Advances the membership change through its stages, until a stage has to wait for a node or the change is complete.
    fn advanced(mut self, n: u8) -> Self {
        while let Some(change) = self.change.take_if(|change| change.awaited.is_empty()) {
            self.version = self.version.next();
            if change.stage == ChangePhase::Transferring {
                let other = std::mem::replace(&mut self.ring, change.other.clone());
                let stage = ChangePhase::HandingOver;
                self.change = Some(Change { stage, other, ..change });
                let awaited = self.losers(n);
                if let Some(change) = &mut self.change {
                    change.awaited = awaited;
                }
            } else {
                let left = |node: &NodeId| change.leaves.contains(node);
                self.members = self.members.iter().copied().filter(|node| !left(node)).collect();
            }
        }
        self
    }

    /// Returns true if no change is in progress.
    pub(crate) fn is_settled(&self) -> bool {
        self.change.is_none()
    }

    /// Returns the nodes clockwise from the key, and then the members that own no token.
    pub(crate) fn nodes_from(&self, key: Key) -> Vec<NodeId> {
        let mut nodes = Vec::from_iter(self.ring.walk(key));
        let unplaced = Vec::from_iter(self.members.iter().filter(|node| !nodes.contains(node)));
        nodes.extend(unplaced);
        nodes
    }

    /// Returns true if the node serves requests: it's a member and is neither bootstrapping nor leaving.
    pub(crate) fn serves(&self, node: NodeId) -> bool {
        let is_member = self.members.binary_search(&node).is_ok();
        is_member
            && self.change.as_ref().is_none_or(|change| {
                let joins =
                    change.stage == ChangePhase::Transferring && change.joins.contains(&node);
                !joins && !change.leaves.contains(&node)
            })
    }

    /// Returns the pending replicas: the nodes that gain or lose the key during a change. A write goes to them
    /// as well as to the key's replicas.
    pub(crate) fn besides(&self, key: Key, n: u8) -> Vec<NodeId> {
        let Some(change) = &self.change else { return Vec::new() };
        let read = self.ring.primaries(key, n);
        let mut others = change.other.primaries(key, n);
        others.retain(|node| !read.contains(node) && !change.dead.contains(node));
        others
    }

    /// Returns the nodes to which `node` must stream `key`. Usually only a node that is losing the key, or holds a stray
    /// copy, streams it. But every replica streams it to a dead node's successor, because the dead node may have
    /// acknowledged a write that only one other replica holds. Every replica also streams it to a new replica, if the key
    /// had fewer than N.
    pub(crate) fn heirs(&self, node: NodeId, key: Key, n: u8) -> Vec<NodeId> {
        if self.ring.has_full_replicas() {
            return Vec::new();
        }
        let Some(change) = &self.change else {
            let primaries = self.ring.primaries(key, n);
            let is_stray = !primaries.contains(&node);
            let heir = is_stray.then(|| self.preferring_neighbors(node, primaries.into_iter()));
            return heir.flatten().into_iter().collect();
        };
        let (old, new) = match change.stage {
            ChangePhase::Transferring => (&self.ring, &change.other),
            ChangePhase::HandingOver => (&change.other, &self.ring),
        };
        let (old, new) = (old.primaries(key, n), new.primaries(key, n));
        let gained = self.handovers(&old, &new);
        let of_dead = gained.iter().filter(|(loser, _)| change.has_no_sender(*loser));
        let mut heirs: Vec<NodeId> = of_dead.map(|(_, gainer)| *gainer).collect();
        if new.contains(&node) {
            heirs.retain(|_| old.contains(&node));
            return heirs;
        }
        let own = gained.iter().find(|(loser, _)| *loser == Some(node)).map(|(_, gainer)| *gainer);
        // Send a stray copy to a replica that serves reads.
        let read = if change.stage == ChangePhase::Transferring { &old } else { &new };
        let alive = read.iter().copied().filter(|node| !change.dead.contains(node));
        let own = own.or_else(|| self.preferring_neighbors(node, alive));
        heirs.extend(own.filter(|own| *own != node && !heirs.contains(own)));
        heirs
    }

    /// Returns the nodes that have ranges to stream, sorted by id.
    fn senders(&self, n: u8) -> Vec<NodeId> {
        let Some(change) = &self.change else { return Vec::new() };
        self.everywhere(n, &|old, new| {
            let handovers = self.handovers(old, new);
            let mut losers: Vec<NodeId> =
                handovers.iter().filter_map(|(loser, _)| *loser).collect();
            if handovers.iter().any(|(loser, _)| change.has_no_sender(*loser)) {
                losers.extend(old.iter().copied().filter(|node| new.contains(node)));
                losers.retain(|node| !change.dead.contains(node));
            }
            losers
        })
    }

    /// Returns the nodes that the current change depends on, both senders and receivers.
    pub(crate) fn needed(&self, n: u8) -> Vec<NodeId> {
        let Some(change) = &self.change else { return Vec::new() };
        let gainers = match change.stage {
            ChangePhase::Transferring => self.everywhere(n, &|old, new| {
                self.handovers(old, new).iter().map(|(_, gainer)| *gainer).collect()
            }),
            ChangePhase::HandingOver => Vec::new(),
        };
        by_number([change.awaited.as_slice(), &gainers].concat())
    }

    /// Returns the nodes that lose a range, sorted by id.
    fn losers(&self, n: u8) -> Vec<NodeId> {
        let dead = self.change.as_ref().map(|change| Rc::clone(&change.dead)).unwrap_or_default();
        self.everywhere(n, &|new, old| {
            let losers = self.handovers(old, new).into_iter().filter_map(|(loser, _)| loser);
            losers.filter(|node| !dead.contains(node)).collect()
        })
    }

    /// Compares the primaries before and after a membership change, for every token and every pinned preference list. `of`
    /// gets the primaries on the ring that reads use, then those on the other ring. Returns the distinct nodes that `of`
    /// picks, sorted by id.
    fn everywhere(&self, n: u8, of: &Found<'_>) -> Vec<NodeId> {
        let Some(change) = &self.change else { return Vec::new() };
        let (read, other) = (&self.ring, &change.other);
        let places = read.tokens().iter().chain(other.tokens()).map(|token| token.position);
        let places = places.map(|position| Key { id: KeyId(u32::MAX), position });
        let keys = places.chain(read.fixed_keys());
        let mut found = Vec::new();
        for key in keys {
            found.append(&mut of(&read.primaries(key, n), &other.primaries(key, n)));
        }
        by_number(found)
    }

    /// Returns true if `node` refuses a write sent under the outdated ring `version`. It refuses unless it's a replica of
    /// the key on every ring now in use. Accepting would let the coordinator count a copy that readers won't look at.
    pub(crate) fn refuses_write(
        &self,
        node: NodeId,
        key: Key,
        n: u8,
        version: RingVersion,
    ) -> bool {
        if version >= self.joint_since() {
            return false;
        }
        let is_in = |ring: &Ring| ring.primaries(key, n).contains(&node);
        !is_in(&self.ring) || self.change.as_ref().is_some_and(|change| !is_in(&change.other))
    }

    /// Returns true if `node` refuses a read sent with this ring version.
    pub(crate) fn refuses_read(&self, node: NodeId, key: Key, n: u8, version: RingVersion) -> bool {
        version < self.version && !self.ring.primaries(key, n).contains(&node)
    }

    /// Returns the latest ring version that changed which nodes receive writes. Both stages of a membership change send
    /// writes to the same nodes.
    fn joint_since(&self) -> RingVersion {
        match &self.change {
            Some(Change { stage: ChangePhase::HandingOver, .. }) => {
                RingVersion(self.version.0.saturating_sub(1))
            }
            _ => self.version,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dynamo::ids::Position;
    use crate::dynamo::ring::Token;

    const N: u8 = 1;

    /// Returns a ring of two nodes with one token each, and a key that the first node owns.
    fn ring() -> (Ring, Key) {
        let token = |node, position| Token { position: Position(position), owner: NodeId(node) };
        let ring = Ring::new(vec![token(0, 100), token(1, 200)]);
        (ring, Key { id: KeyId(0), position: Position(50) })
    }

    #[test]
    fn a_former_replica_refuses_stale_coordinators() {
        let (ring, key) = ring();
        let old = RingVersion(0);
        let view = MembershipView {
            version: RingVersion(2),
            ..MembershipView::first(Rc::new(ring.clone()), 2)
        };
        let (replica, other) = (NodeId(0), NodeId(1));
        assert_eq!(ring.primaries(key, N), [replica]);
        assert!(view.refuses_write(other, key, N, old) && view.refuses_read(other, key, N, old));
        assert!(!view.refuses_write(replica, key, N, old));
        assert!(!view.refuses_read(replica, key, N, old));
        assert!(!view.refuses_write(other, key, N, view.version));
        assert!(!view.refuses_read(other, key, N, view.version));
    }

    #[test]
    fn old_and_new_owners_refuse_stale_writes_during_a_change() {
        let (ring, key) = ring();
        let first = MembershipView::first(Rc::new(ring.clone()), 2);
        let other = Ring::new(ring.tokens().iter().rev().copied().take(1).collect());
        let wanted = ChangeRequest { leaves: vec![NodeId(0)], ..ChangeRequest::default() };
        let view = first.begin(other, &wanted, N);
        assert!(view.refuses_write(NodeId(0), key, N, first.version));
        assert!(view.refuses_write(NodeId(1), key, N, first.version));
        assert!(!view.refuses_write(NodeId(0), key, N, view.version));
    }

    /// Starts the join of a third node, which takes ranges from both other nodes. Returns the view before the join, the
    /// view during it, and a key that moves to the new node.
    fn joining() -> (MembershipView, MembershipView, Key) {
        let (ring, key) = ring();
        let token = |position| Token { position: Position(position), owner: NodeId(2) };
        let other = Ring::new([ring.tokens(), &[token(60), token(160)]].concat());
        let first = MembershipView::first(Rc::new(ring), 2);
        let wanted = ChangeRequest { joins: vec![NodeId(2)], ..ChangeRequest::default() };
        let view = first.begin(other, &wanted, N);
        (first, view, key)
    }

    fn awaited(view: &MembershipView) -> &[NodeId] {
        view.change.as_ref().map_or(&[], |change| &change.awaited)
    }

    #[test]
    fn merged_views_wait_only_for_nodes_pending_in_both() {
        let (first, view, _) = joining();
        assert_eq!(awaited(&view), [NodeId(0), NodeId(1)]);
        let without = |node| view.without(NodeId(node), N).expect("the node is pending");
        let (one, other) = (without(0), without(1));
        assert_eq!((awaited(&one), awaited(&other)), (&[NodeId(1)][..], &[NodeId(0)][..]));
        assert_eq!(view.merged(&one, N), Some(one.clone()));
        assert_eq!(one.merged(&view, N), None);
        assert!(one.is_newer_than(&view) && !view.is_newer_than(&one) && !one.is_newer_than(&one));
        let both = one.merged(&other, N).expect("the merge makes progress");
        assert_eq!(both.change.as_ref().map(|change| change.stage), Some(ChangePhase::HandingOver));
        assert_eq!((both.merged(&one, N), both.merged(&first, N)), (None, None));
        assert_eq!(one.merged(&both, N), Some(both.clone()));
        assert!(both.is_newer_than(&one) && !one.is_newer_than(&both));
    }

    #[test]
    fn a_joining_node_serves_after_its_transfers_finish() {
        let (first, view, key) = joining();
        let done = view.without(NodeId(0), N).and_then(|view| view.without(NodeId(1), N));
        let handing = done.expect("both nodes were pending");
        let who = |view: &MembershipView| {
            (0..4).map(|node| view.serves(NodeId(node))).collect::<Vec<_>>()
        };
        assert_eq!(who(&first), [true, true, false, false]);
        assert_eq!(who(&view), [true, true, false, false]);
        assert_eq!(who(&handing), [true, true, true, false]);
        assert_eq!(
            (view.besides(key, N), handing.besides(key, N)),
            (vec![NodeId(2)], vec![NodeId(0)])
        );
        // Writes have gone to both old and new owners since the change started.
        assert!(!handing.refuses_write(NodeId(0), key, N, view.version));
        assert!(handing.refuses_write(NodeId(0), key, N, first.version));
    }

    #[test]
    fn surviving_replicas_stream_a_dead_nodes_ranges() {
        let token =
            |node| Token { position: Position(100 * u128::from(node)), owner: NodeId(node) };
        let first = MembershipView::first(Rc::new(Ring::new((0..3).map(token).collect())), 3);
        let dead = vec![NodeId(0)];
        let wanted = ChangeRequest { leaves: dead.clone(), dead, ..ChangeRequest::default() };
        let view = first.begin(Ring::new((1..3).map(token).collect()), &wanted, 2);
        assert_eq!(awaited(&view), [NodeId(1), NodeId(2)]);
        assert!(!view.serves(NodeId(0)) && view.serves(NodeId(1)));
        let handing = view.without(NodeId(1), 2).and_then(|view| view.without(NodeId(2), 2));
        assert!(handing.is_some_and(|view| view.is_settled()), "dead nodes don't block it");
    }
}
