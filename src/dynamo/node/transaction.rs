//! Coordinates a lightweight transaction (`doPaxos` and `beginAndRepairPaxos` in Cassandra's `StorageProxy`).
//! No leader orders the writes, so a majority must agree at each step: prepare, read, propose and commit.
//!
//! A failed condition and a serial read propose an empty update. Otherwise an older proposal that a minority
//! accepted could be finished later, although the client was told that it isn't there (CASSANDRA-12126).

mod commit;
mod repair;
mod voters;

use super::forward::Refusal;
use super::{Effect, Effects, Env, Node, Timer};
use crate::checked::saturate;
use crate::dynamo::clock::{Actor, VectorClock};
use crate::dynamo::ids::{Endpoint, NodeId, OpId, by_number};
use crate::dynamo::message::{ClientRequest, Message, Outcome, RequestBody};
use crate::dynamo::note::{DecisionStep, Goal, Note, Reason, Restart, RollCall};
use crate::dynamo::paxos::{self, Ballot, Claim, Past, PaxosMessage, PaxosStep, Phase};
#[cfg(test)]
use crate::dynamo::planted::Fault;
use crate::dynamo::policy::Versioning;
use crate::dynamo::quorum::level::Shortfall;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::reconcile::{self, ClientWrite};
use crate::dynamo::version::Record;
use crate::time::SimTime;
use std::rc::Rc;
use voters::Voters;

/// A coordinator's Paxos state for one request. It lasts until the request's own update is ready to commit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Transaction {
    request: Rc<ClientRequest>,
    pub deadline: SimTime,
    voters: Voters,
    ballot: Ballot,
    /// The highest timestamp in any ballot that the transaction has used or heard of, in microseconds.
    highest_us: i64,
    /// The current phase, or `None` while the transaction waits to start over.
    phase: Option<Phase>,
    asked: Rc<[NodeId]>,
    asked_at: SimTime,
    needed: u8,
    agreed: Vec<NodeId>,
    rejected: Vec<(NodeId, OpId)>,
    pasts: Vec<Past>,
    /// The replicas' answers in the read phase, up to a majority.
    copies: Vec<(NodeId, Option<Rc<Record>>)>,
    /// The replicas that were sent a blocking repair in this phase. They count once they acknowledge it.
    repairing: Vec<NodeId>,
    /// The merge of the copies that replicas returned in the read phase.
    found: Option<Rc<Record>>,
    update: Option<Rc<Record>>,
    is_inherited: bool,
}

impl Transaction {
    /// Returns the replicas that haven't answered in this phase.
    pub(crate) fn awaited(&self) -> impl Iterator<Item = NodeId> {
        self.asked.iter().copied().filter(|node| {
            self.phase.is_some()
                && !self.agreed.contains(node)
                && self.rejected.iter().all(|(by, _)| by != node)
        })
    }

    fn filled(&self) -> u8 {
        saturate(self.agreed.len())
    }

    /// Enters `phase`: resets the answers and logs the new round trip. The caller sends the messages.
    fn begin(&mut self, env: Env<'_>, phase: Phase, effects: &mut Effects) {
        (self.asked, self.needed) = self.voters.of_phase(phase);
        (self.phase, self.asked_at) = (Some(phase), env.now);
        self.agreed.clear();
        self.rejected.clear();
        self.repairing.clear();
        let Self { ballot, needed, is_inherited, .. } = *self;
        let (asked, update) = (Rc::clone(&self.asked), self.update.clone());
        let center = self.voters.center;
        let step =
            DecisionStep::Begins { phase, ballot, asked, needed, center, update, is_inherited };
        effects.decides(self.request.op, step);
    }
}

/// A transaction after a step, or `None` if it has ended.
type Next = Option<Transaction>;

impl Node {
    pub(crate) fn transaction(&self, op: OpId) -> Option<&Transaction> {
        self.volatile.transactions.get(&op)
    }

