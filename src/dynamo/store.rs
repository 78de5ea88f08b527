//! A node's storage. Stand-in copies are kept apart from the node's own ("in a separate local database",
//! section 4.6), so the two never mix and handoff knows what to send. Coordinator hints (Cassandra) are
//! separate too, because they're queued messages and not readable copies.

mod hints;
mod unacknowledged;

pub use hints::HintLife;
pub(crate) use hints::{Hint, Hints};
pub(crate) use unacknowledged::{OpenWrite, Unacknowledged};

use super::ids::{Key, KeyId, NodeId, OpId, Position};
use super::paxos::Acceptor;
use super::policy::Versioning;
use super::quorum::plan::Replica;
use super::reconcile;
use super::term::Term;
use super::version::Record;
use crate::time::{SimDuration, SimTime};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// A copy and its key's ring position, which background tasks need to find the other replicas.
#[derive(Clone, Debug, PartialEq, Eq)]
struct StoredCopy {
    position: Position,
    record: Rc<Record>,
    /// Whether the node has handed this copy to its new owner, and keeps it only until a cleanup.
    is_handed_over: bool,
}

/// The copies on one node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Store {
    own: BTreeMap<KeyId, StoredCopy>,
    hinted: BTreeMap<(NodeId, KeyId), StoredCopy>,
    hints: Hints,
    unacknowledged: Unacknowledged,
    /// The latest promised term for each key.
    promised: BTreeMap<KeyId, Term>,
    acceptors: BTreeMap<KeyId, Acceptor>,
    /// A lower bound on the wall-clock time of the next expiry. `None` if no value expires.
    expires_at: Option<SimTime>,
    /// The highest log position ever stored. It outlasts a wipe, so that a leader never reuses a position.
    log_end: u64,
}

impl Store {
    /// Returns a copy of `key`. `replica` selects this node's own copy, or one that it holds as a stand-in.
    pub fn get(&self, key: KeyId, replica: Replica) -> Option<&Rc<Record>> {
        let kept = if replica.is_stand_in() {
            self.hinted.get(&(replica.primary, key))
        } else {
            self.own.get(&key)
        };
        kept.map(|kept| &kept.record)
    }

    /// Returns the copy that readers see, which excludes a leader's unacknowledged writes.
    pub fn shown(&self, key: KeyId, replica: Replica) -> Option<&Rc<Record>> {
        let withheld = self.unacknowledged.shown(key).filter(|_| !replica.is_stand_in());
        withheld.unwrap_or_else(|| self.get(key, replica))
    }

    /// Overwrites a copy of `key`. `replica` says whether it's this node's own copy, or one that it holds as a stand-in.
    pub fn put(&mut self, key: Key, replica: Replica, record: Rc<Record>) {
        self.replace(key, replica, record);
    }

    /// Stores a copy like [`Self::put`], and returns the copy that it replaces.
    pub(super) fn replace(
        &mut self,
        key: Key,
        replica: Replica,
        record: Rc<Record>,
    ) -> Option<Rc<Record>> {
        self.note_bounds(&record);
        let kept = StoredCopy { position: key.position, record, is_handed_over: false };
        let before = if replica.is_stand_in() {
            self.hinted.insert((replica.primary, key.id), kept)
        } else {
            self.own.insert(key.id, kept)
        };
        before.map(|kept| kept.record)
    }

    /// Merges an incoming copy into the store. Returns the stored copy before and after.
    pub fn absorb(
        &mut self,
        versioning: Versioning,
        key: Key,
        replica: Replica,
        incoming: &Rc<Record>,
    ) -> (Option<Rc<Record>>, Rc<Record>) {
        let place = if replica.is_stand_in() {
            self.hinted.get_mut(&(replica.primary, key.id))
        } else {
            self.own.get_mut(&key.id)
        };
        let Some(StoredCopy { record: here, .. }) = place else {
            self.put(key, replica, Rc::clone(incoming));
            return (None, Rc::clone(incoming));
        };
        let before = Rc::clone(here);
        let is_later = incoming.term > before.term;
        if is_later || !before.is_remembered_as(incoming) {
            *here = reconcile::absorb(versioning, &before, incoming);
        }
        let now = Rc::clone(here);
        self.note_bounds(&now);
        if is_later && !replica.is_stand_in() {
            self.unacknowledged.forget(Some(key.id));
        }
        (Some(before), now)
    }

