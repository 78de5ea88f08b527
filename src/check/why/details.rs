//! The details that some kinds of fact carry.

use super::{Answer, Question};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::MessageKind;
use crate::dynamo::paxos::Phase;
use crate::dynamo::value::Value;
use crate::time::SimDuration;

/// One thing that happened while a node was deciding a conditional put or a serial read.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(test, derive(strum::IntoStaticStr, strum::VariantNames))]
#[non_exhaustive]
pub enum Deciding {
    /// The condition was true for this value.
    Held(Option<Value>),
    Failed {
        expected: Option<Value>,
        found: Option<Value>,
    },
    /// The condition failed on a value that the request's own earlier attempt had written.
    FailedOnItself,
    /// A serial read found this value.
    Read(Option<Value>),
    /// The leader held the put back until an earlier write was acknowledged.
    Queued,
    LeftQueue,
    RoundTrips(usize),
    OvertakenBy(OpId),
    /// The deadline passed while the transaction waited to start over.
    BackedOff,
    /// Before its own work, the transaction committed a proposal left by this other put.
    Finished(OpId),
    /// The transaction ended in this phase, without enough answers.
    Stopped {
        phase: Phase,
        needed: u8,
    },
    /// The nodes accepted this put's Paxos proposal.
    Accepted(OpId),
    /// Another request committed this put's Paxos proposal.
    FinishedBy {
        put: OpId,
        by: OpId,
    },
    /// A Paxos phase had to wait for a node in another data center to reach its `needed` votes.
    FarVote {
        needed: u8,
        one_way: SimDuration,
    },
}

/// What a queue did to a job.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum QueueEffect {
    Dropped,
    /// The job was still in the queue when the answer was decided.
    Unserved,
    /// The job was served, this long after it arrived in the queue.
    Took(SimDuration),
}

/// How a fork ended.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ForkResult {
    Answer(Question, Answer),
    /// The action only supplied the value that was read, so there's no need to say what a replay without it gives.
    Obvious,
    /// In the fork, this request had the same result but took only this long.
    Sooner(OpId, SimDuration),
}

/// What a node or client was waiting for: a message, a connection or a time-out.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Wait {
    Message {
        from: Endpoint,
        kind: MessageKind,
    },
    Connection(NodeId),
    /// The wait ended with a time-out. Holds the nodes that hadn't answered, or none if the timer was for a retry.
    TimeOut(Vec<NodeId>),
}

/// The payload of a message that didn't arrive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Cargo {
    Copy,
    Tombstone,
    Hint,
    Request,
    /// An answer sent by the nodes in this step of the explanation. All other variants travel to those nodes.
    Answer,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
#[cfg_attr(test, derive(strum::VariantNames))]
#[non_exhaustive]
pub enum Obstacle {
    Down,
    PeerDown,
    Paused,
    PeerPaused,
    Partition,
    Lost,
    Late,
    Held,
    /// The peer sent nothing to the nodes in this step of the explanation, because it believed that they were down.
    Suspected,
}
