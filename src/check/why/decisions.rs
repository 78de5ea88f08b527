//! The facts behind a conditional put or a serial read.

use super::candidates::Candidates;
use super::{Deciding, Fact};
use crate::dynamo::ids::NodeId;
use crate::dynamo::note::{DecisionStep, Note, Restart};
use crate::dynamo::paxos::{Phase, writer_of};
use crate::dynamo::quorum::level::Shortfall;
use crate::dynamo::version::Record;
use crate::sim::ledger::OpRecord;

impl Deciding {
    pub(super) const fn is_delay(&self) -> bool {
        matches!(
            self,
            Self::Queued
                | Self::RoundTrips(_)
                | Self::FarVote { .. }
                | Self::OvertakenBy(_)
                | Self::Finished(_)
        )
    }
}

impl<'a> Candidates<'a> {
    /// Returns true if no R or W could change the result of a conditional put or serial read. W applies only to the commit
    /// phase, so this holds if the request wrote nothing and didn't fail in that phase.
    pub(super) fn ignores_quorum(&self, request: &OpRecord) -> bool {
        let lacks_commit = |note: &Note| matches!(note, Note::QuorumFailed { op, shortfall: Shortfall::Commit, .. } if *op == request.op);
        request.intent.is_some()
            && request.made.is_none()
            && !self.notes(request.invoked_event..self.end).any(|(.., note)| lacks_commit(note))
    }

    /// Adds the facts that explain a conditional put or a serial read. Returns false if the reply also needs the
    /// explanation that an ordinary request gets.
    pub(super) fn explain_decision(&mut self, request: &OpRecord) -> bool {
        let steps = self.steps_of(request);
        for (event, node, step) in &steps {
            let found = match step {
                DecisionStep::Queues { .. } => Deciding::Queued,
                DecisionStep::LeavesQueue => Deciding::LeftQueue,
                DecisionStep::Rejected { rival, .. } if *rival != request.op => {
                    Deciding::OvertakenBy(*rival)
                }
                DecisionStep::StartsOver(Restart::Finished(put)) => Deciding::Finished(*put),
                _ => continue,
            };
            self.add_deciding(*event, *node, found);
        }
        let phases = steps.iter().filter_map(|(event, node, step)| match step {
            DecisionStep::Begins { phase, needed: needed @ 1.., .. } => {
                Some((*event, *node, *phase, *needed))
            }
            _ => None,
        });
        let last = phases.clone().next_back();
        let round_trips = phases.filter(|it| last.is_some_and(|last| last.1 == it.1)).count();
        if !request.is_acknowledged() && !request.has_failed_condition() {
            self.explain_failure(request);
            if matches!(steps.last(), Some((.., DecisionStep::LeavesQueue))) {
                self.list.retain(|it| !matches!(it.step.fact, Fact::NoReply(_)));
            }
            if let Some((event, node, phase, needed)) =
                last.filter(|_| self.has(|fact| matches!(fact, Fact::NoReply(_))))
            {
                self.add_deciding(event, node, Deciding::Stopped { phase, needed });
            }
            self.add_fate_of_proposal(request);
            return true;
        }
        let check = steps.iter().rev().find_map(|(event, node, step)| match step {
            DecisionStep::Checks { found, from, holds }
                if *holds == (request.is_acknowledged() && request.condition().is_some()) =>
            {
                Some((*event, *node, found, from, *holds))
            }
            _ => None,
        });
        let Some((event, node, found, from, holds)) = check else { return false };
        let found = found.as_deref().filter(|copy| !copy.siblings.is_empty());
        self.add_check(request, event, node, found, holds);
        self.missed = self.missed_by(request, found, event);
        if let Some(write) = self.missed {
            self.add_acknowledgment(write);
            from.iter().for_each(|node| self.explain_absence(*node, write, event));
            return true;
        }
        if !holds {
            self.add_basis_of_condition(request, found);
            self.add_failed_writes(request);
        }
        if let Some((event, node, ..)) = last {
            self.add_deciding(event, node, Deciding::RoundTrips(round_trips));
        }
        !holds
    }

    pub(super) fn steps_of(&self, request: &OpRecord) -> Vec<(u32, NodeId, &'a DecisionStep)> {
        let notes = self.notes(request.invoked_event..self.end);
        let own = notes.filter_map(|(event, node, note)| match note {
            Note::Decides(op, decision) if *op == request.op => Some((event, node, &decision.0)),
            _ => None,
        });
        own.collect()
    }

    fn add_deciding(&mut self, event: u32, node: NodeId, step: Deciding) {
        self.add(event, node, Fact::Decided(step), []);
    }

    fn add_check(
        &mut self,
        request: &OpRecord,
        event: u32,
        node: NodeId,
        found: Option<&Record>,
        holds: bool,
    ) {
        let value = found.and_then(|copy| copy.values().next().cloned());
        let step = match request.condition() {
            None => Deciding::Read(value),
            Some(_) if holds => Deciding::Held(value),
            Some(_) if found.and_then(writer_of) == Some(request.op) => Deciding::FailedOnItself,
            Some(condition) => {
                Deciding::Failed { expected: condition.expected().cloned(), found: value }
            }
        };
        if let Some(copy) = found.filter(|_| !holds) {
            self.add_origins(copy);
        }
        self.add_deciding(event, node, step);
    }

    /// Adds facts about a conditional put that timed out. They explain why it can still take effect, or already has.
    pub(super) fn add_fate_of_proposal(&mut self, put: &OpRecord) {
        if put.condition().is_none() {
            return;
        }
        let is_own = |update: &Record| writer_of(update) == Some(put.op);
        if put.made.is_none_or(|(_, event)| event >= self.end) {
            for (event, node, step) in self.steps_of(put) {
                if matches!(step, DecisionStep::Accepts { update: Some(it) } if is_own(it)) {
                    self.add_deciding(event, node, Deciding::Accepted(put.op));
                }
            }
        }
        for (event, node, note) in self.notes(put.invoked_event..self.end) {
            if let Note::Decides(op, decision) = note
                && let DecisionStep::Begins { phase: Phase::Commit, update: Some(it), .. } =
                    &decision.0
                && *op != put.op
                && is_own(it)
            {
                return self.add_deciding(
                    event,
                    node,
                    Deciding::FinishedBy { put: put.op, by: *op },
                );
            }
        }
    }
}
