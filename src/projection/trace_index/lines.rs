//! Dispatches each trace event to update the index and the log.

use super::pins::Subject;
use super::{End, EventContext, RequestRecord, TraceIndex};
use crate::depiction::{CardTone, Importance, LandmarkKind};
use crate::dynamo::cell::Content;
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::message::{ClientRequest, Message, Part, ReadsFirst, RequestBody};
use crate::dynamo::note::{Note, Reason};
use crate::sim::command::{ClientOp, WriteContext};
use crate::sim::flight::{Flight, Handling, Loss};
use crate::sim::trace::TraceKind;
use crate::text::log;
use crate::text::terms::Terms;
use std::rc::Rc;

/// The names and counts used in an operation's log lines.
pub(super) struct Named<'a> {
    pub ask: log::RequestSubject<'a>,
    pub tally: log::Tally,
}

/// Returns true if the current command delivers a message that was held until a client got its reply. The headline keeps
/// showing that reply.
fn is_late_delivery(context: &EventContext<'_>) -> bool {
    let ([.., reply], [command, arrival, ..]) = (context.read, context.rest) else { return false };
    reply.at == command.at
        && matches!(reply.kind, TraceKind::Answered(..) | TraceKind::GaveUp(..))
        && matches!(&arrival.kind, TraceKind::Delivered(flight) if flight.due_at.is_some())
}

impl TraceIndex {
    pub(super) fn take(&mut self, context: &EventContext<'_>) {
        match &context.of().kind {
            TraceKind::Commanded(command) => {
                if !is_late_delivery(context) {
                    self.pins.unpin(context.event);
                }
                self.on_command(context, command);
            }
            TraceKind::Invoked(request, node) => self.on_invoked(context, request, *node),
            TraceKind::Sent(flight) => {
                self.follow_request(context, flight);
                self.track(context, flight);
            }
            TraceKind::Delivered(flight) => {
                self.follow_request(context, flight);
                self.note_expired_tombstone(context, flight);
                self.end_track(context, flight, End::Arrived);
            }
            TraceKind::Lost(flight, loss) => self.on_lost(context, flight, *loss),
            TraceKind::Handled(flight, handling) => self.on_handled(context, flight, *handling),
            TraceKind::Noted(node, note) => self.on_note(context, *node, note),
            TraceKind::Answered(_, reply, awaited) => {
                self.on_answered(context, reply, *awaited);
            }
            TraceKind::AsksAnother(request, node) => {
                self.on_asks_another(context, request, *node);
            }
            TraceKind::Connects(connection) => self.on_connects(context, connection),
            TraceKind::NoConnection(connection) => self.on_no_connection(context, connection),
            TraceKind::GaveUp(_, op, outcome) => self.on_gave_up(context, *op, *outcome),
            TraceKind::Job(job, step) => self.on_job(context, job, *step),
            TraceKind::Waited(passed) => {
                self.push_line(context, Importance::Outcome, log::wait_ended(*passed));
            }
            TraceKind::Fired(..) => {}
        }
    }

