//! Hints at the coordinator (Cassandra's `StorageProxy.shouldHint`, `HintsDispatcher`). The coordinator
//! stores a hint for each replica that is suspected when a write starts, and for each one that times out. It
//! replays them with their original timestamps once the target is back. A refused write leaves no hints,
//! because nothing was sent.

use super::{Coordination, Effects, Env, Node};
use crate::dynamo::ids::{Endpoint, Key, KeyId, NodeId, OpId};
use crate::dynamo::message::{ClientRequest, Purpose};
use crate::dynamo::note::{HintFate, Note};
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::quorum::put::PutQuorum;
use crate::dynamo::store::{Hint, HintLife};
use crate::dynamo::version::Record;
use std::rc::Rc;

/// The hints in flight to one target while hints are paced. Cassandra also sends a page of hints and waits
/// for the answers.
const PACED_HINTS: usize = 64;

/// Returns how many hints for `target` may be in flight at once. The oldest hints go first.
fn hints_at_once(env: Env<'_>, target: NodeId) -> usize {
    match env.cluster.hint_throttle(target) {
        Some(most) => most.min(PACED_HINTS),
        None if env.cluster.paces_hints => PACED_HINTS,
        None => usize::MAX,
    }
}

impl Node {
    /// Stores a hint for a replica that missed a write, if the policy and the hint window allow it. Returns
    /// true if it was stored.
    fn keep_hint(&mut self, env: Env<'_>, op: OpId, target: NodeId, effects: &mut Effects) -> bool {
        let policy = &env.cluster.policy;
        let Some(work) = self.volatile.work.get(&op) else { return false };
        let Coordination::Put { record, .. } = &work.coordination else { return false };
        // A detached node gets a full copy when it follows again.
        let is_detached = self.leadership.detached.contains(&target);
        if !policy.keeps_hints() || target == self.id || is_detached {
            return false;
        }
        let (key, now) = (work.request.key, env.now);
        let is_away = policy.hint_window().is_some_and(|window| {
            let silent = self.volatile.failure_detector.silent_since(target);
            let is_gone = silent.is_some_and(|since| now.since(since) > window);
            is_gone || self.store.hints().is_overdue(target, now, window)
        });
        let fate = if is_away { HintFate::Refused } else { HintFate::Kept };
        effects.note(Note::Hint { op: Some(op), key: key.id, target, fate });
        if is_away {
            return false;
        }
        let life = HintLife { kept_at: now, grace: policy.hint_grace() };
        let record = Rc::clone(record);
        self.store.hints_mut().keep(Hint { target, key, record, life, is_sent: false });
        if !self.is_valid_hint_target(env, target, key) {
            self.rehome(env, effects);
        }
        self.arm_handoff(env, effects);
        true
    }

    /// Stores hints for the suspected primaries that the write skips. If W is `any`, one such hint is enough to meet the
    /// quorum at once.
    pub(super) fn keep_hints_for_absent(
        &mut self,
        env: Env<'_>,
        request: &ClientRequest,
        plan: &[Replica],
        effects: &mut Effects,
    ) {
        let policy = &env.cluster.policy;
        if !policy.keeps_hints() {
            return;
        }
        let op = request.op;
        let primaries = self.view.ring.primaries(request.key, request.counts_by(policy).n);
        for target in primaries {
            let is_absent = !plan.iter().any(|replica| replica.primary == target);
            if is_absent
                && self.keep_hint(env, op, target, effects)
                && let Some(put) = self.put_mut(op)
            {
                put.add_hint();
            }
        }
    }

    /// Stores a hint for a replica that didn't answer in time.
    pub(super) fn keep_late_hint(
        &mut self,
        env: Env<'_>,
        op: OpId,
        target: NodeId,
        effects: &mut Effects,
    ) {
        if self.keep_hint(env, op, target, effects)
            && let Some(put) = self.put_mut(op)
        {
            put.add_late_hint();
        }
    }

    /// Stops waiting for the replicas that haven't answered, and stores hints for them. If W is `any`, every hint now
    /// counts toward the quorum.
    pub(super) fn keep_hints_for_silent(&mut self, env: Env<'_>, op: OpId, effects: &mut Effects) {
        let Some(put) = self.put_mut(op) else { return };
        let waiting = put.give_up_on_waiting(env.now);
        if !waiting.is_empty() {
            let replicas = waiting.as_slice().into();
            effects.note(Note::WaitsNoMore { op, replicas });
        }
        for replica in waiting {
            self.keep_late_hint(env, op, replica.primary, effects);
        }
        if let Some(put) = self.put_mut(op) {
            put.time_out();
        }
    }

