//! The kinds of fact that an explanation can state. `text::why` has their sentences.

use super::{Action, Cargo, Deciding, ForkResult, Obstacle, QueueEffect, Rule, Wait};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::MessageKind;
use crate::dynamo::note::HintFate;
use crate::dynamo::quorum::level::Shortfall;
use crate::sim::command::Command;
use crate::time::SimDuration;
use std::rc::Rc;

/// What happened, or didn't happen, in one step of an explanation. The step names the nodes or the client involved.
#[derive(Clone, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
#[cfg_attr(test, derive(strum::VariantNames))]
#[non_exhaustive]
pub enum Fact {
    Wrote(OpId),
    NeverWritten,
    Acknowledged {
        write: OpId,
        needed: u8,
    },
    /// The nodes in this step of the explanation stored the write in question.
    Stored {
        needed: u8,
    },
    /// The nodes in this step of the explanation answered a read. Those in `behind` lacked the data that the read returned.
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
    /// A message didn't arrive. It was between `peer` and the nodes or client in this step of the explanation.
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
    /// The nodes in this step of the explanation are the first N nodes clockwise from the key.
    Placement,
    /// The coordinator gave a write its clock.
    Clocked(OpId),
    /// The nodes in this step of the explanation answered a read as stand-ins, without having seen the write.
    EmptyStandIn,
    /// Nobody had sent the write to the nodes in this step of the explanation.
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
    /// Two versions only look concurrent: one writer had seen the other's write, but the clocks no longer show it.
    FalseConflict,
    OlderTimestamp {
        write: OpId,
        winner: OpId,
    },
    Overwritten {
        write: OpId,
        winner: OpId,
    },
    /// The nodes in this step of the explanation received the write, but didn't keep it.
    Ignored,
    /// The nodes in this step of the explanation purged a tombstone.
    Purged,
    /// The nodes in this step of the explanation answered a read with a value that had been deleted.
    Survived,
    Suspected(NodeId),
    /// A fault, an operator's action or an initial value.
    Commanded(Rc<Command>),
    /// This rule was switched off, as in "anti-entropy was off".
    Without(Rule),
    /// Several faults overlapped. An explanation falls back on this if no what-if replay confirms a single cause.
    OverlappingFaults,
    /// The nodes in this step of the explanation acknowledged a write, but some didn't keep it.
    Confirmed {
        needed: u8,
    },
    /// The nodes in this step of the explanation answered a read, but none of them had confirmed the write.
    NoOverlap {
        r: u8,
        w: u8,
        n: u8,
    },
    /// The nodes in this step of the explanation answered a read without the leader.
    FromFollower {
        leader: NodeId,
    },
    /// The leader answered a read.
    FromLeader {
        /// Whether the client had asked for a read from the leader.
        is_strong: bool,
    },
    /// A leader couldn't confirm that its term was still current, which a strongly consistent read requires.
    Unconfirmed,
    /// The leader had a newer write but didn't return it, because too few replicas had confirmed it.
    Withheld,
    /// A node was promoted to leader, but the old leader `old` kept taking writes.
    Unfenced {
        old: NodeId,
    },
    /// This write was refused, timed out or hadn't ended when a read missed it.
    Unacknowledged(OpId),
    /// This earlier read had returned the write that is now missing.
    ReadBefore(OpId),
    /// A node stored hints for a write at level ANY, but only after it had waited for the replicas.
    LateHints,
    /// A request with a sloppy quorum was refused, because too few nodes seemed up even with stand-ins.
    TooFewStandIns {
        op: OpId,
        needed: u8,
    },
    /// The write timed out, but the nodes in this step of the explanation stored it anyway.
    KeptAnyway,
    /// The single leader was down or paused.
    LeaderOut(Obstacle),
    Elected {
        old: NodeId,
    },
    /// A node became the leader without having this write.
    PromotedWithout(OpId),
    /// The leader had given up on semi-synchronous replication.
    StoppedWaiting,
    /// The nodes in this step of the explanation received a write that predates a tombstone's purge. `from` had kept it for
    /// them as a hint.
    OldHint {
        from: Endpoint,
        write: OpId,
    },
    /// Semi-synchronous replication timed out on this write, and the leader acknowledged it alone.
    WaitedInVain(OpId),
    /// The nodes in this step of the explanation had been wiped. They got their data back from `leader`, the cluster's
    /// single leader.
    Refilled {
        leader: NodeId,
    },
    /// The two nodes in this step of the explanation both accepted writes as leader.
    TwoLeaders,
    /// The nodes in this step of the explanation delay a write until an earlier write in the log arrives.
    Deferred,
    /// This read repaired the nodes in this step of the explanation.
    Repaired(OpId),
    /// The nodes in this step of the explanation dropped their copy after handing it over.
    PassedOn,
    /// The nodes in this step of the explanation weren't replicas yet when the write was made.
    NewReplica,
    /// This put removed items from the cart, and a merge of siblings later brought them back.
    Removed(OpId),
    /// This write replaced siblings.
    Merged(OpId),
    /// This write was coordinated twice.
    Retried(OpId),
    /// The client of `put` hadn't seen these items of `write`.
    Unseen {
        put: OpId,
        write: OpId,
        items: Vec<Rc<str>>,
    },
    /// The client chose this write's timestamp.
    OwnTimestamp(OpId),
    /// The TTL of `write` ran out for these `cells`, or for the whole value if the list is empty.
    TtlRanOut {
        write: OpId,
        cells: Vec<Rc<str>>,
    },
    /// A row has cells from several writes.
    CellsCombined,
    /// The scenario fixed the key's preference list, and the nodes in this step of the explanation come first in it.
    FixedList,
    /// Under a single leader, every node is a replica.
    FullCopies,
    /// A membership change didn't move the key. The nodes in this step of the explanation are still its replicas.
    Unmoved,
    /// A membership change is still moving the data. Until it ends, the nodes in this step of the explanation stay the
    /// replicas.
    ChangeUnderWay,
    /// A membership change is waiting for nodes that are down. This step of the explanation lists them.
    ChangeWaits,
    /// This request waited for a node in another data center.
    Distant {
        op: OpId,
        one_way: SimDuration,
    },
    /// A write didn't reach the data center of this explanation step's node. Only one copy had been sent there.
    Relayed {
        relay: Endpoint,
        /// The copy's travel time between the data centers, or `None` if it's lost or held.
        one_way: Option<SimDuration>,
    },
    /// The cluster has too few nodes for this N. The nodes in this step of the explanation are all of the key's replicas.
    FewerThanN(u8),
    /// The run ends differently without this action.
    Action(Rc<Action>, ForkResult),
    /// Leaving out any one of these actions makes the run end differently. The most important comes first. They share one
    /// step because the explanation has no room for more.
    Actions(Vec<Rc<Action>>),
    /// The run ends differently only if all of these actions are left out together.
    OverlappingActions(Vec<Rc<Action>>),
    /// The longest wait on the way to the reply.
    Waited {
        wait: Wait,
        length: SimDuration,
    },
    /// The node coordinated a read, and fetched full copies or repaired replicas before it replied.
    ExtraRounds {
        digests_differed: bool,
        repaired: Vec<NodeId>,
    },
    /// The node gave this write a vector clock counter that an earlier write already had.
    ReusedCount(OpId),
    /// The node gave `write` its timestamp while its clock had drifted to `offset_us`. `wait` is the longest wait during
    /// the drift.
    Drifted {
        write: OpId,
        offset_us: i64,
        wait: Option<SimDuration>,
    },
    /// The nodes kept their old copy after giving up the key's range, and served it when they got the range back.
    Leftover,
    /// This write's TTL had run out according to the node's clock. Used only in a run whose clocks differ.
    ExpiredByClock(OpId),
    /// This write's TTL had run out, but the store deletes expired values only later.
    ExpiredButKept(OpId),
    /// The node answered a read with the write `older`. That write lost to `expired`, a write whose time to live had run
    /// out.
    HiddenByExpired {
        older: OpId,
        expired: OpId,
    },
    /// `write` had expired on the nodes. Its grace period was over too, so it no longer hid older values.
    GraceOver {
        write: OpId,
        is_purged: bool,
    },
    /// `put` was refused because its context didn't cover some stored versions. `siblings` is their number. `has_context`
    /// is false if the put had no context at all.
    Unmerged {
        put: OpId,
        siblings: usize,
        has_context: bool,
    },
    /// A row shows only the `kept` cells of `write`. In the `lost` cells, the write `winner` has a later timestamp.
    CellsOutranked {
        write: OpId,
        winner: OpId,
        lost: Vec<Rc<str>>,
        kept: Vec<Rc<str>>,
    },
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
    Unrepaired {
        filled: u8,
        needed: u8,
    },
    /// A change of members raised the number of confirmations that a write needed. Holds the new number.
    PendingReplica(u8),
    /// The node answered a read although it isn't the leader. The read missed no write.
    FromCurrentFollower,
    /// The client of `write` had seen the write `other`, but clock truncation dropped `other` from the client's context.
    Truncated {
        write: OpId,
        other: OpId,
    },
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
    ReadMissed {
        read: OpId,
        write: OpId,
    },
    /// This read repaired the copy that the node held as a stand-in for `primary`.
    RepairedStandIn {
        read: OpId,
        primary: NodeId,
    },
    /// The command `recovery` had brought the nodes back, but the node `by` still suspected them.
    Unnoticed {
        by: NodeId,
        recovery: Rc<Command>,
    },
    /// The nodes were becoming replicas of the key, but a read couldn't use them yet. The membership change was waiting for
    /// the `down` nodes.
    NotServing {
        has_copy: bool,
        down: Vec<NodeId>,
    },
    #[strum(transparent)]
    Merging(super::MergingFact),
    /// The node was deciding a conditional put or a serial read.
    Decided(Deciding),
    /// A job of this kind arrived at the node's queue, which already held `waiting` other jobs.
    Queue {
        waiting: u32,
        kind: MessageKind,
        effect: QueueEffect,
    },
}

