//! Warnings for steps that are valid but probably mistakes.

use super::Runner;
use crate::dynamo::ids::Endpoint;
use crate::dynamo::message::{Envelope, MessageKind};
use crate::dynamo::policy::Replacing;
use crate::scenario::compiled::Task;
use crate::scenario::duration::write_us;
use crate::scenario::expect::OpIndex;
use crate::sim::command::Command;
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
}
