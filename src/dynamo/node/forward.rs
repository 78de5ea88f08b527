//! Forwards a request to a node that can coordinate it: a replica of the key, which increments the clock in
//! its own copy (section 4.5), or the partition's leader. The forwarder waits for an acknowledgement and
//! tries another node if none arrives (`ack_execute` in Riak's `riak_kv_put_fsm`). Otherwise one dead node
//! would swallow every forwarded write.
//!
//! If the connection fails, nothing was sent and a retry is safe. A node that accepted the request but hasn't
//! answered may still execute it, so it can run twice. Cassandra therefore waits for an increment's one
//! target until the request times out.

use super::{Effect, Effects, Env, Node};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::membership::RingVersion;
use crate::dynamo::message::{ClientReply, ClientRequest, GossipMessage, Message, Outcome};
use crate::dynamo::note::{Goal, Note, Reason, RollCall};
use crate::dynamo::quorum::level::Shortfall;
use crate::time::SimTime;
use std::rc::Rc;

/// A forwarded request that hasn't been acknowledged yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Forwarded {
    pub(crate) request: Rc<ClientRequest>,
    /// The node that the request was last forwarded to.
    to: NodeId,
    /// The nodes that the request was forwarded to earlier, and that failed.
    tried: Vec<NodeId>,
    /// When the wait for the latest forwarding target times out, assuming the connection to it succeeded.
    until: SimTime,
}

impl Forwarded {
    /// Returns the node that the request was last forwarded to.
    pub fn to(&self) -> NodeId {
        self.to
    }

    /// Returns every node that the request has been forwarded to, including the latest.
    pub fn tried(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.tried.iter().copied().chain([self.to])
    }

    /// Returns when the wait for the latest forwarding target times out, assuming the connection to it succeeded.
    #[cfg(test)]
    pub fn until(&self) -> SimTime {
        self.until
    }
}

/// Why a coordinator doesn't begin a request.
#[derive(Clone, Copy)]
pub(super) struct Refusal {
    pub outcome: Outcome,
    /// How many nodes the request needs.
    pub needed: u8,
    pub shortfall: Shortfall,
}

impl Refusal {
    pub fn unavailable(needed: u8, shortfall: Shortfall) -> Self {
        Self { outcome: Outcome::Unavailable, needed, shortfall }
    }
}

impl Node {
    /// Returns the forwarded requests that haven't been acknowledged yet.
    pub fn forwarded_under(&self) -> impl Iterator<Item = (OpId, &Forwarded)> {
        self.volatile.forwarded.iter().map(|(op, forwarded)| (*op, forwarded))
    }

    /// Handles an incoming request. Ignores a client's duplicate of one that's already being forwarded.
    pub(super) fn take_request(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        request: &Rc<ClientRequest>,
        effects: &mut Effects,
    ) {
        if request.intent.is_some() {
            return match self.received.insert(request.write_id()) {
                true => self.coordinate(env, from, request, &[], effects),
                false => self.confirm_request(env, from, request, effects),
            };
        }
        let is_twice = matches!(from, Endpoint::Client(_))
            && self.volatile.forwarded.contains_key(&request.op);
        if !is_twice {
            self.coordinate(env, from, request, &[], effects);
        }
    }

    /// Forwards a request to the node `to`. If the request was already forwarded here, its sender disagrees with this node
    /// about the ring. This node then sends back its own view of the ring. Each request is forwarded only once per ring
    /// version, to prevent loops.
    pub(super) fn forward(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        request: &Rc<ClientRequest>,
        to: NodeId,
        tried: &[NodeId],
        effects: &mut Effects,
    ) {
        let (op, version) = (request.op, self.view.version);
        if matches!(from, Endpoint::Node(_)) && version > RingVersion::default() {
            // Don't acknowledge, so that the sender tries another node.
            if self.volatile.passed_on_under.insert(op, version) == Some(version) {
                return;
            }
            let news = GossipMessage::Ring(Rc::clone(&self.view));
            effects.send(self.id, from, Message::Gossip(Rc::new(news)));
        }
        self.confirm_request(env, from, request, effects);
        effects.note(Note::Forwards { op, to });
        if env.cluster.manual {
            let message = Message::Request(Rc::clone(request));
            return effects.send(self.id, Endpoint::Node(to), message);
        }
        let policy = &env.cluster.policy;
        let timeout = match request.is_forwarded_once(policy) {
            true => policy.request_timeout,
            false => policy.replica_timeout,
        };
        let (until, tried) = (env.now + timeout, tried.to_vec());
        let forwarded = Forwarded { request: Self::accepted(from, request), to, tried, until };
        self.volatile.forwarded.insert(op, forwarded);
        effects.0.push(Effect::HandOn(Rc::clone(request), to, timeout));
    }

