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
    /// The same for each of these, which had no room for a step each. The most telling is first.
    Actions(Vec<Rc<Action>>),
    /// The run ends differently only without all of these.
    OverlappingFaults(Vec<Rc<Action>>),
    /// The longest wait on the way to the reply.
    Waited { wait: Wait, length: SimDuration },
    /// The place coordinated a read that fetched full copies or repaired replicas before it replied.
    ExtraRounds { digests_differed: bool, repaired: Vec<NodeId> },
    /// The place gave this write a count that an earlier write had.
    ReusedCount(OpId),
    /// The place's clock had drifted to this offset when it stamped the write. `wait` is the longest wait meanwhile.
    Drifted { write: OpId, offset_us: i64, wait: Option<SimDuration> },
    /// The places kept a copy when they lost its range, and served it when the range came back.
    Leftover,
    /// This write's TTL had run out by the place's clock, in a run whose clocks differ.
    ExpiredByClock(OpId),
    /// This write's TTL had run out, but the store deletes expired values only later.
    ExpiredButKept(OpId),
    /// The place answered a read with `older`, which lost to a write that had expired.
    HiddenByExpired { older: OpId, expired: OpId },
    /// This write had expired on the places, and its grace period was over too, so it hid nothing.
    GraceOver { write: OpId, is_purged: bool },
    /// A refused put's context didn't cover this many siblings.
    Unmerged { put: OpId, siblings: usize, has_context: bool },
    /// A row shows only the `kept` cells of `write`. In the `lost` ones, `winner` has a later timestamp.
    CellsOutranked { write: OpId, winner: OpId, lost: Vec<Rc<str>>, kept: Vec<Rc<str>> },
    /// The places answered "not found", which didn't count, and the read ended short of R.
    Uncounted {
        needed: u8,
        /// Whether `basic_quorum` ended it while enough replicas were left.
        is_early: bool,
    },
    /// The place acknowledged a write at level ANY that no replica had confirmed.
    HintCounted,
    /// The place read the key before a delete, and found no value.
    NothingToDelete,
    /// The places could have answered a read that had no speculative retry left.
    NotAsked,
    /// A read had its answers, and timed out waiting for a blocking repair.
    Unrepaired { filled: u8, needed: u8 },
    /// A change of members raised the number of confirmations that a write needed to this.
    PendingReplica(u8),
    /// The place answered a read that missed nothing, and isn't the leader.
    FromFollower,
    /// The client of `write` had seen `other`, but the clock limit dropped that from its context.
    Truncated { write: OpId, other: OpId },
    /// The place answered a read with a write that this leader doesn't have.
    AheadOfLeader(NodeId),
    /// The place has writes that this leader lacks, so it follows nobody until it's rebuilt.
    Detached(NodeId),
    /// The place won an election without having this write.
    ElectedWithout(OpId),
    /// The client's last read before its own write didn't show this earlier write.
    ReadMissed { read: OpId, write: OpId },
    /// This read repaired the copy that the place held for `primary`.
    RepairedStandIn { read: OpId, primary: NodeId },
    /// This command had brought the places back, and `by` still suspected them.
    Unnoticed { by: NodeId, recovery: Rc<Command> },
    /// The places were gaining the key, but a read couldn't use them. The change waited for the `down` nodes.
    NotServing { has_copy: bool, down: Vec<NodeId> },
    #[strum(transparent)]
    Merging(super::MergingFact),
    /// The place was deciding a conditional put or a serial read.
    Decided(Deciding),
    /// A job of this kind found this many others waiting at the place.
    Queue { waiting: u32, kind: MessageKind, effect: QueueEffect },
}

/// What happened on the way to a condition's or a serial read's result.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(test, derive(strum::IntoStaticStr, strum::VariantNames))]
pub(crate) enum Deciding {
    /// The condition was true for this value.
    Held(Option<Value>),
    Failed {
        expected: Option<Value>,
        found: Option<Value>,
    },
    /// The same, and the request's earlier attempt had written the value.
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
    /// The transaction first committed this put's proposal.
    Finished(OpId),
    /// The transaction ended in this phase, without enough answers.
    Stopped {
        phase: Phase,
        needed: u8,
    },
    /// The places accepted this put's proposal.
    Accepted(OpId),
    /// Another request committed a put's proposal.
    FinishedBy {
        put: OpId,
        by: OpId,
    },
    /// A phase needed this many votes, and waited for the place in another data center.
    FarVote {
        needed: u8,
        one_way: SimDuration,
    },
}

/// What a queue did to a job.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum QueueEffect {
    Dropped,
    /// It was still in the queue when the answer was decided.
    Unserved,
    /// It was served, this long after it arrived.
    Took(SimDuration),
}

/// How a fork ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ForkResult {
    Answer(Question, Answer),
    /// The action only supplied the value that was read, so the rest goes without saying.
    Obvious,
    /// This request had the same result, after this time.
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
    /// These nodes stayed silent. Empty if the timer was for a retry.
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
