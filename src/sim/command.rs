//! Commands from a user, a script or a shared link. A run is a setup plus a list of commands.
//!
//! A command describes itself in two places: its row in `Command::row`, and the nodes and clients in `Command::named_mut`.
//! Features ask those two instead of listing commands.

mod request;
mod restoration;
mod text;

pub(in crate::sim) use text::List;

pub use request::{ClientOp, Invocation, MergeRule, Seed, WriteContext};
pub use restoration::Restoration;

use super::faults::LinkRule;
use super::flight::{FlightId, Handling};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::policy::Policy;
use crate::sim::setup::Network;
use crate::sim::traffic::Traffic;
use crate::time::SimDuration;
use std::rc::Rc;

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
    /// Makes the copies that others send the node arrive this much later. With `None`, the node catches up at once.
    Lag(NodeId, Option<SimDuration>),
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

/// What a command is for. The variants are in order of priority: an explanation first gives steps to the actions with an
/// earlier variant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Role {
    Fault,
    /// The value of one setting. An explanation takes a `Set` command apart into these.
    Setting,
    /// An operator's action, such as a join or a promotion.
    Operation,
    /// A client's request, or initial data.
    Work,
    /// The end of a fault.
    Recovery,
}

/// The part of the simulation that a command acts on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Area {
    Request,
    InitialData,
    Traffic,
    /// Whether nodes are up, down or paused.
    Health,
    Disk,
    Partition,
    Link,
    Network,
    /// What one node believes about another.
    Belief,
    Clock,
    Capacity,
    Members,
    Rules,
    Leader,
    /// Handoff, anti-entropy, compaction and cleanup.
    Upkeep,
    /// The messages and requests that are under way.
    Delivery,
    Time,
}

/// A fault that lasts until a command undoes it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LastingFault {
    Down,
    Paused,
    Partition,
    LinkRule,
    Suspicion,
    OwnCapacity,
    HeldMessages,
}

