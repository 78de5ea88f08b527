//! Logs the updates of sets and counters, and the moments at which concurrent copies merge.

use super::pins::Subject;
use super::{EventContext, TraceIndex};
use crate::check::merging::Updates;
use crate::depiction::{CardTone, Importance, LandmarkKind};
use crate::dynamo::crdt::counter::CounterRule;
use crate::dynamo::crdt::{Applied, Crdt, Update};
use crate::dynamo::ids::{KeyId, NodeId, OpId};
use crate::projection::merging::{Side, decisions, point};
use crate::sim::ledger::OpRecord;
use crate::text::log;
use crate::text::page::merging::{NO_ADD_LOST, tag};
use std::rc::Rc;

/// The moment when one node first held the merge of several concurrent copies.
#[derive(Debug)]
pub(in crate::projection) struct Meeting {
    pub event: u32,
    pub sides: Vec<Side>,
    pub merged: Rc<Crdt>,
}

#[derive(Debug, Default)]
pub(in crate::projection) struct Merges {
    /// The concurrent copies of one set or counter. Updates created them, and no node has merged them yet.
    apart: Vec<Side>,
    pub meetings: Vec<Meeting>,
}

impl TraceIndex {
    pub(super) fn on_applied(
        &mut self,
        context: &EventContext<'_>,
        node: NodeId,
        applied: &Applied,
    ) -> Option<()> {
        let client = self.attach_event(context, applied.op)?.ask.client;
        let (request, state) = (self.ledger.get(applied.op)?, applied.after.crdt.as_ref()?);
        let name = context.node(node);
        let text = match (request.update()?, state.set(), state.counter()) {
            (Update::Add(item), ..) => {
                log::tagged(name, item, &tag(context.names, applied.effect.dot()?))
            }
            (Update::Remove(item), Some(set), _) => {
                let left: Vec<_> =
                    set.tags(item).iter().map(|it| tag(context.names, *it)).collect();
                match left.is_empty() && set.waiting().any(|(waiting, _)| waiting == item) {
                    true => log::remove_waits(name, item, client),
                    false => log::untagged(name, item, client, &left),
                }
            }
            (update, _, Some(counter)) if counter.rule() == CounterRule::Leader => {
                log::counted_by_leader(name, update.amount(), counter.total())
            }
            (update, _, counter) => {
                let column = counter?.column(applied.effect.dot()?.actor);
                log::counted_in_column(name, update.amount(), column.subtotal())
            }
        };
        if !self.policy.has_leaders() {
            let apart = &mut self.merges.entry(request.key).or_default().apart;
            apart.retain(|side| !state.includes(&side.state));
            // A concurrent add includes the remove that it beats, but their meeting is worth showing.
            let is_remove = matches!(request.update(), Some(Update::Remove(_)));
            if is_remove || !apart.iter().any(|side| side.state.includes(state)) {
                let (state, client) = (Rc::clone(state), Some(request.client));
                apart.push(Side { state, nodes: vec![node], client });
            }
        }
        self.push_line(context, Importance::Step, text);
        Some(())
    }

    pub(super) fn on_no_item(
        &mut self,
        context: &EventContext<'_>,
        node: NodeId,
        op: OpId,
    ) -> Option<()> {
        self.attach_event(context, op)?;
        let text = log::finds_no_item(context.node(node), self.ledger.get(op)?.update()?.item()?);
        self.push_line(context, Importance::Step, text);
        Some(())
    }

    /// Logs a merge if the stored copy `merged` is the first to combine several concurrent copies.
    pub(super) fn on_merged(
        &mut self,
        context: &EventContext<'_>,
        key: KeyId,
        node: NodeId,
        merged: &Rc<Crdt>,
    ) -> Option<()> {
        let merges = self.merges.get_mut(&key)?;
        // A side that another includes has met it only once its own holder stores the result.
        let has_met = |side: &Side| {
            let holders = merges.apart.iter().filter(|other| other.state.includes(&side.state));
            merged.includes(&side.state) && (side.nodes.contains(&node) || holders.count() == 1)
        };
        let (sides, apart): (Vec<Side>, _) = merges.apart.iter().cloned().partition(has_met);
        sides.get(1)?;
        merges.apart = apart;
        merges.apart.push(Side { state: Rc::clone(merged), nodes: vec![node], client: None });
        let updates = Updates { ledger: &self.ledger, key, until: context.event };
        let point = point(&decisions(updates, &sides, merged), merged);
        merges.meetings.push(Meeting { event: context.event, sides, merged: Rc::clone(merged) });
        let point = point.as_deref().unwrap_or(NO_ADD_LOST);
        let text = log::merged_itself(point, context.node(node), &merged.value());
        self.push_landmark(context, Importance::Outcome, LandmarkKind::ConflictMerged, text);
        self.pin(Subject::Siblings(node, key), CardTone::Idle);
        Some(())
    }

    /// Logs the reply to an update of a set or a counter, if the update was applied several times or found nothing to
    /// remove.
    pub(super) fn on_odd_update(&mut self, context: &EventContext<'_>, op: OpId) -> Option<()> {
        let request: &OpRecord = self.ledger.get(op)?;
        let (update, client) = (request.update()?, context.names.client(request.client));
        let state = request.record.as_ref().and_then(|copy| copy.crdt.as_ref());
        // A leader's earlier run may have been discarded with its term.
        let runs = match state.filter(|_| self.policy.has_leaders()) {
            Some(state) => request.runs_in(state, context.event).count(),
            None => request.runs(context.event).count(),
        };
        let text = match update.item() {
            Some(item) if request.found_no_item() => {
                log::nothing_to_remove(client, context.node(request.coordinator?), item)
            }
            None if runs > 1 && request.is_acknowledged() => {
                log::saved_again(&log::whose_update(client, update), runs)
            }
            _ => return None,
        };
        self.push_line(context, Importance::Outcome, text);
        self.pin(Subject::Request(op), CardTone::Warning);
        Some(())
    }
}