    /// Returns (answers needed, answers counted so far) for the current Paxos phase of each of this node's transactions. A
    /// transaction appears in [`Self::work`] only once it commits.
    #[cfg(test)]
    pub fn paxos_progress(&self) -> impl Iterator<Item = (u8, u8)> {
        self.volatile.transactions.values().map(|it| (it.needed, it.filled()))
    }

    /// Returns this node's requests that are queued for Paxos or are running it.
    pub(crate) fn undecided(&self) -> impl Iterator<Item = OpId> {
        self.volatile.transactions.keys().copied().chain(self.volatile.lock_queue.unanswered())
    }

    #[cold]
    pub(super) fn begin_transaction(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        request: &Rc<ClientRequest>,
        plan: &[Replica],
        effects: &mut Effects,
    ) {
        let policy = &env.cluster.policy;
        let (n, voters) = (request.counts_by(policy).n, self.voters(env, request, plan));
        let (_, needed) = voters.of_phase(Phase::Prepare);
        let short =
            if policy.runs_paxos() { voters.shortfall() } else { Some(Shortfall::Majority) };
        let exceeds = request.condition().and_then(|_| request.required(policy).exceeds(n));
        if let Some(shortfall) = exceeds.or(short) {
            let why = Refusal::unavailable(needed, shortfall);
            return self.refuse(env, from, request, why, effects);
        }
        effects.timer(Timer::Request(request.op), policy.request_timeout);
        let transaction = Transaction {
            request: Rc::clone(request),
            deadline: env.now + policy.request_timeout,
            voters,
            ballot: Ballot { timestamp_us: i64::MIN, node: self.id },
            highest_us: i64::MIN,
            phase: None,
            asked: Rc::default(),
            asked_at: env.now,
            needed,
            agreed: Vec::new(),
            rejected: Vec::new(),
            pasts: Vec::new(),
            copies: Vec::new(),
            repairing: Vec::new(),
            found: None,
            update: None,
            is_inherited: false,
        };
        let next = self.prepare(env, transaction, effects);
        self.keep_transaction(Some(next));
    }

    fn keep_transaction(&mut self, next: Next) {
        self.volatile.transactions.extend(next.map(|it| (it.request.op, it)));
    }

    /// Starts a phase by sending `step` to its replicas.
    fn ask(
        &self,
        env: Env<'_>,
        mut it: Transaction,
        phase: Phase,
        step: PaxosStep,
        effects: &mut Effects,
    ) -> Transaction {
        it.begin(env, phase, effects);
        let (op, key, ballot) = (it.request.op, it.request.key, it.ballot);
        let message = Rc::new(PaxosMessage { op, key, ballot, step });
        for node in it.asked.iter() {
            effects.send(self.id, Endpoint::Node(*node), Message::Paxos(Rc::clone(&message)));
        }
        it
    }

    fn prepare(&mut self, env: Env<'_>, mut it: Transaction, effects: &mut Effects) -> Transaction {
        it.highest_us = self.timestamp_us(env).max(it.highest_us.saturating_add(1));
        it.ballot.timestamp_us = it.highest_us;
        (it.found, it.update, it.is_inherited) = (None, None, false);
        it.pasts.clear();
        it.copies.clear();
        self.ask(env, it, Phase::Prepare, PaxosStep::Prepare, effects)
    }

    /// Restarts a transaction from its first phase. After a rejection it first waits a random time, so that two rivals
    /// don't overtake each other forever. It skips that wait under manual delivery, where no timer fires.
    fn start_over(
        &mut self,
        env: Env<'_>,
        mut it: Transaction,
        why: Restart,
        effects: &mut Effects,
    ) -> Transaction {
        let waits = matches!(why, Restart::Overtaken(_)) && !env.cluster.manual;
        effects.decides(it.request.op, DecisionStep::StartsOver(why));
        if !waits {
            return self.prepare(env, it, effects);
        }
        it.phase = None;
        effects.0.push(Effect::BackOff(it.request.op));
        it
    }

    pub(super) fn back_off_ended(&mut self, env: Env<'_>, op: OpId, effects: &mut Effects) {
        let it = self.volatile.transactions.remove(&op);
        let next = it.map(|it| self.prepare(env, it, effects));
        self.keep_transaction(next);
    }

