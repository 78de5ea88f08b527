//! Coordinates a write (section 4.5): increments the clock, stores locally, sends to the rest of the
//! preference list and replies after W acknowledgements. A node that doesn't hold the key forwards the
//! request, because an increment that isn't stored first could be issued twice.

use super::data_centers::with_pending;
use super::forward::Refusal;
use super::semi_sync::replicas_of_write;
use super::update::total_after;
use super::{ActorCounter, Coordination, Effects, Env, Node};
use crate::checked::saturate;
use crate::dynamo::clock::{Actor, VectorClock};
use crate::dynamo::ids::{Endpoint, KeyId, NodeId, OpId};
use crate::dynamo::membership::RingVersion;
use crate::dynamo::message::{ClientRequest, Message, Outcome, Part, ReadsFirst, RequestBody};
use crate::dynamo::note::Note;
use crate::dynamo::policy::{HintHolder, Policy, Topology, Versioning};
use crate::dynamo::quorum::level::{Required, Shortfall};
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::quorum::put::PutQuorum;
use crate::dynamo::reconcile::{self, ClientWrite};
use crate::dynamo::version::Record;
use std::borrow::Cow;
use std::rc::Rc;

/// Raises a write's `context` and timestamp above everything in the leader's copy, whatever the client sent or the wall
/// clock says. This gives writes a total order.
fn supersede(local: &Record, context: &mut VectorClock, timestamp_us: &mut i64) {
    context.merge(&local.clock);
    for version in &local.siblings {
        *timestamp_us = (*timestamp_us).max(version.timestamp_us.saturating_add(1));
    }
}

impl Node {
    pub(super) fn coordinate_put(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        request: &Rc<ClientRequest>,
        plan: Vec<Replica>,
        tried: &[NodeId],
        effects: &mut Effects,
    ) {
        let policy = &env.cluster.policy;
        let own = plan.iter().copied().find(|replica| replica.holder == self.id);
        let (needed, refusal) = self.refusal_of_write(env, request, &plan);
        if let Some(shortfall) = refusal.or_else(|| self.too_many_siblings(env, request, own?)) {
            let why = Refusal::unavailable(needed, shortfall);
            return self.refuse(env, from, request, why, effects);
        }
        if own.is_none() && request.stores_first(policy) {
            let why = Refusal::unavailable(request.required(policy).answers, Shortfall::Answers);
            return match self.nearest(env, &mut plan.iter().map(|replica| replica.holder)) {
                Some(first) => self.forward(env, from, request, first, tried, effects),
                None => self.refuse(env, from, request, why, effects),
            };
        }
        let own = own.filter(|_| request.stores_first(policy));
        if own.is_some()
            && (self.queue_own_write(env, from, request, tried, effects)
                || !self.admit_put(env, from, request, effects))
        {
            return;
        }
        self.confirm_request(env, from, request, effects);
        if let Some(own) = own.filter(|_| request.update().is_some()) {
            return self.coordinate_update(env, request, plan, own, effects);
        }
        let record = self.new_record(env, request, own);
        self.replicate(env, request, &record, plan, own, effects);
    }

    /// Returns how many acknowledgements a write needs, and the reason to refuse it if the replicas in `plan` can't
    /// supply them.
    #[inline]
    pub(super) fn refusal_of_write(
        &self,
        env: Env<'_>,
        request: &ClientRequest,
        plan: &[Replica],
    ) -> (u8, Option<Shortfall>) {
        let policy = &env.cluster.policy;
        let (n, required, counts) = self.quorum_of_write(request, policy);
        let able = plan.iter().filter(|replica| counts || !replica.is_stand_in()).count();
        // During a membership change, also write to the nodes that gain or lose the key, and raise the quorum
        // to match.
        let besides = self.view.besides(request.key, n);
        let (by_center, more) = with_pending(env, request, &besides);
        let is_down = |peer: &&NodeId| !self.volatile.failure_detector.trusts(**peer, env.now);
        let able = able.saturating_sub(besides.iter().filter(is_down).count());
        // A single leader writes to its log before it checks for followers.
        let may_wait = |shortfall: &Shortfall| {
            *shortfall == Shortfall::Answers && policy.topology == Topology::SingleLeader
        };
        let refusal = match &by_center {
            Some(each) => {
                let pending = besides.iter().filter(|peer| !is_down(peer)).copied();
                each.shortfall(&mut plan.iter().map(|replica| replica.holder).chain(pending))
            }
            None => self.refusal(n, required, plan, able),
        };
        (required.with_more(more).answers, refusal.filter(|shortfall| !may_wait(shortfall)))
    }

    /// Returns (the write's N, the acknowledgements that it requires, whether stand-ins count toward those).
    #[inline]
    fn quorum_of_write(&self, request: &ClientRequest, policy: &Policy) -> (u8, Required, bool) {
        let mut required = self.required_now(request.required(policy));
        required.hint_is_enough &= policy.keeps_hints() || request.skips_commit_wait(policy);
        let counts = policy.hints_count || policy.hint_holder == HintHolder::Coordinator;
        (replicas_of_write(request, policy), required, counts)
    }

