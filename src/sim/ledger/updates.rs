//! What the ledger knows about adds, removes and increments.

use super::{Ledger, OpRecord, Store};
use crate::dynamo::crdt::{Applied, Crdt, DataType, Update};
use crate::dynamo::ids::{KeyId, NodeId};
use crate::dynamo::message::Outcome;
use crate::dynamo::note::Note;
use crate::dynamo::version::Record;
use crate::sim::trace::{TraceEvent, TraceKind};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct UpdateRecord {
    update: Update,
    /// The trace event of each attempt to send the update to a node, by the client or by a forwarding node.
    attempts: Vec<u32>,
    runs: Vec<Run>,
}

/// One occasion on which a coordinator applied an update to its copy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Run {
    pub node: NodeId,
    pub event: u32,
    pub applied: Rc<Applied>,
}

impl OpRecord {
    pub(crate) fn update(&self) -> Option<&Update> {
        self.updating.as_ref().map(|it| &it.update)
    }

    /// Lists each application of this update by a coordinator before trace event `until`.
    pub(crate) fn runs(&self, until: u32) -> impl DoubleEndedIterator<Item = &Run> {
        self.updating.iter().flat_map(|it| &it.runs).filter(move |run| run.event < until)
    }

    /// Lists each application of this update by a coordinator before trace event `until`. Keeps only those whose effect is
    /// in `state`.
    pub(crate) fn runs_in<'a>(
        &'a self,
        state: &'a Crdt,
        until: u32,
    ) -> impl DoubleEndedIterator<Item = &'a Run> {
        self.runs(until).filter(|run| state.has_run(&run.applied))
    }

    /// Returns true if this request is a remove that was refused because its coordinator didn't have the item.
    pub(crate) fn found_no_item(&self) -> bool {
        self.updating.is_some() && self.outcome == Some(Outcome::Refused)
    }

    pub(crate) fn attempts(&self, until: u32) -> usize {
        self.updating.iter().flat_map(|it| &it.attempts).filter(|event| **event < until).count()
    }

    /// Returns true if the copy includes this update, as applied by any coordinator.
    pub(crate) fn is_in(&self, copy: &Record) -> bool {
        copy.crdt.as_ref().is_some_and(|state| self.runs_in(state, u32::MAX).next().is_some())
    }
}

impl Ledger {
    /// Returns a key's updates in invocation order.
    pub(crate) fn updates(&self, key: KeyId) -> impl DoubleEndedIterator<Item = &OpRecord> + Clone {
        self.updates.get(&key).into_iter().flatten().filter_map(|op| self.ops.get(op))
    }

    /// Returns a key's type as of trace event `until`.
    pub(crate) fn data_type(&self, key: KeyId, until: u32) -> DataType {
        let first = self.updates(key).next().filter(|first| first.invoked_event < until);
        first.and_then(OpRecord::update).map(Update::data_type).unwrap_or_default()
    }

    /// Returns true if the key is a set or a counter. The consistency rules for registers don't apply to such a key.
    pub(crate) fn is_merging(&self, key: KeyId) -> bool {
        self.updates.contains_key(&key)
    }

    /// Records what an event says about updates. The rest of the ledger must have read the event first.
    pub(super) fn read_update(&mut self, event: &TraceEvent) -> Option<()> {
        let number = event.number;
        match &event.kind {
            TraceKind::Invoked(request, _) => {
                let (update, attempts) = (request.update()?.clone(), vec![number]);
                let record = UpdateRecord { update, attempts, runs: Vec::new() };
                self.ops.get_mut(&request.op)?.updating = Some(Box::new(record));
                self.updates.entry(request.key.id).or_default().push(request.op);
            }
            TraceKind::AsksAnother(request, _) => {
                self.ops.get_mut(&request.op)?.updating.as_mut()?.attempts.push(number);
            }
            TraceKind::Noted(_, Note::Unheard { op, .. }) => {
                self.ops.get_mut(op)?.updating.as_mut()?.attempts.push(number);
            }
            TraceKind::Noted(node, Note::NoItem { op }) => self.ops.get_mut(op)?.coordinate(*node),
            TraceKind::Noted(node, Note::Applied(applied)) => {
                let run = Run { node: *node, event: number, applied: Rc::clone(applied) };
                self.ops.get_mut(&applied.op)?.updating.as_mut()?.runs.push(run);
            }
            TraceKind::Noted(node, Note::Stored { op, key, before, record, .. }) => {
                for id in self.updates.get(key)? {
                    let write = self.ops.get_mut(id)?;
                    if !before.as_ref().is_some_and(|it| write.is_in(it)) && write.is_in(record) {
                        let is_direct = *op == Some(*id);
                        write.stores.push(Store { node: *node, event: number, is_direct });
                    }
                }
            }
            _ => {}
        }
        Some(())
    }
}
