//! A simulated client. It contacts one node at a time, and remembers the last reply per key. The context of its
//! next write covers the versions in that reply that it has read or written. It sees only replies, so it
//! detects a dead coordinator by timing out.

use super::random::{Stream, StreamPurpose};
use crate::checked::saturate;
use crate::dynamo::clock::{Dot, Entry, VectorClock};
use crate::dynamo::crdt::Update;
use crate::dynamo::failure_detector::Beliefs;
use crate::dynamo::ids::{ClientId, KeyId, NodeId, OpId};
use crate::dynamo::message::{ClientReply, ClientRequest, Outcome, RequestBody};
use crate::dynamo::node::Node;
use crate::dynamo::op_set::OpSet;
use crate::dynamo::value::Value;
use crate::dynamo::version::{Record, Version};
use crate::dynamo::wall_clock::{Drift, WallClock};
use crate::time::SimTime;
use std::collections::BTreeMap;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OpKind {
    Get,
    Put,
    /// A write of a tombstone.
    Delete,
    Add,
    Remove,
    Increment,
}

impl OpKind {
    pub(crate) fn of(ask: &RequestBody, update: Option<&Update>) -> Self {
        match (ask, update) {
            (_, Some(Update::Add(_))) => Self::Add,
            (_, Some(Update::Remove(_))) => Self::Remove,
            (_, Some(Update::Increment(_))) => Self::Increment,
            (RequestBody::Get { .. }, _) => Self::Get,
            (RequestBody::Put { value, .. }, _) if value.is_tombstone() => Self::Delete,
            (RequestBody::Put { .. }, _) => Self::Put,
        }
    }

    /// Returns the name of the script step.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Get => "get",
            Self::Put => "put",
            Self::Delete => "delete",
            Self::Add => "add",
            Self::Remove => "remove",
            Self::Increment => "increment",
        }
    }
}

/// A request awaiting a reply.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pending {
    pub kind: OpKind,
    pub key: KeyId,
    /// The node handling the current attempt.
    pub asked: NodeId,
    /// When the first attempt started.
    pub invoked_at: SimTime,
    pub request: Rc<ClientRequest>,
    /// The nodes already tried without success.
    pub tried: Vec<NodeId>,
    /// Whether the command named the coordinator. If so, the client tries no other node.
    pub is_named: bool,
    /// Whether the node that the command named is only the first one to try. If the client can't connect to it, the client
    /// tries the other nodes in ring order.
    pub(crate) fails_over: bool,
    /// Whether any attempt was sent. A sent request may take effect even without a reply.
    pub has_sent: bool,
}

impl Pending {
    pub fn outcome_without_answer(&self) -> Outcome {
        if self.has_sent { Outcome::Unknown } else { Outcome::Unavailable }
    }
}

/// The result of a finished request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ended {
    pub op: OpId,
    pub kind: OpKind,
    pub key: KeyId,
    pub outcome: Outcome,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Client {
    pub id: ClientId,
    pub pending: BTreeMap<OpId, Pending>,
    /// The last reply per key. The record is empty if the key wasn't found.
    pub held: BTreeMap<KeyId, Rc<Record>>,
    /// The context for the next put, by key. A key has an entry only if its last reply was to a put and had siblings that
    /// the client never read.
    narrowed: BTreeMap<KeyId, VectorClock>,
    /// The client's own writes. Shoppers record none, because they always read first.
    pub(super) written: OpSet,
    /// The result of the client's last request.
    pub ended: Option<Ended>,
    /// Tracks the nodes that timed out.
    pub failure_detector: Beliefs,
    /// The leader named in the last `NotLeader` reply.
    pub leader: Option<NodeId>,
    /// The latest request that may fail over, and the node that it was last sent to. Before the request is sent, the node
    /// is the client's first choice.
    pub(crate) connection: Option<(OpId, NodeId)>,
    /// The wall clock's offset when it was last set, in microseconds. A client whose clock is skewed or drifts
    /// timestamps its own writes, as Cassandra's drivers do. Otherwise the coordinator does.
    pub skew_us: i64,
    drift: Drift,
    /// The timestamp that the client's next one must exceed, if its timestamps only rise.
    last_timestamp_us: Option<i64>,
    /// A `Node` without data that acts as the client's own coordinator when the client contacts the replicas directly.
    /// `None` until the client first does so.
    pub(super) coordinator: Option<Rc<Node>>,
    /// The random stream for picking coordinators.
    pub stream: Stream,
}