    /// Sends a record to the replicas and waits for W. If `own` is set, this node stores it first.
    #[inline]
    pub(super) fn replicate(
        &mut self,
        env: Env<'_>,
        request: &Rc<ClientRequest>,
        record: &Rc<Record>,
        mut plan: Vec<Replica>,
        own: Option<Replica>,
        effects: &mut Effects,
    ) {
        let (n, required, counts) = self.quorum_of_write(request, &env.cluster.policy);
        let besides = self.view.besides(request.key, n);
        let (by_center, more) = with_pending(env, request, &besides);
        if env.cluster.has_capacity() {
            plan.retain(|replica| !self.is_catching_up(env, replica.holder));
        }
        let n = n.saturating_add(saturate::<u8>(besides.len()));
        let required = required.with_more(more);
        let needed =
            if request.skips_commit_wait(&env.cluster.policy) { 0 } else { required.answers };
        plan.extend(besides.into_iter().map(Replica::own));
        let mut put = PutQuorum::new(n, needed, counts, &plan, env.now)
            .with_primaries(required.primaries)
            .or_any_hint(required.hint_is_enough);
        put.count_by_center(by_center);
        let coordination = Coordination::Put { put, record: Rc::clone(record) };
        let has_read =
            matches!(&request.ask, RequestBody::Put { reads_first: ReadsFirst::Done, .. });
        let part = if has_read { Part::Writes } else { Part::Request };
        self.begin(env, request, part, &plan, coordination, effects);
        self.keep_hints_for_absent(env, request, &plan, effects);
        self.answer_put_if_met(env, request.op, effects);
        if let Some(own) = own {
            self.open_write(env, request, needed, record);
            self.store_first(env, request, own, record, effects);
        }
        let others = plan.iter().copied().filter(|replica| Some(*replica) != own);
        self.send_write(env, request, record, others, effects);
        // If hints alone met the quorum, no replica will answer and finish the request.
        self.settle(env, request.op, effects);
    }

    /// Returns the reason to refuse a put that would exceed the limit on siblings. Only the coordinator checks this, so
    /// merging copies can still exceed it (`riak_kv_vnode:encode_and_put`).
    fn too_many_siblings(
        &self,
        env: Env<'_>,
        request: &ClientRequest,
        own: Replica,
    ) -> Option<Shortfall> {
        let policy = &env.cluster.policy;
        let most =
            policy.max_siblings.filter(|_| !policy.has_leaders() && request.update().is_none())?;
        let local = self.store.get(request.key.id, own)?;
        let RequestBody::Put { value, context, .. } = &request.ask else { return None };
        if local.siblings.len() < usize::from(most) {
            return None;
        }
        let write = ClientWrite { origin: request.op, value, context, timestamp_us: 0, ttl: None };
        let actor = Actor::Node(self.id, 0);
        let after = reconcile::update(policy.versioning, Some(local), &write, actor, env.now);
        (after.siblings.len() > usize::from(most)).then_some(Shortfall::Siblings { most })
    }

    /// Stores the coordinator's own copy, which counts as the first acknowledgement.
    fn store_first(
        &mut self,
        env: Env<'_>,
        request: &ClientRequest,
        own: Replica,
        record: &Rc<Record>,
        effects: &mut Effects,
    ) {
        self.time_semi_sync(env, effects);
        // With last-write-wins, a write may cover only some cells, so merge it.
        if env.cluster.policy.versioning_of_copies() == Versioning::LastWriteWins {
            self.keep(env, Some(request.op), request.key, own, record, effects);
        } else {
            self.replace(env, request, own, record, effects);
        }
        self.put_answered(env, request.op, own, effects);
    }

    /// Builds the write message for one replica.
    pub(super) fn write_to(
        &self,
        env: Env<'_>,
        request: &ClientRequest,
        replica: Replica,
        record: &Rc<Record>,
        version: RingVersion,
    ) -> Message {
        Message::ReplicaPut {
            op: Some(request.op),
            key: request.key,
            replica,
            record: Rc::clone(record),
            purpose: self.purpose_of(env, request, record),
            version,
            leader_term: self.leadership.since(),
            after: self.write_before(env, replica.holder, request.key.id, record),
        }
    }

    /// Overwrites the local copy with `record`, without merging the two. A merge could resurrect superseded versions if the
    /// record's clock was truncated.
    fn replace(
        &mut self,
        env: Env<'_>,
        request: &ClientRequest,
        own: Replica,
        record: &Rc<Record>,
        effects: &mut Effects,
    ) {
        let (op, key) = (Some(request.op), request.key);
        let before = self.store.replace(key, own, Rc::clone(record));
        let record = Rc::clone(record);
        effects.note(Note::Stored { op, key: key.id, replica: own, before, record });
        if own.is_stand_in() {
            self.arm_handoff(env, effects);
        } else {
            self.requeue_transfer(env, key, effects);
        }
    }

