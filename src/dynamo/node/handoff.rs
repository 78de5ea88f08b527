//! Hinted handoff (section 4.6). A stand-in periodically sends its hinted copies to their primaries, and
//! drops them once they're acknowledged. Otherwise reads wouldn't find those writes after the primary
//! recovers.

use super::{Effects, Env, Node, Timer};
use crate::dynamo::ids::{Endpoint, Key, NodeId};
use crate::dynamo::message::Purpose;
use crate::dynamo::note::Note;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::Record;
use crate::sort::Sorted;
use crate::time::SimDuration;
use std::rc::Rc;

/// The most times that the interval between handoff rounds doubles after rounds without progress.
pub(super) const DOUBLINGS_MAX: u8 = 2;

impl Node {
    /// Schedules a handoff round if there's anything to send.
    pub(super) fn arm_handoff(&mut self, env: Env<'_>, effects: &mut Effects) {
        self.gossip_for_hints(env, effects);
        if self.has_pending_sends() && self.volatile.handoff_rounds.is_none() {
            self.volatile.handoff_rounds = Some(0);
            effects.timer(Timer::Handoff, env.cluster.policy.handoff_every);
        }
    }

    /// Resumes the handoffs and leader requests that were pending while the node wasn't running.
    pub(super) fn resume_pending_sends(&mut self, env: Env<'_>, effects: &mut Effects) {
        if env.cluster.manual {
            // Timers don't fire with manual delivery, so send the request now.
            self.ask_leader_for_copy(effects);
        }
        self.arm_handoff(env, effects);
    }

    fn has_pending_sends(&self) -> bool {
        self.store.has_hints() || self.leadership.has_pending_sends()
    }

    /// Resends all hints and unanswered leadership messages, then schedules the next round.
    pub(super) fn handoff_round(&mut self, env: Env<'_>, effects: &mut Effects) {
        let rounds = self.volatile.handoff_rounds.take().unwrap_or(0);
        self.drop_expired_hints(env, effects);
        self.rehome(env, effects);
        // Stop the rounds once there's nothing left to send.
        if !self.has_pending_sends() {
            return;
        }
        // A queue delays acknowledgements, and each resent hint is a job. So wait for a round without any.
        if rounds > 0 || !env.cluster.has_capacity() {
            self.mark_hints_unsent();
        }
        let mut primaries: Vec<NodeId> =
            self.store.hinted().map(|(primary, _, _)| primary).collect();
        primaries.dedup();
        // A paced node tries one copy while rounds get no answer. The rest follow once that's acknowledged.
        let count = if env.cluster.paces_hints && rounds > 0 { 1 } else { usize::MAX };
        for primary in primaries {
            self.hand_off_copies(env, primary, count, effects);
        }
        self.resend_leader_messages(effects);
        self.replay_all_hints(env, effects);
        self.transfer_hints(env, effects);
        let every = env.cluster.policy.handoff_every.as_us();
        let doublings = rounds.saturating_add(1).min(DOUBLINGS_MAX);
        self.volatile.handoff_rounds = Some(doublings);
        effects.timer(Timer::Handoff, SimDuration::from_us(every << doublings));
    }

    /// Sends the hints for one primary, except those already in flight.
    pub(super) fn hand_off_to(&mut self, env: Env<'_>, primary: NodeId, effects: &mut Effects) {
        self.hand_off_copies(env, primary, usize::MAX, effects);
        self.replay_hints(env, primary, effects);
    }

    /// Sends the hints for `primary` because a command asked for it. If `primary` is no longer a replica, the hints go to
    /// the current replicas.
    pub(super) fn hand_off_manually(
        &mut self,
        env: Env<'_>,
        primary: NodeId,
        effects: &mut Effects,
    ) {
        self.mark_hints_unsent();
        let mut targets = self.rehome(env, effects);
        targets.retain(|target| self.volatile.failure_detector.trusts(*target, env.now));
        targets.insert(0, primary);
        for target in targets {
            self.hand_off_to(env, target, effects);
        }
    }

