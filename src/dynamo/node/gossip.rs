//! Gossip (sections 4.8.1 and 4.8.3). In each round, a node exchanges heartbeats and its ring view with a
//! random peer, and both keep the newer state (Cassandra's SYN, ACK and ACK2). It sometimes also contacts a
//! suspected node and a seed, so that two halves that suspect each other can reconnect.
//!
//! With the accrual detector, every new heartbeat feeds that peer's arrival window, and each node checks its
//! peers once per round ([`super::super::failure_detector::phi`]). Suspicions are never gossiped, so one
//! broken link can't make the whole cluster avoid a node.

use super::{Effects, Env, Node, Timer};
use crate::checked::narrow;
use crate::dynamo::failure_detector::phi::{
    ArrivalWindow, LONGEST_INTERVAL, LocalPause, THRESHOLD, WINDOW, convict_after,
};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::membership::MembershipView;
use crate::dynamo::message::{EndpointState, GossipMessage, Heartbeat, Message, RingDigest};
use crate::dynamo::policy::Policy;
use crate::time::{SimDuration, SimTime};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The number of gossip seed nodes. The only one is the member with the lowest ID.
const SEEDS: u64 = 1;

/// A peer's latest heartbeat and arrival history.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Heard {
    beat: Heartbeat,
    window: Rc<ArrivalWindow>,
}

/// A node's gossip state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gossip {
    own: Heartbeat,
    heard: BTreeMap<NodeId, Heard>,
    pause: LocalPause,
    /// Each list of members that this node has seen, with the time when it first saw it. If a peer never sent a heartbeat,
    /// its silence counts from the first list that names it.
    awaited: Vec<(SimTime, Rc<[NodeId]>)>,
    /// The interval to assume between a peer's heartbeats, until a real interval has been measured.
    longest: SimDuration,
}

impl Gossip {
    /// Returns a peer's `phi * log10(e)` in thousandths, or `None` if this node isn't tracking it yet.
    pub fn suspicion_milli(&self, peer: NodeId, now: SimTime) -> Option<u64> {
        if let Some(heard) = self.heard.get(&peer) {
            return heard.window.suspicion_milli(now);
        }
        let mut window = ArrivalWindow::with_longest(1, self.longest);
        window.heartbeat(self.awaited_since(peer)?);
        window.suspicion_milli(now)
    }

    /// Returns the time from which the peer's silence is measured.
    pub(crate) fn silent_since(&self, peer: NodeId) -> Option<SimTime> {
        self.heard.get(&peer).map_or_else(|| self.awaited_since(peer), |heard| heard.window.last())
    }

    /// Returns when this node started expecting heartbeats from `peer`. Silence is measured from that time,
    /// whereas Cassandra waits for the first heartbeat.
    fn awaited_since(&self, peer: NodeId) -> Option<SimTime> {
        let names = |members: &[NodeId]| members.binary_search(&peer).is_ok();
        self.awaited.iter().find(|(_, members)| names(members)).map(|(since, _)| *since)
    }

    fn convicts(&self, peer: NodeId, now: SimTime) -> bool {
        if let Some(heard) = self.heard.get(&peer) {
            return heard.window.convicts(now, THRESHOLD);
        }
        let timeout = convict_after(self.longest, THRESHOLD);
        self.awaited_since(peer).is_some_and(|since| now.since(since) > timeout)
    }

    /// Starts tracking new members.
    fn listen_for(&mut self, now: SimTime, every: SimDuration, members: &Rc<[NodeId]>) {
        self.longest = every + every;
        if self.awaited.last().is_none_or(|(_, last)| last != members) {
            self.awaited.push((now, Rc::clone(members)));
        }
    }

    /// Returns the memory used by this node's heartbeat histories, in 8-byte words. Parts shared with `other` don't count.
    pub fn words_beside(&self, other: Option<&Self>) -> usize {
        let own = |(peer, heard): (&NodeId, &Heard)| match other
            .and_then(|other| other.heard.get(peer))
        {
            Some(there) if Rc::ptr_eq(&there.window, &heard.window) => 0,
            Some(there) => heard.window.words_beside(&there.window),
            None => heard.window.words_beside(&ArrivalWindow::new(1)),
        };
        self.heard.iter().map(own).sum()
    }

