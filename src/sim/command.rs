//! Commands from a user, a script or a shared link. A run is a setup plus a list of commands.

mod restoration;
mod text;

pub(in crate::sim) use text::List;

pub use restoration::Restoration;

use super::faults::LinkRule;
use super::flight::{FlightId, Handling};
use crate::dynamo::cell::{Row, Stamp};
use crate::dynamo::clock::{Dot, VectorClock};
use crate::dynamo::crdt::Update;
use crate::dynamo::ids::{ClientId, Endpoint, NodeId, OpId};
use crate::dynamo::intent::{Condition, Intent};
use crate::dynamo::message::CellNames;
use crate::dynamo::policy::{Policy, Versioning};
use crate::dynamo::quorum::level::Needed;
use crate::dynamo::value::Value;
use crate::dynamo::version::Version;
use crate::sim::setup::Network;
use crate::sim::traffic::Traffic;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// Which context a write sends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WriteContext {
    /// The clock from the client's last reply for the key. It leaves out any siblings that the client never read or wrote.
    Last,
    /// An explicit clock. An empty clock makes a blind write.
    Given(VectorClock),
}

/// How a client merges siblings into one value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MergeRule {
    /// The union of the siblings' items.
    Union,
    Keep(Value),
}

/// An operation for a client to perform.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ClientOp {
    Get {
        /// If set, read only from these nodes.
        contact: Option<Vec<NodeId>>,
        /// If set, read only these cells.
        cells: Option<CellNames>,
        /// Whether the read goes through Paxos. It then has no `contact`.
        is_serial: bool,
    },
    /// A write, or a delete if the value is a tombstone.
    Put {
        value: Value,
        context: WriteContext,
        /// An explicit wall-clock timestamp.
        timestamp_us: Option<i64>,
        /// Time to live. `None` means the value never expires.
        ttl: Option<SimDuration>,
        /// If set, the value is only stored if this holds. Such a put is no delete, sends its client's last context, and
        /// has no explicit timestamp.
        condition: Option<Condition>,
    },
    /// Merges the client's siblings and writes the result with their combined context.
    Merge(MergeRule),
    /// A change to a set or a counter.
    Update(Update),
}

impl ClientOp {
    /// A plain get of the whole value.
    pub(crate) const GET: Self = Self::Get { contact: None, cells: None, is_serial: false };
    pub(crate) const SERIAL_GET: Self = Self::Get { contact: None, cells: None, is_serial: true };

    /// Creates a plain put or delete.
    pub(crate) const fn put(value: Value, context: WriteContext) -> Self {
        Self::Put { value, context, timestamp_us: None, ttl: None, condition: None }
    }

    pub(crate) const fn put_if(value: Value, condition: Condition) -> Self {
        let context = WriteContext::Last;
        Self::Put { value, context, timestamp_us: None, ttl: None, condition: Some(condition) }
    }

    pub(crate) const fn has_condition(&self) -> bool {
        matches!(self, Self::Put { condition: Some(_), .. })
    }

    pub(crate) const fn is_read(&self) -> bool {
        matches!(self, Self::Get { .. })
    }

    /// Returns the value of a put or a delete.
    pub(crate) const fn written(&self) -> Option<&Value> {
        match self {
            Self::Put { value, .. } => Some(value),
            _ => None,
        }
    }

    /// Returns what makes the request special: a condition, a serial read, or an update of a set or counter. Returns `None`
    /// for a plain put, get or merge.
    pub(crate) fn intent(&self) -> Option<Intent> {
        match self {
            Self::Get { is_serial, .. } => is_serial.then_some(Intent::Serial),
            Self::Put { condition, .. } => condition.clone().map(Intent::If),
            Self::Merge(_) => None,
            Self::Update(update) => Some(Intent::Update(update.clone())),
        }
    }
}

/// One client operation on one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Invocation {
    pub client: ClientId,
    pub key: Rc<str>,
    /// The coordinator. If `None`, the client picks one.
    pub via: Option<NodeId>,
    /// Whether the client goes on to the next node on the ring if it can't connect to `via`.
    pub fails_over: bool,
    pub operation: ClientOp,
    /// Per-request overrides of the cluster's R or W.
    pub needed: Needed,
}

