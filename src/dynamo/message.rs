//! The messages that nodes and clients exchange.

mod comparison;
mod gossip;
mod kind;
mod outcome;
mod request;

pub use comparison::ExchangeStep;
pub use gossip::{EndpointState, GossipMessage, Heartbeat, RingDigest};
pub use kind::MessageKind;
pub(crate) use kind::MessageRole;
pub use outcome::RequestOutcome;
pub use request::ClientRequest;

use super::clock::VectorClock;
use super::ids::{Endpoint, Key, KeyId, NodeId, OpId};
use super::membership::RingVersion;
use super::paxos::{Ballot, PaxosMessage};
use super::quorum::plan::Replica;
use super::store::HintLife;
use super::term::Term;
use super::value::Value;
use super::version::Record;
use crate::time::SimDuration;
use std::rc::Rc;

/// The names of the cells that a read asks for.
pub type CellNames = Rc<Vec<Rc<str>>>;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RequestBody {
    Get {
        /// If set, only these nodes are asked.
        contact: Option<Vec<NodeId>>,
        /// If set, only these cells are read.
        cells: Option<CellNames>,
    },
    /// Writes a value that supersedes the versions in the context. A delete writes a tombstone.
    Put {
        value: Value,
        /// The clock from the client's earlier read.
        context: VectorClock,
        /// An optional client-supplied timestamp, in microseconds.
        timestamp_us: Option<i64>,
        /// The time to live, counted from the coordinator's wall clock.
        ttl: Option<SimDuration>,
        reads_first: ReadsFirst,
    },
}

/// Whether a write may need to read a context first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadsFirst {
    /// No read is needed: the request is a put, a delete with a context, or a deliberately blind delete.
    No,
    /// The request is a delete without a context. The coordinator reads a context first if the policy requires it.
    Yes,
    /// The delete has already read its context.
    Done,
}

/// The current phase of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The request itself, with no preceding read.
    Request,
    /// The first phase of a delete, which reads the key to get a context.
    ReadsFirst,
    /// A delete writes its tombstone after reading the context.
    Writes,
    /// A finished delete checks whether all replicas have its tombstone.
    ReadsBack,
}

impl Part {
    pub const fn is_read_of_delete(self) -> bool {
        matches!(self, Self::ReadsFirst | Self::ReadsBack)
    }
}

/// The result that a coordinator reports for a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The quorum was reached.
    Ok,
    /// Refused before anything was sent.
    Unavailable,
    /// Too few replicas answered. Partial writes aren't rolled back.
    Unknown,
    /// Refused: this node is not the leader.
    NotLeader,
    /// A put's condition didn't hold. The reply has the current value.
    Refused,
}

impl Outcome {
    /// Returns true if the request was carried out: it succeeded, or its condition was checked and didn't hold.
    pub(crate) const fn is_answer(self) -> bool {
        matches!(self, Self::Ok | Self::Refused)
    }
}

/// A coordinator's answer to its client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientReply {
    pub op: OpId,
    pub key: Key,
    pub outcome: Outcome,
    /// The reconciled copies for a get, or the coordinator's updated copy for a put.
    pub record: Option<Rc<Record>>,
    /// With [`Outcome::NotLeader`], the leader as far as the sender knows.
    pub leader: Option<NodeId>,
    /// The number of the client's attempt that this reply answers.
    pub attempt: u8,
}

/// Why a copy is sent to a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Purpose {
    /// A client's write.
    Write,
    /// A read repair of a stale replica.
    Repair,
    /// A stand-in hands a copy back to its primary.
    Handoff,
    /// A coordinator replays a hint.
    Replay(HintLife),
    /// A departing node transfers a hint to a remaining member.
    Entrust(HintLife),
    /// A key's old owner streams it to the new owner.
    Transfer,
    /// A key's new leader brings a replica up to date.
    CatchUp,
    /// Paxos has decided on this update.
    Commit(Ballot),
}

