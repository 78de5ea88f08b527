//! Conditional puts at a leader (DynamoDB's condition expressions, MySQL's `UPDATE … WHERE`). The leader
//! orders all writes to the key, so it checks and writes in one step.
//!
//! While a write is open, the leader has two copies. Checking the visible one would let two puts win, and
//! answering from the newest one would reveal a write that may still be lost. So the put waits, as it would
//! for a row lock.

use super::{Coordination, Effects, Env, Node, Timer, Waiting};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::{ClientRequest, Outcome, Part};
use crate::dynamo::note::DecisionStep;
use crate::dynamo::quorum::get::GetQuorum;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::Record;
use std::rc::Rc;

impl Node {
    /// Executes a put as the key's leader, if it has no condition or the condition holds.
    pub(super) fn put_as_leader(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        request: &Rc<ClientRequest>,
        (plan, tried): (Vec<Replica>, &[NodeId]),
        effects: &mut Effects,
    ) {
        let Some(condition) = request.condition() else {
            return self.coordinate_put(env, from, request, plan, tried, effects);
        };
        let found = self.store.get(request.key.id, Replica::own(self.id)).cloned();
        // An earlier term has applied this very attempt.
        if found.as_ref().is_some_and(|copy| copy.has_taken(request.write_id())) {
            return self.coordinate_put(env, from, request, plan, tried, effects);
        }
        if self.is_locked(request) {
            return self.queue(env, from, request, effects);
        }
        let holds = condition.holds_for(found.as_deref());
        let step = DecisionStep::Checks { found: found.clone(), from: [self.id].into(), holds };
        effects.decides(request.op, step);
        if holds {
            return self.coordinate_put(env, from, request, plan, tried, effects);
        }
        self.confirm_request(env, from, request, effects);
        self.report_failed_condition(env, request, found, effects);
    }

    /// Returns true if the key has an open write, or the client's earlier attempt is still in progress.
    fn is_locked(&self, request: &ClientRequest) -> bool {
        self.store.unacknowledged().withholds(request.key.id)
            || self.volatile.work.contains_key(&request.op)
    }

    /// Answers with the current value. That makes it a read, so a leader with a term must confirm it first.
    fn report_failed_condition(
        &mut self,
        env: Env<'_>,
        request: &Rc<ClientRequest>,
        found: Option<Rc<Record>>,
        effects: &mut Effects,
    ) {
        let own = Replica::own(self.id);
        let get = GetQuorum::new(&env.cluster.policy, 1, &[own], env.now).without_digests();
        let coordination = Coordination::Get { get, repairing: None };
        self.begin(env, request, Part::Request, &[own], coordination, effects);
        self.confirm_term(env, request, effects);
        self.get_done(env, request.op, Part::Request, own, found, effects);
    }

    fn queue(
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
        let request = Self::accepted(from, request);
        effects.timer(Timer::Request(request.op), timeout);
        self.volatile.queued.push(Waiting { request, until: env.now + timeout });
    }

    /// Returns the conditional puts that wait for an earlier write, oldest first.
    pub(crate) fn queued(&self) -> &[Waiting] {
        &self.volatile.queued
    }

    /// Dispatches the queued puts whose key is free, or has another leader.
    #[cold]
    pub(super) fn release_queued(&mut self, env: Env<'_>, effects: &mut Effects) {
        let may_go = |node: &Self, request: &ClientRequest| {
            let leads = node.leads() || node.leads_in(request.key.id).is_some();
            !leads || !node.is_locked(request)
        };
        // Each turn removes one, and only a leader with a locked key adds one.
        while let Some(at) = self.queued().iter().position(|it| may_go(self, &it.request)) {
            let Waiting { request, until } = self.volatile.queued.remove(at);
            self.volatile.applied_requests.remove(request.write_id());
            self.coordinate(env, Endpoint::Client(request.client), &request, &[], effects);
            if let Some(work) = self.volatile.work.get_mut(&request.op) {
                work.deadline = work.deadline.min(until);
            }
        }
    }

    /// Ends a queued put whose deadline has passed.
    pub(super) fn queued_overdue(&mut self, env: Env<'_>, op: OpId, effects: &mut Effects) {
        let is_over = |it: &mut Waiting| it.request.op == op && env.is_due(it.until);
        let over: Vec<Waiting> = self.volatile.queued.extract_if(.., is_over).collect();
        for Waiting { request, .. } in over {
            effects.decides(op, DecisionStep::LeavesQueue);
            self.reply(&request, Outcome::Unknown, None, effects);
        }
    }
}
