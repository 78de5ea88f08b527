//! A leader's row locks. A write holds its key's lock until enough followers have acknowledged it. In MySQL,
//! every later put to that key waits, and enters the log only afterward. A partition's leader holds back only
//! conditional puts. The waiting puts are in memory, so a crash discards them.

use super::{Effects, Env, Node, OwnWrite, Timer};
use crate::dynamo::ids::{Endpoint, OpId};
use crate::dynamo::message::{ClientRequest, Outcome};
use crate::dynamo::note::DecisionStep;
use crate::time::SimTime;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The puts that wait for a row lock.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct LockQueue {
    /// The waiting puts, oldest first.
    puts: Vec<Rc<ClientRequest>>,
    /// When each client that still waits gets its time-out, by operation and attempt.
    deadlines: BTreeMap<(OpId, u8), SimTime>,
    /// How many keys were locked after the last step. No plain put can leave the queue until this number falls, so the
    /// queue needn't be scanned until then. Traffic can queue thousands of puts.
    locked_keys: usize,
}

impl LockQueue {
    pub(super) fn is_empty(&self) -> bool {
        self.puts.is_empty()
    }

    /// Returns the puts whose clients have no answer yet.
    pub(super) fn unanswered(&self) -> impl Iterator<Item = OpId> {
        self.deadlines.keys().map(|(op, _)| *op)
    }

    pub(super) fn owes_answer(&self, op: OpId) -> bool {
        self.deadlines.range((op, 0)..=(op, u8::MAX)).next().is_some()
    }
}

impl Node {
    /// Returns true if a put must wait. It waits while its key has an unacknowledged write. A conditional put also waits
    /// while its own earlier attempt is in progress.
    pub(super) fn is_locked(&self, request: &ClientRequest) -> bool {
        self.store.unacknowledged().withholds(request.key.id)
            || request.condition().is_some() && self.volatile.work.contains_key(&request.op)
    }

    pub(super) fn wait_for_lock(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        request: &Rc<ClientRequest>,
        effects: &mut Effects,
    ) {
        self.confirm_request(env, from, request, effects);
        let behind = self.store.unacknowledged().writes(request.key.id).last().map(|it| it.op);
        effects.decides(request.op, DecisionStep::Queues { behind });
        let timeout = env.cluster.policy.request_timeout;
        effects.timer(Timer::Request(request.op), timeout);
        self.volatile.lock_queue.deadlines.insert((request.op, request.attempt), env.now + timeout);
        self.volatile.lock_queue.puts.push(Self::accepted(from, request));
    }

    /// Dispatches each waiting put whose key is no longer locked, or is no longer led by this node.
    #[cold]
    pub(super) fn release_unlocked(&mut self, env: Env<'_>, effects: &mut Effects) {
        let is_freed = self.store.unacknowledged().keys() < self.volatile.lock_queue.locked_keys;
        let may_have_conditions = self.received.has_any();
        if is_freed || may_have_conditions || !self.leads() {
            for request in std::mem::take(&mut self.volatile.lock_queue.puts) {
                let leads = self.leads() || self.leads_in(request.key.id).is_some();
                match leads && self.is_locked(&request) {
                    true => self.volatile.lock_queue.puts.push(request),
                    false => self.release(env, request, effects),
                }
            }
        }
        self.volatile.lock_queue.locked_keys = self.store.unacknowledged().keys();
    }

    fn release(&mut self, env: Env<'_>, request: Rc<ClientRequest>, effects: &mut Effects) {
        let op = request.op;
        let deadline = self.volatile.lock_queue.deadlines.remove(&(op, request.attempt));
        self.volatile.applied_requests.remove(request.write_id());
        // Its job was served before it met the lock.
        self.store_own_write(env, &OwnWrite { request, tried: Vec::new() }, effects);
        if let Some((work, deadline)) = self.volatile.work.get_mut(&op).zip(deadline) {
            work.deadline = work.deadline.min(deadline);
        }
    }

    /// Answers a waiting put whose deadline has passed. A plain put still runs once the lock is free, because
    /// MySQL doesn't notice that its client has gone.
    pub(super) fn lock_wait_overdue(&mut self, env: Env<'_>, op: OpId, effects: &mut Effects) {
        let LockQueue { puts, deadlines, .. } = &mut self.volatile.lock_queue;
        let mut over = Vec::new();
        puts.retain(|put| {
            let is_due = |deadline: &SimTime| env.is_due(*deadline);
            let is_over = put.op == op && deadlines.get(&(op, put.attempt)).is_some_and(is_due);
            if is_over {
                deadlines.remove(&(op, put.attempt));
                over.push(Rc::clone(put));
            }
            !is_over || put.condition().is_none()
        });
        for request in over {
            effects.decides(op, DecisionStep::LeavesQueue);
            self.reply(&request, Outcome::Unknown, None, effects);
        }
    }
}
