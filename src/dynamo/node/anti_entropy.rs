//! Anti-entropy (section 4.7). Two nodes compare Merkle trees, one hash per message, and repair the keys that
//! differ. This covers cold keys that hints and read repair miss.
//!
//! As in Riak (`riak_kv_exchange_fsm`, `riak_kv_entropy_manager`), a node cycles through the peers it shares
//! a range with. Each side compares a snapshot, so later writes aren't seen. If the peer stops answering, the
//! exchange is abandoned and the next one starts from scratch. Riak reads each differing key and relies on
//! read repair. Here the initiator sends its copy, and the peer returns the merged result. Tombstones are
//! sent like values. Cassandra never compares single keys, so with `streams_leaves` the initiator sends every
//! key of a differing leaf.
//!
//! If the policy purges tombstones, those past their grace period are left out of the tree, as in Cassandra's
//! validation compaction. Otherwise a replica that had purged one would keep getting it back. If the key
//! differs anyway, the tombstone is sent and wins. Once all replicas have purged it, a surviving old value is
//! resurrected, which is why the grace period matters.

mod answer;

use super::{Effects, Env, Node, Timer};
use crate::checked::narrow;
use crate::dynamo::ids::{Endpoint, Key, KeyId, NodeId};
use crate::dynamo::merkle::{Answer, Difference, Exchange, MerkleTree, TreeQuestion};
use crate::dynamo::message::{ExchangeStep, Message};
use crate::dynamo::note::Note;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::Record;
use crate::time::SimTime;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The state of an exchange at its initiator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    Comparing,
    /// The differing keys are being repaired.
    Mending,
    /// The replicas are in sync.
    Done,
    /// The peer timed out.
    GivenUp,
}

/// An exchange, as seen by its initiator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Comparison {
    pub peer: NodeId,
    pub begun_at: SimTime,
    pub exchange: Exchange,
    pub progress: Progress,
    /// How many keys the initiator has transferred: it sent its copy, or it received one because it had none.
    pub(crate) keys_sent: u32,
    /// The keys that still need repair, and whether the initiator sent a copy of each.
    open: Vec<(KeyId, bool)>,
    /// When the exchange is abandoned unless the peer answers.
    deadline: SimTime,
}

impl Comparison {
    pub const fn is_under_way(&self) -> bool {
        matches!(self.progress, Progress::Comparing | Progress::Mending)
    }
}

/// A node's anti-entropy state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AntiEntropy {
    /// The sequence number of the latest exchange. It survives a crash, so that stale replies aren't mistaken
    /// for new ones.
    begun: u32,
    /// The peer of the previous round, so that rounds go through the peers in turn.
    turn: Option<NodeId>,
    last: Option<Comparison>,
    /// The exchange number and tree snapshot used to answer each initiator.
    answering: BTreeMap<NodeId, (u32, Rc<MerkleTree>)>,
}

impl AntiEntropy {
    /// Returns the latest exchange that this node started, finished or not.
    pub fn last(&self) -> Option<&Comparison> {
        self.last.as_ref()
    }

    /// Returns the snapshot that answers the latest exchange of `initiator`, once its first query has arrived.
    pub(crate) fn snapshot_for(&self, initiator: &Node) -> Option<&Rc<MerkleTree>> {
        let (exchange, tree) = self.answering.get(&initiator.id)?;
        (*exchange == initiator.anti_entropy.begun).then_some(tree)
    }

    /// Forgets the exchanges. The code names every field, so that a new field won't compile until someone decides
    /// whether it survives a crash.
    pub(super) fn crash(&mut self) {
        let Self { begun: _, turn: _, last, answering } = self;
        *last = None;
        answering.clear();
    }

    pub(super) fn awaits(&self, exchange: u32) -> bool {
        exchange == self.begun && self.is_under_way()
    }

    fn is_under_way(&self) -> bool {
        self.last.as_ref().is_some_and(Comparison::is_under_way)
    }

