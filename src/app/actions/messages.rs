//! Actions on individual messages, including hold-all.

use crate::app::model::Model;
use crate::app::{MessageMsg, Tone};
use crate::limits::RUN_US_MAX;
use crate::scenario;
use crate::sim::command::Command;
use crate::sim::flight::{Flight, FlightId, Handling};
use crate::sim::trace::{TraceEvent, TraceKind, find};
use crate::text::{log, page};
use crate::time::SimTime;
use std::rc::Rc;

impl Model {
    /// Applies an action to a message. Returns false if the ID is unknown or the action doesn't apply.
    pub(in crate::app) fn change_message(&mut self, id: u64, msg: &MessageMsg) -> bool {
        let id = FlightId(id);
        let command = match msg {
            MessageMsg::NeverHappened
                if self.adds_steps() && self.vary_message(id.0, None).is_some() =>
            {
                return true;
            }
            MessageMsg::NeverHappened => return self.never_happened(id),
            MessageMsg::Deliver => Command::Deliver(id),
            MessageMsg::Drop => Command::Drop(id),
            MessageMsg::Hold => Command::Handle(id, Handling::Hold),
            MessageMsg::Release => Command::Handle(id, Handling::Release),
            MessageMsg::Duplicate => Command::Handle(id, Handling::Duplicate),
            MessageMsg::TypeArrival(text) => match self.arrival(id, text) {
                Some(until) => Command::Handle(id, Handling::Delay(until)),
                None => return false,
            },
        };
        let world = self.history.world();
        let arrives = world.in_hand(id).is_some_and(|flight| world.loss_ahead(flight).is_none());
        arrives && self.act(command)
    }

    /// Parses an arrival time: either absolute, or an extra delay prefixed with `+`.
    fn arrival(&mut self, id: FlightId, text: &str) -> Option<SimTime> {
        let due = self.history.world().in_hand(id)?.ends_at.unwrap_or(self.time);
        let at = match text.trim().strip_prefix('+') {
            Some(later) => scenario::read_us(later).map(|later| due.as_us().saturating_add(later)),
            None => scenario::read_us(text),
        };
        let Some(at) = at.filter(|at| *at <= RUN_US_MAX).map(SimTime) else {
            self.notify(Tone::Warning, log::no_arrival(text));
            return None;
        };
        if at < self.time {
            self.notify(Tone::Warning, log::arrival_is_past(text, &page::time(self.time)));
            return None;
        }
        Some(at)
    }

    /// Creates a branch in which a past message is dropped as soon as it is sent. Returns false if the
    /// message was never in flight.
    fn never_happened(&mut self, id: FlightId) -> bool {
        let sent = self.history.trace().iter().rev().find_map(|event| match &event.kind {
            TraceKind::Sent(flight) if flight.id == id => Some((event.number, Rc::clone(flight))),
            _ => None,
        });
        let Some((event, flight)) = sent.filter(|(_, flight)| flight.takes_time()) else {
            return false;
        };
        let cursor = self.history.cursor();
        let time = self.time;
        let parent = Rc::clone(self.history.branch_name());
        let branch = self.history.current();
        self.history.seek_event(event);
        self.time = self.history.world().now();
        let drop = Command::Drop(id);
        if !self.allows(&drop) || !self.apply_at_playhead(drop) {
            self.history.seek(cursor);
            self.time = time;
            return false;
        }
        self.pause();
        // Dropping a message at the live edge doesn't create a branch.
        if self.history.current() == branch {
            return true;
        }
        let message = log::the_message(self.history.world().names(), &flight);
        self.name_branch(&log::branch_without(&message));
        let at = page::time(flight.sent_at);
        self.notify_of_branch(log::never_came(&message, &at, &parent));
        true
    }

    /// Seeks to an event and selects its message, or the message that caused it.
    pub(in crate::app) fn inspect_event(&mut self, event: u32) {
        self.seek_to_event(event);
        let trace = self.history.whole_trace();
        let found = find(trace, event);
        let cause = found.and_then(|event| find(trace, event.cause?));
        let message = found.into_iter().chain(cause).find_map(TraceEvent::flight);
        if let Some(message) = message.map(|flight| flight.id.0) {
            self.selection.message = Some(message);
        }
    }

    /// Deselects a message that no longer exists after an undo, because its ID will be reused.
    pub(in crate::app) fn deselect_undone_message(&mut self) {
        let next = self.history.edge_world().next_flight().0;
        self.selection.message = self.selection.message.filter(|message| *message < next);
    }

    /// Delivers the oldest visible held message that can arrive. If there is none, tells the user and returns false.
    pub(in crate::app) fn deliver_next(&mut self) -> bool {
        let world = self.history.world();
        let next =
            world.held().find(|flight| self.shows(flight) && world.loss_ahead(flight).is_none());
        match next.map(|flight| flight.id) {
            Some(id) => self.act(Command::Deliver(id)),
            None => {
                self.notify(Tone::Information, log::nothing_waits());
                false
            }
        }
    }

    /// Returns true if the message is drawn. Background traffic is hidden by default.
    pub(in crate::app) fn shows(&self, flight: &Flight) -> bool {
        let message = &flight.envelope.message;
        self.history.shows(message)
            && (self.selection.show_background || !message.kind().is_background())
            && !(message.kind().is_read_repair() && self.lessons.hides_repairs())
    }

    /// Returns true if nothing will move until the user delivers a message.
    pub(in crate::app) fn awaits_delivery(&self) -> bool {
        let world = self.history.world();
        world.faults().holds_all
            && self.history.is_at_edge()
            && world.held().any(|flight| self.shows(flight))
            && self.is_waiting()
    }
}