    fn new_record(
        &mut self,
        env: Env<'_>,
        request: &ClientRequest,
        own: Option<Replica>,
    ) -> Rc<Record> {
        let policy = &env.cluster.policy;
        let RequestBody::Put { value, context, timestamp_us, ttl, .. } = &request.ask else {
            return Rc::new(Record::default());
        };
        let (key, role) = (request.key.id, own.unwrap_or(Replica::own(self.id)));
        let local = own.and_then(|own| self.store.get(key, own)).cloned();
        if let Some(local) = local.as_ref().filter(|local| local.has_taken(request.write_id())) {
            return Rc::clone(local);
        }
        let local = local.as_deref();
        let is_by_time = policy.versioning_of_copies() == Versioning::LastWriteWins;
        let mut context = Cow::Borrowed(context);
        let mut timestamp_us = timestamp_us.unwrap_or_else(|| self.timestamp_us(env));
        if let Some(local) = local.filter(|_| policy.has_leaders()) {
            supersede(local, context.to_mut(), &mut timestamp_us);
        }
        let ttl = ttl.map(|ttl| ttl + policy.expiry_delay);
        let write = ClientWrite { origin: request.op, value, context: &context, timestamp_us, ttl };
        let actor = self.actor(policy.actor, request, role, local);
        let is_truncated = policy.clock_limit.is_some()
            && matches!(
                policy.versioning,
                Versioning::DottedVersionVector | Versioning::ClockPerVersion
            );
        let whole = local.filter(|_| is_truncated);
        let whole = whole.map(|local| self.with_own_count(key, role, actor, local));
        let local = whole.as_ref().or(local);
        let mut record = reconcile::update_with_skew(
            policy.versioning,
            local,
            &write,
            actor,
            env.now,
            self.clock.offset_us(env.now),
        );
        if let (true, Actor::Node(_, epoch)) = (own.is_some() && policy.has_clocks(), actor) {
            let counter = record.clock.counter(actor);
            self.counted.insert((key, role.primary), ActorCounter { epoch, counter });
        }
        if let Some(limit) = policy.clock_limit {
            record.truncate_clock(limit, policy.versioning, request.op);
        }
        record.term = self.leads_in(key).unwrap_or_default();
        if policy.has_leaders() {
            record.take_besides(local, [request.write_id()]);
        }
        if policy.topology == Topology::SingleLeader {
            record.log_position = self.store.next_log_position();
        }
        // A leader sends its whole copy, so a replica that stores it also has all earlier writes.
        if let Some(local) = local.filter(|_| is_by_time && policy.has_leaders()) {
            record = reconcile::replace_row(local, &record);
        }
        Rc::new(record)
    }

    /// Handles a replica's acknowledgement of a write.
    pub(super) fn put_answered(
        &mut self,
        env: Env<'_>,
        op: OpId,
        replica: Replica,
        effects: &mut Effects,
    ) {
        let Some(work) = self.volatile.work.get_mut(&op) else { return };
        let Coordination::Put { put, .. } = &mut work.coordination else { return };
        if !put.add_answer(replica, true, env.now) {
            return;
        }
        let (counts, filled) = (put.counts(replica), put.filled());
        let part = work.part;
        effects.note(Note::Answered { op, part, replica, record: None, counts, filled });
        self.answer_put_if_met(env, op, effects);
        self.settle(env, op, effects);
        self.resume_semi_sync(env, effects);
    }

    /// Replies to the client once the quorum is met or has become impossible.
    pub(super) fn answer_put_if_met(&mut self, env: Env<'_>, op: OpId, effects: &mut Effects) {
        let Some(work) = self.volatile.work.get_mut(&op).filter(|work| !work.replied) else {
            return;
        };
        let Coordination::Put { put, record } = &work.coordination else { return };
        if put.is_met() {
            work.replied = true;
            effects.note(Note::QuorumMet { op, filled: put.filled() });
            let (request, record) = (Rc::clone(&work.request), Rc::clone(record));
            self.store.unacknowledged_mut().show(request.key.id, op);
            let record = match request.update() {
                Some(_) if env.cluster.policy.has_leaders() => total_after(&request, record),
                _ => self.copy_after(env, request.key.id, record),
            };
            self.reply(&request, Outcome::Ok, Some(record), effects);
        } else if put.is_hopeless() {
            self.give_up(op, effects);
        }
    }

    /// Returns the coordinator's copy after a write. With last-write-wins, the write may have lost to a later
    /// timestamp.
    fn copy_after(&self, env: Env<'_>, key: KeyId, record: Rc<Record>) -> Rc<Record> {
        let versioning = env.cluster.policy.versioning;
        if versioning == Versioning::LastWriteWins
            && let Some(copy) = self.store.shown(key, Replica::own(self.id))
        {
            return Rc::new(reconcile::merge(versioning, copy, &record));
        }
        record
    }
}
