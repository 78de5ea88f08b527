//! The panels beside the stage: clients, quorum settings, and the request, key, node and message inspectors.

mod messages;
mod versions;

pub use crate::check::risks::Outages;

use super::{
    Activity, LeaderRole, MemberStatus, NodeColor, NodeState, RequestKind, RequestOutcome,
};
use crate::dynamo::crdt::DataType;
use crate::dynamo::message::Part;
use crate::dynamo::policy::QuorumCount;
use crate::dynamo::quorum::level::Level;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

pub use messages::*;
pub use versions::*;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientPanel {
    pub id: u16,
    pub name: Rc<str>,
    pub activity: Activity,
    /// The key entered for this client. The context and siblings refer to it.
    pub key: Rc<str>,
    /// The context from the last reply, which the next put sends. Empty in a cluster with leaders.
    pub context: Vec<ClockEntry>,
    /// The siblings in the last reply.
    pub siblings: Vec<Sibling>,
    /// Whether the client's last reply came from a get and contained siblings.
    pub(crate) can_merge: bool,
    /// Whether the client has had a reply, even an empty one.
    pub has_read: bool,
    pub replaces: Replaces,
    /// The explanation of the client's last read of the key, if that read was stale.
    pub stale: Option<Rc<StaleReadPanel>>,
    /// Clock skew in microseconds.
    pub offset_us: i64,
    /// Whether timestamps decide which write wins.
    pub clock_decides: bool,
    /// Whether the client coordinates all its requests itself, so that it has no node to choose.
    pub(crate) asks_directly: bool,
    /// The client's choice to put only if the key is unchanged. `None` if the system has no conditional puts.
    pub(crate) condition: Option<super::conditions::ConditionPanel>,
    pub(crate) form: KeyForm,
}

/// What a client's controls need to know about the type of its key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct KeyForm {
    /// The data types that the simulated system supports.
    pub offered: Vec<DataType>,
    /// Set once an update has made the key a set or a counter.
    pub written: Option<DataType>,
    /// A set's items in the client's last reply.
    pub items: Vec<Rc<str>>,
    /// A counter's total in the client's last reply.
    pub total: Option<i64>,
}

/// The explanation of a stale read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StaleReadPanel {
    /// The operation ID of the missed write.
    pub missed: u32,
    /// The write's author and value.
    pub what: Rc<str>,
    /// Time from the write's acknowledgment to the start of the read.
    pub before: SimDuration,
    /// The ID, name and color of each replica whose response was used.
    pub answered: Vec<(u16, Rc<str>, NodeColor)>,
}

/// The versions that a client's next put would overwrite.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Replaces {
    /// The put replaces nothing, because it has no context.
    Nothing,
    /// The put replaces nothing, because the client's last reply was empty.
    NothingThere,
    /// The put replaces these values, which the client got in its last reply.
    Seen(Vec<Rc<str>>),
    /// The put replaces these values only if the coordinator holds no other version.
    SeenIfNothingElse(Vec<Rc<str>>),
    /// The put replaces anything with an older timestamp.
    Older,
    /// The put replaces whatever the coordinator holds.
    Anything,
    /// The put replaces every version with a lower clock, whether the client has seen it or not.
    LowerClocks,
}

/// N, R and W, and the guarantees they give.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QuorumPanel {
    /// Replicas per key.
    pub n: u8,
    /// Replies a get waits for.
    pub r: u8,
    /// Acknowledgments a put waits for.
    pub w: u8,
    /// Minimum number of replicas that hold an acknowledged put.
    pub stored: u8,
    /// The largest N that the user can choose, which is the number of nodes.
    pub n_most: u8,
    /// The largest value that the user can choose for R or W.
    pub answers_most: u8,
    /// Whether N must equal the number of nodes, as it does with a single leader.
    pub is_n_fixed: bool,
    /// The N of each data center, if the cluster has any. They can't change.
    pub n_by_center: Vec<u8>,
    /// Advanced settings, such as consistency levels and primary counts.
    pub counts: Vec<CountRow>,
    /// Whether stand-ins count.
    pub sloppy: bool,
    pub verdict: QuorumVerdict,
    /// How many racks or data centers may fail: first for writes, then for reads.
    pub outages: [Outages; 2],
}

