//! Checks the four session guarantees of Terry et al., "Session guarantees for weakly consistent replicated
//! data" (PDIS 1994). They cover what a single user notices first, such as their own comment missing from a
//! page.
//!
//! Terry defines the guarantees over a server's writes, but a client sees only replies. Here a read
//! *reflects* a write if its reply could have come from a replica that had the write:
//! - With [`VersionOrder::Causal`], replicas keep siblings, so the reply must show the write or one that
//!   replaces it. In a run, that's the rule for stale reads: the reply's versions are known, tombstones
//!   included. In a history of values, tombstones are invisible, so reflecting a delete that replaces the
//!   write also counts.
//! - With [`VersionOrder::LastWriteWins`], only one write is visible, and it must not be one that the write
//!   in question replaces.
//! - A delete is reflected unless it replaces every write of some returned value.
//!
//! If several writes have the returned value, the checker assumes one that avoids a violation. An operation
//! precedes another in a session if its reply arrived before the other was sent. The guarantees are:
//! - *Read your writes*: a read reflects its session's earlier acknowledged writes.
//! - *Monotonic reads*: a read reflects the writes that its session read earlier.
//! - *Monotonic writes*: a read that shows a write reflects the writer's earlier acknowledged writes.
//! - *Writes follow reads*: a read that shows a write reflects what the writer read earlier.
//!
//! Once a session knows a write's replacement, only the replacement is required. Violations of the last two
//! guarantees aren't observable under `LastWriteWins`, because a reply with the later write says nothing
//! about the earlier one. Reordering by clock skew appears as a stale read or lost write instead.

use crate::sort::{Gather, Sorted};
use std::collections::{BTreeMap, BTreeSet};

use super::history::{KeyHistory, OperationId};
use super::lost::replaces_every_source;
use super::order::{Supersession, VersionOrder};
use super::table::{INITIAL, Read, RegisterContent, Table};

/// A read that misses an earlier acknowledged write from its own session.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ForgottenWrite {
    pub write: OperationId,
    pub read: OperationId,
}

/// A read that misses something an earlier read in its session returned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BackwardRead {
    pub earlier: OperationId,
    pub later: OperationId,
}

/// A read that shows a write but misses something the writer had already written or read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DetachedWrite {
    /// An earlier operation by the client of `write`, whose result `read` misses. It's either that client's own write, or
    /// the read through which that client saw the missed write.
    pub before: OperationId,
    /// The write that the read shows. Its client made it after the operation `before`.
    pub write: OperationId,
    /// The offending read, which may be from any client.
    pub read: OperationId,
}

/// The observed violations of each session guarantee. "Read your writes" and "monotonic reads" list at most one per read.
/// The other two guarantees list at most one per write.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SessionGuarantees {
    pub read_your_writes: Vec<ForgottenWrite>,
    pub monotonic_reads: Vec<BackwardRead>,
    pub monotonic_writes: Vec<DetachedWrite>,
    pub writes_follow_reads: Vec<DetachedWrite>,
}

/// Checks the session guarantees, such as read your writes, for every client.
pub fn session_guarantees(history: &KeyHistory, order: VersionOrder) -> SessionGuarantees {
    let table = Table::new(history);
    let relation = Supersession::new(history, &table, order);
    let judge = Judge::new(&table, &relation, order);
    let mut found = SessionGuarantees::default();
    let clients: BTreeSet<u32> =
        history.operations().iter().map(|operation| operation.client).gather();
    for client in clients {
        judge.session(client, &mut found);
    }
    found
}

/// Lists one client's violations of monotonic reads.
pub(super) fn backward_reads(
    history: &KeyHistory,
    order: VersionOrder,
    client: u32,
) -> Vec<BackwardRead> {
    let table = Table::new(history);
    let relation = Supersession::new(history, &table, order);
    let mut found = SessionGuarantees::default();
    Judge::new(&table, &relation, order).session(client, &mut found);
    found.monotonic_reads
}

