//! Handles membership changes on a node (section 4.8.1). The node streams the ranges it loses, announces when
//! it's done, and retries requests that replicas refused. Without those refusals, a coordinator with an old
//! view would count copies that are no longer read.

use super::data_centers::{center_quorum, with_pending};
use super::semi_sync::replicas_of_write;
use super::{Coordination, Effect, Effects, Env, Node, RequestInFlight, Timer};
use crate::checked::saturate;
use crate::dynamo::ids::{Endpoint, Key, NodeId, OpId};
use crate::dynamo::membership::{MembershipView, RingVersion};
use crate::dynamo::message::{GossipMessage, Message};
use crate::dynamo::note::Note;
use crate::dynamo::quorum::plan::Replica;
use std::rc::Rc;

impl Node {
    /// Merges a view without acting on it, for a node that is down or paused.
    pub fn learn_silently(&mut self, view: &Rc<MembershipView>, n: u8) {
        if let Some(merged) = self.view.merged(view, n) {
            self.take_over(Rc::new(merged));
        }
    }

    fn take_over(&mut self, view: Rc<MembershipView>) {
        self.was_member |= view.members.binary_search(&self.id).is_ok();
        self.view = view;
    }

    /// Merges a peer's membership view into this node's. If that raises the view's version, the node acts on the new view.
    pub(super) fn learn(&mut self, env: Env<'_>, view: &Rc<MembershipView>, effects: &mut Effects) {
        let n = env.cluster.policy.quorum.n;
        let Some(merged) = self.view.merged(view, n) else { return };
        let version = merged.version;
        let is_as_told = merged == **view;
        let news = version > self.view.version;
        self.take_over(if is_as_told { Rc::clone(view) } else { Rc::new(merged) });
        if news {
            effects.note(Note::LearnsRing { version, is_settled: self.view.is_settled() });
            self.reconsider(env, effects);
        }
    }

    /// Starts the cleanup and transfers that the current view requires.
    pub(super) fn reconsider(&mut self, env: Env<'_>, effects: &mut Effects) {
        if self.view.version == RingVersion::default() {
            return;
        }
        if self.view.is_settled() {
            let members = Rc::clone(&self.view.members);
            self.volatile.failure_detector.retain(|peer| members.binary_search(&peer).is_ok());
            self.forget_non_members();
            self.leadership.forget_non_members(&members);
            self.rehome(env, effects);
            self.transfer_hints(env, effects);
        }
        self.arm_net_tick(effects);
        // The leader only answers members, so ask again.
        self.ask_leader_for_copy(effects);
        self.plan_moves(env, effects);
        self.stream_next_keys(env, effects);
    }

    /// Tells the other nodes that this node has finished its share of the current membership change.
    pub(super) fn announce(&mut self, env: Env<'_>, effects: &mut Effects) {
        let n = env.cluster.policy.quorum.n;
        let Some(view) = self.view.without(self.id, n) else { return };
        effects.note(Note::MovesDone(self.view.version));
        let news = view.version > self.view.version;
        self.view = Rc::new(view);
        self.spread(env, effects);
        if news {
            let (version, is_settled) = (self.view.version, self.view.is_settled());
            effects.note(Note::RingChanged { version, is_settled });
            self.reconsider(env, effects);
        }
    }

    /// Broadcasts this node's view. Riak uses a broadcast tree, but here it goes directly to each peer. With
    /// `gossip_only`, the next gossip rounds carry it instead.
    pub(super) fn spread(&self, env: Env<'_>, effects: &mut Effects) {
        if env.cluster.policy.gossip.is_none() || env.cluster.manual {
            effects.0.push(Effect::Publish(Rc::clone(&self.view)));
            return;
        }
        if env.cluster.policy.gossip_only {
            return;
        }
        let news = Rc::new(GossipMessage::Ring(Rc::clone(&self.view)));
        for peer in self.view.members.iter().filter(|peer| **peer != self.id) {
            effects.send(self.id, Endpoint::Node(*peer), Message::Gossip(Rc::clone(&news)));
        }
    }

    pub(super) fn refuse_old(
        &self,
        from: Endpoint,
        op: Option<OpId>,
        key: Key,
        replica: Replica,
        effects: &mut Effects,
    ) {
        let view = Rc::clone(&self.view);
        let news = GossipMessage::StaleRing { op, key, replica, view };
        effects.send(self.id, from, Message::Gossip(Rc::new(news)));
    }

