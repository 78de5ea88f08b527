//! Logs the reads that a delete makes before and after writing its tombstone.

use super::notes::names;
use super::{EventContext, TraceIndex};
use crate::checked::narrow;
use crate::depiction::Importance;
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::message::Part;
use crate::dynamo::note::Note;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::reconcile;
use crate::dynamo::version::Record;
use crate::sim::trace::{TraceKind, find};
use crate::text::log::{self, ReadBack};

impl TraceIndex {
    /// Logs the start of a delete's read, before or after its write.
    pub(super) fn on_read_of_delete(
        &mut self,
        context: &EventContext<'_>,
        node: NodeId,
        op: OpId,
        part: Part,
        plan: &[Replica],
        needed: u8,
    ) {
        let is_before = part == Part::ReadsFirst;
        if is_before {
            self.on_second_coordinator(context, op, part, node);
        }
        if let Some(operation) = self.operations.get_mut(&op).filter(|_| is_before) {
            operation.begun_by = Some(node);
            operation.coordinator = Some(node);
            operation.tally = log::Tally { filled: 0, needed, mends: false, reads_first: true };
        }
        let Some(named) = self.attach_event(context, op) else { return };
        let asked = names(context, plan.iter());
        let node = context.node(node);
        let text = match is_before {
            true => log::reads_first(node, named.ask, &asked),
            false => log::reads_back(node, named.ask, &asked),
        };
        self.push_line(context, Importance::Step, text);
    }

    /// Logs a replica's response to a delete's read.
    pub(super) fn on_copy_for_delete(
        &mut self,
        context: &EventContext<'_>,
        node: NodeId,
        op: OpId,
        replica: Replica,
        record: Option<&Record>,
    ) {
        let Some(named) = self.attach_event(context, op) else { return };
        let siblings = record.map_or(0, |record| record.siblings.len());
        let siblings = narrow::<u32>(siblings);
        let (node, holder) = (context.node(node), context.node(replica.holder));
        let text = log::copy_for_delete(node, holder, named.ask, siblings);
        self.push_line(context, Importance::Detail, text);
    }

    /// Logs the result of the read that a delete makes before it writes its tombstone.
    pub(super) fn on_has_read(
        &mut self,
        context: &EventContext<'_>,
        node: NodeId,
        op: OpId,
        record: Option<&Record>,
    ) {
        let Some(named) = self.attach_event(context, op) else { return };
        let values = record.into_iter().flat_map(Record::values).count();
        let values = narrow::<u32>(values);
        let text = log::has_read(context.node(node), named.ask, values);
        self.push_line(context, Importance::Step, text);
    }

    /// Logs what a delete found when it read its tombstone back.
    pub(super) fn on_has_read_back(
        &mut self,
        context: &EventContext<'_>,
        node: NodeId,
        op: OpId,
        is_everywhere: bool,
    ) {
        let Some(named) = self.attach_event(context, op) else { return };
        let found =
            if is_everywhere { ReadBack::Everywhere } else { self.read_back(context, node, op) };
        let text = log::has_read_back(context.node(node), named.ask, found);
        self.push_line(context, Importance::Step, text);
    }

    /// Works out from the answers to a delete's read-back why `node` can't purge the tombstone.
    fn read_back(&self, context: &EventContext<'_>, node: NodeId, op: OpId) -> ReadBack {
        let events = self.operations.get(&op).into_iter().flat_map(|it| it.events.iter().rev());
        let (mut answers, mut primaries) = (Vec::new(), 0);
        for event in events.filter_map(|event| find(context.read, *event)) {
            match &event.kind {
                TraceKind::Noted(
                    by,
                    Note::Answered { part: Part::ReadsBack, replica, record, .. },
                ) if *by == node => {
                    answers.extend(record.as_ref().map(|record| (*replica, record)));
                }
                TraceKind::Noted(by, Note::Coordinates { primaries: all, .. }) if *by == node => {
                    primaries = all.len();
                    break;
                }
                _ => {}
            }
        }
        let has_tombstone = |copy: &Record| copy.siblings.iter().any(|it| it.origin == op);
        let copies = answers.iter().map(|(_, copy)| *copy);
        let merged = reconcile::of_answers(self.policy.versioning_of_copies(), copies);
        let holders = answers.iter().filter(|(at, copy)| !at.is_stand_in() && has_tombstone(copy));
        match merged {
            Some(merged) if !has_tombstone(&merged) => ReadBack::Replaced,
            Some(merged) if !merged.is_deleted() => ReadBack::LiveSibling,
            Some(_) if holders.count() == primaries => ReadBack::CopiesDiffer,
            _ => ReadBack::Unconfirmed,
        }
    }
}
