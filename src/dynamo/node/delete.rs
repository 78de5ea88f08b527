//! Deletes and tombstone reaping (Riak's `riak_kv_delete`, `delete_mode`). If the client has no context, the
//! coordinator reads one first. Otherwise the tombstone would only be a sibling, and the key would still
//! exist. After writing, the coordinator reads the tombstone back.
//!
//! Any read that finds the tombstone on every primary tells them to remove it. Each waits for a grace period
//! (three seconds in Riak) to let in-flight writes arrive, then removes the tombstone if it's unchanged. The
//! timer lives in memory. A replica that crashes or misses the message keeps its tombstone until the next
//! read.

use super::forward::Refusal;
use super::in_flight::required_of;
use super::{Coordination, Effects, Env, Node, Timer};
use crate::dynamo::ids::{Endpoint, Key, KeyId, OpId};
use crate::dynamo::message::{ClientRequest, Message, Outcome, Part, ReadsFirst, RequestBody};
use crate::dynamo::note::Note;
use crate::dynamo::quorum::get::GetQuorum;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::Record;
use crate::time::SimTime;
use std::rc::Rc;

/// A tombstone scheduled for removal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct PendingReap {
    at: SimTime,
    record: Rc<Record>,
}

impl Node {
    /// Starts the read that a delete makes first to get its context, as Riak's `riak_kv_delete:delete/8` does when given no
    /// vector clock.
    pub(super) fn read_first(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        request: &Rc<ClientRequest>,
        plan: Vec<Replica>,
        effects: &mut Effects,
    ) {
        let policy = &env.cluster.policy;
        let n = request.counts_by(policy).n;
        let required = required_of(request, Part::ReadsFirst, policy);
        let (needed, writes) = (required.answers, request.required(policy));
        // Don't start the read if the write can't succeed.
        let shortfall = writes.exceeds(n);
        if let Some(shortfall) = shortfall.or_else(|| self.refusal(n, required, &plan, plan.len()))
        {
            let why = Refusal::unavailable(needed, shortfall);
            return self.refuse(env, from, request, why, effects);
        }
        self.confirm_request(env, from, request, effects);
        let plan = self.contacts(env, request, plan, needed.max(required.primaries));
        self.read_for_delete(env, request, Part::ReadsFirst, &plan, effects);
    }

    fn read_for_delete(
        &mut self,
        env: Env<'_>,
        request: &Rc<ClientRequest>,
        part: Part,
        plan: &[Replica],
        effects: &mut Effects,
    ) {
        let policy = &env.cluster.policy;
        let required = required_of(request, part, policy);
        let get = GetQuorum::new(policy, required.answers, plan, env.now)
            .of_replicas(request.counts_by(policy).n)
            .with_primaries(required.primaries)
            .without_digests();
        let coordination = Coordination::Get { get, repairing: None };
        self.begin(env, request, part, plan, coordination, effects);
        self.ask_for_copies(env, request, part, plan, false, effects);
    }

    /// Continues a delete after its initial read, using the clock of `record` as the context. If the key is missing or
    /// already deleted, replies without writing.
    pub(super) fn has_read_first(
        &mut self,
        env: Env<'_>,
        op: OpId,
        record: Option<Rc<Record>>,
        effects: &mut Effects,
    ) {
        let Some(work) = self.volatile.work.get_mut(&op) else { return };
        let request = Rc::clone(&work.request);
        let RequestBody::Put { value, timestamp_us, .. } = &request.ask else { return };
        effects.note(Note::HasRead { op, record: record.clone() });
        let Some(found) = record.as_ref().filter(|found| !found.is_deleted()) else {
            work.replied = true;
            return self.reply(&request, Outcome::Ok, record, effects);
        };
        let deadline = work.deadline;
        self.volatile.work.remove(&op);
        let (value, context) = (value.clone(), found.clock.clone());
        let (timestamp_us, reads_first) = (*timestamp_us, ReadsFirst::Done);
        let ask = RequestBody::Put { value, context, timestamp_us, ttl: None, reads_first };
        let delete = Rc::new(ClientRequest { ask, ..ClientRequest::clone(&request) });
        let from = Endpoint::Client(request.client);
        self.coordinate(env, from, &delete, &[], effects);
        // If this node also coordinates the write, both phases share one deadline.
        if let Some(work) = self.volatile.work.get_mut(&op) {
            work.deadline = deadline;
        }
    }

