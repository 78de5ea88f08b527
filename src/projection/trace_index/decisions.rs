//! Logs conditional puts and the phases of Paxos.

use super::{EventContext, RequestRecord, TraceIndex};
use crate::depiction::Importance;
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::message::{ClientReply, Outcome};
use crate::dynamo::note::{DecisionStep, Note, Restart};
use crate::dynamo::paxos::{Phase, writer_of};
use crate::dynamo::quorum::level::Shortfall;
use crate::dynamo::version::Record;
use crate::projection::voters::voters;
use crate::sim::trace::{TraceEvent, TraceKind, find};
use crate::text::log::conditions::{self as words, Earlier};

impl RequestRecord {
    /// Returns the decision steps of this conditional or Paxos request, as nodes reported them in `trace`.
    pub(crate) fn decisions<'a>(
        &self,
        trace: &'a [TraceEvent],
    ) -> impl DoubleEndedIterator<Item = &'a DecisionStep> {
        self.events.iter().filter_map(|event| match &find(trace, *event)?.kind {
            TraceKind::Noted(_, Note::Decides(_, decision)) => Some(&decision.0),
            _ => None,
        })
    }

    /// Returns true if the request ended because replicas rejected it, and not because it timed out.
    pub(crate) fn is_outvoted(&self, trace: &[TraceEvent]) -> bool {
        let events = self.events.iter().filter_map(|event| find(trace, *event));
        let mut failures =
            events.filter(|it| matches!(it.kind, TraceKind::Noted(_, Note::QuorumFailed { .. })));
        let cause = failures.next_back().and_then(|failure| find(trace, failure.cause?));
        self.shortfall == Some(Shortfall::Majority)
            && cause.is_some_and(|cause| matches!(cause.kind, TraceKind::Delivered(_)))
    }
}

impl TraceIndex {
    pub(crate) fn is_transaction(&self, op: OpId) -> bool {
        !self.has_log() && self.operations.get(&op).is_some_and(|it| it.request.needs_agreement())
    }