impl Client {
    pub(crate) fn new(id: ClientId, seed: u64) -> Self {
        Self {
            id,
            pending: BTreeMap::new(),
            held: BTreeMap::new(),
            narrowed: BTreeMap::new(),
            written: OpSet::default(),
            ended: None,
            failure_detector: Beliefs::default(),
            leader: None,
            connection: None,
            skew_us: 0,
            drift: Drift::default(),
            last_timestamp_us: None,
            coordinator: None,
            stream: Stream::new(seed, StreamPurpose::Coordinators(id.0)),
        }
    }

    /// Returns the context of the next put: the last reply's clock, without siblings that the client never
    /// read or wrote.
    pub fn context(&self, key: KeyId) -> VectorClock {
        self.narrowed.get(&key).cloned().unwrap_or_else(|| self.whole_context(key))
    }

    /// Returns the clock from the last reply for this key. A merge uses it, because it reads every sibling.
    pub(crate) fn whole_context(&self, key: KeyId) -> VectorClock {
        self.held.get(&key).map(|record| record.clock.clone()).unwrap_or_default()
    }

    /// Returns those versions from the key's last reply that the client's next put will replace, because its context covers
    /// them.
    pub(crate) fn covered(&self, key: KeyId) -> impl Iterator<Item = &Rc<Version>> {
        let siblings = self.held.get(&key).into_iter().flat_map(|held| &held.siblings);
        let narrowed = self.narrowed.get(&key);
        siblings.filter(move |version| narrowed.is_none_or(|context| covers(context, version)))
    }

    /// Returns the client's context after a put with the context `sent`, or `None` if it knows every sibling in
    /// `reply`. Contexts come from reads (Dynamo section 4.4), so siblings that it hasn't read must survive its next
    /// put.
    ///
    /// A counter stands for all lower numbers too. So if the client's own write skipped a number, the context can't
    /// cover it, and it stays a sibling until the client reads. The skipped write may be gone from this reply, and
    /// still be live on another replica.
    fn context_after_put(
        &self,
        key: KeyId,
        sent: &VectorClock,
        reply: &Record,
    ) -> Option<VectorClock> {
        let before = self.context(key);
        let (known, unread): (Vec<_>, Vec<_>) = reply.siblings.iter().partition(|version| {
            self.written.contains(version.origin)
                || covers(sent, version)
                || covers(&before, version)
        });
        if unread.is_empty() {
            return None;
        }
        let mut context = sent.clone();
        known.iter().for_each(|version| context.merge(&version.context));
        for version in known {
            let leaves_no_gap =
                |dot: &Dot| before.contains(*dot) || dot.counter <= context.counter(dot.actor) + 1;
            if let Some(dot) = version.dot.filter(leaves_no_gap) {
                context.learn(dot, version.written_at);
            }
        }
        let below_unread = |entry: &Entry| {
            let firsts = unread.iter().filter_map(|version| match version.dot {
                Some(dot) => (dot.actor == entry.actor).then_some(dot.counter),
                None => Some(version.context.counter(entry.actor)).filter(|counter| *counter > 0),
            });
            let counter = firsts.fold(entry.counter, |most, first| most.min(first - 1));
            (counter > 0).then_some(Entry { counter, ..*entry })
        };
        Some(VectorClock::from_entries(context.entries().iter().filter_map(below_unread)))
    }

    fn hold(&mut self, request: &ClientRequest, record: Rc<Record>) {
        let key = request.key.id;
        let narrowed = match &request.ask {
            RequestBody::Put { context, .. } if self.written.contains(request.op) => {
                self.context_after_put(key, context, &record)
            }
            RequestBody::Put { .. } | RequestBody::Get { .. } => None,
        };
        match narrowed {
            Some(context) => self.narrowed.insert(key, context),
            None => self.narrowed.remove(&key),
        };
        self.held.insert(key, record);
    }

    /// Returns the key of the client's last request, if that was a get that returned siblings and the client is idle.
    pub(crate) fn key_to_merge(&self) -> Option<KeyId> {
        let ended = self.ended.filter(|it| it.kind == OpKind::Get && it.outcome == Outcome::Ok)?;
        let has_siblings = self.held.get(&ended.key)?.siblings.len() > 1;
        (has_siblings && self.pending.is_empty()).then_some(ended.key)
    }

    /// Returns true if the client's last reply for this key had a version.
    pub(crate) fn knows_version(&self, key: KeyId) -> bool {
        self.held.get(&key).is_some_and(|record| !record.siblings.is_empty())
    }

