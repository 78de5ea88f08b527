//! Events that a node reports to the trace. Notes don't affect the protocol. The log, the landmarks and the
//! inspectors are built from them.

mod decision;
mod reason;

pub use decision::Decision;
pub(crate) use decision::{DecisionStep, Restart};
pub(crate) use reason::{Goal, Reason, RollCall};

use super::crdt::Applied;
use super::ids::{KeyId, NodeId, OpId};
use super::membership::RingVersion;
use super::message::{ClientRequest, Outcome, Part};
use super::quorum::level::Shortfall;
use super::quorum::plan::Replica;
use super::term::Term;
use super::version::Record;
use std::fmt;
use std::rc::Rc;

/// What happened to a hint.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HintFate {
    Kept,
    /// Not stored, because the target has been down for longer than the hint window.
    Refused,
    Expired,
    Delivered,
    /// Redirected to the current replicas, because the target is no longer one.
    Readdressed,
    /// The hint was transferred to another node, because its holder left the cluster.
    Entrusted,
    /// Discarded by the target, because it expired in flight.
    TooLate,
}

impl fmt::Display for HintFate {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::Kept => "kept",
            Self::Refused => "refused",
            Self::Expired => "expired",
            Self::Delivered => "delivered",
            Self::Readdressed => "readdressed",
            Self::Entrusted => "entrusted",
            Self::TooLate => "too late",
        })
    }
}

