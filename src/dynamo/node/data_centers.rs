//! Requests in a cluster with data centers. A read asks the nearest replicas that count. A write goes to all
//! replicas, but only one copy crosses to each remote data center, where a replica passes it on (Cassandra's
//! `StorageProxy.sendToHintedReplicas`, `MutationVerbHandler`). Every replica answers the coordinator. If the
//! relay fails, its whole data center times out and gets hints.

use super::{Effects, Env, Node};
use crate::checked::saturate;
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::{ClientRequest, Message, RelayedWrite};
use crate::dynamo::note::Note;
use crate::dynamo::quorum::centers::CenterQuorum;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::Record;
use std::rc::Rc;

/// Returns how many answers the request needs from each data center, or `None` if it doesn't matter which data centers the
/// answers come from.
pub(super) fn center_quorum(env: Env<'_>, request: &ClientRequest) -> Option<Box<CenterQuorum>> {
    let (centers, policy) = (env.cluster.data_centers.as_ref()?, &env.cluster.policy);
    CenterQuorum::of(centers, request.counts_by(policy), request.level(policy))
}

/// Returns a write's quorum by data center, and how many extra answers the write needs. The extra answers are for the nodes
/// in `besides`, which are gaining or losing the key.
pub(super) fn with_pending(
    env: Env<'_>,
    request: &ClientRequest,
    besides: &[NodeId],
) -> (Option<Box<CenterQuorum>>, u8) {
    let mut by_center = center_quorum(env, request);
    let more = match &mut by_center {
        Some(each) => each.add_pending(besides),
        None => saturate::<u8>(besides.len()),
    };
    (by_center, more)
}

/// Picks one of `count` relays. Cassandra picks at random, but a node has no randomness of its own, so this
/// scrambles the operation's number (Fibonacci hashing).
fn relay_index(op: OpId, count: usize) -> usize {
    (op.0.wrapping_mul(0x9e37_79b9) >> 16) as usize % count.max(1)
}

impl Node {
    /// Returns the nearest of these nodes. On a tie, or without data centers, that's the first one.
    pub(super) fn nearest(
        &self,
        env: Env<'_>,
        nodes: &mut dyn Iterator<Item = NodeId>,
    ) -> Option<NodeId> {
        match &env.cluster.data_centers {
            Some(centers) => nodes.min_by_key(|node| centers.distance(self.id, *node)),
            None => nodes.next(),
        }
    }

    /// Returns the replicas in `plan` whose answers count toward a read's quorum, nearest first. If `needed` is given,
    /// returns only as many as must answer.
    pub(super) fn nearest_replicas(
        &self,
        env: Env<'_>,
        request: &ClientRequest,
        mut plan: Vec<Replica>,
        needed: Option<u8>,
    ) -> Vec<Replica> {
        let by_center = center_quorum(env, request);
        let mut chosen: Vec<Replica> = Vec::with_capacity(plan.len());
        while needed.is_none_or(|needed| chosen.len() < needed.into())
            && let Some(node) = self.nearest(env, &mut plan.iter().map(|it| it.holder))
        {
            plan.retain(|replica| replica.holder != node);
            let counts = by_center.as_ref().is_none_or(|each| match needed {
                Some(_) => each.has_room(node, &mut chosen.iter().map(|it| it.holder)),
                None => each.includes(node),
            });
            chosen.extend(counts.then_some(Replica::own(node)));
        }
        chosen
    }

    /// Sends a write to these replicas: directly in this node's data center, and through a relay in others.
    pub(super) fn send_write(
        &self,
        env: Env<'_>,
        request: &ClientRequest,
        record: &Rc<Record>,
        replicas: impl Iterator<Item = Replica>,
        effects: &mut Effects,
    ) {
        let centers = env.cluster.data_centers.as_deref();
        let mut remote = Vec::new();
        for replica in replicas {
            if centers.is_some_and(|centers| centers.are_apart(self.id, replica.holder)) {
                remote.push(replica.holder);
            } else {
                let message = self.write_to(env, request, replica, record, self.view.version);
                effects.send(self.id, Endpoint::Node(replica.holder), message);
            }
        }
        while let Some((centers, first)) = centers.zip(remote.first().copied()) {
            let together = remote.extract_if(.., |node| !centers.are_apart(first, *node));
            self.send_through_relay(env, request, record, together.collect(), effects);
        }
    }

    /// Sends a write to `others`, the replicas in one remote data center, as a single message. One of them receives it and
    /// relays it to the rest.
    #[cold]
    fn send_through_relay(
        &self,
        env: Env<'_>,
        request: &ClientRequest,
        record: &Rc<Record>,
        mut others: Vec<NodeId>,
        effects: &mut Effects,
    ) {
        // A node that gains or loses the key gets the write even if it seems to be down.
        let mut up = others.clone();
        up.retain(|node| self.volatile.failure_detector.trusts(*node, env.now));
        let relay = *up.get(relay_index(request.op, up.len())).unwrap_or(&others[0]);
        others.retain(|node| *node != relay);
        let mut message =
            self.write_to(env, request, Replica::own(relay), record, self.view.version);
        if !others.is_empty() {
            effects.note(Note::Relays { op: request.op, relay, others: others.as_slice().into() });
            let relayed = RelayedWrite { put: message, coordinator: self.id, others };
            message = Message::Relay(Rc::new(relayed));
        }
        effects.send(self.id, Endpoint::Node(relay), message);
    }

    /// Forwards a relayed write to the other replicas. Also handles this node's own copy, as if the coordinator had sent
    /// it.
    #[cold]
    pub(super) fn receive_relayed(
        &mut self,
        env: Env<'_>,
        relayed: &RelayedWrite,
        effects: &mut Effects,
    ) {
        let &RelayedWrite { ref put, coordinator, ref others } = relayed;
        if let Some(op) = put.op().filter(|_| !others.is_empty()) {
            effects.note(Note::Relays { op, relay: self.id, others: others.as_slice().into() });
        }
        for other in others {
            let mut put = put.clone();
            if let Message::ReplicaPut { replica, .. } = &mut put {
                *replica = Replica::own(*other);
            }
            let passed = RelayedWrite { put, coordinator, others: Vec::new() };
            effects.send(self.id, Endpoint::Node(*other), Message::Relay(Rc::new(passed)));
        }
        self.receive_put(env, Endpoint::Node(coordinator), put, effects);
    }
}
