//! Describes a delivered or lost message, and lists the later events that an edit can delay it past.

use crate::dynamo::ids::OpId;
use crate::sim::command::Command;
use crate::sim::flight::{Flight, FlightId, Handling};
use crate::sim::history::{Cursor, History};
use crate::sim::story::Stop;
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::time::SimTime;
use std::rc::Rc;

/// An event of the original run that can be recognized again in a replay.
#[derive(Clone, Debug)]
pub(crate) enum Milestone {
    /// The request's client has its reply, or has given up.
    Reply(OpId),
    Fault(Rc<Command>),
    /// Another message, which raced with the message being edited, has arrived.
    Arrival(Rc<Flight>),
}

/// A message that has arrived or is lost.
pub(crate) struct FinishedFlight<'a> {
    pub flight: &'a Rc<Flight>,
    pub end: &'a TraceEvent,
    /// The trace from the message's sending up to the cursor.
    events: &'a [TraceEvent],
    /// The number of the event that first held the message, or else of its delivery or loss.
    stopped: u32,
}

impl<'a> FinishedFlight<'a> {
    pub fn of(run: &'a History, id: FlightId) -> Option<Self> {
        let is_own = |event: &&TraceEvent| event.flight().is_some_and(|it| it.id == id);
        let trace = run.trace();
        let sent =
            trace.iter().rposition(|it| is_own(&it) && matches!(it.kind, TraceKind::Sent(_)))?;
        let events = &trace[sent..];
        let own = || events.iter().filter(is_own);
        let end =
            own().find(|it| matches!(it.kind, TraceKind::Delivered(_) | TraceKind::Lost(..)))?;
        let held = own().find(|it| matches!(it.kind, TraceKind::Handled(_, Handling::Hold)));
        Some(Self { flight: events[0].flight()?, end, events, stopped: held.unwrap_or(end).number })
    }

    pub fn is_lost(&self) -> bool {
        matches!(self.end.kind, TraceKind::Lost(..))
    }

    /// Returns a position in the run at which the message is still in flight, so that a command can act on it. It prefers
    /// halfway, where the ring shows the message on its way. Returns `None` if the message arrived as soon as it was sent.
    pub fn catch(&self, run: &History) -> Option<Stop> {
        let Flight { id, sent_at, ends_at, event, .. } = **self.flight;
        let halfway = ends_at.map(|end| SimTime(sent_at.as_us().midpoint(end.as_us())));
        let (at, world) = halfway
            .map(|at| (at, run.world_at_time(at)))
            .filter(|(_, world)| world.trace_length() <= self.stopped)
            .unwrap_or_else(|| (sent_at, run.world_with_events(event + 1)));
        let is_caught = self.flight.takes_time() && world.in_hand(id).is_some();
        is_caught.then(|| Stop { at, cursor: Cursor(world.steps()) })
    }

    /// Lists the later events that the message could be delayed until, each with its trace event's number.
    pub fn milestones(&self) -> impl Iterator<Item = (u32, Milestone)> {
        let later = self.events.iter().filter(|it| it.number > self.stopped);
        later.filter_map(|event| Some((event.number, self.milestone(event)?)))
    }

    fn milestone(&self, event: &TraceEvent) -> Option<Milestone> {
        match &event.kind {
            TraceKind::Answered(_, reply, true) => Some(Milestone::Reply(reply.op)),
            TraceKind::GaveUp(_, op, _) => Some(Milestone::Reply(*op)),
            TraceKind::Commanded(command) if is_fault(command) => {
                Some(Milestone::Fault(Rc::clone(command)))
            }
            TraceKind::Delivered(other) if self.races_with(other) => {
                Some(Milestone::Arrival(Rc::clone(other)))
            }
            _ => None,
        }
    }

    /// Returns true if `other` competes with this message. It must have the same receiver, kind and key, and be sent before
    /// this message was held or ended. Later messages don't count: this one may cause them, so a replay that waited for
    /// them would wait forever.
    fn races_with(&self, other: &Flight) -> bool {
        let aim = |it: &Flight| {
            (
                it.envelope.to,
                it.envelope.message.kind(),
                it.envelope.message.key().map(|key| key.id),
            )
        };
        other.id != self.flight.id && other.event < self.stopped && aim(other) == aim(self.flight)
    }
}

const fn is_fault(command: &Command) -> bool {
    use Command::{Crash, Cut, Kill, Partition, Pause, Promote, Wipe};
    command.ends_outage()
        || matches!(
            command,
            Crash(_) | Kill(_) | Pause(_) | Partition(_) | Cut(..) | Wipe(..) | Promote(..)
        )
}