impl QuorumPanel {
    /// Returns the consistency level names for W and R, or `None` for a plain number.
    pub fn words(&self) -> (Option<&'static str>, Option<&'static str>) {
        let word = |count: QuorumCount| {
            let row = self.counts.iter().find(|row| row.count == count);
            row.and_then(|row| row.level?.word())
        };
        (word(QuorumCount::W), word(QuorumCount::R))
    }
}

/// A quorum setting other than N.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CountRow {
    pub count: QuorumCount,
    /// The level chosen for this quorum setting, or `None` if it's unset.
    pub level: Option<Level>,
    pub choices: Vec<Option<Level>>,
}

impl CountRow {
    /// Returns true for any setting other than a plain numeric R or W.
    pub fn is_special(&self) -> bool {
        let is_number = matches!(self.level, Some(Level::Count(_)));
        match self.count {
            QuorumCount::W | QuorumCount::R => !is_number,
            QuorumCount::Pw | QuorumCount::Pr | QuorumCount::Dw => self.level.is_some(),
        }
    }
}

/// The guarantee that N, R and W give.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuorumVerdict {
    /// R + W > N with strict quorums: every read overlaps the last completed write.
    Overlap {
        /// Minimum overlap, in replicas.
        by: u8,
    },
    /// R + W > N with sloppy quorums: reads can miss writes when stand-ins are used.
    SloppyOverlap {
        /// Minimum overlap when no stand-in is used.
        by: u8,
    },
    /// R + W <= N: a read may miss the last write.
    Gap,
    /// R + W > N in a cluster with leaders.
    LeaderOverlap {
        /// Minimum overlap, in replicas, unless the failure named by `risk` happens.
        by: u8,
        risk: LeaderRisk,
    },
    /// Reads go to the leader, so they need no overlap.
    LeaderReads { risk: LeaderRisk },
    /// R + W <= N in a cluster with leaders: a read may ask a follower that is behind.
    FollowerReads,
    /// R or W is a level that counts answers per data center, such as `LOCAL_QUORUM`.
    ByDataCenter {
        /// Whether a read overlaps the writes from its own data center.
        locally: bool,
        /// Whether a read overlaps the writes from every data center.
        everywhere: bool,
    },
}

/// What limits the guarantee of a cluster with leaders.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeaderRisk {
    /// The leader stops waiting for followers after a time-out.
    SemiSyncTimeout,
    /// A new leader may lack an acknowledged write.
    Failover,
    /// Every new leader has all acknowledged writes, but after a leader fails, writes stop until a new one takes over.
    Outage,
}

/// A request in the inspector.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestPanel {
    pub op: u32,
    pub kind: RequestKind,
    pub client: Rc<str>,
    pub key: Rc<str>,
    /// The request's hops. Each retry starts a new chain.
    pub path: Vec<HopChain>,
    /// Coordinators in the order they started. There can be several if an abandoned attempt got through.
    pub coordinations: Vec<CoordinationPanel>,
    /// The outcome as the client sees it.
    pub outcome: RequestOutcome,
    pub ending: RequestEnding,
    pub waits: Vec<Wait>,
    pub invoked: SimTime,
    /// When the client got a reply or gave up.
    pub completed: Option<SimTime>,
    /// Set if the request was a stale read.
    pub stale: Option<Rc<StaleReadPanel>>,
}

/// A chain of hops in one attempt to reach a coordinator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HopChain {
    pub from: Rc<str>,
    pub hops: Vec<Hop>,
    /// Whether `from` coordinates the request itself after trying to forward it.
    pub coordinates: bool,
}