    /// Counts the peers with a known heartbeat.
    pub fn peers(&self) -> usize {
        self.heard.len()
    }

    /// Returns all known heartbeats, including this node's.
    fn digest(&self, own: NodeId) -> Vec<EndpointState> {
        let heard = self.heard.iter().map(|(peer, heard)| (*peer, heard.beat));
        heard.chain([(own, self.own)]).collect()
    }

    fn beat_of(&self, own: NodeId, peer: NodeId) -> Heartbeat {
        if peer == own {
            return self.own;
        }
        self.heard.get(&peer).map(|heard| heard.beat).unwrap_or_default()
    }

    /// Returns the heartbeats that are newer than those in `digest`.
    fn newer_than(&self, own: NodeId, digest: &[EndpointState]) -> Vec<EndpointState> {
        // A digest lists the sender last, and the others in order.
        let (sender, others) = digest.split_last().map_or((None, digest), |it| (Some(it.0), it.1));
        let told = |peer: NodeId| {
            let other = others.binary_search_by_key(&peer, |it| it.0).ok().map(|at| &others[at]);
            other.or(sender.filter(|it| it.0 == peer)).map(|it| it.1)
        };
        let all = self.digest(own).into_iter();
        all.filter(|(peer, beat)| told(*peer).is_none_or(|told| *beat > told)).collect()
    }
}

impl Node {
    /// Returns the gossip state, or `None` if the node isn't gossiping.
    pub fn gossip(&self) -> Option<&Gossip> {
        self.volatile.gossip.as_deref()
    }

    /// Starts gossiping with a new generation, so that peers can tell that the node restarted.
    pub fn begin_gossip(&mut self, now: SimTime) {
        self.generation += 1;
        let own = Heartbeat { generation: self.generation, beat: 0 };
        self.volatile.gossip = Some(Rc::new(Gossip {
            own,
            heard: BTreeMap::new(),
            pause: LocalPause::new(now),
            awaited: Vec::new(),
            longest: LONGEST_INTERVAL,
        }));
    }

    /// Skips the gossip rounds from `from` for `length`, as if they had run. A peer that wasn't marked as down at `from`
    /// counts as having sent heartbeats throughout.
    pub(crate) fn skip_gossip(&mut self, from: SimTime, length: SimDuration, now: SimTime) {
        let Some(gossip) = &mut self.volatile.gossip else { return };
        let gossip = Rc::make_mut(gossip);
        gossip.pause.skip(length);
        for heard in gossip.heard.values_mut().filter(|it| !it.window.convicts(from, THRESHOLD)) {
            Rc::make_mut(&mut heard.window).skip(length, now);
        }
    }

    /// Switches to lazy failure detection, which uses unanswered requests instead of heartbeats. Each peer already marked
    /// as down gets a retry time. Otherwise it would stay suspected until it sent a message.
    pub fn judge_by_silence(&mut self, now: SimTime, policy: &Policy) {
        self.volatile.failure_detector.reconsider(now + policy.suspicion);
    }

    /// Resumes gossip on a departed node that holds hints. Otherwise it wouldn't find out if their target
    /// leaves too.
    pub(super) fn gossip_for_hints(&mut self, env: Env<'_>, effects: &mut Effects) {
        let Some(every) = env.cluster.policy.gossip else { return };
        let is_silent = self.has_left() && self.volatile.gossip.is_none() && !env.cluster.manual;
        if is_silent && self.store.has_hints() {
            self.begin_gossip(env.now);
            effects.timer(Timer::Gossip, every);
        }
    }