    /// Adds the current event to the events of request `op`. Returns the request's description and tally for a log line.
    pub(super) fn attach_event<'a>(
        &mut self,
        context: &EventContext<'a>,
        op: OpId,
    ) -> Option<Named<'a>> {
        let operation = self.operations.get_mut(&op)?;
        operation.events.push(context.event);
        Some(Named { ask: operation.ask(context.names), tally: operation.tally })
    }

    fn on_invoked(
        &mut self,
        context: &EventContext<'_>,
        request: &Rc<ClientRequest>,
        asked: NodeId,
    ) {
        let op = request.op;
        self.next_op = OpId(op.0 + 1);
        let may_read =
            matches!(&request.ask, RequestBody::Put { reads_first: ReadsFirst::Yes, .. });
        let reads_first = may_read && self.policy.reads_before_deletes();
        let gives_context = matches!(context.cause().map(|it| &it.kind), Some(TraceKind::Commanded(it))
            if it.request().is_some_and(|it| matches!(it.operation, ClientOp::Put { context: WriteContext::Given(_), .. })));
        let operation = RequestRecord {
            gives_context,
            request: Rc::clone(request),
            event: context.event,
            invoked: context.at,
            asked: vec![asked],
            path: Vec::new(),
            begun_by: None,
            written_by: None,
            found_no_leader: false,
            votes_locally: false,
            shortfall: None,
            coordinator: None,
            planned: 0,
            // Counting starts once the request has a coordinator.
            tally: log::Tally { filled: 0, needed: 0, mends: false, reads_first },
            final_tally: None,
            met_tally: None,
            counting: None,
            expired_on: Vec::new(),
            events: Vec::new(),
        };
        self.operations.insert(op, operation);
        if let Some(named) = self.attach_event(context, op) {
            let node = context.node(asked);
            let text = match (&request.ask, request.update()) {
                (_, Some(update)) => log::update_invoked(named.ask, node, update),
                (RequestBody::Put { value, ttl, .. }, _) if !value.is_tombstone() => {
                    log::put_invoked(named.ask, node, value, *ttl)
                }
                (RequestBody::Get { cells: Some(cells), .. }, _) => {
                    log::invoked(named.ask, node, cells)
                }
                _ => log::invoked::<&str>(named.ask, node, &[]),
            };
            let text = match request.condition() {
                Some(condition) => log::conditions::only_if(&text, condition),
                None if request.needs_agreement() => {
                    log::conditions::serial_invoked(named.ask, node)
                }
                None => text,
            };
            self.push_line(context, Importance::Step, text);
        }
    }

    /// Attaches the event to its operation if the message is a client request.
    fn follow_request(&mut self, context: &EventContext<'_>, flight: &Flight) {
        if let Message::Request(request) = &flight.envelope.message {
            self.attach_event(context, request.op);
        }
    }

    fn on_lost(&mut self, context: &EventContext<'_>, flight: &Flight, loss: Loss) {
        self.follow_request(context, flight);
        self.end_track(context, flight, End::Lost);
        if loss == Loss::Overload {
            // The job's own event has logged it.
            return;
        }
        let from = context.names.endpoint(flight.envelope.from);
        let to = context.names.endpoint(flight.envelope.to);
        let what = Terms::of_policy(&self.policy).message(flight.envelope.message.kind());
        let text = match context.of().reason.as_deref() {
            Some(Reason::Down(node)) => log::lost_to_crash(what, from, to, context.node(*node)),
            _ => log::lost_named(what, from, to, loss),
        };
        // Always show manual drops in the log.
        let importance =
            if loss == Loss::Dropped { Importance::Outcome } else { Importance::Detail };
        self.push_line(context, importance, text);
    }

    fn on_handled(&mut self, context: &EventContext<'_>, flight: &Flight, handling: Handling) {
        self.follow_request(context, flight);
        self.reschedule_track(flight);
        let from = context.names.endpoint(flight.envelope.from);
        let to = context.names.endpoint(flight.envelope.to);
        let until = flight.ends_at.map(|ends| ends.since(context.at));
        let text = log::handled_named(
            Terms::of_policy(&self.policy).message(flight.envelope.message.kind()),
            from,
            to,
            handling,
            until,
        );
        self.push_line(context, Importance::Outcome, text);
    }

    /// Counts one more replica that the coordinator has asked. Adds no log line, because the line about the time-out
    /// already mentions this request.
    fn on_one_more(&mut self, context: &EventContext<'_>, op: OpId) {
        if let Some(operation) = self.operations.get_mut(&op) {
            operation.planned += 1;
        }
        self.attach_event(context, op);
    }

    fn on_note(&mut self, context: &EventContext<'_>, node: NodeId, note: &Note) {
        match note {
            Note::Coordinates { request, part, plan, needed, writes, .. } => match part {
                Part::Request | Part::Writes => {
                    self.on_written(request.op, writes.as_deref().filter(|it| it.crdt.is_none()));
                    self.on_coordinates(context, node, request, *part, plan, *needed);
                }
                Part::ReadsFirst | Part::ReadsBack => {
                    self.on_read_of_delete(context, node, request.op, *part, plan, *needed);
                }
            },
            Note::Decides(op, decision) => self.on_decision(context, node, *op, &decision.0),
            Note::Forwards { op, to } => self.on_forwards(context, node, *op, *to),
            Note::Relays { op, relay, others } => self.on_relay(context, node, *op, *relay, others),
            Note::Unheard { op, peer } => self.on_unheard(context, node, *op, *peer),
            Note::AsksStandIn { op, .. } => self.on_one_more(context, *op),
            // The request's final log line gives the number of responses.
            Note::WaitsNoMore { op, .. } => _ = self.attach_event(context, *op),
            Note::Answered { .. }
            | Note::HeardDigest { .. }
            | Note::DigestsDiffer { .. }
            | Note::Refused { .. }
            | Note::Repairs { .. }
            | Note::Mended { .. } => self.on_answer(context, node, note),
            Note::Silent { op, replica } => self.on_silent(context, node, *op, *replica),
            Note::QuorumMet { op, filled } => self.on_met(context, node, *op, *filled),
            Note::QuorumFailed { op, outcome, filled, needed, shortfall } => {
                self.on_failed(context, node, *op, *outcome, (*filled, *needed), *shortfall);
            }
            Note::Applied(applied) => _ = self.on_applied(context, node, applied),
            Note::NoItem { op } => _ = self.on_no_item(context, node, *op),
            Note::NoTerm { op } => self.on_no_term(context, node, *op),
            Note::Stored { op, key, replica, before, record } => {
                if let Some(op) = op {
                    self.attach_event(context, *op);
                }
                self.on_record(context, *key, before.as_ref(), record);
                self.on_stored(context, *op, *key, *replica, before.as_deref(), record);
            }
            Note::HasRead { op, record } => {
                self.on_has_read(context, node, *op, record.as_deref());
            }
            Note::HasReadBack { op, is_everywhere } => {
                self.on_has_read_back(context, node, *op, *is_everywhere);
            }
            Note::Reaps { .. }
            | Note::Reaped { .. }
            | Note::Expired { .. }
            | Note::Purged { .. } => {
                self.on_gone(context, node, note);
            }
            Note::HintDelivered { key, replica } => {
                let (holder, primary) = (context.node(node), context.node(replica.primary));
                let text = log::hint_delivered(holder, context.names.key(*key), primary);
                self.push_landmark(context, Importance::Outcome, LandmarkKind::HintDelivered, text);
                self.pin_repair(Subject::CatchUp(replica.primary, *key), CardTone::Idle);
            }
            Note::Hint { .. } => self.on_hint(context, node, note),
            Note::Compares(peer)
            | Note::HashesDiffer { peer, .. }
            | Note::KeysDiffer { peer, .. }
            | Note::StreamsLeaves { peer, .. }
            | Note::ExchangeDone { peer, .. }
            | Note::ExchangeGivenUp(peer) => self.on_exchange(context, node, *peer, note),
            Note::Suspects(peer) => self.on_suspects(context, node, *peer),
            Note::Trusts { peer, had_lapsed } => self.on_trusts(context, node, *peer, *had_lapsed),
            _ => self.on_leadership(context, node, note),
        }
    }
}