    fn client_of<'a>(&self, context: &EventContext<'a>, op: OpId) -> &'a str {
        self.operations.get(&op).map_or("", |it| context.names.client(it.request.client))
    }

    fn update(
        &self,
        context: &EventContext<'_>,
        update: &Record,
        is_inherited: bool,
    ) -> Option<String> {
        let writer = self.client_of(context, writer_of(update)?);
        Some(words::update(writer, update.values().next()?, is_inherited))
    }

    pub(super) fn on_decision(
        &mut self,
        context: &EventContext<'_>,
        by: NodeId,
        op: OpId,
        step: &DecisionStep,
    ) {
        let Some(named) = self.attach_event(context, op) else { return };
        let Some(operation) = self.operations.get_mut(&op) else { return };
        if let DecisionStep::Begins { needed, center, .. } = step {
            operation.votes_locally = center.is_some();
            (operation.coordinator, operation.tally.needed) = (Some(by), *needed);
            operation.tally.mends = false;
        }
        let has_condition = operation.request.condition().is_some();
        let (node, ask) = (context.node(by), named.ask);
        let text = match step {
            DecisionStep::Queues { .. } => words::queues(node, ask),
            DecisionStep::LeavesQueue => words::leaves_queue(node, ask),
            DecisionStep::Checks { found, holds, .. } => {
                words::checks(node, ask, found.as_deref(), has_condition.then_some(*holds))
            }
            DecisionStep::Begins { phase, needed, update, is_inherited, center, .. } => {
                if let Some(writer) = update.as_deref().and_then(writer_of) {
                    self.on_written(writer, update.as_deref());
                }
                let update = update.as_ref().and_then(|it| self.update(context, it, *is_inherited));
                let text = words::begins(node, ask, *phase, (update.as_deref(), *needed));
                match context.several_centers() {
                    Some(all) if *phase == Phase::Prepare => {
                        format!("{text} {}", voters(all, *center))
                    }
                    _ => text,
                }
            }
            DecisionStep::Counts { from, filled } => {
                words::counts(node, context.node(*from), ask, (*filled, named.tally.needed))
            }
            DecisionStep::Rejected { from, rival } => {
                words::rejected(context.node(*from), ask, self.client_of(context, *rival))
            }
            DecisionStep::Accepts { update } => {
                let update = update.as_ref().and_then(|it| self.update(context, it, false));
                let Some(update) = update else { return };
                words::accepts(node, &update)
            }
            DecisionStep::StartsOver(Restart::Overtaken(rival)) => {
                words::overtaken(node, ask, self.client_of(context, *rival))
            }
            DecisionStep::StartsOver(Restart::Finished(writer)) => {
                words::finished(node, ask, self.client_of(context, *writer))
            }
            DecisionStep::StartsOver(Restart::Lagging(behind)) => {
                words::lagging(node, &context.nodes(behind))
            }
        };
        let is_detail = matches!(step, DecisionStep::Counts { .. } | DecisionStep::Accepts { .. });
        self.push_line(
            context,
            if is_detail { Importance::Detail } else { Importance::Step },
            text,
        );
    }

    /// Returns true if the request's condition failed when last checked. Such a request only reports the value it found,
    /// and writes nothing of its own.
    pub(super) fn only_reports(&self, context: &EventContext<'_>, op: OpId) -> bool {
        let Some(operation) = self.operations.get(&op) else { return false };
        let mut steps = operation.decisions(context.read).rev();
        let holds = steps.find_map(|step| match step {
            DecisionStep::Checks { holds, .. } => Some(*holds),
            _ => None,
        });
        holds == Some(false)
    }

    /// Describes the reply to a conditional put, a serial read or a request that waited for a lock. Returns `None` if
    /// the usual wording fits.
    pub(super) fn decided(
        &self,
        context: &EventContext<'_>,
        reply: &ClientReply,
    ) -> Option<String> {
        let operation = self.operations.get(&reply.op)?;
        let (ask, found) = (operation.ask(context.names), reply.record.as_deref());
        let lacks_majority =
            self.is_transaction(reply.op) && operation.shortfall == Some(Shortfall::Majority);
        let steps = || operation.decisions(context.read);
        let has_left_queue = || steps().next_back() == Some(&DecisionStep::LeavesQueue);
        if !operation.request.needs_agreement() {
            return (reply.outcome == Outcome::Unknown && has_left_queue())
                .then(|| words::still_locked(ask));
        }
        Some(match reply.outcome {
            Outcome::Ok => {
                let rounds =
                    steps().filter(|it| matches!(it, DecisionStep::Begins { needed: 1.., .. }));
                words::saved(ask, rounds.count())
            }
            Outcome::Refused => {
                let earlier = match self.ledger.get(reply.op)?.is_write() {
                    _ if found.and_then(writer_of) == Some(reply.op) => Earlier::Found,
                    true => Earlier::Unknown,
                    false => Earlier::None,
                };
                words::failed(ask, found, earlier)
            }
            Outcome::Unavailable if operation.shortfall == Some(Shortfall::PendingReplicas) => {
                words::refused_while_moving(ask)
            }
            Outcome::Unknown if operation.shortfall == Some(Shortfall::Commit) => {
                words::uncommitted(ask)
            }
            Outcome::Unavailable if lacks_majority => words::refused(ask),
            Outcome::Unknown if lacks_majority && operation.tally.mends => words::unrepaired(ask),
            Outcome::Unknown if lacks_majority => {
                let is_put = operation.request.condition().is_some();
                words::unknown(ask, is_put, operation.is_outvoted(context.read))
            }
            Outcome::Unknown if has_left_queue() || self.only_reports(context, reply.op) => {
                words::unchecked(ask)
            }
            _ => return None,
        })
    }
}