    pub(super) fn on_paxos_answer(
        &mut self,
        env: Env<'_>,
        from: NodeId,
        message: &PaxosMessage,
        effects: &mut Effects,
    ) {
        let phase = match message.step {
            PaxosStep::Prepared(_) => Phase::Prepare,
            PaxosStep::Copy(_) => Phase::Read,
            _ => Phase::Propose,
        };
        let Some(mut it) = self.take_awaiting(message.op, phase, message.ballot, from) else {
            return;
        };
        match &message.step {
            PaxosStep::Prepared(Err(claim)) | PaxosStep::Proposed(Err(claim)) => {
                let next = self.on_rejection(env, it, from, *claim, effects);
                return self.keep_transaction(next);
            }
            PaxosStep::Prepared(Ok(past)) => it.pasts.push(past.clone()),
            PaxosStep::Copy(copy) if !it.repairing.is_empty() => {
                let next = self.on_late_copy(env, it, from, copy.as_ref(), effects);
                return self.keep_transaction(next);
            }
            PaxosStep::Copy(copy) => it.copies.push((from, copy.clone())),
            _ => {}
        }
        let next = self.count(env, it, from, effects);
        self.keep_transaction(next);
    }

    /// Removes and returns the transaction for `op`, if it's waiting for `from` to answer this phase and ballot.
    fn take_awaiting(&mut self, op: OpId, phase: Phase, ballot: Ballot, from: NodeId) -> Next {
        let it =
            self.transaction(op).filter(|it| (it.phase, it.ballot) == (Some(phase), ballot))?;
        it.awaited().find(|node| *node == from)?;
        self.volatile.transactions.remove(&op)
    }

    fn count(
        &mut self,
        env: Env<'_>,
        mut it: Transaction,
        from: NodeId,
        effects: &mut Effects,
    ) -> Next {
        it.agreed.push(from);
        effects.decides(it.request.op, DecisionStep::Counts { from, filled: it.filled() });
        if it.filled() < it.needed {
            return self.unless_outvoted(env, it, effects);
        }
        match it.phase? {
            Phase::Prepare => Some(self.on_promised(env, it, effects)),
            Phase::Read if it.repairing.is_empty() => self.on_copies(env, it, effects),
            Phase::Read => self.on_read(env, it, effects),
            Phase::Propose => self.on_accepted(env, it, effects),
            Phase::Commit => {
                let writer = it.update.as_deref().and_then(paxos::writer_of).unwrap_or_default();
                Some(self.start_over(env, it, Restart::Finished(writer), effects))
            }
        }
    }

    fn on_rejection(
        &mut self,
        env: Env<'_>,
        mut it: Transaction,
        from: NodeId,
        claim: Claim,
        effects: &mut Effects,
    ) -> Next {
        it.highest_us = it.highest_us.max(claim.ballot.timestamp_us);
        it.rejected.push((from, claim.op));
        effects.decides(it.request.op, DecisionStep::Rejected { from, rival: claim.op });
        self.unless_outvoted(env, it, effects)
    }

    /// Restarts the transaction if rejections have defeated its current phase. Gives up instead if a replica accepted the
    /// request's own proposal. A rival coordinator may still commit that proposal, so it would be unsafe to answer "not
    /// saved" or to retry.
    fn unless_outvoted(&mut self, env: Env<'_>, it: Transaction, effects: &mut Effects) -> Next {
        let Some(&(_, rival)) = it.rejected.last() else { return Some(it) };
        let awaited = it.awaited().count();
        let is_over = match it.phase {
            Some(Phase::Prepare) => true,
            _ if it.is_inherited => it.agreed.len() + awaited < it.needed.into(),
            _ if awaited == 0 && !it.agreed.is_empty() => {
                self.give_up_transaction(&it, effects);
                return None;
            }
            _ => awaited == 0,
        };
        Some(if is_over {
            self.start_over(env, it, Restart::Overtaken(rival), effects)
        } else {
            it
        })
    }

