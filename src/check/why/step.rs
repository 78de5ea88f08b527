//! The steps of an explanation, as data. `text::why` has their sentences.

use super::relevance::Contribution;
use super::{Action, Change, Finding, Rule};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::MessageKind;
use crate::dynamo::note::{HintFate, Reason};
use crate::dynamo::quorum::counting::Counting;
use crate::dynamo::quorum::level::Shortfall;
use crate::sim::command::Command;
use crate::sim::trace::TraceEvent;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// One numbered step of an explanation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// The trace event that best shows the step's fact.
    pub event: u32,
    pub at: SimTime,
    /// The nodes or the client that the step's fact happened to. Never empty.
    pub places: Vec<Endpoint>,
    pub fact: Fact,
    /// A change that prevents this step and gives another answer.
    pub proof: Option<Change>,
    pub(super) standing: Standing,
    /// Which setting decided how many confirmations the fact's write needed.
    pub(crate) counted: Counted,
    /// The actions that the step mentions in passing, such as the restart after its crash.
    pub(crate) asides: Vec<Rc<Action>>,
    /// The consistency level of the request that the fact is about, if there are several data centers.
    pub(crate) counting: Option<Counting>,
    /// The trace's entry for `event`, unless it was dropped to save memory.
    pub(crate) source: Option<TraceEvent>,
    /// Each of the step's nodes or clients, with the event at which the fact held for it.
    pub(crate) moments: Vec<(Endpoint, u32)>,
    /// The time of the last event in `moments`.
    pub(crate) until: SimTime,
    /// The two ends of each message that an `Unreached` fact is about: the fact's peer, and one of `places`.
    pub(crate) links: Vec<(Endpoint, Endpoint)>,
    /// The write whose copy or hint the fact is about.
    pub(crate) write: Option<OpId>,
    /// The length of the hint window, and every replica that got no hint because it was down for longer.
    pub(crate) unhinted: Option<(SimDuration, Vec<NodeId>)>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Counted {
    #[default]
    W,
    /// The level was ANY, so a hint was enough.
    Any,
    /// The write waited for DW confirmations, because DW is larger than W.
    Dw,
    /// The leader acknowledged the write alone, because semi-synchronous replication had timed out.
    LeaderAlone,
    /// A membership change that was under way raised W by this many nodes.
    Pending(u8),
}

/// Whether the forks confirm a step of an explanation as a cause, refute it, or leave that open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Standing {
    /// A fork without the step's cause gives another answer, or a much faster one.
    Confirmed,
    /// No fork can prevent the step, so it's neither confirmed nor refuted.
    Open,
    /// A fork without the step's cause gives the same answer.
    Refuted,
}

impl Step {
    pub(super) fn new(event: u32, at: SimTime, fact: Fact) -> Self {
        Self {
            event,
            at,
            places: Vec::new(),
            fact,
            proof: None,
            standing: Standing::Open,
            counted: Counted::W,
            asides: Vec::new(),
            counting: None,
            source: None,
            moments: Vec::new(),
            until: at,
            links: Vec::new(),
            write: None,
            unhinted: None,
        }
    }

    /// Returns true if the step describes a period of time, not a single moment. A span of up to 100 ms counts as one
    /// moment, because copies that are sent together arrive within 100 ms of each other.
    pub(crate) fn is_lasting(&self) -> bool {
        self.fact.is_lasting() || self.until.since(self.at).as_us() > 100_000
    }

    /// Returns the reason that the engine recorded with the step's event.
    pub(crate) fn reason(&self) -> Option<&Reason> {
        self.source.as_ref()?.reason.as_deref()
    }

    /// Returns true if the step only gives context and isn't a cause of the answer. That is so if forks refuted the step,
    /// or if it's unconfirmed and isn't the rule or decision behind the answer.
    pub fn is_background(&self) -> bool {
        match self.standing {
            _ if self.proof.is_some() => false,
            Standing::Confirmed => false,
            Standing::Open => {
                !matches!(self.fact.contribution(), Contribution::Decision | Contribution::Link)
            }
            Standing::Refuted => true,
        }
    }

