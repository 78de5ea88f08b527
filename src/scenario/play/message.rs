//! Validates steps that refer to a message by number.

use super::Runner;
use crate::dynamo::ids::Endpoint;
use crate::scenario::duration::write_us;
use crate::scenario::expect::Finding;
use crate::sim::command::Command;
use crate::sim::flight::{FlightId, Handling};
use crate::sim::trace::TraceKind;

impl Runner<'_> {
    /// Warns if the command would have no effect on its message. Fails if it delays the message into the
    /// past.
    pub(super) fn check_message(&mut self, command: &Command, step: usize) -> Option<Finding> {
        let (id, field) = match command {
            Command::Deliver(id) => (*id, "deliver"),
            Command::Drop(id) => (*id, "drop"),
            Command::Handle(id, Handling::Hold) => (*id, "hold"),
            Command::Handle(id, Handling::Release) => (*id, "release"),
            Command::Handle(id, Handling::Duplicate) => (*id, "duplicate"),
            Command::Handle(id, Handling::Delay(_)) => (*id, "delay"),
            _ => return None,
        };
        let world = self.history.world();
        let Some(flight) = world.in_hand(id) else {
            let sentence = self.why_not_in_flight(id);
            self.warn(step, field, sentence);
            return None;
        };
        match command {
            Command::Handle(_, Handling::Delay(until)) if *until < self.script.at => {
                let (until, now) = (write_us(until.as_us()), write_us(self.script.at.as_us()));
                let found = format!(
                    "message {} can't arrive at {until}: the time is already {now}; write a later \
                     time",
                    id.0
                );
                return Some(Finding::failed(found));
            }
            Command::Handle(_, Handling::Hold) if flight.due_at.is_some() => {
                self.warn(step, field, format!("message {} is already held", id.0));
            }
            Command::Handle(_, Handling::Release) if flight.ends_at.is_some() => {
                self.warn(step, field, format!("message {} isn't being held", id.0));
            }
            _ => {}
        }
        None
    }

    /// Explains why a message isn't in flight.
    fn why_not_in_flight(&self, id: FlightId) -> String {
        let world = self.history.world();
        let (number, next) = (id.0, world.next_flight().0);
        if number >= next {
            let so_far = match next {
                0 => "no messages have been sent".to_owned(),
                1 => "only message 0 has been sent".to_owned(),
                _ => format!("only messages 0 to {} have been sent", next - 1),
            };
            return format!("message {number} doesn't exist yet: {so_far}");
        }
        let run = self.observed();
        let name = |end: Endpoint| world.names().endpoint(end).to_string();
        if let Some(flight) = world.stalled().find(|flight| flight.id == id) {
            let to = name(flight.envelope.to);
            let after = if world.waits_in_stream(id) { "an earlier write" } else { "resuming" };
            return format!(
                "message {number} already reached \"{to}\", which will read it after {after}"
            );
        }
        if let Some(flight) = world.queued().find(|flight| flight.id == id) {
            let to = name(flight.envelope.to);
            return format!("message {number} already reached \"{to}\", and waits in its queue");
        }
        for event in run.history.trace().iter().rev() {
            let at = write_us(event.at.as_us());
            match &event.kind {
                TraceKind::Delivered(flight) if flight.id == id => {
                    let to = name(flight.envelope.to);
                    return format!("message {number} already reached \"{to}\" at {at}");
                }
                TraceKind::Lost(flight, _) if flight.id == id => {
                    return format!("message {number} was lost at {at}");
                }
                _ => {}
            }
        }
        format!("message {number} is no longer in flight")
    }
}
