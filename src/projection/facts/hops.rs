//! Picks the messages that a still picture keeps: the shown request's, and the repairs and moves since the last action.
//! Each pair of endpoints keeps only the one that says most.

use crate::depiction::{FlightRole, Omit, RequestKind, StageView};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::{Envelope, Message, Outcome, Purpose};
use crate::dynamo::note::Note;
use crate::projection::messages::role;
use crate::projection::request::QuorumProgress;
use crate::projection::views::ViewMoment;
use crate::sim::command::Command;
use crate::sim::flight::{Flight, Loss};
use crate::sim::trace::{Connection, TraceEvent, TraceKind, find, place};
use crate::sim::world::Health;
use crate::text::page::ring::Errand;

/// The most trace events to scan for one picture, except in a lesson. The limit is needed because gossip can add any number
/// of events after a request.
const EVENTS_MAX: usize = 20_000;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Hop {
    /// The message's ID. `None` for a connection that failed.
    pub message: Option<u64>,
    pub from: Endpoint,
    pub to: Endpoint,
    pub role: FlightRole,
    /// Whether it's a reply that tells the client of a failure.
    pub is_error: bool,
    pub loss: Option<Loss>,
    /// How far the message got, in thousandths of the distance to its receiver.
    pub gone: u16,
    /// Whether it was lost at a dead node, and the request has since tried another. Only its cross stays.
    pub is_abandoned: bool,
}

impl Hop {
    fn delivered(flight: &Flight) -> Self {
        let Envelope { from, to, message, .. } = &flight.envelope;
        Self {
            message: Some(flight.id.0),
            from: *from,
            to: *to,
            role: role(message),
            is_error: matches!(message, Message::Reply(reply) if reply.outcome != Outcome::Ok),
            loss: None,
            gone: Flight::WHOLE_WAY,
            is_abandoned: false,
        }
    }

    fn joins(&self, other: &Self) -> bool {
        [(other.from, other.to), (other.to, other.from)].contains(&(self.from, self.to))
    }
}

#[derive(Default)]
pub(super) struct KeptHops {
    pub hops: Vec<Hop>,
    pub errands: Vec<(NodeId, Errand)>,
    /// The writes that repairs delivered, each as (the receiving node, the write, the kind of repair).
    pub arrivals: Vec<(NodeId, OpId, Errand)>,
}

impl KeptHops {
    pub fn read(moment: ViewMoment<'_>, request: Option<&QuorumProgress>) -> Self {
        let ViewMoment { history, index, extras, .. } = moment;
        let trace = history.trace();
        let invoked = request.and_then(|it| index.operations.get(&it.op)).map(|it| it.event);
        let first = match (
            invoked.into_iter().chain(extras.focus.first_event).min(),
            history.last_done(),
        ) {
            (Some(event), _) => place(trace, event),
            (None, Some(action)) => trace.partition_point(|event| event.at < action.at),
            (None, None) => trace.len(),
        };
        let mut kept_hops = Self::default();
        for event in trace[first..].iter().take(if extras.purpose.is_lesson() {
            usize::MAX
        } else {
            EVENTS_MAX
        }) {
            if let Some(request) = request {
                kept_hops.read_request(moment, request, event);
            }
            kept_hops.read_repair(moment, event);
            kept_hops.read_delay(moment, event);
        }
        if let Some(Command::Join(names)) = history.last_done().map(|it| &*it.command) {
            for host in history.world().hosts().iter().rev().take(names.len()) {
                kept_hops.note(moment, host.node.id(), Errand::Join);
            }
        }
        kept_hops
            .hops
            .retain(|hop| hop.from != hop.to && Some(hop.role) != moment.selection.hidden);
        kept_hops
    }

    fn keep(&mut self, hop: Hop) {
        // One cross marks a dead node, however often it was tried.
        self.hops.retain(|other| !(other.joins(&hop) || other.is_abandoned && other.to == hop.to));
        self.hops.push(hop);
    }

    /// Reduces each attempt that ended at a dead node to a cross, because the next attempt has begun.
    fn abandon_losses(&mut self, moment: ViewMoment<'_>) {
        let hosts = moment.history.world().hosts();
        let is_dead = |end| matches!(end, Endpoint::Node(node) if hosts[usize::from(node.0)].health == Health::Down);
        let failed = Vec::from_iter(self.hops.extract_if(.., |hop| {
            hop.loss == Some(Loss::Down) && !hop.is_abandoned && is_dead(hop.to)
        }));
        for hop in failed {
            self.keep(Hop { is_abandoned: true, gone: Flight::WHOLE_WAY, ..hop });
        }
    }