    /// Retries a request with the current ring after a replica refused it. `version` is the ring version in the refusal.
    /// Ignores the refusal if the request already uses that version or a newer one.
    pub(super) fn refused(
        &mut self,
        env: Env<'_>,
        op: OpId,
        replica: Replica,
        version: RingVersion,
        effects: &mut Effects,
    ) {
        let Some(mut work) = self.volatile.work.remove(&op) else { return };
        let now = env.now;
        let is_news = version > work.view.version
            && match &mut work.coordination {
                Coordination::Put { put, .. } => put.add_answer(replica, false, now),
                Coordination::Get { get, .. } => get.refuse(replica, now),
            };
        if is_news {
            effects.note(Note::Refused { op, replica });
        }
        // Continue a write even after the reply, because the new replicas still need it.
        let goes_on = !work.replied || matches!(work.coordination, Coordination::Put { .. });
        if is_news && goes_on {
            work.view = Rc::clone(&self.view);
            self.retry_on_new_ring(env, &mut work, effects);
            let left = work.deadline.since(now);
            effects.timer(Timer::Replicas(op), env.cluster.policy.replica_timeout.min(left));
        }
        self.volatile.work.insert(op, work);
        // With the new ring, the quorum may already be met or may be impossible.
        self.answer_put_if_met(env, op, effects);
        self.decide(env, op, effects);
        self.settle(env, op, effects);
    }

    /// Continues a request with the current ring. A read starts over. A write contacts the new replicas and
    /// keeps the acknowledgements from nodes that are still replicas.
    ///
    /// The request keeps its N, R and W unless N has shrunk. In that case it takes all three from the current
    /// policy, because data was only streamed to the smaller replica set.
    fn retry_on_new_ring(&self, env: Env<'_>, work: &mut RequestInFlight, effects: &mut Effects) {
        let (now, policy) = (env.now, &env.cluster.policy);
        if policy.quorum.n < work.request.counts_by(policy).n {
            Rc::make_mut(&mut work.request).quorum = Some(policy.quorum);
        }
        let (op, key, n) = (work.request.op, work.request.key, work.request.counts_by(policy).n);
        let (plan, required) = (self.plan_of(env, &work.request), work.required(policy));
        let first: Rc<[NodeId]> = self.view.ring.primaries(key, n).into();
        match &mut work.coordination {
            Coordination::Put { put, record } => {
                let besides = self.view.besides(key, n);
                let (by_center, more) = with_pending(env, &work.request, &besides);
                let pending = saturate::<u8>(besides.len());
                let primaries: Vec<NodeId> = first.iter().chain(&besides).copied().collect();
                let mut required = self.required_now(required).with_more(more);
                if work.request.skips_commit_wait(policy) {
                    required.answers = 0;
                }
                let needed = required.answers;
                let replicas = replicas_of_write(&work.request, policy);
                put.go_on(replicas.saturating_add(pending), required, &primaries);
                put.count_by_center(by_center);
                let kept = put.asked().iter().map(|one| one.replica).collect();
                let mut asked = plan;
                asked.extend(besides.into_iter().map(Replica::own));
                asked.retain(|replica| {
                    put.asked().iter().all(|other| other.replica.holder != replica.holder)
                });
                let (all, filled) = (asked.as_slice().into(), put.filled());
                let primaries = first;
                effects.note(Note::GoesOn { op, asked: all, primaries, kept, filled, needed });
                asked.iter().for_each(|replica| put.ask(*replica, now));
                self.send_write(env, &work.request, record, asked.into_iter(), effects);
            }
            Coordination::Get { get, repairing } => {
                let needed = required.answers;
                let most = needed.max(required.primaries);
                let plan = self.contacts(env, &work.request, plan, most);
                get.begin_anew(n, required, &plan, now);
                // The earlier count doesn't know where the new members are.
                get.count_by_center(center_quorum(env, &work.request));
                *repairing = None;
                let all = plan.as_slice().into();
                let (primaries, kept, filled) = (first, Rc::default(), 0);
                effects.note(Note::GoesOn { op, asked: all, primaries, kept, filled, needed });
                self.ask_for_copies(env, &work.request, work.part, &plan, false, effects);
            }
        }
    }

    /// Returns true if the node has finished leaving. A node that hasn't joined yet doesn't count.
    pub fn has_left(&self) -> bool {
        self.was_member && self.view.members.binary_search(&self.id).is_err()
    }

    /// Returns true if transferred copies may be deleted locally.
    pub(super) fn may_forget(&self) -> bool {
        self.view.is_settled() || self.has_left()
    }

    /// Returns all members except this node.
    pub(super) fn peers(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.view.members.iter().copied().filter(|peer| *peer != self.id)
    }
}
