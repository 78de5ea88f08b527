//! Keeps a single leader's writes in order across keys. A follower never has a later write without an earlier
//! one (MySQL manual, `replica_preserve_commit_order`), so a promoted follower has a prefix of the log too.
//!
//! MySQL streams its log over one TCP connection. Here each write is a message that can be lost or overtaken.
//! It therefore names the last earlier write that the follower hasn't acknowledged, and the follower neither
//! applies nor acknowledges it until that one is applied. Earlier writes to the same key needn't be named,
//! because a copy includes them. The network keeps a copy from overtaking those (`sim/world/log_streams.rs`).
//!
//! The leader names only writes that it can still send. If it loses its log in a wipe or a restore, followers
//! don't wait forever.

use super::replica::Incoming;
use super::{Coordination, Effects, Env, Node};
use crate::dynamo::ids::{Key, KeyId, NodeId, OpId};
use crate::dynamo::message::Purpose;
use crate::dynamo::note::Note;
use crate::dynamo::policy::Topology;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::quorum::put::Asked;
use crate::dynamo::version::Record;
use std::collections::BTreeMap;
use std::rc::Rc;

/// A write's key and operation.
type WriteId = (KeyId, OpId);

/// A write that a follower received before an earlier one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct EarlyWrite {
    op: Option<OpId>,
    key: Key,
    replica: Replica,
    record: Rc<Record>,
    after: Option<WriteId>,
}

/// The writes that reached a follower out of order, by log position and purpose. The purpose keeps an original and a
/// resent message apart, since each gets its own acknowledgement.
pub(super) type EarlyWrites = BTreeMap<(u64, Purpose), EarlyWrite>;

impl Node {
    /// Returns the write that `follower` must apply before this copy of `key`. Among the earlier writes to other keys,
    /// that's the last one still in flight to `follower` or kept as a hint. Always `None` unless there is a single leader.
    pub(super) fn write_before(
        &self,
        env: Env<'_>,
        follower: NodeId,
        key: KeyId,
        copy: &Record,
    ) -> Option<WriteId> {
        if env.cluster.policy.topology != Topology::SingleLeader {
            return None;
        }
        let in_flight = self.volatile.work.values().filter_map(|work| {
            let Coordination::Put { put, record } = &work.coordination else { return None };
            let (mut asked, other) = (put.asked().iter(), work.request.key.id);
            let waits =
                asked.any(|one| one.replica.holder == follower && one.state == Asked::Waiting);
            record.logged_before(other, copy.log_position).filter(|_| waits && other != key)
        });
        let kept = self.store.hints().last_before(follower, copy.log_position, key);
        in_flight.max().max(kept).map(|(_, write)| write)
    }

    /// Returns true if `follower` has limited capacity and is still being sent earlier writes. A new write then waits in
    /// the leader's log too. Sent at once, it would take up a job in the follower's queue, time out, and take up another
    /// when resent.
    pub(super) fn is_catching_up(&self, env: Env<'_>, follower: NodeId) -> bool {
        env.cluster.policy.topology == Topology::SingleLeader
            && env.cluster.capacity_of(follower).is_some()
            && follower != self.id
            && self.store.hints().of(follower).next().is_some()
    }

    /// Applies a write from the leader's log, and then any writes that were waiting for it. If an earlier write is still
    /// missing, keeps this one for later instead.
    pub(super) fn apply_in_order(
        &mut self,
        env: Env<'_>,
        leader: NodeId,
        put: Incoming<'_>,
        effects: &mut Effects,
    ) {
        let Incoming { op, key, replica, record, purpose, leader_term, after } = put;
        let mut applied = record.log_position;
        if let Some((missing, _)) = self.missing_before(key.id, record, after) {
            effects.note(Note::Defers { op, key: key.id, missing });
            let write = EarlyWrite { op, key, replica, record: Rc::clone(record), after };
            self.leadership.early.insert((applied, purpose), write);
            return;
        }
        self.apply_put(env, leader.into(), put, effects);
        while let Some(((position, purpose), write)) = self.take_next_write(leader, applied) {
            let EarlyWrite { op, key, replica, ref record, after } = write;
            let put = Incoming { op, key, replica, record, purpose, leader_term, after };
            self.apply_put(env, leader.into(), put, effects);
            applied = applied.max(position);
        }
    }

    /// Removes the first of the writes that arrived out of order, if the follower can now apply it. Returns it with its log
    /// position and purpose. `applied` is the log position that the follower has reached.
    fn take_next_write(
        &mut self,
        leader: NodeId,
        applied: u64,
    ) -> Option<((u64, Purpose), EarlyWrite)> {
        let ((position, _), write) = self.leadership.early.first_key_value()?;
        let is_due = *position <= applied
            || self.missing_before(write.key.id, &write.record, write.after).is_none();
        // The last write may have detached this node.
        if is_due && self.leadership.follows(leader) {
            self.leadership.early.pop_first()
        } else {
            None
        }
    }

    /// Returns `after`, the write that must be applied before `copy`, if this node still lacks it. Returns `None` if
    /// `copy` itself is already applied.
    fn missing_before(&self, key: KeyId, copy: &Record, after: Option<WriteId>) -> Option<WriteId> {
        let has = |(key, op): WriteId| {
            self.store.get(key, Replica::own(self.id)).is_some_and(|own| own.has_taken(op))
        };
        after.filter(|after| !has(*after) && !copy.last_taken().is_some_and(|op| has((key, op))))
    }
}