#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Message {
    /// A request, sent by a client or forwarded by a node.
    Request(Rc<ClientRequest>),
    /// The coordinator's answer to a request. A node that forwarded the request receives this message only if the request
    /// was refused.
    Reply(Rc<ClientReply>),
    /// Asks a replica to store a copy.
    ReplicaPut {
        /// `None` if no client request caused the message.
        op: Option<OpId>,
        key: Key,
        replica: Replica,
        record: Rc<Record>,
        purpose: Purpose,
        /// The sender's view of the ring.
        version: RingVersion,
        /// The term in which the sender became leader, in a single-leader cluster.
        leader_term: u32,
        /// The key and id of the previous write in a single leader's log, which the follower must apply first.
        after: Option<(KeyId, OpId)>,
    },
    /// Acknowledges a `ReplicaPut`.
    ReplicaPutDone {
        /// `None` if no client request caused the message.
        op: Option<OpId>,
        key: Key,
        replica: Replica,
        purpose: Purpose,
        /// An echo of the copy that the replica received. Set for a hint, a transfer or a catch-up, because the original
        /// sender may hold a newer copy by now.
        home: Option<Rc<Record>>,
        /// The latest term that the replica has promised. A leader with an older term can't count this acknowledgement.
        term: Term,
        /// Which of the client's attempts this copy includes. It's 0 unless the key's leader distinguishes between
        /// attempts.
        attempt: u8,
    },
    /// Starts a term. Asks the replica for its copy and a promise to reject older terms.
    TakeOver {
        key: Key,
        term: Term,
        version: RingVersion,
    },
    /// Accepts a `TakeOver`.
    Promise {
        key: Key,
        term: Term,
        record: Option<Rc<Record>>,
    },
    /// Refuses a leader's message, because the replica has promised a later term.
    Deposed {
        op: Option<OpId>,
        key: Key,
        /// The later term that the replica has promised.
        term: Term,
    },
    /// Asks whether the leader's term is still current, before the leader answers a read.
    Confirm {
        op: OpId,
        key: Key,
        term: Term,
        version: RingVersion,
    },
    /// Confirms that the term is still current.
    Confirmed {
        op: OpId,
        key: Key,
        term: Term,
    },
    /// Asks a replica to remove a key, because every primary holds only this tombstone.
    Reap {
        /// The read that found the tombstone on every primary.
        op: OpId,
        key: Key,
        replica: Replica,
        record: Rc<Record>,
    },
    /// Asks a replica for its copy.
    ReplicaGet {
        op: OpId,
        key: Key,
        replica: Replica,
        /// If set, only these cells are read.
        cells: Option<CellNames>,
        /// Whether to reply with a digest instead of the copy.
        digest: bool,
        /// The request's current phase. The replica's answer counts only toward this phase.
        part: Part,
        /// The N that the sender uses for this read.
        n: u8,
        version: RingVersion,
        /// The sender's wall clock in microseconds, which decides what has expired.
        clock_us: i64,
    },
    ReplicaGetDone {
        op: OpId,
        key: Key,
        replica: Replica,
        /// `None` if the replica has no copy.
        record: Option<Rc<Record>>,
        part: Part,
    },
    /// Acknowledges a forwarded request.
    ForwardAck {
        op: OpId,
        key: Key,
    },
    ReplicaDigest {
        op: OpId,
        key: Key,
        replica: Replica,
        /// The hash of the copy, or `None` if the replica has no copy.
        digest: Option<u64>,
    },
    /// Names the single leader and carries the sender's data. Sent by the leader or one of its followers.
    LeaderAnnounce {
        leader: NodeId,
        /// The term of the latest promotion.
        term: u32,
        /// The term in which the leader's current tenure began.
        leader_term: u32,
        /// The sequence number of the `FollowRequest` being answered, if any.
        asked: Option<u32>,
        copies: Vec<(Key, Rc<Record>)>,
        /// The first copy of each key that the receiver missed. A copy lists only its most recent writes, so the receiver
        /// looks for its own writes in this older one. A key is left out if its current copy still lists all writes.
        first_missed: Vec<(Key, Rc<Record>)>,
    },
    LeaderAnnounceAck {
        term: u32,
        /// Whether the sender is now a follower. If not, it keeps its data until an operator tells it to follow.
        follows: bool,
        /// The sender's count of follow requests, used to detect stale acknowledgements.
        asked: u32,
    },
    /// Asks for the receiver's data so that the sender can follow it.
    FollowRequest {
        number: u32,
    },
    /// One step of an anti-entropy exchange.
    Compare {
        /// The initiator's sequence number for the exchange.
        exchange: u32,
        step: ExchangeStep,
    },
    Gossip(Rc<GossipMessage>),
    /// A write on its way into another data center, or passed on inside it.
    Relay(Rc<RelayedWrite>),
    Paxos(Rc<PaxosMessage>),
}

