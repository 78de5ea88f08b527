//! The node state machine. Every node can act as coordinator, replica and stand-in (symmetry, section 3.3). A
//! step takes one input, updates the state and returns effects without performing them.

mod acceptor;
mod acknowledge;
mod actor;
mod anti_entropy;
mod backup;
mod cleanup;
mod compaction;
mod condition;
mod coordinate;
mod coordinate_get;
mod coordinate_put;
mod crash;
mod data_centers;
mod delete;
mod expiry;
mod follow;
mod forward;
mod gossip;
mod handoff;
mod hint_transfer;
mod hints;
mod in_flight;
mod input;
mod leader;
mod log_order;
mod membership;
mod net_tick;
mod own_write;
mod read_repair;
mod reasons;
mod replica;
mod row_lock;
mod semi_sync;
mod term;
mod transaction;
mod transfer;
mod update;

pub(crate) use anti_entropy::{AntiEntropy, Comparison, Progress};
pub use backup::Backup;
pub(crate) use forward::Forwarded;
pub(crate) use gossip::Gossip;
pub(crate) use in_flight::{Coordination, RequestInFlight};
pub use input::Timer;
pub(crate) use input::{Effect, Effects, Input};
pub(crate) use leader::Leadership;
pub(crate) use net_tick::NET_TICK_TIMEOUT;
pub(crate) use own_write::OwnWrite;
pub(crate) use semi_sync::SemiSync;
pub(crate) use term::{Seat, Seats};
pub(crate) use transfer::{KEYS_AT_ONCE, Moves};

use super::data_centers::DataCenters;
use super::failure_detector::Beliefs;
use super::ids::{Endpoint, KeyId, NodeId, OpId};
use super::membership::{MembershipView, RingVersion};
use super::message::{Envelope, Message};
use super::note::Note;
use super::op_set::OpSet;
use super::policy::{Policy, Versioning};
use super::store::Store;
use crate::dynamo::wall_clock::WallClock;
use crate::time::SimTime;
use actor::{ActorCounter, FORGOTTEN};
use crash::Volatile;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The state that all nodes of a cluster share.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Cluster {
    pub policy: Policy,
    /// The newest membership view on any node, as an operator sees it. Each node acts on its own view.
    pub view: Rc<MembershipView>,
    /// Whether delivery is manual. If so, nodes change their suspicions, and start follow-up work such as read repair, only
    /// when a command tells them to.
    pub manual: bool,
    /// Whether nodes retry only a few hints at a time. Traffic turns this on, because each retry
    /// would otherwise resend everything that a dead node has missed.
    pub paces_hints: bool,
    pub(crate) data_centers: Option<Rc<DataCenters>>,
    /// The capacity, in jobs a second, of each node that overrides the policy's capacity.
    pub(crate) capacities: BTreeMap<NodeId, u32>,
}

/// The read-only context of a step.
#[derive(Clone, Copy)]
struct Env<'a> {
    now: SimTime,
    cluster: &'a Cluster,
}

impl Env<'_> {
    /// Returns true if a timer that fires now has reached `deadline`. With manual delivery it always has, because only the
    /// script fires timers.
    fn is_due(self, deadline: SimTime) -> bool {
        self.cluster.manual || deadline <= self.now
    }

    /// Returns true if a node learns which peers are up from their replies and silence, rather than from heartbeats or
    /// the script.
    fn judges_by_replies(self) -> bool {
        !self.cluster.policy.judges_by_heartbeats() && !self.cluster.manual
    }
}

/// One server. Its own fields survive a crash, and `volatile` holds what a crash loses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Node {
    id: NodeId,
    store: Store,
    view: Rc<MembershipView>,
    /// The newest ring version seen in an incoming request.
    heard_of: RingVersion,
    /// Whether the node was ever a member. Distinguishes a node that has left from one that hasn't joined
    /// yet.
    was_member: bool,
    /// The epoch and counter of this node's last write of each key. The `NodeId` is the primary whose copy was written:
    /// this node, or one that it stood in for.
    counted: BTreeMap<(KeyId, NodeId), ActorCounter>,
    leadership: Leadership,
    anti_entropy: Rc<AntiEntropy>,
    /// The number of times the node has started gossiping.
    generation: u32,
    clock: WallClock,
    /// The write IDs of some requests that reached this node, so that it can ignore duplicates. It covers conditional puts,
    /// serial reads, and set or counter updates. This models TCP, which never delivers a duplicate, not even after a crash.
    received: OpSet,
    volatile: Volatile,
}

