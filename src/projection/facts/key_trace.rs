//! One key's history, built from the trace read so far: what each node held, the requests and the relevant messages.
//! Reading more only appends to it, so every earlier moment is a prefix.

mod commands;
mod gaps;
mod holdings;
mod partitions;
mod reader;
mod repair_source;

use crate::depiction::{End, NodeState, Order, VersionLetter};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::ClientRequest;
use crate::dynamo::node::Cluster;
use crate::dynamo::version::{Record, Version};
use crate::projection::request::QuorumProgress;
use crate::sim::flight::{Flight, Loss};
use crate::text::page::sequence::Incident;
use crate::time::{SimDuration, SimTime};
pub(in crate::projection) use reader::Reader;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::rc::Rc;

#[derive(Debug, Default)]
pub(crate) struct KeyTrace {
    /// The diagram's columns, in time order. The first is the state before any event.
    pub columns: Vec<Column>,
    pub holdings: Vec<Holding>,
    pub calls: Vec<Call>,
    pub flights: Vec<ToldFlight>,
    pub partitions: Vec<Partition>,
    /// Each write's color. Unlike on the ring, a write gets a different color from the write that it replaces, because the
    /// diagram shows both side by side.
    pub colors: BTreeMap<OpId, VersionLetter>,
    /// The diagram column in which each node or client first takes part.
    pub entrances: Vec<(End, usize)>,
    /// The first column in which a copy or a reply has siblings.
    pub first_siblings: Option<usize>,
    /// The first column that needs vector clocks to explain a read repair or a new conflict rule. Columns that need them
    /// only to explain siblings don't count.
    pub first_comparison: Option<usize>,
    /// The diagram's remarks on what the user did to the whole cluster, or to nodes without a lane.
    pub remarks: Vec<String>,
    /// The diagram's columns that restate a remark. Each one's remark includes the previous column's remark and replaces
    /// it.
    pub restating: BTreeSet<usize>,
    /// For each node that joined or left, the columns in which it was a member.
    pub memberships: BTreeMap<NodeId, Span>,
}

/// One column of the diagram: an event with its immediate effects.
#[derive(Debug, Default)]
pub(crate) struct Column {
    pub events: Range<u32>,
    pub at: SimTime,
    pub entries: Vec<Entry>,
}

/// One thing that happens in a column. The numbers are indexes into the `KeyTrace`'s lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Entry {
    Holds(usize),
    Calls(usize),
    Returns(usize),
    /// A message first appears in the diagram, usually when it's sent.
    Appears(usize),
    Ends(usize),
    Splits(usize),
    Heals,
    Incident(Endpoint, Incident),
    Remark(usize),
    /// A break in the time axis: this much time passes just before the column.
    Gap(SimDuration),
}

/// A range of the diagram's columns. `end` is `None` while it's still open.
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
    /// How the policy ordered conflicting versions when the node began to hold these versions.
    pub order: Order,
    /// The index of the node's previous entry in `holdings`.
    previous: Option<usize>,
    /// The versions that the node holds, with its own before those that it keeps for others.
    pub versions: Vec<Held>,
}

#[derive(Clone, Debug)]
pub(crate) struct Held {
    pub version: Rc<Version>,
    pub custody: Custody,
    /// The copy that the version is part of.
    pub copy: Rc<Record>,
    /// Whether the version is an expired tombstone, which reads ignore.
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
    /// The items that the put takes out of its client's cart, if that's all it does.
    pub removed: Vec<Rc<str>>,
    /// The cluster's rules when the request began.
    pub cluster: Rc<Cluster>,
    /// The request's row in its client's lane, counted from 0. One client's overlapping requests have different rows.
    pub row: usize,
    /// The state of the request's quorum when the client stopped waiting.
    pub quorum: Option<QuorumProgress>,
    /// The version that the request wrote, and the diagram column in which its coordinator created that version.
    pub written: Option<(Rc<Version>, usize)>,
    is_decided: bool,
}

/// A message, with what the diagram shows about it.
#[derive(Debug)]
pub(crate) struct ToldFlight {
    pub flight: Rc<Flight>,
    /// The columns in which the message is in flight. The span starts in the last column at or before the time when the
    /// message was sent.
    pub span: Span,
    /// The column in which the message is first drawn. A background message appears only once it has changed a copy.
    pub appears: usize,
    pub loss: Option<Loss>,
    pub has_counted: bool,
    pub has_changed_copy: bool,
    /// Whether the message explains a note: one about its own arrival, or a read repair that spreads what it brought.
    pub has_note: bool,
    /// The column in which the answer to this message counted toward a quorum, or removed a hint.
    pub answered: Option<usize>,
}

impl ToldFlight {
    /// Returns true if a node sent the message to itself.
    pub fn is_loop(&self) -> bool {
        self.flight.envelope.from == self.flight.envelope.to
    }
}

#[derive(Debug)]
pub(crate) struct Partition {
    pub span: Span,
    pub sides: Vec<Vec<Endpoint>>,
    /// The partition's label. It names the direction if only one direction is cut.
    pub label: String,
    /// Whether the partition cuts off only nodes that have no lane in the diagram. If so, the diagram shows a remark
    /// instead of drawing the partition.
    is_elsewhere: bool,
}

impl KeyTrace {
    /// Returns true if the label of the version `held` hasn't changed. It compares `holding` (what a node stores for the
    /// key) with what that node stored just before.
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

    /// Returns true if the entry begins something that the user did.
    pub fn is_action(&self, entry: Entry) -> bool {
        match entry {
            Entry::Holds(holding) => self.holdings[holding].state != NodeState::Up,
            Entry::Calls(_)
            | Entry::Splits(_)
            | Entry::Heals
            | Entry::Remark(_)
            | Entry::Gap(_) => true,
            _ => false,
        }
    }

    pub fn call_of(&self, op: OpId) -> Option<usize> {
        self.calls.binary_search_by_key(&op, |call| call.request.op).ok()
    }
}