impl Invocation {
    /// Clears `via` if the client coordinates this request itself. Returns true if that changed `via`.
    pub(crate) fn drop_unused_via(&mut self, policy: &Policy) -> bool {
        let is_direct = policy.client_coordinates(self.operation.is_read());
        self.fails_over &= !is_direct;
        self.via.take_if(|_| is_direct).is_some()
    }
}

/// A version stored directly on nodes, as initial data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Seed {
    pub key: Rc<str>,
    pub value: Value,
    /// The nodes to store it on. Defaults to all primaries.
    pub on: Option<Vec<NodeId>>,
    pub clock: VectorClock,
    /// The version's dot: the entry in `clock` for the latest write.
    pub dot: Option<Dot>,
    pub timestamp_us: i64,
}

impl Seed {
    /// The default timestamp, older than any write's.
    pub const OLDEST_US: i64 = i64::MIN;
    /// The name of the actor in an initial value's default vector clock.
    pub(crate) const WRITER: &str = "seed";

    /// Returns true if this initial value wins over `other`: its timestamp is later, or the timestamps are equal and its
    /// clock dominates.
    pub fn is_newer_than(&self, other: &Self) -> bool {
        let order = (self.timestamp_us, self.clock.dominates(&other.clock));
        order > (other.timestamp_us, false)
    }

    /// Builds the version to store. Its context is this initial value's clock, minus the entry for the write itself
    /// (`dot`).
    pub fn version(&self, versioning: Versioning, origin: OpId, now: SimTime) -> Version {
        if versioning == Versioning::LastWriteWins {
            let stamp = Stamp { timestamp_us: self.timestamp_us, written_at: now, origin };
            return Version::of_row(Row::written(&self.value, stamp));
        }
        let entries = self.clock.entries().iter().copied().filter_map(|mut entry| {
            if self.dot.is_some_and(|dot| dot.actor == entry.actor) {
                entry.counter -= 1;
            }
            (entry.counter > 0).then_some(entry)
        });
        Version {
            origin,
            value: self.value.clone(),
            dot: self.dot,
            context: VectorClock::from_entries(entries),
            timestamp_us: self.timestamp_us,
            written_at: now,
            row: None,
        }
    }
}

/// An external action on the simulation.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Command {
    Invoke(Invocation),
    /// Stores initial data.
    Seed(Seed),
    /// Kills the nodes: memory and timers are lost, stored data stays. Messages that they have sent travel on.
    Kill(Vec<NodeId>),
    /// Works like [`Command::Kill`], but also loses the messages that the nodes were still sending.
    Crash(Vec<NodeId>),
    Restart(Vec<NodeId>),
    /// Erases the nodes' stored data, for one key or for all keys.
    Wipe(Vec<NodeId>, Option<Rc<str>>),
    /// Restores the disks of crashed nodes to an earlier state.
    Restore(Restoration),
    Pause(Vec<NodeId>),
    Resume(Vec<NodeId>),
    /// Cuts the groups off from each other.
    Partition(Vec<Vec<Endpoint>>),
    /// Blocks messages from the first group to the second (a one-way partition).
    Cut(Vec<Endpoint>, Vec<Endpoint>),
    /// Heals all partitions.
    Heal,
    /// Reconnects these endpoints in both directions. Other cuts remain.
    HealEnds(Vec<Endpoint>),
    /// Adds a link rule.
    Link(LinkRule),
    /// Removes all rules from a link.
    ClearLink(Endpoint, Endpoint),
    /// Starts holding every message between nodes.
    HoldAll,
    /// Ends `HoldAll` and releases the messages it held.
    ReleaseAll,
    /// Changes the network conditions for messages sent from now on.
    Network(Box<Network>),
    /// Makes the first node suspect the second.
    Suspect(NodeId, NodeId),
    /// Makes the first node stop suspecting the second.
    Trust(NodeId, NodeId),
    /// Sets a wall clock's offset, in microseconds. It keeps its drift.
    Skew(Endpoint, i64),
    /// Makes a wall clock gain this many microseconds a day, or lose them if negative. The limit is half a day.
    Drift(Endpoint, i64),
    /// Adds nodes with these names.
    Join(Vec<Rc<str>>),
    /// Removes the nodes permanently.
    Leave(Vec<NodeId>),
    /// Replaces a node with an empty one, which may reuse its name.
    Replace(NodeId, Rc<str>),
    /// Replaces the cluster's policy.
    Set(Box<Policy>),
    /// Delivers an in-flight or held message now.
    Deliver(FlightId),
    /// Drops an in-flight or held message.
    Drop(FlightId),
    /// Holds, releases, duplicates or delays a message.
    Handle(FlightId, Handling),
    /// Times the request out now.
    TimeOut(OpId),
    /// Makes the coordinator stop waiting for late replies and run follow-up work such as read repair.
    Finish(OpId),
    /// Runs hinted handoff from the first node to the second.
    HandOff(NodeId, NodeId),
    /// Makes a node the leader. If the flag is true, the old leader is fenced: it steps down even if unreachable.
    Promote(NodeId, bool),
    /// Makes the first node discard its data and resync from the second, its leader.
    Follow(NodeId, NodeId),
    /// Makes the first node start an anti-entropy exchange with the second.
    AntiEntropy(NodeId, NodeId),
    /// Purges tombstones whose grace period has expired.
    Compact(Vec<NodeId>),
    /// Deletes the copies that these nodes no longer own (`nodetool cleanup`).
    Cleanup(Vec<NodeId>),
    /// Stores the carts from `cart:1` up to this number as initial data. They go to all their replicas, running or not.
    /// Skips carts that an earlier command wrote, seeded or filled.
    Fill(u16),
    /// Starts the simulated shoppers' traffic, or changes its settings. `None` stops it, but shoppers who have begun still
    /// finish.
    Traffic(Option<Traffic>),
    /// Gives one node its own capacity, in jobs a second. `None` restores the cluster's.
    Capacity(NodeId, Option<u32>),
    /// Lets this much time pass. Periodic background work is skipped if it can't change anything. The next command cuts the
    /// wait short.
    Wait(SimDuration),
}

