//! One key's story, as far as it has been read: what each node held, the requests and the messages that matter.
//! Reading on only adds to it, so every earlier moment is a prefix.

mod holdings;
mod reader;

use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::ClientRequest;
use crate::dynamo::version::{Record, Version};
use crate::projection::request::QuorumProgress;
use crate::scene::{End, NodeState, VersionLetter};
use crate::sim::flight::{Flight, Loss};
use crate::text::page::sequence::Incident;
use crate::time::SimTime;
pub(in crate::projection) use reader::Reader;
use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

#[derive(Debug, Default)]
pub(crate) struct Chronicle {
    /// The first is the state before any event.
    pub columns: Vec<Column>,
    pub holdings: Vec<Holding>,
    pub calls: Vec<Call>,
    pub passages: Vec<Passage>,
    pub partitions: Vec<Partition>,
    /// Each write's color. Unlike on the ring, it differs from the one that it replaces, which stands beside it.
    pub colors: BTreeMap<OpId, VersionLetter>,
    /// The column in which each node or client first takes part.
    pub entrances: Vec<(End, usize)>,
    /// The first column in which a copy or a reply has siblings.
    pub first_siblings: Option<usize>,
}

/// An event with its immediate effects.
#[derive(Debug, Default)]
pub(crate) struct Column {
    pub events: Range<u32>,
    pub at: SimTime,
    pub entries: Vec<Entry>,
}

/// The numbers are indexes into the chronicle's lists.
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
    /// Its own come first.
    pub versions: Vec<Held>,
}

#[derive(Clone, Debug)]
pub(crate) struct Held {
    pub version: Rc<Version>,
    pub custody: Custody,
    /// The copy that it's part of.
    pub copy: Rc<Record>,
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
    /// Counts from 0. One client's overlapping requests have different rows.
    pub row: usize,
    /// Its quorum when the client stopped waiting.
    pub quorum: Option<QuorumProgress>,
    /// The version that its coordinator made, and the column.
    pub written: Option<(Rc<Version>, usize)>,
    is_decided: bool,
}

/// A message's way.
#[derive(Debug)]
pub(crate) struct Passage {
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
}

impl Chronicle {
    pub fn call_of(&self, op: OpId) -> Option<usize> {
        self.calls.binary_search_by_key(&op, |call| call.request.op).ok()
    }
}