    pub(super) fn confirm(&mut self, proof: Option<Change>) {
        (self.standing, self.proof) = (Standing::Confirmed, self.proof.take().or(proof));
    }

    /// Turns a `NoOverlap` fact into a plain `Answered` if a fork with overlapping quorums gave the same answer.
    pub(super) fn withdraw_unproven_blame(&mut self) {
        if let (Fact::NoOverlap { r, .. }, Standing::Refuted) = (&self.fact, self.standing) {
            self.fact = Fact::Answered { needed: *r, behind: Vec::new() };
        }
    }
}

impl Fact {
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
            Self::Internal(Finding::Action(action, _)) => Some(&action.scripted()?.command),
            _ => None,
        }
    }

    /// Returns true if the fact describes a whole request, not one moment. Its step carries the time when the request
    /// began.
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
            Self::Internal(Finding::Waited { .. } | Finding::ExtraRounds { .. }) => true,
            Self::Internal(Finding::Queue { effect, .. }) => {
                matches!(effect, super::QueueEffect::Took(_))
            }
            Self::Internal(Finding::Decided(step)) => step.is_delay(),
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
            | Self::Internal(
                Finding::ExpiredByClock(op)
                | Finding::ElectedWithout(op)
                | Finding::GraceOver { write: op, .. }
                | Finding::Drifted { write: op, .. }
                | Finding::RepairedStandIn { read: op, .. }
                | Finding::Decided(super::Deciding::FinishedBy { by: op, .. }),
            )
            | Self::TtlRanOut { write: op, .. } => op == request,
            Self::Internal(Finding::Merging(ref fact)) => fact.request() == Some(request),
            Self::Concurrent { write, other }
            | Self::Internal(
                Finding::Truncated { write, other }
                | Finding::CellsOutranked { write, winner: other, .. }
                | Finding::HiddenByExpired { older: write, expired: other }
                | Finding::ReadMissed { write, read: other },
            )
            | Self::OlderTimestamp { write, winner: other }
            | Self::Overwritten { write, winner: other }
            | Self::Unseen { write, put: other, .. } => request == write || request == other,
            _ => false,
        }
    }

    /// Returns true if both facts would be worded the same. Two facts about a node that is down or paused can match even if
    /// their peers differ, because no peer can reach that node.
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

