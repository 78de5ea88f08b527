//! Checks whether a key behaves like a regular register.
//!
//! A register is regular if each read returns the last value written before it began, or the value of a
//! concurrent write (Lamport, "On interprocess communication", 1986). This is the most that R + W > N
//! guarantees. It is weaker than linearizability: two reads during one write may see the new value and then
//! the old one.
//!
//! Lamport assumes one writer. For several, we use the weakest condition of Shao, Welch, Pierce and Lee
//! ("Multiwriter consistency conditions for shared memory registers", 2011): each read must fit some order of
//! the writes that respects real time, but reads needn't agree on the order. A read may therefore return any
//! write that began before the reply arrived, unless another acknowledged write ran entirely between the two.
//!
//! This verdict distinguishes overlapping quorums from non-overlapping ones, since neither is linearizable.

use super::history::{KeyHistory, OperationId};
use super::table::{Read, Table};

/// Why a read violates regularity.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Irregularity {
    /// The read returned several values, but a register holds only one.
    Siblings,
    /// No write of the returned value began before the reply arrived.
    NeverWritten,
    /// The returned value was overwritten before the read began.
    Overwritten {
        /// The newest write that was complete when the read began.
        by: OperationId,
    },
}

/// A read that violates regularity.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct IrregularRead {
    pub read: OperationId,
    pub why: Irregularity,
}

/// The result of the regularity check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Regularity {
    /// The reads that violate regularity, in invocation order.
    pub irregular_reads: Vec<IrregularRead>,
}

impl Regularity {
    /// Returns true if every answered read is regular.
    pub fn holds(&self) -> bool {
        self.irregular_reads.is_empty()
    }
}

/// Checks whether the key behaves like a regular register, judging each answered read on its own.
pub fn regular(history: &KeyHistory) -> Regularity {
    let table = Table::new(history);
    let irregular_reads = table
        .reads
        .iter()
        .filter_map(|read| {
            let why = irregularity(&table, read)?;
            Some(IrregularRead { read: read.id, why })
        })
        .collect();
    Regularity { irregular_reads }
}

fn irregularity(table: &Table<'_>, read: &Read<'_>) -> Option<Irregularity> {
    let Some(content) = read.content() else {
        return Some(Irregularity::Siblings);
    };
    if table.sources(read, content).next().is_none() {
        return Some(Irregularity::NeverWritten);
    }
    if table.current_sources(read, content).next().is_some() {
        return None;
    }
    let by = table.writes[table.newest_complete_before(read.invoked)].id;
    Some(Irregularity::Overwritten { by })
}