/// A write for the replicas in a remote data center (Cassandra's `FORWARD_TO` and `RESPOND_TO`).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RelayedWrite {
    /// The receiver's own [`Message::ReplicaPut`].
    pub(crate) put: Message,
    /// The write's coordinator, to which every replica sends its answer.
    pub(crate) coordinator: NodeId,
    /// The replicas that the receiver passes the write on to.
    pub(crate) others: Vec<NodeId>,
}

impl Message {
    /// Returns the write inside a relay, or else the message itself.
    pub(crate) fn without_relay(&self) -> &Self {
        if let Self::Relay(relayed) = self { &relayed.put } else { self }
    }

    pub fn kind(&self) -> MessageKind {
        match self {
            Self::Gossip(news) => news.kind(),
            Self::Paxos(message) => message.kind(),
            Self::ReplicaPut { purpose: Purpose::Commit(_), .. } => MessageKind::Commit,
            Self::ReplicaPutDone { purpose: Purpose::Commit(_), .. } => MessageKind::CommitAck,
            Self::Relay(relayed) => relayed.put.kind(),
            Self::Request(_) => MessageKind::Request,
            Self::Reply(_) => MessageKind::Reply,
            Self::Reap { .. } => MessageKind::Reap,
            Self::ForwardAck { .. } => MessageKind::ForwardAck,
            Self::LeaderAnnounce { .. } => MessageKind::LeaderAnnounce,
            Self::LeaderAnnounceAck { .. } => MessageKind::LeaderAnnounceAck,
            Self::FollowRequest { .. } => MessageKind::FollowRequest,
            Self::Compare { step, .. } => step.kind(),
            Self::ReplicaGet { digest: false, .. } => MessageKind::Get,
            Self::ReplicaGet { digest: true, .. } => MessageKind::Digest,
            Self::ReplicaDigest { .. } => MessageKind::DigestReply,
            Self::ReplicaGetDone { .. } => MessageKind::GetReply,
            Self::ReplicaPut { purpose: Purpose::Write, .. } => MessageKind::Put,
            Self::ReplicaPut { purpose: Purpose::Repair, .. } => MessageKind::Repair,
            Self::ReplicaPut { purpose: Purpose::Handoff | Purpose::Replay(_), .. } => {
                MessageKind::Handoff
            }
            Self::ReplicaPut { purpose: Purpose::Transfer | Purpose::Entrust(_), .. } => {
                MessageKind::Transfer
            }
            Self::ReplicaPut { purpose: Purpose::CatchUp, .. } => MessageKind::CatchUp,
            Self::ReplicaPutDone { purpose: Purpose::CatchUp, .. } => MessageKind::CatchUpAck,
            Self::TakeOver { .. } => MessageKind::TakeOver,
            Self::Promise { .. } => MessageKind::Promise,
            Self::Deposed { .. } => MessageKind::Deposed,
            Self::Confirm { .. } => MessageKind::Confirm,
            Self::Confirmed { .. } => MessageKind::Confirmed,
            Self::ReplicaPutDone { purpose: Purpose::Transfer | Purpose::Entrust(_), .. } => {
                MessageKind::TransferAck
            }
            Self::ReplicaPutDone { purpose: Purpose::Write, .. } => MessageKind::PutAck,
            Self::ReplicaPutDone { purpose: Purpose::Repair, .. } => MessageKind::RepairAck,
            Self::ReplicaPutDone { purpose: Purpose::Handoff | Purpose::Replay(_), .. } => {
                MessageKind::HandoffAck
            }
        }
    }

