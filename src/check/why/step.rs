//! The steps of an explanation, as data. `text::why` has their sentences.

use super::relevance::Contribution;
use super::{Action, Change, Fact};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::note::Reason;
use crate::dynamo::quorum::counting::Counting;
use crate::sim::trace::TraceEvent;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// One numbered step of an explanation.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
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