/// What happened, or didn't happen, at a step's nodes or client.
#[derive(Clone, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
#[cfg_attr(test, derive(strum::VariantNames))]
pub enum Fact {
    Wrote(OpId),
    NeverWritten,
    Acknowledged {
        write: OpId,
        needed: u8,
    },
    /// The step's nodes stored the write that the question is about.
    Stored {
        needed: u8,
    },
    /// The step's nodes answered a read. The nodes in `behind` lacked the data that the read returned.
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
    /// A message between `peer` and the step's nodes or client didn't arrive.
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
    /// The step's nodes are the first N nodes clockwise from the key.
    Placement,
    /// The coordinator gave a write its clock.
    Clocked(OpId),
    /// The step's nodes stood in for a read, without having seen the write.
    EmptyStandIn,
    /// Nobody had sent the write to the step's nodes.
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
    /// The step's nodes received the write, but didn't keep it.
    Ignored,
    /// The step's nodes purged a tombstone.
    Purged,
    /// The step's nodes answered a read with a deleted value.
    Survived,
    /// The value's TTL ran out. No longer produced, but kept because it's part of a released API.
    Expired,
    Suspected(NodeId),
    /// A fault, an operator's action or an initial value.
    Commanded(Rc<Command>),
    /// This rule was switched off, as in "anti-entropy was off".
    Without(Rule),
    /// Several faults overlapped. This is the last resort, if no fork confirms a single step.
    OverlappingFaults,
    /// The step's nodes acknowledged a write, but some didn't keep it.
    Confirmed {
        needed: u8,
    },
    /// The step's nodes answered a read, and none of them had confirmed the write.
    NoOverlap {
        r: u8,
        w: u8,
        n: u8,
    },
    /// The step's nodes answered a read without the leader.
    FromFollower {
        leader: NodeId,
    },
    /// The leader answered a read.
    FromLeader {
        /// Whether the client had asked for a read from the leader.
        is_strong: bool,
    },
    /// The step's node couldn't confirm its term for a strongly consistent read.
    Unconfirmed,
    /// The leader had a newer write but didn't return it, because too few replicas had confirmed it.
    Withheld,
    /// The step's node was promoted, and `old` kept taking writes.
    Unfenced {
        old: NodeId,
    },
    /// This write was refused, timed out or hadn't ended when a read missed it.
    Unacknowledged(OpId),
    /// This earlier read had returned the write that is now missing.
    ReadBefore(OpId),
    /// The step's node stored hints for a write at level ANY, but only after it had waited for the replicas.
    LateHints,
    /// A request with a sloppy quorum was refused, because too few nodes seemed up even with stand-ins.
    TooFewStandIns {
        op: OpId,
        needed: u8,
    },
    /// The step's nodes stored a write that timed out.
    KeptAnyway,
    /// The single leader was down or paused.
    LeaderOut(Obstacle),
    Elected {
        old: NodeId,
    },
    /// The step's node became the leader without having this write.
    PromotedWithout(OpId),
    /// The leader had given up on semi-synchronous replication.
    StoppedWaiting,
    /// The step's nodes received a write that is older than a purge. `from` had kept that write for them.
    OldHint {
        from: Endpoint,
        write: OpId,
    },
    /// Semi-synchronous replication timed out on this write, and the leader acknowledged it alone.
    WaitedInVain(OpId),
    /// The step's nodes had been wiped, and got their data back from `leader`, the cluster's single leader.
    Refilled {
        leader: NodeId,
    },
    /// The step's nodes both accepted writes as leader.
    TwoLeaders,
    /// The step's nodes hold a write back until an earlier one in the log arrives.
    Deferred,
    /// This read repaired the step's nodes.
    Repaired(OpId),
    /// The step's nodes dropped their copy after handing it over.
    PassedOn,
    /// The step's nodes weren't replicas yet when the write was made.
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
    /// The step's nodes come first in a preference list that the scenario pinned.
    FixedList,
    /// Under a single leader, every node is a replica.
    FullCopies,
    /// The key's replicas are still the step's nodes: a membership change didn't move the key.
    Unmoved,
    /// The step's nodes stay the replicas until a change of members has moved the data.
    ChangeUnderWay,
    /// A change of members waits for the step's nodes, which are down.
    ChangeWaits,
    /// This request waited for the step's node, which is in another data center.
    Distant {
        op: OpId,
        one_way: SimDuration,
    },
    /// The single copy of a write that was sent to the data center of the step's node didn't arrive there.
    Relayed {
        relay: Endpoint,
        /// The copy's travel time between the data centers, or `None` if it's lost or held.
        one_way: Option<SimDuration>,
    },
    /// The step's nodes are all of the key's replicas, because there are too few nodes for this N.
    FewerThanN(u8),
    #[expect(private_interfaces, reason = "new facts are no promise")]
    #[strum(transparent)]
    Internal(Finding),
}

/// What a message that didn't arrive was carrying.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cargo {
    Copy,
    Tombstone,
    Hint,
    Request,
    /// An answer from the step's nodes. Every other kind of cargo travels to them instead.
    Answer,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
#[cfg_attr(test, derive(strum::VariantNames))]
pub enum Obstacle {
    Down,
    PeerDown,
    Paused,
    PeerPaused,
    Partition,
    Lost,
    Late,
    Held,
    /// The peer believed that the step's nodes were down, so it sent them nothing.
    Suspected,
}
