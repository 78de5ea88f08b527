//! Range transfers during a membership change (section 4.9). The old owner streams each key to the new owner,
//! and deletes it only after it has arrived and reads have moved over. Late writes from coordinators with an
//! old view are passed on the same way. Without transfers, a new node would answer "not found" for every key
//! it took over. With `keeps_moved_keys`, the old owner leaves the copy on its disk (`cleanup.rs`).

use super::{Effects, Env, FORGOTTEN, Node, Timer};
use crate::dynamo::ids::{Endpoint, Key, KeyId, NodeId};
use crate::dynamo::membership::RingVersion;
use crate::dynamo::message::{Message, Purpose};
use crate::dynamo::note::Note;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::Record;
use crate::time::SimDuration;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::rc::Rc;

/// The maximum number of keys in flight.
pub(crate) const KEYS_AT_ONCE: usize = 4;
/// The maximum number of times the retry interval doubles after rounds without progress.
pub(super) const DOUBLINGS_MAX: u8 = 5;

/// The state of a node's outgoing transfers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Moves {
    /// The keys still to be streamed, each paired with a new owner that needs it.
    owed: BTreeMap<(KeyId, NodeId), Key>,
    /// The (key, new owner) pairs for which the new owner has acknowledged the key's current copy.
    moved: BTreeSet<(KeyId, NodeId)>,
    /// The (key, new owner) pairs whose transfer is in flight.
    flying: BTreeSet<(KeyId, NodeId)>,
    /// The number of consecutive rounds without progress. `None` if no round is scheduled.
    rounds: Option<u8>,
}

impl Moves {
    /// Returns the number of finished and remaining transfers.
    pub fn progress(&self) -> (usize, usize) {
        (self.moved.len(), self.owed.len())
    }

    /// Returns the target of each remaining transfer.
    pub fn heirs(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.owed.keys().map(|(_, heir)| *heir)
    }

    pub(super) fn is_due(&self) -> bool {
        self.rounds.is_some()
    }

    pub(super) fn owes(&self, key: KeyId) -> bool {
        self.owed.range(pairs_of(key)).next().is_some()
    }

    /// Returns true if all new owners have received the key.
    fn has_all_of(&self, key: KeyId) -> bool {
        self.moved.range(pairs_of(key)).next().is_some() && !self.owes(key)
    }
}

/// Returns the range that holds a key's entries in a map sorted by key and node.
fn pairs_of(key: KeyId) -> RangeInclusive<(KeyId, NodeId)> {
    (key, NodeId(0))..=(key, NodeId(u16::MAX))
}

impl Node {
    /// Scans the store for keys to transfer, and deletes those that are safely transferred.
    pub(super) fn plan_moves(&mut self, env: Env<'_>, effects: &mut Effects) {
        let n = env.cluster.policy.quorum.n;
        if !self.knows_what_is_stray() {
            return;
        }
        self.review_leftovers(env, effects);
        let keys = self.store.placed().filter(|(key, _)| !self.store.is_handed_over(key.id));
        let leaving: Vec<(Key, Vec<NodeId>)> =
            keys.map(|(key, _)| (key, self.view.heirs(self.id, key, n))).collect();
        if leaving.iter().all(|(_, heirs)| heirs.is_empty())
            && self.volatile.moves.progress() == (0, 0)
        {
            return;
        }
        let may_forget = self.may_forget();
        let before = Rc::clone(&self.volatile.moves);
        let mut arrived = Vec::new();
        let moves = Rc::make_mut(&mut self.volatile.moves);
        moves.owed.clear();
        moves.moved.clear();
        for (key, heirs) in leaving.into_iter().filter(|(_, heirs)| !heirs.is_empty()) {
            let has_arrived = before.has_all_of(key.id)
                || heirs.iter().all(|heir| before.moved.contains(&(key.id, *heir)));
            if may_forget && has_arrived {
                arrived.push(key.id);
                continue;
            }
            for heir in heirs {
                let at = (key.id, heir);
                if before.moved.contains(&at) {
                    moves.moved.insert(at);
                } else {
                    moves.owed.insert(at, key);
                }
            }
        }
        let Moves { owed, flying, .. } = moves;
        flying.retain(|at| owed.contains_key(at));
        for key in arrived {
            if env.cluster.policy.keeps_moved_keys && !self.has_left() {
                self.store.set_handed_over(key, true);
                effects.note(Note::KeepsLeftover { key });
            } else {
                self.forget(key, effects);
            }
        }
    }

    /// Deletes the node's own copy of a key that it no longer owns.
    pub(super) fn forget(&mut self, key: KeyId, effects: &mut Effects) {
        self.store.remove(key, Replica::own(self.id));
        for (_, counted) in self.counted.range_mut(pairs_of(key)) {
            counted.counter = FORGOTTEN;
        }
        effects.note(Note::Forgot { key, replica: Replica::own(self.id) });
    }