/// One transfer of a request to a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hop {
    /// The receiver's ID.
    pub node: u16,
    pub to: Rc<str>,
    pub color: NodeColor,
    pub end: HopEnd,
    /// Whether the receiver coordinates the request.
    pub coordinates: bool,
    /// Whether the sender timed out and tried another node.
    pub left_out: bool,
}

/// The result of a hop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HopEnd {
    /// In flight or held.
    UnderWay,
    Arrived,
    /// Queued at a paused node.
    Waits,
    /// Lost, or about to be.
    Lost,
    Connecting,
    /// The connection failed, so nothing was sent.
    NoConnection,
}

/// One coordinator's progress on a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CoordinationPanel {
    pub node: Rc<str>,
    pub color: NodeColor,
    /// The phase of the request.
    pub part: Part,
    /// Whether this phase is a read or a write.
    pub kind: RequestKind,
    /// How many responses the quorum requires, as reported by the coordinator.
    pub needed: u8,
    /// How many responses have counted toward the quorum, as reported by the coordinator.
    pub filled: u8,
    pub counted: Counted,
    /// The outcome as the coordinator sees it.
    pub outcome: RequestOutcome,
    /// True if the coordinator crashed or lost leadership before finishing.
    pub forgotten: bool,
    /// The replicas contacted, in ring order.
    pub replicas: Vec<ReplicaProgress>,
    /// The ID, name and color of each replica that wasn't contacted, and the reason.
    pub(crate) skipped: Vec<(u16, Rc<str>, NodeColor, &'static str)>,
    /// The Paxos phase. Set while Paxos counts a majority instead of R or W.
    pub(crate) phase: Option<crate::dynamo::paxos::Phase>,
}

/// What a coordinator counts toward its quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Counted {
    Answers,
    /// Up-to-date replicas, during a blocking read repair.
    Holders,
}

/// The reason for a request's outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestEnding {
    /// The outcome needs no explanation.
    Plain,
    /// The coordinator got too few responses.
    TooFew,
    /// The request timed out waiting for a leader.
    NoLeader,
    /// A delete's initial read got too few responses.
    NotRead,
    /// A blocking read repair didn't update enough replicas before the time-out.
    NotMended,
    /// The client timed out even though a coordinator reached its quorum.
    AnswerMissed,
    /// The client timed out.
    NoAnswer,
    /// The client couldn't connect to any node.
    NoConnection,
    /// Paxos or a row lock left the outcome open.
    Undecided(super::conditions::Undecided),
}

/// A client or node waiting for a response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wait {
    pub who: Rc<str>,
    /// The nodes that the waiting client or node expects a response from, as (name, state).
    pub whom: Vec<(Rc<str>, NodeState)>,
    /// The deadline, if any.
    pub until: Option<SimTime>,
    pub then: AfterWait,
}

/// The action taken when a wait times out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AfterWait {
    GivesUp,
    /// Suspects the nodes that didn't respond.
    Suspects,
    /// The coordinator stops waiting for the silent nodes. It doesn't suspect them, because failure detection uses
    /// heartbeats.
    AsksOthers,
    TriesAnother,
}

/// A contacted replica and its response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicaProgress {
    pub id: u16,
    pub node: Rc<str>,
    pub color: NodeColor,
    pub part: AskedPart,
    pub answer: ReplicaAnswer,
    /// False if the replica responded, but its response doesn't count toward the quorum.
    pub counts: bool,
    /// True if the replica responded after the quorum was met, so the client didn't wait for this response.
    pub is_late: bool,
}

/// The reason a node was contacted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AskedPart {
    /// The node is the coordinator, and also a replica of the key.
    OwnCopy,
    /// The node was in the key's preference list when it was contacted.
    Replica {
        /// One-based position in the preference list.
        place: u8,
        /// Whether the node still has position `place` in the preference list.
        still: bool,
    },
    /// The node is gaining or losing the key in a membership change.
    Change,
    /// The node is a stand-in for the named replica.
    StandsInFor(Rc<str>),
}

