//! Per-partition leadership (Elhemali et al., USENIX ATC 2022, section 3; Ongaro 2014). The
//! first live node in the preference list leads, but it must start a term first. A majority of replicas send
//! their copies and promise to reject older terms. The new leader merges the copies and replicates the result
//! to a majority before it serves requests. Otherwise a read could return data that the next leader won't
//! find. A strongly consistent read also waits for a majority to confirm the term.
//!
//! Terms are per key, so keys with the same preference list never wait for each other. A term is valid for
//! one ring version. After a membership change, the leader starts a new term with the new replicas.
//!
//! Promises and copies survive a crash, but leadership doesn't. A wiped node loses both promises and copies.
//! It may then break a promise or omit a write it acknowledged, so a write held by a bare majority can be
//! lost.
//!
//! Without terms, a node could lead with stale data, and a partitioned leader would keep answering.

mod promise;

pub use promise::{Seat, Seats, TermPhase, Waiting};

use super::forward::Refusal;
use super::{Coordination, Effects, Env, Node, Timer};
use crate::dynamo::ids::{Endpoint, Key, KeyId, NodeId, OpId};
use crate::dynamo::message::{ClientRequest, Message, Outcome, RequestBody};
use crate::dynamo::note::Note;
use crate::dynamo::policy::Topology;
use crate::dynamo::quorum::level::Shortfall;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::term::Term;
use crate::time::SimDuration;
use std::rc::Rc;

impl Node {
    /// Returns this node's leadership state for each key.
    pub fn seats(&self) -> &Seats {
        &self.volatile.tenures
    }

    /// Returns this node's term for `key`, or `None` if it isn't the key's leader.
    pub fn leads_in(&self, key: KeyId) -> Option<Term> {
        let tenure =
            self.volatile.tenures.get(key).filter(|tenure| tenure.stage == TermPhase::Leads)?;
        let stands = tenure.term == self.store.promised(key) && tenure.ring == self.view.version;
        stands.then_some(tenure.term)
    }

    /// Returns the replicas that haven't yet confirmed the term for a strongly consistent read.
    pub fn unconfirmed(&self, op: OpId, key: Key, n: u8) -> Vec<NodeId> {
        let confirmed = self.volatile.tenures.get(key.id).and_then(|tenure| tenure.reads.get(&op));
        let group = confirmed.map(|_| self.group(key, n)).unwrap_or_default();
        group.into_iter().filter(|node| !confirmed.is_some_and(|by| by.contains(node))).collect()
    }

    /// Executes, queues or forwards a request that needs the key's leader.
    pub(super) fn take_as_leader(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        request: &Rc<ClientRequest>,
        plan: &[Replica],
        tried: &[NodeId],
        effects: &mut Effects,
    ) {
        let n = request.counts_by(&env.cluster.policy).n;
        let is_put = matches!(request.ask, RequestBody::Put { .. });
        let required = request.required(&env.cluster.policy);
        let refused = Refusal::unavailable(required.answers, Shortfall::Majority);
        let primaries = || plan.iter().filter(|replica| !replica.is_stand_in());
        let Some(leader) = primaries().next().map(|first| first.holder) else {
            return self.refuse(env, from, request, refused, effects);
        };
        if leader != self.id {
            return self.forward(env, from, request, leader, tried, effects);
        }
        // Ignore duplicates, as a TCP connection would. Applying one could overwrite later writes.
        if is_put && !self.volatile.applied_requests.insert(request.write_id()) {
            return self.confirm_request(env, from, request, effects);
        }
        let leads = self.leads_in(request.key.id).is_some();
        let majority = usize::from(n) / 2 + 1;
        if primaries().count() < majority && !(is_put && leads) {
            return self.refuse(env, from, request, refused, effects);
        }
        let refusal = self.refusal(n, required, plan, plan.len()).filter(|_| is_put);
        if let Some(shortfall) = refusal {
            let why = Refusal::unavailable(required.answers, shortfall);
            return self.refuse(env, from, request, why, effects);
        }
        if !leads {
            let until = env.now + env.cluster.policy.request_timeout;
            let waiting = Waiting { request: Self::accepted(from, request), until };
            self.confirm_request(env, from, request, effects);
            return self.wait_for_term(env, waiting, effects);
        }
        if is_put {
            return self.coordinate_put(env, from, request, plan.to_vec(), tried, effects);
        }
        self.confirm_request(env, from, request, effects);
        self.coordinate_get(env, from, request, vec![Replica::own(self.id)], effects);
        self.confirm_term(env, request, effects);
    }