impl TraceIndex {
    /// Logs an expired value, or a reaped or purged tombstone.
    fn on_gone(&mut self, context: &EventContext<'_>, node: NodeId, note: &Note) {
        let node = context.node(node);
        match note {
            Note::Reaps { op, key } => {
                self.attach_event(context, *op);
                self.push_line(
                    context,
                    Importance::Step,
                    log::reaps(node, context.names.key(*key)),
                );
            }
            Note::Reaped { key, .. } => {
                self.push_line(
                    context,
                    Importance::Detail,
                    log::reaped(node, context.names.key(*key)),
                );
            }
            Note::Expired { key, record, writes } => {
                self.on_record(context, *key, None, record);
                let (key, row) = (context.names.key(*key), record.to_row());
                let cells = row.cells().iter().filter(|(_, cell)| {
                    cell.content == Content::Tombstone && writes.contains(&cell.origin)
                });
                let cells: Vec<_> = cells.map(|(name, _)| name).collect();
                let text = match record.values().next() {
                    Some(rest) => log::cells_expired(node, key, &cells, rest),
                    None => log::expired(node, key),
                };
                self.push_line(context, Importance::Step, text);
            }
            Note::Purged { key } => {
                let text = log::purged(node, context.names.key(*key));
                self.push_line(context, Importance::Outcome, text);
            }
            _ => {}
        }
    }
}
