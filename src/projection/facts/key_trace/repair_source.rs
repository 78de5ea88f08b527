//! Finds the answer that a read repair takes its version from. Without its arrow, that version would come from nowhere.

use super::Reader;
use crate::dynamo::ids::Endpoint;
use crate::dynamo::message::MessageKind;
use crate::dynamo::policy::ReadRepair;
use crate::dynamo::precedence::replaces;
use crate::dynamo::version::Version;
use crate::sim::flight::Flight;

impl Reader {
    /// Returns true if an arriving answer is the first of its get to bring the coordinator a version that it lacks.
    pub(super) fn is_repair_source(&self, flight: &Flight) -> bool {
        let (envelope, message) = (&flight.envelope, &flight.envelope.message);
        let call = message.op().and_then(|op| self.key_trace.call_of(op));
        let (Some(call), Some(record), Endpoint::Node(node)) =
            (call, message.record(), envelope.to)
        else {
            return false;
        };
        let call = &self.key_trace.calls[call];
        if message.kind() != MessageKind::GetReply
            || call.cluster.policy.read_repair == ReadRepair::None
        {
            return false;
        }
        let flights =
            self.key_trace.flights.iter().rev().take_while(|it| it.appears >= call.span.start);
        let arrived = flights.filter(|it| it.span.end.is_some() && it.loss.is_none());
        let earlier =
            arrived.map(|it| &it.flight.envelope.message).filter(|it| it.op() == message.op());
        let answered = earlier.filter_map(|it| it.record()).flat_map(|it| &it.siblings);
        let known =
            Vec::from_iter(answered.chain(self.versions(node).iter().map(|it| &it.version)));
        let versioning = call.cluster.policy.versioning_of_copies();
        let is_new = |version: &Version| {
            !known.iter().any(|it| it.same_as(version) || replaces(versioning, it, version))
        };
        record.siblings.iter().any(|it| is_new(it))
    }
}