    /// Starts the read that checks whether all replicas have a successful delete's tombstone. Returns false if no such
    /// read is needed.
    pub(super) fn read_back(&mut self, env: Env<'_>, op: OpId, effects: &mut Effects) -> bool {
        let policy = &env.cluster.policy;
        let Some(work) = self.volatile.work.get(&op) else { return false };
        let Coordination::Put { put, .. } = &work.coordination else { return false };
        let deletes =
            matches!(&work.request.ask, RequestBody::Put { value, .. } if value.is_tombstone());
        if !(policy.forgets_tombstones() && deletes && work.replied && put.is_met()) {
            return false;
        }
        let request = Rc::clone(&work.request);
        let plan = self.plan_of(env, &request);
        if plan.is_empty() {
            // The node has left the cluster and suspects all replicas.
            return false;
        }
        self.read_for_delete(env, &request, Part::ReadsBack, &plan, effects);
        true
    }

    /// Tells the primaries to purge a tombstone, if the read `op` found that they hold nothing else for the key. Does
    /// nothing during a membership change, because an older copy may be in flight. Also does nothing if N has grown since
    /// the read began.
    pub(super) fn reap(&self, env: Env<'_>, op: OpId, effects: &mut Effects) {
        let policy = &env.cluster.policy;
        let forgets = policy.forgets_tombstones() && self.view.is_settled();
        let Some(work) = self.volatile.work.get(&op).filter(|_| forgets) else { return };
        if work.request.counts_by(policy).n < policy.quorum.n {
            return;
        }
        let Coordination::Get { get, .. } = &work.coordination else { return };
        let Some(record) = get.reapable() else { return };
        let key = work.request.key;
        effects.note(Note::Reaps { op, key: key.id });
        for (replica, _) in get.copies() {
            let (replica, record) = (*replica, Rc::clone(&record));
            let message = Message::Reap { op, key, replica, record };
            effects.send(self.id, Endpoint::Node(replica.holder), message);
        }
    }

    /// Schedules a tombstone's removal. With manual delivery no timers fire, so it's removed immediately.
    pub(super) fn serve_reap(
        &mut self,
        env: Env<'_>,
        key: Key,
        replica: Replica,
        found: &Rc<Record>,
        effects: &mut Effects,
    ) {
        let Some(grace) = env.cluster.policy.tombstone_grace else { return };
        if replica.is_stand_in() || !self.holds_to_reap(key.id, found) {
            return;
        }
        let known = self.volatile.reaping.get(&key.id);
        if known.is_some_and(|pending| pending.record.same_as(found)) {
            return;
        }
        let at = if env.cluster.manual { env.now } else { env.now + grace };
        self.volatile.reaping.insert(key.id, PendingReap { at, record: Rc::clone(found) });
        if at <= env.now {
            return self.reap_if_due(env, key.id, effects);
        }
        effects.timer(Timer::Reap(key.id), grace);
    }

    /// Removes a tombstone after its grace period, unless it was overwritten.
    pub(super) fn reap_if_due(&mut self, env: Env<'_>, key: KeyId, effects: &mut Effects) {
        // This timer may belong to an earlier tombstone for the same key.
        if self.volatile.reaping.get(&key).is_none_or(|pending| env.now < pending.at) {
            return;
        }
        let Some(PendingReap { record, .. }) = self.volatile.reaping.remove(&key) else { return };
        if self.holds_to_reap(key, &record) {
            let replica = Replica::own(self.id);
            self.store.remove(key, replica);
            effects.note(Note::Reaped { key, replica });
        }
    }

    /// Returns true if the tombstone `found` may be purged: it's still this node's copy of the key, and no membership
    /// change is in progress.
    fn holds_to_reap(&self, key: KeyId, found: &Record) -> bool {
        let here = self.store.get(key, Replica::own(self.id));
        self.view.is_settled() && here.is_some_and(|here| here.same_as(found))
    }
}