    /// Queues a request until this node becomes the key's leader.
    fn wait_for_term(&mut self, env: Env<'_>, waiting: Waiting, effects: &mut Effects) {
        let key = waiting.request.key;
        let tenure = self.volatile.tenures.of(key);
        if tenure.waiting.iter().all(|other| other.request.write_id() != waiting.request.write_id())
        {
            tenure.waiting.push(waiting);
        }
        let is_under_way = tenure.ring == self.view.version
            && matches!(tenure.stage, TermPhase::Asks(_) | TermPhase::Spreads(..));
        if !is_under_way {
            self.begin_term(env, key, effects);
        } else if env.cluster.manual {
            self.ask_silent(env, key, effects);
        }
        self.arm_term(env, key, effects);
    }

    /// Sets the retry timer if requests are queued.
    pub(super) fn arm_term(&mut self, env: Env<'_>, key: Key, effects: &mut Effects) {
        let timeout = env.cluster.policy.replica_timeout;
        let Some(tenure) = self.volatile.tenures.get_mut(key.id) else { return };
        let next = tenure.waiting.iter().map(|waiting| waiting.until.since(env.now)).min();
        if let Some(left) = next.filter(|_| !tenure.is_armed) {
            tenure.is_armed = true;
            effects.timer(Timer::Term(key.id), timeout.min(left).max(SimDuration::from_us(1)));
        }
    }

    /// Fails queued requests that are past their deadline. Forwards the rest if another node leads now, and
    /// otherwise retries the silent replicas.
    pub(super) fn term_overdue(&mut self, env: Env<'_>, key: KeyId, effects: &mut Effects) {
        let Some(tenure) = self.volatile.tenures.get_mut(key) else { return };
        let key = tenure.key;
        tenure.is_armed = false;
        let now = env.now;
        let over: Vec<Waiting> = tenure.waiting.extract_if(.., |one| one.until <= now).collect();
        for Waiting { request, .. } in over {
            let (op, outcome) = (request.op, Outcome::Unknown);
            effects.note(Note::NoTerm { op });
            self.reply(&request, outcome, None, effects);
        }
        self.forward_waiting(env, key, effects);
        let ring = self.view.version;
        let Some(tenure) = self.volatile.tenures.get_mut(key.id) else { return };
        if tenure.waiting.is_empty() {
            // No requests are left. The next one will start a new term.
            if tenure.stage != TermPhase::Leads {
                self.give_up_spreading(env, key, effects);
            }
        } else if tenure.ring == ring
            && matches!(tenure.stage, TermPhase::Asks(_) | TermPhase::Spreads(..))
        {
            self.ask_silent(env, key, effects);
        } else {
            self.begin_term(env, key, effects);
        }
        self.arm_term(env, key, effects);
    }

    /// Forwards the queued requests if another node should lead the key.
    fn forward_waiting(&mut self, env: Env<'_>, key: Key, effects: &mut Effects) {
        let plan = self.plan(env.now, env.cluster, key);
        if plan.first().is_none_or(|first| first.holder == self.id) {
            return;
        }
        self.begin_waiting(env, key, effects);
    }

