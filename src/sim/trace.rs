//! The trace: a run's events in order, each with its cause. Provenance, the space-time diagram, exports and
//! the log all read it. A run's fingerprint is a hash of the trace's text.

mod text;

use super::command::Command;
use super::flight::{Flight, Handling, Loss};
use super::job::{Job, JobStep};
pub use super::summary::Summary;
use super::traffic::Watch;
use crate::dynamo::ids::{ClientId, Endpoint, NodeId, OpId};
use crate::dynamo::message::{ClientReply, ClientRequest, Message, Outcome};
use crate::dynamo::node::{Effects, Timer};
use crate::dynamo::note::{Note, Reason};
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// A connection attempt that fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Connection {
    pub from: Endpoint,
    pub to: NodeId,
    /// The operation that needed the connection.
    pub op: OpId,
    /// When the attempt times out.
    pub until: SimTime,
}

/// What happened in an event. New features add variants.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum TraceKind {
    Commanded(Rc<Command>),
    /// A client started a request through this node.
    Invoked(Rc<ClientRequest>, NodeId),
    Sent(Rc<Flight>),
    Delivered(Rc<Flight>),
    Lost(Rc<Flight>, Loss),
    /// A command held, released, duplicated or delayed a message. Carries the updated message.
    Handled(Rc<Flight>, Handling),
    Fired(NodeId, Timer),
    /// A node reported an action or a decision.
    Noted(NodeId, Note),
    /// A client received a reply. The flag is false if it had stopped waiting.
    Answered(ClientId, Rc<ClientReply>, bool),
    /// A client retried on another node after a time-out or a failed connection.
    AsksAnother(Rc<ClientRequest>, NodeId),
    /// A client or node started a connection attempt that will fail.
    Connects(Connection),
    /// A connection attempt timed out. Nothing was sent.
    NoConnection(Connection),
    /// A client stopped waiting. The outcome is unknown, or unavailable if nothing was sent.
    GaveUp(ClientId, OpId, Outcome),
    /// A job entered a node's queue, left it, or found no room.
    Job(Job, JobStep),
    /// A wait ended after this much time. If a command cut it short, that command is the next event.
    Waited(SimDuration),
}

/// One thing that happened in a run, with its time and cause.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TraceEvent {
    /// The sequence number, starting at 0. It equals the event's index until the trace is thinned
    /// or the run has traffic.
    pub number: u32,
    pub at: SimTime,
    /// The triggering event. See [`Self::further_causes`] for secondary causes.
    pub cause: Option<u32>,
    pub kind: TraceKind,
    pub(crate) reason: Option<Rc<Reason>>,
}

/// Estimated size of an event, including its message, request or note.
const EVENT_BYTES: u64 = 256;
/// Estimated size of one sibling or clock entry.
const PART_BYTES: u64 = 64;
/// Estimated size of one copy on a restored disk, in units of `PART_BYTES`.
const COPY_PARTS: usize = 16;

impl TraceEvent {
    /// Returns true if a node stored something that it didn't have.
    pub(crate) fn changes_copy(&self) -> bool {
        matches!(&self.kind, TraceKind::Noted(_, Note::Stored { before, record, .. })
            if !before.as_ref().is_some_and(|before| before.same_as(record)))
    }

    /// Returns the event's message, if it has one.
    pub fn flight(&self) -> Option<&Rc<Flight>> {
        match &self.kind {
            TraceKind::Sent(flight)
            | TraceKind::Delivered(flight)
            | TraceKind::Lost(flight, _)
            | TraceKind::Handled(flight, _) => Some(flight),
            _ => None,
        }
    }

    /// Estimates the memory this event adds to the run.
    pub(crate) fn bytes(&self) -> u64 {
        let record = match &self.kind {
            TraceKind::Noted(_, Note::Stored { record, .. }) => Some(record),
            TraceKind::Answered(_, reply, _) => reply.record.as_ref(),
            _ => None,
        };
        let beats = match &self.kind {
            TraceKind::Sent(flight) => match &flight.envelope.message {
                Message::Gossip(news) => news.beats(),
                _ => 0,
            },
            _ => 0,
        };
        // Sixteen write IDs count as one part.
        let parts = record.map_or(0, |record| {
            let taken = record.taken_count().div_ceil(16);
            record.siblings.len()
                + record.clock.entries().len()
                + taken
                + record.crdt.as_ref().map_or(0, |it| it.size())
        });
        let copies = match &self.kind {
            TraceKind::Commanded(command) => match command.as_ref() {
                Command::Restore(restoration) => restoration.copies(),
                _ => 0,
            },
            _ => 0,
        };
        // Four heartbeats count as one part.
        let parts = parts + beats / 4 + copies * COPY_PARTS;
        EVENT_BYTES + parts as u64 * PART_BYTES
    }
}

/// A run's event list. Old events that changed nothing are thinned out ([`super::thin`]).
#[derive(Debug, Default)]
pub(crate) struct Trace {
    pub(super) events: Vec<TraceEvent>,
    pub(super) summary: Summary,
    muted: bool,
    /// Picks which events of the shop's background traffic to record. With `None`, none are recorded.
    watch: Option<Watch>,
    pub(super) effects: Effects,
}

impl Trace {
    pub fn new() -> Self {
        Self::default()
    }

    /// Creates a trace that discards its events, so that a replay doesn't record them twice.
    pub fn muted() -> Self {
        Self { muted: true, ..Self::default() }
    }

    /// Creates a trace from existing events. Only the part covered by `summary` may have gaps.
    pub fn from_events(events: Vec<TraceEvent>, summary: Summary) -> Self {
        Self { events, summary, ..Self::default() }
    }

    /// Returns the events that haven't been thinned out.
    pub fn events(&self) -> &[TraceEvent] {
        &self.events
    }

    pub(crate) fn watching(self, watch: Option<Watch>) -> Self {
        Self { watch, ..self }
    }

    /// Drops the events so far, for a caller that has read them.
    pub(crate) fn clear(&mut self) {
        self.events.clear();
    }

    pub(super) fn watch(&self) -> Option<&Watch> {
        self.watch.as_ref()
    }

    /// Adds a reason to the event that was just pushed, if the trace kept it.
    pub(super) fn give_reason(&mut self, number: u32, reason: impl Into<Rc<Reason>>) {
        if let Some(event) = self.events.last_mut().filter(|event| event.number == number) {
            event.reason = Some(reason.into());
        }
    }

    pub(super) fn push_traffic(&mut self, event: TraceEvent) {
        if self.watch.as_mut().is_some_and(|watch| watch.takes(&event, &self.events)) {
            self.events.push(event);
        }
    }

    #[inline]
    pub(super) fn push(&mut self, event: TraceEvent) {
        if !self.muted {
            self.events.push(event);
        }
    }
}

/// Returns the event with this number, unless it was thinned out.
pub(crate) fn find(events: &[TraceEvent], number: u32) -> Option<&TraceEvent> {
    match events.get(number as usize) {
        Some(event) if event.number == number => Some(event),
        _ => {
            let place = events.binary_search_by_key(&number, |event| event.number).ok()?;
            events.get(place)
        }
    }
}

/// Returns the index of the first event numbered `number` or higher.
pub(crate) fn place(events: &[TraceEvent], number: u32) -> usize {
    match events.get(number as usize) {
        Some(event) if event.number == number => number as usize,
        _ => events.partition_point(|event| event.number < number),
    }
}

/// Returns the outcome's name in scenarios and exports.
pub(crate) const fn name(outcome: Outcome) -> &'static str {
    crate::dynamo::message::RequestOutcome::of(outcome).name()
}
