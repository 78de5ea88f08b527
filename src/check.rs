//! The consistency checkers.
//!
//! For each key, they examine the clients' requests and replies and the replicas' final state. "R + W > N" only says what
//! the settings promise. The checkers report what the cluster actually did, and name the operations that prove it. Each
//! module starts with its definition and source.
//!
//! A [`Verdict`] has their results for one key. Start with [`why::Inquiry`] to explain one result.

use std::collections::BTreeSet;

use crate::checked::narrow;

mod compare_and_set;
pub(crate) mod consistency;
pub(crate) mod contrast;
pub(crate) mod durability;
pub(crate) mod findings;
pub(crate) mod forecast;
mod history;
pub(crate) mod judge;
pub(crate) mod leader_replay;
mod linearizable;
pub(crate) mod load;
mod lost;
pub(crate) mod lost_updates;
pub(crate) mod merging;
mod order;
mod regular;
mod returned;
pub(crate) mod risks;
mod rows;
pub(crate) mod scale;
mod search;
mod session;
pub mod staleness;
pub(crate) mod sweep;
mod table;
pub mod why;
mod zones;

pub(crate) use history::{
    HistoryError, KeyHistory, Moment, Operation, OperationKind, OperationOutcome,
};
pub use history::{OperationId, ValueId};
pub use linearizable::{Judgement, Linearizability};
pub(crate) use linearizable::{linearizable, linearizable_within};
pub use lost::ResurrectedDelete;
pub(crate) use lost::{lost_acknowledged_writes, resurrected_deletes};
pub(crate) use order::VersionOrder;
pub(crate) use regular::regular;
pub use regular::{IrregularRead, Irregularity, Regularity};
pub(crate) use session::session_guarantees;
pub use session::{BackwardRead, DetachedWrite, ForgottenWrite, SessionGuarantees};
pub use staleness::StaleRead;
pub(crate) use staleness::stale_reads;

/// A key's state at the end of its history, and the rule for replacing its versions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Ending {
    /// The writes that some replica or hint holds, tombstones included;
    /// [`OperationId::INITIAL`] if one holds the initial value.
    pub surviving: BTreeSet<OperationId>,
    /// Whether all replicas hold equal copies.
    pub has_converged: bool,
    /// The rule for when one write may replace another.
    pub order: VersionOrder,
}

/// The results of all checkers for one key.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Verdict {
    /// Whether the operations have a valid total order.
    pub linearizability: Linearizability,
    /// Whether every read is consistent with some order of the writes.
    pub regularity: Regularity,
    /// The reads that missed an acknowledged write.
    pub stale_reads: Vec<StaleRead>,
    /// Violations of the per-client session guarantees.
    pub sessions: SessionGuarantees,
    /// The acknowledged writes that no copy holds, although no later write rightly replaced them.
    pub lost_acknowledged_writes: Vec<OperationId>,
    /// The deleted values that reads returned.
    pub resurrected_deletes: Vec<ResurrectedDelete>,
    /// Whether all replicas hold equal copies.
    pub converged: bool,
}

/// Runs all checkers on one key.
pub(crate) fn verdict(history: &KeyHistory, ending: &Ending) -> Verdict {
    let mut verdict = Verdict {
        linearizability: linearizable(history),
        regularity: regular(history),
        stale_reads: staleness::siblings::stale_reads(history, ending.order),
        sessions: session_guarantees(history, ending.order),
        lost_acknowledged_writes: lost_acknowledged_writes(
            history,
            &ending.surviving,
            ending.order,
        ),
        resurrected_deletes: resurrected_deletes(history, ending.order),
        converged: ending.has_converged,
    };
    if let Some(rows) = history.rows() {
        rows.judge_cells(history, &mut verdict);
    }
    verdict
}

/// Returns true if all copies are equal according to `same`, or if there are none.
pub(crate) fn converged<T: Copy>(
    copies: impl IntoIterator<Item = T>,
    same: impl Fn(T, T) -> bool,
) -> bool {
    let mut copies = copies.into_iter();
    let Some(first) = copies.next() else { return true };
    copies.all(|copy| same(first, copy))
}

/// The number of violations of each kind in a verdict.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    pub irregular_reads: u32,
    pub stale_reads: u32,
    pub read_your_writes: u32,
    pub monotonic_reads: u32,
    pub monotonic_writes: u32,
    pub writes_follow_reads: u32,
    pub lost_acknowledged_writes: u32,
    pub resurrected_deletes: u32,
}

impl Verdict {
    pub fn counts(&self) -> Counts {
        Counts {
            irregular_reads: narrow(self.regularity.irregular_reads.len()),
            stale_reads: narrow(self.stale_reads.len()),
            read_your_writes: narrow(self.sessions.read_your_writes.len()),
            monotonic_reads: narrow(self.sessions.monotonic_reads.len()),
            monotonic_writes: narrow(self.sessions.monotonic_writes.len()),
            writes_follow_reads: narrow(self.sessions.writes_follow_reads.len()),
            lost_acknowledged_writes: narrow(self.lost_acknowledged_writes.len()),
            resurrected_deletes: narrow(self.resurrected_deletes.len()),
        }
    }
}
