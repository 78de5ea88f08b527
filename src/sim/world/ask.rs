//! Client requests and forwarding. The sender connects first. If the node is down or partitioned, the
//! connection times out with nothing sent, so the sender can safely try another node. A paused node accepts
//! connections but doesn't answer. With manual delivery, connections always succeed.

use super::{Event, World};
use crate::checked::narrow;
use crate::dynamo::clock::VectorClock;
use crate::dynamo::ids::{ClientId, Endpoint, Key, NodeId, OpId};
use crate::dynamo::intent::Intent;
use crate::dynamo::message::{ClientRequest, Envelope, Message, ReadsFirst, RequestBody};
use crate::dynamo::node::{Input, Node, Timer};
use crate::dynamo::policy::ClientRetry;
use crate::dynamo::quorum::level::Needed;
use crate::sim::client::{Client, Ended, OpKind, Pending};
use crate::sim::command::{ClientOp, Invocation, MergeRule, WriteContext};
use crate::sim::trace::{Connection, Trace, TraceKind};
use crate::sim::traffic::Request;
use crate::sim::traffic::is_shopper;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// How a client chooses the node to ask.
#[derive(Clone, Copy)]
pub(super) enum Target {
    Any,
    Only(NodeId),
    /// Asks this node first, and the next node on the ring if it fails.
    First(NodeId),
}

/// What a client chooses about a request, besides its key and its body.
pub(super) struct RequestOptions {
    pub target: Target,
    pub needed: Needed,
    pub intent: Option<Rc<Intent>>,
}

impl World {
    pub(super) fn invoke(&mut self, invocation: &Invocation, cause: u32, trace: &mut Trace) {
        let Invocation { client, key, via, fails_over, operation, needed } = invocation;
        let key = self.key(key);
        let Some(state) = self.clients.get(usize::from(client.0)) else { return };
        let (op, mut body) = (OpId(self.next_op), ask(operation, state, key, self.now));
        self.next_op += 1;
        if self.cluster.policy.has_rising_client_timestamps()
            && matches!(
                operation,
                ClientOp::Put { timestamp_us: None, condition: None, .. } | ClientOp::Merge(_)
            )
            && let RequestBody::Put { timestamp_us, .. } = &mut body
        {
            let state = Rc::make_mut(&mut self.clients[usize::from(client.0)]);
            *timestamp_us = state.rising_stamp_us(self.now);
        }
        let policy = &self.cluster.policy;
        let target = match *via {
            _ if policy.client_coordinates(operation.is_read()) => {
                Target::Only(NodeId::of_client(*client))
            }
            None if policy.clients_ask_replicas() => {
                self.usual_coordinator(*client, key).map_or(Target::Any, Target::First)
            }
            None => Target::Any,
            Some(node) if *fails_over => Target::First(node),
            Some(node) => Target::Only(node),
        };
        let options =
            RequestOptions { target, needed: *needed, intent: operation.intent().map(Rc::new) };
        self.begin_request(Request { op, client: *client, key, body }, options, cause, trace);
    }

    /// Returns a named client, or the client that all shoppers share.
    fn client(&self, client: ClientId) -> Option<&Client> {
        match is_shopper(client) {
            true => Some(&self.shop.as_ref()?.front),
            false => self.clients.get(usize::from(client.0)).map(Rc::as_ref),
        }
    }

    pub(super) fn client_mut(&mut self, client: ClientId) -> Option<&mut Client> {
        match is_shopper(client) {
            true => Some(&mut self.shop.as_mut()?.front),
            false => self.clients.get_mut(usize::from(client.0)).map(Rc::make_mut),
        }
    }