/// A session constraint: a reply must reflect one of these writes.
#[derive(Clone, Debug)]
struct Known {
    any_of: Vec<usize>,
    from: OperationId,
}

#[derive(Clone, Copy, Debug)]
enum SessionStep {
    Write(usize),
    Read(usize),
}

struct Judge<'table> {
    table: &'table Table<'table>,
    relation: &'table Supersession,
    order: VersionOrder,
    deletes: Vec<usize>,
    /// For each write, the reads that must have seen it: no other write could have produced their value.
    shown_by: BTreeMap<usize, Vec<usize>>,
}

impl<'table> Judge<'table> {
    fn new(
        table: &'table Table<'table>,
        relation: &'table Supersession,
        order: VersionOrder,
    ) -> Self {
        let deletes = (1..table.writes.len())
            .filter(|&write| table.writes[write].content.is_none())
            .collect();
        let mut shown_by: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
        for (number, read) in table.reads.iter().enumerate() {
            if let Some(returned) = &read.returned {
                returned
                    .versions
                    .iter()
                    .for_each(|it| shown_by.entry(*it).or_default().push(number));
                continue;
            }
            for content in read.shown() {
                let mut sources = table.sources(read, content);
                if let (Some(write), None) = (sources.next(), sources.next()) {
                    shown_by.entry(write).or_default().push(number);
                }
            }
        }
        Self { table, relation, order, deletes, shown_by }
    }

    fn session(&self, client: u32, found: &mut SessionGuarantees) {
        let mut written: Vec<Known> = Vec::new();
        let mut read: Vec<Known> = Vec::new();
        let mut steps = self.answered_steps(client).into_iter().peekable();
        for (invoked, step) in self.invoked_steps(client) {
            while let Some((_, earlier)) = steps.next_if(|&(completed, _)| completed < invoked) {
                match earlier {
                    SessionStep::Write(write) => self.learn(
                        &mut written,
                        Known { any_of: vec![write], from: self.table.writes[write].id },
                    ),
                    SessionStep::Read(number) => {
                        for known in self.shown(&self.table.reads[number]) {
                            self.learn(&mut read, known);
                        }
                    }
                }
            }
            match step {
                SessionStep::Read(number) => {
                    self.judge_read(&self.table.reads[number], &written, &read, found);
                }
                SessionStep::Write(write) => self.judge_write(write, &written, &read, found),
            }
        }
    }

    fn judge_read(
        &self,
        read: &Read<'_>,
        written: &[Known],
        seen: &[Known],
        found: &mut SessionGuarantees,
    ) {
        if let Some(known) = self.first_not_reflected(read, written) {
            let forgotten = ForgottenWrite { write: known.from, read: read.id };
            found.read_your_writes.push(forgotten);
        }
        if let Some(known) = self.first_not_reflected(read, seen) {
            found.monotonic_reads.push(BackwardRead { earlier: known.from, later: read.id });
        }
    }

    fn judge_write(
        &self,
        write: usize,
        written: &[Known],
        seen: &[Known],
        found: &mut SessionGuarantees,
    ) {
        let detached_from = |known: &[Known]| {
            self.shown_by.get(&write).into_iter().flatten().find_map(|&number| {
                let read = &self.table.reads[number];
                let before = self.first_not_reflected(read, known)?.from;
                Some(DetachedWrite { before, write: self.table.writes[write].id, read: read.id })
            })
        };
        found.monotonic_writes.extend(detached_from(written));
        found.writes_follow_reads.extend(detached_from(seen));
    }

