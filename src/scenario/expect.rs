//! Expectations: a script's assertions about the run so far. A failed expectation reports what it found and
//! doesn't stop the run.

mod choice;
mod cluster;
mod comparison;
mod judged;
mod keys;
mod nested;
mod observed;
mod operations;
mod ring;
mod traffic;
mod verify;
mod watch;

pub(super) use choice::{AllOf, Binding};
pub use observed::Observed;
pub(super) use observed::Work;
pub(super) use verify::finished;
pub(super) use watch::{Watched, Watches};

use super::compiled::PlannedStep;
use super::format::{
    Amount, BeliefWord, Clock, KeyCounts, KindWord, Measure, OutcomeWord, QuorumInForce,
    RelationWord, Session, Value, VisitCounts,
};
use crate::dynamo;
use crate::dynamo::ids::{ClientId, NodeId};
use crate::dynamo::message::MessageKind;
use crate::dynamo::quorum::plan::Replica;
use crate::scenario::place::Path;
use crate::time::SimTime;
use std::collections::BTreeSet;
use std::rc::Rc;

/// An operation's position among the script's operations.
pub type OpIndex = u32;

/// The operation that an expectation refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Subject {
    /// An operation started by the script.
    Scripted(OpIndex),
    /// An operation bound by `as`, as an index into the bindings in scope.
    Chosen(usize),
}

/// A compiled expectation.
#[derive(Clone, Debug)]
pub(super) enum Expected {
    Operation {
        op: Subject,
        outcome: Option<OutcomeWord>,
        record: ExpectedRecord,
        acks: Option<Vec<NodeId>>,
    },
    Node {
        node: NodeId,
        /// The key whose copy is checked, or `None` if only the node's hints are.
        key: Option<Rc<str>>,
        hint_for: Option<NodeId>,
        record: ExpectedRecord,
        absent: Option<bool>,
        tombstone: Option<bool>,
        hints: Option<Vec<NodeId>>,
    },
    Plan {
        via: NodeId,
        key: Rc<str>,
        serves: Vec<Replica>,
    },
    PreferenceList {
        key: Rc<str>,
        nodes: Vec<NodeId>,
    },
    Agreement {
        key: Rc<str>,
        converged: bool,
    },
    Relation {
        a: Subject,
        b: Subject,
        is: RelationWord,
    },
    Verdict {
        key: Rc<str>,
        verdict: VerdictClaim,
    },
    LiveVersions {
        key: Rc<str>,
        is: Amount,
    },
    MostSiblings {
        watch: usize,
        at_most: u64,
    },
    Some {
        filter: OperationFilter,
        count: Amount,
    },
    Stored {
        op: Subject,
        nodes: Vec<NodeId>,
    },
    Written {
        op: Subject,
        clock: Clock,
    },
    Order {
        first: Subject,
        second: Subject,
    },
    Messages {
        kind: Option<MessageKind>,
        count: Amount,
    },
    Members(Vec<NodeId>),
    Quorum(QuorumInForce),
    Knows {
        node: NodeId,
        peer: NodeId,
        is: BeliefWord,
    },
    Session {
        client: Option<ClientId>,
        key: Option<Rc<str>>,
        holds: Session,
    },
    Resurrected {
        key: Option<Rc<str>>,
        count: Amount,
    },
    Ring {
        claim: RingClaim,
        /// Whether to count all N replicas of a key, instead of only the first.
        copies: bool,
        is: Measure,
    },
    Keys(KeyCounts),
    NodesDown(Amount),
    Traffic(Box<VisitCounts>),
    All(AllOf),
    Any(Vec<Expected>),
    Not(Box<Expected>),
    Trial(Trial),
    /// An expectation that is tracked over the whole run. Holds its index in the scenario's list of such expectations.
    Watched(usize),
}

/// Selects the operations that a scenario's `some` expectation looks at.
#[derive(Clone, Debug)]
pub(super) struct OperationFilter {
    pub kind: KindWord,
    pub client: Option<ClientId>,
    pub key: Option<Rc<str>>,
    pub outcome: Option<OutcomeWord>,
    pub values: Option<BTreeSet<Value>>,
}

/// The ring metric to check.
#[derive(Clone, Copy, Debug)]
pub(super) enum RingClaim {
    Share(NodeId),
    /// The largest share divided by the mean.
    GreatestOverMean,
    /// The fraction of the ring that has changed owner since this time.
    Moved(SimTime),
}

/// Steps to run in a copy of the run, and the expectations to check afterward.
#[derive(Clone, Debug)]
pub(super) struct Trial {
    /// The location of the steps in the file.
    pub path: Path,
    pub steps: Vec<PlannedStep>,
    pub expect: AllOf,
}

/// The expected values and clock of a copy.
#[derive(Clone, Debug, Default)]
pub(super) struct ExpectedRecord {
    pub values: Option<BTreeSet<Value>>,
    pub clock: Option<Clock>,
}

/// The expected results of a key's consistency checks.
#[derive(Clone, Debug, Default)]
pub(super) struct VerdictClaim {
    /// The key's initial value, if specified. `Some(None)` means it had no value.
    pub initial: Option<Option<dynamo::value::Value>>,
    pub linearizable: Option<bool>,
    pub sequential: Option<bool>,
    pub regular: Option<bool>,
    pub stale_reads: Option<Amount>,
    pub lost_acknowledged_writes: Option<Amount>,
    pub lost_updates: Option<Amount>,
}

impl VerdictClaim {
    pub fn can_fail(&self) -> bool {
        self.linearizable.is_some()
            || self.sequential.is_some()
            || self.regular.is_some()
            || self.stale_reads.is_some()
            || self.lost_acknowledged_writes.is_some()
            || self.lost_updates.is_some()
    }
}

/// The result of checking an expectation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub held: bool,
    /// The actual value in file notation, plus the expected value if it differs.
    pub found: String,
    /// Whether the check was inconclusive. If so, both the expectation and its negation fail.
    pub is_undecided: bool,
}

impl Finding {
    pub(in crate::scenario) fn of(held: bool, found: String) -> Self {
        Self { held, found, is_undecided: false }
    }

    pub(in crate::scenario) fn failed(found: String) -> Self {
        Self::of(false, found)
    }

    pub(in crate::scenario) fn undecided(found: String) -> Self {
        Self { held: false, found, is_undecided: true }
    }
}