    /// Marks a forwarded request as possibly started. The forwarder may miss the acknowledgement and retry
    /// elsewhere, so this node can no longer guarantee that nothing happened.
    pub(super) fn accepted(from: Endpoint, request: &Rc<ClientRequest>) -> Rc<ClientRequest> {
        let mut request = Rc::clone(request);
        if matches!(from, Endpoint::Node(_)) && !request.may_have_begun {
            Rc::make_mut(&mut request).may_have_begun = true;
        }
        request
    }

    /// Acknowledges a request if another node forwarded it.
    pub(super) fn confirm_request(
        &self,
        env: Env<'_>,
        from: Endpoint,
        request: &ClientRequest,
        effects: &mut Effects,
    ) {
        if matches!(from, Endpoint::Node(_)) && !env.cluster.manual {
            effects.send(self.id, from, Message::ForwardAck { op: request.op, key: request.key });
        }
    }

    pub(super) fn on_forward_ack(&mut self, from: Endpoint, op: OpId) {
        if self.volatile.forwarded.get(&op).is_some_and(|known| Endpoint::Node(known.to) == from) {
            self.volatile.forwarded.remove(&op);
        }
    }

    /// Relays a refusal of a forwarded request to the client. Skips this if the refusal comes from a node that was tried
    /// earlier, or if another node may have started the request.
    pub(super) fn on_forward_refused(
        &mut self,
        from: Endpoint,
        reply: &Rc<ClientReply>,
        effects: &mut Effects,
    ) {
        let Some(known) = self.volatile.forwarded.get(&reply.op) else { return };
        if Endpoint::Node(known.to) == from {
            if !known.request.may_have_begun {
                let client = Endpoint::Client(known.request.client);
                effects.send(self.id, client, Message::Reply(Rc::clone(reply)));
            }
            self.volatile.forwarded.remove(&reply.op);
        }
    }

    /// Tries another node, or gives up, after the target accepted the connection but timed out.
    pub(super) fn forward_overdue(&mut self, env: Env<'_>, op: OpId, effects: &mut Effects) {
        // Ignore timers from earlier attempts.
        if self.volatile.forwarded.get(&op).is_none_or(|known| env.now < known.until) {
            return;
        }
        let Some(mut known) = self.volatile.forwarded.remove(&op) else { return };
        if known.request.is_forwarded_once(&env.cluster.policy) {
            let (outcome, shortfall) = (Outcome::Unknown, Shortfall::Answers);
            let needed = known.request.required(&env.cluster.policy).answers;
            let (present, absent) = (Vec::new(), vec![known.to]);
            let reason =
                Reason::Heard(RollCall { op, goal: Goal::Forward, needed: 1, present, absent });
            effects.note_because(
                Note::QuorumFailed { op, outcome, filled: 0, needed, shortfall },
                reason,
            );
            if env.judges_by_replies() {
                self.suspect(env, known.to, effects);
            }
            return self.reply(&known.request, outcome, None, effects);
        }
        effects.note(Note::Unheard { op, peer: known.to });
        Rc::make_mut(&mut known.request).may_have_begun = true;
        self.choose_again(env, known, effects);
    }

    /// Tries another node after the connection to the target failed.
    pub(super) fn not_connected(
        &mut self,
        env: Env<'_>,
        op: OpId,
        to: NodeId,
        effects: &mut Effects,
    ) {
        if self.volatile.forwarded.get(&op).is_none_or(|known| known.to != to) {
            return;
        }
        if let Some(known) = self.volatile.forwarded.remove(&op) {
            self.choose_again(env, known, effects);
        }
    }

    /// Suspects the failed target and retries on another node. This node now owns the request and handles it
    /// as if it came straight from the client.
    fn choose_again(&mut self, env: Env<'_>, known: Forwarded, effects: &mut Effects) {
        let tried: Vec<NodeId> = known.tried().collect();
        let client = Endpoint::Client(known.request.client);
        self.suspect(env, known.to, effects);
        self.coordinate(env, client, &known.request, &tried, effects);
    }

    /// Refuses a request without executing it. A forwarded request's refusal goes to the forwarder. If another node may
    /// have started the request, the outcome is unknown, so that other node has to answer the client.
    pub(super) fn refuse(
        &self,
        env: Env<'_>,
        from: Endpoint,
        request: &ClientRequest,
        Refusal { outcome, needed, shortfall }: Refusal,
        effects: &mut Effects,
    ) {
        let op = request.op;
        let reason = self
            .reason_to_refuse(env, request, needed, shortfall)
            .filter(|_| outcome != Outcome::NotLeader);
        let outcome = if request.may_have_begun { Outcome::Unknown } else { outcome };
        effects
            .note_because(Note::QuorumFailed { op, outcome, filled: 0, needed, shortfall }, reason);
        let to = match from {
            Endpoint::Node(_) if !env.cluster.manual => from,
            _ if request.may_have_begun => return,
            _ => Endpoint::Client(request.client),
        };
        let reply = self.reply_to(request, outcome, None);
        effects.send(self.id, to, Message::Reply(Rc::new(reply)));
    }
}
