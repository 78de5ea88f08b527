//! What the panels show about conditional puts and Paxos.

use crate::dynamo::paxos::Phase;
use crate::time::SimTime;

/// A client's choice to put only if the key is unchanged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ConditionPanel {
    /// The next put's condition, as a sentence.
    pub meaning: String,
    /// Whether the client's last request for its key ended with a failed condition.
    pub has_failed: bool,
    pub has_serial_reads: bool,
}

/// A replica's answer in a phase of Paxos.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Vote {
    /// It agreed after this many microseconds.
    For(Phase, u64),
    Against,
}

/// Why a conditional put or serial read has an unknown outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Undecided {
    Outvoted,
    NoMajority,
    Queued,
}

/// Goes back to a time, and crashes a transaction's coordinator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct CrashAt {
    pub node: u16,
    pub at: SimTime,
}