    /// Returns true if `primary` is a valid hint target: it's a replica of the key, or the ring is changing
    /// and it might be one.
    pub(super) fn is_valid_hint_target(&self, env: Env<'_>, primary: NodeId, key: Key) -> bool {
        let n = env.cluster.policy.quorum.n;
        !self.knows_the_ring() || self.view.ring.primaries(key, n).contains(&primary)
    }

    /// Readdresses hints whose target is no longer a replica, because it left, lost the range or N shrank.
    /// They go to the current replicas, since a hint may be the only copy of a write. Returns the new
    /// targets.
    pub(super) fn rehome(&mut self, env: Env<'_>, effects: &mut Effects) -> Vec<NodeId> {
        if !self.knows_the_ring() {
            return Vec::new();
        }
        let before: Vec<NodeId> = self.store.hint_targets().collect();
        self.rehome_copies(env, effects);
        self.readdress_hints(env, effects);
        let mut targets: Vec<NodeId> = self.store.hint_targets().collect();
        targets.retain(|target| !before.contains(target));
        targets.order();
        targets.dedup();
        targets
    }

    fn rehome_copies(&mut self, env: Env<'_>, effects: &mut Effects) {
        let n = env.cluster.policy.quorum.n;
        let ring = Rc::clone(&self.view.ring);
        let mut primaries: Vec<NodeId> = self.store.hinted().map(|(primary, ..)| primary).collect();
        primaries.dedup();
        for primary in primaries {
            let stray: Vec<(Key, Rc<Record>)> = self
                .store
                .hinted_for(primary)
                .filter(|(key, _)| !ring.primaries(*key, n).contains(&primary))
                .map(|(key, record)| (key, Rc::clone(record)))
                .collect();
            for (key, record) in stray {
                for heir in ring.primaries(key, n) {
                    let replica = Replica { holder: self.id, primary: heir };
                    self.keep(env, None, key, replica, &record, effects);
                }
                let old = Replica { holder: self.id, primary };
                self.store.remove(key.id, old);
                effects.note(Note::Forgot { key: key.id, replica: old });
            }
        }
    }

    /// Marks all hints as unsent, because the messages may have been lost.
    pub(super) fn mark_hints_unsent(&mut self) {
        self.volatile.handing_off.clear();
        self.store.hints_mut().send_again();
    }

    fn hand_off_copies(
        &mut self,
        env: Env<'_>,
        primary: NodeId,
        count: usize,
        effects: &mut Effects,
    ) {
        let count = env.cluster.hint_throttle(primary).map_or(count, |most| {
            let sent = self.volatile.handing_off.iter().filter(|(to, _)| *to == primary);
            count.min(most.saturating_sub(sent.count()))
        });
        let due: Vec<_> = self
            .store
            .hinted_for(primary)
            .filter(|(key, _)| !self.volatile.handing_off.contains(&(primary, key.id)))
            .take(count)
            .map(|(key, record)| (key, Rc::clone(record)))
            .collect();
        let replica = Replica { holder: self.id, primary };
        for (key, record) in due {
            self.volatile.handing_off.insert((primary, key.id));
            let message = self.replica_put(None, key, replica, record, Purpose::Handoff, None);
            effects.send(self.id, Endpoint::Node(primary), message);
        }
    }

    /// Drops a hinted copy that its primary has acknowledged. Keeps it if it has changed, because a late or
    /// duplicate acknowledgement may refer to an older copy.
    pub(super) fn on_handoff_ack(
        &mut self,
        env: Env<'_>,
        key: Key,
        replica: Replica,
        home: &Record,
        effects: &mut Effects,
    ) {
        self.volatile.handing_off.remove(&(replica.primary, key.id));
        if self.store.get(key.id, replica).is_some_and(|record| record.same_as(home)) {
            self.store.remove(key.id, replica);
            effects.note(Note::HintDelivered { key: key.id, replica });
        }
        self.drop_delivered_hint(env, key.id, replica.primary, home, effects);
        if self.volatile.handoff_rounds.is_some() {
            self.volatile.handoff_rounds = Some(0);
        }
    }
}