    pub(super) fn begin_request(
        &mut self,
        Request { op, client, key, body: mut ask }: Request,
        RequestOptions { target, needed, intent }: RequestOptions,
        cause: u32,
        trace: &mut Trace,
    ) {
        let now = self.now;
        let kind = OpKind::of(&ask, intent.as_ref().and_then(|intent| intent.update()));
        let retries = self.cluster.policy.client_retry == ClientRetry::Silent;
        let is_named = matches!(target, Target::Only(_));
        let fails_over = matches!(target, Target::First(_));
        if retries
            && !is_named
            && let RequestBody::Put { timestamp_us, .. } = &mut ask
        {
            // Otherwise two coordinators could give the same write different timestamps.
            *timestamp_us = timestamp_us.or_else(|| Some(self.client(client)?.wall_clock_us(now)));
        }
        let asked = match target {
            Target::Any => self.pick(client, kind, &[]).unwrap_or_default(),
            Target::Only(node) | Target::First(node) => node,
        };
        let (quorum, attempt, may_have_begun) = (None, 0, false);
        let request =
            ClientRequest { op, client, key, ask, needed, quorum, attempt, may_have_begun, intent };
        let request = Rc::new(request);
        let pending = Pending {
            kind,
            key: key.id,
            asked,
            invoked_at: now,
            request: Rc::clone(&request),
            tried: Vec::new(),
            is_named,
            fails_over,
            has_sent: false,
        };
        if let Some(state) = self.client_mut(client) {
            state.pending.insert(op, pending);
            if fails_over {
                state.connection = Some((op, asked));
            }
            if kind != OpKind::Get && !is_shopper(client) {
                state.written.insert(op);
            }
        }
        let cause = self.record(Some(cause), TraceKind::Invoked(request, asked), trace);
        self.ask(client, op, cause, trace);
    }

    /// Picks a node the client hasn't tried, in its own data center. Writes go to the single leader if there
    /// is one, since an operator who promotes a node also redirects the clients.
    fn pick(&mut self, client: ClientId, kind: OpKind, tried: &[NodeId]) -> Option<NodeId> {
        let serves = |node: &Node| self.cluster.view.serves(node.id());
        if kind != OpKind::Get && self.last_promoted(serves).is_some() {
            return self.last_promoted(|node| serves(node) && !tried.contains(&node.id()));
        }
        let nodes = narrow::<u16>(self.hosts.len());
        let (view, now) = (Rc::clone(&self.cluster.view), self.now);
        let (centers, own) = (self.cluster.data_centers.clone(), Endpoint::Client(client));
        let is_near = |node| centers.as_ref().is_none_or(|it| !it.are_apart(own, node));
        let state = self.client_mut(client)?;
        state.pick(kind, nodes, now, |node| {
            view.serves(node) && is_near(node) && !tried.contains(&node)
        })
    }

    /// Returns the nodes that a client may ask, in the order of the key's walk around the ring.
    pub(crate) fn coordinators_for(&self, client: ClientId, key: Key) -> Vec<NodeId> {
        let view = &self.cluster.view;
        let is_near = |node: NodeId| !self.are_apart(Endpoint::Client(client), node.into());
        let mut nodes = view.nodes_from(key);
        nodes.retain(|node| view.serves(*node) && is_near(*node));
        nodes
    }

    /// Returns the node that a client usually asks for this key. It's picked by the client's ID, so that consecutive
    /// clients use different replicas.
    pub(crate) fn usual_coordinator(&self, client: ClientId, key: Key) -> Option<NodeId> {
        let nodes = self.coordinators_for(client, key);
        let replicas = usize::from(self.cluster.policy.quorum.n).max(2).min(nodes.len());
        Some(nodes[usize::from(client.0).checked_rem(replicas)?])
    }

    /// Returns the next node on the ring after the last of `tried` that the client may ask and hasn't tried.
    fn next_on_ring(&self, client: ClientId, key: Key, tried: &[NodeId]) -> Option<NodeId> {
        let mut nodes = self.coordinators_for(client, key);
        let last = nodes.iter().position(|node| tried.last() == Some(node));
        nodes.rotate_left(last.unwrap_or(0));
        nodes.into_iter().find(|node| !tried.contains(node))
    }

    /// Sends a client's pending request to its chosen node.
    fn ask(&mut self, client: ClientId, op: OpId, cause: u32, trace: &mut Trace) {
        let Some(pending) = self.pending(client, op) else { return };
        let (request, to) = (Rc::clone(&pending.request), pending.asked);
        if to.client().is_some() {
            return self.coordinate_at_client(request, cause, trace);
        }
        let from = Endpoint::Client(client);
        if !self.connects(from, to) {
            return self.fail_to_connect(from, to, op, u32::from(request.attempt), cause, trace);
        }
        let attempt = request.attempt;
        let message = Message::Request(request);
        self.send(Envelope { from, to: Endpoint::Node(to), message }, cause, trace);
        if let Some(state) = self.client_mut(client)
            && let Some(pending) = state.pending.get_mut(&op)
        {
            pending.has_sent = true;
            if let Some((_, node)) = state.connection.as_mut().filter(|(latest, _)| *latest == op) {
                *node = to;
            }
        }
        let patience = self.reply_timeout(client, op);
        self.schedule(patience, Event::ClientTimeout { client, op, attempt, event: cause });
    }