impl Command {
    pub(crate) const fn request(&self) -> Option<&Invocation> {
        if let Self::Invoke(request) = self { Some(request) } else { None }
    }

    /// Returns true if the command gets the next request number.
    pub(crate) const fn takes_op(&self) -> bool {
        matches!(self, Self::Invoke(_) | Self::Seed(_) | Self::Fill(_))
    }

    /// Returns true if exports and the list of steps give this command a number. Commands get none if they store initial
    /// data or only move messages along.
    pub(crate) const fn is_numbered(&self) -> bool {
        !matches!(
            self,
            Self::Seed(_)
                | Self::Fill(_)
                | Self::HoldAll
                | Self::ReleaseAll
                | Self::Deliver(_)
                | Self::Handle(..)
                | Self::TimeOut(_)
                | Self::Finish(_)
        )
    }

    /// Returns the message that the command acts on.
    pub(crate) const fn message(&self) -> Option<FlightId> {
        match self {
            Self::Deliver(id) | Self::Drop(id) | Self::Handle(id, _) => Some(*id),
            _ => None,
        }
    }

    /// Returns the command's node, if it's a fault or a similar action on exactly one node.
    pub(crate) fn only_node_mut(&mut self) -> Option<&mut NodeId> {
        match self {
            Self::Kill(nodes)
            | Self::Crash(nodes)
            | Self::Restart(nodes)
            | Self::Wipe(nodes, _)
            | Self::Pause(nodes)
            | Self::Resume(nodes)
            | Self::Leave(nodes)
            | Self::Compact(nodes)
            | Self::Cleanup(nodes) => match &mut nodes[..] {
                [node] => Some(node),
                _ => None,
            },
            Self::Skew(Endpoint::Node(node), _)
            | Self::Drift(Endpoint::Node(node), _)
            | Self::Promote(node, _) => Some(node),
            _ => None,
        }
    }

    /// Returns true if the command can erase copies, or put them out of reach for good.
    pub(in crate::sim) fn may_destroy_copies(&self) -> bool {
        self.changes_members()
            || matches!(
                self,
                Self::Wipe(..)
                    | Self::Restore(_)
                    | Self::Crash(_)
                    | Self::Kill(_)
                    | Self::Cleanup(_)
            )
    }

    /// Returns true if the command brings nodes back within reach.
    pub(crate) const fn ends_outage(&self) -> bool {
        matches!(self, Self::Restart(_) | Self::Resume(_) | Self::Heal | Self::HealEnds(_))
    }

    pub(crate) fn changes_members(&self) -> bool {
        matches!(self, Self::Join(_) | Self::Leave(_) | Self::Replace(..))
    }
}
