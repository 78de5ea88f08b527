//! The checkers' input: the operations on one key, as the clients saw them.
//!
//! A history records each request, when it left the client and when the reply arrived (Herlihy & Wing,
//! "Linearizability: a correctness condition for concurrent objects", TOPLAS 1990, section 2). Apart from
//! each write's context it contains no cluster state, so verdicts don't depend on what the cluster believes.
//!
//! [`KeyHistory::new`] validates its input. Otherwise a recording bug, such as a reply before its request,
//! would be reported as a consistency violation.

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::fmt;

use super::returned::Returned;
use super::rows::Rows;
use crate::time::SimTime;

/// An operation's ID, unique within its history.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct OperationId(pub u32);

impl OperationId {
    /// Represents the initial value in contexts and in sets of surviving writes. No operation may use this
    /// ID.
    pub const INITIAL: Self = Self(u32::MAX);
}

/// A value, interned by the caller: equal values have equal numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ValueId(pub u32);

/// A point in the run. Only the sequence number determines order, because many events share a time under
/// manual delivery. On a tie, a request comes before a reply, so the operations overlap.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Moment {
    /// The simulated time, for display.
    pub at: SimTime,
    /// Must be less than [`Moment::SEQUENCE_LIMIT`].
    pub sequence: u64,
}

impl Moment {
    /// Sequence numbers stay below this, leaving room for the sentinels "before everything" and "never".
    pub const SEQUENCE_LIMIT: u64 = u64::MAX - 1;
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum OperationKind {
    Write {
        /// The value written. `None` for a delete.
        value: Option<ValueId>,
    },
    Read {
        /// The values returned: none if the key wasn't found, several if it has siblings.
        values: BTreeSet<ValueId>,
    },
}

/// How an operation ended, as far as its client knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum OperationOutcome {
    Ok,
    /// Refused before anything was sent, so it had no effect.
    Unavailable,
    /// Timed out. A write may take effect at any later time, or never.
    Unknown,
    /// Still running when the history ends. Treated like `Unknown`.
    Pending,
    /// An implicit delete that happens when a value expires. Treated like `Unknown`, except that it replaces only the
    /// expired value.
    ByItself,
}

/// One client operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Operation {
    pub id: OperationId,
    pub client: u32,
    pub kind: OperationKind,
    /// When the request left the client.
    pub invoked: Moment,
    /// When the reply arrived, or the client gave up.
    pub completed: Option<Moment>,
    pub outcome: OperationOutcome,
    /// When the write's context became final. That's no later than when the write was coordinated. The coordinator can add
    /// to the client's context: it reads before a delete, and a leader orders each write after those it has already
    /// accepted. A write can't replace one created later.
    pub made: Moment,
    /// The earlier writes that this write replaces. Its client or coordinator had read them, or its leader had accepted
    /// them. Indirectly covered writes may be omitted. This isn't derived from the stored vector clock, because a reused
    /// dot would make a lost write look superseded.
    pub context: Vec<OperationId>,
}

/// Why a list of operations isn't a valid history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HistoryError {
    /// The ID is used twice, or is [`OperationId::INITIAL`].
    NameTaken(OperationId),
    /// This operation was invoked before the one listed ahead of it.
    OutOfOrder(OperationId),
    /// This operation completes before it is invoked, by sequence number or by time.
    CompletedBeforeInvoked(OperationId),
    /// This operation is `Ok` without a completion, or `Pending` with one.
    OutcomeContradictsCompletion(OperationId),
    /// A sequence number of this operation reaches [`Moment::SEQUENCE_LIMIT`].
    SequenceTooLarge(OperationId),
    /// This operation's `made` field is earlier than its invocation, or later than its acknowledgment.
    MadeOutOfTime(OperationId),
    /// A context entry isn't an earlier write, or is a write that was refused.
    NotAnEarlierWrite {
        operation: OperationId,
        /// The context entry that isn't an earlier write, or that names a refused one.
        named: OperationId,
    },
}

impl fmt::Display for HistoryError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::NameTaken(id) => write!(formatter, "operation {}: the name is taken", id.0),
            Self::OutOfOrder(id) => {
                write!(formatter, "operation {}: invoked before its predecessor in the list", id.0)
            }
            Self::CompletedBeforeInvoked(id) => {
                write!(formatter, "operation {}: completed before it was invoked", id.0)
            }
            Self::OutcomeContradictsCompletion(id) => {
                write!(formatter, "operation {}: its outcome contradicts its completion", id.0)
            }
            Self::SequenceTooLarge(id) => {
                write!(formatter, "operation {}: sequence number too large", id.0)
            }
            Self::MadeOutOfTime(id) => {
                write!(formatter, "operation {}: version created outside its interval", id.0)
            }
            Self::NotAnEarlierWrite { operation, named } => write!(
                formatter,
                "operation {}: its context names {}, which isn't an earlier write",
                operation.0, named.0
            ),
        }
    }
}