    /// Runs one round: checks for failed peers, then gossips with up to three nodes.
    pub(super) fn gossip_round(&mut self, env: Env<'_>, draw: u128, effects: &mut Effects) {
        let Some(every) = env.cluster.policy.gossip else {
            self.volatile.gossip = None;
            return;
        };
        let Some(gossip) = &mut self.volatile.gossip else { return };
        let gossip = Rc::make_mut(gossip);
        gossip.own.beat += 1;
        gossip.listen_for(env.now, every, &self.view.members);
        if gossip.pause.allows_verdict(env.now, every) {
            self.convict_silent_peers(env, effects);
        }
        effects.timer(Timer::Gossip, every);
        let now = env.now;
        let (live, down): (Vec<NodeId>, Vec<NodeId>) =
            self.peers().partition(|peer| self.volatile.failure_detector.trusts(*peer, now));
        let part = |number: u32| narrow::<u32>((draw >> (number * 32)) & u128::from(u32::MAX));
        let one_of = |from: &[NodeId], draw: u32| {
            let place = (u64::from(draw) * from.len() as u64) >> 32;
            usize::try_from(place).ok().and_then(|place| from.get(place)).copied()
        };
        let in_share = |of: u64, out_of: u64| u64::from(part(3)) * out_of < of << 32;
        let first = one_of(&live, part(0));
        let tried = in_share(down.len() as u64, live.len() as u64 + 1);
        let second = one_of(&down, part(1)).filter(|_| tried);
        let seed = self.view.members.first().copied().filter(|seed| *seed != self.id);
        let is_told = first == seed || second == seed;
        let seeds_share = in_share(SEEDS, (live.len() + down.len()).max(1) as u64);
        let third = seed.filter(|_| !is_told && (live.is_empty() || seeds_share));
        for peer in [first, second, third].into_iter().flatten() {
            self.send_digest(peer, effects);
        }
    }

    fn send_digest(&self, peer: NodeId, effects: &mut Effects) {
        let Some(gossip) = &self.volatile.gossip else { return };
        let news =
            GossipMessage::Syn { digest: gossip.digest(self.id), ring: digest_of(&self.view) };
        effects.send(self.id, Endpoint::Node(peer), Message::Gossip(Rc::new(news)));
    }

    /// Returns the joining nodes whose heartbeats have been missing for longer than the policy allows.
    pub(crate) fn silent_joiners(&self, now: SimTime, policy: &Policy) -> Vec<NodeId> {
        let (Some(change), Some(gossip), Some(timeout)) =
            (&self.view.change, self.gossip(), policy.joiner_timeout)
        else {
            return Vec::new();
        };
        let is_silent = |peer: &NodeId| {
            let since = gossip.silent_since(*peer).filter(|_| !change.joins.contains(&self.id));
            since.is_some_and(|since| now.since(since) > timeout)
        };
        change.joins.iter().copied().filter(is_silent).collect()
    }

    /// Marks peers as down if they have been silent for too long.
    fn convict_silent_peers(&mut self, env: Env<'_>, effects: &mut Effects) {
        if !uses_phi(env) {
            return;
        }
        let Some(gossip) = self.volatile.gossip.clone() else { return };
        let silent: Vec<NodeId> = self
            .peers()
            .filter(|peer| !self.volatile.failure_detector.is_given_up(*peer))
            .filter(|peer| gossip.convicts(*peer, env.now))
            .collect();
        for peer in silent {
            self.believe_down(env, peer, None, effects);
        }
    }

    pub(super) fn on_gossip(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        news: &GossipMessage,
        effects: &mut Effects,
    ) {
        match news {
            GossipMessage::Ring(view) => self.learn(env, view, effects),
            GossipMessage::StaleRing { op, replica, view, .. } => {
                self.learn(env, view, effects);
                match op {
                    Some(op) => self.refused(env, *op, *replica, view.version, effects),
                    // The target is no longer a replica, so resend to the current ones.
                    None => self.mark_hints_unsent(),
                }
            }
            GossipMessage::Syn { digest, ring } => self.answer_digest(from, digest, *ring, effects),
            GossipMessage::Ack { newer, wanted, ring, view } => {
                if let Endpoint::Node(peer) = from
                    && self.awaits_echo(env, peer)
                {
                    self.sign_of_life(env, peer, effects);
                }
                self.record_heartbeats(env, newer, effects);
                let theirs = view.as_ref().map(|view| digest_of(view));
                if let Some(view) = view {
                    self.learn(env, view, effects);
                }
                // A departed node stops gossiping once a peer confirms its current view. Replies to older
                // digests don't count. It continues while it holds hints, because their target may leave too.
                let is_known = view.is_none() && *ring == digest_of(&self.view);
                if is_known && self.has_left() && !self.store.has_hints() {
                    self.volatile.gossip = None;
                }
                let Some(gossip) = &self.volatile.gossip else { return };
                let newer = wanted.iter().map(|peer| (*peer, gossip.beat_of(self.id, *peer)));
                let differs = theirs.is_some_and(|theirs| theirs != digest_of(&self.view));
                let view = differs.then(|| Rc::clone(&self.view));
                let news = GossipMessage::Ack2 { newer: newer.collect(), view };
                effects.send(self.id, from, Message::Gossip(Rc::new(news)));
            }
            GossipMessage::Ack2 { newer, view } => {
                self.record_heartbeats(env, newer, effects);
                if let Some(view) = view {
                    self.learn(env, view, effects);
                }
            }
        }
    }

