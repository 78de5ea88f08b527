//! Transfers a departing node's hints and stand-in copies to a remaining member, which delivers them later
//! (Cassandra's `HintsService.transferHints`, part of a decommission). Otherwise those writes would be lost
//! with the node.

use super::{Effects, Env, Node};
use crate::dynamo::ids::{Endpoint, Key, NodeId};
use crate::dynamo::message::Purpose;
use crate::dynamo::note::{HintFate, Note};
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::store::{Hint, HintLife};
use crate::dynamo::version::Record;
use std::collections::BTreeSet;
use std::rc::Rc;

impl Node {
    /// Hands over this node's hints after it has left the cluster. They go to the first member that it doesn't suspect. If
    /// the previous receiver didn't answer in time, the node suspects that receiver first.
    pub(super) fn transfer_hints(&mut self, env: Env<'_>, effects: &mut Effects) {
        // Followers fetch missed writes from their leader.
        if !self.has_left() || env.cluster.policy.has_leaders() || !self.store.has_hints() {
            return;
        }
        if let Some((silent, sent_at)) = self.volatile.hint_transfer.filter(|_| !env.cluster.manual)
        {
            if env.now < sent_at + env.cluster.policy.replica_timeout {
                return;
            }
            self.volatile.hint_transfer = None;
            self.suspect(env, silent, effects);
        }
        let Some(receiver) =
            self.peers().find(|peer| self.volatile.failure_detector.trusts(*peer, env.now))
        else {
            return;
        };
        self.volatile.hint_transfer = Some((receiver, env.now));
        let unlimited = HintLife { kept_at: env.now, grace: None };
        let kept = self.store.kept_for().collect::<BTreeSet<_>>();
        let copies = kept.iter().flat_map(|primary| {
            let copies = self.store.hinted_for(*primary);
            copies.map(|(key, record)| (*primary, key, Rc::clone(record), unlimited))
        });
        let hints = self.store.hints().iter();
        let hints = hints.map(|hint| (hint.target, hint.key, Rc::clone(&hint.record), hint.life));
        for (primary, key, record, life) in copies.chain(hints) {
            let replica = Replica { holder: receiver, primary };
            let message =
                self.replica_put(None, key, replica, record, Purpose::Entrust(life), None);
            effects.send(self.id, Endpoint::Node(receiver), message);
        }
    }

    /// Stores a transferred hint as if this node had created it.
    pub(super) fn store_transferred_hint(
        &mut self,
        env: Env<'_>,
        key: Key,
        target: NodeId,
        life: HintLife,
        record: &Rc<Record>,
        effects: &mut Effects,
    ) {
        if target == self.id {
            return self.keep(env, None, key, Replica::own(target), record, effects);
        }
        if !env.cluster.policy.keeps_hints() {
            let replica = Replica { holder: self.id, primary: target };
            return self.keep(env, None, key, replica, record, effects);
        }
        if !self.store.hints().has(target, key.id, record) {
            let hint = Hint { target, key, record: Rc::clone(record), life, is_sent: false };
            self.store.hints_mut().keep(hint);
            effects.note(Note::Hint { op: None, key: key.id, target, fate: HintFate::Kept });
        }
        if !self.is_valid_hint_target(env, target, key) {
            self.rehome(env, effects);
        }
        self.arm_handoff(env, effects);
    }

    /// Drops a hint once its transfer is acknowledged.
    pub(super) fn on_hint_transfer_ack(
        &mut self,
        key: Key,
        receiver: Replica,
        record: &Record,
        effects: &mut Effects,
    ) {
        self.volatile.hint_transfer = None;
        let target = receiver.primary;
        let own = Replica { holder: self.id, primary: target };
        let is_kept = self.store.get(key.id, own).is_some_and(|kept| kept.same_as(record));
        if is_kept {
            self.store.remove(key.id, own);
            effects.note(Note::Forgot { key: key.id, replica: own });
        }
        if self.store.hints_mut().delivered(target, key.id, record) || is_kept {
            let fate = match receiver.is_stand_in() {
                true => HintFate::Entrusted,
                false => HintFate::Delivered,
            };
            effects.note(Note::Hint { op: None, key: key.id, target, fate });
        }
    }
}