impl Error for HistoryError {}

/// A key's initial value and its operations, in invocation order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyHistory {
    initial: Option<ValueId>,
    operations: Vec<Operation>,
    /// The writes that each read returned, in a store that keeps siblings. `None` if only the reads' values are known.
    returned: Option<BTreeMap<OperationId, Returned<OperationId>>>,
    /// The value that each conditional write expects to find. `None` means that it expects no value.
    conditions: BTreeMap<OperationId, Option<ValueId>>,
    /// Set if the values are rows that merge cell by cell.
    rows: Option<Rows>,
}

impl KeyHistory {
    /// Validates `operations`, which must be sorted by invocation sequence number.
    ///
    /// # Errors
    /// Reports the first operation that contradicts itself or an earlier one.
    pub fn new(initial: Option<ValueId>, operations: Vec<Operation>) -> Result<Self, HistoryError> {
        let mut made: BTreeMap<OperationId, Option<(u64, usize)>> =
            BTreeMap::from([(OperationId::INITIAL, Some((0, 0)))]);
        let mut latest = 0;
        for (operation, place) in operations.iter().zip(1..) {
            let id = operation.id;
            if operation.invoked.sequence < latest {
                return Err(HistoryError::OutOfOrder(id));
            }
            latest = operation.invoked.sequence;
            check_moments(operation)?;
            let is_write = matches!(operation.kind, OperationKind::Write { .. });
            let may_be_named = is_write && operation.outcome != OperationOutcome::Unavailable;
            let at = may_be_named.then_some((operation.made.sequence, place));
            if made.insert(id, at).is_some() {
                return Err(HistoryError::NameTaken(id));
            }
        }
        for (operation, place) in operations.iter().zip(1..) {
            let own = (operation.made.sequence, place);
            for &named in &operation.context {
                if !made.get(&named).is_some_and(|at| at.is_some_and(|at| at < own)) {
                    return Err(HistoryError::NotAnEarlierWrite { operation: operation.id, named });
                }
            }
        }
        Ok(Self { initial, operations, returned: None, conditions: BTreeMap::new(), rows: None })
    }

    pub(super) fn with_rows(self, rows: Option<Rows>) -> Self {
        Self { rows, ..self }
    }

    pub(super) const fn rows(&self) -> Option<&Rows> {
        self.rows.as_ref()
    }

    pub(super) fn with_versions(self, of: BTreeMap<OperationId, Returned<OperationId>>) -> Self {
        Self { returned: Some(of), ..self }
    }

    /// Turns the writes in `conditions` into compare-and-set operations. Each takes effect only if the register holds the
    /// given value, or is empty if that is `None`. A compare-and-set that failed should be listed in the history as a read.
    #[must_use]
    pub fn with_conditions(self, conditions: BTreeMap<OperationId, Option<ValueId>>) -> Self {
        Self { conditions, ..self }
    }

    pub(super) const fn conditions(&self) -> &BTreeMap<OperationId, Option<ValueId>> {
        &self.conditions
    }

    pub(super) fn knows_versions(&self) -> bool {
        self.returned.is_some()
    }

    pub(super) fn returned(&self, read: OperationId) -> Option<&Returned<OperationId>> {
        self.returned.as_ref()?.get(&read)
    }

    pub const fn initial(&self) -> Option<ValueId> {
        self.initial
    }

    /// Returns the operations in invocation order.
    pub fn operations(&self) -> &[Operation] {
        &self.operations
    }
}

fn check_moments(operation: &Operation) -> Result<(), HistoryError> {
    let id = operation.id;
    let completed = operation.completed;
    let contradicts = match operation.outcome {
        OperationOutcome::Ok => completed.is_none(),
        OperationOutcome::Pending | OperationOutcome::ByItself => completed.is_some(),
        OperationOutcome::Unavailable | OperationOutcome::Unknown => false,
    };
    if contradicts {
        return Err(HistoryError::OutcomeContradictsCompletion(id));
    }
    let last = completed.unwrap_or(operation.invoked);
    if last.sequence < operation.invoked.sequence || last.at < operation.invoked.at {
        return Err(HistoryError::CompletedBeforeInvoked(id));
    }
    let made = operation.made.sequence;
    if made < operation.invoked.sequence
        || (operation.outcome == OperationOutcome::Ok && made > last.sequence)
    {
        return Err(HistoryError::MadeOutOfTime(id));
    }
    if last.sequence.max(made) >= Moment::SEQUENCE_LIMIT {
        return Err(HistoryError::SequenceTooLarge(id));
    }
    Ok(())
}