impl Node {
    /// Creates an empty node with the given membership view.
    pub fn new(id: NodeId, view: Rc<MembershipView>) -> Self {
        Self {
            id,
            store: Store::default(),
            was_member: view.members.binary_search(&id).is_ok(),
            view,
            heard_of: RingVersion::default(),
            counted: BTreeMap::new(),
            leadership: Leadership::default(),
            anti_entropy: Rc::default(),
            generation: 0,
            clock: WallClock::default(),
            received: OpSet::default(),
            volatile: Volatile::default(),
        }
    }

    pub fn id(&self) -> NodeId {
        self.id
    }

    pub fn store(&self) -> &Store {
        &self.store
    }

    /// Returns the store, so that a scenario can seed or remove data.
    pub fn store_mut(&mut self) -> &mut Store {
        &mut self.store
    }

    pub fn view(&self) -> &Rc<MembershipView> {
        &self.view
    }

    /// Replaces this node's membership view with `view`, unless the node has a request under way. It's for the node inside
    /// a client that coordinates its own requests. Returns false if the node still has to [learn](Input::Learn) the view.
    pub(crate) fn adopt_view_if_idle(&mut self, view: &Rc<MembershipView>) -> bool {
        if self.volatile.work.is_empty() {
            self.view = Rc::clone(view);
        }
        !view.is_newer_than(&self.view)
    }

    /// Returns the progress of range transfers.
    pub fn moves(&self) -> &Moves {
        &self.volatile.moves
    }

    pub fn failure_detector(&self) -> &Beliefs {
        &self.volatile.failure_detector
    }

    /// Returns the requests that this node is coordinating.
    pub fn work(&self) -> &BTreeMap<OpId, RequestInFlight> {
        &self.volatile.work
    }

    /// Estimates the bytes of what the node remembers about past requests.
    pub(crate) fn bytes_of_past_requests(&self) -> usize {
        // A B-tree's nodes are about half full.
        let counted = self.counted.len() * size_of::<((KeyId, NodeId), ActorCounter)>();
        let passed_on = self.volatile.passed_on_under.len() * size_of::<(OpId, RingVersion)>();
        2 * (counted + passed_on) + self.received.bytes() + self.volatile.applied_requests.bytes()
    }

    /// Returns the wall clock's offset when it was last set, in microseconds. A drifting clock has moved on since.
    #[cfg(test)]
    pub fn skew_us(&self) -> i64 {
        self.clock.skew_us
    }

    #[cfg(test)]
    pub fn set_skew_us(&mut self, skew_us: i64) {
        self.clock.skew_us = skew_us;
    }

    pub(crate) const fn clock(&self) -> WallClock {
        self.clock
    }

    pub(crate) const fn set_clock(&mut self, clock: WallClock) {
        self.clock = clock;
    }

    /// Returns true if a previously set timer is still relevant.
    pub fn awaits(&self, timer: Timer) -> bool {
        match timer {
            // If all replicas answered without reaching a quorum, this timer starts the request timer.
            // Otherwise the client would never get a reply.
            Timer::Replicas(op) => self
                .volatile
                .work
                .get(&op)
                .is_some_and(|work| !work.replied || work.awaits_replicas()),
            Timer::Request(op) => {
                self.volatile.work.contains_key(&op)
                    || self.transaction(op).is_some()
                    || self.volatile.lock_queue.owes_answer(op)
            }
            Timer::BackOff(op) => self.transaction(op).is_some(),
            Timer::Handoff => self.volatile.handoff_rounds.is_some(),
            Timer::Forward(op) => self.volatile.forwarded.contains_key(&op),
            Timer::AntiEntropy => true,
            Timer::Exchange(exchange) => self.anti_entropy.awaits(exchange),
            Timer::Transfer => self.volatile.moves.is_due(),
            Timer::Gossip => self.volatile.gossip.is_some(),
            Timer::Expiry => self.store.expires_at().is_some(),
            Timer::Term(key) => self.volatile.tenures.get(key).is_some_and(Seat::is_armed),
            Timer::Reap(key) => self.volatile.reaping.contains_key(&key),
            Timer::SemiSync => self.volatile.semi_sync.is_armed(),
            Timer::NetTick(outage) => self.volatile.outages.peers_of(outage).next().is_some(),
        }
    }

