//! Labels for the changes that forks try, and for their results.

use super::{UNDECIDED, Wording};
use crate::check::why::{Cargo, Change, Inquiry, Question, Rule, Trial};
use crate::dynamo::ids::by_number;
use crate::dynamo::message::{MessageKind, MessageRole};
use crate::sim::command::Command;
use crate::sim::flight::Flight;
use crate::sim::trace::{TraceEvent, TraceKind, find};
use crate::text::log;
use std::collections::BTreeSet;
use std::rc::Rc;

impl Wording<'_> {
    pub fn change(self, change: &Change, trace: &[TraceEvent]) -> String {
        match change {
            Change::Skip(events) => match events.first().and_then(|event| find(trace, *event)) {
                Some(TraceEvent { kind: TraceKind::Commanded(command), .. }) => {
                    self.without(command)
                }
                _ => String::new(),
            },
            Change::KeepUp(spared) => {
                let nodes = by_number(spared.iter().map(|(_, node)| *node).collect());
                format!(
                    "{} {} up",
                    self.nodes(&nodes),
                    if nodes.len() == 1 { "stays" } else { "stay" }
                )
            }
            Change::Deliver(flights) => match self.flights(flights) {
                (message, "was") => format!("The {message} arrives in time"),
                (messages, _) => format!("The {messages} arrive in time"),
            },
            Change::Drop(flight) => {
                format!("The {} is lost", self.flights(std::slice::from_ref(flight)).0)
            }
            Change::Quorum(op, count) => {
                format!("{} = {count} for {}", self.letter(*op), self.request(*op))
            }
            Change::Via(op, node) => {
                format!("{} asks {}", self.client(*op), self.names.node(*node))
            }
            Change::ReadFirst { write, other, .. }
                if self.client(*write) == self.client(*other) =>
            {
                format!("{} sends the context", self.client(*write))
            }
            Change::ReadFirst { write, other, .. } => {
                format!("{} sees {} first", self.client(*write), self.request(*other))
            }
            Change::NoFaults => "No faults at all".to_owned(),
            Change::CorrectClocks => "Correct clocks".to_owned(),
            Change::Rule(Rule::AntiEntropy(every)) => {
                format!("Anti-entropy every {}", log::length(*every))
            }
            Change::Rule(Rule::Strict) => "Strict quorum".to_owned(),
            Change::Rule(Rule::Sloppy) => "Sloppy quorum".to_owned(),
            Change::Rule(Rule::ReadRepair) => "Read repair on".to_owned(),
            Change::Rule(Rule::BlockingRepair) => "Reads repair before they reply".to_owned(),
            Change::Rule(Rule::Hints) => "Hinted handoff on".to_owned(),
            Change::Rule(Rule::NoHintWindow) => "Hints for any length of outage".to_owned(),
            Change::Rule(Rule::KeepTombstones) => "Tombstones and hints never expire".to_owned(),
            Change::Rule(Rule::VectorClocks) => "Dotted vector clocks".to_owned(),
        }
    }

    /// Returns a fork's answer, and adds its price if the write in question fails there.
    pub fn result(self, inquiry: &Inquiry, trial: &Trial) -> String {
        let (question, Some(answer)) = (inquiry.question(), &trial.answer) else {
            return UNDECIDED.to_owned();
        };
        let still = if answer == inquiry.answer() { "still " } else { "" };
        let answer = self.answer(question, answer);
        let is_told = |op| question == Question::Reply(op) || question == Question::LostWrite(op);
        match inquiry.write().filter(|write| trial.failed.contains(write) && !is_told(*write)) {
            Some(write) => {
                format!("{still}{answer}, but {} isn't acknowledged", self.request(write))
            }
            None => format!("{still}{answer}"),
        }
    }

    fn without(self, command: &Command) -> String {
        match command {
            Command::Partition(_) | Command::Cut(..) => "No partition".to_owned(),
            Command::Suspect(..) => "No false suspicion".to_owned(),
            Command::Wipe(nodes, _) => format!("No disk wipe on {}", self.nodes(nodes)),
            Command::Restore(disks) => format!("No restore on {}", self.nodes(&disks.nodes())),
            _ => format!("Without {}", log::command_name(self.names, command, None)),
        }
    }

    fn flights(self, flights: &[Rc<Flight>]) -> (String, &'static str) {
        let cargo = flights.first().map_or(Cargo::Request, |flight| {
            let message = &flight.envelope.message;
            match (message.kind(), message.record()) {
                (kind, _) if kind.role() == MessageRole::Reply => Cargo::Answer,
                (MessageKind::Handoff, _) => Cargo::Hint,
                (_, Some(copy)) if copy.is_deleted() => Cargo::Tombstone,
                (_, Some(_)) => Cargo::Copy,
                (_, None) => Cargo::Request,
            }
        });
        let envelopes = flights.iter().map(|flight| &flight.envelope);
        let ends: BTreeSet<_> =
            envelopes.map(|it| if cargo == Cargo::Answer { it.from } else { it.to }).collect();
        self.messages(&Vec::from_iter(ends), cargo)
    }
}
