//! Draws the time that a transaction waits after a rejection.

use super::{Event, World};
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::node::Timer;
use crate::time::SimDuration;

/// The exclusive upper bound on the random wait before a Paxos retry, in milliseconds. As in Cassandra, the wait is a whole
/// number of milliseconds (`StorageProxy.doPaxos`).
const BACK_OFF_MS: u64 = 100;

impl World {
    pub(super) fn back_off(&mut self, node: NodeId, op: OpId, cause: u32) {
        let Some(host) = self.hosts.get_mut(usize::from(node.0)) else { return };
        let after = SimDuration::from_ms(host.back_off_stream.below(BACK_OFF_MS));
        let (incarnation, timer) = (host.incarnation, Timer::BackOff(op));
        self.schedule(after, Event::Timer { node, incarnation, timer, event: Some(cause) });
    }
}