    /// Returns the running exchange if it matches the peer and number.
    fn current(&mut self, peer: NodeId, exchange: u32) -> Option<&mut Comparison> {
        let is_last = exchange == self.begun;
        self.last.as_mut().filter(|one| is_last && one.peer == peer && one.is_under_way())
    }
}

impl Node {
    pub fn anti_entropy(&self) -> &AntiEntropy {
        &self.anti_entropy
    }

    /// Schedules the next anti-entropy round.
    pub(super) fn arm_rounds(&self, env: Env<'_>, effects: &mut Effects) {
        if let Some(every) = env.cluster.policy.anti_entropy {
            effects.timer(Timer::AntiEntropy, every);
        }
    }

    /// Starts an exchange with the next trusted peer that shares a range. Skips the round if an exchange is
    /// still running.
    pub(super) fn anti_entropy_round(&mut self, env: Env<'_>, effects: &mut Effects) {
        self.arm_rounds(env, effects);
        if env.cluster.policy.anti_entropy.is_none() || self.anti_entropy.is_under_way() {
            return;
        }
        let mut peers = self.view.ring.replica_peers(self.id, env.cluster.policy.quorum.n);
        peers.retain(|peer| self.volatile.failure_detector.trusts(*peer, env.now));
        let last = self.anti_entropy.turn;
        let next = peers.iter().find(|peer| Some(**peer) > last).or(peers.first());
        if let Some(peer) = next.copied() {
            self.begin_exchange(env, peer, effects);
        }
    }

    /// Starts an exchange with a peer, abandoning any previous one.
    pub(super) fn begin_exchange(&mut self, env: Env<'_>, peer: NodeId, effects: &mut Effects) {
        if peer == self.id {
            return;
        }
        self.end_exchange(Progress::GivenUp, effects);
        let tree = self.tree_with(env.now, env.cluster, peer);
        let timeout = env.cluster.policy.request_timeout;
        let state = Rc::make_mut(&mut self.anti_entropy);
        state.begun += 1;
        state.turn = Some(peer);
        state.last = Some(Comparison {
            peer,
            begun_at: env.now,
            exchange: Exchange::new(tree),
            progress: Progress::Comparing,
            keys_sent: 0,
            open: Vec::new(),
            deadline: env.now + timeout,
        });
        effects.note(Note::Compares(peer));
        effects.timer(Timer::Exchange(state.begun), timeout);
        self.go_on(env, effects);
    }

    /// Sends the next tree query, or starts the repairs if the comparison is finished.
    fn go_on(&mut self, env: Env<'_>, effects: &mut Effects) {
        let state = Rc::make_mut(&mut self.anti_entropy);
        let exchange = state.begun;
        let Some(one) = &mut state.last else { return };
        let (from, to) = (self.id, Endpoint::Node(one.peer));
        if let Some(ask) = one.exchange.ask() {
            let step = ExchangeStep::Ask(ask);
            return effects.send(from, to, Message::Compare { exchange, step });
        }
        let mut keys: Vec<Key> =
            one.exchange.differences().iter().copied().map(Difference::key).collect();
        one.progress = Progress::Mending;
        effects.note(Note::KeysDiffer {
            peer: one.peer,
            keys: keys.iter().map(|key| key.id).collect(),
        });
        if keys.is_empty() {
            one.progress = Progress::Done;
        }
        let more =
            if env.cluster.policy.streams_leaves { one.exchange.bystanders() } else { Vec::new() };
        if !more.is_empty() {
            effects.note(Note::StreamsLeaves { peer: one.peer, keys: narrow(more.len()) });
            keys.extend(more);
        }
        for key in keys {
            let record = self.store.get(key.id, Replica::own(from)).cloned();
            one.open.push((key.id, record.is_some()));
            one.keys_sent += u32::from(record.is_some());
            let step = ExchangeStep::Copy(key, record);
            effects.send(from, to, Message::Compare { exchange, step });
        }
    }

