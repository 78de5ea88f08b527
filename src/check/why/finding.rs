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
    /// Leaving out any one of these actions makes the run end differently. They share one step of the explanation for lack
    /// of room, and the most important comes first.
    Actions(Vec<Rc<Action>>),
    /// The run ends differently only if all of these actions are left out together.
    OverlappingFaults(Vec<Rc<Action>>),
    /// The longest wait on the way to the reply.
    Waited { wait: Wait, length: SimDuration },
    /// The node that this fact is about coordinated a read, and fetched full copies or repaired replicas before it replied.
    ExtraRounds { digests_differed: bool, repaired: Vec<NodeId> },
    /// The node that this fact is about gave this write a vector clock counter that an earlier write already had.
    ReusedCount(OpId),
    /// The node that this fact is about stamped `write` while its clock had drifted to `offset_us`. `wait` is the longest
    /// wait during the drift.
    Drifted { write: OpId, offset_us: i64, wait: Option<SimDuration> },
    /// The nodes that this fact is about kept a copy when they gave up its key's range, and served it when they got the
    /// range back.
    Leftover,
    /// This write's TTL had run out by the clock of the node that this fact is about. Used only in a run whose clocks
    /// differ.
    ExpiredByClock(OpId),
    /// This write's TTL had run out, but the store deletes expired values only later.
    ExpiredButKept(OpId),
    /// The node that this fact is about answered a read with `older`, which lost to a write that had expired.
    HiddenByExpired { older: OpId, expired: OpId },
    /// `write` had expired on the nodes that this fact is about. The write's grace period was over too, so the write no
    /// longer hid older values.
    GraceOver { write: OpId, is_purged: bool },
    /// The context of the refused `put` didn't cover `siblings` of the stored versions. `has_context` is false if the put
    /// had no context at all.
    Unmerged { put: OpId, siblings: usize, has_context: bool },
    /// A row shows only the `kept` cells of `write`. In the `lost` cells, the write `winner` has a later timestamp.
    CellsOutranked { write: OpId, winner: OpId, lost: Vec<Rc<str>>, kept: Vec<Rc<str>> },
    /// The nodes that this fact is about answered "not found". Those answers didn't count, so the read ended short of R.
    Uncounted {
        needed: u8,
        /// Whether `basic_quorum` ended the read early, while enough replicas could still have answered.
        is_early: bool,
    },
    /// The node that this fact is about acknowledged a write at level ANY that no replica had confirmed.
    HintCounted,
    /// The node that this fact is about read the key before a delete, and found no value.
    NothingToDelete,
    /// The nodes that this fact is about could have answered a read, but the read had no speculative retry left to ask
    /// them.
    NotAsked,
    /// A read had its answers, and timed out waiting for a blocking repair.
    Unrepaired { filled: u8, needed: u8 },
    /// A change of members raised the number of confirmations that a write needed. Holds the new number.
    PendingReplica(u8),
    /// The node that this fact is about answered a read, and isn't the leader. The read missed no write.
    FromFollower,
    /// The client of `write` had seen the write `other`, but clock truncation dropped `other` from the client's context.
    Truncated { write: OpId, other: OpId },
    /// The node that this fact is about answered a read with a write that the given leader doesn't have.
    AheadOfLeader(NodeId),
    /// The node that this fact is about has writes that the given leader lacks, so it follows nobody until it's rebuilt.
    Detached(NodeId),
    /// The node that this fact is about won an election without having this write.
    ElectedWithout(OpId),
    /// The client's last read before its own write didn't show this earlier write.
    ReadMissed { read: OpId, write: OpId },
    /// This read repaired the copy that a stand-in held for `primary`. The fact is about the stand-in.
    RepairedStandIn { read: OpId, primary: NodeId },
    /// The command `recovery` had brought back the nodes that this fact is about, but `by` still suspected them.
    Unnoticed { by: NodeId, recovery: Rc<Command> },
    /// The nodes that this fact is about were becoming replicas of the key, but a read couldn't use them yet. The change of
    /// members waited for the `down` nodes.
    NotServing { has_copy: bool, down: Vec<NodeId> },
    #[strum(transparent)]
    Merging(super::MergingFact),
    /// The node that this fact is about was deciding a conditional put or a serial read.
    Decided(Deciding),
    /// A job of this kind found `waiting` other jobs in the queue of the node that this fact is about.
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
    /// The nodes that this fact is about accepted this put's proposal.
    Accepted(OpId),
    /// Another request committed a put's proposal.
    FinishedBy {
        put: OpId,
        by: OpId,
    },
    /// A Paxos phase needed `needed` votes, and waited for the node that this fact is about, which is in another data
    /// center.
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

/// How a fork ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ForkResult {
    Answer(Question, Answer),
    /// The action only supplied the value that was read, so the fork's result needs no mention.
    Obvious,
    /// This request had the same result in the fork, but took only this long.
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
    /// The wait ended with a time-out. Holds the nodes that hadn't answered, which is empty if the timer was for a retry.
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
