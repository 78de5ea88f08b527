//! A node's whole interface to the simulator: inputs, timers and effects.

use super::OwnWrite;
use crate::dynamo::ids::{Endpoint, KeyId, NodeId, OpId};
use crate::dynamo::membership::MembershipView;
use crate::dynamo::message::{ClientRequest, Envelope, Message};
use crate::dynamo::note::{Decision, DecisionStep, Note, Reason};
use crate::dynamo::policy::Policy;
use crate::time::SimDuration;
use std::fmt;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Timer {
    /// The replica time-out for an operation.
    Replicas(OpId),
    /// The deadline for an operation.
    Request(OpId),
    /// The next hinted handoff round.
    Handoff,
    /// The time-out for a forwarded request.
    Forward(OpId),
    AntiEntropy,
    /// The time-out for an anti-entropy exchange.
    Exchange(u32),
    /// The next retry of range transfers.
    Transfer,
    Gossip,
    /// The next check on the requests that are waiting until this node becomes the key's leader.
    Term(KeyId),
    /// The end of the grace period before a tombstone is reaped.
    Reap(KeyId),
    /// The end of a value's time to live, by the node's wall clock.
    Expiry,
    /// The end of a single leader's wait for followers to acknowledge a write. If the write is still unacknowledged, the
    /// leader turns semi-sync off.
    SemiSync,
    /// The time-out after which unreachable peers count as down. Holds the timer's number, which is the same for peers that
    /// became unreachable together.
    NetTick(u32),
    /// The end of a transaction's wait after a rejection.
    BackOff(OpId),
}

impl fmt::Display for Timer {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Replicas(op) => write!(formatter, "replicas {op}"),
            Self::Request(op) => write!(formatter, "request {op}"),
            Self::Handoff => formatter.write_str("handoff"),
            Self::Forward(op) => write!(formatter, "forward {op}"),
            Self::AntiEntropy => formatter.write_str("anti-entropy"),
            Self::Exchange(exchange) => write!(formatter, "exchange {exchange}"),
            Self::Transfer => formatter.write_str("transfer"),
            Self::Gossip => formatter.write_str("gossip"),
            Self::Term(key) => write!(formatter, "term {key}"),
            Self::Reap(key) => write!(formatter, "reap {key}"),
            Self::Expiry => formatter.write_str("expiry"),
            Self::SemiSync => formatter.write_str("semi-sync"),
            Self::NetTick(outage) => write!(formatter, "net tick {outage}"),
            Self::BackOff(op) => write!(formatter, "back-off {op}"),
        }
    }
}

/// An event that a node handles.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Input<'a> {
    /// The node started or restarted.
    Started,
    /// The node resumed after a pause. Membership may have changed in the meantime.
    Resumed,
    /// A gossip round is due. The random bits choose the peers.
    Gossip(u128),
    /// The membership changed.
    Learn(&'a Rc<MembershipView>),
    /// Starts a membership change.
    Begin(&'a Rc<MembershipView>),
    Delivered(&'a Envelope),
    Fired(Timer),
    /// The connection for forwarding a request to this peer failed.
    NoConnection(OpId, NodeId),
    /// Lists all peers that the node now has no working connection to, sorted by id.
    Unreachable(&'a [NodeId]),
    /// Runs read repair, or the read that follows a delete. Used when a script delivers the messages by hand.
    Finish(OpId),
    /// Hands off the hints for this peer. Used when a script delivers the messages by hand.
    HandOff(NodeId),
    /// Starts an anti-entropy exchange with this peer.
    Compare(NodeId),
    /// The node lost its data while running.
    Wiped,
    /// The node's wall clock was changed.
    ClockSet,
    /// Purges tombstones whose grace period has passed.
    Compact,
    /// Deletes the copies that the node no longer owns.
    CleanUp,
    /// Marks a peer as down. Used when a script delivers the messages by hand.
    Suspect(NodeId),
    /// Marks a peer as up. Used when a script delivers the messages by hand.
    Trust(NodeId),
    /// Makes the node the leader for this term.
    Promote(u32),
    /// Makes the node step down in favor of this peer.
    StepDown(NodeId),
    /// Makes the node follow this peer and replace its data with the peer's.
    Follow(NodeId),
    /// A write that the node queued with `Effect::Queue` has reached the front of the queue and been served.
    Served(&'a OwnWrite),
    /// The cluster's policy may have changed since the node last ran.
    Reconfigured,
}

/// An action that a node asks the simulator to perform.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Effect {
    Send(Envelope),
    /// Connects to a node and forwards the request. Sets [`Timer::Forward`] once connected, or reports
    /// [`Input::NoConnection`].
    HandOn(Rc<ClientRequest>, NodeId, SimDuration),
    SetTimer(Timer, SimDuration),
    /// Sets [`Timer::BackOff`] to a random time.
    BackOff(OpId),
    /// Gives every node this view immediately. Used when there is no gossip.
    Publish(Rc<MembershipView>),
    /// Adds an entry to the trace, with the reason for it if the node gives one.
    Note {
        note: Note,
        reason: Option<Rc<Reason>>,
    },
    /// Queues a write to the node's own store, and reports [`Input::Served`] unless the queue drops it.
    Queue(Rc<OwnWrite>),
    /// Gives [`Reason::TombstoneExpired`] to the latest event in the trace, at which the node served a read.
    HidTombstone,
}

/// The effects of one step, in order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Effects(pub Vec<Effect>);

impl Effects {
    pub(super) fn send(&mut self, from: NodeId, to: Endpoint, message: Message) {
        self.0.push(Effect::Send(Envelope { from: from.into(), to, message }));
    }

    pub(super) fn timer(&mut self, timer: Timer, after: SimDuration) {
        self.0.push(Effect::SetTimer(timer, after));
    }

    pub(super) fn decides(&mut self, op: OpId, step: DecisionStep) {
        self.note(Note::Decides(op, Rc::new(Decision(step))));
    }

    pub(super) fn note(&mut self, note: Note) {
        self.0.push(Effect::Note { note, reason: None });
    }

    pub(super) fn note_because(&mut self, note: Note, reason: impl Into<Option<Reason>>) {
        self.0.push(Effect::Note { note, reason: reason.into().map(Rc::new) });
    }
}

impl Timer {
    /// Returns the steady time between a background timer's rounds when they make no progress, after all back-off.
    /// Returns `None` for other timers.
    pub(crate) fn period(self, policy: &Policy) -> Option<SimDuration> {
        let doubled = |times: u8| SimDuration::from_us(policy.handoff_every.as_us() << times);
        match self {
            Self::Gossip => policy.gossip,
            Self::AntiEntropy => policy.anti_entropy,
            Self::Handoff => Some(doubled(super::handoff::DOUBLINGS_MAX)),
            Self::Transfer => Some(doubled(super::transfer::DOUBLINGS_MAX)),
            _ => None,
        }
    }
}