    /// Takes the requests that were queued until the key had a leader, and starts coordinating each of them again.
    pub(super) fn begin_waiting(&mut self, env: Env<'_>, key: Key, effects: &mut Effects) {
        let Some(tenure) = self.volatile.tenures.get_mut(key.id) else { return };
        for Waiting { request, until } in std::mem::take(&mut tenure.waiting) {
            self.volatile.applied_requests.remove(request.write_id());
            let client = Endpoint::Client(request.client);
            self.coordinate(env, client, &request, &[], effects);
            if let Some(work) = self.volatile.work.get_mut(&request.op) {
                work.deadline = work.deadline.min(until);
            }
        }
    }

    /// Asks a majority to confirm the term before answering a strongly consistent read. This guarantees that
    /// any later leader will find the data that the read returns.
    pub(super) fn confirm_term(
        &mut self,
        env: Env<'_>,
        request: &ClientRequest,
        effects: &mut Effects,
    ) {
        let (op, key) = (request.op, request.key);
        let Some(term) = self.leads_in(key.id) else { return };
        let open: Vec<OpId> = self.volatile.work.keys().copied().collect();
        let Some(tenure) = self.volatile.tenures.get_mut(key.id) else { return };
        tenure.reads.retain(|op, _| open.contains(op));
        tenure.reads.insert(op, vec![self.id]);
        let version = self.view.version;
        for node in self.group(key, request.counts_by(&env.cluster.policy).n) {
            let message = Message::Confirm { op, key, term, version };
            effects.send(self.id, Endpoint::Node(node), message);
        }
        self.read_is_confirmed(env, op, key, effects);
    }

    /// Handles the messages about leaders' terms, the numbered periods of leadership.
    pub(super) fn on_term_message(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        message: &Message,
        effects: &mut Effects,
    ) {
        match message {
            Message::TakeOver { key, term, version } => {
                self.serve_take_over(env, from, *key, *term, *version, effects);
            }
            Message::Promise { key, term, record } => {
                if let Endpoint::Node(node) = from {
                    self.add_promise(env, node, *key, *term, record.clone(), effects);
                }
            }
            Message::Deposed { op, key, term } => {
                self.observe_term(env, *key, *term, effects);
                if let (Some(op), true) = (op, term.leader == self.id) {
                    self.write_in_newer_term(env, *op, *key, *term, from, effects);
                }
            }
            Message::Confirm { op, key, term, version } => {
                let n = env.cluster.policy.quorum.n;
                if self.view.refuses_read(self.id, *key, n, *version) {
                    return self.refuse_old(from, None, *key, Replica::own(self.id), effects);
                }
                self.serve_confirm(env, from, *op, *key, *term, effects);
            }
            Message::Confirmed { op, key, term } => {
                self.on_term_confirmed(env, from, *op, *key, *term, effects);
            }
            _ => {}
        }
    }

    /// Resends a write that a replica refused because it carried this node's old term. It sends the node's current copy,
    /// which includes the write, in the newer `term`.
    fn write_in_newer_term(
        &self,
        env: Env<'_>,
        op: OpId,
        key: Key,
        term: Term,
        to: Endpoint,
        effects: &mut Effects,
    ) {
        let copy = self.store.get(key.id, Replica::own(self.id));
        let record = copy.filter(|copy| copy.term == term);
        if let (Some(record), Some(work), Endpoint::Node(node)) =
            (record, self.volatile.work.get(&op), to)
        {
            let (replica, version) = (Replica::own(node), self.view.version);
            effects.send(self.id, to, self.write_to(env, &work.request, replica, record, version));
        }
    }

    /// Tells a leader whether its term is still current.
    fn serve_confirm(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        op: OpId,
        key: Key,
        term: Term,
        effects: &mut Effects,
    ) {
        if self.observe_term(env, key, term, effects) {
            effects.send(self.id, from, Message::Confirmed { op, key, term });
        } else {
            self.refuse_term(from, Some(op), key, effects);
        }
    }

    /// Records a replica's confirmation of the term for a read.
    fn on_term_confirmed(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        op: OpId,
        key: Key,
        term: Term,
        effects: &mut Effects,
    ) {
        let Endpoint::Node(node) = from else { return };
        if self.leads_in(key.id) != Some(term) {
            return;
        }
        let Some(tenure) = self.volatile.tenures.get_mut(key.id) else { return };
        let Some(confirmed) = tenure.reads.get_mut(&op) else { return };
        if !confirmed.contains(&node) {
            confirmed.push(node);
        }
        self.read_is_confirmed(env, op, key, effects);
    }

