//! The replica side of a request: merges incoming copies into the store and answers. A conflict never causes
//! a refusal ("always writeable", section 2.3), because readers resolve conflicts.

use super::expiry::as_of;
use super::{Effect, Effects, Env, Node};
use crate::checked::saturate;
use crate::dynamo::ids::{Endpoint, Key, KeyId, OpId};
use crate::dynamo::membership::RingVersion;
use crate::dynamo::merkle::object_hash;
use crate::dynamo::message::{CellNames, Message, Part, Purpose};
use crate::dynamo::note::Note;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::reconcile;
use crate::dynamo::term::Term;
use crate::dynamo::version::Record;
use crate::time::SimTime;
use std::rc::Rc;

/// The fields of a `ReplicaPut`.
#[derive(Clone, Copy)]
pub(super) struct Incoming<'a> {
    pub op: Option<OpId>,
    pub key: Key,
    pub replica: Replica,
    pub record: &'a Rc<Record>,
    pub purpose: Purpose,
    pub leader_term: u32,
    pub after: Option<(KeyId, OpId)>,
}

impl Incoming<'_> {
    /// Returns true if the copy is an entry of a single leader's log.
    fn is_from_log(&self) -> bool {
        self.record.log_position > 0 && matches!(self.purpose, Purpose::Write | Purpose::Replay(_))
    }
}

/// The fields of a `ReplicaGet`.
pub(super) struct ReplicaGetFields<'a> {
    pub op: OpId,
    pub key: Key,
    pub replica: Replica,
    pub cells: Option<&'a CellNames>,
    pub digest: bool,
    pub part: Part,
    pub n: u8,
    pub clock_us: i64,
}

/// A copy that a peer has acknowledged.
pub(super) struct Stored<'a> {
    pub key: Key,
    pub replica: Replica,
    pub home: &'a Rc<Record>,
}

impl Node {
    /// Builds the `ReplicaPut` that sends `record` to a replica, with this node's ring version and its leader's term.
    pub(super) fn replica_put(
        &self,
        op: Option<OpId>,
        key: Key,
        replica: Replica,
        record: Rc<Record>,
        purpose: Purpose,
        after: Option<(KeyId, OpId)>,
    ) -> Message {
        let (version, leader_term) = (self.view.version, self.leadership.since());
        Message::ReplicaPut { op, key, replica, record, purpose, version, leader_term, after }
    }

    /// Handles a `ReplicaPut` and answers `from`.
    #[inline]
    pub(super) fn receive_put(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        message: &Message,
        effects: &mut Effects,
    ) {
        let &Message::ReplicaPut {
            op,
            key,
            replica,
            ref record,
            purpose,
            version,
            leader_term,
            after,
        } = message
        else {
            return;
        };
        let put = Incoming { op, key, replica, record, purpose, leader_term, after };
        self.heard_of = self.heard_of.max(version);
        if self.refuses_put(env, &put, version) {
            return self.refuse_old(from, op, key, replica, effects);
        }
        self.serve_put(env, from, put, effects);
    }

    /// Returns true if the sender's view of the ring is too old for this write.
    pub(super) fn refuses_put(
        &self,
        env: Env<'_>,
        put: &Incoming<'_>,
        version: RingVersion,
    ) -> bool {
        let n = env.cluster.policy.quorum.n;
        match put.purpose {
            Purpose::Write | Purpose::Repair | Purpose::CatchUp | Purpose::Commit(_) => {
                let is_own = !put.replica.is_stand_in();
                is_own && self.view.refuses_write(self.id, put.key, n, version)
            }
            // A former replica refuses, so that the sender keeps the hint and delivers it to all current
            // replicas.
            Purpose::Handoff | Purpose::Replay(_) => {
                self.view.refuses_read(self.id, put.key, n, version)
            }
            Purpose::Transfer | Purpose::Entrust(_) => false,
        }
    }

    pub(super) fn serve_put(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        put: Incoming<'_>,
        effects: &mut Effects,
    ) {
        let Incoming { key, purpose, leader_term, .. } = put;
        if !self.accepts_from(env, from, purpose, leader_term) {
            if let Endpoint::Node(from) = from {
                effects.note(Note::Ignores { key: key.id, from });
            }
            return;
        }
        match from {
            Endpoint::Node(leader) if put.is_from_log() => {
                self.apply_in_order(env, leader, put, effects);
            }
            _ => self.apply_put(env, from, put, effects),
        }
    }