    pub fn remove(&mut self, key: KeyId, replica: Replica) -> Option<Rc<Record>> {
        let kept = if replica.is_stand_in() {
            self.hinted.remove(&(replica.primary, key))
        } else {
            self.unacknowledged.forget(Some(key));
            self.own.remove(&key)
        };
        kept.map(|kept| kept.record)
    }

    fn note_bounds(&mut self, record: &Record) {
        self.expires_at = self.expires_at.into_iter().chain(record.expires_at()).min();
        self.log_end = self.log_end.max(record.log_position);
    }

    /// Returns the log position for a single leader's next write.
    pub(super) fn next_log_position(&self) -> u64 {
        self.log_end + 1
    }

    /// Returns a lower bound on the wall-clock time of the next expiry, or `None` if no value expires.
    pub fn expires_at(&self) -> Option<SimTime> {
        self.expires_at
    }

    /// Turns expired values into tombstones, in both primary and stand-in copies. Returns each updated copy
    /// with the writes that expired.
    pub fn expire(&mut self, wall_clock: SimTime) -> Vec<(KeyId, Rc<Record>, BTreeSet<OpId>)> {
        let mut expired = Vec::new();
        let own = self.own.iter_mut().map(|(key, kept)| (*key, kept));
        let hinted = self.hinted.iter_mut().map(|((_, key), kept)| (*key, kept));
        self.expires_at = None;
        for (key, kept) in own.chain(hinted) {
            if let Some((record, writes)) = kept.record.expired(wall_clock) {
                kept.record = Rc::new(record);
                expired.push((key, Rc::clone(&kept.record), writes));
            }
            let next = kept.record.expires_at();
            self.expires_at = self.expires_at.into_iter().chain(next).min();
        }
        expired
    }

    /// Discards the contents of expired values, so that even a coordinator with a slower clock can't read them anymore.
    pub(super) fn seal_expired(&mut self) {
        for kept in self.own.values_mut() {
            kept.record = kept.record.without_lapsed();
        }
    }

    pub(crate) fn is_handed_over(&self, key: KeyId) -> bool {
        self.handed_over_key(key).is_some()
    }

    pub(super) fn handed_over_key(&self, id: KeyId) -> Option<Key> {
        let kept = self.own.get(&id).filter(|kept| kept.is_handed_over)?;
        Some(Key { id, position: kept.position })
    }

    pub(super) fn set_handed_over(&mut self, key: KeyId, is_handed_over: bool) {
        self.own.entry(key).and_modify(|kept| kept.is_handed_over = is_handed_over);
    }

    /// Returns the keys that the node still stores after handing them over.
    pub(crate) fn handed_over(&self) -> impl Iterator<Item = Key> {
        let kept = self.own.iter().filter(|(_, kept)| kept.is_handed_over);
        kept.map(|(id, kept)| Key { id: *id, position: kept.position })
    }

    /// Purges tombstones older than `grace` from the node's own copies, and returns the affected keys.
    pub fn purge(&mut self, now: SimTime, grace: SimDuration) -> Vec<KeyId> {
        let mut purged = Vec::new();
        for (key, record) in self.placed() {
            let left = record.purged(now, grace);
            if !left.as_ref().is_some_and(|left| Rc::ptr_eq(left, record)) {
                purged.push((key, left));
            }
        }
        let keys = purged.iter().map(|(key, _)| key.id).collect();
        for (key, left) in purged {
            self.unacknowledged.forget(Some(key.id));
            match left {
                Some(record) => _ = self.own.entry(key.id).and_modify(|kept| kept.record = record),
                None => _ = self.own.remove(&key.id),
            }
        }
        keys
    }

