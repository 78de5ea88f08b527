//! What the ledger records about conditional puts and serial reads.

use super::{Ledger, OpRecord};
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::intent::Condition;
use crate::dynamo::message::Outcome;
use crate::dynamo::note::DecisionStep;
use crate::dynamo::paxos::{Phase, writer_of};
use crate::dynamo::quorum::plan::Replica;
use crate::time::SimTime;

impl OpRecord {
    pub(crate) fn condition(&self) -> Option<&Condition> {
        self.intent.as_ref()?.condition()
    }

    pub(crate) fn has_failed_condition(&self) -> bool {
        self.outcome == Some(Outcome::Refused)
    }

    /// Returns true if the request wrote nothing: its condition failed, and no earlier attempt can have written anything.
    pub(super) fn only_read(&self) -> bool {
        self.has_failed_condition() && !self.is_repeated && self.made.is_none()
    }
}

impl Ledger {
    pub(super) fn note_repeat(&mut self, op: OpId) {
        self.ops.entry(op).and_modify(|record| record.is_repeated = true);
    }

    pub(super) fn read_decision(
        &mut self,
        node: NodeId,
        op: OpId,
        (at, event): (SimTime, u32),
        step: &DecisionStep,
    ) {
        let Some(record) = self.ops.get_mut(&op) else { return };
        if record.met_event.is_none() && !matches!(step, DecisionStep::Accepts { .. }) {
            record.coordinate(node);
        }
        match step {
            DecisionStep::Checks { found, holds: true, .. } => {
                let versions = found.iter().flat_map(|copy| &copy.siblings);
                record.checked = versions.flat_map(|version| version.writers()).collect();
            }
            DecisionStep::Checks { from, holds: false, .. } if record.met_event.is_none() => {
                record.answered = from.iter().copied().map(Replica::own).collect();
            }
            // A proposal is only a write once someone commits it, which may be another request.
            DecisionStep::Begins { phase: Phase::Commit, update: Some(update), .. } => {
                let writer = writer_of(update).and_then(|writer| self.ops.get_mut(&writer));
                if let Some(write) = writer.filter(|write| write.made.is_none()) {
                    write.make(at, event, update);
                    write.follows = std::mem::take(&mut write.checked);
                }
            }
            _ => {}
        }
    }
}
