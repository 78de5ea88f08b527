//! Lets a node lag. The copies that others send it arrive late, but it answers reads at once, with what it has.

use super::World;
use crate::dynamo::ids::NodeId;
use crate::dynamo::message::{Envelope, Message, MessageKind};
use crate::sim::flight::Flight;
use crate::sim::trace::Trace;
use crate::sort::Sorted;
use crate::time::SimDuration;
use std::rc::Rc;

impl World {
    /// Sets the node's lag. With `None`, the node catches up: the copies that are on their way arrive now, oldest first.
    pub(super) fn set_lag(&mut self, node: NodeId, lag: Option<SimDuration>, trace: &mut Trace) {
        if let Some(lag) = lag {
            Rc::make_mut(&mut self.faults).lags.insert(node, lag);
            return;
        }
        let is_late = |flight: &&Rc<Flight>| {
            flight.envelope.to == node.into() && self.faults.lag_of(&flight.envelope).is_some()
        };
        let mut late = Vec::from_iter(self.flights().filter(is_late).map(|flight| flight.id));
        late.order_by_key(|id| *id);
        Rc::make_mut(&mut self.faults).lags.remove(&node);
        for id in late {
            if let Some(flight) = self.take_flight(id) {
                self.arrive(&flight, trace);
            }
        }
    }

    /// Returns true if the message hands a lagging node a copy that its sender has on the way already. Retries would
    /// otherwise pile up for as long as the lag lasts.
    pub(super) fn repeats_late_copy(&self, envelope: &Envelope) -> bool {
        let Message::ReplicaPut { key, record, .. } = &envelope.message else { return false };
        let is_same = |flight: &Rc<Flight>| {
            let earlier = &flight.envelope;
            (earlier.from, earlier.to) == (envelope.from, envelope.to)
                && flight.drop_reason.is_none()
                && earlier.message.kind() == MessageKind::Handoff
                && matches!(&earlier.message, Message::ReplicaPut { key: its_key, record: copy, .. }
                    if its_key == key && copy.same_as(record))
        };
        envelope.message.kind() == MessageKind::Handoff
            && self.faults.lag_of(envelope).is_some()
            && self.flights().any(is_same)
    }
}