    pub fn op(&self) -> Option<OpId> {
        match self {
            Self::Request(request) => Some(request.op),
            Self::Reply(reply) => Some(reply.op),
            Self::ReplicaPut { op, .. }
            | Self::ReplicaPutDone { op, .. }
            | Self::Deposed { op, .. } => *op,
            Self::ReplicaGet { op, .. }
            | Self::ReplicaGetDone { op, .. }
            | Self::ForwardAck { op, .. }
            | Self::ReplicaDigest { op, .. }
            | Self::Confirm { op, .. }
            | Self::Confirmed { op, .. }
            | Self::Reap { op, .. } => Some(*op),
            Self::Compare { .. }
            | Self::TakeOver { .. }
            | Self::Promise { .. }
            | Self::LeaderAnnounce { .. }
            | Self::LeaderAnnounceAck { .. }
            | Self::FollowRequest { .. } => None,
            Self::Gossip(news) => news.op(),
            Self::Paxos(message) => Some(message.op),
            Self::Relay(relayed) => relayed.put.op(),
        }
    }

    pub fn key(&self) -> Option<Key> {
        match self {
            Self::Request(request) => Some(request.key),
            Self::Reply(reply) => Some(reply.key),
            Self::ReplicaPut { key, .. }
            | Self::ReplicaPutDone { key, .. }
            | Self::ReplicaGet { key, .. }
            | Self::ReplicaGetDone { key, .. }
            | Self::ForwardAck { key, .. }
            | Self::ReplicaDigest { key, .. }
            | Self::TakeOver { key, .. }
            | Self::Promise { key, .. }
            | Self::Deposed { key, .. }
            | Self::Confirm { key, .. }
            | Self::Confirmed { key, .. }
            | Self::Reap { key, .. } => Some(*key),
            Self::Compare { step, .. } => step.key(),
            Self::LeaderAnnounce { .. }
            | Self::LeaderAnnounceAck { .. }
            | Self::FollowRequest { .. } => None,
            Self::Gossip(news) => news.key(),
            Self::Paxos(message) => Some(message.key),
            Self::Relay(relayed) => relayed.put.key(),
        }
    }

    pub fn record(&self) -> Option<&Rc<Record>> {
        match self {
            Self::Reply(reply) => reply.record.as_ref(),
            Self::ReplicaPut { record, .. } | Self::Reap { record, .. } => Some(record),
            Self::ReplicaGetDone { record, .. } | Self::Promise { record, .. } => record.as_ref(),
            Self::Compare { step, .. } => step.record(),
            Self::Paxos(message) => message.record(),
            Self::Relay(relayed) => relayed.put.record(),
            Self::Request(_)
            | Self::ReplicaPutDone { .. }
            | Self::ReplicaGet { .. }
            | Self::ForwardAck { .. }
            | Self::LeaderAnnounce { .. }
            | Self::LeaderAnnounceAck { .. }
            | Self::FollowRequest { .. }
            | Self::TakeOver { .. }
            | Self::Deposed { .. }
            | Self::Confirm { .. }
            | Self::Confirmed { .. }
            | Self::ReplicaDigest { .. }
            | Self::Gossip(_) => None,
        }
    }
}

/// A message with its sender and receiver.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Envelope {
    pub from: Endpoint,
    pub to: Endpoint,
    pub message: Message,
}