    /// Returns the latest constraint in `known` that the read violates. A read violates a constraint if it reflects none of
    /// the constraint's writes.
    fn first_not_reflected<'known>(
        &self,
        read: &Read<'_>,
        known: &'known [Known],
    ) -> Option<&'known Known> {
        known
            .iter()
            .rev()
            .find(|known| !known.any_of.iter().any(|&write| self.reflects(read, write)))
    }

    fn reflects(&self, read: &Read<'_>, write: usize) -> bool {
        if let Some(returned) = &read.returned {
            return returned.all().any(|shown| self.relation.is_or_replaces(shown, write));
        }
        if self.table.writes[write].content.is_none() {
            return self.reflects_delete(read, write);
        }
        match self.order {
            VersionOrder::Causal => {
                let shows = read.shown().into_iter().any(|content| {
                    let mut sources = self.table.sources(read, content).rev();
                    sources.any(|source| self.relation.is_or_replaces(source, write))
                });
                shows
                    || self.deletes.iter().any(|&delete| {
                        self.table.writes[delete].invoked <= read.completed
                            && self.relation.replaces(delete, write)
                            && self.reflects_delete(read, delete)
                    })
            }
            VersionOrder::LastWriteWins => read.shown().into_iter().any(|content| {
                let mut sources = self.table.sources(read, content).rev();
                sources.any(|source| !self.relation.replaces(write, source))
            }),
        }
    }

    fn reflects_delete(&self, read: &Read<'_>, delete: usize) -> bool {
        !read.values.iter().any(|&value| {
            replaces_every_source(self.table, self.relation, delete, read, Some(value))
        })
    }

    /// Returns what a session learns from a read: the possible sources of each value. Values that may be
    /// initial or were never written add no constraint.
    fn shown(&self, read: &Read<'_>) -> Vec<Known> {
        if let Some(returned) = read.returned.as_ref().filter(|it| !it.versions.is_empty()) {
            let known = |write: &usize| Known { any_of: vec![*write], from: read.id };
            return returned.versions.iter().map(known).collect();
        }
        let oblige = |content: RegisterContent| {
            let any_of: Vec<usize> = self.table.sources(read, content).collect();
            let is_known = any_of.first().is_some_and(|&write| write != INITIAL);
            is_known.then_some(Known { any_of, from: read.id })
        };
        read.shown().into_iter().filter_map(oblige).collect()
    }

    /// Adds the constraint `new` to a session's `known` constraints, and removes those that `new` implies. Does nothing if
    /// a known constraint already implies `new`.
    fn learn(&self, known: &mut Vec<Known>, new: Known) {
        if known.iter().any(|old| self.implies(old, &new)) {
            return;
        }
        known.retain(|old| !self.implies(&new, old));
        known.push(new);
    }

    /// Returns true if any reply that reflects `one` also reflects `other`.
    fn implies(&self, one: &Known, other: &Known) -> bool {
        one.any_of.iter().all(|&write| {
            other.any_of.iter().any(|&replaced| self.relation.is_or_replaces(write, replaced))
        })
    }

    /// Returns a client's successful operations in completion order.
    fn answered_steps(&self, client: u32) -> Vec<(u64, SessionStep)> {
        let mut steps: Vec<(u64, SessionStep)> = self
            .writes_of(client)
            .filter(|&write| self.table.writes[write].is_acknowledged())
            .map(|write| (self.table.writes[write].completed, SessionStep::Write(write)))
            .chain(
                self.reads_of(client)
                    .map(|read| (self.table.reads[read].completed, SessionStep::Read(read))),
            )
            .collect();
        steps.order_by_key(|&(completed, _)| completed);
        steps
    }

    /// Returns a client's operations in invocation order.
    fn invoked_steps(&self, client: u32) -> Vec<(u64, SessionStep)> {
        let mut steps: Vec<(u64, SessionStep)> = self
            .writes_of(client)
            .map(|write| (self.table.writes[write].invoked, SessionStep::Write(write)))
            .chain(
                self.reads_of(client)
                    .map(|read| (self.table.reads[read].invoked, SessionStep::Read(read))),
            )
            .collect();
        steps.order_by_key(|&(invoked, _)| invoked);
        steps
    }

    fn writes_of(&self, client: u32) -> impl Iterator<Item = usize> + '_ {
        (0..self.table.writes.len())
            .filter(move |&write| self.table.writes[write].client == Some(client))
    }

    fn reads_of(&self, client: u32) -> impl Iterator<Item = usize> + '_ {
        (0..self.table.reads.len()).filter(move |&read| self.table.reads[read].client == client)
    }
}
