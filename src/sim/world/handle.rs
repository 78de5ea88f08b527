//! Holds, releases, duplicates or delays a single message. This lets a user force an arrival order that
//! random latency would rarely produce.

use super::{Event, World};
use crate::sim::flight::{Flight, FlightId, Handling};
use crate::sim::trace::{Trace, TraceKind};
use crate::time::SimTime;
use std::rc::Rc;

impl World {
    /// Finds an in-flight or held message. Unread messages at paused nodes don't count.
    pub(crate) fn in_hand(&self, id: FlightId) -> Option<&Rc<Flight>> {
        let held = self.held.get(&id);
        held.or_else(|| self.flights().find(|flight| flight.id == id))
    }

    /// Returns the ID that the next message will get.
    pub(crate) fn next_flight(&self) -> FlightId {
        FlightId(self.next_flight)
    }

    pub(super) fn handle(
        &mut self,
        id: FlightId,
        handling: Handling,
        cause: u32,
        trace: &mut Trace,
    ) {
        let now = self.now;
        let Some(flight) = self.in_hand(id).cloned() else { return };
        match handling {
            Handling::Duplicate => self.duplicate_flight(&flight, cause, trace),
            // If the message was already held, it will now need an explicit release.
            Handling::Hold => {
                let due_at = flight.due_at.or(flight.ends_at).or(Some(now));
                self.reschedule(&flight, None, due_at, handling, cause, trace);
            }
            Handling::Release => {
                let due = flight.due_at.or(flight.ends_at).unwrap_or(now);
                self.reschedule(&flight, Some(due.max(now)), None, handling, cause, trace);
            }
            Handling::Delay(until) => {
                let arriving = Rc::new(Flight { drop_reason: None, ..(*flight).clone() });
                self.reschedule(&arriving, Some(until.max(now)), None, handling, cause, trace);
            }
        }
    }

    /// Reschedules a message to arrive or be lost at `ends_at`, or holds it if `ends_at` is `None`.
    pub(super) fn reschedule(
        &mut self,
        flight: &Flight,
        ends_at: Option<SimTime>,
        due_at: Option<SimTime>,
        handling: Handling,
        cause: u32,
        trace: &mut Trace,
    ) {
        self.take_flight(flight.id);
        let resumed = Some((self.now, flight.gone_at(self.now)));
        let flight = Rc::new(Flight { ends_at, due_at, resumed, ..flight.clone() });
        self.record(Some(cause), TraceKind::Handled(Rc::clone(&flight), handling), trace);
        self.put_back(flight);
    }

    fn duplicate_flight(&mut self, flight: &Rc<Flight>, cause: u32, trace: &mut Trace) {
        let kind = TraceKind::Handled(Rc::clone(flight), Handling::Duplicate);
        let cause = self.record(Some(cause), kind, trace);
        let (id, event) = (FlightId(self.next_flight), self.next_event);
        let copy = Rc::new(Flight { id, event, ..(**flight).clone() });
        self.next_flight += 1;
        self.log_streams.add(&copy);
        self.record(Some(cause), TraceKind::Sent(Rc::clone(&copy)), trace);
        self.put_back(copy);
    }

    fn put_back(&mut self, flight: Rc<Flight>) {
        match flight.ends_at {
            Some(at) => self.queue.insert(at.max(self.now), Event::Flight(flight)),
            None => {
                self.held.insert(flight.id, flight);
            }
        }
    }
}
