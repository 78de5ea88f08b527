//! Manual delivery of an operation's held messages.

use super::Runner;
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::{Envelope, Message, MessageKind, MessageRole};
use crate::scenario::compiled::Traffic;
use crate::scenario::expect::{Finding, OpIndex};
use crate::sim::client::OpKind;
use crate::sim::command::Command;
use crate::sim::flight::{Flight, FlightId};
use std::rc::Rc;

impl Runner<'_> {
    /// Delivers the request to each node in turn, followed by its reply if `with_reply` is set.
    pub(super) fn deliver(
        &mut self,
        op: OpIndex,
        to: &[NodeId],
        with_reply: bool,
        traffic: Traffic,
    ) -> Option<Finding> {
        let number = self.script.ops.get(op as usize).copied()?;
        // Select the messages up front. If a delete reads first, one step should deliver all its reads and
        // the next step its writes.
        let waiting: Vec<Option<FlightId>> =
            to.iter().map(|node| self.held_flight(number, *node, traffic, false)).collect();
        for (node, waits) in to.iter().zip(waiting) {
            if traffic == Traffic::Request && self.is_its_own_copy(op, *node) {
                continue;
            }
            let waits = waits.filter(|id| self.held_message(*id).is_some());
            let next = || self.held_flight(number, *node, traffic, false);
            let Some(id) = waits.or_else(next) else {
                return Some(self.not_held(number, *node, traffic, false));
            };
            let asked = self.held_message(id).map(|flight| flight.envelope.message.kind());
            let first_new = self.history.world().next_flight();
            self.command(Command::Deliver(id));
            let answer = asked.filter(|_| with_reply).and_then(answer_to);
            let came = match self.held_of_transaction(number, *node, true) {
                Some(newest) => Some(newest).filter(|id| with_reply && *id >= first_new),
                None => answer.and_then(|kind| self.held_of_kind(number, *node, kind, true)),
            };
            if let Some(id) = came {
                self.command(Command::Deliver(id));
            }
        }
        None
    }

    /// Reports that a step names a message that isn't waiting for manual delivery. If a related message is waiting,
    /// explains how to name that one.
    fn not_held(&self, op: OpId, node: NodeId, traffic: Traffic, is_answer: bool) -> Finding {
        let what = |traffic, is_answer| match (traffic, is_answer) {
            (Traffic::Request, false) => "request to",
            (Traffic::Request, true) => "answer from",
            (Traffic::Repair, false) => "repair to",
            (Traffic::Repair, true) => "repair's answer from",
        };
        let others = [
            (
                Traffic::Repair,
                false,
                "a repair is; use \"deliver\" or \"drop\" with \"to\" and \"kind\": \"repair\"",
            ),
            (
                Traffic::Request,
                false,
                "a request is; use \"deliver\" or \"drop\" with \"to\" and no \"kind\"",
            ),
            (
                Traffic::Request,
                true,
                "its answer is; use \"reply\" or \"drop\" with \"from\" and no \"kind\"",
            ),
            (
                Traffic::Repair,
                true,
                "its answer to a repair is; deliver the repair without \"reply\": false",
            ),
        ];
        let held = others.iter().find(|it| self.held_flight(op, node, it.0, it.1).is_some());
        let instead = held.map(|(.., advice)| format!(", but {advice}")).unwrap_or_default();
        let name = self.observed().name(node);
        Finding::failed(format!("no {} {name} is held{instead}", what(traffic, is_answer)))
    }

    fn held_message(&self, id: FlightId) -> Option<&Rc<Flight>> {
        self.history.world().held().find(|flight| flight.id == id)
    }

    /// Applies `command` to one held message of `op` for each of `nodes`. That's the request to the node, or the node's
    /// answer if `answers` is set. Returns a failure at the first node whose message isn't held.
    pub(super) fn each_held(
        &mut self,
        op: OpIndex,
        nodes: &[NodeId],
        traffic: Traffic,
        answers: bool,
        command: impl Fn(FlightId) -> Command,
    ) -> Option<Finding> {
        let op = self.script.ops.get(op as usize).copied()?;
        for node in nodes {
            let Some(flight) = self.held_flight(op, *node, traffic, answers) else {
                return Some(self.not_held(op, *node, traffic, answers));
            };
            self.command(command(flight));
        }
        None
    }

    /// Returns true if `node` coordinates the write and has already stored it, leaving nothing to deliver.
    fn is_its_own_copy(&self, op: OpIndex, node: NodeId) -> bool {
        let Some(record) = self.observed().op(op) else { return false };
        let stored = record.answered.first().is_some_and(|first| first.holder == node);
        let is_own = record.kind != OpKind::Get && record.coordinator == Some(node) && stored;
        is_own
            && self.history.world().cluster().policy.stores_first()
            && self.held_flight(record.op, node, Traffic::Request, false).is_none()
    }

    fn held_flight(
        &self,
        op: OpId,
        node: NodeId,
        traffic: Traffic,
        answers: bool,
    ) -> Option<FlightId> {
        let wanted: [MessageKind; 2] = match (traffic, answers) {
            (Traffic::Request, false) => [MessageKind::Put, MessageKind::Get],
            (Traffic::Request, true) => [MessageKind::PutAck, MessageKind::GetReply],
            (Traffic::Repair, false) => [MessageKind::Repair; 2],
            (Traffic::Repair, true) => [MessageKind::RepairAck; 2],
        };
        if let Some(newest) = self.held_of_transaction(op, node, answers) {
            return Some(newest).filter(|_| traffic == Traffic::Request);
        }
        // Try the write first: once a delete has finished reading, its leftover reads are obsolete.
        wanted.into_iter().find_map(|kind| self.held_of_kind(op, node, kind, answers))
    }

    /// Returns the newest Paxos or commit message of `op` that awaits manual delivery. It looks for a request to `node`, or
    /// for a reply from `node` if `is_answer`. Messages left over from earlier phases are obsolete.
    fn held_of_transaction(&self, op: OpId, node: NodeId, is_answer: bool) -> Option<FlightId> {
        let role = if is_answer { MessageRole::Reply } else { MessageRole::Request };
        let held = self.history.world().held().filter(|flight| {
            let Envelope { from, to, message } = &flight.envelope;
            let is_commit = matches!(message.kind(), MessageKind::Commit | MessageKind::CommitAck);
            (is_commit || matches!(message, Message::Paxos(_)))
                && *if is_answer { from } else { to } == Endpoint::Node(node)
                && (message.op(), message.kind().role()) == (Some(op), role)
        });
        held.last().map(|flight| flight.id)
    }

    fn held_of_kind(
        &self,
        op: OpId,
        node: NodeId,
        kind: MessageKind,
        is_answer: bool,
    ) -> Option<FlightId> {
        let end = Endpoint::Node(node);
        let found = self.history.world().held().find(|flight| {
            let envelope = &flight.envelope;
            let at = if is_answer { envelope.from } else { envelope.to };
            at == end && envelope.message.op() == Some(op) && envelope.message.kind() == kind
        });
        found.map(|flight| flight.id)
    }
}

/// Returns the kind of message that a replica replies with.
fn answer_to(asked: MessageKind) -> Option<MessageKind> {
    match asked {
        MessageKind::Put => Some(MessageKind::PutAck),
        MessageKind::Get => Some(MessageKind::GetReply),
        MessageKind::Repair => Some(MessageKind::RepairAck),
        _ => None,
    }
}
