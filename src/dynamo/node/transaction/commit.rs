//! The last phase of a transaction. A commit is an ordinary write that carries its ballot, so a request's own
//! commit waits for W, crosses data centers and leaves hints like any other put.

use super::super::{Coordination, Effects, Env, Node};
use super::{Next, Transaction};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::{ClientRequest, Outcome, Purpose};
use crate::dynamo::note::{DecisionStep, Note};
use crate::dynamo::paxos::{self, Ballot, Phase, Proposal};
use crate::dynamo::quorum::level::Shortfall;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::Record;
use std::rc::Rc;

impl Node {
    /// Continues after a majority has accepted the proposal, which can no longer be undone.
    pub(super) fn on_accepted(
        &mut self,
        env: Env<'_>,
        mut it: Transaction,
        effects: &mut Effects,
    ) -> Next {
        let Some(update) = it.update.clone() else {
            self.answer_from_read(&it, effects);
            return None;
        };
        let (request, policy) = (&Rc::clone(&it.request), &env.cluster.policy);
        let plan = self.plan_of(env, request);
        let (needed, refusal) = self.refusal_of_write(env, request, &plan);
        if refusal.is_some() && request.condition().is_some() {
            // Cassandra says "unavailable" (`commitPaxos`), but here that promises that nothing changed.
            let (op, outcome, shortfall) = (request.op, Outcome::Unknown, Shortfall::Commit);
            let reason = self.reason_to_refuse(env, request, needed, shortfall);
            effects.note_because(
                Note::QuorumFailed { op, outcome, filled: 0, needed, shortfall },
                reason,
            );
            self.reply(request, outcome, None, effects);
            return None;
        }
        let pending = self.view.besides(request.key, request.counts_by(policy).n);
        let asked = plan.iter().map(|replica| replica.holder).chain(pending);
        if it.is_inherited {
            it.begin(env, Phase::Commit, effects);
            // The data centers that don't vote need the value too.
            let others = asked.filter(|node| !it.asked.contains(node));
            let all: Vec<NodeId> = it.asked.iter().copied().chain(others).collect();
            self.send_commit(&it, &all, it.ballot, &update, effects);
            return Some(it);
        }
        let step = DecisionStep::Begins {
            phase: Phase::Commit,
            ballot: it.ballot,
            asked: asked.collect(),
            needed: if request.skips_commit_wait(policy) { 0 } else { needed },
            center: it.voters.center,
            update: Some(Rc::clone(&update)),
            is_inherited: false,
        };
        effects.decides(request.op, step);
        self.replicate(env, request, &update, plan, None, effects);
        if let Some(work) = self.volatile.work.get_mut(&request.op) {
            work.deadline = it.deadline;
        }
        None
    }

    /// Sends the latest Paxos commit to the replicas that lack it according to their promises. A read of any majority then
    /// finds it. Returns those replicas, or `None` if nothing was sent.
    pub(super) fn send_last_commit(
        &self,
        it: &Transaction,
        effects: &mut Effects,
    ) -> Option<Rc<[NodeId]>> {
        let Proposal { ballot, update } = paxos::last_commit(it.pasts.iter())?;
        let promises = it.agreed.iter().zip(&it.pasts);
        let lacks = promises
            .filter(|(_, past)| past.committed.as_ref().is_none_or(|known| known.ballot < *ballot));
        let lagging: Rc<[NodeId]> = lacks.map(|(node, _)| *node).collect();
        self.send_commit(it, &lagging, *ballot, update.as_ref()?, effects);
        (!lagging.is_empty()).then_some(lagging)
    }

    fn send_commit(
        &self,
        it: &Transaction,
        to: &[NodeId],
        ballot: Ballot,
        update: &Rc<Record>,
        effects: &mut Effects,
    ) {
        let (op, key, purpose) = (Some(it.request.op), it.request.key, Purpose::Commit(ballot));
        for node in to {
            let (replica, update) = (Replica::own(*node), Rc::clone(update));
            let message = self.replica_put(op, key, replica, update, purpose, None);
            effects.send(self.id, Endpoint::Node(*node), message);
        }
    }

    /// Returns the purpose with which a put's record goes to the replicas: a Paxos commit or a plain write.
    pub(in crate::dynamo::node) fn purpose_of(
        &self,
        env: Env<'_>,
        request: &ClientRequest,
        record: &Record,
    ) -> Purpose {
        let is_commit = request.condition().is_some() && !env.cluster.policy.has_leaders();
        match record.siblings.first().filter(|_| is_commit) {
            Some(own) => Purpose::Commit(Ballot { timestamp_us: own.timestamp_us, node: self.id }),
            None => Purpose::Write,
        }
    }

    #[cold]
    pub(in crate::dynamo::node) fn commit_answered(
        &mut self,
        env: Env<'_>,
        op: OpId,
        ballot: Ballot,
        replica: Replica,
        effects: &mut Effects,
    ) {
        if let Some(it) = self.take_awaiting(op, Phase::Commit, ballot, replica.holder) {
            let next = self.count(env, it, replica.holder, effects);
            return self.keep_transaction(next);
        }
        if let Some(work) = self.volatile.work.get(&op)
            && let Coordination::Put { record, .. } = &work.coordination
            && self.purpose_of(env, &work.request, record) == Purpose::Commit(ballot)
        {
            self.put_answered(env, op, replica, effects);
        }
    }
}