impl Fact {
    /// Returns the fact's `kind` in `why --json`.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn kind(&self) -> &'static str {
        match self {
            Self::Unreached { obstacle, .. } => obstacle.into(),
            // The report doesn't tell these apart from their plainer forms.
            Self::OverlappingActions(_) => "overlapping-faults",
            Self::FromCurrentFollower => "from-follower",
            fact => fact.into(),
        }
    }

    /// Returns true if the fact is about one write's copy or hint.
    pub(super) const fn follows_write(&self) -> bool {
        matches!(
            self,
            Self::Unreached { cargo: Cargo::Copy | Cargo::Tombstone | Cargo::Hint, .. }
                | Self::NotSent
                | Self::Hinted { .. }
                | Self::HintDropped { .. }
                | Self::HintWaits { .. }
                | Self::Ignored
                | Self::Deferred
                | Self::PassedOn
                | Self::EmptyStandIn
                | Self::NewReplica
                | Self::KeptAnyway
                | Self::LateHints
        )
    }

    /// Returns the command that the fact is about.
    pub(super) fn command(&self) -> Option<&Command> {
        match self {
            Self::Commanded(command) => Some(command),
            Self::Action(action, _) => Some(&action.scripted()?.command),
            _ => None,
        }
    }

    /// Returns true if the fact describes a whole request, not one moment. The explanation then shows the time when the
    /// request began.
    pub(crate) const fn is_lasting(&self) -> bool {
        matches!(self, Self::Acknowledged { .. } | Self::Unacknowledged(_))
    }

    /// Returns true if the fact is a network partition or a cut link, such as one between the coordinators of conflicting
    /// writes.
    pub(crate) fn is_separation(&self) -> bool {
        matches!(self, Self::Commanded(it) if matches!(**it, Command::Partition(_) | Command::Cut(..)))
    }

    pub(crate) fn is_wait(&self) -> bool {
        match self {
            Self::Waited { .. } | Self::ExtraRounds { .. } => true,
            Self::Queue { effect, .. } => {
                matches!(effect, super::QueueEffect::Took(_))
            }
            Self::Decided(step) => step.is_delay(),
            _ => false,
        }
    }

    /// Returns true if the fact's sentence names this request.
    pub(super) fn names_request(&self, request: OpId) -> bool {
        match *self {
            Self::Wrote(op)
            | Self::Acknowledged { write: op, .. }
            | Self::Unacknowledged(op)
            | Self::ReadBefore(op)
            | Self::PromotedWithout(op)
            | Self::OldHint { write: op, .. }
            | Self::WaitedInVain(op)
            | Self::Repaired(op)
            | Self::Removed(op)
            | Self::Merged(op)
            | Self::Retried(op)
            | Self::ExpiredByClock(op)
            | Self::ElectedWithout(op)
            | Self::Remembered(op)
            | Self::GraceOver { write: op, .. }
            | Self::Drifted { write: op, .. }
            | Self::RepairedStandIn { read: op, .. }
            | Self::Decided(super::Deciding::FinishedBy { by: op, .. })
            | Self::TtlRanOut { write: op, .. } => op == request,
            Self::Merging(ref fact) => fact.request() == Some(request),
            Self::Concurrent { write, other }
            | Self::Truncated { write, other }
            | Self::CellsOutranked { write, winner: other, .. }
            | Self::HiddenByExpired { older: write, expired: other }
            | Self::ReadMissed { write, read: other }
            | Self::OlderTimestamp { write, winner: other }
            | Self::Overwritten { write, winner: other }
            | Self::Unseen { write, put: other, .. } => request == write || request == other,
            _ => false,
        }
    }

    /// Returns true if both facts would be worded the same. Facts about a down or paused node can match even if their peers
    /// differ, because no peer can reach that node.
    pub(super) fn says_same_as(&self, other: &Self) -> bool {
        let outage = |fact: &Self| match *fact {
            Self::Unreached {
                cargo,
                obstacle: obstacle @ (Obstacle::Down | Obstacle::Paused),
                ..
            } => Some((if cargo == Cargo::Answer { Cargo::Request } else { cargo }, obstacle)),
            _ => None,
        };
        self == other || outage(self).is_some_and(|own| outage(other) == Some(own))
    }
}
