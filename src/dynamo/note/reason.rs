//! Why the engine decided as it did. A reason belongs to a trace event, but not to its text, so recording one
//! changes no fingerprint.

use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::paxos::Phase;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Reason {
    /// A node planned or refused a request. It believed that the nodes in `absent` were down.
    Believed(RollCall),
    /// A node stopped waiting for answers. The nodes in `absent` were asked but hadn't answered.
    Heard(RollCall),
    /// A message was lost because this node crashed.
    Down(NodeId),
    /// A replica answers this read with nothing, because it has only tombstones that have expired.
    TombstoneExpired,
}

/// The nodes that were available to a request for some `goal` (`present`), and those that weren't (`absent`). Both lists
/// are sorted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct RollCall {
    pub op: OpId,
    pub goal: Goal,
    pub needed: u8,
    pub present: Vec<NodeId>,
    pub absent: Vec<NodeId>,
}

/// What a node needed other nodes for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Goal {
    Read,
    Write,
    /// A blocking read repair.
    Repair,
    /// Forwarding the request to another coordinator.
    Forward,
    /// Electing a partition's leader, or confirming that it still leads.
    Leadership,
    Paxos(Phase),
    /// A transaction was waiting to start over, after a rival's higher ballot beat it.
    BackOff,
}