    /// Stores a copy from an accepted sender and acknowledges it.
    pub(super) fn apply_put(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        put: Incoming<'_>,
        effects: &mut Effects,
    ) {
        let Incoming { op, key, replica, record, purpose, .. } = put;
        if self.has_more_than_leader(env, from, key, record, effects) {
            return;
        }
        if self.is_late(env, key, purpose, effects) {
            return;
        }
        // A leader's write is acknowledged only to that leader and in its term. A copy from any other source
        // is stored unless there's one from a later term. It counts as an acknowledgement only if it came
        // from the leader's log and no later term was promised (`on_copy_ack`).
        let counts = matches!(purpose, Purpose::Write | Purpose::CatchUp);
        if Self::has_terms(env) && counts && !self.observe_term(env, key, record.term, effects) {
            return self.refuse_term(from, op, key, effects);
        }
        if let Purpose::Entrust(life) = purpose {
            if self.has_left() {
                // This node has left too. Don't reply, so that the sender tries another node.
                return;
            }
            self.store_transferred_hint(env, key, replica.primary, life, record, effects);
            let (home, term) = (Some(Rc::clone(record)), self.store.promised(key.id));
            let message =
                Message::ReplicaPutDone { op, key, replica, purpose, home, term, attempt: 0 };
            return effects.send(self.id, from, message);
        }
        // A handed-off or streamed copy is stored as a primary copy.
        let is_home = matches!(
            purpose,
            Purpose::Handoff | Purpose::Replay(_) | Purpose::Transfer | Purpose::CatchUp
        );
        let role = if is_home { Replica::own(self.id) } else { replica };
        let home = is_home.then(|| Rc::clone(record));
        self.keep(env, op, key, role, record, effects);
        if let Purpose::Commit(ballot) = purpose {
            self.store.acceptor_mut(key.id).commit(ballot, record);
        }
        let (term, attempt) =
            (self.store.promised(key.id), op.map_or(0, |op| record.attempt_of(op)));
        let message = Message::ReplicaPutDone { op, key, replica, purpose, home, term, attempt };
        effects.send(self.id, from, message);
    }

    /// Answers a read with a copy or a digest. Uses the smaller of the read's N and the current N to decide
    /// whether this node is a replica.
    pub(super) fn serve_get(
        &self,
        env: Env<'_>,
        from: Endpoint,
        get: ReplicaGetFields<'_>,
        version: RingVersion,
        effects: &mut Effects,
    ) {
        let ReplicaGetFields { op, key, replica, cells, digest, part, n, clock_us } = get;
        let (n, is_own) = (n.min(env.cluster.policy.quorum.n), !replica.is_stand_in());
        if is_own && self.view.refuses_read(self.id, key, n, version) {
            return self.refuse_old(from, Some(op), key, replica, effects);
        }
        let record = self.read(env, key, replica, cells, clock_us);
        if record.is_none() && self.hides_tombstone(env, key, replica, cells) {
            effects.0.push(Effect::HidTombstone);
        }
        if is_own && self.store.unacknowledged().withholds(key.id) {
            effects.note(Note::Withholds { op, key: key.id });
        }
        let answer = if digest {
            let digest = record.map(|record| object_hash(&record));
            Message::ReplicaDigest { op, key, replica, digest }
        } else {
            Message::ReplicaGetDone { op, key, replica, record, part }
        };
        effects.send(self.id, from, answer);
    }

    /// Returns true if a read that found nothing would have found a tombstone, had that not expired.
    fn hides_tombstone(
        &self,
        env: Env<'_>,
        key: Key,
        replica: Replica,
        cells: Option<&CellNames>,
    ) -> bool {
        let copy = self.store.shown(key.id, replica);
        env.cluster.policy.tombstones_expire
            && copy.is_some_and(|copy| cells.is_none_or(|names| copy.of_cells(names).is_some()))
    }

    /// Returns the visible copy as of the coordinator's clock, limited to the requested cells.
    pub(super) fn read(
        &self,
        env: Env<'_>,
        key: Key,
        replica: Replica,
        cells: Option<&CellNames>,
        clock_us: i64,
    ) -> Option<Rc<Record>> {
        let policy = &env.cluster.policy;
        let record = self.store.shown(key.id, replica)?;
        // With leaders, an expired item is deleted and not filtered out by reads.
        let record = if policy.has_leaders() { Rc::clone(record) } else { as_of(record, clock_us) };
        let record = match policy.tombstone_grace.filter(|_| policy.tombstones_expire) {
            Some(grace) => record.purged(SimTime(saturate(clock_us)), grace)?,
            None => record,
        };
        match cells {
            Some(names) => record.of_cells(names),
            None => Some(record),
        }
    }

