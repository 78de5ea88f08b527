//! Finds the nodes that counted toward a request's quorum, for screen readers.

use super::TraceIndex;
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::note::{DecisionStep, Note};
use crate::dynamo::quorum::plan::Replica;
use crate::scene::LogLine;
use crate::sim::history::History;
use crate::sim::trace::{TraceEvent, TraceKind, find};
use crate::text::log;
use std::collections::BTreeMap;

/// One coordinator's quorum, as its notes report it.
#[derive(Default)]
pub(crate) struct Count {
    pub needed: u8,
    pub counted: Vec<Replica>,
}

impl TraceIndex {
    /// Describes the quorum behind a line, if that line is a request's result.
    pub(crate) fn quorum_of(&self, history: &History, line: &LogLine) -> Option<String> {
        let op = match &find(history.trace(), line.event)?.kind {
            TraceKind::Answered(_, reply, true) => reply.op,
            TraceKind::GaveUp(_, op, _) => *op,
            _ => return None,
        };
        if self.pins.result_of(op)?.text != line.text {
            return None;
        }
        Some(match self.final_count(history.trace(), op) {
            Some(count) => {
                log::quorum_result(history.world().names(), count.needed, &count.counted)
            }
            None => log::NOT_COORDINATED.to_owned(),
        })
    }

    /// Returns the count of the first coordinator that met its quorum, or else of the last one at work.
    pub(crate) fn final_count(&self, trace: &[TraceEvent], op: OpId) -> Option<Count> {
        let end = self.ledger.get(op)?.completed_event?;
        let events = self.operations.get(&op)?.events.iter().take_while(|event| **event < end);
        let mut counts: BTreeMap<NodeId, Count> = BTreeMap::new();
        let mut coordinator = None;
        let mut failed = None;
        for event in events.filter_map(|event| find(trace, *event)) {
            let TraceKind::Noted(node, note) = &event.kind else { continue };
            let count = counts.entry(*node).or_default();
            count.take(note);
            match note {
                Note::QuorumMet { .. } => return counts.remove(node),
                Note::QuorumFailed { .. } => failed = counts.remove(node),
                _ if count.needed > 0 => coordinator = Some(*node),
                _ => {}
            }
        }
        failed.or_else(|| counts.remove(&coordinator?))
    }
}

impl Count {
    fn begin(&mut self, needed: u8) {
        self.needed = needed;
        self.counted.clear();
    }

    fn add(&mut self, replica: Replica, filled: u8) {
        if self.counted.len() < filled.into() && !self.counted.contains(&replica) {
            self.counted.push(replica);
        }
    }

    fn take(&mut self, note: &Note) {
        match note {
            Note::Coordinates { needed, .. } | Note::QuorumFailed { needed, filled: 0, .. } => {
                self.begin(*needed)
            }
            Note::SettlesFor { needed, .. } | Note::QuorumFailed { needed, .. } => {
                self.needed = *needed
            }
            Note::GoesOn { kept, needed, .. } => {
                self.needed = *needed;
                self.counted.retain(|replica| kept.contains(replica));
            }
            Note::Answered { replica, counts: true, filled, .. }
            | Note::HeardDigest { replica, counts: true, filled, .. }
            | Note::Mended { replica, filled, .. } => self.add(*replica, *filled),
            Note::DigestsDiffer { .. } => self.counted.clear(),
            Note::Repairs { replicas, current: Some(_), .. } => {
                self.counted.retain(|replica| !replicas.contains(replica))
            }
            Note::Decides(_, decision) => self.take_decision(&decision.0),
            _ => {}
        }
    }

    fn take_decision(&mut self, step: &DecisionStep) {
        match step {
            DecisionStep::Begins { needed, .. } => self.begin(*needed),
            DecisionStep::Counts { from, filled } => self.add(Replica::own(*from), *filled),
            _ => {}
        }
    }
}
