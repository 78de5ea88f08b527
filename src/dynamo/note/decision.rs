//! What a node reports while it decides a conditional put or a serial read, or waits for a row lock.

use crate::dynamo::data_centers::CenterId;
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::paxos::{Ballot, Phase};
use crate::dynamo::version::Record;
use std::fmt;
use std::rc::Rc;

/// One step toward a request's decision.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decision(pub(crate) DecisionStep);

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum DecisionStep {
    /// The leader holds the put back until the key's earlier write is acknowledged.
    Queues {
        behind: Option<OpId>,
    },
    /// A conditional put gave up waiting for the key's lock, because its deadline passed. A plain put would keep waiting,
    /// even after its client timed out.
    LeavesQueue,
    /// The node has read the key's current value from these replicas. `holds` says whether the put's condition is true,
    /// and is false for a serial read.
    Checks {
        found: Option<Rc<Record>>,
        from: Rc<[NodeId]>,
        holds: bool,
    },
    /// A round trip of Paxos begins. `update` is what it proposes or commits.
    Begins {
        phase: Phase,
        ballot: Ballot,
        asked: Rc<[NodeId]>,
        /// How many replicas must answer. Zero for a commit that nobody waits for.
        needed: u8,
        /// At `LOCAL_SERIAL`, the one data center whose replicas vote. Otherwise `None`.
        center: Option<CenterId>,
        update: Option<Rc<Record>>,
        /// Whether `update` is an earlier, unfinished proposal that a replica reported with its promise.
        is_inherited: bool,
    },
    /// A replica's answer counts toward the current phase: it promised, sent its copy, accepted, or stored the commit
    /// of an earlier, unfinished update.
    Counts {
        from: NodeId,
        filled: u8,
    },
    /// A replica has promised another request's higher ballot.
    Rejected {
        from: NodeId,
        rival: OpId,
    },
    /// This replica accepted a proposal. Plain reads don't see it.
    Accepts {
        update: Option<Rc<Record>>,
    },
    StartsOver(Restart),
}

/// Why a transaction goes back to its first phase.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Restart {
    /// A rival transaction had a higher ballot. The ID is that of the rival's request.
    Overtaken(OpId),
    /// The transaction first committed the unfinished Paxos proposal of an earlier put. Holds that earlier put's ID.
    Finished(OpId),
    /// These replicas lacked the last commit, and were sent it.
    Lagging(Rc<[NodeId]>),
}

impl fmt::Display for Decision {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.0 {
            DecisionStep::Queues { .. } => formatter.write_str("queues"),
            DecisionStep::LeavesQueue => formatter.write_str("leaves the queue"),
            DecisionStep::Checks { holds, .. } => write!(formatter, "holds: {holds}"),
            DecisionStep::Begins { phase, ballot, .. } => {
                write!(formatter, "{} {ballot}", phase.name())
            }
            DecisionStep::Counts { from, filled } => write!(formatter, "hears {from}: {filled}"),
            DecisionStep::Rejected { from, rival } => {
                write!(formatter, "rejected by {from} for {rival}")
            }
            DecisionStep::Accepts { .. } => formatter.write_str("accepts"),
            DecisionStep::StartsOver(_) => formatter.write_str("starts over"),
        }
    }
}
