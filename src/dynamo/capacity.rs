//! How much work a node can do. A *job* is one stored read or write. Everything else is free, including
//! coordinating, gossip, elections and transfers.

use super::ids::NodeId;
use super::message::{Message, MessageKind};
use super::node::Cluster;
use super::policy::{Policy, ReadContacts};
use super::quorum::level::Level;
use crate::time::SimDuration;

/// The node capacity that the page offers, in jobs a second. A job then takes 10 ms, about as long as a message's trip.
pub(crate) const WATCHABLE: u32 = 100;
/// How many full queues of jobs a node serves in a second. With 4, a queue holds a quarter of a second's jobs.
const QUEUES_A_SECOND: u32 = 4;
/// The default replica time-out when nodes have a capacity. It must outlast a full queue.
const REPLICA_TIMEOUT: SimDuration = SimDuration::from_ms(400);
const REQUEST_TIMEOUT: SimDuration = SimDuration::from_s(1);
/// One sender's hints in flight may fill 1 / `HINTS_IN_A_QUEUE` of their target's queue.
const HINTS_IN_A_QUEUE: usize = 6;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum JobKind {
    Read,
    Write,
    /// A write that can be dropped safely, because its sender will resend it. A node accepts it only while the node's queue
    /// is less than half full.
    Handoff,
}

impl JobKind {
    /// Returns the kind of job that a message's receiver must do for it, or `None` if the message needs no job.
    pub(crate) fn of(message: &Message) -> Option<Self> {
        match message.kind() {
            MessageKind::Get | MessageKind::Digest => Some(Self::Read),
            // Paxos keeps its promises and proposals on disk too.
            MessageKind::Put
            | MessageKind::Repair
            | MessageKind::Prepare
            | MessageKind::Propose
            | MessageKind::Commit => Some(Self::Write),
            MessageKind::Handoff => Some(Self::Handoff),
            _ => None,
        }
    }
}

/// Returns how many jobs can wait at a node, besides the one that it's serving.
pub(crate) fn queue_limit(per_second: u32) -> usize {
    (per_second / QUEUES_A_SECOND).max(1) as usize
}

impl Cluster {
    /// Returns how many jobs a node can serve in a second, or `None` if it's infinitely fast.
    #[inline]
    pub(crate) fn capacity_of(&self, node: NodeId) -> Option<u32> {
        let own = self.capacities.get(&node).copied();
        own.or(self.policy.capacity).filter(|per_second| *per_second > 0)
    }

    /// Returns true if any node has a capacity, which is a limit on the jobs that it serves per second.
    pub(crate) fn has_capacity(&self) -> bool {
        self.policy.capacity.is_some() || !self.capacities.is_empty()
    }

    /// Returns how many hints a node keeps in flight to a target that has a capacity (like Cassandra's
    /// `hinted_handoff_throttle`). The target would drop most of a larger burst, and a follower can't apply
    /// a log with gaps.
    pub(crate) fn hint_throttle(&self, target: NodeId) -> Option<usize> {
        self.capacity_of(target).map(|it| (queue_limit(it) / HINTS_IN_A_QUEUE).max(1))
    }
}

impl Policy {
    /// Lengthens the time-outs, so that a node that is busy with its queue isn't suspected of being down.
    pub(crate) fn allow_for_queues(&mut self) {
        self.replica_timeout = self.replica_timeout.max(REPLICA_TIMEOUT);
        self.request_timeout = self.request_timeout.max(REQUEST_TIMEOUT);
    }

    /// Returns the number of jobs that one shopper's read, put and reload cause, if nothing is retried or repaired.
    pub(crate) fn jobs_per_visit(&self) -> u32 {
        let quorum = self.quorum;
        let asked = match self.read_contacts {
            _ if quorum.r == Level::Leader => 1,
            ReadContacts::Needed => quorum.reads(),
            ReadContacts::All => quorum.n,
        };
        2 * u32::from(asked) + u32::from(quorum.n)
    }
}
