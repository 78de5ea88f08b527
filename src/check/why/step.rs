//! The steps of an explanation, as data. `text::why` has their sentences.

use super::{Change, Rule};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::MessageKind;
use crate::dynamo::note::HintFate;
use crate::dynamo::quorum::level::Shortfall;
use crate::sim::command::Command;
use crate::time::SimTime;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// The trace event that shows it best.
    pub event: u32,
    pub at: SimTime,
    /// The nodes or the client that it happened to. Never empty.
    pub places: Vec<Endpoint>,
    pub fact: Fact,
    /// A change that takes this step away and gives another answer. Without one, it's background.
    pub proof: Option<Change>,
}

/// What happened, or didn't happen, at a step's places.
#[derive(Clone, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Fact {
    Wrote(OpId),
    NeverWritten,
    Acknowledged {
        write: OpId,
        needed: u8,
    },
    /// The places stored a write that is itself the question.
    Stored {
        needed: u8,
    },
    /// The places answered a read. Those in `behind` lacked what it returned.
    Answered {
        needed: u8,
        behind: Vec<NodeId>,
    },
    TooFew {
        op: OpId,
        filled: u8,
        needed: u8,
        shortfall: Shortfall,
    },
    NotLeader,
    NoReply(OpId),
    /// A message between `peer` and the places didn't arrive.
    Unreached {
        peer: Endpoint,
        cargo: Cargo,
        obstacle: Obstacle,
    },
    Received {
        from: Endpoint,
        kind: MessageKind,
    },
    NotReplica,
    /// The places are the first N nodes clockwise from the key.
    Placement,
    /// The coordinator gave a write its clock.
    Clocked(OpId),
    /// The places stood in for a read, without having seen the write.
    EmptyStandIn,
    NotSent,
    Hinted {
        targets: Vec<NodeId>,
    },
    HintDropped {
        target: NodeId,
        fate: HintFate,
    },
    HintWaits {
        target: NodeId,
    },
    Concurrent {
        write: OpId,
        other: OpId,
    },
    /// The writer had seen `other`, but the clocks no longer show it.
    FalseConflict,
    OlderTimestamp {
        write: OpId,
        winner: OpId,
    },
    Overwritten {
        write: OpId,
        winner: OpId,
    },
    Ignored,
    Purged,
    /// The places answered a read with a deleted value.
    Survived,
    Expired,
    Suspected(NodeId),
    /// A fault, an operator's action or an initial value.
    Commanded(Rc<Command>),
    /// This rule wasn't in force.
    Without(Rule),
    /// The last resort, if no single step is confirmed.
    OverlappingFaults,
}

/// What a message that didn't arrive was carrying.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cargo {
    Copy,
    Tombstone,
    Hint,
    Request,
    /// An answer from the step's places. All other cargo travels to them.
    Answer,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Obstacle {
    Down,
    PeerDown,
    Paused,
    PeerPaused,
    Partition,
    Lost,
    Late,
    Held,
    /// The peer suspected the places, and sent nothing.
    Suspected,
}