    /// Merges the key's siblings into one cart with all their items (Dynamo section 4.4: an "add to cart" is
    /// never lost, but a deleted item can resurface).
    pub fn union(&self, key: KeyId) -> Value {
        let mut items: Vec<&str> = Vec::new();
        let siblings = self.held.get(&key).into_iter().flat_map(|record| record.values());
        for value in siblings {
            match value {
                Value::Cart(cart) => items.extend(cart.iter().map(AsRef::as_ref)),
                Value::Text(text) => items.push(text),
                Value::Row(_) | Value::Tombstone => {}
            }
        }
        Value::cart(items)
    }

    pub(crate) const fn clock(&self) -> WallClock {
        WallClock { skew_us: self.skew_us, drift: self.drift }
    }

    pub(super) const fn set_clock(&mut self, clock: WallClock) {
        WallClock { skew_us: self.skew_us, drift: self.drift } = clock;
    }

    pub fn wall_clock_us(&self, now: SimTime) -> i64 {
        self.clock().read_us(now)
    }

    /// Returns a client-side timestamp if the client's clock is skewed or drifts.
    pub fn stamp_us(&self, now: SimTime) -> Option<i64> {
        (!self.clock().is_correct()).then(|| self.wall_clock_us(now))
    }

    /// Works like [`Self::stamp_us`], but stays above the client's earlier timestamps even if its clock was set back, as
    /// the drivers' `AtomicMonotonicTimestampGenerator` does.
    pub(super) fn rising_stamp_us(&mut self, now: SimTime) -> Option<i64> {
        let shown = self.wall_clock_us(now);
        if self.clock().is_correct() && self.last_timestamp_us <= Some(shown) {
            return None;
        }
        let stamp = self.last_timestamp_us.map_or(shown, |last| shown.max(last.saturating_add(1)));
        self.last_timestamp_us = Some(stamp);
        Some(stamp)
    }

    /// Keeps later timestamps above that of a write which a correct clock has stamped, at some time before `now`.
    pub(super) fn end_write(&mut self, request: &ClientRequest, now: SimTime) {
        if let RequestBody::Put { timestamp_us, .. } = request.ask
            && (timestamp_us.is_none() || self.clock().is_correct())
        {
            self.last_timestamp_us = self.last_timestamp_us.max(Some(saturate(now.as_us())));
        }
    }

    /// Handles a reply. Returns false if it is ignored because the request has ended or it reports the
    /// failure of an earlier attempt.
    pub fn take(&mut self, reply: &ClientReply) -> bool {
        let Some(pending) = self.pending.get(&reply.op) else { return false };
        let is_of_last = pending.request.attempt == reply.attempt;
        if !is_of_last && reply.outcome != Outcome::Ok {
            return false;
        }
        let (asked, kind, key) = (pending.asked, pending.kind, pending.key);
        let request = Rc::clone(&pending.request);
        self.pending.remove(&reply.op);
        if is_of_last {
            self.failure_detector.trust(asked);
        }
        if reply.outcome == Outcome::NotLeader {
            self.leader = reply.leader;
        }
        // Riak answers a refused remove with only an error, so the client learns no context.
        let is_error = kind == OpKind::Remove && reply.outcome == Outcome::Refused;
        if reply.outcome.is_answer() && !is_error {
            self.hold(&request, reply.record.clone().unwrap_or_default());
        }
        self.ended = Some(Ended { op: reply.op, kind, key, outcome: reply.outcome });
        true
    }

    /// Picks a coordinator: the known leader for a write, or else a random allowed node. Avoids suspects
    /// unless all nodes are suspected.
    pub fn pick(
        &mut self,
        kind: OpKind,
        nodes: u16,
        now: SimTime,
        may_ask: impl Fn(NodeId) -> bool,
    ) -> Option<NodeId> {
        let is_trusted =
            |leader: &NodeId| self.failure_detector.trusts(*leader, now) && may_ask(*leader);
        let leader = self.leader.filter(is_trusted);
        if let Some(leader) = leader.filter(|_| kind != OpKind::Get) {
            return Some(leader);
        }
        let serving = (0..nodes).map(NodeId).filter(|node| may_ask(*node));
        let mut asked: Vec<NodeId> = serving.collect();
        if asked.iter().any(|node| self.failure_detector.trusts(*node, now)) {
            asked.retain(|node| self.failure_detector.trusts(*node, now));
        }
        if asked.is_empty() {
            return None;
        }
        let draw = self.stream.below(asked.len() as u64);
        usize::try_from(draw).ok().and_then(|at| asked.get(at)).copied()
    }
}

pub(crate) fn covers(context: &VectorClock, version: &Version) -> bool {
    version.dot.map_or_else(|| context.descends(&version.context), |dot| context.contains(dot))
}
