//! One key's history, built from the trace read so far: what each node held, the requests and the relevant messages.
//! Reading more only appends to it, so every earlier moment is a prefix.

mod commands;
mod gaps;
mod holdings;
mod partitions;
mod reader;

use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::ClientRequest;
use crate::dynamo::node::Cluster;
use crate::dynamo::version::{Record, Version};
use crate::projection::request::QuorumProgress;
use crate::scene::{End, NodeState, Order, VersionLetter};
use crate::sim::flight::{Flight, Loss};
use crate::text::page::sequence::Incident;
use crate::time::{SimDuration, SimTime};
pub(in crate::projection) use reader::Reader;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::rc::Rc;

#[derive(Debug, Default)]
pub(crate) struct KeyTrace {
    /// The first is the state before any event.
    pub columns: Vec<Column>,
    pub holdings: Vec<Holding>,
    pub calls: Vec<Call>,
    pub flights: Vec<ToldFlight>,
    pub partitions: Vec<Partition>,
    /// Each write's color. Unlike on the ring, it differs from the one that it replaces, which stands beside it.
    pub colors: BTreeMap<OpId, VersionLetter>,
    /// The column in which each node or client first takes part.
    pub entrances: Vec<(End, usize)>,
    /// The first column in which a copy or a reply has siblings.
    pub first_siblings: Option<usize>,
    /// The first column in which clocks explain something else: a read repair, or a new rule for conflicts.
    pub first_comparison: Option<usize>,
    /// What the user did to the whole cluster, or to nodes without a lane.
    pub remarks: Vec<String>,
    /// The columns whose remark includes that of the column before, and takes its place.
    pub restating: BTreeSet<usize>,
    /// When the nodes that joined or left were members.
    pub memberships: BTreeMap<NodeId, Span>,
}

/// An event with its immediate effects.
#[derive(Debug, Default)]
pub(crate) struct Column {
    pub events: Range<u32>,
    pub at: SimTime,
    pub entries: Vec<Entry>,
}

/// The numbers are indexes into the key trace's lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Entry {
    Holds(usize),
    Calls(usize),
    Returns(usize),
    /// A message joins the story, mostly when it's sent.
    Appears(usize),
    Ends(usize),
    Splits(usize),
    Heals,
    Incident(Endpoint, Incident),
    Remark(usize),
    /// This much time passes just before the column.
    Gap(SimDuration),
}

/// The columns in which something begins and ends.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Span {
    pub start: usize,
    pub end: Option<usize>,
}

impl Span {
    const fn open(start: usize) -> Self {
        Self { start, end: None }
    }
}

#[derive(Debug)]
pub(crate) struct Holding {
    pub node: NodeId,
    pub span: Span,
    pub state: NodeState,
    /// The rule for conflicts when it began.
    pub order: Order,
    /// The node's holding before this one.
    previous: Option<usize>,
    /// Its own come first.
    pub versions: Vec<Held>,
}

#[derive(Clone, Debug)]
pub(crate) struct Held {
    pub version: Rc<Version>,
    pub custody: Custody,
    /// The copy that it's part of.
    pub copy: Rc<Record>,
    /// Whether it's a tombstone that reads ignore by now.
    pub is_expired: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Custody {
    Own,
    StandsInFor(NodeId),
    HintFor(NodeId),
}

#[derive(Debug)]
pub(crate) struct Call {
    pub request: Rc<ClientRequest>,
    pub span: Span,
    pub is_merge: bool,
    /// The cluster's rules when it began.
    pub cluster: Rc<Cluster>,
    /// Counts from 0. One client's overlapping requests have different rows.
    pub row: usize,
    /// Its quorum when the client stopped waiting.
    pub quorum: Option<QuorumProgress>,
    /// The version that its coordinator made, and the column.
    pub written: Option<(Rc<Version>, usize)>,
    is_decided: bool,
}

/// A message, and what the diagram tells of it.
#[derive(Debug)]
pub(crate) struct ToldFlight {
    pub flight: Rc<Flight>,
    /// It starts in the last column that isn't after its sending.
    pub span: Span,
    /// A background message appears only once it has changed a copy.
    pub appears: usize,
    pub loss: Option<Loss>,
    pub has_counted: bool,
    pub has_changed_copy: bool,
    /// The column in which its answer counted, or ended a hint.
    pub answered: Option<usize>,
}

#[derive(Debug)]
pub(crate) struct Partition {
    pub span: Span,
    pub sides: Vec<Vec<Endpoint>>,
    /// It names the direction if only one is cut.
    pub label: String,
    /// Whether it cuts off only nodes without a lane, so that a remark stands for it.
    is_elsewhere: bool,
}

impl KeyTrace {
    /// Returns true if the node's previous band has the same label for this version.
    pub fn repeats(&self, holding: &Holding, held: &Held) -> bool {
        let is_alike = |old: &Held| {
            old == held
                && old.is_expired == held.is_expired
                && (holding.order != Order::Clocks || old.copy.clock == held.copy.clock)
        };
        holding.previous.map(|at| &self.holdings[at]).is_some_and(|before| {
            (before.state, before.order) == (NodeState::Up, holding.order)
                && before.versions.iter().any(is_alike)
        })
    }

    pub fn call_of(&self, op: OpId) -> Option<usize> {
        self.calls.binary_search_by_key(&op, |call| call.request.op).ok()
    }
}