    /// Returns true if the node can tell which of its copies are stray (belong on other nodes). It can tell if it knows of
    /// no newer ring than its own. It can also tell if it has left the cluster, because then every copy is stray. Otherwise
    /// it must wait for the newer ring, even during an older membership change. If it didn't, it would send back keys that
    /// were just streamed to it, and both nodes would delete them.
    fn knows_what_is_stray(&self) -> bool {
        self.view.version >= self.heard_of || self.has_left()
    }

    /// Returns true if no change is in progress and no peer is known to have a newer ring.
    pub(super) fn knows_the_ring(&self) -> bool {
        self.view.is_settled() && self.knows_what_is_stray()
    }

    /// Requeues a key's transfer after the local copy changed. The transfer waits if this node's ring is out
    /// of date.
    pub(super) fn requeue_transfer(&mut self, env: Env<'_>, key: Key, effects: &mut Effects) {
        if self.view.version == RingVersion::default() {
            return;
        }
        let n = env.cluster.policy.quorum.n;
        self.store.set_handed_over(key.id, false);
        let knows = self.knows_what_is_stray();
        let moves = Rc::make_mut(&mut self.volatile.moves);
        while let Some(at) = moves.moved.range(pairs_of(key.id)).next().copied() {
            moves.moved.remove(&at);
        }
        moves.flying.retain(|(flying, _)| *flying != key.id);
        let heirs = self.view.heirs(self.id, key, n);
        if heirs.is_empty() || !knows {
            return;
        }
        moves.owed.extend(heirs.into_iter().map(|heir| ((key.id, heir), key)));
        self.stream_next_keys(env, effects);
    }

    /// Streams the next keys, or announces that the transfer is complete.
    pub(super) fn stream_next_keys(&mut self, env: Env<'_>, effects: &mut Effects) {
        if self.volatile.moves.owed.is_empty() {
            return self.announce(env, effects);
        }
        let moves = Rc::make_mut(&mut self.volatile.moves);
        let free = KEYS_AT_ONCE.saturating_sub(moves.flying.len());
        let waiting = moves.owed.iter().filter(|(at, _)| !moves.flying.contains(*at));
        let next: Vec<(Key, NodeId)> =
            waiting.take(free).map(|((_, heir), key)| (*key, *heir)).collect();
        for (key, heir) in next {
            let own = Replica::own(self.id);
            let Some(record) = self.store.get(key.id, own).cloned() else {
                moves.owed.remove(&(key.id, heir));
                continue;
            };
            moves.flying.insert((key.id, heir));
            let (replica, purpose) =
                (Replica { holder: self.id, primary: heir }, Purpose::Transfer);
            let version = self.view.version;
            let leader_term = self.leadership.since();
            let message = Message::ReplicaPut {
                op: None,
                key,
                replica,
                record,
                purpose,
                version,
                leader_term,
                after: None,
            };
            effects.send(self.id, Endpoint::Node(heir), message);
        }
        if moves.owed.is_empty() {
            return self.announce(env, effects);
        }
        if moves.rounds.is_none() {
            moves.rounds = Some(0);
            effects.timer(Timer::Transfer, env.cluster.policy.handoff_every);
        }
    }

    /// Resends unacknowledged keys. With manual delivery, this runs when a peer becomes reachable again.
    pub(super) fn transfer_round(&mut self, env: Env<'_>, effects: &mut Effects) {
        let moves = Rc::make_mut(&mut self.volatile.moves);
        let rounds = moves.rounds.take();
        if moves.owed.is_empty() {
            return;
        }
        moves.flying.clear();
        let Some(rounds) = rounds else { return self.stream_next_keys(env, effects) };
        let every = env.cluster.policy.handoff_every.as_us();
        let doublings = rounds.saturating_add(1).min(DOUBLINGS_MAX);
        moves.rounds = Some(doublings);
        effects.timer(Timer::Transfer, SimDuration::from_us(every << doublings));
        self.stream_next_keys(env, effects);
    }

    /// Marks a key as transferred, unless the local copy has changed since it was sent.
    pub(super) fn on_transfer_ack(
        &mut self,
        env: Env<'_>,
        key: Key,
        heir: NodeId,
        arrived: &Record,
        effects: &mut Effects,
    ) {
        let own = Replica::own(self.id);
        let is_same = self.store.get(key.id, own).is_some_and(|here| here.same_as(arrived));
        let at = (key.id, heir);
        let is_owed = self.volatile.moves.owed.contains_key(&at);
        if !is_owed || !is_same {
            return;
        }
        let moves = Rc::make_mut(&mut self.volatile.moves);
        moves.owed.remove(&at);
        moves.flying.remove(&at);
        moves.moved.insert(at);
        moves.rounds = moves.rounds.map(|_| 0);
        effects.note(Note::Moved { key: key.id, to: heir });
        if self.may_forget() {
            self.plan_moves(env, effects);
        }
        self.stream_next_keys(env, effects);
    }
}