    /// Erases all copies and hints for `key`, or everything if `key` is `None`.
    pub fn wipe(&mut self, key: Option<KeyId>) {
        self.own.retain(|stored, _| key.is_some_and(|key| *stored != key));
        self.hinted.retain(|(_, stored), _| key.is_some_and(|key| *stored != key));
        self.hints.wipe(key);
        self.unacknowledged.forget(key);
        self.promised.retain(|promised, _| key.is_some_and(|key| *promised != key));
        self.acceptors.retain(|of, _| key.is_some_and(|key| *of != key));
    }

    /// Restores all copies and hints for `key`, or everything if `key` is `None`.
    pub fn restore(&mut self, from: &Self, key: Option<KeyId>) {
        let is_meant = |of: KeyId| key.is_none_or(|key| key == of);
        self.wipe(key);
        self.expires_at = self.expires_at.into_iter().chain(from.expires_at).min();
        let own = from.own.iter().filter(|(of, _)| is_meant(**of));
        self.own.extend(own.map(|(of, kept)| (*of, kept.clone())));
        let hinted = from.hinted.iter().filter(|((_, of), _)| is_meant(*of));
        self.hinted.extend(hinted.map(|(role, kept)| (*role, kept.clone())));
        let hints = from.hints.iter().filter(|hint| is_meant(hint.key.id));
        hints.for_each(|hint| self.hints.keep(hint.clone()));
        self.unacknowledged.restore(&from.unacknowledged, is_meant);
        let promised = from.promised.iter().filter(|(of, _)| is_meant(**of));
        self.promised.extend(promised.map(|(of, term)| (*of, *term)));
        let acceptors = from.acceptors.iter().filter(|(of, _)| is_meant(**of));
        self.acceptors.extend(acceptors.map(|(of, acceptor)| (*of, acceptor.clone())));
    }

    /// Returns the node's own copies, sorted by key.
    pub fn own(&self) -> impl Iterator<Item = (KeyId, &Rc<Record>)> {
        self.own.iter().map(|(key, kept)| (*key, &kept.record))
    }

    pub(crate) fn own_count(&self) -> usize {
        self.own.len()
    }

    /// Returns the node's own copies with their ring positions, sorted by key.
    pub fn placed(&self) -> impl Iterator<Item = (Key, &Rc<Record>)> {
        self.own.iter().map(|(id, kept)| (Key { id: *id, position: kept.position }, &kept.record))
    }

    /// Counts the writes in this node's own copies that `other` lacks.
    pub fn writes_beyond(&self, other: &Self) -> u32 {
        self.writes_beyond_copies(|key| other.own.get(&key).map(|kept| &kept.record))
    }

