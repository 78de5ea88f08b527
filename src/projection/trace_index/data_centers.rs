//! Logs what is particular to clusters with data centers.

use super::{EventContext, TraceIndex};
use crate::depiction::Importance;
use crate::dynamo::data_centers::DataCenters;
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::message::ClientRequest;
use crate::dynamo::policy::Policy;
use crate::dynamo::quorum::counting::Counting;
use crate::text::log;

impl<'a> EventContext<'a> {
    pub(super) fn several_centers(&self) -> Option<&'a DataCenters> {
        self.centers?.several()
    }

    pub(super) fn center(&self, center: u8) -> &'a str {
        self.centers.map_or("?", |all| all.name(center))
    }

    fn center_of(&self, node: NodeId) -> &'a str {
        self.center(self.centers.map_or(0, |all| all.center_of(node)))
    }

    pub(super) fn counting(
        &self,
        request: &ClientRequest,
        policy: &Policy,
        node: NodeId,
    ) -> Option<Counting> {
        Counting::of(self.several_centers(), request, policy, node.into())
    }

    /// Returns how many replicas can count toward the request's quorum. That's N, or only the coordinator's data center's N
    /// if the consistency level is local.
    pub(super) fn replicas_that_count(
        &self,
        request: &ClientRequest,
        policy: &Policy,
        node: NodeId,
    ) -> u8 {
        let local = self.counting(request, policy, node).filter(|it| it.is_local());
        let local = local.zip(self.several_centers());
        local.map_or(request.counts_by(policy).n, |(it, all)| all.centers[usize::from(it.local)].n)
    }

    /// Adds the racks of `count` joining nodes to their log line.
    pub(super) fn with_racks(&self, text: String, first: NodeId, count: usize) -> String {
        let Some(all) = self.centers else { return text };
        (first.0..).take(count).map(NodeId).fold(text, |text, node| {
            let rack = &all.racks[all.rack_of(node)].name;
            log::with_rack(&text, self.node(node), rack, self.center_of(node))
        })
    }
}

impl TraceIndex {
    /// Extends a coordinator's log line with the request's consistency level, if that level counts answers by data
    /// center.
    pub(super) fn with_level(
        &self,
        context: &EventContext<'_>,
        text: String,
        node: NodeId,
        request: &ClientRequest,
    ) -> String {
        let level = request.level(&self.policy);
        match request.counts_by(&self.policy).centers.needed(level) {
            Some(_) => log::with_level(&text, level, context.center_of(node)),
            None => text,
        }
    }

    pub(super) fn on_relay(
        &mut self,
        context: &EventContext<'_>,
        node: NodeId,
        op: OpId,
        relay: NodeId,
        others: &[NodeId],
    ) {
        let Some(named) = self.attach_event(context, op) else { return };
        let (by, others) = (context.node(node), context.nodes(others));
        let text = match node == relay {
            true => log::passes_on(by, named.ask, &others),
            false => log::sends_across(by, context.center_of(relay), context.node(relay), &others),
        };
        self.push_line(context, Importance::Step, text);
    }
}