/// An event reported by a node. In all variants, `filled` is the number of answers that count toward the
/// quorum so far, and `needed` is the size of the quorum.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Note {
    /// The node started coordinating a request.
    Coordinates {
        request: Rc<ClientRequest>,
        part: Part,
        /// The contacted replicas.
        plan: Rc<[Replica]>,
        /// The key's first N nodes in this node's view, in order.
        primaries: Rc<[NodeId]>,
        needed: u8,
        /// The record to store, if the request is a write.
        writes: Option<Rc<Record>>,
    },
    /// The node forwarded a request that it can't coordinate.
    Forwards {
        op: OpId,
        to: NodeId,
    },
    /// A write goes to a remote data center as one message, which a replica there passes on. Both the coordinator and
    /// that relay report this note.
    Relays {
        op: OpId,
        /// The replica that passes the write on.
        relay: NodeId,
        /// The other replicas in the relay's data center.
        others: Rc<[NodeId]>,
    },
    /// A forwarded request wasn't acknowledged in time.
    Unheard {
        op: OpId,
        peer: NodeId,
    },
    /// The coordinator contacted another node after a replica timed out.
    AsksStandIn {
        op: OpId,
        replica: Replica,
    },
    /// The request continues with a newer ring. A read starts over.
    GoesOn {
        op: OpId,
        /// The newly contacted replicas.
        asked: Rc<[Replica]>,
        /// The key's first N nodes on the newer ring.
        primaries: Rc<[NodeId]>,
        /// The replicas that were contacted under the old ring and still count toward the quorum.
        kept: Rc<[Replica]>,
        filled: u8,
        needed: u8,
    },
    /// A replica answered.
    Answered {
        op: OpId,
        part: Part,
        replica: Replica,
        /// The replica's copy, for a read.
        record: Option<Rc<Record>>,
        /// Whether this answer counts toward the quorum.
        counts: bool,
        filled: u8,
    },
    HeardDigest {
        op: OpId,
        replica: Replica,
        /// Whether the replica has a copy.
        found: bool,
        /// Whether this answer counts toward the quorum.
        counts: bool,
        filled: u8,
    },
    /// A digest didn't match, so the coordinator requests full copies.
    DigestsDiffer {
        op: OpId,
    },
    /// A replica refused because it has a newer ring.
    Refused {
        op: OpId,
        replica: Replica,
    },
    /// A replica timed out.
    Silent {
        op: OpId,
        replica: Replica,
    },
    /// The request ended before these replicas answered.
    WaitsNoMore {
        op: OpId,
        replicas: Rc<[Replica]>,
    },
    QuorumMet {
        op: OpId,
        filled: u8,
    },
    QuorumFailed {
        op: OpId,
        outcome: Outcome,
        filled: u8,
        needed: u8,
        shortfall: Shortfall,
    },
    /// The request timed out before a majority promised this node a term.
    NoTerm {
        op: OpId,
    },
    /// The node's copy changed.
    Stored {
        op: Option<OpId>,
        key: KeyId,
        replica: Replica,
        before: Option<Rc<Record>>,
        record: Rc<Record>,
    },
    /// A read found stale copies and is repairing them.
    Repairs {
        op: OpId,
        /// The stale replicas.
        replicas: Vec<Replica>,
        /// For a blocking repair, how many replicas are already up to date. From now on, only up-to-date replicas count
        /// toward the quorum.
        current: Option<u8>,
        /// Whether these are additional replicas, contacted because a repair is overdue.
        is_extra: bool,
    },
    /// A replica acknowledged a blocking repair.
    Mended {
        op: OpId,
        replica: Replica,
        filled: u8,
    },
    /// A delete read its context. If it found no live value, there's nothing to delete.
    HasRead {
        op: OpId,
        /// The result of merging the copies that the delete read.
        record: Option<Rc<Record>>,
    },
    /// A delete has finished reading its own tombstone back from the replicas.
    HasReadBack {
        op: OpId,
        /// Whether every primary holds only the tombstone.
        is_everywhere: bool,
    },
    /// Every primary holds only a tombstone and was told to remove it.
    Reaps {
        /// The read that found the tombstone.
        op: OpId,
        key: KeyId,
    },
    /// The node removed a tombstone.
    Reaped {
        key: KeyId,
        replica: Replica,
    },
    /// A value expired by this node's wall clock and became a tombstone.
    Expired {
        key: KeyId,
        /// The updated copy.
        record: Rc<Record>,
        /// The writes whose values expired.
        writes: Rc<[OpId]>,
    },
    /// Compaction purged tombstones whose grace period had passed.
    Purged {
        key: KeyId,
    },
    /// A stand-in dropped its copy after handing it off.
    HintDelivered {
        key: KeyId,
        replica: Replica,
    },
    /// A coordinator's hint changed state.
    Hint {
        /// The write that the hint is for, if that write is still in flight.
        op: Option<OpId>,
        key: KeyId,
        /// The replica that missed the write.
        target: NodeId,
        fate: HintFate,
    },
    /// The node was promoted to leader.
    Leads {
        term: u32,
    },
    /// The node stepped down in favor of `leader`.
    StepsDown {
        leader: NodeId,
    },
    /// The node was told to follow `leader` and discarded the writes that the leader lacks.
    DiscardsLog {
        leader: NodeId,
        dropped: u32,
    },
    /// The node holds writes that the leader lacks. It keeps them and stops replicating.
    Detaches {
        leader: NodeId,
        writes: u32,
    },
    /// The leader of a single-leader cluster turned semi-synchronous replication on or off.
    SemiSync {
        is_on: bool,
    },
    /// The quorum of an in-flight write changed, because semi-synchronous replication timed out or an operator set W.
    SettlesFor {
        op: OpId,
        needed: u8,
    },
    /// The node follows `leader` and has replaced its copies with the leader's.
    Follows {
        leader: NodeId,
        /// The number of the node's own copies that differed from the leader's.
        dropped: u32,
    },
    /// The node started a term and asked the replicas for their promises and copies.
    TakesOver {
        key: KeyId,
        term: Term,
    },
    /// The node now leads the key. A majority of the replicas has promised the term and stored the new leader's copy.
    LeadsKey {
        key: KeyId,
        term: Term,
    },
    /// The node no longer leads the key.
    Deposed {
        key: KeyId,
        /// The later term, which ended this node's leadership.
        term: Term,
    },
    /// The leader received a copy that it didn't know about, so it needs a new term.
    BeginsAnew {
        key: KeyId,
    },
    /// The leader answered a read with the last acknowledged copy instead of its newest one.
    Withholds {
        op: OpId,
        key: KeyId,
    },
    /// A write that had timed out was acknowledged after all and is now visible.
    Shows {
        op: OpId,
        key: KeyId,
    },
    /// A follower received a write out of order, and won't apply it until the earlier write arrives.
    Defers {
        /// The request that made the write. `None` if the leader resent the write from its log.
        op: Option<OpId>,
        key: KeyId,
        /// The key of the earlier write that the follower is waiting for.
        missing: KeyId,
    },
    /// The node ignored a copy from a node that it doesn't follow.
    Ignores {
        key: KeyId,
        from: NodeId,
    },
    /// The node started an anti-entropy exchange with this peer.
    Compares(NodeId),
    /// The two Merkle trees differ at this tree node.
    HashesDiffer {
        peer: NodeId,
        /// The tree node's depth in the Merkle tree, with 0 for the root.
        level: u8,
        /// The tree node's zero-based index within its level of the Merkle tree.
        index: u32,
    },
    /// The tree comparison finished.
    KeysDiffer {
        peer: NodeId,
        /// The keys whose copies differ. Empty if the replicas agree.
        keys: Rc<[KeyId]>,
    },
    /// During anti-entropy, the node also sends keys whose copies agree, because they share a Merkle tree leaf with a key
    /// whose copies differ.
    StreamsLeaves {
        peer: NodeId,
        /// The number of keys that are sent even though their copies agree.
        keys: u32,
    },
    /// All differing keys have been repaired.
    ExchangeDone {
        peer: NodeId,
        keys: u32,
    },
    /// The exchange was abandoned. The next one starts from scratch.
    ExchangeGivenUp(NodeId),
    /// A key reached its new owner.
    Moved {
        key: KeyId,
        to: NodeId,
    },
    /// The node finished its part in the current stage of a membership change.
    MovesDone(RingVersion),
    /// The node deleted a copy after transferring it.
    Forgot {
        key: KeyId,
        replica: Replica,
    },
    /// The node handed a key over, and keeps its copy until a cleanup.
    KeepsLeftover {
        key: KeyId,
    },
    /// The node owns a key's range again, so it serves the copy that it had kept after handing the range over.
    ServesLeftover {
        key: KeyId,
    },
    /// This joining node was silent for too long, so its join is canceled.
    DropsJoiner(NodeId),
    /// The membership change is blocked because these nodes are down.
    ChangeWaits(Rc<[NodeId]>),
    /// The ring version advanced, because this node was the last to finish the current stage of a membership change.
    RingChanged {
        version: RingVersion,
        /// Whether the membership change is now complete.
        is_settled: bool,
    },
    /// The node learned of a newer ring.
    LearnsRing {
        version: RingVersion,
        /// Whether the newly learned ring has no membership change in progress.
        is_settled: bool,
    },
    Suspects(NodeId),
    /// The node forgets its suspicion of a peer.
    Trusts {
        peer: NodeId,
        /// Whether the suspicion had already run out, so that the node was trying the peer again.
        had_lapsed: bool,
    },
    /// The coordinator applied an add, a remove or an increment to its copy.
    Applied(Rc<Applied>),
    /// The coordinator refused a remove without a context, because its copy lacks the item.
    NoItem {
        op: OpId,
    },
    /// A step of a conditional put or a serial read.
    Decides(OpId, Rc<Decision>),
}
