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
    /// A change that proves this step is a cause: replaying with it prevents the step and gives another answer.
    pub proof: Option<Change>,
    pub(super) standing: Standing,
    /// Which setting decided how many confirmations the fact's write needed.
    pub(crate) counted: Counted,
    /// The actions that this step of the explanation mentions in passing, such as the restart after a crash.
    pub(crate) asides: Vec<Rc<Action>>,
    /// The consistency level of the request that the fact is about, if there are several data centers.
    pub(crate) counting: Option<Counting>,
    /// The trace's entry for `event`, unless it was dropped to save memory.
    pub(crate) source: Option<TraceEvent>,
    /// Each node or client in this step of the explanation, with the trace event at which the fact was true of it.
    pub(crate) moments: Vec<(Endpoint, u32)>,
    /// The time of the last event in `moments`.
    pub(crate) until: SimTime,
    /// The two ends of each undelivered message, if the step's fact is `Unreached`. One end is the fact's peer, and the
    /// other is one of `places`.
    pub(crate) links: Vec<(Endpoint, Endpoint)>,
    /// The write whose copy or hint the fact is about.
    pub(crate) write: Option<OpId>,
    /// The hint window's length, and the replicas that got no hint because they were down for longer than that.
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

/// Whether what-if replays confirm a step of an explanation as a cause, refute it, or leave that open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Standing {
    /// The suspected cause mattered: a replay without it gives another answer, or a much faster one.
    Confirmed,
    /// No what-if replay can prevent this step, so it's neither confirmed nor refuted as a cause.
    Open,
    /// The suspected cause didn't matter: a replay without it gives the same answer.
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

    /// Returns true if the step only gives context and isn't a cause of the answer. That's so if what-if replays refuted
    /// it. An unconfirmed step is also background, unless it's the rule or decision behind the answer.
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

    /// Stops blaming R + W ≤ N if a replay with overlapping quorums gave the same answer. The `NoOverlap` fact becomes a
    /// plain `Answered`.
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
                | Finding::Remembered(op)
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

/// What happened, or didn't happen, in one step of an explanation. The step names the nodes or the client involved.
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
    #[expect(private_interfaces, reason = "new facts are no promise")]
    #[strum(transparent)]
    Internal(Finding),
}

/// The payload of a message that didn't arrive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cargo {
    Copy,
    Tombstone,
    Hint,
    Request,
    /// An answer sent by the nodes in this step of the explanation. All other variants travel to those nodes.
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
    /// The peer sent nothing to the nodes in this step of the explanation, because it believed that they were down.
    Suspected,
}