    /// Merges a copy into the store and logs any change.
    pub(super) fn keep(
        &mut self,
        env: Env<'_>,
        op: Option<OpId>,
        key: Key,
        replica: Replica,
        record: &Rc<Record>,
        effects: &mut Effects,
    ) {
        let policy = &env.cluster.policy;
        let (versioning, term) = (policy.versioning_of_copies(), record.term);
        // A copy written in a term proves that a majority promised that term.
        if Self::has_terms(env) && !replica.is_stand_in() {
            self.observe_term(env, key, term, effects);
        }
        // The sender's clock doesn't expire a value here.
        let revived = (!policy.has_leaders()).then(|| record.revived(self.wall_clock_us(env.now)));
        let record = revived.as_ref().unwrap_or(record);
        let (before, mut record) = self.store.absorb(versioning, key, replica, record);
        if policy.has_leaders() && record.siblings.len() > 1 {
            record = Rc::new(reconcile::one_version(&record));
            self.store.put(key, replica, Rc::clone(&record));
        }
        // A newer term alone doesn't count as a change.
        let is_same = |before: &Rc<Record>| {
            let is_later = before.term < record.term;
            Rc::ptr_eq(before, &record) || (is_later && before.same_as(&record))
        };
        if !before.as_ref().is_some_and(is_same) {
            effects.note(Note::Stored { op, key: key.id, replica, before, record });
            if !replica.is_stand_in() {
                self.requeue_transfer(env, key, effects);
                self.on_copy_changed(env, key, term, effects);
            }
        }
        if replica.is_stand_in() {
            if !self.is_valid_hint_target(env, replica.primary, key) {
                self.rehome(env, effects);
            }
            self.arm_handoff(env, effects);
        }
    }

    pub(super) fn put_done(
        &mut self,
        env: Env<'_>,
        (op, attempt): (OpId, u8),
        key: Key,
        replica: Replica,
        purpose: Purpose,
        effects: &mut Effects,
    ) {
        match purpose {
            Purpose::Commit(ballot) => self.commit_answered(env, op, ballot, replica, effects),
            // The answer to an earlier attempt says nothing about the write that has replaced it.
            Purpose::Write if self.has_applied_retry(key.id, op, attempt) => {}
            Purpose::Write => {
                self.record_write_ack(key.id, op, replica, effects);
                self.put_answered(env, op, replica, effects);
            }
            Purpose::Repair if self.transaction(op).is_some() => {
                self.transaction_repaired(env, op, replica, effects)
            }
            Purpose::Repair => self.repair_answered(env, op, replica, effects),
            Purpose::Handoff
            | Purpose::Replay(_)
            | Purpose::Entrust(_)
            | Purpose::Transfer
            | Purpose::CatchUp => {}
        }
    }

    fn has_applied_retry(&self, key: KeyId, op: OpId, attempt: u8) -> bool {
        let own = || self.store.get(key, Replica::own(self.id));
        self.received.has_any() && own().is_some_and(|own| own.attempt_of(op) > attempt)
    }

    /// Handles the acknowledgement of a copy sent outside a client request. The acknowledgement doesn't count toward a
    /// write's quorum if the peer has promised a later term.
    pub(super) fn on_copy_ack(
        &mut self,
        env: Env<'_>,
        stored: &Stored<'_>,
        purpose: Purpose,
        term: Term,
        effects: &mut Effects,
    ) {
        let Stored { key, replica, home } = *stored;
        match purpose {
            Purpose::Entrust(_) => self.on_hint_transfer_ack(key, replica, home, effects),
            Purpose::Transfer => self.on_transfer_ack(env, key, replica.primary, home, effects),
            Purpose::CatchUp => {
                self.drop_delivered_hint(env, key.id, replica.primary, home, effects);
                self.on_catch_up_ack(env, replica.primary, key, term, home, effects);
            }
            Purpose::Handoff
            | Purpose::Replay(_)
            | Purpose::Write
            | Purpose::Repair
            | Purpose::Commit(_) => {
                self.on_handoff_ack(env, key, replica, home, effects);
                if term <= home.term {
                    self.record_copy_ack(key.id, home, replica.primary, effects);
                    self.acknowledge_from_log(env, replica.primary, home, effects);
                }
                self.resume_semi_sync(env, effects);
            }
        }
        self.observe_term(env, key, term, effects);
    }
}