    /// Returns the keys whose tombstones are scheduled for removal.
    #[cfg(test)]
    pub fn reaping(&self) -> impl Iterator<Item = KeyId> + '_ {
        self.volatile.reaping.keys().copied()
    }

    /// Processes one input and appends the resulting effects.
    pub(crate) fn step(
        &mut self,
        now: SimTime,
        cluster: &Cluster,
        input: Input<'_>,
        effects: &mut Effects,
    ) {
        let env = Env { now, cluster };
        // Skip these calls in the common case where no value has a TTL.
        if self.store.expires_at().is_some() {
            self.expire(env, effects);
        }
        self.take(env, input, effects);
        if !self.volatile.lock_queue.is_empty() {
            self.release_unlocked(env, effects);
        }
        if self.store.expires_at().is_some() {
            self.arm_expiry(env, effects);
        }
    }

    fn take(&mut self, env: Env<'_>, input: Input<'_>, effects: &mut Effects) {
        match input {
            Input::Started => {
                self.resume_pending_sends(env, effects);
                self.arm_rounds(env, effects);
                self.reconsider(env, effects);
            }
            Input::Resumed => {
                if self.leadership.has_pending_sends() {
                    self.resume_pending_sends(env, effects);
                }
                self.reconsider(env, effects);
            }
            Input::Reconfigured => self.adopt_w(env, effects),
            Input::Gossip(draw) => self.gossip_round(env, draw, effects),
            Input::Learn(view) => self.learn(env, view, effects),
            Input::Begin(view) => {
                self.learn(env, view, effects);
                self.spread(env, effects);
            }
            Input::Delivered(envelope) => self.receive(env, envelope, effects),
            Input::Served(write) => self.store_own_write(env, write, effects),
            Input::Fired(timer) => self.fire(env, timer, effects),
            Input::NoConnection(op, to) => self.not_connected(env, op, to, effects),
            Input::Unreachable(peers) => self.set_unreachable(env, peers, effects),
            Input::Finish(op) => {
                if !self.read_back(env, op, effects) {
                    self.repair_after_read(env, op, effects);
                }
            }
            Input::HandOff(primary) => self.hand_off_manually(env, primary, effects),
            Input::Compare(peer) => self.begin_exchange(env, peer, effects),
            Input::Wiped => self.resume_pending_sends(env, effects),
            Input::ClockSet => self.reset_expiry_timer(),
            Input::Compact => self.compact(env, effects),
            Input::CleanUp => self.clean_up(env, effects),
            Input::Suspect(peer) => self.suspect(env, peer, effects),
            Input::Trust(peer) => {
                let was_down = self.trust(env, peer, effects);
                self.restart_net_tick(peer, effects);
                if !env.cluster.manual {
                    self.hand_off_to(env, peer, effects);
                } else if was_down {
                    self.announce_terms(peer, effects);
                }
            }
            Input::Promote(term) => self.promote(env, term, effects),
            Input::StepDown(leader) => self.step_down(leader, effects),
            Input::Follow(leader) => self.follow(env, leader, effects),
        }
    }

    fn wall_clock_us(&self, now: SimTime) -> i64 {
        self.clock.read_us(now)
    }

    /// Assigns a timestamp to a write that has none. With last-write-wins, a process's timestamps strictly
    /// increase even if its wall clock goes back (Cassandra's `ClientState`). Otherwise two writes at the
    /// same instant would tie.
    fn timestamp_us(&mut self, env: Env<'_>) -> i64 {
        let shown = self.wall_clock_us(env.now);
        if env.cluster.policy.versioning != Versioning::LastWriteWins {
            return shown;
        }
        let last = self.volatile.last_timestamp_us;
        let given = last.map_or(shown, |last| shown.max(last.saturating_add(1)));
        self.volatile.last_timestamp_us = Some(given);
        given
    }

    fn receive(&mut self, env: Env<'_>, envelope: &Envelope, effects: &mut Effects) {
        if let Endpoint::Node(peer) = envelope.from {
            self.hear_from(env, peer, effects);
        }
        match &envelope.message {
            Message::Request(request) => {
                self.take_request(env, envelope.from, request, effects);
            }
            put @ Message::ReplicaPut { .. } => self.receive_put(env, envelope.from, put, effects),
            Message::Relay(relayed) => self.receive_relayed(env, relayed, effects),
            Message::ReplicaGet { op, key, replica, cells, digest, part, n, version, clock_us } => {
                let (op, key, replica, cells) = (*op, *key, *replica, cells.as_ref());
                let (digest, part, n, clock_us) = (*digest, *part, *n, *clock_us);
                let get = replica::ReplicaGetFields {
                    op,
                    key,
                    replica,
                    cells,
                    digest,
                    part,
                    n,
                    clock_us,
                };
                self.serve_get(env, envelope.from, get, *version, effects);
            }
            Message::ReplicaDigest { op, replica, digest, .. } => {
                self.digest_done(env, *op, *replica, *digest, effects);
            }
            Message::Gossip(news) => self.on_gossip(env, envelope.from, news, effects),
            Message::Paxos(message) => self.on_paxos_message(env, envelope.from, message, effects),
            Message::Reap { key, replica, record, .. } => {
                self.serve_reap(env, *key, *replica, record, effects);
            }
            Message::ReplicaPutDone { op, key, replica, purpose, home, term, attempt } => {
                match (home, op) {
                    (Some(home), _) => {
                        let stored = replica::Stored { key: *key, replica: *replica, home };
                        self.on_copy_ack(env, &stored, *purpose, *term, effects);
                    }
                    (None, Some(op)) => {
                        self.put_done(env, (*op, *attempt), *key, *replica, *purpose, effects);
                    }
                    (None, None) => {}
                }
            }
            Message::ReplicaGetDone { op, replica, record, part, .. } => {
                self.get_done(env, *op, *part, *replica, record.clone(), effects);
            }
            Message::ForwardAck { op, .. } => self.on_forward_ack(envelope.from, *op),
            Message::LeaderAnnounce { .. }
            | Message::LeaderAnnounceAck { .. }
            | Message::FollowRequest { .. } => {
                self.on_leader_message(env, envelope.from, &envelope.message, effects);
            }
            Message::Compare { exchange, step } => {
                self.compare(env, envelope.from, *exchange, step, effects);
            }
            Message::Reply(reply) => self.on_forward_refused(envelope.from, reply, effects),
            Message::TakeOver { .. }
            | Message::Promise { .. }
            | Message::Deposed { .. }
            | Message::Confirm { .. }
            | Message::Confirmed { .. } => {
                self.on_term_message(env, envelope.from, &envelope.message, effects);
            }
        }
    }

    fn fire(&mut self, env: Env<'_>, timer: Timer, effects: &mut Effects) {
        match timer {
            Timer::Replicas(op) => self.replicas_overdue(env, op, effects),
            Timer::Request(op) => {
                self.transaction_overdue(env, op, effects);
                self.lock_wait_overdue(env, op, effects);
                self.request_overdue(env, op, effects);
            }
            Timer::BackOff(op) => self.back_off_ended(env, op, effects),
            Timer::Handoff => self.handoff_round(env, effects),
            Timer::Forward(op) => self.forward_overdue(env, op, effects),
            Timer::AntiEntropy => self.anti_entropy_round(env, effects),
            Timer::Exchange(_) => self.exchange_overdue(env, effects),
            Timer::Transfer => self.transfer_round(env, effects),
            Timer::Term(key) => self.term_overdue(env, key, effects),
            Timer::Reap(key) => self.reap_if_due(env, key, effects),
            // A gossip round needs randomness, so it arrives as `Input::Gossip` instead.
            Timer::Gossip => {}
            Timer::Expiry => self.reset_expiry_timer(),
            Timer::SemiSync => self.semi_sync_overdue(env, effects),
            Timer::NetTick(outage) => self.net_tick_overdue(env, outage, effects),
        }
    }

    /// Treats a message from `peer` as proof that the peer is up, and hands off the hints kept for it. Does nothing under
    /// the accrual detector, which only trusts heartbeats. After a lost connection, also does nothing until the connection
    /// works both ways again.
    fn hear_from(&mut self, env: Env<'_>, peer: NodeId, effects: &mut Effects) {
        if env.judges_by_replies() && peer != self.id && !self.is_disconnected_from(peer) {
            self.sign_of_life(env, peer, effects);
        }
    }

    fn sign_of_life(&mut self, env: Env<'_>, peer: NodeId, effects: &mut Effects) {
        self.trust(env, peer, effects);
        if self.store.has_hints() {
            self.hand_off_to(env, peer, effects);
        }
    }

    /// Marks the peer as up and returns true if it was suspected.
    fn trust(&mut self, env: Env<'_>, peer: NodeId, effects: &mut Effects) -> bool {
        let had_lapsed = self.volatile.failure_detector.trusts(peer, env.now);
        let was_down = self.volatile.failure_detector.trust(peer);
        if was_down {
            effects.note(Note::Trusts { peer, had_lapsed });
        }
        was_down
    }

    fn suspect(&mut self, env: Env<'_>, peer: NodeId, effects: &mut Effects) {
        let policy = &env.cluster.policy;
        let until = (!env.cluster.manual).then(|| env.now + policy.suspicion);
        self.believe_down(env, peer, until, effects);
    }

    fn believe_down(
        &mut self,
        env: Env<'_>,
        peer: NodeId,
        until: Option<SimTime>,
        effects: &mut Effects,
    ) {
        if self.volatile.failure_detector.suspect(peer, env.now, until) {
            effects.note(Note::Suspects(peer));
        }
    }
}