    fn on_promised(
        &mut self,
        env: Env<'_>,
        mut it: Transaction,
        effects: &mut Effects,
    ) -> Transaction {
        let unfinished = paxos::unfinished(it.pasts.iter()).cloned();
        #[cfg(test)]
        let unfinished = unfinished.filter(|_| !Fault::IgnoresUnfinishedProposal.is_planted());
        if unfinished.is_some() {
            (it.update, it.is_inherited) = (unfinished.clone(), true);
            return self.ask(env, it, Phase::Propose, PaxosStep::Propose(unfinished), effects);
        }
        if let Some(lagging) = self.send_last_commit(&it, effects) {
            return self.start_over(env, it, Restart::Lagging(lagging), effects);
        }
        let cells = match &it.request.ask {
            RequestBody::Get { cells, .. } => cells.clone(),
            RequestBody::Put { .. } => None,
        };
        let (clock_us, version) = (self.wall_clock_us(env.now), self.view.version);
        self.ask(env, it, Phase::Read, PaxosStep::Read { cells, clock_us, version }, effects)
    }

    fn on_read(&self, env: Env<'_>, mut it: Transaction, effects: &mut Effects) -> Next {
        let (op, found) = (it.request.op, it.found.clone());
        let holds = it.request.condition().is_some_and(|it| it.holds_for(found.as_deref()));
        let from = it.copies.iter().map(|(node, _)| *node).collect();
        effects.decides(op, DecisionStep::Checks { found, from, holds });
        if let (true, RequestBody::Put { value, ttl, .. }) = (holds, &it.request.ask) {
            // The client's own timestamp would break the order that the ballots give.
            let (context, timestamp_us) = (&VectorClock::new(), it.ballot.timestamp_us);
            let ttl = ttl.map(|ttl| ttl + env.cluster.policy.expiry_delay);
            let write = ClientWrite { origin: op, value, context, timestamp_us, ttl };
            let (rule, actor) = (Versioning::LastWriteWins, Actor::Node(self.id, 0));
            let update = reconcile::update_with_skew(
                rule,
                None,
                &write,
                actor,
                env.now,
                self.clock.offset_us(env.now),
            );
            it.update = Some(Rc::new(update));
        }
        #[cfg(test)]
        if !holds && Fault::SkipsEmptyProposal.is_planted() {
            self.answer_from_read(&it, effects);
            return None;
        }
        let step = PaxosStep::Propose(it.update.clone());
        Some(self.ask(env, it, Phase::Propose, step, effects))
    }

    /// Answers a serial read or a failed condition.
    fn answer_from_read(&self, it: &Transaction, effects: &mut Effects) {
        effects.note(Note::QuorumMet { op: it.request.op, filled: it.filled() });
        let outcome = it.request.condition().map_or(Outcome::Ok, |_| Outcome::Refused);
        self.reply(&it.request, outcome, it.found.clone(), effects);
    }

    fn give_up_transaction(&self, it: &Transaction, effects: &mut Effects) {
        let (op, outcome, shortfall) = (it.request.op, Outcome::Unknown, Shortfall::Majority);
        let (filled, needed) = (it.filled(), it.needed);
        let goal = it.phase.map_or(Goal::BackOff, Goal::Paxos);
        let (present, absent) = (by_number(it.agreed.clone()), by_number(it.awaited().collect()));
        let reason = Reason::Heard(RollCall { op, goal, needed, present, absent });
        effects.note_because(Note::QuorumFailed { op, outcome, filled, needed, shortfall }, reason);
        self.reply(&it.request, outcome, None, effects);
    }

    pub(super) fn transaction_overdue(&mut self, env: Env<'_>, op: OpId, effects: &mut Effects) {
        let Some(it) = self.volatile.transactions.remove(&op) else { return };
        self.give_up_transaction(&it, effects);
        let is_late = env.now.since(it.asked_at) >= env.cluster.policy.replica_timeout;
        if is_late && env.judges_by_replies() {
            let own = self.id;
            it.awaited()
                .filter(|node| *node != own)
                .for_each(|node| self.suspect(env, node, effects));
        }
    }
}