    /// Returns how long the client waits for a reply. If it can't retry, it waits twice the request time-out
    /// so that the coordinator has time to report a failure.
    fn reply_timeout(&self, client: ClientId, op: OpId) -> SimDuration {
        let timeout = self.cluster.policy.request_timeout;
        if self.may_ask_another(client, op) { timeout } else { timeout + timeout }
    }

    pub(crate) fn pending(&self, client: ClientId, op: OpId) -> Option<&Pending> {
        self.client(client)?.pending.get(&op)
    }

    /// Returns true if the client will retry on another node when it gets no reply.
    pub(super) fn may_ask_another(&self, client: ClientId, op: OpId) -> bool {
        let retries = self.cluster.policy.client_retry == ClientRetry::Silent;
        retries && self.can_ask_another(client, op)
    }

    /// Returns true if the client has another node to try.
    pub(super) fn can_ask_another(&self, client: ClientId, op: OpId) -> bool {
        let Some(pending) = self.pending(client, op) else { return false };
        let is_left = |node: NodeId| node != pending.asked && !pending.tried.contains(&node);
        let is_near = |node: NodeId| !self.are_apart(Endpoint::Client(client), node.into());
        let hosts = self.hosts.iter().map(|host| host.node.id());
        let mut serving = hosts.filter(|node| self.cluster.view.serves(*node) && is_near(*node));
        !pending.is_named && !self.is_manual() && serving.any(is_left)
    }

    /// Returns true if a connection would succeed.
    fn connects(&self, from: Endpoint, to: NodeId) -> bool {
        let end = Endpoint::Node(to);
        let is_cut = self.faults.blocks(from, end) || self.faults.blocks(end, from);
        self.is_manual() || from == end || !(self.is_down(to) || is_cut)
    }

    /// Records a failing connection attempt and schedules its time-out. `count` is the client's attempt
    /// number or the node's incarnation.
    fn fail_to_connect(
        &mut self,
        from: Endpoint,
        to: NodeId,
        op: OpId,
        count: u32,
        cause: u32,
        trace: &mut Trace,
    ) {
        let after = self.cluster.policy.connect_timeout();
        let connection = Connection { from, to, op, until: self.now + after };
        let event = self.record(Some(cause), TraceKind::Connects(connection), trace);
        let connection = Rc::new(connection);
        self.schedule(after, Event::Unconnected { connection, count, event });
    }

    /// Forwards a request to another node.
    pub(super) fn forward(
        &mut self,
        from: NodeId,
        request: Rc<ClientRequest>,
        to: NodeId,
        patience: SimDuration,
        cause: u32,
        trace: &mut Trace,
    ) {
        let incarnation = self.hosts.get(usize::from(from.0)).map_or(0, |host| host.incarnation);
        let (end, op) = (Endpoint::Node(from), request.op);
        if !self.connects(end, to) {
            return self.fail_to_connect(end, to, op, incarnation, cause, trace);
        }
        let message = Message::Request(request);
        self.send(Envelope { from: end, to: Endpoint::Node(to), message }, cause, trace);
        let timer = Timer::Forward(op);
        self.schedule(
            patience,
            Event::Timer { node: from, incarnation, timer, event: Some(cause) },
        );
    }

    /// Handles a connection time-out.
    pub(super) fn not_connected(&mut self, connection: Connection, cause: u32, trace: &mut Trace) {
        let Connection { from, to, op, .. } = connection;
        let cause = self.record(Some(cause), TraceKind::NoConnection(connection), trace);
        match from {
            Endpoint::Node(node) => {
                self.run_node(node, Input::NoConnection(op, to), cause, trace);
            }
            Endpoint::Client(client) => {
                let asks = self.can_ask_another(client, op);
                self.retry_or_give_up(asks, client, op, cause, trace);
            }
        }
    }

    pub(super) fn attempt_timed_out(
        &mut self,
        client: ClientId,
        op: OpId,
        cause: u32,
        trace: &mut Trace,
    ) {
        let asks = self.may_ask_another(client, op);
        self.retry_or_give_up(asks, client, op, cause, trace);
    }

