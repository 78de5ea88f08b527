//! Checks of a step that only its run can show: probable mistakes, and messages that aren't in flight.

use super::Runner;
use crate::dynamo::ids::Endpoint;
use crate::dynamo::message::{Envelope, MessageKind};
use crate::dynamo::policy::Replacing;
use crate::scenario::compiled::Task;
use crate::scenario::duration::write_us;
use crate::scenario::expect::Finding;
use crate::scenario::expect::OpIndex;
use crate::sim::command::Command;
use crate::sim::flight::FlightId;
use crate::sim::flight::Handling;
use crate::sim::history::Logged;
use crate::sim::ledger::OpRecord;
use crate::sim::trace::{TraceEvent, TraceKind, place};
use crate::sim::world::Health;

impl Runner<'_> {
    /// Gives the warnings of a script that has one step for each command of the finished run.
    pub(super) fn check_played_commands(&mut self) {
        use Command::{Deliver, Drop, HandOff, Handle, Replace};
        for (step, Logged { after, at, command }) in
            self.history.commands().to_vec().iter().enumerate()
        {
            if matches!(**command, Replace(..) | HandOff(..) | Deliver(_) | Drop(_) | Handle(..)) {
                self.history.seek(*after);
                self.script.at = *at;
                self.check_replacement(command, step);
                self.check_message(command, step);
                let before = self.history.world().trace_length();
                self.history.step();
                self.check_handoff(command, before, step);
            }
        }
        self.history.seek(self.history.edge());
    }

    /// Warns if a handoff had no hints to send. Hints for a former replica go to the current replicas, so
    /// this also checks what was sent after event `since`.
    pub(super) fn check_handoff(&mut self, command: &Command, since: u32, step: usize) {
        let Command::HandOff(from, to) = command else { return };
        let run = self.observed();
        let brings = |event: &TraceEvent| match &event.kind {
            TraceKind::Sent(flight) => {
                let Envelope { from: sender, message, .. } = &flight.envelope;
                *sender == Endpoint::Node(*from) && message.kind() == MessageKind::Handoff
            }
            _ => false,
        };
        let happened = self.history.trace();
        let has_sent = happened[place(happened, since)..].iter().any(brings);
        if !has_sent && !run.hints(*from).contains(to) {
            let (from, to) = (run.name(*from), run.name(*to));
            self.warn(step, "handoff", format!("\"{from}\" has no hints for \"{to}\""));
        }
    }

    /// Warns if the replaced node isn't down, because it would transfer its own data.
    pub(super) fn check_replacement(&mut self, command: &Command, step: usize) {
        let Command::Replace(node, _) = command else { return };
        let world = self.history.world();
        let does = match world.hosts().get(usize::from(node.0)).map(|host| host.health) {
            Some(Health::Up) => "is up and will transfer its own data",
            Some(Health::Paused) => "is paused and will transfer its own data after resuming",
            Some(Health::Down) | None => return,
        };
        let name = world.names().node(*node);
        let sentence = format!("\"{name}\" {does}; to replace a dead node, crash it first");
        self.warn(step, "replace", sentence);
    }

    /// Warns if a write takes its context from an operation that has no result yet. Stays silent if the
    /// policy ignores contexts.
    pub(super) fn check_context(&mut self, op: OpIndex, is_delete: bool, step: usize) {
        let replacing = self.history.world().cluster().policy.replacing();
        let needs_context = matches!(replacing, Replacing::Seen | Replacing::SeenIfNothingElse);
        let has_none = |op: &OpRecord| op.outcome.is_none() && op.record.is_none();
        if needs_context && self.observed().op(op).is_some_and(has_none) {
            let sentence = "the operation named in \"context\" hasn't returned yet, so this write \
                replaces nothing; wait for it with run_until";
            self.warn(step, if is_delete { "delete" } else { "put" }, sentence.to_owned());
        }
    }

    /// Warns if `run_until` names a time in the past.
    pub(super) fn check_wait(&mut self, task: &Task, step: usize) {
        let Task::UntilTime(time) = task else { return };
        if *time < self.script.at {
            let (time, now) = (write_us(time.as_us()), write_us(self.script.at.as_us()));
            self.warn(step, "run_until", format!("{time} has already passed; the time is {now}"));
        }
    }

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