    /// Counts the writes that this node has but another set of copies lacks. Only this node's own copies count. `copy_of`
    /// returns the other set's copy of a key.
    pub fn writes_beyond_copies<'a>(
        &self,
        copy_of: impl Fn(KeyId) -> Option<&'a Rc<Record>>,
    ) -> u32 {
        self.own().map(|(key, record)| record.writes_beyond(copy_of(key).map(Rc::as_ref))).sum()
    }

    /// Returns the stand-in copies, each with its primary and key.
    pub fn hinted(&self) -> impl Iterator<Item = (NodeId, KeyId, &Rc<Record>)> {
        self.hinted.iter().map(|((primary, key), kept)| (*primary, *key, &kept.record))
    }

    /// Returns the stand-in copies for one primary.
    pub fn hinted_for(&self, primary: NodeId) -> impl Iterator<Item = (Key, &Rc<Record>)> {
        let kept = self.hinted.range((primary, KeyId(0))..=(primary, KeyId(u32::MAX)));
        kept.map(|((_, id), kept)| (Key { id: *id, position: kept.position }, &kept.record))
    }

    /// Returns the hints that this node stored as a coordinator.
    pub fn hints(&self) -> &Hints {
        &self.hints
    }

    pub fn hints_mut(&mut self) -> &mut Hints {
        &mut self.hints
    }

    /// Returns the latest leadership term that this node has promised or seen for a key. The node doesn't acknowledge
    /// writes from older terms.
    pub fn promised(&self, key: KeyId) -> Term {
        self.promised.get(&key).copied().unwrap_or_default()
    }

    /// Counts the keys that have a promised term or Paxos state.
    pub fn promises(&self) -> usize {
        self.promised.len() + self.acceptors.len()
    }

    pub(crate) fn acceptor(&self, key: KeyId) -> Option<&Acceptor> {
        self.acceptors.get(&key)
    }

    pub(super) fn acceptor_mut(&mut self, key: KeyId) -> &mut Acceptor {
        self.acceptors.entry(key).or_default()
    }

    #[cfg(test)]
    pub(super) fn crash_with_planted_fault(&mut self) {
        if super::planted::Fault::ForgetsPromisesInCrash.is_planted() {
            self.acceptors.values_mut().for_each(Acceptor::forget_promise);
        }
    }

    /// Promises not to acknowledge writes from terms older than `term`.
    pub fn promise(&mut self, key: KeyId, term: Term) {
        if term > self.promised(key) {
            self.promised.insert(key, term);
        }
    }

    pub fn unacknowledged(&self) -> &Unacknowledged {
        &self.unacknowledged
    }

    pub fn unacknowledged_mut(&mut self) -> &mut Unacknowledged {
        &mut self.unacknowledged
    }

    /// Returns the target of every stand-in copy and hint. May contain duplicates.
    pub fn kept_for(&self) -> impl Iterator<Item = NodeId> + '_ {
        let copies = self.hinted.keys().map(|(primary, _)| *primary);
        copies.chain(self.hints.iter().map(|hint| hint.target))
    }

    /// Returns the targets of stand-in copies and hints, like [`Self::kept_for`]. A target of the coordinator's hints is
    /// listed only once.
    pub(crate) fn hint_targets(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.hinted.keys().map(|(primary, _)| *primary).chain(self.hints.targets())
    }

    /// Returns true if the store holds any stand-in copy or hint.
    pub fn has_hints(&self) -> bool {
        !self.hinted.is_empty() || !self.hints.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dynamo::ids::Position;

    #[test]
    fn one_key_is_wiped_in_every_role() {
        let key = |id| Key { id: KeyId(id), position: Position(0) };
        let own = Replica::own(NodeId(0));
        let kept = Replica { holder: NodeId(0), primary: NodeId(1) };
        let mut store = Store::default();
        for (id, replica) in [(1, own), (2, own), (1, kept), (2, kept)] {
            store.put(key(id), replica, Rc::default());
        }
        store.wipe(Some(KeyId(1)));
        let left: Vec<u32> = store.own().map(|(key, _)| key.0).collect();
        let hinted: Vec<u32> = store.hinted().map(|(_, key, _)| key.0).collect();
        assert_eq!((left, hinted), (vec![2], vec![2]));
        let mut other = Store::default();
        other.put(key(1), own, Rc::default());
        other.put(key(1), kept, Rc::default());
        other.put(key(3), own, Rc::default());
        other.restore(&store, Some(KeyId(2)));
        let left: Vec<u32> = other.own().map(|(key, _)| key.0).collect();
        assert_eq!((left, other.hinted().count()), (vec![1, 2, 3], 2), "restores one key");
        other.restore(&store, None);
        assert_eq!(other, store);
        store.wipe(None);
        assert_eq!((store.own().count(), store.hinted().count()), (0, 0));
    }
}