    fn read_is_confirmed(&mut self, env: Env<'_>, op: OpId, key: Key, effects: &mut Effects) {
        let policy = &env.cluster.policy;
        let work = self.volatile.work.get(&op);
        let n = work.map_or(policy.quorum, |work| work.request.counts_by(policy)).n;
        let confirmed = self.volatile.tenures.get(key.id).and_then(|tenure| tenure.reads.get(&op));
        if confirmed.is_some_and(|nodes| self.is_majority(key, n, nodes)) {
            if let Some(tenure) = self.volatile.tenures.get_mut(key.id) {
                tenure.reads.remove(&op);
            }
            self.decide(env, op, effects);
            self.settle(env, op, effects);
        }
    }

    /// Stops leading a key, and requeues the key's requests for the next term. Writes that are already in this node's copy
    /// aren't applied twice. If a script delivers each message, writes are abandoned rather than requeued, because their
    /// held messages belong to the old term.
    pub(super) fn end_tenure(&mut self, env: Env<'_>, key: Key, effects: &mut Effects) {
        let Some(tenure) = self.volatile.tenures.get_mut(key.id) else { return };
        tenure.stage = TermPhase::Idle;
        tenure.reads.clear();
        let policy = &env.cluster.policy;
        let is_led = |request: &ClientRequest| request.key == key && request.is_for_leader(policy);
        let led = self.volatile.work.iter().filter(|(_, work)| is_led(&work.request));
        let led: Vec<OpId> = led.map(|(op, _)| *op).collect();
        for op in led {
            let Some(work) = self.volatile.work.get(&op) else { continue };
            let (mut request, until) = (Rc::clone(&work.request), work.deadline);
            let (is_put, replied) =
                (matches!(work.coordination, Coordination::Put { .. }), work.replied);
            if is_put {
                // Replicas may have stored the write, so it can no longer be reported as refused.
                Rc::make_mut(&mut request).may_have_begun = true;
                self.keep_hints_for_silent(env, op, effects);
            }
            if is_put && env.cluster.manual {
                self.give_up(op, effects);
            } else if let (false, Some(tenure)) = (replied, self.volatile.tenures.get_mut(key.id)) {
                tenure.waiting.push(Waiting { request, until });
            }
            self.volatile.work.remove(&op);
        }
        self.forward_waiting(env, key, effects);
        let is_awaited =
            self.volatile.tenures.get(key.id).is_some_and(|tenure| !tenure.waiting.is_empty());
        if env.cluster.manual && is_awaited {
            // No timer fires with manual delivery, so start the next term now.
            self.begin_term(env, key, effects);
        }
        self.arm_term(env, key, effects);
    }

    pub(super) fn has_terms(env: Env<'_>) -> bool {
        env.cluster.policy.topology == Topology::LeaderPerPartition
    }

    /// Returns the key's other replicas, including nodes that are gaining or losing it.
    pub fn group(&self, key: Key, n: u8) -> Vec<NodeId> {
        let mut group = self.view.ring.primaries(key, n);
        group.extend(self.view.besides(key, n));
        group.retain(|node| *node != self.id);
        group
    }

    /// Returns true if `nodes` are a majority of the key's replicas. During a membership change they must be a majority on
    /// both the old and the new ring, so that they overlap any majority on either ring.
    pub(super) fn is_majority(&self, key: Key, n: u8, nodes: &[NodeId]) -> bool {
        let other = self.view.change.as_ref().map(|change| &change.other);
        [Some(&self.view.ring), other].into_iter().flatten().all(|ring| {
            let primaries = ring.primaries(key, n);
            primaries.iter().filter(|node| nodes.contains(node)).count() > primaries.len() / 2
        })
    }
}