    fn put_mut(&mut self, op: OpId) -> Option<&mut PutQuorum> {
        match &mut self.volatile.work.get_mut(&op)?.coordination {
            Coordination::Put { put, .. } => Some(put),
            Coordination::Get { .. } => None,
        }
    }

    /// Sends the hints for one target, except those already in flight.
    pub(super) fn replay_hints(&mut self, env: Env<'_>, target: NodeId, effects: &mut Effects) {
        self.drop_expired_hints(env, effects);
        if self.leadership.unconfirmed().contains(&target) {
            return;
        }
        let replica = Replica { holder: self.id, primary: target };
        let (hints, at_once) = (self.store.hints_mut(), hints_at_once(env, target));
        let due = match env.cluster.hint_throttle(target) {
            Some(_) => hints.send_at_most(at_once, target),
            None => hints.send_first(at_once, target),
        };
        for hint in due {
            let Hint { key, record, life, .. } = hint;
            let after = self.write_before(env, target, key.id, &record);
            let message =
                self.replica_put(None, key, replica, record, Purpose::Replay(life), after);
            effects.send(self.id, Endpoint::Node(target), message);
        }
    }

    /// Sends hints to every target that this node believes is up. A node that has left the cluster isn't told when peers
    /// recover, so it tries every target.
    pub(super) fn replay_all_hints(&mut self, env: Env<'_>, effects: &mut Effects) {
        let mut targets: Vec<NodeId> = self.store.hints().targets().collect();
        targets.retain(|target| {
            self.has_left() || self.volatile.failure_detector.trusts(*target, env.now)
        });
        for target in targets {
            self.replay_hints(env, target, effects);
        }
    }

    pub(super) fn drop_expired_hints(&mut self, env: Env<'_>, effects: &mut Effects) {
        let (now, grace) = (env.now, env.cluster.policy.hint_grace());
        for hint in self.store.hints_mut().take_expired(now, grace) {
            let (key, target, fate) = (hint.key.id, hint.target, HintFate::Expired);
            effects.note(Note::Hint { op: None, key, target, fate });
        }
    }

    /// Readdresses hints for a former replica to all current replicas (Cassandra's
    /// `HintsDispatchExecutor.convert`, `writeForAllReplicas`). The node doesn't know which one took over,
    /// and a hint may be the only copy of a write. Expiry times don't change.
    pub(super) fn readdress_hints(&mut self, env: Env<'_>, effects: &mut Effects) {
        let n = env.cluster.policy.quorum.n;
        let ring = Rc::clone(&self.view.ring);
        for hint in self.store.hints_mut().take_stray(&ring, n) {
            let (key, record) = (hint.key, &hint.record);
            let (target, fate) = (hint.target, HintFate::Readdressed);
            effects.note(Note::Hint { op: None, key: key.id, target, fate });
            for target in ring.primaries(key, n) {
                if target == self.id {
                    self.keep(env, None, key, Replica::own(target), record, effects);
                } else if !self.store.hints().has(target, key.id, record) {
                    let record = Rc::clone(record);
                    self.store.hints_mut().keep(Hint { target, record, is_sent: false, ..hint });
                }
            }
        }
    }

    /// Returns true if a hint arrived after it expired. No reply is needed, because the sender expires it
    /// too.
    pub(super) fn is_late(
        &self,
        env: Env<'_>,
        key: Key,
        purpose: Purpose,
        effects: &mut Effects,
    ) -> bool {
        let Purpose::Replay(life) = purpose else { return false };
        let is_late = !life.lasts(env.now, env.cluster.policy.hint_grace());
        if is_late {
            let (key, target, fate) = (key.id, self.id, HintFate::TooLate);
            effects.note(Note::Hint { op: None, key, target, fate });
        }
        is_late
    }

    /// Drops a hint that its target has acknowledged. If only a few hints may be in flight at once, also sends the next
    /// ones.
    pub(super) fn drop_delivered_hint(
        &mut self,
        env: Env<'_>,
        key: KeyId,
        target: NodeId,
        home: &Record,
        effects: &mut Effects,
    ) {
        let at_once = hints_at_once(env, target);
        if self.store.hints_mut().delivered_of_first(at_once, target, key, home) {
            let fate = HintFate::Delivered;
            effects.note(Note::Hint { op: None, key, target, fate });
            if at_once < usize::MAX {
                self.replay_hints(env, target, effects);
            }
        }
    }
}