    /// Handles an anti-entropy message.
    pub(super) fn compare(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        exchange: u32,
        step: &ExchangeStep,
        effects: &mut Effects,
    ) {
        let Endpoint::Node(peer) = from else { return };
        match step {
            ExchangeStep::Ask(ask) => self.serve_ask(env, peer, exchange, *ask, effects),
            ExchangeStep::Answer(ask, answer) => {
                self.take_answer(env, peer, exchange, *ask, answer, effects);
            }
            ExchangeStep::Copy(key, record) => {
                self.serve_copy(env, peer, exchange, *key, record.as_ref(), effects);
            }
            ExchangeStep::CopyDone(key, record) => {
                self.take_copy(env, peer, exchange, *key, record.as_ref(), effects);
            }
        }
    }

    fn take_answer(
        &mut self,
        env: Env<'_>,
        peer: NodeId,
        exchange: u32,
        ask: TreeQuestion,
        answer: &Answer,
        effects: &mut Effects,
    ) {
        let Some(one) = Rc::make_mut(&mut self.anti_entropy).current(peer, exchange) else {
            return;
        };
        // The peer may have built its tree after the setting changed, and different shapes can't be compared.
        if one.exchange.local().shape() != env.cluster.policy.merkle_tree.into() {
            Rc::make_mut(&mut self.anti_entropy).last = None;
            return self.begin_exchange(env, peer, effects);
        }
        if !one.exchange.take(ask, answer) {
            return;
        }
        one.deadline = env.now + env.cluster.policy.request_timeout;
        if let (TreeQuestion::Hash { level, index }, Answer::Hash(remote)) = (ask, answer)
            && *remote != one.exchange.local().hash_at(level, index)
        {
            effects.note(Note::HashesDiffer { peer, level, index });
        }
        self.go_on(env, effects);
    }

    fn take_copy(
        &mut self,
        env: Env<'_>,
        peer: NodeId,
        exchange: u32,
        key: Key,
        record: Option<&Rc<Record>>,
        effects: &mut Effects,
    ) {
        let Some(one) = Rc::make_mut(&mut self.anti_entropy).current(peer, exchange) else {
            return;
        };
        let Some(at) = one.open.iter().position(|(open, _)| *open == key.id) else { return };
        let (_, was_sent) = one.open.swap_remove(at);
        one.keys_sent += u32::from(!was_sent && record.is_some());
        one.deadline = env.now + env.cluster.policy.request_timeout;
        let is_last = one.open.is_empty();
        if let Some(record) = record {
            self.merge_peer_copy(env, key, record, effects);
        }
        if is_last {
            self.end_exchange(Progress::Done, effects);
        }
    }

    /// Abandons the exchange if its deadline has passed, and otherwise restarts the timer.
    pub(super) fn exchange_overdue(&mut self, env: Env<'_>, effects: &mut Effects) {
        let state = &self.anti_entropy;
        let Some(one) = state.last.as_ref().filter(|one| one.is_under_way()) else { return };
        let left = one.deadline.since(env.now);
        if !env.is_due(one.deadline) {
            return effects.timer(Timer::Exchange(state.begun), left);
        }
        let peer = one.peer;
        self.end_exchange(Progress::GivenUp, effects);
        if !env.cluster.manual {
            self.suspect(env, peer, effects);
        }
    }

    fn end_exchange(&mut self, progress: Progress, effects: &mut Effects) {
        if !self.anti_entropy.is_under_way() {
            return;
        }
        let Some(one) = &mut Rc::make_mut(&mut self.anti_entropy).last else { return };
        one.progress = progress;
        let keys = narrow::<u32>(one.exchange.differences().len());
        effects.note(match progress {
            Progress::Done => Note::ExchangeDone { peer: one.peer, keys },
            _ => Note::ExchangeGivenUp(one.peer),
        });
    }
}
