//! Logs replica responses, using the counts reported by the coordinator.

use super::{EventContext, TraceIndex};
use crate::checked::narrow;
use crate::depiction::{Importance, RequestKind};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::Part;
use crate::dynamo::note::{Note, Reason};
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::Record;
use crate::sim::flight::Flight;
use crate::sim::trace::{TraceKind, find};
use crate::text::log;

impl TraceIndex {
    pub(super) fn on_answer(&mut self, context: &EventContext<'_>, node: NodeId, note: &Note) {
        match note {
            Note::Answered { op, part, replica, record, filled, .. }
                if part.is_read_of_delete() =>
            {
                if *part == Part::ReadsFirst {
                    self.count(*op, *filled);
                }
                self.on_copy_for_delete(context, node, *op, *replica, record.as_deref());
            }
            Note::Answered { op, replica, record, filled, .. } => {
                self.count(*op, *filled);
                self.on_replica_answer(context, node, *op, *replica, record.as_deref());
                self.log_if_lost(context, *op);
            }
            Note::HeardDigest { op, replica, filled, .. } => {
                self.count(*op, *filled);
                self.on_digest(context, node, *op, *replica);
            }
            Note::Mended { op, replica, filled } => {
                self.count(*op, *filled);
                self.on_mended(context, node, *op, *replica);
            }
            Note::Refused { op, replica } => self.on_refused(context, node, *op, *replica),
            Note::DigestsDiffer { op } => self.on_differing(context, node, *op),
            Note::Repairs { op, replicas, current, is_extra } => {
                self.begin_repair(*op, *current);
                self.on_repairs(context, node, *op, replicas, *is_extra);
            }
            _ => {}
        }
    }

    fn on_repairs(
        &mut self,
        context: &EventContext<'_>,
        node: NodeId,
        op: OpId,
        replicas: &[Replica],
        is_extra: bool,
    ) {
        let Some(named) = self.attach_event(context, op) else { return };
        let (mut expired, mut empty, mut stale) = (Vec::new(), Vec::new(), Vec::new());
        for replica in replicas.iter().copied() {
            if is_extra || !self.had_no_copy(context, op, replica) {
                stale.push(log::copy_on(context.names, replica));
            } else if self.had_expired_tombstone(op, replica) {
                expired.push(log::holder(context.names, replica));
            } else {
                empty.push(log::holder(context.names, replica));
            }
        }
        let (node, ask) = (context.node(node), named.ask);
        let text = if is_extra {
            log::repairs_more(node, ask, &stale)
        } else if !expired.is_empty() {
            log::repairs_past_tombstones(node, ask, &expired, &[empty, stale].concat())
        } else if empty.is_empty() {
            log::repairs(node, ask, &stale)
        } else {
            log::repairs_missing(node, ask, &empty, &stale)
        };
        self.push_line(context, Importance::Step, text);
    }

    /// Records it if the read that has just arrived found only expired tombstones.
    pub(super) fn note_expired_tombstone(&mut self, context: &EventContext<'_>, flight: &Flight) {
        if context.of().reason.as_deref() == Some(&Reason::TombstoneExpired)
            && let Endpoint::Node(replica) = flight.envelope.to
            && let Some(read) = flight.envelope.message.op()
            && let Some(operation) = self.operations.get_mut(&read)
        {
            operation.expired_on.push(replica);
        }
    }

    fn had_expired_tombstone(&self, read: OpId, replica: Replica) -> bool {
        self.operations.get(&read).is_some_and(|it| it.expired_on.contains(&replica.holder))
    }

    /// Returns true if the replica's last answer to a read was empty.
    fn had_no_copy(&self, context: &EventContext<'_>, op: OpId, asked: Replica) -> bool {
        let Some(operation) = self.operations.get(&op) else { return false };
        for event in operation.events.iter().rev().filter_map(|event| find(context.read, *event)) {
            let TraceKind::Noted(_, note) = &event.kind else { continue };
            match note {
                Note::Answered { replica, record, .. } if *replica == asked => {
                    return record.as_ref().is_none_or(|record| record.siblings.is_empty());
                }
                Note::HeardDigest { replica, found, .. } if *replica == asked => return !found,
                _ => {}
            }
        }
        false
    }

    fn on_replica_answer(
        &mut self,
        context: &EventContext<'_>,
        node: NodeId,
        op: OpId,
        replica: Replica,
        record: Option<&Record>,
    ) {
        let Some(named) = self.attach_event(context, op) else { return };
        // The coordinator's local write was logged when the request started.
        if replica.holder == node && named.ask.kind != RequestKind::Get {
            return;
        }
        let siblings = record.map(|record| narrow::<u32>(record.siblings.len()));
        let (node, holder) = (context.node(node), context.node(replica.holder));
        let text = if record.is_none() && self.had_expired_tombstone(op, replica) {
            log::answers_past_tombstone(node, holder, named.ask, named.tally)
        } else {
            log::replica_answered(node, holder, named.ask, siblings, named.tally)
        };
        self.push_line(context, Importance::Detail, text);
    }

    fn on_digest(&mut self, context: &EventContext<'_>, node: NodeId, op: OpId, replica: Replica) {
        let Some(named) = self.attach_event(context, op) else { return };
        let (node, holder) = (context.node(node), context.node(replica.holder));
        let text = log::digest_came(node, holder, named.ask, named.tally);
        self.push_line(context, Importance::Detail, text);
    }

    fn on_differing(&mut self, context: &EventContext<'_>, node: NodeId, op: OpId) {
        if let Some(operation) = self.operations.get_mut(&op) {
            operation.tally.filled = 0;
        }
        let Some(named) = self.attach_event(context, op) else { return };
        let text = log::digests_differ(context.node(node), named.ask);
        self.push_line(context, Importance::Step, text);
    }

    /// Records how many responses the coordinator has counted.
    fn count(&mut self, op: OpId, filled: u8) {
        if let Some(operation) = self.operations.get_mut(&op) {
            operation.tally.filled = filled;
        }
    }

    /// Switches a read's tally to counting up-to-date replicas, because a blocking read repair has begun. `current` is how
    /// many are up to date already.
    fn begin_repair(&mut self, op: OpId, current: Option<u8>) {
        if let (Some(operation), Some(current)) = (self.operations.get_mut(&op), current) {
            operation.tally = log::Tally { filled: current, mends: true, ..operation.tally };
        }
    }

    fn on_mended(&mut self, context: &EventContext<'_>, node: NodeId, op: OpId, replica: Replica) {
        let Some(named) = self.attach_event(context, op) else { return };
        let (node, holder) = (context.node(node), context.node(replica.holder));
        let text = log::mended_before_reply(node, holder, named.ask, named.tally);
        self.push_line(context, Importance::Detail, text);
    }

    fn on_refused(&mut self, context: &EventContext<'_>, node: NodeId, op: OpId, replica: Replica) {
        let Some(named) = self.attach_event(context, op) else { return };
        let (node, holder) = (context.node(node), context.node(replica.holder));
        let text = log::refused(node, holder, named.ask);
        self.push_line(context, Importance::Detail, text);
    }
}