    fn read_request(
        &mut self,
        moment: ViewMoment<'_>,
        request: &QuorumProgress,
        event: &TraceEvent,
    ) {
        let is_own = |flight: &Flight| {
            let message = &flight.envelope.message;
            message.op() == Some(request.op) && role(message) != FlightRole::Repair
        };
        match &event.kind {
            TraceKind::Delivered(flight) if is_own(flight) => {
                let hop = Hop::delivered(flight);
                if let (Message::Request(_), Endpoint::Node(node)) =
                    (&flight.envelope.message, hop.from)
                {
                    self.note(moment, node, Errand::Forward);
                }
                // Where nothing counts the acknowledgments, a put's picture is about its copies.
                let is_unexplained = moment.omitted.has(Omit::Quorum)
                    && moment.selection.view == StageView::Ring
                    && request.kind != RequestKind::Get
                    && matches!((hop.role, hop.to), (FlightRole::Reply, Endpoint::Node(_)));
                if !is_unexplained && self.is_worth_keeping(flight, request) {
                    self.keep(hop);
                }
            }
            TraceKind::Lost(flight, loss) if is_own(flight) => {
                let gone = flight.gone_at(event.at);
                self.keep(Hop { loss: Some(*loss), gone, ..Hop::delivered(flight) });
            }
            &TraceKind::NoConnection(Connection { from, to, op, .. }) if op == request.op => {
                let to = Endpoint::Node(to);
                let is_cut = moment.history.world().faults().blocks(from, to);
                let loss = Some(if is_cut { Loss::Partition } else { Loss::Down });
                self.keep(Hop {
                    message: None,
                    from,
                    to,
                    role: FlightRole::Request,
                    is_error: false,
                    loss,
                    gone: Flight::WHOLE_WAY,
                    is_abandoned: false,
                });
            }
            // A lesson's words may point at a failed attempt.
            _ if moment.extras.purpose.is_lesson() => {}
            TraceKind::Sent(flight)
                if is_own(flight) && role(&flight.envelope.message) != FlightRole::Reply =>
            {
                self.abandon_losses(moment);
            }
            TraceKind::Connects(connection) if connection.op == request.op => {
                self.abandon_losses(moment);
            }
            TraceKind::AsksAnother(again, _) if again.op == request.op => {
                self.abandon_losses(moment);
                self.hops.retain(|hop| hop.is_abandoned || hop.role == FlightRole::Repair);
            }
            _ => {}
        }
    }

    /// Returns true if a delivered message's arrow should stay in the picture. A replica's reply replaces the request's
    /// arrow only if it counted toward the quorum. The reply to the client always stays, even a failure.
    fn is_worth_keeping(&self, flight: &Flight, request: &QuorumProgress) -> bool {
        let hop = Hop::delivered(flight);
        match (&flight.envelope.message, hop.from) {
            (Message::ForwardAck { .. }, _) => false,
            (Message::Reply(_), _) => true,
            (_, Endpoint::Node(node)) if hop.role == FlightRole::Reply => {
                let is_repaired = |it: &Hop| it.joins(&hop) && it.role == FlightRole::Repair;
                request.conditions.iter().any(|it| it.counted.contains(&node))
                    && !self.hops.iter().any(is_repaired)
            }
            _ => true,
        }
    }

    /// Adds a note to a node if `event` delivers a message about the key late, because it was held or delayed.
    fn read_delay(&mut self, moment: ViewMoment<'_>, event: &TraceEvent) -> Option<()> {
        let TraceKind::Delivered(flight) = &event.kind else { return None };
        let op = flight.resumed.and(flight.envelope.message.op())?;
        let due = find(moment.history.trace(), flight.event)?.flight()?.ends_at?;
        if event.at <= due || moment.index.ledger.get(op)?.key != moment.key.id {
            return None;
        }
        match Hop::delivered(flight) {
            Hop { from: Endpoint::Node(node), role: FlightRole::Reply, .. } => {
                self.note(moment, node, Errand::LateReply);
            }
            Hop { to: Endpoint::Node(node), .. } => self.note(moment, node, Errand::LateArrival),
            _ => {}
        }
        Some(())
    }

    fn read_repair(&mut self, moment: ViewMoment<'_>, event: &TraceEvent) {
        match &event.kind {
            TraceKind::Noted(node, Note::Stored { key, before, record, .. })
                if *key == moment.key.id =>
            {
                let flight =
                    event.cause.and_then(|cause| find(moment.history.trace(), cause)?.flight());
                let repair = match flight.map(|it| &it.envelope.message) {
                    Some(Message::ReplicaPut { purpose: Purpose::Transfer, .. }) => {
                        Some(Errand::Transfer)
                    }
                    _ => moment.index.pins.repair_at(event.number),
                };
                let Some(errand) = repair.filter(|it| is_taught(moment, *it)) else { return };
                let had = || before.iter().flat_map(|it| &it.siblings);
                let brought = record.siblings.iter().filter(|new| !had().any(|it| it.same_as(new)));
                self.errands.retain(|it| *it != (*node, Errand::Release));
                self.arrivals.extend(brought.map(|it| (*node, it.origin, errand)));
                if let Some(flight) = flight {
                    self.keep(Hop::delivered(flight));
                }
            }
            TraceKind::Noted(node, Note::Forgot { key, .. }) if *key == moment.key.id => {
                self.note(moment, *node, Errand::Release);
            }
            TraceKind::Noted(node, Note::Purged { key }) if *key == moment.key.id => {
                self.note(moment, *node, Errand::Purge);
            }
            _ => {}
        }
    }

    fn note(&mut self, moment: ViewMoment<'_>, node: NodeId, errand: Errand) {
        if is_taught(moment, errand) {
            self.errands.push((node, errand));
        }
    }
}

/// Returns true if this kind of activity, such as a handoff or a repair, may be shown. It's false if the open lesson hasn't
/// introduced it yet.
fn is_taught(moment: ViewMoment<'_>, errand: Errand) -> bool {
    !moment.omitted.has(match errand {
        Errand::Forward => Omit::Forwarding,
        Errand::Handoff => Omit::Handoff,
        Errand::ReadRepair | Errand::AntiEntropy | Errand::Purge => Omit::Repair,
        Errand::Transfer | Errand::Stay | Errand::Release => {
            return !moment.extras.purpose.is_lesson() || moment.extras.focus.explains_placement;
        }
        // A lesson's own words tell these.
        Errand::Answer | Errand::Join | Errand::LateArrival | Errand::LateReply => {
            return !moment.extras.purpose.is_lesson();
        }
    })
}