/// The nodes and clients that a command names, by the shape of its arguments.
pub(crate) enum Named<'a> {
    Nobody,
    Request(&'a mut Invocation),
    Seed(&'a mut Seed),
    Node(&'a mut NodeId),
    /// The command does the same to each of these nodes.
    Nodes(&'a mut Vec<NodeId>),
    Disks(&'a mut Restoration),
    /// The node that acts, and its peer.
    Pair(&'a mut NodeId, &'a mut NodeId),
    End(&'a mut Endpoint),
    Ends(&'a mut Vec<Endpoint>),
    /// A link's sender and receiver.
    Link(&'a mut Endpoint, &'a mut Endpoint),
    Sides(&'a mut Vec<Vec<Endpoint>>),
    /// The senders and the receivers of a one-way partition.
    OneWay(&'a mut Vec<Endpoint>, &'a mut Vec<Endpoint>),
}

impl Command {
    /// The table of commands: what each acts on, what it's for, and which fault it undoes.
    const fn row(&self) -> (Area, Role, Option<LastingFault>) {
        use LastingFault as F;
        use Role::{Fault, Operation, Recovery, Work};
        match self {
            Self::Invoke(_) => (Area::Request, Work, None),
            Self::Seed(_) | Self::Fill(_) => (Area::InitialData, Work, None),
            Self::Traffic(_) => (Area::Traffic, Work, None),
            Self::Kill(_) | Self::Crash(_) | Self::Pause(_) => (Area::Health, Fault, None),
            Self::Restart(_) => (Area::Health, Recovery, Some(F::Down)),
            Self::Resume(_) => (Area::Health, Recovery, Some(F::Paused)),
            Self::Wipe(..) | Self::Restore(_) => (Area::Disk, Fault, None),
            Self::Partition(_) | Self::Cut(..) => (Area::Partition, Fault, None),
            Self::Heal | Self::HealEnds(_) => (Area::Partition, Recovery, Some(F::Partition)),
            Self::Link(_) => (Area::Link, Fault, None),
            Self::ClearLink(..) => (Area::Link, Recovery, Some(F::LinkRule)),
            Self::Lag(_, Some(_)) => (Area::Link, Fault, None),
            Self::Lag(_, None) => (Area::Link, Recovery, Some(F::LinkRule)),
            Self::Network(_) => (Area::Network, Fault, None),
            Self::Suspect(..) => (Area::Belief, Fault, None),
            Self::Trust(..) => (Area::Belief, Recovery, Some(F::Suspicion)),
            Self::Skew(..) | Self::Drift(..) => (Area::Clock, Fault, None),
            Self::Capacity(_, Some(_)) => (Area::Capacity, Fault, None),
            Self::Capacity(_, None) => (Area::Capacity, Recovery, Some(F::OwnCapacity)),
            Self::Join(_) | Self::Leave(_) | Self::Replace(..) => (Area::Members, Operation, None),
            Self::Set(_) => (Area::Rules, Operation, None),
            Self::Promote(..) | Self::Follow(..) => (Area::Leader, Operation, None),
            Self::HandOff(..) | Self::AntiEntropy(..) | Self::Compact(_) | Self::Cleanup(_) => {
                (Area::Upkeep, Operation, None)
            }
            Self::HoldAll | Self::Drop(_) | Self::Handle(..) => (Area::Delivery, Fault, None),
            Self::ReleaseAll | Self::Deliver(_) => {
                (Area::Delivery, Recovery, Some(F::HeldMessages))
            }
            Self::TimeOut(_) | Self::Finish(_) => (Area::Delivery, Operation, None),
            Self::Wait(_) => (Area::Time, Operation, None),
        }
    }

    /// Returns the nodes and clients that the command names, to read or to renumber. A node that is yet to join has no
    /// ID, so it isn't among them.
    pub(crate) fn named_mut(&mut self) -> Named<'_> {
        match self {
            Self::Invoke(request) => Named::Request(request),
            Self::Seed(seed) => Named::Seed(seed),
            Self::Replace(node, _)
            | Self::Promote(node, _)
            | Self::Capacity(node, _)
            | Self::Lag(node, _) => Named::Node(node),
            Self::Kill(nodes)
            | Self::Crash(nodes)
            | Self::Restart(nodes)
            | Self::Wipe(nodes, _)
            | Self::Pause(nodes)
            | Self::Resume(nodes)
            | Self::Leave(nodes)
            | Self::Compact(nodes)
            | Self::Cleanup(nodes) => Named::Nodes(nodes),
            Self::Restore(backups) => Named::Disks(backups),
            Self::Suspect(node, peer)
            | Self::Trust(node, peer)
            | Self::HandOff(node, peer)
            | Self::Follow(node, peer)
            | Self::AntiEntropy(node, peer) => Named::Pair(node, peer),
            Self::Skew(end, _) | Self::Drift(end, _) => Named::End(end),
            Self::HealEnds(ends) => Named::Ends(ends),
            Self::Link(LinkRule { from, to, .. }) | Self::ClearLink(from, to) => {
                Named::Link(from, to)
            }
            Self::Partition(sides) => Named::Sides(sides),
            Self::Cut(from, to) => Named::OneWay(from, to),
            Self::Heal
            | Self::HoldAll
            | Self::ReleaseAll
            | Self::Network(_)
            | Self::Join(_)
            | Self::Set(_)
            | Self::Deliver(_)
            | Self::Drop(_)
            | Self::Handle(..)
            | Self::TimeOut(_)
            | Self::Finish(_)
            | Self::Fill(_)
            | Self::Traffic(_)
            | Self::Wait(_) => Named::Nobody,
        }
    }

    pub(crate) const fn area(&self) -> Area {
        self.row().0
    }

    pub(crate) const fn role(&self) -> Role {
        self.row().1
    }

    pub(crate) const fn undoes(&self) -> Option<LastingFault> {
        self.row().2
    }

    pub(crate) const fn request(&self) -> Option<&Invocation> {
        if let Self::Invoke(request) = self { Some(request) } else { None }
    }

    /// Returns true if the command gets the next request number.
    pub(crate) const fn takes_op(&self) -> bool {
        matches!(self.area(), Area::Request | Area::InitialData)
    }

    /// Returns true if exports and the list of steps give this command a number. Commands get none if they store initial
    /// data or only move messages along.
    pub(crate) const fn is_numbered(&self) -> bool {
        matches!(self, Self::Drop(_)) || !matches!(self.area(), Area::InitialData | Area::Delivery)
    }

    /// Returns true if the command sets the rules, the whole network or a clock. It starts nothing that could be played.
    pub(crate) const fn is_setting(&self) -> bool {
        matches!(self.area(), Area::Rules | Area::Network | Area::Clock)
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
        let area = self.area();
        match self.named_mut() {
            Named::Nodes(nodes) if nodes.len() == 1 => nodes.first_mut(),
            Named::End(Endpoint::Node(node)) => Some(node),
            Named::Node(node) if matches!(area, Area::Leader | Area::Link) => Some(node),
            _ => None,
        }
    }

    /// Returns true if the command can erase copies, or put them out of reach for good.
    pub(in crate::sim) fn may_destroy_copies(&self) -> bool {
        matches!(self.area(), Area::Members | Area::Disk)
            || matches!(self, Self::Crash(_) | Self::Kill(_) | Self::Cleanup(_))
    }

    /// Returns true if the command brings nodes back within reach.
    pub(crate) const fn ends_outage(&self) -> bool {
        use LastingFault::{Down, Partition, Paused};
        matches!(self.undoes(), Some(Down | Paused | Partition))
    }

    pub(crate) fn changes_members(&self) -> bool {
        self.area() == Area::Members
    }
}
