//! Semi-synchronous replication and its time-out (MySQL manual, `rpl_semi_sync_source_timeout`). A leader
//! that has waited too long for acknowledgements answers without them. It doesn't wait on later writes
//! either, until enough followers have caught up. There is one timer per leader, not one per request. Without
//! the time-out, one dead follower would stop all writes. With it, an acknowledged write can be lost with its
//! leader.

use super::{Coordination, Effects, Env, Node, Timer};
use crate::dynamo::ids::{NodeId, OpId, by_number};
use crate::dynamo::message::ClientRequest;
use crate::dynamo::note::{Goal, Note, Reason, RollCall};
use crate::dynamo::policy::{Policy, Topology};
use crate::dynamo::quorum::level::{Needed, Required};
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::quorum::put::Asked;
use crate::dynamo::store::{Hint, HintLife};
use crate::dynamo::version::Record;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// Whether the single leader waits for acknowledgements.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SemiSync {
    is_off: bool,
    is_armed: bool,
}

impl SemiSync {
    /// Returns true if the leader has fallen back to asynchronous replication.
    pub fn is_off(self) -> bool {
        self.is_off
    }

    pub(super) fn is_armed(self) -> bool {
        self.is_armed
    }
}

/// Returns how many replicas a write can wait for, which is usually N. With a single leader and a semi-sync time-out, it's
/// at least W. If fewer than W nodes are left, that leader treats the missing ones as down and continues after the
/// time-out.
pub(super) fn replicas_of_write(request: &ClientRequest, policy: &Policy) -> u8 {
    let quorum = request.counts_by(policy);
    match (policy.topology, policy.semi_sync_timeout) {
        (Topology::SingleLeader, Some(_)) => quorum.n.max(quorum.w.of(quorum.n)),
        _ => quorum.n,
    }
}

impl Node {
    pub fn semi_sync(&self) -> SemiSync {
        self.volatile.semi_sync
    }

    /// Lowers a write's quorum to 1 while semi-sync is off.
    pub(super) fn required_now(&self, required: Required) -> Required {
        match self.volatile.semi_sync.is_off {
            true => Required { answers: 1, primaries: required.primaries.min(1), ..required },
            false => required,
        }
    }

    /// Returns the start time of the oldest unacknowledged write. That write may already be visible while its
    /// client is still waiting, if a later write had a smaller W.
    fn waits_since(&self) -> Option<SimTime> {
        let begun = self.volatile.work.values().filter_map(|work| match &work.coordination {
            Coordination::Put { put, .. } if !work.replied && put.needed() > 1 => {
                put.asked().first().map(|first| first.asked_at)
            }
            _ => None,
        });
        begun.chain(self.store.unacknowledged().oldest()).min()
    }

    /// Counts a follower's receipt of a log entry as an acknowledgement of the writes in that entry.
    pub(super) fn acknowledge_from_log(
        &mut self,
        env: Env<'_>,
        follower: NodeId,
        copy: &Record,
        effects: &mut Effects,
    ) {
        if env.cluster.policy.topology != Topology::SingleLeader {
            return;
        }
        let replica = Replica::own(follower);
        let requests = self.volatile.work.values().map(|work| &work.request);
        let ops: Vec<OpId> =
            requests.filter(|it| copy.has_taken(it.write_id())).map(|it| it.op).collect();
        for op in ops {
            let Some(work) = self.volatile.work.get_mut(&op).filter(|work| !work.replied) else {
                continue;
            };
            let Coordination::Put { put, .. } = &mut work.coordination else { continue };
            if !put.asked().iter().any(|asked| asked.replica == replica) {
                put.ask(replica, env.now);
                effects.note(Note::AsksStandIn { op, replica });
            }
            self.put_answered(env, op, replica, effects);
        }
    }

    /// Sends the pending writes to a new follower, so that it can acknowledge them.
    pub(super) fn send_open_writes(&mut self, env: Env<'_>, target: NodeId, effects: &mut Effects) {
        let life = HintLife { kept_at: env.now, grace: None };
        let mut open = Vec::new();
        for (key, _) in self.store.placed() {
            let newest = self.store.unacknowledged().writes(key.id).last();
            if let Some(write) = newest.filter(|write| !write.holders.contains(&target)) {
                let record = Rc::clone(&write.record);
                open.push(Hint { target, key, record, life, is_sent: false });
            }
        }
        if open.is_empty() {
            return;
        }
        for hint in open {
            if !self.store.hints().has(target, hint.key.id, &hint.record) {
                self.store.hints_mut().keep(hint);
            }
        }
        self.replay_hints(env, target, effects);
        self.arm_handoff(env, effects);
    }

