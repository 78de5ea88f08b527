//! The crate-private kinds of fact in an explanation. Library users see them only as text.

use super::action::Action;
use super::{Answer, Fact, Question};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::MessageKind;
use crate::dynamo::paxos::Phase;
use crate::dynamo::value::Value;
use crate::sim::command::Command;
use crate::time::SimDuration;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
#[cfg_attr(test, derive(strum::VariantNames))]
pub(crate) enum Finding {
    /// The run ends differently without this action.
    Action(Rc<Action>, ForkResult),
    /// Leaving out any one of these actions makes the run end differently. The most important comes first. They share one
    /// step because the explanation has no room for more.
    Actions(Vec<Rc<Action>>),
    /// The run ends differently only if all of these actions are left out together.
    OverlappingFaults(Vec<Rc<Action>>),
    /// The longest wait on the way to the reply.
    Waited { wait: Wait, length: SimDuration },
    /// The node coordinated a read, and fetched full copies or repaired replicas before it replied.
    ExtraRounds { digests_differed: bool, repaired: Vec<NodeId> },
    /// The node gave this write a vector clock counter that an earlier write already had.
    ReusedCount(OpId),
    /// The node gave `write` its timestamp while its clock had drifted to `offset_us`. `wait` is the longest wait during
    /// the drift.
    Drifted { write: OpId, offset_us: i64, wait: Option<SimDuration> },
    /// The nodes kept their old copy after giving up the key's range, and served it when they got the range back.
    Leftover,
    /// This write's TTL had run out according to the node's clock. Used only in a run whose clocks differ.
    ExpiredByClock(OpId),
    /// This write's TTL had run out, but the store deletes expired values only later.
    ExpiredButKept(OpId),
    /// The node answered a read with the write `older`. That write lost to `expired`, a write whose time to live had run
    /// out.
    HiddenByExpired { older: OpId, expired: OpId },
    /// `write` had expired on the nodes. Its grace period was over too, so it no longer hid older values.
    GraceOver { write: OpId, is_purged: bool },
    /// `put` was refused because its context didn't cover some stored versions. `siblings` is their number. `has_context`
    /// is false if the put had no context at all.
    Unmerged { put: OpId, siblings: usize, has_context: bool },
    /// A row shows only the `kept` cells of `write`. In the `lost` cells, the write `winner` has a later timestamp.
    CellsOutranked { write: OpId, winner: OpId, lost: Vec<Rc<str>>, kept: Vec<Rc<str>> },
    /// The nodes answered "not found". Those answers didn't count, so the read got fewer than R answers.
    Uncounted {
        needed: u8,
        /// Whether `basic_quorum` ended the read early, while enough replicas could still have answered.
        is_early: bool,
    },
    /// The node acknowledged a write at level ANY that no replica had confirmed.
    HintCounted,
    /// The node read the key before a delete, and found no value.
    NothingToDelete,
    /// The nodes could have answered a read, but weren't asked. The read had no speculative retry left.
    NotAsked,
    /// A read got enough answers, but timed out while waiting for a blocking read repair.
    Unrepaired { filled: u8, needed: u8 },
    /// A change of members raised the number of confirmations that a write needed. Holds the new number.
    PendingReplica(u8),
    /// The node answered a read although it isn't the leader. The read missed no write.
    FromFollower,
    /// The client of `write` had seen the write `other`, but clock truncation dropped `other` from the client's context.
    Truncated { write: OpId, other: OpId },
    /// The node's copy had seen this write and replaced it. So a read left the write out, although its clock is concurrent
    /// with those of the versions read.
    Remembered(OpId),
    /// The node answered a read with a write that the given leader doesn't have.
    AheadOfLeader(NodeId),
    /// The node has writes that the given leader lacks, so it follows nobody until it's rebuilt.
    Detached(NodeId),
    /// The node won an election without having this write.
    ElectedWithout(OpId),
    /// Before writing, the client made this `read`, which didn't show the earlier `write`.
    ReadMissed { read: OpId, write: OpId },
    /// This read repaired the copy that the node held as a stand-in for `primary`.
    RepairedStandIn { read: OpId, primary: NodeId },
    /// The command `recovery` had brought the nodes back, but the node `by` still suspected them.
    Unnoticed { by: NodeId, recovery: Rc<Command> },
    /// The nodes were becoming replicas of the key, but a read couldn't use them yet. The membership change was waiting for
    /// the `down` nodes.
    NotServing { has_copy: bool, down: Vec<NodeId> },
    #[strum(transparent)]
    Merging(super::MergingFact),
    /// The node was deciding a conditional put or a serial read.
    Decided(Deciding),
    /// A job of this kind arrived at the node's queue, which already held `waiting` other jobs.
    Queue { waiting: u32, kind: MessageKind, effect: QueueEffect },
}

/// One thing that happened while a node was deciding a conditional put or a serial read.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(test, derive(strum::IntoStaticStr, strum::VariantNames))]
pub(crate) enum Deciding {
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
pub(crate) enum QueueEffect {
    Dropped,
    /// The job was still in the queue when the answer was decided.
    Unserved,
    /// The job was served, this long after it arrived in the queue.
    Took(SimDuration),
}

/// How a fork (a replay with one change) ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ForkResult {
    Answer(Question, Answer),
    /// The action only supplied the value that was read, so there's no need to say what a replay without it gives.
    Obvious,
    /// In the fork (a replay with one change), this request had the same result but took only this long.
    Sooner(OpId, SimDuration),
}

/// What a node or client was waiting for: a message, a connection or a time-out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Wait {
    Message {
        from: Endpoint,
        kind: MessageKind,
    },
    Connection(NodeId),
    /// The wait ended with a time-out. Holds the nodes that hadn't answered, or none if the timer was for a retry.
    TimeOut(Vec<NodeId>),
}

impl Fact {
    pub(crate) const fn finding(&self) -> Option<&Finding> {
        if let Self::Internal(finding) = self { Some(finding) } else { None }
    }
}

impl From<Finding> for Fact {
    fn from(finding: Finding) -> Self {
        Self::Internal(finding)
    }
}
