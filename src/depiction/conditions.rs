//! What the panels show about conditional puts and Paxos.

use crate::dynamo::intent::Condition;
use crate::dynamo::policy::KnobValue;
pub(crate) use crate::dynamo::value::seat_number;
use crate::dynamo::version::Record;
use crate::time::SimTime;

/// Returns the condition for a client's next put: the key must still match `held`, the copy in the client's last reply. If
/// the key is a seat to book, the condition is always that the seat is free, even if the client has seen who has it.
pub(crate) fn next_condition(key: &str, held: Option<&Record>) -> Condition {
    Condition::of(held.filter(|_| seat_number(key).is_none()))
}

/// A client's choice to put only if the key is unchanged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ConditionPanel {
    pub title: &'static str,
    /// The next put's condition, as a sentence.
    pub meaning: String,
    /// Whether the client's last request for its key ended with a failed condition.
    pub has_failed: bool,
    pub has_serial_reads: bool,
    /// The switch between SERIAL and LOCAL_SERIAL. `None` without several data centers.
    pub voters: Option<VotersSwitch>,
}

/// The cluster's choice between SERIAL and LOCAL_SERIAL.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct VotersSwitch {
    pub meaning: String,
    pub is_local: bool,
    /// The value that pressing the switch sets.
    pub other: KnobValue,
}

/// Why a conditional put or serial read has an unknown outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Undecided {
    Outvoted,
    NoMajority,
    Queued,
    /// Too few replicas were up for the commit phase of Paxos.
    Uncommitted,
}

/// An action that rewinds to `at`, and crashes `node`, a transaction's coordinator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct CrashAt {
    pub node: u16,
    pub at: SimTime,
}
