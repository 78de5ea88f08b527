//! What the ledger learns about a request from the nodes' notes.

use super::{Ledger, OpRecord};
use crate::dynamo::ids::NodeId;
use crate::dynamo::note::{HintFate, Note};
use crate::dynamo::version::Record;
use crate::time::SimTime;
use std::rc::Rc;

impl Ledger {
    pub(super) fn read_note(&mut self, node: NodeId, (at, event): (SimTime, u32), note: &Note) {
        match note {
            Note::Coordinates { request, writes, .. } => {
                let Some(record) = self.ops.get_mut(&request.op) else { return };
                if record.met_event.is_none() {
                    record.coordinate(node);
                }
                if let Some(writes) = writes {
                    for before in record.make(at, event, writes) {
                        if let Some(before) = self.ops.get_mut(&before) {
                            before.is_followed = true;
                        }
                    }
                }
            }
            Note::QuorumMet { op, .. } => {
                if let Some(record) = self.ops.get_mut(op).filter(|known| known.met_event.is_none())
                {
                    record.coordinate(node);
                    record.met_event = Some(event);
                    record.told_by.clone_from(&record.answered);
                }
            }
            Note::Decides(op, step) => self.read_decision(node, *op, (at, event), &step.0),
            Note::Unheard { op, .. } => self.note_repeat(*op),
            Note::Forwards { op, to } => {
                if let Some(record) = self.ops.get_mut(op) {
                    record.path.push((node, *to));
                }
            }
            // Answers to a delete's internal reads don't count toward the delete.
            Note::Answered { part, .. } if part.is_read_of_delete() => {}
            Note::Answered { op, replica, .. } | Note::HeardDigest { op, replica, .. } => {
                if let Some(record) = self.ops.get_mut(op) {
                    record.heard.push((node, *replica));
                    if replica.is_stand_in() && record.is_write() {
                        record.hints.push((replica.primary, event));
                    }
                    if record.coordinator == Some(node)
                        && !(record.intent.is_some() && record.answered.contains(replica))
                    {
                        record.answered.push(*replica);
                    }
                }
            }
            Note::Hint { op: Some(op), target, fate: HintFate::Kept, .. } => {
                if let Some(record) = self.ops.get_mut(op) {
                    record.hinted.push(*target);
                    record.hints.push((*target, event));
                }
            }
            Note::DigestsDiffer { op } | Note::GoesOn { op, filled: 0, .. } => {
                if let Some(record) = self.ops.get_mut(op) {
                    record.heard.retain(|(by, _)| *by != node);
                    if record.coordinator == Some(node) {
                        record.answered.clear();
                    }
                }
            }
            Note::HasRead { op, record } => {
                if let Some(known) = self.ops.get_mut(op).filter(|known| known.written.is_none()) {
                    let is_gone = |record: &Rc<Record>| record.is_deleted();
                    known.found_nothing = record.as_ref().is_none_or(is_gone);
                }
            }
            Note::Stored { op: Some(op), record: stored, .. } => {
                if let Some(record) = self.ops.get_mut(op) {
                    record.read_own_copy(node, stored);
                }
            }
            _ => {}
        }
    }
}

impl OpRecord {
    /// Fills in a write's `record`, dot and context from the first copy that its coordinator stores.
    fn read_own_copy(&mut self, node: NodeId, stored: &Rc<Record>) {
        // If a delete found nothing, any copy stored under its ID is a read repair.
        if !self.is_write() || self.coordinator != Some(node) || self.record.is_some() {
            return;
        }
        self.record = Some(Rc::clone(stored));
        let written = stored.siblings.iter().find(|version| version.origin == self.op);
        self.dot = written.and_then(|version| version.dot);
        // A leader's write supersedes the leader's stored versions, even if the client never read them.
        if let Some(version) = written {
            self.adopt_context(version);
        }
    }
}