    /// Starts the semi-sync time-out if a write is waiting for followers and the timer isn't already running.
    pub(super) fn time_semi_sync(&mut self, env: Env<'_>, effects: &mut Effects) {
        let policy = &env.cluster.policy;
        if self.volatile.semi_sync.is_armed || policy.topology != Topology::SingleLeader {
            return;
        }
        if let (Some(timeout), Some(since)) = (policy.semi_sync_timeout, self.waits_since()) {
            self.volatile.semi_sync.is_armed = true;
            let left = timeout.as_us().saturating_sub(env.now.since(since).as_us());
            effects.timer(Timer::SemiSync, SimDuration::from_us(left));
        }
    }

    /// Turns semi-sync off if the oldest unacknowledged write has timed out.
    pub(super) fn semi_sync_overdue(&mut self, env: Env<'_>, effects: &mut Effects) {
        self.volatile.semi_sync.is_armed = false;
        let (timeout, oldest) = (env.cluster.policy.semi_sync_timeout, self.waits_since());
        let (Some(timeout), Some(since)) = (timeout, oldest) else { return };
        if env.now.since(since) < timeout {
            return self.time_semi_sync(env, effects);
        }
        self.volatile.semi_sync.is_off = true;
        let overdue =
            self.store.unacknowledged().oldest_write().filter(|write| write.since == since);
        let reason = overdue.map(|write| {
            let present = by_number(write.holders.clone());
            let absent = self.peers().filter(|peer| !present.contains(peer)).collect();
            Reason::Heard(RollCall {
                op: write.op,
                goal: Goal::Write,
                needed: write.needed,
                present,
                absent,
            })
        });
        effects.note_because(Note::SemiSync { is_on: false }, reason);
        self.store.unacknowledged_mut().forget(None);
        let ops: Vec<OpId> = self.volatile.work.keys().copied().collect();
        for op in ops {
            let Some(work) = self.volatile.work.get_mut(&op).filter(|work| !work.replied) else {
                continue;
            };
            if let Coordination::Put { put, .. } = &mut work.coordination {
                put.settle_for(1);
                effects.note(Note::SettlesFor { op, needed: 1 });
                self.answer_put_if_met(env, op, effects);
                self.settle(env, op, effects);
            }
        }
    }

    /// Applies the cluster's current W to the writes that are already waiting. In MySQL, W is a server setting
    /// (`rpl_semi_sync_source_wait_for_replica_count`), so it isn't fixed when a request begins.
    pub(super) fn adopt_w(&mut self, env: Env<'_>, effects: &mut Effects) {
        let (quorum, mut changed) = (env.cluster.policy.quorum, Vec::new());
        let needed = quorum.writes();
        for (key, op) in self.store.unacknowledged_mut().set_cluster_w(needed) {
            self.note_visible(key, Some(op), effects);
        }
        for (op, work) in &mut self.volatile.work {
            if let Coordination::Put { put, .. } = &mut work.coordination
                && !work.replied
                && work.request.needed == Needed::default()
                && work.request.counts_by(&env.cluster.policy).writes() != needed
            {
                put.wait_for(needed);
                Rc::make_mut(&mut work.request).quorum = Some(quorum);
                changed.push(*op);
            }
        }
        for op in changed {
            effects.note(Note::SettlesFor { op, needed });
            self.answer_put_if_met(env, op, effects);
            self.settle(env, op, effects);
        }
    }

    /// Turns semi-sync back on once enough followers have caught up.
    pub(super) fn resume_semi_sync(&mut self, env: Env<'_>, effects: &mut Effects) {
        if !self.volatile.semi_sync.is_off {
            return;
        }
        let needed = usize::from(env.cluster.policy.quorum.writes().max(2)) - 1;
        let caught_up = self.peers().filter(|peer| self.has_caught_up(env, *peer)).count();
        if caught_up >= needed {
            self.volatile.semi_sync.is_off = false;
            effects.note(Note::SemiSync { is_on: true });
        }
    }

    /// Returns true if the follower has the whole log, as far as this leader knows.
    fn has_caught_up(&self, env: Env<'_>, peer: NodeId) -> bool {
        let is_awaited = |work: &super::RequestInFlight| {
            let is_write = matches!(work.coordination, Coordination::Put { .. });
            let mut asked = work.asked().iter();
            is_write && asked.any(|one| one.replica.holder == peer && one.state != Asked::Answered)
        };
        !self.leadership.leaves_out(peer)
            && self.volatile.failure_detector.trusts(peer, env.now)
            && self.store.hints().of(peer).next().is_none()
            && !self.volatile.work.values().any(is_awaited)
    }
}
