//! Draws the time that a transaction waits after a rejection.

use super::{Event, World};
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::node::Timer;
use crate::time::SimDuration;

/// Cassandra sleeps for a whole number of milliseconds below this (`StorageProxy.doPaxos`).
const BACK_OFF_MS: u64 = 100;

impl World {
    pub(super) fn back_off(&mut self, node: NodeId, op: OpId, cause: u32) {
        let Some(host) = self.hosts.get_mut(usize::from(node.0)) else { return };
        let after = SimDuration::from_ms(host.back_off_stream.below(BACK_OFF_MS));
        let (incarnation, timer) = (host.incarnation, Timer::BackOff(op));
        self.schedule(after, Event::Timer { node, incarnation, timer, event: Some(cause) });
    }
}