/// A replica's response. Each `u64` is the response time in microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplicaAnswer {
    /// The replica agreed in this phase of Paxos.
    Agreed(crate::dynamo::paxos::Phase, u64),
    /// The replica voted against the proposal in Paxos.
    Rejected,
    /// The coordinator stopped working on the request before an answer came.
    Unheard(super::pieces::Unheard),
    Awaited,
    Stored(u64),
    /// The replica already had the same version or a newer one. Holds its response time in microseconds.
    KeptItsOwn(u64),
    Digest(u64),
    /// The replica returned a copy. Holds the number of siblings (0 if not found), and the response time in microseconds.
    Sent(u32, u64),
    /// The replica didn't respond in time.
    Silent,
    /// The replica refused the request, or failed.
    Refused,
}

/// All copies of a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicasPanel {
    pub key: Rc<str>,
    /// Whether all running primaries hold the same versions.
    pub agreement: Agreement,
    /// Running replicas that are out of date.
    pub behind: Vec<Rc<str>>,
    /// Replicas in ring order, then any stand-ins that hold a copy.
    pub rows: Vec<ReplicaRow>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Agreement {
    /// No replica holds the key.
    Nothing,
    /// All primaries that are up hold the same versions.
    Converged,
    Diverged,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicaRow {
    pub node: u16,
    pub name: Rc<str>,
    pub color: NodeColor,
    pub state: NodeState,
    /// When the node entered `state`.
    pub since: SimTime,
    pub stands_in_for: Option<Rc<str>>,
    pub siblings: Vec<Sibling>,
    /// The clock that all the siblings share. Empty if they don't share one.
    pub shared_clock: Vec<ClockEntry>,
}

/// A node in the inspector.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodePanel {
    pub id: u16,
    pub name: Rc<str>,
    pub color: NodeColor,
    pub state: NodeState,
    /// When the node entered `state`.
    pub since: SimTime,
    /// Clock skew in microseconds.
    pub offset_us: i64,
    pub member_status: MemberStatus,
    /// The share of the ring that the node owns, in thousandths.
    pub share_thousandths: u32,
    /// The hash ranges for which the node is the first replica. It may instead hold a single summary text, which says how
    /// many ranges there are.
    pub ranges: Vec<String>,
    /// Stored keys and their sibling counts.
    pub keys: Vec<(Rc<str>, u32)>,
    /// The number of stored keys, which is shown instead of `keys` in a run with many keys.
    pub key_count: Option<super::KeyCount>,
    /// Stored hints as (target, key).
    pub hints: Vec<(Rc<str>, Rc<str>)>,
    /// The number of hints that `hints` leaves out.
    pub more_hints: usize,
    /// True if the system has leaders. Then the `hints` field lists log entries instead of hints.
    pub has_log: bool,
    /// False with a single leader, where every node stores every key.
    pub has_ring: bool,
    /// The version of the ring that the node currently has.
    pub ring: u16,
    pub ring_is_old: bool,
    /// Suspicion level for each peer known through gossip: phi times log10(e), in thousandths.
    pub phis: Vec<(Rc<str>, u64)>,
    /// The nodes that this node believes are down.
    pub suspects: Vec<Rc<str>>,
    pub role: LeaderRole,
    /// The node that this node believes is the leader, in a single-leader cluster.
    pub leader: Option<Rc<str>>,
    /// Whether the node's menu offers a cleanup.
    pub(crate) can_clean_up: bool,
    /// The clients that can send requests to the node, as (ID, name). Empty once the node has left.
    pub clients: Vec<(u16, Rc<str>)>,
    /// The node's anti-entropy peers, as (ID, name): the nodes that it shares a range with.
    pub fellows: Vec<(u16, Rc<str>)>,
}