    fn answer_digest(
        &self,
        from: Endpoint,
        digest: &[EndpointState],
        ring: RingDigest,
        effects: &mut Effects,
    ) {
        let Some(gossip) = &self.volatile.gossip else {
            // A departed node doesn't gossip, but the sender may have no other way to learn the new ring.
            if self.has_left() && ring.0 < self.view.version {
                let news = GossipMessage::Ring(Rc::clone(&self.view));
                effects.send(self.id, from, Message::Gossip(Rc::new(news)));
            }
            return;
        };
        let news = GossipMessage::Ack {
            newer: gossip.newer_than(self.id, digest),
            wanted: digest
                .iter()
                .filter(|(peer, beat)| *beat > gossip.beat_of(self.id, *peer))
                .map(|(peer, _)| *peer)
                .collect(),
            ring,
            view: (ring != digest_of(&self.view)).then(|| Rc::clone(&self.view)),
        };
        effects.send(self.id, from, Message::Gossip(Rc::new(news)));
    }

    fn record_heartbeats(&mut self, env: Env<'_>, newer: &[EndpointState], effects: &mut Effects) {
        let longest = env.cluster.policy.gossip.map(|every| every + every);
        let (Some(gossip), Some(longest)) = (&mut self.volatile.gossip, longest) else { return };
        let gossip = Rc::make_mut(gossip);
        let members = &self.view.members;
        let mut heard_of = Vec::new();
        for (peer, beat) in newer {
            if *peer == self.id || members.binary_search(peer).is_err() {
                continue;
            }
            let unheard = || Heard {
                beat: Heartbeat::default(),
                window: Rc::new(ArrivalWindow::with_longest(WINDOW, longest)),
            };
            let heard = gossip.heard.entry(*peer).or_insert_with(unheard);
            if *beat > heard.beat {
                heard.beat = *beat;
                Rc::make_mut(&mut heard.window).heartbeat(env.now);
                heard_of.push(*peer);
            }
        }
        heard_of.retain(|peer| !self.is_disconnected_from(*peer));
        for peer in heard_of {
            if self.awaits_echo(env, peer) {
                self.send_digest(peer, effects);
            } else {
                self.sign_of_life(env, peer, effects);
            }
        }
    }

    /// Returns true if a suspected peer must answer this node directly before it counts as up (`Gossiper.markAlive`). A
    /// relayed heartbeat only shows that it runs, not that it's reachable. A digest serves as Cassandra's echo request.
    fn awaits_echo(&self, env: Env<'_>, peer: NodeId) -> bool {
        uses_phi(env) && !self.volatile.failure_detector.trusts(peer, env.now)
    }

    /// Forgets peers that are no longer members.
    pub(super) fn forget_non_members(&mut self) {
        let members = &self.view.members;
        let Some(gossip) = &mut self.volatile.gossip else { return };
        if gossip.heard.keys().any(|peer| members.binary_search(peer).is_err()) {
            Rc::make_mut(gossip).heard.retain(|peer, _| members.binary_search(peer).is_ok());
        }
    }
}

/// Returns true if the phi accrual failure detector is active. It's off if a script delivers each message.
pub(super) fn uses_phi(env: Env<'_>) -> bool {
    env.cluster.policy.judges_by_heartbeats() && !env.cluster.manual
}

fn digest_of(view: &MembershipView) -> RingDigest {
    let awaited = view.change.iter().flat_map(|change| &change.awaited);
    let hash = awaited
        .fold(1_u32, |sum, node| sum.wrapping_mul(0x0100_0193).wrapping_add(u32::from(node.0) + 1));
    (view.version, hash)
}