    fn retry_or_give_up(
        &mut self,
        asks: bool,
        client: ClientId,
        op: OpId,
        cause: u32,
        trace: &mut Trace,
    ) {
        if !asks || !self.ask_another(client, op, cause, trace) {
            self.client_timed_out(client, op, cause, trace);
        }
    }

    /// Retries the request on another node. Returns false if none is left.
    fn ask_another(&mut self, client: ClientId, op: OpId, cause: u32, trace: &mut Trace) -> bool {
        let until = self.now + self.cluster.policy.request_timeout;
        let now = self.now;
        let Some(state) = self.client_mut(client) else { return false };
        let Some(pending) = state.pending.get(&op) else { return false };
        let (kind, asked, mut tried) = (pending.kind, pending.asked, pending.tried.clone());
        let (key, fails_over) = (pending.request.key, pending.fails_over);
        state.failure_detector.suspect(asked, now, Some(until));
        tried.push(asked);
        let next = if fails_over {
            self.next_on_ring(client, key, &tried)
        } else {
            self.pick(client, kind, &tried)
        };
        let Some(next) = next else { return false };
        let Some(state) = self.client_mut(client) else { return false };
        let Some(pending) = state.pending.get_mut(&op) else { return false };
        let request = Rc::make_mut(&mut pending.request);
        request.attempt = request.attempt.saturating_add(1);
        request.may_have_begun = pending.has_sent;
        (pending.asked, pending.tried) = (next, tried);
        let asks = TraceKind::AsksAnother(Rc::clone(&pending.request), next);
        let cause = self.record(Some(cause), asks, trace);
        self.ask(client, op, cause, trace);
        true
    }

    /// Ends a request that got no reply. The outcome is unknown unless nothing was sent.
    pub(super) fn client_timed_out(
        &mut self,
        client: ClientId,
        op: OpId,
        cause: u32,
        trace: &mut Trace,
    ) {
        let now = self.now;
        let again = now + self.cluster.policy.request_timeout;
        let Some(state) = self.client_mut(client) else { return };
        let Some(pending) = state.pending.remove(&op) else { return };
        let outcome = pending.outcome_without_answer();
        state.end_write(&pending.request, now);
        state.failure_detector.suspect(pending.asked, now, Some(again));
        state.ended = Some(Ended { op, kind: pending.kind, key: pending.key, outcome });
        let cause = self.record(Some(cause), TraceKind::GaveUp(client, op, outcome), trace);
        if is_shopper(client) {
            self.continue_visit((op, pending.asked), None, cause, trace);
        }
    }
}

/// Builds the request body for a client operation.
fn ask(operation: &ClientOp, client: &Client, key: Key, now: SimTime) -> RequestBody {
    match operation {
        ClientOp::Get { contact, cells, .. } => {
            RequestBody::Get { contact: contact.clone(), cells: cells.clone() }
        }
        ClientOp::Put { value, context: named, timestamp_us, ttl, .. } => {
            let context = match named {
                WriteContext::Last => client.context(key.id),
                WriteContext::Given(clock) => clock.clone(),
            };
            let timestamp_us = timestamp_us.or_else(|| client.stamp_us(now));
            let is_blind_delete = value.is_tombstone() && context.is_empty();
            let reads_first = if is_blind_delete { ReadsFirst::Yes } else { ReadsFirst::No };
            let (value, ttl) = (value.clone(), *ttl);
            RequestBody::Put { value, context, timestamp_us, ttl, reads_first }
        }
        ClientOp::Update(update) => RequestBody::Put {
            value: update.label(),
            // A counter has no context.
            context: update.item().map_or_else(VectorClock::new, |_| client.whole_context(key.id)),
            timestamp_us: None,
            ttl: None,
            reads_first: ReadsFirst::No,
        },
        ClientOp::Merge(rule) => {
            let value = match rule {
                MergeRule::Keep(value) => value.clone(),
                MergeRule::Union => client.union(key.id),
            };
            let context = client.whole_context(key.id);
            let (timestamp_us, reads_first) = (client.stamp_us(now), ReadsFirst::No);
            RequestBody::Put { value, context, timestamp_us, ttl: None, reads_first }
        }
    }
}
