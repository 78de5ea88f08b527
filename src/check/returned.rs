//! Lists the writes that a read returned, in a store that keeps siblings.
//!
//! Values alone can't say that: a tombstone next to a cart has no value, and two writes can have the same one.

use super::judge::was_refused;
use crate::dynamo::ids::{KeyId, OpId};
use crate::dynamo::version::Version;
use crate::sim::ledger::{Ledger, OpRecord, Resolution};
use std::rc::Rc;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Returned<Id> {
    /// The writes that made the returned versions, tombstones included.
    pub versions: Vec<Id>,
    /// The writes that the reply accounts for without returning their versions. For example, "not found" accounts for a
    /// delete.
    pub implied: Vec<Id>,
}

impl<Id: Copy> Returned<Id> {
    pub fn all(&self) -> impl Iterator<Item = Id> {
        self.versions.iter().chain(&self.implied).copied()
    }

    pub fn filter_map<To>(&self, convert: impl Fn(Id) -> Option<To>) -> Returned<To> {
        let list = |ids: &[Id]| ids.iter().filter_map(|id| convert(*id)).collect();
        Returned { versions: list(&self.versions), implied: list(&self.implied) }
    }
}

/// Lists the writes of a key, for [`returned`].
pub(super) fn writes_of(ledger: &Ledger, key: KeyId) -> Vec<&OpRecord> {
    ledger.iter().filter(|op| op.key == key && op.is_write()).collect()
}

/// Returns the writes that a read's reply shows or implies. `writes` are all the writes of its key. Returns `None` if the
/// key acted as a register at any time before the reply, meaning that it kept one version instead of siblings.
pub(super) fn returned(
    ledger: &Ledger,
    writes: &[&OpRecord],
    read: &OpRecord,
) -> Option<Returned<OpId>> {
    let end = read.completed_event?;
    let versions = read.record.as_ref().map_or(&[][..], |copy| &copy.siblings);
    let is_sent = |op: &&OpRecord| op.sent.is_some_and(|(_, event)| event < end);
    let writes = || writes.iter().copied().filter(is_sent);
    let is_made = |op: &OpRecord| op.made.is_some_and(|(_, event)| event < end);
    let is_register = |op: &OpRecord| is_made(op) && op.resolution != Some(Resolution::Siblings);
    if versions.iter().any(|version| version.dot.is_none()) || writes().any(is_register) {
        return None;
    }
    let values = || versions.iter().filter(|version| !version.value.is_tombstone());
    let is_forgotten = |delete: &OpRecord| {
        let undoes = |version: &Rc<Version>| match ledger.get(version.origin) {
            Some(write) => delete.covers(write),
            None => version.dot.is_some_and(|dot| delete.context.contains(dot)),
        };
        is_made(delete) && ledger.is_forgotten(delete, end) && !values().any(undoes)
    };
    // Seeds and refused requests aren't part of a history, but their versions replace writes too.
    let others: Vec<&Rc<Version>> =
        versions.iter().filter(|it| ledger.get(it.origin).is_none_or(was_refused)).collect();
    let is_replaced_by_other = |write: &OpRecord| {
        others.iter().any(|version| write.dots().any(|dot| version.context.contains(dot)))
    };
    // A delete that found nothing is acknowledged without a version. A duplicate may write one later.
    let wrote_nothing = |write: &OpRecord| {
        let reply = write.completed_event.filter(|reply| *reply < end && write.is_acknowledged());
        reply.is_some_and(|reply| write.made.is_none_or(|(_, made)| reply < made))
    };
    // A tombstone that is made after the reply can't be the reason for "not found".
    let is_shown = |delete: &OpRecord| is_made(delete) && values().next().is_none();
    let implied = writes().filter(|write| !was_refused(write)).filter(|write| {
        write.is_delete() && (is_shown(write) || wrote_nothing(write) || is_forgotten(write))
            || is_replaced_by_other(write)
    });
    Some(Returned {
        versions: versions.iter().map(|version| version.origin).collect(),
        implied: implied.map(|write| write.op).collect(),
    })
}
